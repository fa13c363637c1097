"""Finds the spots where a router may lie on the floor without barring a path. Positions are metres in the map frame.

A person is told to put a router against a wall, away from doors. So robots only have to avoid the foot of the walls
near where the person stood. Avoiding all the floor on which the person may have stood could block a corridor.
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final, NamedTuple

import numpy as np
import shapely
from numpy.typing import ArrayLike
from scipy.spatial.distance import cdist

from planning.arrays import Floats
from planning.environment import Environment
from planning.environment.places_in_view import visible_places
from planning.segments import find_clear, gaps_to_capsules
from planning.world.doorways import find_doors

ROUTER_RADIUS_M: Final = 0.08
"""A router with its battery fits into a disc of this radius."""

WALKS_M: Final = 6.0
"""A person walks at most this far to a wall. In a wider hall they put the router at their feet."""

METRE = 0.04
"""Each metre that the person must walk to a spot lowers the spot's value by this share of its view."""

HIDDEN = 0.3
BEHIND_M = 6.0
"""A spot's value is multiplied by `HIDDEN` if the spot does not see where the person was `BEHIND_M` back."""

_VIEW: Final = np.mgrid[-18.0:18.1:1.2, -18.0:18.1:1.2].reshape(2, -1).T
"""(v, 2): offsets of sample points around the person. A spot's *view* is the number of these points that it sees."""

SPACING_M: Final = 0.2
PASSAGE_M = 1.3
JAMB_M = 0.5
"""Nobody puts a router into a passage narrower than `PASSAGE_M`, or nearer to a door than `JAMB_M`."""

DETOUR_M: Final = 1.0
"""A path round an obstacle stays within this distance of it."""


class WallSpots(NamedTuple):
    """The positions (n, 2) of routers that touch a wall, and the unit vectors (n, 2) away from that wall."""

    positions: Floats
    normals: Floats


def list_wall_spots(floor: Environment, around: ArrayLike, within_m: float) -> WallSpots:
    """The spots within a distance of a position (2,). O(w + n k) for w walls, of which k are near."""
    x, y = np.asarray(around, dtype=np.float64).tolist()
    walls = np.column_stack([floor.walls.reshape(-1, 4), np.zeros(len(floor.walls))])
    walls = walls[gaps_to_capsules(x, y, x, y, walls) < within_m + PASSAGE_M]

    along = walls[:, 2:4] - walls[:, :2]
    lengths_m = np.hypot(*along.T)
    counts = np.ceil(lengths_m / SPACING_M).astype(np.int64)
    rows = np.repeat(np.arange(len(walls)), counts)
    shares = (np.arange(len(rows)) - (counts.cumsum() - counts)[rows] + 0.5) / counts[rows]
    feet = walls[rows, :2] + shares[:, None] * along[rows]
    normals = along[rows, ::-1] * (-1.0, 1.0) / lengths_m[rows, None]  # free space lies to the left of each wall

    doors = find_doors(floor)
    is_fit = np.hypot(*(feet - (x, y)).T) <= within_m
    is_fit &= (cdist(feet, doors.middles) > 0.5 * doors.widths_m + JAMB_M).all(axis=1)
    is_fit &= find_clear(feet + 0.5 * PASSAGE_M * normals, walls, 0.45 * PASSAGE_M)
    return WallSpots((feet + ROUTER_RADIUS_M * normals)[is_fit], normals[is_fit])


def choose_spots(
    floor: Environment, persons: Floats, trail: Sequence[ArrayLike], ahead: ArrayLike = (), walks_m: float = WALKS_M
) -> WallSpots:
    """Predict where a person at each of some positions (n, 2) would put a router, judging by what they see.

    The person takes the spot with the widest view, which is at a corner if a corner is near. Spots are preferred that
    see the person's path, both behind and ahead. Without a wall in reach, the spot is the person's own position, and
    its normal is zero.

    Args:
        floor: the map with the walls.
        persons: the possible positions of the person, near each other.
        trail: the person's earlier positions, the oldest first.
        ahead: (m, 2): evenly spaced positions on the path that the person will take; none if that is unknown.
        walks_m: how far the person would walk to a spot.
    """
    spots = list_wall_spots(floor, persons[0], walks_m + float(cdist(persons[:1], persons).max()))
    chosen = WallSpots(persons.copy(), np.zeros_like(persons))
    if not len(spots.positions):
        return chosen

    around = (around := persons[0] + _VIEW)[floor.contains(around)]
    views = visible_places(spots.positions, around, floor.triangles).sum(axis=1) + 1.0
    earlier = np.reshape(np.array(trail, dtype=np.float64), (-1, 2))
    if len(behind := earlier[cdist(persons[:1], earlier)[0] >= BEHIND_M]):
        views *= np.where(floor.line_of_sight(behind[-1], spots.positions), 1.0, HIDDEN)
    if len(onward := np.array(ahead, dtype=np.float64).reshape(-1, 2)):
        views *= (visible_places(spots.positions, onward, floor.triangles).sum(axis=1) + 1.0) / len(onward)

    apart_m = cdist(persons, spots.positions)
    values = views * (1.0 - METRE * apart_m) * (apart_m <= walks_m)
    values *= visible_places(chosen.positions, spots.positions, floor.triangles)
    has_one = values.any(axis=1)
    best = values.argmax(axis=1)
    chosen.positions[has_one], chosen.normals[has_one] = spots.positions[best[has_one]], spots.normals[best[has_one]]
    return chosen


def bars_path(free: Environment, position: tuple[float, float], radius_m: float) -> bool:
    """Whether a disc cuts a passage of the space in which a robot's centre can be."""
    middle = shapely.Point(position)
    near = shapely.get_parts(free.free_part(middle.buffer(radius_m + DETOUR_M)))
    disc = middle.buffer(radius_m)
    inner = middle.buffer(radius_m + 0.9 * DETOUR_M)  # a corner behind the disc leads nowhere
    return any((~shapely.covers(inner, shapely.get_parts(part - disc))).sum() > 1 for part in near)
