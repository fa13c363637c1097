"""Converts schedules into ``motion`` messages and back.

A message holds no times, because the times follow from stages and speeds. Robots keep to the order of the stages, and
not to a clock. A message holds no stops either, because a stop only results from waiting for other robots.
"""

from __future__ import annotations

from collections.abc import Mapping
from functools import lru_cache
from itertools import pairwise

import numpy as np
from msgspec import structs

from planning.motion_plan import InvalidSchedule, Schedule, TimedPath
from planning.scheduling.continuation import assemble
from protocol.messages import Connection, MemberWay, OrderedMotion, Point

FASTEST_M_S = 1e7
"""The speed that stands for "no limit" in a message."""

SLOWEST_M_S = 1e-6
"""Least speed of a member that moves, so that times stay finite."""


class InvalidMotion(ValueError):
    """A message that holds no valid schedule; the text is one sentence that names the member and the fault."""


def to_motion(
    schedule: Schedule,
    *,
    plan: int,
    revision: int,
    first_stage: int,
    released: int,
    connection: Connection,
) -> OrderedMotion:
    """The message of a schedule in stages. ``first_stage`` is the number, within the plan, of the first stage.

    Raises:
        InvalidSchedule: the schedule depends on a clock instead of stages.
    """
    ways = []
    for member, name in enumerate(schedule.members):
        pieces = [
            [(float(x), float(y)) for x, y in schedule.piece(member, stage, stage)]
            for stage in range(schedule.stage_count)
        ]
        scheduled = name not in schedule.unscheduled
        if not scheduled:  # each piece of an unscheduled member is its whole path
            pieces[1:] = [pieces[0][-1:]] * (schedule.stage_count - 1)

        waypoints = pieces[0][:1]
        marks = [0]
        for piece in pieces:
            waypoints += [place for before, place in pairwise(piece) if place != before]
            marks.append(len(waypoints) - 1)

        ways.append(
            MemberWay(
                member=name,
                radius_m=float(schedule.radii_m[member]),
                speed_m_s=min(float(schedule.speeds_m_s[member]), FASTEST_M_S),
                waypoints=tuple(waypoints),
                stages=tuple(marks),
                scheduled=scheduled,
            )
        )

    return OrderedMotion(
        plan=plan,
        revision=revision,
        first_stage=first_stage,
        released=released,
        ways=tuple(ways),
        connection=connection,
    )


def to_schedule(motion: OrderedMotion) -> Schedule:
    """The schedule of a message. It starts at 0 s, and runs as early as possible. Unscheduled members come last.

    Raises:
        InvalidMotion: the message holds no valid schedule.
    """
    return _assemble(motion.ways)


@lru_cache(maxsize=64)  # both the certificate and the order of waiting need the schedule of the same paths
def _assemble(every: tuple[MemberWay, ...]) -> Schedule:
    _check(every)
    scheduled = [way for way in every if way.scheduled]
    others = [way for way in every if not way.scheduled]
    if not scheduled:
        raise InvalidMotion("the motion schedules no robot")
    ways = [*scheduled, *others]
    try:
        return assemble(
            [way.member for way in scheduled],
            [[piece(way, stage) for stage in range(len(way.stages) - 1)] for way in scheduled],
            [way.radius_m for way in ways],
            [way.speed_m_s for way in ways],
            unscheduled={way.member: _time(way) for way in others},
        )
    except InvalidSchedule as problem:
        raise InvalidMotion(str(problem)) from problem


def check(motion: OrderedMotion) -> None:
    """Raise InvalidMotion if a member occurs twice, or the stages differ in number or do not cover whole paths."""
    _check(motion.ways)


def _check(ways: tuple[MemberWay, ...]) -> None:
    names = [way.member for way in ways]
    if len(set(names)) < len(names):
        raise InvalidMotion(f"a member of the motion has two paths: {', '.join(sorted(names))}")
    for way in ways:
        if len(way.stages) != len(ways[0].stages):
            raise InvalidMotion(
                f"{way.member} has {len(way.stages) - 1} stages, but {names[0]} has {len(ways[0].stages) - 1}"
            )
        last = len(way.waypoints) - 1
        if way.stages[0] != 0 or way.stages[-1] != last or any(after < mark for mark, after in pairwise(way.stages)):
            raise InvalidMotion(
                f"the stages of {way.member} begin at waypoint {way.stages[0]} and end at {way.stages[-1]}: they must "
                f"rise from 0 to {last}"
            )
        if last > 0 and way.speed_m_s < SLOWEST_M_S:
            raise InvalidMotion(f"{way.member} is to move at {way.speed_m_s:g} m/s: give at least {SLOWEST_M_S:g} m/s")


def put_off(motion: OrderedMotion, stages: Mapping[str, int]) -> OrderedMotion:
    """Return the motion in which members first wait for their number of ``stages``. It needs a new certificate."""
    most = max(stages.values(), default=0)
    ways = []
    for way in motion.ways:
        own = stages.get(way.member, 0)
        ways.append(structs.replace(way, stages=(0,) * own + way.stages + way.stages[-1:] * (most - own)))
    return structs.replace(motion, ways=tuple(ways))


def end_stage(motion: OrderedMotion) -> int:
    """The number of the motion's last stage, plus one."""
    return motion.first_stage + len(motion.ways[0].stages) - 1


def piece(way: MemberWay, stage: int) -> tuple[Point, ...]:
    """The waypoints of a stage; a stop has a single waypoint. ``stage`` counts from the message's first stage."""
    return way.waypoints[way.stages[stage] : way.stages[stage + 1] + 1]


def _time(way: MemberWay) -> TimedPath:
    """Return the member's path, timed at full speed from 0 s on."""
    points = np.array(way.waypoints)
    points = points[np.append(True, np.any(np.diff(points, axis=0) != 0.0, axis=1))]
    times_s = [0.0]
    time_s = 0.0
    for length_m in np.hypot(*np.diff(points, axis=0).T):
        time_s = max(time_s + float(length_m) / way.speed_m_s, float(np.nextafter(time_s, np.inf)))
        times_s.append(time_s)
    return TimedPath(points, times_s)
