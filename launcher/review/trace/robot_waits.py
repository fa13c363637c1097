"""Finds what held up self-steering robots, from the limits that they recorded in each control period."""

from __future__ import annotations

import math
from bisect import bisect_left
from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from statistics import fmean
from typing import TYPE_CHECKING, Final, NamedTuple

import msgspec
from msgspec import structs

from agents.core.hold_ups import name_hold_ups
from agents.core.naming import PERSONS, Naming
from agents.core.wording import describe_hold_up, hold_up_of, is_standing, space_of
from launcher.review.trace.intervals import SILENT_S
from launcher.review.trace.shown_positions import on_storey
from planning.environment.named_rooms import Room, room_at
from planning.space import Space
from protocol.messages import DrivingReport, Point

if TYPE_CHECKING:
    from launcher.review.trace.mission_trace import MissionTrace

HEADWAY_M = 0.3
"""Two waits for one teammate count separately if the robot has moved farther than this."""

AGAIN_S = 1.0
"""Two waits for one teammate count separately if more than this time has passed between them."""

LEAST_S: Final = 0.25
"""Least total time for which a robot counts as held up."""


class RobotWait(msgspec.Struct, frozen=True, kw_only=True):
    """A time in which one cause held up a robot."""

    robot: str
    at_s: float
    """Mission time at which the wait began."""
    lasted_s: float
    position: Point
    """The robot's position in the middle of the wait; metres, map frame."""
    room: str = ""
    """The name of the room at ``position``; empty if the room has no name."""
    storey: str = ""
    """In a building, the name of the storey or the flight at ``position``."""
    driving: DrivingReport
    """The robot's report in the middle of the wait, without its intention."""


class DrivingFigures(msgspec.Struct, frozen=True, kw_only=True):
    """How robots that steer themselves spent their time. The shares, from 0 to 1, add up to 1."""

    seconds: float
    """The time of all robots together, each from its first task on."""
    free: float
    """Share in which a robot drove or turned, and no limit slowed it."""
    resting: float
    """Share in which a robot stood at its goal."""
    waiting: dict[str, float]
    """Cause → the share of the time in which that cause made a robot stand (:func:`agents.core.wording.hold_up_of`).
    The greatest share comes first."""
    slowed: dict[str, float]
    """Cause → the share of the time in which that cause made a robot drive more slowly than the robot wished. The
    greatest share comes first."""
    longest_wait: RobotWait | None
    """The longest wait of one robot for another; None if no robot stood for a teammate."""


class Period(NamedTuple):
    """One control period of one robot."""

    robot: str
    from_s: float
    until_s: float
    position: Point
    driving: DrivingReport


def measure_driving(trace: MissionTrace, rooms: Sequence[Room] = ()) -> DrivingFigures | None:
    """Sum up what all robots recorded; None if they drove in stages, or none ever had a task."""
    free_s = resting_s = 0.0
    waiting_s = defaultdict[str, float](float)
    slowed_s = defaultdict[str, float](float)
    waits: list[list[Period]] = []
    for robot in trace.steered:
        periods = [*list_periods(trace, robot)]
        waits += _waits_for_teammates(periods, trace.space)
        for _, from_s, until_s, _, driving in periods:
            if cause := hold_up_of(driving):
                (waiting_s if is_standing(driving) else slowed_s)[cause] += until_s - from_s
            elif driving.activity == "resting":
                resting_s += until_s - from_s
            else:
                free_s += until_s - from_s

    seconds = free_s + resting_s + sum(waiting_s.values()) + sum(slowed_s.values())
    if not seconds:
        return None

    longest = max(waits, key=_span_s, default=None)
    return DrivingFigures(
        seconds=seconds,
        free=free_s / seconds,
        resting=resting_s / seconds,
        waiting=_shares(waiting_s, seconds),
        slowed=_shares(slowed_s, seconds),
        longest_wait=None if longest is None else _as_wait(longest, _span_s(longest), rooms),
    )


def measure_task_sources(trace: MissionTrace) -> dict[str, float]:
    """Return each source's share, from 0 to 1, of the time in which robots obeyed a task; the greatest first.

    The result is empty if the robots drove in stages, or the recording names no sources.
    """
    times_s = defaultdict[str, float](float)
    for robot in trace.steered:
        for period in list_periods(trace, robot):
            if period.driving.source:
                times_s[period.driving.source] += period.until_s - period.from_s

    return _shares(times_s, sum(times_s.values()))


