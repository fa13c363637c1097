"""Notices a body that brakes worse than its scenario says, as on a slippery floor or with a load.

A body that brakes as stated cannot get farther than its commands allow. If its poses keep showing that it has, the
braking is taken as so much weaker that it explains them. Only a hard stop shows that, and nothing shows a recovery.
"""

from __future__ import annotations

import math
from collections import deque
from typing import Final, NamedTuple

import numpy as np

from agents.scene.command_log import CommandLog
from planning.space import Space
from protocol.messages import Point

WATCHED_S: Final = 2.0
"""A pose is compared with those of so long a time before."""

ERRORS = 1.5
ROUNDING_M = 0.03
"""Two poses may be farther apart than the body was by so many times their error, and by so much besides."""

IN_A_ROW: Final = 2
"""So many poses in a row have to be too far ahead."""

SLIDES_S: Final = 0.5
"""What moves a body later than this after it should stand is a push."""

WEAKER: Final = 0.93 ** np.arange(1, 45)
"""The shares of the present braking that are tried. A move that the last does not explain was a push, too."""


class _Seen(NamedTuple):
    time_s: float
    position: Point
    allowed_m: float
    """How far its commands have allowed the body to get, since any beginning."""


class _Slide(NamedTuple):
    """A stop that has turned out too long, and is not over."""

    first: _Seen
    noticed_s: float
    before_m_s2: float
    """The braking that was counted on until then."""


class BrakeCheck:
    """Holds one robot's poses against its commands.

    Args:
        log: has the commands, and the body as it is believed now.
        space: of the positions.
    """

    def __init__(self, log: CommandLog, space: Space) -> None:
        self._log = log
        self._apart_m = space.from_above_m
        self._overruns = 0
        self._seen: deque[_Seen] = deque()
        self._slide: _Slide | None = None

    def see(self, position: Point, now_s: float) -> float | None:
        """Take the pose of a period, metres. Returns the braking, m/s², if the pose has changed what is known of it."""
        log = self._log
        body = self._log.body
        seen = self._seen
        brake_m_s2 = body.dynamics.brake_m_s2
        fastest_m_s = log.fastest_m_s(now_s, brake_m_s2, body.late_s)
        while seen and seen[0].time_s < now_s - WATCHED_S:
            seen.popleft()
        if not (fastest_m_s or log.fastest_m_s(now_s - SLIDES_S, brake_m_s2, body.late_s)):
            seen.clear()
        allowed_m = 0.0
        if seen:
            allowed_m = seen[-1].allowed_m + log.farthest_m(seen[-1].time_s, now_s)
        x, y = position
        overrun_m = max((math.hypot(x - u, y - v) + then_m for _, (u, v), then_m in seen), default=0.0) - allowed_m
        if overrun_m > body.top_m_s * WATCHED_S:  # it has crossed a gate
            overrun_m = max(self._apart_m(one.position, position) + one.allowed_m for one in seen) - allowed_m
        seen.append(_Seen(now_s, position, allowed_m))
        self._overruns = self._overruns + 1 if overrun_m > ERRORS * body.pose_error_m + ROUNDING_M else 0
        if self._overruns >= IN_A_ROW:
            first = max(seen, key=lambda one: self._apart_m(one.position, position) + one.allowed_m)
            self._slide = _Slide(first, now_s, brake_m_s2)
        elif self._slide is not None and (not fastest_m_s or log.drove_s >= self._slide.noticed_s):
            self._slide = None
        return None if self._slide is None else self._explain(self._slide, position, now_s)

    def _explain(self, slide: _Slide, position: Point, now_s: float) -> float | None:
        """The strongest braking that allows a slide so far; None if none does.

        Its first few centimetres are mostly noise, and make the brakes seem weaker than they are. So it is followed to
        its end, unless the robot is told to drive on.
        """
        log = self._log
        times_s = np.linspace(slide.first.time_s, now_s, 25)
        gone_m = self._apart_m(slide.first.position, position) + log.body.pose_error_m + 0.5 * ROUNDING_M
        for brake_m_s2 in (slide.before_m_s2 * WEAKER).tolist():
            speeds_m_s = [log.fastest_m_s(time_s, brake_m_s2, log.body.usual_s) for time_s in times_s.tolist()]
            if np.trapezoid(speeds_m_s, times_s) >= gone_m:
                self._overruns = 0
                self._seen.clear()
                return float(brake_m_s2)
        return None
