"""Divides a floor into rooms at its doors, so that a click or a label in a room gives the room's outline.

The floor is cut into Delaunay triangles between points along its walls. An edge between two triangles is then about as
long as the floor is wide there. Triangles are merged across their edges, the longest edge first, as in Kruskal's
algorithm. An edge counts as a door if it is short and the floor is wider on both of its sides. Triangles are not merged
across a door.
"""

from __future__ import annotations

from typing import Final

import numpy as np
import shapely
from numpy.typing import ArrayLike
from shapely.geometry.base import BaseGeometry

from planning.arrays import Floats, Ints

WIDEST_DOOR_M: Final = 2.0
"""Width of a double door. Wider openings do not separate rooms."""

_SPACING_M: Final = 0.25
_MOST_POINTS: Final = 100_000
_WIDER: Final = (1.15, 1.6)
"""Least width of the floor on a door's narrower side and on its wider side, as multiples of the door's width. A
crossing of corridors is only √2 times as wide as a corridor, so a corridor is not divided there."""
_LEAST_ROOM_M2: Final = 1.5
_LARGEST_FURNITURE_M2: Final = 10.0
_SLIT_M: Final = 0.005


class RoomOutlines:
    """The rooms of a floor, named or not. O(n log n) for n metres of wall.

    Args:
        floor: free space, metres, map frame, such as ``Environment.polygon``.
        apart: (k, 2) metres: positions that must lie in different rooms. If no door separates two of these positions,
            the floor is divided at the narrowest passage between them.
    """

    def __init__(self, floor: BaseGeometry, apart: ArrayLike = ()) -> None:
        from scipy.spatial import Delaunay  # slow to import

        self._floor = floor
        along_walls = shapely.segmentize(floor, max(_SPACING_M, floor.length / _MOST_POINTS))
        points = np.unique(shapely.get_coordinates(along_walls), axis=0)
        mesh = Delaunay(points - points.mean(axis=0))
        corners = points[mesh.simplices]
        self._triangles = np.asarray(shapely.polygons(corners))
        areas_m2 = shapely.area(self._triangles)

        prepared = shapely.from_wkb(shapely.to_wkb(floor))  # a copy, as other threads may use the floor
        shapely.prepare(prepared)
        is_floor = shapely.contains_xy(prepared, *corners.mean(axis=1).T) & (areas_m2 > 1e-9)

        first, side = np.nonzero(mesh.neighbors > np.arange(len(corners))[:, None])
        second = mesh.neighbors[first, side].astype(np.int64)
        widths_m = np.hypot(*(corners[first, side - 1] - corners[first, side - 2]).T)
        inner = np.flatnonzero(is_floor[first] & is_floor[second])
        inner = inner[np.argsort(-widths_m[inner], kind="stable")]

        self._index = shapely.STRtree(self._triangles)
        marks = shapely.points(np.asarray(apart, dtype=np.float64).reshape(-1, 2))
        touched = self._index.query(marks, "intersects").T.tolist()
        marked = set({mark: triangle for mark, triangle in touched if is_floor[triangle]}.values())
        self._rooms = np.where(is_floor, _merge(first[inner], second[inner], widths_m[inner], areas_m2, marked), -1)

    def number_at(self, position: ArrayLike) -> int | None:
        """Return the number of the room around a position (2,); None in a wall or outside."""
        found = self._rooms[self._index.query(shapely.Point(np.asarray(position, dtype=np.float64)), "intersects")]
        return int(found.max()) if (found >= 0).any() else None

    def around(self, position: ArrayLike) -> Floats | None:
        """The outline (n, 2) of the room around a position (2,); None in a wall or outside. Metres, map frame."""
        number = self.number_at(position)
        if number is None:
            return None
        return outline_of(shapely.union_all(self._triangles[self._rooms == number]), self._floor)

    def shapes(self) -> list[shapely.Polygon]:
        """Return the floor of each room, in arbitrary order. Metres, map frame."""
        numbers = np.unique(self._rooms[self._rooms >= 0])
        return [_largest(shapely.coverage_union_all(self._triangles[self._rooms == number])) for number in numbers]


def outline_of(room: BaseGeometry, floor: BaseGeometry) -> Floats:
    """One open ring (n, 2) around the largest part of a room, rounded to millimetres.

    The ring encloses pillars and furniture. A larger obstacle, such as the core within a circular corridor, stays
    outside the ring: a thin slit connects that obstacle to the outside.
    """
    room = _largest(room)
    holes = [
        hole
        for hole in map(shapely.Polygon, room.interiors)
        if hole.area > _LARGEST_FURNITURE_M2 or hole.intersection(floor).area > _LEAST_ROOM_M2
    ]
    room = shapely.Polygon(room.exterior)
    while holes:
        hole = holes.pop(int(np.argmin(shapely.distance(room.exterior, holes))))
        slit = shapely.buffer(shapely.shortest_line(room.exterior, hole), _SLIT_M, cap_style="square")
        room = _largest(room.difference(hole.union(slit)))
    return np.round(shapely.get_coordinates(shapely.simplify(room, _SLIT_M / 2).exterior)[:-1], 3)


def _largest(shape: BaseGeometry) -> shapely.Polygon:
    largest: shapely.Polygon = max(shapely.get_parts(shape), key=lambda part: part.area)
    return largest


def _merge(first: Ints, second: Ints, widths_m: Floats, areas_m2: Floats, marked: set[int]) -> Ints:
    """The room (t,) of each triangle, given the edges (e,) in descending width. No room gets two marked triangles."""
    parents = list(range(len(areas_m2)))
    sizes_m2 = areas_m2.tolist()
    widest_m = [0.0] * len(areas_m2)

    def root(triangle: int) -> int:
        while parents[triangle] != triangle:
            parents[triangle] = parents[parents[triangle]]
            triangle = parents[triangle]
        return triangle

    for one, other, width_m in zip(first.tolist(), second.tolist(), widths_m.tolist(), strict=True):
        a = root(one)
        b = root(other)
        narrower_m, wider_m = sorted((widest_m[a], widest_m[b]))
        is_neck = narrower_m > _WIDER[0] * width_m and wider_m > _WIDER[1] * width_m
        is_door = is_neck and width_m <= WIDEST_DOOR_M and min(sizes_m2[a], sizes_m2[b]) >= _LEAST_ROOM_M2
        if a != b and not is_door and not (a in marked and b in marked):
            a, b = (b, a) if b in marked else (a, b)  # a marked triangle stays the root of its room
            parents[b] = a
            sizes_m2[a] += sizes_m2[b]
            widest_m[a] = max(wider_m, width_m)
    return np.array([root(triangle) for triangle in range(len(parents))], dtype=np.int64)
