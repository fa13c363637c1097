"""Finds the middle line and the width of stairs from their treads."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from itertools import product
from typing import Final, NamedTuple

import numpy as np
import shapely
from shapely.geometry.base import BaseGeometry

from planning.arrays import Floats
from planning.map_files.ifc.meshes import Deck, find_decks
from planning.map_files.storeys.flight_lines import follow_line, make_flight
from planning.map_files.storeys.levels import Stairway
from planning.map_files.wall_lines import widen

_LEAST_TREAD_M2: Final = 0.08
_RAIL_M: Final = 0.05
"""Half the width of the widest top that is a rail or a string, and no tread."""
_SAME_HEIGHT_M: Final = 0.08
"""A tread and its finish differ by less, and two treads by more."""
_SQUARE: Final = 0.8
"""A tread that fills less of the box around it is a winder."""
_PARALLEL: Final = 0.95
"""Least cosine between two legs that run the same way."""
_STRAY_M: Final = 0.2
_COVERED: Final = 0.9
"""A flight and its treads cover this share of each other, if either may stray by so much."""


class _End(NamedTuple):
    middle: Floats
    """(2,): of the outer edge of the first tread."""
    inward: Floats
    """(2,): the unit vector onto the stairs."""
    width_m: float


def find_treads(mesh: Floats) -> list[Deck]:
    """The treads and landings of stairs, from the lowest up."""
    decks = (Deck(z, widen(widen(shape, -_RAIL_M), _RAIL_M)) for z, shape in find_decks(mesh, _SAME_HEIGHT_M))
    return [deck for deck in decks if deck.shape.area >= _LEAST_TREAD_M2]


def trace_stairs(treads: Sequence[BaseGeometry], levels: tuple[str, str]) -> Stairway:
    """The stairs with two or more treads, which lead from the first level up to the second."""
    covered = shapely.union_all(treads)
    if not (shapely.area(treads) >= _SQUARE * shapely.area(shapely.oriented_envelope(treads))).any():
        return Stairway(covered, levels, fault="they are a spiral")
    for first, last in product(_find_ends(treads, covered), _find_ends(treads[::-1], covered)):
        path, width_m = _join(first, last, covered), min(first.width_m, last.width_m)
        flight = make_flight(path, width_m).outline()
        if all(
            shapely.intersection(one, shapely.buffer(other, _STRAY_M)).area > _COVERED * shapely.area(one)
            for one, other in ((flight, covered), (covered, flight))
        ):
            return follow_line(path, levels, width_m)
    return Stairway(covered, levels, fault="their shape is not that of an I, an L or a U")


def _join(first: _End, last: _End, covered: BaseGeometry) -> Floats:
    """The line (n, 2) that goes on as both ends do."""
    (start, inward, _), (end, back, _) = first, last
    if inward @ back < -_PARALLEL:
        return np.array([start, end])
    if inward @ back > _PARALLEL:
        turn_m = float((shapely.get_coordinates(covered) @ inward).max()) - 0.5 * min(first.width_m, last.width_m)
        turns = [point + (turn_m - point @ inward) * inward for point in (start, end)]
        return np.array([start, *turns, end])
    along_m = np.linalg.solve(np.stack([inward, -back], axis=1), end - start)[0]
    return np.array([start, start + along_m * inward, end])


def _find_ends(treads: Sequence[BaseGeometry], covered: BaseGeometry) -> Iterator[_End]:
    """How stairs may begin: square to their second tread, or, as winders do, along one of their longest sides."""
    middles = shapely.get_coordinates(shapely.centroid(treads[:3]))
    corners = shapely.get_coordinates(shapely.oriented_envelope(treads[1]))  # the first tread may be rounded
    sides = np.diff(corners[:3], axis=0)
    if treads[1].area >= _SQUARE * np.hypot(*sides.T).prod():
        inward = min(sides, key=lambda side: float(np.hypot(*side)))
        yield _make_end(inward * np.sign((middles[-1] - middles[0]) @ inward or 1.0), treads[0], treads[1])
    outline = np.diff(shapely.get_coordinates(shapely.convex_hull(covered).simplify(0.02)), axis=0)
    for side in outline[np.argsort(-np.hypot(*outline.T))[:3]]:
        axes = np.array([side, -side, (-side[1], side[0]), (side[1], -side[0])])
        yield _make_end(axes[(axes @ (middles[1] - middles[0])).argmax()], treads[0], treads[0])


def _make_end(inward: Floats, first: BaseGeometry, typical: BaseGeometry) -> _End:
    """The end whose edge is that of the first tread, and whose sides are those of a typical one."""
    inward = inward / np.hypot(*inward)
    left = np.array([-inward[1], inward[0]])
    across_m, edge_m = shapely.get_coordinates(typical) @ left, (shapely.get_coordinates(first) @ inward).min()
    return _End(edge_m * inward + 0.5 * (across_m.min() + across_m.max()) * left, inward, float(np.ptp(across_m)))
