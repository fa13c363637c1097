"""What the mender and the ladder share: the goals that they give at a gap, and which persons are on their side."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Final, NamedTuple

from msgspec import structs

from agents.belief.links.link_margins import FAILING_DB
from agents.belief.tracking.target import Target
from agents.core.briefing import Team
from agents.policies.request import Closing, PlanRequest
from agents.policies.robot_modes import Mode
from protocol.messages import Gap, Point, SilentRobot

TOGETHER_S: Final = 1.5
"""A robot counts as on a person's side of the gap if both fell silent within this time of each other. For the person,
the time of the last range measurement counts."""

PURSUED_S: Final = 8.0
"""A partition that escorts a person still counts the person as on its side for this time after the last range."""

STALE_REPORT_S: Final = 3.0
"""For this time after a gap has opened, a report that a robot is held up may still refer to its earlier task."""

AT_BASE_M: Final = 3.0
"""The base station counts as failed if a robot within this distance does not hear it. At a greater distance, a door may
block the signal."""

RESTORING_MODES: Final = (Mode.CLOSING_GAP, Mode.RETURNING, Mode.SEEKING_BASE)
"""The modes of robots that are on their way to restore a link."""


class Goal(NamedTuple):
    """Where one robot goes while a gap is open."""

    position: Point
    """Metres, map frame."""
    mode: Mode
    insists: bool = False
    """Whether the robot has to get there even if links break."""
    is_spare: bool = False
    """Whether the robot may follow a person instead."""


class Mending(NamedTuple):
    """The goals by which a partition closes a gap, and the description of that gap."""

    goals: Mapping[str, Goal]
    """Robot → its goal, by falling right of way."""
    gap: Gap
    closing: Closing
    """The chains that close the gap. The next request remembers them."""


def is_on_this_side(person: Target, request: PlanRequest, team: Team) -> bool:
    """Whether a person is on this partition's side of every gap. The request must have an unheard voter."""
    if person.position is None or person.is_meeting_place:
        return False
    if person.region is None:
        return person.is_heard

    ranged_s = person.region.newest_s
    unheard = request.unheard
    is_escorted = any(
        one.escorts == person.name for one in request.tasks if one.robot in request.onset.places.keys() - unheard.keys()
    )
    was_here = ranged_s > max(one.heard_s for one in unheard.values()) + TOGETHER_S
    is_pursued = team.base in unheard and (is_escorted or was_here) and request.time_s < ranged_s + PURSUED_S
    is_heard = any(db >= FAILING_DB for db in request.margins.of(person.name).values())
    return is_pursued or is_heard or bool(person.ranged_by - unheard.keys())


def doubt_closers(gap: Gap, request: PlanRequest) -> Gap:
    """The gap, without its closers and its closing time if a closer is held up.

    Such a closer keeps trying, but its time of arrival is unknown.
    """
    is_due = request.time_s > max(one.heard_s for one in request.unheard.values()) + STALE_REPORT_S
    if is_due and not gap.is_assumed and request.held_up.intersection(gap.closers):
        return structs.replace(gap, closers=(), closes_in_s=None)
    return gap


def list_silent(request: PlanRequest, team: Team) -> tuple[SilentRobot, ...]:
    """The robots that are missed, the most recently heard first."""
    unheard = sorted(request.unheard.items(), key=lambda one: -one[1].heard_s)
    return tuple(
        SilentRobot(robot=name, position=silent.position)
        for name, silent in unheard
        if silent.missed_from and name in team.robots
    )
