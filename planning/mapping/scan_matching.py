"""Lays a scan onto the walls of a map: point-to-line ICP with robust weights (Censi 2008).

Walls correct a pose only across themselves. Along a bare corridor, and where no wall is in reach, it stays as it was.
"""

from __future__ import annotations

import math
from typing import Final

import numpy as np

from planning.arrays import Floats
from planning.kernel import kernel

MOST_HITS: Final = 120
"""Of a scan; more add nothing."""

SCALES_M: Final = (0.2, 0.12, 0.07, 0.04, 0.04)
"""For each round, how far from its wall a hit counts half. Hits on things that the map lacks end up counting little."""

INERTIA: Final = 0.5
"""The pose itself counts as so many hits."""

MOST_TURN_RAD: Final = 0.05

ON_WALL_M: Final = 0.08
"""When the normals are weighed, a hit that is so far from its wall counts half."""


def walls_near(walls: Floats, position: tuple[float, ...], reach_m: float) -> Floats:
    """Those of some walls (w, 2, 2) whose boxes meet the square that reaches so far around a position; metres."""
    low, high = np.subtract(position, reach_m), np.add(position, reach_m)
    return np.asarray(walls[((walls.min(axis=1) < high) & (walls.max(axis=1) > low)).all(axis=1)])


def weigh_normals(arms: Floats, walls: Floats) -> Floats:
    """How firmly the walls hold a scanner in each direction, as a matrix (2, 2) in hits, if its heading is unknown.

    Args:
        arms: (m, 2) float: the hits, in metres from the scanner.
        walls: (w, 2, 2) float, likewise, with the floor on their left.
    """
    system = _weigh(np.ascontiguousarray(arms), np.ascontiguousarray(walls), np.zeros(3), ON_WALL_M, 2.0 * ON_WALL_M)
    return np.asarray(system[:2, :2] - np.outer(system[:2, 2], system[:2, 2]) / (system[2, 2] + 10.0 * INERTIA))


def match_scan(
    origin: tuple[float, float], hits: Floats, walls: Floats, bound_m: float, bound_rad: float = MOST_TURN_RAD
) -> tuple[float, float, float]:
    """The shift (x, y) in metres, and the turn about the origin in radians, that bring a scan onto the walls.

    Args:
        origin: where the robot takes the scanner to be; metres, map frame.
        hits: (m, 2) float, the same.
        walls: (w, 2, 2) float, with the floor on their left.
        bound_m: the greatest error of the origin, and so the longest shift.
        bound_rad: the greatest turn.

    Complexity: O(w) for each of at most :data:`MOST_HITS`.
    """
    arms = np.ascontiguousarray(hits[:: max(len(hits) // MOST_HITS, 1)] - origin)
    around, change = np.ascontiguousarray(walls - origin), np.zeros(3)
    inertia = INERTIA * np.array([1.0, 1.0, 10.0])
    for scale_m in SCALES_M:
        system = _weigh(arms, around, change, scale_m, bound_m + 0.1)
        change = change + np.linalg.solve(system[:, :3] + np.diag(inertia), -system[:, 3] - inertia * change)
    x, y, turn_rad = change.tolist()
    share = min(1.0, bound_m / max(math.hypot(x, y), 1e-12))
    return share * x, share * y, min(max(turn_rad, -bound_rad), bound_rad)


@kernel
def _weigh(arms: Floats, walls: Floats, change: Floats, scale: float, reach: float) -> Floats:
    """The normal equations (3, 3), and the gradient as a fourth column."""
    system, row = np.zeros((3, 4)), np.zeros(4)
    for hit in range(len(arms)):
        x = arms[hit, 0] - change[2] * arms[hit, 1] + change[0]
        y = arms[hit, 1] + change[2] * arms[hit, 0] + change[1]
        least = reach * reach
        for wall in range(len(walls)):
            ax, ay = walls[wall, 0, 0], walls[wall, 0, 1]
            dx, dy = walls[wall, 1, 0] - ax, walls[wall, 1, 1] - ay
            if dx * arms[hit, 1] - dy * arms[hit, 0] >= 0.0:  # a ray meets a wall only from the side of the floor
                continue
            squared = dx * dx + dy * dy
            share = min(max(((x - ax) * dx + (y - ay) * dy) / squared, 0.0), 1.0)
            away = (ax + share * dx - x) ** 2 + (ay + share * dy - y) ** 2
            if away < least:
                least, length = away, math.sqrt(squared)
                row[0], row[1] = -dy / length, dx / length
                row[2], row[3] = row[1] * arms[hit, 0] - row[0] * arms[hit, 1], row[0] * (x - ax) + row[1] * (y - ay)
        if least < reach * reach:
            weight = 1.0 / (1.0 + (least / scale**2) ** 2)
            for a in range(3):
                for b in range(4):
                    system[a, b] += weight * row[a] * row[b]
    return system
