"""Grows walls by the radius of a robot; the remaining free space is where its centre can be (thesis §4.2.1).

Every wall grows by the radius. Around a reflex vertex it grows by a *circumscribed* arc of straight pieces, each
tangent to the circle. So no remaining point is nearer to a wall than the radius. Every point remains whose distance
from the walls exceeds radius / cos(π/32). That is 0.5 % more than the radius: one millimetre for a robot of 0.2 m.

A quarter circle has 8 pieces. Fewer would make geodesics longer: 4 pieces add 1.3 % to the arc, and 8 add 0.3 %. More
would add reflex vertices, and the cost of the visibility graph grows with the square of their number. Convex corners
stay sharp. Maps with more than a thousand reflex vertices get fewer pieces: a robot then keeps up to 1.4 radii away
from a corner.
"""

from __future__ import annotations

import math
from collections.abc import Iterator
from functools import lru_cache
from typing import Protocol

import numpy as np
import shapely
from numpy.typing import ArrayLike, NDArray
from shapely.geometry.base import BaseGeometry

from planning.arrays import Bools, Floats, Ints
from planning.environment.polygon_validation import name_place

PIECES_PER_QUARTER = 8
"""Straight pieces in a quarter circle around a reflex vertex."""

_ROUND_UP_TO = 1000
"""A map with at most this many reflex vertices gets the full number of pieces per quarter circle."""

_MOST_CORNERS = 4000
"""Approximate number of corners in all, on a map with more than `_ROUND_UP_TO` reflex vertices."""

_MARGINS = (2.0, 16.0, 128.0, 1024.0, 8192.0)
"""Margins, in tolerances, that are added to the radius in turn until the rings no longer touch in single points. The
first margin covers all rounding errors."""


class NothingLeft(ValueError):
    """No free space remains for a robot; the text is one sentence with radius, position and remedy."""


class _Walled(Protocol):
    """The part of a map that is used here; :class:`planning.environment.Environment` describes each member."""

    @property
    def name(self) -> str: ...
    @property
    def tolerance_m(self) -> float: ...
    @property
    def polygon(self) -> shapely.Polygon: ...
    @property
    def walls(self) -> Floats: ...
    @property
    def successors(self) -> Ints: ...
    @property
    def is_reflex(self) -> Bools: ...
    def line_of_sight(self, p: ArrayLike, q: ArrayLike) -> bool | Bools: ...
    def __hash__(self) -> int: ...


def choose_pieces(reflex_vertices: int) -> int:
    """Return the number of straight pieces in a quarter circle for a map with this many reflex vertices."""
    return PIECES_PER_QUARTER if reflex_vertices <= _ROUND_UP_TO else max(1, _MOST_CORNERS // reflex_vertices)


def inflated_outlines(
    environment: _Walled, radius_m: float, containing: Floats | None, per_quarter: int, lanes: BaseGeometry | None
) -> Iterator[tuple[ArrayLike, list[ArrayLike]]]:
    """The outer ring and the holes of one component of the free space that is at least ``radius_m`` from every wall.

    Grown walls may meet in a single point, and then the rings are not simple. So the function yields several attempts.
    Each has a larger radius than the last, by up to a few millionths of the map's size. The arguments are those of
    ``Environment.inflated``.

    Raises:
        NothingLeft: a disc of this radius fits nowhere, or nowhere in sight of the point.

    Complexity: for each attempt, one overlay of w convex pieces, O(w log w) when few of them overlap.
    """
    for margin in _MARGINS:
        left = _shrink(environment, radius_m + margin * environment.tolerance_m, per_quarter)
        if lanes is not None:
            left = left.union(lanes.intersection(environment.polygon))
        component = _choose_component(environment, left, radius_m, containing)
        holes = (hole for hole in component.interiors if not _is_sliver(shapely.Polygon(hole), environment))
        yield component.exterior.coords, [hole.coords for hole in holes]


@lru_cache(maxsize=8)  # one radius is asked for with and without lanes, and from several starts
def _shrink(environment: _Walled, radius_m: float, per_quarter: int) -> BaseGeometry:
    """All components of the free space that the grown walls leave. Threads share the result, so do not prepare it."""
    return environment.polygon.difference(shapely.union_all(_grow_walls(environment, radius_m, per_quarter)))


def _grow_walls(environment: _Walled, radius: float, per_quarter: int) -> NDArray[np.object_]:
    """A convex piece for each wall: the strip at its left, and the arcs around its reflex ends.

    Neighbouring pieces share whole arcs, and each strip reaches behind its wall, so that rounding leaves no slivers
    between the pieces. This removes no extra space: the part behind a wall is within the radius of that wall.
    """
    walls = environment.walls
    along = walls[:, 1] - walls[:, 0]
    normals = np.stack([-along[:, 1], along[:, 0]], axis=1) / np.hypot(along[:, 0], along[:, 1])[:, None]
    after = environment.successors
    before = np.argsort(after)

    arcs = np.repeat(walls[:, :1], 2 * per_quarter, axis=1)
    for i in np.flatnonzero(environment.is_reflex).tolist():
        arc = _arc(walls[i, 0].tolist(), normals[before[i]], normals[i], radius, per_quarter)
        arcs[i] = arc + arc[-1:] * (2 * per_quarter - len(arc))

    beside = radius * normals[:, None]
    corners = np.concatenate([walls - 0.5 * beside, walls + beside, arcs, arcs[after]], axis=1)
    return np.asarray(shapely.convex_hull(shapely.linestrings(corners)))


def _arc(vertex: list[float], start: Floats, end: Floats, radius: float, per_quarter: int) -> list[tuple[float, float]]:
    """Corners of the circumscribed arc about a reflex vertex, clockwise between two walls' normals."""
    x, y = vertex
    u0, v0 = start.tolist()
    u1, v1 = end.tolist()
    turn = math.atan2(v0 * u1 - u0 * v1, u0 * u1 + v0 * v1)
    count = max(1, math.ceil(turn / (0.5 * math.pi) * per_quarter - 1e-9))
    step = turn / count
    reach = radius / math.cos(0.5 * step)
    angles = (math.atan2(v0, u0) - step * (n + 0.5) for n in range(count))
    return [(x + reach * math.cos(angle), y + reach * math.sin(angle)) for angle in angles]


def _choose_component(
    environment: _Walled, left: shapely.Geometry, radius_m: float, containing: Floats | None
) -> shapely.Polygon:
    components = [
        part
        for part in shapely.get_parts(left)
        if isinstance(part, shapely.Polygon) and not _is_sliver(part, environment)
    ]

    robot = f"a robot of radius {radius_m:g} m"
    where = f"the map {environment.name!r}" if environment.name else "the map"
    if not components:
        raise NothingLeft(f"{robot} fits nowhere on {where}: use a smaller robot or a map with wider rooms")
    if containing is None:
        return max(components, key=lambda part: part.area)

    point = shapely.Point(containing)
    for part in sorted(components, key=point.distance):
        ends = shapely.shortest_line(point, part).coords
        if part.covers(point) or environment.line_of_sight(containing, ends[1]):
            return part
    x, y = containing
    raise NothingLeft(
        f"{robot} fits nowhere in sight of {name_place(x, y)} on {where}: use a smaller robot or another position"
    )


def _is_sliver(part: shapely.Polygon, environment: _Walled) -> bool:
    """Whether a part is so thin that it may be only a rounding error."""
    return bool(part.area <= environment.tolerance_m * part.length)
