"""Notices a body that brakes worse than its scenario says, as on a slippery floor or with a load.

A body that brakes as stated cannot get farther than its commands allow. If its poses keep showing that it has, the
assumed deceleration is lowered until it explains the poses. Only a hard stop reveals weak brakes, and a recovery is
never detected.
"""

from __future__ import annotations

import math
from collections import deque
from typing import Final, NamedTuple

import numpy as np

from agents.robot.perception.command_log import CommandLog
from planning.space import Space
from protocol.messages import Point

WATCHED_S: Final = 2.0
"""Each pose is compared with the earlier poses that are at most this much older."""

POSE_ERROR_FACTOR = 1.5
"""The distance between two poses may exceed the body's true travel by this multiple of the pose error."""

ROUNDING_M = 0.03
"""Further tolerance on the distance between two poses."""

IN_A_ROW: Final = 2
"""Number of poses in a row that have to be too far ahead before a slide is assumed."""

SLIDES_S: Final = 0.5
"""A slide ends at most this long after the body should have stopped. Later motion counts as a push."""

BRAKING_SHARES: Final = 0.93 ** np.arange(1, 45)
"""The shares of the present deceleration that are tried. If even the smallest share does not explain a move, the body
was pushed."""


class _Seen(NamedTuple):
    time_s: float
    position: Point
    allowed_m: float
    """How far the commands have allowed the body to travel, counted from an arbitrary start."""


class _Slide(NamedTuple):
    """A stop that has turned out too long, and is not over."""

    first: _Seen
    noticed_s: float
    before_m_s2: float
    """The deceleration that was assumed until the slide was noticed."""


class BrakeCheck:
    """Compares one robot's poses with its commands.

    Args:
        log: has the commands, and the body as it is believed now.
        space: the floor or the building in which the positions lie.
    """

    def __init__(self, log: CommandLog, space: Space) -> None:
        self._log = log
        self._apart_m = space.from_above_m
        self._overruns = 0
        self._seen: deque[_Seen] = deque()
        self._slide: _Slide | None = None

    def see(self, position: Point, now_s: float) -> float | None:
        """Take the position of a control period, metres. Returns the deceleration, m/s², if it was estimated anew."""
        log = self._log
        body = self._log.body
        seen = self._seen
        brake_m_s2 = body.dynamics.brake_m_s2
        fastest_m_s = log.fastest_m_s(now_s, brake_m_s2, body.late_s)

        while seen and seen[0].time_s < now_s - WATCHED_S:
            seen.popleft()
        if not (fastest_m_s or log.fastest_m_s(now_s - SLIDES_S, brake_m_s2, body.late_s)):
            seen.clear()

        # The overrun is how much farther the body is from an earlier pose than its commands allow.
        allowed_m = 0.0
        if seen:
            allowed_m = seen[-1].allowed_m + log.farthest_m(seen[-1].time_s, now_s)
        overrun_m = max([math.dist(position, then) + then_m for _, then, then_m in seen], default=0.0) - allowed_m
        if overrun_m > body.top_m_s * WATCHED_S:  # the robot has entered or left stairs
            overrun_m = max(self._apart_m(one.position, position) + one.allowed_m for one in seen) - allowed_m
        seen.append(_Seen(now_s, position, allowed_m))

        self._overruns = self._overruns + 1 if overrun_m > POSE_ERROR_FACTOR * body.pose_error_m + ROUNDING_M else 0
        if self._overruns >= IN_A_ROW:
            first = max(seen, key=lambda one: self._apart_m(one.position, position) + one.allowed_m)
            self._slide = _Slide(first, now_s, brake_m_s2)
        elif self._slide is not None and (not fastest_m_s or log.drove_s >= self._slide.noticed_s):
            self._slide = None
        return None if self._slide is None else self._explain(self._slide, position, now_s)

    def _explain(self, slide: _Slide, position: Point, now_s: float) -> float | None:
        """The greatest deceleration that explains the slide so far; None if no deceleration explains it.

        The first few centimetres of a slide are mostly noise, and make the brakes seem weaker than they are. So a slide
        is followed to its end, unless the robot is told to drive on.
        """
        log = self._log
        times_s = np.linspace(slide.first.time_s, now_s, 25)
        gone_m = self._apart_m(slide.first.position, position) + log.body.pose_error_m + 0.5 * ROUNDING_M

        for brake_m_s2 in (slide.before_m_s2 * BRAKING_SHARES).tolist():
            speeds_m_s = [log.fastest_m_s(time_s, brake_m_s2, log.body.usual_s) for time_s in times_s.tolist()]
            if np.trapezoid(speeds_m_s, times_s) >= gone_m:
                self._overruns = 0
                self._seen.clear()
                return float(brake_m_s2)
        return None
