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

from planning.arrays import Floats, Ints
from planning.kernel import borrowing, callee, kernel
from planning.mapping.wall_error import WALL_ERROR_M
from planning.segments import SHORTLIST_M, distance_to_segment, shortlist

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

_SPARE_M: Final = 0.25
"""Hits are paired with walls this much farther away than needed, so that the pairs serve the next rounds too."""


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
    frozen = np.ascontiguousarray(walls, np.float64).view()
    frozen.flags.writeable = False  # as in an Environment, for which the kernel is compiled
    return _list_walls_near(frozen, float(position[0]), float(position[1]), reach_m)


@kernel
def _list_walls_near(walls: Floats, x: float, y: float, reach_m: float) -> Floats:
    near = np.empty((len(walls), 2, 2))
    count = 0
    for wall in range(len(walls)):
        ax, ay = walls[wall, 0, 0], walls[wall, 0, 1]
        bx, by = walls[wall, 1, 0], walls[wall, 1, 1]
        if max(min(ax, bx) - x, x - max(ax, bx), min(ay, by) - y, y - max(ay, by)) < reach_m:
            near[count, 0, 0], near[count, 0, 1] = ax, ay
            near[count, 1, 0], near[count, 1, 1] = bx, by
            count += 1
    return near[:count]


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
    capsules = _list_capsules(walls, (0.0, 0.0))
    pairs = _list_pairs(arms, capsules, 2.0 * WALL_ERROR_M + thickness_m)
    matches = _match_hits(arms, capsules, pairs, (0.0, 0.0, 0.0, thickness_m), ON_WALL_M, 2.0 * WALL_ERROR_M)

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

    Complexity: at most O(w) for each of at most :data:`MOST_HITS`.
    """
    arms = np.ascontiguousarray(hits[:: max(len(hits) // MOST_HITS, 1)] - origin)
    around = _list_capsules(walls, origin)
    x, y, turn_rad, found_m, is_found = _align(arms, around, bound_m + 0.1, thickness_m or 0.0)
    share = min(1.0, bound_m / max(math.hypot(x, y), 1e-12))
    turn_rad = min(max(turn_rad, -bound_rad), bound_rad)
    return Alignment(share * x, share * y, turn_rad, found_m if is_found else thickness_m)


def _list_capsules(walls: Floats, origin: tuple[float, float]) -> Floats:
    """Walls (w, 2, 2) as capsules (w, 5) without a radius, relative to an origin."""
    capsules = np.zeros((len(walls), 5))
    np.subtract(walls.reshape(-1, 4), (*origin, *origin), out=capsules[:, :4])
    return capsules


@kernel
def _align(arms: Floats, walls: Floats, reach_m: float, known_m: float) -> tuple[float, float, float, float, bool]:
    """Return x, y, turn and thickness after all rounds, and whether the hits (m, 2) show the thickness.

    Hits and walls (w, 5) are in metres from the scanner. ``known_m`` is the thickness unless the hits show it.
    """
    x, y, turn_rad = 0.0, 0.0, 0.0
    thickness_m = known_m
    is_found = False

    farthest_m = 0.0
    for hit in range(len(arms)):
        farthest_m = max(farthest_m, math.sqrt(arms[hit, 0] ** 2 + arms[hit, 1] ** 2))
    paired_m = abs(known_m) + _SPARE_M
    pairs = _list_pairs(arms, walls, reach_m + paired_m)

    for scale_m in SCALES_M:
        moved_m = math.hypot(x, y) + abs(turn_rad) * farthest_m + abs(thickness_m)
        if moved_m > paired_m:
            paired_m = moved_m + _SPARE_M
            pairs = _list_pairs(arms, walls, reach_m + paired_m)

        matches = _match_hits(arms, walls, pairs, (x, y, turn_rad, thickness_m), scale_m, reach_m)
        system = _sum_equations(arms, matches)
        for unknown, (inertia, value) in enumerate(((INERTIA, x), (INERTIA, y), (10.0 * INERTIA, turn_rad))):
            system[unknown, unknown] += inertia
            system[unknown, 4] += inertia * value

        information = system[3, 3]
        _eliminate_pose(system)
        is_found = system[3, 3] > SHOWS_THICKNESS * information + 2.0 * INERTIA
        # Hits that fall short may be furniture, so the extra thickness is never taken to be negative.
        next_m = min(max(thickness_m - system[3, 4] / system[3, 3], 0.0), WALL_ERROR_M) if is_found else known_m

        x -= system[0, 3] * (next_m - thickness_m) + system[0, 4]
        y -= system[1, 3] * (next_m - thickness_m) + system[1, 4]
        turn_rad -= system[2, 3] * (next_m - thickness_m) + system[2, 4]
        thickness_m = next_m
    return x, y, turn_rad, thickness_m, is_found


@callee
def _sum_equations(arms: Floats, matches: Floats) -> Floats:
    """The normal equations (4, 4) of x, y, turn and thickness, with the gradient as a fifth column."""
    system = np.zeros((4, 5))
    for hit in range(len(arms)):
        normal_x, normal_y = matches[hit, 0], matches[hit, 1]
        row = normal_x, normal_y, normal_y * arms[hit, 0] - normal_x * arms[hit, 1], 1.0, matches[hit, 3]
        for a in range(4):
            for b in range(5):
                system[a, b] += matches[hit, 2] * row[a] * row[b]
    return system


@borrowing
@callee
def _eliminate_pose(system: Floats) -> None:
    """Make the first three columns of the equations (4, 5) those of the identity, by Gauss and Jordan.

    The last row is then the Schur complement of the pose. The inertia keeps all pivots positive.
    """
    for pivot in range(3):
        for column in range(4, pivot - 1, -1):  # the pivot's own column is needed until the end
            system[pivot, column] /= system[pivot, pivot]
            for row in range(4):
                if row != pivot:
                    system[row, column] -= system[row, pivot] * system[pivot, column]


@kernel
def _list_pairs(arms: Floats, walls: Floats, within_m: float) -> Ints:
    """The pairs (k, 2) of a hit (m, 2) and a wall (w, 5) that are within a distance, and that may belong together."""
    pairs = np.empty((len(arms) * len(walls), 2), np.int64)
    found = 0
    rows = np.empty(len(walls), np.int64)
    count = 0
    listed_x, listed_y = math.inf, math.inf

    for hit in range(len(arms)):
        x, y = arms[hit, 0], arms[hit, 1]
        if max(abs(x - listed_x), abs(y - listed_y)) > SHORTLIST_M:
            count = shortlist(rows, walls, x, y, within_m)
            listed_x, listed_y = x, y

        for listed in range(count):
            wall = rows[listed]
            ax, ay = walls[wall, 0], walls[wall, 1]
            bx, by = walls[wall, 2], walls[wall, 3]
            is_facing = (bx - ax) * y < (by - ay) * x  # a ray meets a wall only from the side of the floor
            if is_facing and distance_to_segment(x, y, ax, ay, bx, by) <= within_m:
                pairs[found, 0], pairs[found, 1] = hit, wall
                found += 1
    return pairs[:found]


@kernel
def _match_hits(
    arms: Floats, walls: Floats, pairs: Ints, change: tuple[float, float, float, float], scale_m: float, reach_m: float
) -> Floats:
    """Find each hit's nearest wall within reach among the ``pairs``, after a change of x, y, turn and thickness.

    Returns:
        (m, 4): the normal of each hit's wall, the hit's weight and its offset; zeros if it has no wall.
    """
    shift_x, shift_y, turn_rad, thickness_m = change
    matches = np.zeros((len(arms), 4))
    for pair in range(len(pairs)):
        hit, wall = pairs[pair, 0], pairs[pair, 1]
        x = arms[hit, 0] - turn_rad * arms[hit, 1] + shift_x - walls[wall, 0]
        y = arms[hit, 1] + turn_rad * arms[hit, 0] + shift_y - walls[wall, 1]
        dx, dy = walls[wall, 2] - walls[wall, 0], walls[wall, 3] - walls[wall, 1]
        length_m = max(math.sqrt(dx * dx + dy * dy), 1e-12)
        dx, dy = dx / length_m, dy / length_m

        along_m = dx * x + dy * y
        before_m = dx * y - dy * x + thickness_m
        away_m2 = max(-along_m, along_m - length_m, 0.0) ** 2 + before_m**2
        weight = 1.0 / (1.0 + (away_m2 / scale_m**2) ** 2)
        if away_m2 < reach_m**2 and weight > matches[hit, 2]:
            matches[hit, 0], matches[hit, 1] = -dy, dx
            matches[hit, 2] = weight
            matches[hit, 3] = before_m
    return matches
