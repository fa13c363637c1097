"""Turns a plan into the leader's order, and tells whether the plan is a new *decision* on links or relay positions."""

from __future__ import annotations

from collections.abc import Sequence

from msgspec import structs

from agents.core.naming import PERSONS, Naming
from agents.core.wording import describe_plan
from planning.environment.named_rooms import Room
from protocol.messages import Authority, DeploymentOrder, Plan, State, Warrant

UnorderedLinks = set[frozenset[object]]


def first_order(leader: str) -> DeploymentOrder:
    """The order before the first plan. It tells all robots to stand."""
    return DeploymentOrder(
        authority=Authority(epoch=0, leader=leader, sequence=0),
        warrant=Warrant(lease_s=0.0, marks=()),
        decision=0,
        placements=(),
        edges=(),
        cost=0.0,
        relays_needed=0,
        reason="all robots hold until the first plan is ready",
    )


def renew(
    order: DeploymentOrder, plan: Plan, *, decides: bool, rooms: Sequence[Room] = (), naming: Naming = PERSONS
) -> DeploymentOrder:
    """The order with another plan, which is a new decision if ``decides``.

    The motion and the authority are filled in when the order is given.
    """
    news = {name: getattr(plan, name) for name in Plan.__struct_fields__}
    if decides:
        reason = describe_plan(plan, rooms, naming)
        return structs.replace(order, decision=order.decision + 1, reason=reason, motion=None, **news)
    return structs.replace(order, motion=None, **news | {"why": order.why})  # the reason is that of the decision


def is_decision(plan: Plan, before: Plan | None) -> bool:
    """Whether a plan changes links or relay positions, or begins or ends a search. Positions of spares do not count."""
    return before is None or _choice(plan) != _choice(before)


def changes_topology(plan: Plan, before: Plan | None) -> bool:
    """Whether a plan changes the links themselves, and not only which robots stand at their ends."""
    if before is None:
        return False
    names, places = _links(plan)
    old_names, old_places = _links(before)
    return names != old_names and places != old_places


def _choice(plan: Plan) -> tuple[object, ...]:
    """The parts of a plan whose change makes a new decision."""
    return plan.edges, plan.relays, plan.why is not None and plan.why.searches


def _links(plan: Plan) -> tuple[UnorderedLinks, UnorderedLinks]:
    """The links of a plan as pairs of names, and as pairs of positions."""
    places = {placement.robot: placement.position for placement in plan.placements}
    return (
        {frozenset(edge) for edge in plan.edges},
        {frozenset(places.get(name, name) for name in edge) for edge in plan.edges},
    )


def has_heard(state: State, authority: Authority) -> bool:
    """Whether a robot reports that it has received the order with this authority, or a later order."""
    heard = state.obeying
    return heard is not None and (heard.epoch, heard.sequence) >= (authority.epoch, authority.sequence)
