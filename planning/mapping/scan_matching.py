"""Aligns a scan with the walls of a map: point-to-line ICP with robust weights (Censi 2008).

A wall corrects a pose only along the wall's normal. Along a bare corridor, and where no wall is in reach, the pose does
not change. A map's walls often protrude beyond the true walls. This extra *thickness* is a fourth unknown, besides x, y
and heading. Without it, a scan of a corridor would be pulled to one side.
"""

from __future__ import annotations

import math
from typing import Final, NamedTuple

import numpy as np
import shapely

from planning.arrays import Floats
from planning.kernel import kernel
from planning.mapping.wall_error import WALL_ERROR_M

MOST_HITS: Final = 120
"""Number of a scan's hits that are used. More add no accuracy."""

SCALES_M: Final = (0.2, 0.12, 0.07, 0.04, 0.04)
"""For each round, the distance from its wall at which a hit has half weight. So hits on obstacles that the map lacks
end up with little weight."""

INERTIA: Final = 0.5
"""Weight of the pose itself, as a number of hits."""

MOST_TURN_RAD: Final = 0.05

ON_WALL_M: Final = 0.08
"""When the normals are weighed, a hit that is this far from its wall counts half."""

STRAIGHT_M: Final = 0.08
"""Hits within this distance of a line are one straight surface."""

PARALLEL: Final = math.cos(math.radians(35.0))
"""A surface of the scan matches a wall of the map only if the cosine between them is at least this."""

SHOWS_THICKNESS: Final = 0.15
"""A scan determines the thickness if at least this share of the hits' information on the thickness remains after the
pose is eliminated."""


class Alignment(NamedTuple):
    """The correction that aligns a scan with the walls."""

    x_m: float
    y_m: float
    turn_rad: float
    """The rotation about the scanner, counter-clockwise."""
    thickness_m: float | None
    """How far the map's walls protrude beyond the hits; None if that is unknown."""


def walls_near(walls: Floats, position: tuple[float, ...], reach_m: float) -> Floats:
    """Return the walls (w, 2, 2) whose boxes meet the square that reaches ``reach_m`` around a position; metres."""
    low, high = np.subtract(position, reach_m), np.add(position, reach_m)
    return np.asarray(walls[((walls.min(axis=1) < high) & (walls.max(axis=1) > low)).all(axis=1)])


def weigh_hits(arms: Floats, walls: Floats, thickness_m: float) -> tuple[Floats, Floats]:
    """Measure how firmly the walls constrain a scanner whose heading is unknown, and how well its hits fit them.

    The normals are those of the scan's own surfaces. A ragged outline has steps that the true wall lacks, and their
    normals would seem to constrain a robot along a bare corridor.

    Args:
        arms: (m, 2) float: at least two hits, in metres from the scanner, in the order of their bearings.
        walls: (w, 2, 2) float, likewise, with the floor on their left.
        thickness_m: distance by which the walls are set back.

    Returns:
        An information matrix (2, 2), in hits; and for each hit near a wall, how many metres it lies before that wall.
    """
    arms = np.ascontiguousarray(arms)
    walls = np.ascontiguousarray(walls)
    change = np.array([0, 0, 0, thickness_m])
    matches = _weigh(arms, walls, change, ON_WALL_M, 2.0 * WALL_ERROR_M)[1]

    sides = _find_normals(arms)
    cosines = np.abs((sides * matches[:, :2]).sum(axis=2))
    normals = sides[cosines.argmax(axis=0), np.arange(len(arms))]

    rows = np.column_stack([normals, normals[:, 1] * arms[:, 0] - normals[:, 0] * arms[:, 1]])
    system = (rows.T * matches[:, 2] * (cosines.max(axis=0) >= PARALLEL)) @ rows
    firmness = system[:2, :2] - np.outer(system[:2, 2], system[:2, 2]) / (system[2, 2] + 10.0 * INERTIA)
    return firmness, matches[matches[:, 2] > 0.0, 3]


def _find_normals(arms: Floats) -> Floats:
    """The unit normals (2, m, 2) of a scan's outline before and after each hit, simplified by Douglas and Peucker."""
    numbers = np.arange(len(arms))
    line = shapely.simplify(shapely.linestrings(np.column_stack([arms, numbers])), STRAIGHT_M, preserve_topology=False)
    corners = np.union1d(shapely.get_coordinates(line, include_z=True)[:, 2].astype(int), numbers[[0, -1]])
    normals = np.diff(arms[corners], axis=0)[:, ::-1] * (-1.0, 1.0)
    normals /= np.maximum(np.hypot(*normals.T), 1e-12)[:, None]
    return np.asarray(normals[np.searchsorted(corners[1:-1], [numbers - 0.5, numbers + 0.5])])


