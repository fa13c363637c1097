"""The geometry of a narrow door: its opening among the walls of a map, and its jambs and its leaf in a scan.

A *hit* is a point of a scan. Positions are metres in the map frame.
"""

from __future__ import annotations

import math
from typing import Final, NamedTuple

import numpy as np

from planning.arrays import Bools, Floats
from planning.kernel import borrowing, callee, kernel
from planning.segments import distance_to_capsules, list_capsules_within, offset_from_segment

AHEAD_M: Final = 1.4
"""A robot measures a door whose middle is within this distance. So it measures before it reaches an open door leaf."""

JAMB_DEPTH_M: Final = 0.4
"""The jambs reach this far in front of and behind the narrowest line of the door."""

JAMB_WIDTH_M: Final = 0.2
"""The jambs reach this far to either side of the opening."""

JAMB_HITS: Final = 3
"""Number of hits whose mean locates a jamb. The hits nearest to the middle of the opening are taken."""

WIDTH_WEIGHT: Final = 4.0
"""Among several openings, a robot takes the opening with the least value of distance + WIDTH_WEIGHT * width."""

ROUNDING_M: Final = 0.005
"""Tolerance of the test that no other wall reaches into an opening."""

LEAF_M: Final = 1.1
"""An open leaf reaches this far from its door."""

LEAF_BESIDE_M: Final = 0.12
"""An open leaf stands at a jamb, at right angles to the opening. Its hits lie within this distance of that line."""


class DoorOpening(NamedTuple):
    """The narrowest line across a door on the map."""

    middle: tuple[float, float]
    """The point halfway between the jambs."""
    across: tuple[float, float]
    """The unit vector from one jamb to the other."""
    width_m: float


def find_doorway(walls: Floats, position: tuple[float, float], least_m: float, most_m: float) -> DoorOpening | None:
    """The nearest door within :data:`AHEAD_M` of a position; None if there is none.

    Args:
        walls: (w, 5): closed rings of capsules without a radius, with the floor on their left.
        position: the robot's position.
        least_m: the least width of a door.
        most_m: the greatest width of a door.

    Complexity: O(w), and O(k²) for the k walls nearby.
    """
    x, y, u, v, width_m = _find_best_line(walls, *position, least_m, most_m)
    return DoorOpening((x, y), (u, v), width_m) if width_m else None


@kernel
def _find_best_line(
    walls: Floats, x: float, y: float, least_m: float, most_m: float
) -> tuple[float, float, float, float, float]:
    """The five numbers of the opening that :func:`find_doorway` returns; all are 0 if there is none."""
    near = list_capsules_within(x, y, walls, AHEAD_M + 0.5 * most_m)
    best = (0.0, 0.0, 0.0, 0.0, 0.0)
    best_m = math.inf

    # The narrowest line between two walls has a corner at one end. A long passage is measured beside the robot.
    for end in range(len(near) + 1):
        end_x, end_y = (near[end, 0], near[end, 1]) if end < len(near) else _find_nearest_point(x, y, near)
        for wall in range(len(near)):
            ax, ay, bx, by, _ = near[wall]
            u, v = offset_from_segment(end_x, end_y, ax, ay, bx, by)
            width_m = math.sqrt(u * u + v * v)
            is_over_floor = (bx - ax) * v - (by - ay) * u > 0.0
            if not (is_over_floor and least_m <= width_m <= most_m):
                continue

            middle_x = end_x - 0.5 * u
            middle_y = end_y - 0.5 * v
            away_m = math.sqrt((middle_x - x) ** 2 + (middle_y - y) ** 2)
            is_better = away_m <= AHEAD_M and away_m + WIDTH_WEIGHT * width_m < best_m
            if is_better and distance_to_capsules(middle_x, middle_y, near) > 0.5 * width_m - ROUNDING_M:
                best = (middle_x, middle_y, u / width_m, v / width_m, width_m)
                best_m = away_m + WIDTH_WEIGHT * width_m
    return best


@borrowing
@callee
def _find_nearest_point(x: float, y: float, walls: Floats) -> tuple[float, float]:
    """The point on some walls (w, 5) that is nearest to (x, y)."""
    nearest = (x, y)
    least_m2 = math.inf
    for wall in range(len(walls)):
        u, v = offset_from_segment(x, y, walls[wall, 0], walls[wall, 1], walls[wall, 2], walls[wall, 3])
        if u * u + v * v < least_m2:
            nearest = (x - u, y - v)
            least_m2 = u * u + v * v
    return nearest


@kernel
def locate_in_door(door: DoorOpening, x: float, y: float) -> tuple[float, float]:
    """How far a position lies from a door's middle: along ``across``, and before or behind the opening."""
    dx = x - door.middle[0]
    dy = y - door.middle[1]
    u, v = door.across
    return dx * u + dy * v, abs(dy * u - dx * v)


@callee
def _is_at_jambs(door: DoorOpening, x: float, y: float) -> bool:
    """Whether a position is in the opening or at its jambs."""
    aside_m, ahead_m = locate_in_door(door, x, y)
    return abs(aside_m) < 0.5 * door.width_m + JAMB_WIDTH_M and ahead_m < JAMB_DEPTH_M


@kernel
def measure_jambs(door: DoorOpening, hits: Floats, on_bodies: Bools) -> tuple[float, float]:
    """How far some hits (h, 2) put each jamb from a door's middle; infinite for a jamb that they do not show.

    ``across`` points from the first jamb to the second. The hits ``on_bodies`` (h,) do not count.
    """
    innermost_m = np.full((2, JAMB_HITS), math.inf)
    for h in range(len(hits)):
        if on_bodies[h] or not _is_at_jambs(door, hits[h, 0], hits[h, 1]):
            continue

        # Insert the hit among those of its side, which stay in ascending order.
        aside_m, _ = locate_in_door(door, hits[h, 0], hits[h, 1])
        side = 0 if aside_m < 0.0 else 1
        away_m = abs(aside_m)
        for rank in range(JAMB_HITS):
            if away_m < innermost_m[side, rank]:
                innermost_m[side, rank], away_m = away_m, innermost_m[side, rank]

    first_m = second_m = 0.0
    for rank in range(JAMB_HITS):
        first_m += innermost_m[0, rank]
        second_m += innermost_m[1, rank]
    return first_m / JAMB_HITS, second_m / JAMB_HITS


@borrowing
@kernel
def move_jambs(door: DoorOpening, walls: Floats, aside_m: float) -> None:
    """Move the corners of a door's jambs along ``across``, in some walls (w, 5)."""
    for wall in range(len(walls)):
        for end in range(0, 4, 2):
            if _is_at_jambs(door, walls[wall, end], walls[wall, end + 1]):
                walls[wall, end] += aside_m * door.across[0]
                walls[wall, end + 1] += aside_m * door.across[1]


@kernel
def find_leaf(door: DoorOpening, hits: Floats) -> Bools:
    """Which hits (h, ≥ 2) lie where an open leaf of a door would stand. The first two columns are x and y."""
    is_leaf = np.empty(len(hits), np.bool_)
    for h in range(len(hits)):
        aside_m, ahead_m = locate_in_door(door, hits[h, 0], hits[h, 1])
        is_leaf[h] = abs(abs(aside_m) - 0.5 * door.width_m) < LEAF_BESIDE_M and ahead_m < LEAF_M
    return is_leaf
