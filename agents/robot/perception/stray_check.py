"""Notices a driver that leaves its paths by more than the scenario's tracking error, and lowers its speed limit.

The driver steers by the pose that is measured here, so a steady error of that pose does not count. A correction by the
localiser moves the pose off the path in one step, whereas a straying body needs several steps. A recovery is never
detected.
"""

from __future__ import annotations

from collections import deque
from itertools import pairwise
from typing import Final

from planning.guard.limits import CRAWL_M_S

WATCHED_PERIODS: Final = 15
"""Number of control periods over which the distance from the path is watched."""

IN_A_ROW: Final = 2
"""Number of poses in a row that have to be too far from the path before the speed limit is lowered."""

NOISE_M: Final = 0.04
"""A pose may scatter by this much: twice the 2 cm of a good localiser."""

KEPT_SPEED_SHARE: Final = 0.7
"""The share of its speed limit that a robot keeps each time it strays. That halves the sideways force in a bend."""


class StrayCheck:
    """Compares one robot's poses with its paths.

    Args:
        tracking_m: the greatest distance from a path, as the scenario states it.
        top_m_s: the robot's greatest speed.
    """

    def __init__(self, tracking_m: float, top_m_s: float) -> None:
        self.has_strayed = False
        self.top_m_s = top_m_s
        self._allowed_m = tracking_m + NOISE_M
        self._too_far = 0
        self._offs_m = deque([0.0] * WATCHED_PERIODS, WATCHED_PERIODS)

    def see(self, off_m: float) -> None:
        """Take the distance between the pose of a control period and the path; 0 for a body without a path."""
        self._offs_m.append(off_m)

        # The greatest single step may be a correction of the pose, so it counts only as much as the second greatest.
        *_, second_m, most_m = sorted(after - before for before, after in pairwise(self._offs_m))
        driven_off_m = off_m - min(self._offs_m) - (most_m - second_m)

        self._too_far = self._too_far + 1 if driven_off_m > self._allowed_m else 0
        if self._too_far == IN_A_ROW:
            self.has_strayed, self.top_m_s = True, max(KEPT_SPEED_SHARE * self.top_m_s, min(self.top_m_s, CRAWL_M_S))
