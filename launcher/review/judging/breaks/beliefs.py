"""Looks up what the team believed at a moment, and how far it had carried out its plan.

These two facts show whether the team lacked knowledge or lacked time.
"""

from __future__ import annotations

from bisect import bisect_right
from typing import TYPE_CHECKING, Final

import msgspec

from agents.belief.team.self_report import silence_s
from agents.core.naming import PERSONS, Naming
from launcher.review.judging.locating.report_estimate import held_agent

if TYPE_CHECKING:
    from agents.core.records import Track
    from launcher.review.trace.mission_trace import MissionTrace

AT_POST_M: Final = 0.3
"""A relay within this distance of its post has arrived."""


class TeamBelief(msgspec.Struct, frozen=True, kw_only=True):
    """The team's estimate and the state of its plan at one moment."""

    region_m2: float | None = None
    """Area of the agent's feasible set. None if the agent announced its position, or was never ranged."""
    off_m: float | None = None
    """Distance from the centre of the feasible set to the agent. The distance can be large even if the set contains the
    agent, because the set may be a ring or have several pieces."""
    inside: bool | None = None
    """Whether the feasible set contained the agent; None if that is unknown."""
    planned_s: float | None = None
    """Time since a plan last changed the relays or the links; None before the first plan."""
    relays: int = 0
    """Number of robots that the plan had in the chain."""
    missing: dict[str, float] = {}
    """Each relay that had not arrived → its straight-line distance from its post, in metres. An escort has no post."""
    escort: str | None = None
    """Name of the escort nearest to the person. Empty if there was no escort; None if the robots drove in stages."""
    escort_m: float | None = None
    """True straight-line distance between the nearest escort and the person."""


def belief_at(trace: MissionTrace, at_s: float) -> TeamBelief | None:
    """Return the team's belief at a mission time; None if the team had no range to the agent and no plan yet.

    Complexity: O(log n) for n records, and O(n) for each relay's track.
    """
    trails = {trail.peer: trail for trail in trace.trails if len(trail.times_s)}
    estimates, decisions = (bisect_right(of, at_s, key=lambda one: one[0]) for of in (trace.estimates, trace.decisions))
    believed = trace.estimates[estimates - 1][2] if estimates else None
    if believed is None and not decisions:
        return None

    planned_s = None
    relays = 0
    steered = {robot: track for robot in trace.steered if (track := track_at(trace, robot, at_s)) is not None}
    escorts = {robot: track.driving.escorts for robot, track in steered.items() if track.driving is not None}
    missing: dict[str, float] = {}
    if decisions:
        decided_s, decision = trace.decisions[decisions - 1]
        planned_s = at_s - decided_s
        relays = len(decision.deployment.relays)
        for relay in decision.deployment.relays:
            if relay.robot in trails and escorts.get(relay.robot) is None:
                # A robot that steers itself may have a newer task than the last decision.
                goal = steered[relay.robot].target if relay.robot in steered else None
                short_m = trace.space.distance_m(trails[relay.robot].position_at(at_s), goal or relay.position)
                missing |= {relay.robot: short_m} if short_m > AT_POST_M else {}

    agent = trails.get(trace.first_person)
    inside = off_m = None
    if believed is not None and agent is not None:
        inside = held_agent(believed, trace.estimates[estimates - 1][0], agent, trace.control_hz)
        off_m = trace.space.distance_m(believed.center, agent.position_at(at_s))

    away_m = {
        robot: trace.space.distance_m(steered[robot].position, agent.position_at(at_s))
        for robot, person in escorts.items()
        if person == trace.first_person and agent is not None
    }
    escort = min(away_m, key=away_m.__getitem__, default="")

    return TeamBelief(
        inside=inside,
        region_m2=None if believed is None else believed.area_m2,
        off_m=off_m,
        planned_s=planned_s,
        relays=relays,
        missing=missing,
        escort=escort if trace.steered else None,
        escort_m=away_m.get(escort),
    )


def track_at(trace: MissionTrace, robot: str, at_s: float) -> Track | None:
    """Return the latest record of a robot that steers itself; None if the robot was absent at that time."""
    tracks = trace.steered[robot]
    count = bisect_right(tracks, at_s, key=lambda one: one[0])
    return tracks[count - 1][1] if count and at_s <= tracks[count - 1][0] + silence_s(trace.control_hz) else None


def describe_belief(one: TeamBelief, naming: Naming = PERSONS) -> str:
    """Return a part of a sentence that describes the team's belief."""
    parts = []
    if one.region_m2 is not None:
        held = {True: f" and contained {naming.the}", False: f" and missed {naming.the}", None: ""}[one.inside]
        off = "" if one.off_m is None else f" (its centre was {one.off_m:.1f} m off)"
        parts.append(f"the estimate covered {one.region_m2:.1f} m²{held}{off}")

    late = ", ".join(f"{robot} ({short_m:.1f} m)" for robot, short_m in one.missing.items())
    if one.planned_s is None:
        parts.append("no leader had planned yet")
    elif one.escort is not None:
        parts.append(
            f"the nearest escort was {one.escort}, {one.escort_m:.1f} m away"
            if one.escort
            else f"no robot escorted {naming.the}"
        )
        parts += [f"relays had not yet reached their positions: {late}"] if late else []
    elif one.missing:
        parts.append(f"relays had not yet reached the positions ordered {one.planned_s:.1f} s earlier: {late}")
    elif one.relays:
        parts.append(f"all relays were at the positions ordered {one.planned_s:.1f} s earlier")
    else:
        parts.append(f"the leader had ordered no relay for the last {one.planned_s:.1f} s")
    return "; ".join(parts)
