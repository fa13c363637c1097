"""Describes decisions of planner and leader in words, for the ``reason`` of messages, for recordings and for logs.

Everywhere else, reasons are values (:class:`protocol.messages.ChainReason`,
:class:`protocol.tree.negotiation.GivenUp`), which programs can read. This module turns them into text for people.
"""

from __future__ import annotations

from collections.abc import Mapping

from planning.arrays import Floats
from protocol.messages import ChainReason, DeploymentOrder, Plan, Point
from protocol.tree.negotiation import ROUNDS, GivenUp
from protocol.tree.negotiation_states import NegotiationOccurrence
from protocol.tree.topologies import in_words as links_in_words

LONGEST = 500
"""Most characters of a text in a message."""


def describe_plan(plan: Plan) -> str:
    """Why a plan has this chain, or none."""
    why, relays = plan.why, len(plan.relays)
    manned = count_relays(relays) if relays else "no relay needed"
    if why is None:
        text = f"{count_relays(relays)} as before"
    elif why.searches:
        who = "the relays stay, the others look" if plan.edges else "the robots leave the chain to look"
        text = f"nobody sees the agent: {who} for it"
    elif why.meets and why.agent is not None and relays >= plan.relays_needed:
        text = f"{manned} to meet the agent at {describe_place(why.agent)}"
    elif plan.serves:
        text = f"{manned} {_describe_sight(why)}{_describe_search(why)}"
    elif is_on_its_way(plan):
        text = f"{count_relays(plan.relays_needed)} needed: the robots are on their way, and the chain is not made yet"
    elif plan.relays_needed:
        missing = plan.relays_needed - len(plan.placements)
        text = f"{count_relays(plan.relays_needed)} needed and {missing} missing: the chain ends before the agent"
    else:
        place = "the agent" if why.agent is None else describe_place(why.agent)
        text = f"{place} is outside the map" if why.off_map else f"no chain of relays reaches {place}"
        text += ": everybody waits"
    if plan.routers and plan.serves:
        text += f", over {' and '.join(router.name for router in plan.routers)}"
    if plan.second:
        text += f"; a second way over {' and '.join(plan.second)}"
    if why is not None and why.exchanged:
        text += "; places exchanged, so that none has to overtake"
    return text[:LONGEST]


def is_on_its_way(plan: Plan) -> bool:
    """Whether a plan makes no chain to the agent yet, though it has enough robots for one."""
    return not plan.serves and 0 < plan.relays_needed <= len(plan.placements)


def _describe_sight(why: ChainReason) -> str:
    """The places that the chain is for, and the share of them that its end sees."""
    seen = "" if why.seen == 1.0 else f", {why.seen:.0%} of that in sight"
    if why.agent is not None and why.estimate_m2 is None:
        here = describe_place(why.agent)
        if why.ahead_m == 0.0:
            return f"for the agent at {here}{seen}"
        if why.whole:
            return f"for the agent at {here} and all its way {why.ahead_m:.1f} m on{seen}"
        return f"for the agent {why.ahead_m:.1f} m on from {here}{seen}"
    target = "an agent of which nothing is known yet"
    if why.agent is not None and why.estimate_m2 is not None:
        target = f"the estimate of {describe_area(why.estimate_m2)} around {describe_place(why.agent)}"
    if not why.whole:
        ahead = f", {why.ahead_m:.1f} m ahead" if why.ahead_m or why.way_end else ""
        return f"for the most of {target}{ahead}{seen}"
    if why.way_end is not None:
        return f"for {target} and the way to {describe_place(why.way_end)}"
    return f"for {target}" + (f" and all within {why.ahead_m:.1f} m of it" if why.ahead_m else "")


def _describe_search(why: ChainReason) -> str:
    """How an auction found the chain."""
    if why.bidder is None:
        return ""
    if why.added is None or why.removed is None:
        return "; the tree as it is"
    return f"; {links_in_words([why.added])} for {links_in_words([why.removed])}, bid by {why.bidder}"


def describe_cost(order: DeploymentOrder) -> str:
    """Cost and lower bound of a deployment, to follow its reason; empty without a chain."""
    cost_m, bound_m = order.total_cost_m, order.lower_bound_m
    if cost_m is None or bound_m is None:
        return ""
    if bound_m >= cost_m:
        return f"costs {cost_m:.1f} m, the least of such chains"
    return f"costs {cost_m:.1f} m, such chains at least {bound_m:.1f} m"


def describe_left_out(robots: Mapping[str, Point]) -> str:
    """The robots that were left out of a plan, given their reported places; empty: none."""
    return "; ".join(
        f"{name} says that it is at {describe_place(place)}, where no robot can be, and is left out"
        for name, place in robots.items()
    )


def describe_hemmed_in(robots: Mapping[str, Point]) -> str:
    """The robots that were left out of a plan as they touch something, given their places; empty: none."""
    return "; ".join(
        f"{name} at {describe_place(place)} is too near to another robot or a wall, has no room to move, and holds"
        for name, place in robots.items()
    )


def describe_given_up(why: GivenUp) -> str:
    """Why a proposal of another tree was given up."""
    match why.occurrence:
        case NegotiationOccurrence.REFUSED:
            text = f"{why.peers[0]} refuses the link with {why.peers[1]}: {why.text}"
        case NegotiationOccurrence.ROUNDS_ENDED:
            text = f"no answer in {ROUNDS} rounds from {', '.join(why.peers)}"
        case NegotiationOccurrence.WITHDRAWN if why.peers:
            text = "the base station is gone, and is not asked again"
        case NegotiationOccurrence.WITHDRAWN:
            text = "the motion to it has ended"
        case NegotiationOccurrence.ELECTED:
            text = "the leader has a new epoch"
        case _:
            text = "its leader leads no more"
    return text[:LONGEST]


def count_relays(number: int) -> str:
    """A number of relays."""
    return f"{number} relay{'' if number == 1 else 's'}"


def describe_place(point: Point | Floats) -> str:
    """A place, to the centimetre."""
    x, y = (round(float(value), 2) for value in point)
    return f"({x:.12g}, {y:.12g}) m"


def describe_area(area_m2: float) -> str:
    """An area, to two digits."""
    return f"{area_m2:.2f} m²" if area_m2 < 1.0 else f"{area_m2:.1f} m²" if area_m2 < 100.0 else f"{area_m2:.0f} m²"
