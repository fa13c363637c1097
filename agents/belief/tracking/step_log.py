"""The log of the steps that one peer has received from a person.

The steps arrive as *marks*: points of the walked path in the phone's frame, with their time by the person's clock. The
clocks need not agree. The offset between the clocks is estimated as the minimum of (time of arrival − time of sending)
over all messages.
"""

from __future__ import annotations

import math
from bisect import bisect_left, bisect_right
from operator import attrgetter
from typing import Final

import numpy as np

from agents.belief.tracking.stepped_motion import PIECE_M, Walked
from protocol.messages import StepMark, Steps

KEPT_S: Final = 120.0
"""Time for which marks are kept."""

GAP_S: Final = 4.0
"""Longest gap between two marks that is bridged by a straight line. Over a longer gap, the line would cross walls."""

FASTEST_M_S: Final = 5.0
"""Greatest plausible walking speed. Faster steps are treated as if the phone had given no readings."""

APART_S: Final = 0.1
"""Least time between two marks. Closer marks are dropped, so that a faulty device cannot fill the memory."""

_TIME: Final = attrgetter("time_s")


class StepLog:
    """The marks of one person's path.

    Args:
        north_rad: the direction of north, counter-clockwise from the map's x axis; None: unknown.
    """

    def __init__(self, north_rad: float | None = None) -> None:
        self._north_rad = north_rad
        self._has_north = False
        self._marks: list[StepMark] = []
        self._incarnation = -1
        self._behind_s = math.inf

    def note(self, said: Steps, incarnation: int, now_s: float) -> None:
        """Add the marks of a ``steps`` message. ``incarnation`` rises with each restart of the person's process."""
        if incarnation < self._incarnation:
            return
        if incarnation > self._incarnation:  # a restarted process counts its path from zero
            self._incarnation = incarnation
            self._behind_s = math.inf
            self._marks = []

        sent_s = said.sent_s
        marks = self._marks
        self._behind_s = min(self._behind_s, now_s - sent_s)
        if marks and sent_s >= said.marks[0].time_s > marks[-1].time_s + GAP_S:
            marks.clear()

        for mark in said.marks:
            is_past = mark.time_s <= sent_s + APART_S
            is_spaced = not marks or mark.time_s >= marks[-1].time_s + APART_S
            if is_past and is_spaced:
                marks.append(mark)
                self._has_north = said.has_north

        del marks[: max(bisect_left(marks, now_s - self._behind_s - KEPT_S, key=_TIME) - 1, 0)]

    @property
    def stepped_s(self) -> float | None:
        """The time of the last mark by the person's clock; None without any."""
        return self._marks[-1].time_s if self._marks else None

    @property
    def since_s(self) -> float:
        """The time from which the path is known, by this peer's clock; infinity without any mark."""
        return self._marks[0].time_s + self._behind_s if self._marks else math.inf

    @property
    def until_s(self) -> float:
        """The time up to which the path is known, by this peer's clock; minus infinity without any mark."""
        return self._marks[-1].time_s + self._behind_s if self._marks else -math.inf

    @property
    def is_whole(self) -> bool:
        """Whether the known path begins before the person's first step."""
        return bool(self._marks) and self._marks[0].x_m == self._marks[0].y_m == 0.0

    def walked(self, since_s: float, until_s: float) -> Walked:
        """The path walked between two times by this peer's clock. Its ``path_m`` is None if the steps are unknown."""
        ahead_rad = self._north_rad - 0.5 * math.pi if self._has_north and self._north_rad is not None else None
        if since_s < self.since_s - GAP_S / 4.0 or not since_s < until_s <= self.until_s:
            return Walked(None, ahead_rad=ahead_rad)

        # From here on, times are by the person's clock.
        since_s = since_s - self._behind_s
        until_s = until_s - self._behind_s
        first = bisect_right(self._marks, since_s, key=_TIME)
        last = bisect_right(self._marks, until_s, key=_TIME)
        marks = self._marks[max(first - 1, 0) : last + 1]
        times_s, *values = np.array([(one.time_s, one.x_m, one.y_m, one.dark_s) for one in marks]).T

        # dark_s is the time for which the phone has given no readings.
        x_m, y_m, dark_s = (float(np.ptp(np.interp((since_s, until_s), times_s, column))) for column in values)
        if dark_s > 0.5 * (until_s - since_s) or math.hypot(x_m, y_m) > FASTEST_M_S * (until_s - since_s):
            return Walked(None, ahead_rad=ahead_rad)

        moments_s = np.linspace(since_s, until_s, 1 + max(math.ceil(math.hypot(x_m, y_m) / PIECE_M), 1))
        path_m = np.column_stack([np.interp(moments_s, times_s, column) for column in values[:2]])
        is_regripped = last > 0 and self._marks[last - 1].grips != marks[0].grips
        return Walked(path_m, is_regripped, ahead_rad)
