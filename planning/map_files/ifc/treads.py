"""Finds the centre line and the width of stairs and ramps from their treads."""

from __future__ import annotations

import math
from collections.abc import Iterator, Sequence
from itertools import islice, pairwise, product
from typing import Final, NamedTuple

import numpy as np
import shapely
from shapely.geometry.base import BaseGeometry

from planning.arrays import Floats
from planning.building_limits import MOST_TURNS
from planning.map_files.ifc.meshes import Deck, find_decks, shadow
from planning.map_files.storeys.flight_lines import LEAST_WIDTH_M, STRAY_M, follow_line, make_flight
from planning.map_files.storeys.shown_joints import Stairway
from planning.map_files.wall_lines import widen

LANDING_DEPTH_M: Final = 0.7
"""Least depth of a landing. Also, treads whose centres lie this far apart belong to two flights."""

_LEAST_SLOPE = 0.01
_STEEPEST_SLOPE = 1.2
"""The least and the greatest rise per metre of a slope."""
_STRIP_M: Final = 0.3
_LEAST_TREAD_M2: Final = 0.08
_RAIL_M: Final = 0.05
"""Half the width of the widest top that is a rail or a stringer, and not a tread."""
_SAME_HEIGHT_M: Final = 0.08
"""Greatest height difference between two surfaces of one tread, such as the tread and its covering. Two treads differ
by more."""
_STRAIGHT_TREAD_SHARE: Final = 0.8
"""Least share of its bounding box that a straight tread fills. A tread that fills less is a *winder*: a wedge-shaped
tread in a turn."""
_PARALLEL_COSINE: Final = 0.95
"""Least cosine between two legs that run the same way."""
_STRAY_M: Final = 0.2
_COVERED_SHARE: Final = 0.9
"""Least share of the treads that a flight must cover, and of the flight that the treads must cover. An offset of
`_STRAY_M` is allowed."""


class _End(NamedTuple):
    middle: Floats
    """(2,): the centre of the outer edge of the first tread."""
    inward: Floats
    """(2,): the unit vector onto the stairs."""
    width_m: float


def find_treads(mesh: Floats) -> list[Deck]:
    """The treads and landings of stairs, from the lowest up."""
    decks = (Deck(z, _without_rails(shape)) for z, shape in find_decks(mesh, _SAME_HEIGHT_M))
    return [deck for deck in decks if deck.shape.area >= _LEAST_TREAD_M2]


def slice_ramp(mesh: Floats) -> list[Deck]:
    """The landings of a ramp, and its slopes in strips that are as deep as treads; from the lowest up."""
    normals = np.cross(mesh[:, 1] - mesh[:, 0], mesh[:, 2] - mesh[:, 0])
    slopes = np.hypot(normals[:, 0], normals[:, 1]) / np.maximum(normals[:, 2], 1e-12)
    is_top = (normals[:, 2] > 0.0) & (slopes <= _STEEPEST_SLOPE)
    decks = find_treads(mesh[is_top & (slopes < _LEAST_SLOPE)])
    is_sloped = is_top & (slopes >= _LEAST_SLOPE)
    if is_sloped.any():
        faces = mesh[is_sloped]
        slope = np.average(slopes[is_sloped], weights=normals[is_sloped, 2])
        low_m = faces[..., 2].min()
        high_m = faces[..., 2].max()
        heights_m = np.linspace(low_m, high_m, math.ceil((high_m - low_m) / (slope * _STRIP_M)) + 1).tolist()
        decks += [Deck(0.5 * (a + b), _without_rails(shadow(faces, a, b))) for a, b in pairwise(heights_m)]
    return sorted((it for it in decks if it.shape.area >= _LEAST_TREAD_M2), key=lambda it: it.height_m)


def is_landing(tread: BaseGeometry) -> bool:
    """Return whether a tread is a landing: deep enough to stand on, unlike a winder."""
    return not tread.buffer(-LANDING_DEPTH_M / 2).is_empty


def is_spiral(treads: Sequence[BaseGeometry]) -> bool:
    """Whether all treads of stairs are winders."""
    return not (shapely.area(treads) >= _STRAIGHT_TREAD_SHARE * shapely.area(shapely.oriented_envelope(treads))).any()


