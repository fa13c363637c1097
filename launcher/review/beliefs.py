"""What the team believed at a moment, and how far it had carried out its plan: did it lack knowledge, or time?"""

from __future__ import annotations

import math
from bisect import bisect_right
from typing import TYPE_CHECKING, Final

import msgspec
import numpy as np

from launcher.review.report_estimate import held_agent

if TYPE_CHECKING:
    from launcher.trace.mission_trace import MissionTrace, Trail
    from protocol.messages import Point

THERE_M: Final = 0.3
"""A relay that is no farther from its place has arrived."""


class TeamBelief(msgspec.Struct, frozen=True, kw_only=True):
    """What the team went by at a moment."""

    region_m2: float | None = None
    """Area in which it knew the agent to be; None: the agent announced its place, or was never ranged."""
    off_m: float | None = None
    """Distance from the middle of that area to the agent; it can be large for a ring, or pieces, that contain it."""
    inside: bool | None = None
    """Whether that area contained the agent; None: unknown."""
    planned_s: float | None = None
    """For how long relays and links had been as they were; plans that confirm them do not count. None: no plan yet."""
    relays: int = 0
    """How many robots it had in the chain."""
    missing: dict[str, float] = {}
    """Those of them that had not arrived → metres to their places, as the crow flies."""


def belief_at(trace: MissionTrace, at_s: float) -> TeamBelief | None:
    """Look up what the team went by; None if it had neither ranged the agent nor planned.

    Complexity: O(log n) for n records, and O(n) for each relay's track.
    """
    trails = {trail.peer: trail for trail in trace.trails if len(trail.times_s)}
    estimates, decisions = (bisect_right(of, at_s, key=lambda one: one[0]) for of in (trace.estimates, trace.decisions))
    believed = trace.estimates[estimates - 1][2] if estimates else None
    if believed is None and not decisions:
        return None
    planned_s, relays = None, 0
    missing: dict[str, float] = {}
    if decisions:
        decided_s, decision = trace.decisions[decisions - 1]
        planned_s, relays = at_s - decided_s, len(decision.deployment.relays)
        for relay in decision.deployment.relays:
            if relay.robot in trails:
                short_m = math.dist(_place(trails[relay.robot], at_s), relay.position)
                missing |= {relay.robot: short_m} if short_m > THERE_M else {}
    agent = trails.get(trace.agent)
    inside = None
    if believed is not None and agent is not None:
        inside = held_agent(believed, trace.estimates[estimates - 1][0], agent, trace.control_hz)
    return TeamBelief(
        inside=inside,
        region_m2=None if believed is None else believed.area_m2,
        off_m=None if believed is None or agent is None else math.dist(believed.center, _place(agent, at_s)),
        planned_s=planned_s,
        relays=relays,
        missing=missing,
    )


def _place(trail: Trail, at_s: float) -> Point:
    x, y = (float(np.interp(at_s, trail.times_s, axis)) for axis in trail.positions.T)
    return x, y


def describe_belief(one: TeamBelief) -> str:
    """Half a sentence about what the team went by."""
    parts = []
    if one.region_m2 is not None:
        held = {True: " and contained the person", False: " and missed the person", None: ""}[one.inside]
        off = "" if one.off_m is None else f" (its centre was {one.off_m:.1f} m off)"
        parts.append(f"the estimate covered {one.region_m2:.1f} m²{held}{off}")
    if one.planned_s is None:
        parts.append("no leader had planned yet")
    elif one.missing:
        late = ", ".join(f"{robot} ({short_m:.1f} m)" for robot, short_m in one.missing.items())
        parts.append(f"relays had not yet reached the positions ordered {one.planned_s:.1f} s earlier: {late}")
    elif one.relays:
        parts.append(f"all relays were at the positions ordered {one.planned_s:.1f} s earlier")
    else:
        parts.append(f"the leader had ordered no relay for the last {one.planned_s:.1f} s")
    return "; ".join(parts)
