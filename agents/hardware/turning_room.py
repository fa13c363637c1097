"""Decides whether a robot without a pose has room to turn on the spot, from the robot's scans alone."""

from __future__ import annotations

import math
from collections import deque
from typing import Final

import numpy as np
from scipy.ndimage import minimum_filter1d

from agents.core.briefing import RobotTraits
from agents.core.scanned import Scanned
from planning.arrays import Floats
from planning.mapping.degrees import DEGREES, in_degrees
from protocol.messages import Point

ROOM_M: Final = 0.1
"""Room that a robot needs around its disc to turn. The robot may drift by some centimetres, and the scanner of a small
robot is blind within the disc itself."""

WALKED_M: Final = 1.5
"""Distance that a passer-by walks until a robot has ended its turn."""

NEARER_M = 0.1
"""A direction counts as nearer if its range has become shorter by this distance."""

NEARER_DEG = 3
"""Number of one-degree directions that must be nearer, to show that something has approached."""

BESIDE_DEG = 5
"""Each direction is compared with the nearest earlier echo in a sector of this width."""

COMPARED_S = 0.5
"""Age of the earlier scan with which a scan is compared."""

WAITS_S = 3.0
"""Time for which a robot waits after something has come nearer."""


class TurningRoom:
    """Watches the surroundings of one robot. A robot that is not round must also wait while people may approach."""

    def __init__(self, robot: RobotTraits) -> None:
        self.hindrance = ""
        """Why the robot must not turn, by its last scan; empty if it may."""
        self._clear_m = robot.radius_m + ROOM_M
        self._has_corners = not robot.box.is_disc
        self._earlier: deque[tuple[float, Floats]] = deque()
        self._came_s = -math.inf

    def see(self, scan: Scanned, place: Point, now_s: float) -> None:
        """Take a scan, and the robot's position in the same frame; metres."""
        arms = (scan.hits - place) @ (1.0, 1.0j)
        nearest_m = np.full(DEGREES, math.inf)
        np.minimum.at(nearest_m, in_degrees(np.angle(arms)), np.abs(arms))
        if nearest_m.min() < self._clear_m:
            self.hindrance = f"while its scanner sees something within {self._clear_m:.2f} m; make room"
        elif self._has_corners and self._may_be_approached(nearest_m, now_s):
            self.hindrance = "while somebody may step up to it"
        else:
            self.hindrance = ""

    def _may_be_approached(self, nearest_m: Floats, now_s: float) -> bool:
        earlier = self._earlier
        earlier.append((now_s, minimum_filter1d(nearest_m, BESIDE_DEG, mode="wrap")))
        while len(earlier) > 1 and earlier[1][0] <= now_s - COMPARED_S:
            earlier.popleft()
        before_s, before_m = earlier[0]
        is_near = nearest_m < self._clear_m + WALKED_M
        if np.count_nonzero(is_near & np.isfinite(before_m) & (nearest_m < before_m - NEARER_M)) >= NEARER_DEG:
            self._came_s = now_s
        return now_s < self._came_s + WAITS_S or (before_s > now_s - COMPARED_S and bool(is_near.any()))
