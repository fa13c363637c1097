"""Plans in which robots have exchanged their goals, so that none has to overtake another."""

from __future__ import annotations

from collections.abc import Mapping

from msgspec import structs

from agents.thesis.deployments.assignment import assign
from planning.paths.geodesic import GeodesicMap
from protocol.messages import ChainReason, Plan, Point


def exchange_goals(plan: Plan, geodesics: GeodesicMap, robots: Mapping[str, Point], previous: Plan | None) -> Plan:
    """Return the plan in which the goals of some robots are assigned anew. ``robots`` gives their positions."""
    before = {} if previous is None else {one.robot: one.position for one in previous.placements}
    theirs = [one for one in plan.placements if one.robot in robots]
    names = assign(geodesics, robots, [one.position for one in theirs], before)
    return rename_robots(plan, {one.robot: name for one, name in zip(theirs, names, strict=True)})


def rename_robots(plan: Plan, renamed: Mapping[str, str]) -> Plan:
    """Return the plan in which the goals and links of some robots pass to other robots."""
    exchanged = tuple(old for old, new in renamed.items() if old != new)
    if not exchanged:
        return plan
    return structs.replace(
        plan,
        placements=tuple(structs.replace(one, robot=renamed.get(one.robot, one.robot)) for one in plan.placements),
        edges=tuple((renamed.get(one, one), renamed.get(other, other)) for one, other in plan.edges),
        second=tuple(renamed.get(name, name) for name in plan.second),
        why=structs.replace(plan.why or ChainReason(), exchanged=exchanged),
    )
