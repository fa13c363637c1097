"""Judges one touch of a robot and a passer-by: whether the robot had to be at rest, and whether it was.

A robot with a scanner has to be at rest before a passer-by can touch its front. This rule has two conditions. The
passer-by walks no faster than :data:`WALKING_M_S`. And the passer-by has been in the robot's scans for the robot's
stopping time plus :data:`SWEEPS` sweeps, each of at least 0.2 s. If scans come late, their delay in control periods is
added to that time.

The passer-by's track is known exactly, but the robot's position is known only at its records. A robot may have stopped
or set off between two records. So the robot is blamed only if every motion that fits these records has it moving at the
touch.
"""

from __future__ import annotations

import math
from collections.abc import Callable
from typing import Final, Literal, NamedTuple, TypeAlias

import numpy as np

from agents.simulated.bodies.scanner import PERIOD_S
from agents.simulated.bodies.scanner_flaws import FLAWS
from launcher.review.judging.safety.contacts import STANDING_M_S, TOUCHING_M
from launcher.review.judging.safety.scanner_view import ScannerView
from launcher.review.trace.mission_trace import Trail
from planning.arrays import Floats
from protocol.messages import Point

WALKING_M_S: Final = 1.5
SWEEPS: Final = 2

VIEW_CHECK_PERIOD_S: Final = 0.02
"""Time between the moments at which the passer-by has to be in view."""

LONGEST_GAP: Final = 2.5
"""Longest gap between two records, in control periods, over which the robot's position counts as known."""

_HALVINGS: Final = 16

TouchKind: TypeAlias = Literal["driven_into", "walked_into", "no_scanner", "too_fast", "seen_late", "uncertain"]
"""``driven_into``: the robot broke the rule. ``walked_into``: the robot stood, or moved away. ``no_scanner``,
``too_fast`` and ``seen_late`` say why the rule does not bind a robot that moved towards the passer-by. ``uncertain``:
the records do not tell."""


class Touch(NamedTuple):
    """The beginning of an overlap."""

    kind: TouchKind
    at_s: float
    """Mission time of the touch, assuming that the robot moved evenly between its two records."""
    approach_m_s: float
    """The robot's mean speed towards the passer-by in that period; negative if it moved away."""


def judge_touch(
    robot: Trail, row: int, place: Callable[[float], Point], radius_m: float, view: ScannerView, control_hz: float
) -> Touch:
    """Judge a touch that began between two records.

    Args:
        robot: the robot's true track.
        row: the first record at which the bodies overlap. This must not be the first record of the track.
        place: returns the passer-by's true position at a mission time; metres in the plane.
        radius_m: the passer-by's radius.
        view: the walls and bodies that can hide the passer-by from the robot.
        control_hz: the rate at which the robot should have recorded.
    """
    touch_m = radius_m - TOUCHING_M
    apart_s, at_s = robot.times_s[row - 1 : row + 1].tolist()
    for _ in range(_HALVINGS):
        middle_s = 0.5 * (apart_s + at_s)
        touches = _beyond_m(robot, middle_s, place(middle_s)) < touch_m
        apart_s, at_s = (apart_s, middle_s) if touches else (middle_s, at_s)

    here = robot.position_at(at_s)
    towards = robot.space.offsets(here, place(at_s))
    approach_m_s = robot.nearing_m_s(row, towards)
    longest_s = LONGEST_GAP / control_hz

    def classify() -> TouchKind:
        if not _is_recorded(robot, apart_s, at_s, longest_s):
            return "uncertain"
        if approach_m_s <= STANDING_M_S:
            return "walked_into"
        if robot.stopping_s is None:
            return "no_scanner"

        notice_s = robot.stopping_s + SWEEPS * max(1.0 / robot.scanner.rate_hz, PERIOD_S)
        if (flaws := FLAWS.get(robot.scanner.model)) is not None:
            notice_s += math.ceil(flaws.late_s * control_hz) / control_hz
        times_s = (at_s - VIEW_CHECK_PERIOD_S * np.arange(math.ceil(notice_s / VIEW_CHECK_PERIOD_S) + 1)).tolist()
        places = [place(time_s) for time_s in times_s]
        if np.hypot(*np.diff(places, axis=0).T).max() > WALKING_M_S * VIEW_CHECK_PERIOD_S + TOUCHING_M:
            return "too_fast"

        if not _is_recorded(robot, times_s[-1], at_s, longest_s):
            return "uncertain"
        for time_s, there in zip(times_s, places, strict=True):
            if not view.shows(robot.position_at(time_s), there, radius_m, time_s):
                return "seen_late"
        return "driven_into" if _was_moving(robot, row, towards, place, touch_m) else "uncertain"

    return Touch(classify(), at_s, approach_m_s)


def _beyond_m(robot: Trail, time_s: float, point: Point) -> float:
    """Return how far a point is outside the robot at a mission time, as seen from above."""
    return float(robot.beyond_m([robot.space.offsets(robot.position_at(time_s), point)], [time_s])[0])


def _is_recorded(robot: Trail, from_s: float, until_s: float, longest_s: float) -> bool:
    """Whether the records cover a span of mission time with no gap longer than :data:`LONGEST_GAP`."""
    first = np.searchsorted(robot.times_s, from_s, side="right") - 1
    last = np.searchsorted(robot.times_s, until_s)
    return bool(first >= 0 and np.all(np.diff(robot.times_s[first : last + 1]) <= longest_s))


def _was_moving(robot: Trail, row: int, towards: Floats, place: Callable[[float], Point], touch_m: float) -> bool:
    """Whether the robot had certainly set off before the touch, and had not yet stopped.

    The control periods before and after the touch show this. If the robot stood in one of them, it may have driven at
    top speed for a part of the period of the touch, and stood for the rest. In that case, the robot counts as moving
    only if the passer-by cannot have walked into it while it stood.
    """
    from_s, until_s = robot.times_s[row - 1 : row + 1].tolist()
    start = robot.position(row - 1)
    end = robot.position(row)
    step_s = min(robot.space.from_above_m(start, end) / robot.speed_m_s, until_s - from_s)
    before_m_s, after_m_s = (robot.nearing_m_s(other, towards) for other in (row - 1, row + 1))
    had_set_off = before_m_s > STANDING_M_S or _beyond_m(robot, from_s, place(until_s - step_s)) >= touch_m
    had_not_stopped = after_m_s > STANDING_M_S or _beyond_m(robot, until_s, place(from_s + step_s)) < touch_m
    return had_set_off and had_not_stopped
