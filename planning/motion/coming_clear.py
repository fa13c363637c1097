"""Moves discs apart that stand too near to each other or to walls, by short straight moves of one disc at a time.

First, positions are found at which all discs are clear. Two discs that are too near push each other apart along the
line between them, and a wall pushes a disc back into free space. This repeats until nothing is left to push. Then the
moves to these positions are put into an order in which two discs that are too near never come nearer. So the moves pass
the certificate (`planning.certificate`), which lets discs that touch move apart.

Pushing is not proven to find the shortest moves. For two discs without others around them, it does.
"""

from __future__ import annotations

import math
from collections.abc import Collection, Sequence
from dataclasses import dataclass
from itertools import combinations
from typing import Final

import numpy as np
import shapely
from numpy.typing import ArrayLike

from planning.arrays import Floats
from planning.paths.geodesic import GeodesicMap
from planning.paths.polyline import distance

GAP: Final = 1.01
"""Distance between discs that have come clear, in sums of their radii. It must exceed 1, because paths avoid a polygon
that is slightly larger than the disc. A robot inside that polygon could not start."""

ROUNDING_M: Final = 1e-6
"""A move shorter than this only corrects rounding, and is not driven."""

LONGEST_PUSH: Final = 0.1
"""Longest single push of a disc, in sums of radii. The limit keeps a disc from being pushed through another."""

PUSHES: Final = 400
"""Greatest number of rounds of pushing."""


@dataclass(frozen=True, slots=True, eq=False)
class Clearing:
    """The moves by which discs come clear."""

    places: Floats
    """(k, 2) float, metres: where the discs are in the end."""
    moves: list[int]
    """The rows of the discs that move, in their order. Each drives straight to its entry of ``places``."""
    hemmed_in: list[int]
    """The rows of the discs that stay too near to something, because no room was found for them."""

    def pieces(self, starts: Floats) -> list[list[Floats]]:
        """Cut the paths of all discs from ``starts`` (k, 2), metres, into stages: two for each move, the second empty.

        The result has, for each row, the waypoints (m, 2) in each stage.
        """
        at = [place[None] for place in starts]
        found: list[list[Floats]] = [[] for _ in at]
        for mover in self.moves:
            for row, place in enumerate(at):
                leg = np.concatenate([place, self.places[mover : mover + 1]]) if row == mover else place
                found[row] += [leg, leg[-1:]]
            at[mover] = self.places[mover : mover + 1]
        return found


@dataclass(frozen=True, slots=True, eq=False)
class _Room:
    """The walls, obstacles and distances that k discs have to respect."""

    spaces: Sequence[GeodesicMap]
    obstacles: Sequence[Floats]
    apart_m: list[list[float]]
    """(k, k + o): least distance of each disc from each disc, and then from each of the o obstacles."""


def come_clear(
    space: GeodesicMap | Sequence[GeodesicMap],
    places: Floats,
    radius_m: ArrayLike,
    obstacles: Sequence[Floats] = (),
) -> Clearing:
    """Find moves after which discs are apart and in free space.

    Args:
        space: where the centres of the discs can be; one, or one for each.
        places: (k, 2) float, metres: the positions of the discs.
        radius_m: one radius for all, or (k + o,): the radii of the discs, and then of the obstacles.
        obstacles: o discs that do not give way: each (m, 2) float, metres, the path on which it may be.

    Returns:
        No moves if all are clear already.

    Complexity: O(k (k + w)) for w walls if all are clear; else a bounded number of times that.
    """
    spaces = [space] * len(places) if isinstance(space, GeodesicMap) else space
    radii_m = np.broadcast_to(np.asarray(radius_m, dtype=np.float64), len(places) + len(obstacles))
    room = _Room(spaces, obstacles, (radii_m[: len(places), None] + radii_m).tolist())

    hemmed_in: set[int] = set()
    while True:
        targets = _push(room, places, hemmed_in)
        near = [rows for rows, _ in _near(room, targets)]
        wrong = {row for rows in near if not hemmed_in.issuperset(rows) for row in rows} - hemmed_in
        if not wrong:
            moves, wrong = _order(room, places, targets)
        if not wrong:
            stays = {row for rows in near for row in rows} | {
                row for row in hemmed_in if not _is_free(spaces[row], targets[row])
            }
            return Clearing(targets, moves, sorted(hemmed_in & stays))
        hemmed_in |= wrong