def match_scan(
    origin: tuple[float, float],
    hits: Floats,
    walls: Floats,
    bound_m: float,
    bound_rad: float = MOST_TURN_RAD,
    thickness_m: float | None = None,
) -> Alignment:
    """The shift and the turn that bring a scan onto the walls.

    Args:
        origin: the robot's estimate of the scanner's position; metres, map frame.
        hits: (m, 2) float, in the same frame.
        walls: (w, 2, 2) float, with the floor on their left.
        bound_m: the greatest error of the origin, and so the longest shift.
        bound_rad: the greatest turn.
        thickness_m: the thickness that earlier scans have shown. It is kept unless this scan sees opposite walls.

    Complexity: O(w) for each of at most :data:`MOST_HITS`.
    """
    arms = np.ascontiguousarray(hits[:: max(len(hits) // MOST_HITS, 1)] - origin)
    around = np.ascontiguousarray(walls - origin)
    change = np.array([0.0, 0.0, 0.0, thickness_m or 0.0])
    inertia = INERTIA * np.array([1.0, 1.0, 10.0])
    found_m = thickness_m

    for scale_m in SCALES_M:
        system, _ = _weigh(arms, around, change, scale_m, bound_m + 0.1)
        system[:3, 4] += inertia * change[:3]
        steps = np.linalg.solve(system[:3, :3] + np.diag(inertia), -system[:3, 3:])
        strength, slope = (system[3, 3:] + system[3, :3] @ steps).tolist()  # Schur complement of the pose
        found_m = thickness_m
        if strength > SHOWS_THICKNESS * system[3, 3] + 2.0 * INERTIA:
            # Hits that fall short may be furniture, so the extra thickness is never taken to be negative.
            found_m = min(max(float(change[3]) - slope / strength, 0.0), WALL_ERROR_M)
        change[:3] += steps @ ((found_m or 0.0) - change[3], 1.0)
        change[3] = found_m or 0.0

    x, y, turn_rad, _ = change.tolist()
    share = min(1.0, bound_m / max(math.hypot(x, y), 1e-12))
    return Alignment(share * x, share * y, min(max(turn_rad, -bound_rad), bound_rad), found_m)


@kernel
def _weigh(arms: Floats, walls: Floats, change: Floats, scale: float, reach: float) -> tuple[Floats, Floats]:
    """The normal equations (4, 4) of x, y, turn and thickness, with the gradient as a fifth column.

    Also the matches (m, 4): the normal of each hit's wall, the hit's weight and its offset; zeros if it has no wall.
    """
    system = np.zeros((4, 5))
    row = np.ones(5)
    matches = np.zeros((len(arms), 4))

    lines = np.zeros((len(walls), 5))
    for wall in range(len(walls)):
        dx, dy = walls[wall, 1, 0] - walls[wall, 0, 0], walls[wall, 1, 1] - walls[wall, 0, 1]
        length = max(math.hypot(dx, dy), 1e-12)
        dx, dy = dx / length, dy / length
        lines[wall, 0], lines[wall, 1] = walls[wall, 0, 0] + change[3] * dy, walls[wall, 0, 1] - change[3] * dx
        lines[wall, 2], lines[wall, 3] = dx, dy
        lines[wall, 4] = length

    for hit in range(len(arms)):
        x = arms[hit, 0] - change[2] * arms[hit, 1] + change[0]
        y = arms[hit, 1] + change[2] * arms[hit, 0] + change[1]
        least = reach * reach
        for wall in range(len(walls)):
            ax, ay = lines[wall, 0], lines[wall, 1]
            dx, dy = lines[wall, 2], lines[wall, 3]
            if dx * arms[hit, 1] - dy * arms[hit, 0] >= 0.0:  # a ray meets a wall only from the side of the floor
                continue
            along = min(max((x - ax) * dx + (y - ay) * dy, 0.0), lines[wall, 4])
            away = (ax + along * dx - x) ** 2 + (ay + along * dy - y) ** 2
            if away < least:
                least = away
                row[0], row[1] = -dy, dx
                row[2] = dx * arms[hit, 0] + dy * arms[hit, 1]
                row[4] = dx * (y - ay) - dy * (x - ax)

        if least < reach * reach:
            weight = 1.0 / (1.0 + (least / scale**2) ** 2)
            matches[hit, 0], matches[hit, 1], matches[hit, 2], matches[hit, 3] = row[0], row[1], weight, row[4]
            for a in range(4):
                for b in range(5):
                    system[a, b] += weight * row[a] * row[b]
    return system, matches