def main_hold_up(
    trace: MissionTrace, robot: str, from_s: float, until_s: float, rooms: Sequence[Room] = ()
) -> RobotWait | None:
    """Return the cause that held up a robot longest between two mission times, with its total time, or None."""
    causes = defaultdict[tuple[str, str | None, bool], list[Period]](list)
    for period in list_periods(trace, robot, from_s, until_s):
        if cause := hold_up_of(period.driving):
            causes[cause, period.driving.waits_for, is_standing(period.driving)].append(period)
    periods = max(causes.values(), key=_total_s, default=[])
    return _as_wait(periods, _total_s(periods), rooms) if _total_s(periods) >= LEAST_S else None


def describe_wait(wait: RobotWait, naming: Naming = PERSONS) -> str:
    """Return a clause such as "robot3 waited for robot5 in the door (1.2 s)"."""
    text = describe_hold_up(wait.robot, wait.driving, wait.room, past=True, naming=naming)
    return f"{text}{on_storey(wait.storey)} ({wait.lasted_s:.1f} s)"


def describe_shares(shares: Sequence[Mapping[str, float]], most: int | None = None, naming: Naming = PERSONS) -> str:
    """Return in words the mean of some missions' ``waiting`` or ``slowed``, with at most ``most`` of its causes."""
    causes = dict.fromkeys(cause for one in shares for cause in one)
    means = _shares({cause: fmean(one.get(cause, 0.0) for one in shares) for cause in causes}, 1.0)
    parts = [
        f"{100.0 * share:.1f} % for {_name_cause(cause, naming)}" for cause, share in means.items() if share >= 5e-4
    ]
    whole = f"{100.0 * sum(means.values()):.1f} % of the robots' time"
    return f"{whole}: {', '.join(parts[:most])}" if parts else whole


def _name_cause(cause: str, naming: Naming) -> str:
    words = name_hold_ups(naming).get(cause)
    return repr(cause) if words is None else words.many or words.one


def list_periods(
    trace: MissionTrace, robot: str, from_s: float = -math.inf, before_s: float = math.inf
) -> Iterator[Period]:
    """Yield the control periods that begin between two times, from the robot's first task on.

    A record that is not soon followed by another record counts as one period.
    """
    tracks = trace.steered.get(robot, ())
    tasked = next((row for row, (_, one) in enumerate(tracks) if one.mode not in ("waiting", "holding")), len(tracks))
    first, end = (bisect_left(tracks, at_s, lo=tasked, key=lambda one: one[0]) for at_s in (from_s, before_s))
    for row in range(first, end):
        time_s, track = tracks[row]
        next_s = tracks[row + 1][0] if row + 1 < len(tracks) else math.inf
        due_s = time_s + 1.0 / trace.control_hz
        until_s = next_s if next_s <= due_s + SILENT_S else due_s
        if track.driving is not None and time_s < trace.duration_s:
            yield Period(robot, time_s, min(until_s, trace.duration_s), track.position, track.driving)


def _waits_for_teammates(periods: Sequence[Period], space: Space) -> list[list[Period]]:
    """Return the periods in which a robot stood for a teammate, grouped into waits."""
    waits: list[list[Period]] = []
    latest: dict[str | None, list[Period]] = {}
    for period in periods:
        if hold_up_of(period.driving) == "teammate" and is_standing(period.driving):
            wait = latest.get(period.driving.waits_for)
            if (
                wait is None
                or period.from_s > wait[-1].until_s + AGAIN_S
                or space.from_above_m(period.position, wait[0].position) > HEADWAY_M
            ):
                waits.append(wait := [])
                latest[period.driving.waits_for] = wait
            wait.append(period)
    return waits


def _as_wait(periods: Sequence[Period], lasted_s: float, rooms: Sequence[Room]) -> RobotWait:
    middle = periods[len(periods) // 2]
    room = room_at(rooms, middle.position)
    space = space_of(rooms)
    return RobotWait(
        robot=middle.robot,
        at_s=periods[0].from_s,
        lasted_s=lasted_s,
        position=space.in_frame(middle.position),
        storey=space.name_level(middle.position),
        room="" if room is None else room.name,
        driving=structs.replace(middle.driving, intention=()),
    )


def _span_s(periods: Sequence[Period]) -> float:
    return periods[-1].until_s - periods[0].from_s


def _total_s(periods: Sequence[Period]) -> float:
    return sum(period.until_s - period.from_s for period in periods)


def _shares(times_s: Mapping[str, float], seconds: float) -> dict[str, float]:
    return {cause: times_s[cause] / seconds for cause in sorted(times_s, key=times_s.__getitem__, reverse=True)}