def trace_stairs(treads: Sequence[BaseGeometry], levels: tuple[str, str]) -> Stairway:
    """Trace stairs of two or more treads, which lead from the first level up to the second.

    The centre line stays on the treads. It has the shape of an I, an L or a U, if a flight of that shape covers the
    treads. Otherwise the line passes through the centres of all treads, and the flight may miss the corners of a wide
    landing.
    """
    covered = shapely.union_all(treads)
    if is_spiral(treads):
        return Stairway(covered, levels, fault="they are a spiral")

    pairs = [*product(_find_ends(treads, covered), _find_ends(treads[::-1], covered))]
    middles = shapely.get_coordinates(shapely.centroid(treads))
    plain = [(_join(first, last, covered), min(first.width_m, last.width_m)) for first, last in pairs]
    winding = [
        (shapely.get_coordinates(line.simplify(STRAY_M)), min(first.width_m, last.width_m))
        for first, last in pairs
        if (line := shapely.LineString([first.middle, *middles, last.middle]))
    ]

    around = covered.buffer(_STRAY_M)
    for must_cover, (path, width_m) in (*product([True], plain), *product([False], plain + winding)):
        flight = make_flight(path, width_m).outline()
        if must_cover:
            is_whole = covered.intersection(shapely.buffer(flight, _STRAY_M)).area > _COVERED_SHARE * covered.area
        else:
            is_whole = len(path) <= MOST_TURNS + 2 and _passes_all(shapely.LineString(path), treads)
        if is_whole and around.intersection(flight).area > _COVERED_SHARE * shapely.area(flight):
            return follow_line(path, levels, width_m, [it for it in treads if is_landing(it)])
    return Stairway(covered, levels, fault=f"no line with up to {MOST_TURNS} turns follows their treads")


def _passes_all(line: shapely.LineString, treads: Sequence[BaseGeometry]) -> bool:
    """Whether a line crosses all treads, one after the other."""
    crossed = shapely.intersection(line, shapely.buffer(treads, _RAIL_M))
    if shapely.is_empty(crossed).any():
        return False
    return bool((np.diff(shapely.line_locate_point(line, shapely.centroid(crossed))) > 0.0).all())


def _without_rails(shape: BaseGeometry) -> BaseGeometry:
    return widen(widen(shape, -_RAIL_M), _RAIL_M)


def _join(first: _End, last: _End, covered: BaseGeometry) -> Floats:
    """Return the line (n, 2) that continues both ends in their directions: an I, a U or an L."""
    start, inward, _ = first
    end, back, _ = last
    if inward @ back < -_PARALLEL_COSINE:
        return np.array([start, end])
    if inward @ back > _PARALLEL_COSINE:
        turn_m = float((shapely.get_coordinates(covered) @ inward).max()) - 0.5 * min(first.width_m, last.width_m)
        turns = [point + (turn_m - point @ inward) * inward for point in (start, end)]
        return np.array([start, *turns, end])
    along_m = np.linalg.solve(np.stack([inward, -back], axis=1), end - start)[0]
    return np.array([start, start + along_m * inward, end])


def _find_ends(treads: Sequence[BaseGeometry], covered: BaseGeometry) -> Iterator[_End]:
    """Yield possible starts of stairs.

    A start points at a right angle to the second tread. For winders, it follows one of the longest sides of the stairs'
    outline.
    """
    middles = shapely.get_coordinates(shapely.centroid(treads[:3]))
    corners = shapely.get_coordinates(shapely.oriented_envelope(treads[1]))  # the first tread may be rounded
    sides = np.diff(corners[:3], axis=0)
    if treads[1].area >= _STRAIGHT_TREAD_SHARE * np.hypot(*sides.T).prod():
        inward = min(sides, key=lambda side: float(np.hypot(*side)))
        yield _make_end(inward * np.sign((middles[-1] - middles[0]) @ inward or 1.0), treads[0], treads[1])

    outline = np.diff(shapely.get_coordinates(shapely.convex_hull(covered).simplify(0.02)), axis=0)
    for side in outline[np.argsort(-np.hypot(*outline.T))[:3]]:
        axes = np.array([side, -side, (-side[1], side[0]), (side[1], -side[0])])
        ends = (_make_end(axes[(axes @ onward).argmax()], treads[0], treads[0]) for onward in np.diff(middles, axis=0))
        # An end tread that lies beside the others gives a false end, only as wide as a tread is deep. Skip that end.
        yield from islice((end for end in ends if end.width_m >= LEAST_WIDTH_M), 1)


def _make_end(inward: Floats, first: BaseGeometry, typical: BaseGeometry) -> _End:
    """Return the end that has the edge of the first tread and the sides of a typical tread."""
    inward = inward / np.hypot(*inward)
    left = np.array([-inward[1], inward[0]])
    across_m = shapely.get_coordinates(typical) @ left
    edge_m = (shapely.get_coordinates(first) @ inward).min()
    return _End(edge_m * inward + 0.5 * (across_m.min() + across_m.max()) * left, inward, float(np.ptp(across_m)))
