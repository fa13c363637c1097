"""Remembers the floor that a robot has just driven over. A robot that cannot see behind may back out there."""

from __future__ import annotations

import math
from collections import deque
from typing import Final

import numpy as np

from planning.arrays import Floats
from planning.guard.limits import BACKS_M, ON_TRACK_M
from planning.guard.stopping import STANDS_M_S
from protocol.messages import Point

FRESH_S: Final = 10.0
"""A position is forgotten this long after the robot has reached it."""

SPACING_M: Final = 0.05
"""The least distance between two points of the track."""

ROLLS_S: Final = 0.5
"""The pose of a robot that has stopped may still move on for this long, because poses arrive late."""


class FreshTrack:
    """The last metre that one robot has driven forwards. Backing out shortens the track. Metres in the map frame."""

    def __init__(self) -> None:
        self._points: deque[tuple[Point, float]] = deque()
        """Positions with their times, the latest first."""
        self._drove_s = -math.inf
        """When the robot last drove forwards; -inf if it has reversed since."""

    def forget(self) -> None:
        """Begin anew. A robot without a pose may have been moved."""
        self._points.clear()

    def follow(self, position: Point, speed_m_s: float, now_s: float) -> Floats:
        """Take one control period, and return the track (n, 2), the latest point first. It may be empty."""
        points = self._points
        if abs(speed_m_s) > STANDS_M_S:
            self._drove_s = now_s if speed_m_s > 0.0 else -math.inf

        # Reversing uses the track up, and driving forwards extends it.
        if speed_m_s < -STANDS_M_S:
            while len(points) > 2 and math.dist(position, points[2][0]) < math.dist(points[1][0], points[2][0]):
                points.popleft()
        elif now_s <= self._drove_s + ROLLS_S:
            if not points or math.dist(position, points[0][0]) >= SPACING_M:
                points.appendleft((position, now_s))
            self._points = points = _cut(points, position)

        while points and now_s > points[-1][1] + FRESH_S:
            points.pop()
        return np.array([coordinate for point, _ in points for coordinate in point]).reshape(-1, 2)


def _cut(points: deque[tuple[Point, float]], position: Point) -> deque[tuple[Point, float]]:
    """Cut a track to the length that a robot may back out. The guard lets the robot overrun the end a little."""
    left_m = BACKS_M - ON_TRACK_M
    for row, (point, time_s) in enumerate(points):
        if (step_m := math.dist(position, point)) > left_m:
            x = position[0] + (point[0] - position[0]) * left_m / step_m
            y = position[1] + (point[1] - position[1]) * left_m / step_m
            end = [((x, y), time_s)] if step_m < BACKS_M else []  # a longer step is a jump, or enters stairs
            return deque([*points][:row] + end)
        position = point
        left_m = left_m - step_m
    return points
