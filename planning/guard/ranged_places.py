"""Fits the possible positions of a person to a robot's own ranges, for a :class:`~planning.guard.scene.Hazard`.

The *anchor* is where the robot measured its last range. Each position stands for its direction from the anchor. All
positions are metres in one plane.
"""

from __future__ import annotations

import math

import numpy as np

from planning.arrays import Floats
from planning.kernel import callee, kernel


@kernel
def move_towards(anchor: tuple[float, float], points: Floats, by_m: float, least_m: float) -> Floats:
    """Move points (n, 2) straight towards the anchor by a distance. Each ends at least ``least_m`` from the anchor."""
    places = np.empty((len(points), 2))
    for i in range(len(points)):
        u, v, away_m = _find_arm(anchor, points[i, 0], points[i, 1])
        share = max(away_m - by_m, least_m) / away_m
        places[i, 0] = anchor[0] + u * share
        places[i, 1] = anchor[1] + v * share
    return places


@kernel
def measure_receding_m_s(
    anchor: tuple[float, float], points: Floats, range_m: float, earlier: Floats, top_m_s: float
) -> Floats:
    """The least speed (n,) at which a person walks away from a robot, in the direction of each point (n, 2).

    Args:
        anchor: where the robot measured its last range.
        points: the directions from there.
        range_m: the least distance that the last range allows.
        earlier: (r, 4), r ≥ 1: for each earlier range, the x and y of its anchor, its least distance, and the time from
            it to the last range.
        top_m_s: the person's greatest speed. No result is below its negative.
    """
    away_m_s = np.empty(len(points))
    for i in range(len(points)):
        u, v, away_m = _find_arm(anchor, points[i, 0], points[i, 1])
        x = anchor[0] + u * (range_m / away_m)
        y = anchor[1] + v * (range_m / away_m)

        least_m_s = math.inf
        for r in range(len(earlier)):
            then_x, then_y, then_m, passed_s = earlier[r]
            least_m_s = min(least_m_s, (math.sqrt((x - then_x) ** 2 + (y - then_y) ** 2) - then_m) / passed_s)
        away_m_s[i] = max(least_m_s, -top_m_s)
    return away_m_s


@callee
def _find_arm(anchor: tuple[float, float], x: float, y: float) -> tuple[float, float, float]:
    """The vector from the anchor to a point, and its length, which is never quite 0."""
    u = x - anchor[0]
    v = y - anchor[1]
    return u, v, max(math.sqrt(u * u + v * v), 1e-6)
