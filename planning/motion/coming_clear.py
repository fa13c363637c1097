"""Moves discs apart that stand too near to each other or to walls: by short straight moves of one at a time.

First, places are found where all are clear: two discs that are too near push each other apart along the line between
them, and a wall pushes back into free space, again and again until nothing is left to push. Then the moves to these
places are put into an order in which nobody ever comes nearer to anybody than it is. So the moves pass the certificate
(`planning.certificate`), which lets discs that touch move apart.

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

from planning.arrays import Floats
from planning.paths.geodesic import GeodesicMap
from planning.paths.polyline import distance

GAP: Final = 1.01
"""Distance of discs that have come clear, in sums of their radii. Ways around a disc lead around a polygon that holds
it, so without the excess over 1 nobody could set out."""

ROUNDING_M: Final = 1e-6
"""Shorter moves only correct rounding, and nobody drives them."""

LONGEST_PUSH: Final = 0.1
"""Most that a disc is pushed at a time, in sums of radii, so that none is pushed through another."""

PUSHES: Final = 400
"""Most rounds of pushing."""


@dataclass(frozen=True, slots=True, eq=False)
class Clearing:
    """How discs come clear."""

    places: Floats
    """(k, 2) float, metres: where the discs are in the end."""
    moves: list[int]
    """Rows that drive straight there, one after the other."""
    hemmed_in: list[int]
    """Rows that stay too near to something, since nobody found room for them."""

    def pieces(self, starts: Floats) -> list[list[Floats]]:
        """Ways of all discs from ``starts`` (k, 2), metres, cut into stages: two for each move, the second empty.

        For each row, the waypoints (m, 2) in each stage.
        """
        at = [place[None] for place in starts]
        found: list[list[Floats]] = [[] for _ in at]
        for mover in self.moves:
            for row, place in enumerate(at):
                leg = np.concatenate([place, self.places[mover : mover + 1]]) if row == mover else place
                found[row] += [leg, leg[-1:]]
            at[mover] = self.places[mover : mover + 1]
        return found


def come_clear(space: GeodesicMap, places: Floats, radius_m: float, obstacles: Sequence[Floats] = ()) -> Clearing:
    """Find moves after which discs are apart and in free space.

    Args:
        space: where the centres of the discs can be.
        places: (k, 2) float, metres: where they are.
        radius_m: of each disc.
        obstacles: discs of the same radius that do not move: each (m, 2) float, metres, the way on which it may be.

    Returns:
        No moves if all are clear already.

    Complexity: O(k (k + w)) for w walls if all are clear; else a bounded number of times that.
    """
    apart_m, tolerance_m = 2.0 * radius_m, space.environment.tolerance_m
    hemmed_in: set[int] = set()
    while True:
        targets = _push(space, places, apart_m, obstacles, hemmed_in)
        near = _near(targets, apart_m - tolerance_m, obstacles)
        wrong = {row for rows in near if not hemmed_in.issuperset(rows) for row in rows} - hemmed_in
        if not wrong:
            moves, wrong = _order(places, targets, apart_m, obstacles)
        if not wrong:
            stays = {row for rows in near for row in rows} | {
                row for row in hemmed_in if not _is_free(space, targets[row])
            }
            return Clearing(targets, moves, sorted(hemmed_in & stays))
        hemmed_in |= wrong


def _near(places: Floats, apart_m: float, obstacles: Sequence[Floats]) -> list[tuple[int, ...]]:
    """Pairs of rows that are too near to each other, and single rows that are too near to an obstacle."""
    at = places.tolist()
    pairs = [(i, j) for i, j in combinations(range(len(at)), 2) if math.dist(at[i], at[j]) < apart_m]
    return [*((row,) for row in range(len(places)) if _distance(places[row], obstacles) < apart_m), *pairs]


def _is_free(space: GeodesicMap, place: Floats) -> bool:
    """Whether a disc is clear of walls, but for rounding."""
    return math.dist(space.nearest(place), place) <= ROUNDING_M


def _shape(way: Floats) -> shapely.Geometry:
    return shapely.LineString(way) if len(way) > 1 else shapely.Point(way[0])


def _distance(place: Floats, obstacles: Sequence[Floats]) -> float:
    return min((distance(way, [place]) for way in obstacles), default=math.inf)


def _push(
    space: GeodesicMap, places: Floats, apart_m: float, obstacles: Sequence[Floats], fixed: Collection[int]
) -> Floats:
    """Places (k, 2) to which the discs are pushed; all clear if pushing succeeds."""
    shapes = [_shape(way) for way in obstacles]
    found = places.copy()
    for row, place in enumerate(places):
        if row not in fixed or _is_free(space, place):
            found[row] = space.nearest(place)
    for _ in range(PUSHES):
        near = _near(found, apart_m - space.environment.tolerance_m, obstacles)
        near = [rows for rows in near if not set(rows).issubset(fixed)]
        if not near:
            break
        for rows in near:
            one = rows[0]
            if len(rows) == 2:
                others = [found[rows[1]]]
            else:
                here = shapely.Point(found[one])
                ends = (shapely.get_coordinates(shapely.shortest_line(shape, here)) for shape in shapes)
                others = [min((end[0] for end in ends), key=lambda place: math.dist(place, found[one]))]
            away = found[one] - others[0]
            gap_m = float(np.hypot(*away))
            away = away / gap_m if gap_m > 0.0 else np.array([1.0, 0.0])
            pushed = [row for row in rows if row not in fixed]
            for row in pushed:
                step_m = min((GAP * apart_m - gap_m) / len(pushed), LONGEST_PUSH * apart_m)
                found[row] = space.nearest(found[row] + (step_m if row == one else -step_m) * away)
    return found


def _order(places: Floats, targets: Floats, apart_m: float, obstacles: Sequence[Floats]) -> tuple[list[int], set[int]]:
    """An order of the moves in which nobody comes nearer to anybody; and the rows for which there is none."""
    at = places.copy()
    ahead = {row for row in range(len(places)) if math.dist(places[row], targets[row]) > ROUNDING_M}
    moves: list[int] = []
    while ahead:
        free = [row for row in sorted(ahead) if _leaves_others(row, at, targets[row], apart_m, obstacles)]
        if not free:
            return moves, ahead
        moves.append(free[0])
        at[free[0]] = targets[free[0]]
        ahead.remove(free[0])
    return moves, ahead


def _leaves_others(row: int, at: Floats, target: Floats, apart_m: float, obstacles: Sequence[Floats]) -> bool:
    """Whether a straight move is nowhere nearer to another disc than where it begins, unless it is clear of it."""
    leg = np.array([at[row], target])
    for other in [*(at[i : i + 1] for i in range(len(at)) if i != row), *obstacles]:
        if shapely.distance(_shape(leg), _shape(other)) < min(apart_m, distance(other, [at[row]])) - 1e-9:
            return False
    return True