def _near(room: _Room, places: Floats) -> list[tuple[tuple[int, ...], int]]:
    """Single rows that are too near to an obstacle, and pairs of rows that are too near to each other.

    Each comes with the column of that obstacle, or of the second disc, in ``room.apart_m``.
    """
    at = places.tolist()
    k = len(places)
    near: list[tuple[tuple[int, ...], int]] = []
    for row in range(k if room.obstacles else 0):
        gaps_m = [distance(way, [places[row]]) - room.apart_m[row][k + n] for n, way in enumerate(room.obstacles)]
        if min(gaps_m) < -room.spaces[row].environment.tolerance_m:
            near.append(((row,), k + int(np.argmin(gaps_m))))
    for i, j in combinations(range(k), 2):
        if math.dist(at[i], at[j]) < room.apart_m[i][j] - room.spaces[i].environment.tolerance_m:
            near.append(((i, j), j))
    return near


def _is_free(space: GeodesicMap, place: Floats) -> bool:
    """Whether a disc is clear of walls, but for rounding."""
    return math.dist(space.nearest(place), place) <= ROUNDING_M


def _shape(way: Floats) -> shapely.Geometry:
    return shapely.LineString(way) if len(way) > 1 else shapely.Point(way[0])


def _push(room: _Room, places: Floats, fixed: Collection[int]) -> Floats:
    """The positions (k, 2) to which the discs are pushed; all clear if pushing succeeds."""
    found = places.copy()
    for row, (place, space) in enumerate(zip(places, room.spaces, strict=True)):
        if row not in fixed or _is_free(space, place):
            found[row] = space.nearest(place)

    for _ in range(PUSHES):
        near = [(rows, column) for rows, column in _near(room, found) if not set(rows).issubset(fixed)]
        if not near:
            break
        for rows, column in near:
            one = rows[0]
            apart_m = room.apart_m[rows[0]][column]
            if len(rows) == 2:
                other = found[column]
            else:
                line = shapely.shortest_line(_shape(room.obstacles[column - len(places)]), shapely.Point(found[one]))
                other = shapely.get_coordinates(line)[0]

            away = found[one] - other
            gap_m = float(np.hypot(*away))
            away = away / gap_m if gap_m > 0.0 else np.array([1.0, 0.0])
            pushed = [row for row in rows if row not in fixed]
            for row in pushed:
                step_m = min((GAP * apart_m - gap_m) / len(pushed), LONGEST_PUSH * apart_m)
                found[row] = room.spaces[row].nearest(found[row] + (step_m if row == one else -step_m) * away)
    return found


def _order(room: _Room, places: Floats, targets: Floats) -> tuple[list[int], set[int]]:
    """Return an order of the moves in which no disc comes nearer to another, and the rows that fit in no order."""
    at = places.copy()
    ahead = {row for row in range(len(places)) if math.dist(places[row], targets[row]) > ROUNDING_M}
    moves: list[int] = []
    while ahead:
        free = [row for row in sorted(ahead) if _leaves_others(room, row, at, targets[row])]
        if not free:
            return moves, ahead
        moves.append(free[0])
        at[free[0]] = targets[free[0]]
        ahead.remove(free[0])
    return moves, ahead


def _leaves_others(room: _Room, row: int, at: Floats, target: Floats) -> bool:
    """Whether a straight move keeps its distance from each other disc: the required one, or the initial one if less."""
    leg = np.array([at[row], target])
    for column, other in enumerate([*at[:, None], *room.obstacles]):
        least_m = min(room.apart_m[row][column], distance(other, [at[row]]))
        if column != row and shapely.distance(_shape(leg), _shape(other)) < least_m - 1e-9:
            return False
    return True
