"""A polygonal environment with holes: the free space in which robots move and see."""

from __future__ import annotations

import copy
import math
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from functools import cached_property, lru_cache, partial
from pathlib import Path
from typing import overload

import numpy as np
import shapely
from numpy.typing import ArrayLike, NDArray
from shapely.geometry.base import BaseGeometry

from planning import map_storage
from planning.arrays import Bools, Floats, Ints
from planning.building import Building
from planning.environment import line_of_sight
from planning.environment.inflation import choose_pieces, inflated_outlines
from planning.environment.named_rooms import Room
from planning.environment.original_plan import OriginalPlan
from planning.environment.places_in_view import visible_pairs
from planning.environment.plan_doubts import PlanDoubt, describe_doubts, describe_storey_doubts
from planning.environment.polygon_validation import (
    InvalidEnvironment,
    bound_rings,
    signed_area,
)
from planning.environment.sight_across import pairs_see_across
from planning.environment.space_parts import find_part
from planning.environment.tiles import KEPT_TILES, Tile, crop, tile_around
from planning.environment.triangulation import Triangulation, points_are_free, triangulate
from planning.environment.wall_grid import sort_walls
from planning.space import Space

_SEAM_M = 1e-6
"""See-through areas overlap the floor by this much. Otherwise rounding would leave a wall between area and floor."""


@dataclass(frozen=True, init=False, eq=False, repr=False)
class Environment:
    """Free space bounded by one outer ring and the rings of its holes (thesis §3.1 and §4.2.1).

    All arrays are in metres in the map frame and cannot be written to. Rings are open (the first point is not repeated)
    and directed so that free space lies to the **left** of every wall: the outer ring counter-clockwise, holes
    clockwise. Points that repeat their predecessor, or lie on the straight line between their neighbours, are removed,
    within `tolerance_m`.

    Free space is a closed set: walls belong to it. Things nearer to each other than `tolerance_m` count as touching.

    Args:
        outer: (n, 2) points of the outer ring, metres, in either direction, open or closed.
        holes: rings of the same form.
        name: the name of the map.
        source: origin and licence of the map, kept in saved files.
        assumptions: what had to be assumed when the map file was read, as one readable line for each assumption.
        unwalled: the same free space together with unexplored space; None if no unexplored space borders on it.
        cut_off: free space in the map file that is not connected to this free space. It is not saved.
        validate: pass False only for rings known to be simple and disjoint. They are still cleaned and oriented.

    Raises:
        InvalidEnvironment: a ring is invalid, touches or crosses itself or another, or a hole lies outside the outer
            ring or in another hole. The text is one sentence with ring (holes count from 1), position and remedy.
    """

    outer: Floats
    """(n, 2) float, metres: the outer ring, counter-clockwise."""
    holes: tuple[Floats, ...]
    """Each (m, 2) float, metres: a hole's ring, clockwise."""
    name: str
    source: str
    assumptions: tuple[str, ...]
    unwalled: Environment | None
    """The free space together with unexplored space. Bodies cannot enter unexplored space, but lines of sight and range
    measurements may pass through it."""
    cut_off: tuple[shapely.Polygon, ...]
    tolerance_m: float
    """Distance below which two things touch: 1e-9 of the map's diagonal, or more if the coordinates are coarser."""
    rooms: tuple[Room, ...]
    """The rooms that have names; see :meth:`with_rooms`. Maps that are derived from this one have none."""
    plan: OriginalPlan | None
    """The picture that the map was made from; see :meth:`with_plan`."""
    doubts: tuple[PlanDoubt, ...]
    """The areas in which the map may differ from its picture, the most important first; see :meth:`with_doubts`."""
    see_through: tuple[shapely.Polygon, ...]
    """The obstacles that stop wheels and feet but not sight, such as stairs, voids and glass. See :attr:`in_sight`."""
    walkable: Environment | None
    """If this is a map for lines of sight, the part of it that bodies can enter. None if they can enter all of it."""
    building: Building | None = None
    """The building, if the map has storeys (:class:`planning.environment.building_floor.BuildingFloor`); else None."""
    drawn: tuple[Environment, ...] = ()
    """For a building that was read or stacked, each storey's map as its file has it, in the building's frame."""

    def __init__(
        self,
        outer: ArrayLike,
        holes: Sequence[ArrayLike] = (),
        name: str = "",
        *,
        source: str = "",
        assumptions: Sequence[str] = (),
        unwalled: Environment | None = None,
        cut_off: Sequence[shapely.Polygon] = (),
        validate: bool = True,
    ) -> None:
        bounded, tolerance = bound_rings([outer, *holes], validate=validate)
        rings = [*map(_freeze, bounded)]
        object.__setattr__(self, "outer", rings[0])
        object.__setattr__(self, "holes", tuple(rings[1:]))
        object.__setattr__(self, "name", name)
        object.__setattr__(self, "source", source)
        object.__setattr__(self, "assumptions", tuple(assumptions))
        object.__setattr__(self, "unwalled", unwalled)
        object.__setattr__(self, "cut_off", tuple(cut_off))
        object.__setattr__(self, "tolerance_m", tolerance)
        object.__setattr__(self, "rooms", ())
        object.__setattr__(self, "plan", None)
        object.__setattr__(self, "doubts", ())
        object.__setattr__(self, "see_through", ())
        object.__setattr__(self, "walkable", None)

    def __repr__(self) -> str:
        return f"Environment({self.name!r}, {len(self.vertices)} vertices, {len(self.holes)} holes, {self.area:.6g} m²)"

    def with_rooms(self, rooms: Sequence[Room], assumptions: Sequence[str] = ()) -> Environment:
        """The same map with these named rooms instead of its own, and with further assumptions."""
        return self._with(rooms=tuple(rooms), assumptions=(*self.assumptions, *assumptions))

    def with_assumptions(self, assumptions: Sequence[str]) -> Environment:
        """The same map with these assumptions instead of its own."""
        return self._with(assumptions=tuple(assumptions))

    def with_plan(self, plan: OriginalPlan | None) -> Environment:
        """The same map with this original plan, or without one."""
        return self._with(plan=plan)

    def with_doubts(self, doubts: Sequence[PlanDoubt]) -> Environment:
        """The same map with these doubts instead of its own."""
        return self._with(doubts=tuple(doubts))

    def with_see_through(self, areas: Sequence[shapely.Polygon]) -> Environment:
        """The same map with these areas as :attr:`see_through`. They lie outside its free space; metres, map frame."""
        return self._with(see_through=tuple(areas))

    def with_walkable(self, walkable: Environment | None) -> Environment:
        """The same map with this part of it as :attr:`walkable`."""
        return self._with(walkable=walkable)

    def describe_doubts(self) -> list[str]:
        """Return a readable line for each of the first few :attr:`doubts`. A building gets lines for each storey."""
        if self.building is None:
            return describe_doubts(self.doubts)
        storeys = zip(self.building.storeys, self.drawn, strict=False)  # a derived floor has no drawn storeys
        return describe_storey_doubts((storey.name, drawn.doubts) for storey, drawn in storeys)

    def _with(self, **fields: object) -> Environment:
        other = copy.copy(self)
        other.__dict__.update(fields)
        other.__dict__.pop("_widened", None)
        return other

    @property
    def in_sight(self) -> Environment:
        """The map for lines of sight, in which see-through areas are free space. If there are none, this map itself."""
        return self._widened if self.see_through else self

    @cached_property
    def _widened(self) -> Environment:
        inside = shapely.get_coordinates(self.polygon.representative_point())[0]
        areas = shapely.buffer(self.see_through, _SEAM_M, join_style="mitre")

        def widened(floor: Environment, unwalled: Environment | None) -> Environment:
            part = find_part(shapely.union_all([floor.polygon, *areas]), inside, widen=True)
            return Environment(part.outer, part.holes, self.name, source=self.source, unwalled=unwalled)

        sight = widened(self, self.unwalled and widened(self.unwalled, None))
        return sight._with(rooms=self.rooms, plan=self.plan, walkable=self)

    @cached_property
    def space(self) -> Space:
        """The geometry of this map's positions: how far apart they are, and on which storey."""
        return Space.of(self.building)

    @property
    def layers(self) -> tuple[Environment, ...]:
        """The map of each storey and flight of a building; for a single floor, this map."""
        return (self,)

    def layer_at(self, position: tuple[float, float]) -> Environment:
        """Return the layer that contains a position, metres, or is nearest to it."""
        return min(self.layers, key=lambda layer: abs(layer.outer[0, 0] - position[0]))

    @cached_property
    def portals(self) -> Floats:
        """(p, 5) float, metres: the jumps from one layer to another; a single floor has none."""
        return np.empty((0, 5))

    @cached_property
    def layer_table(self) -> Floats:
        """The building as the flat array that kernels take; empty for a single floor."""
        return np.empty(0)

    @property
    def rings(self) -> tuple[Floats, ...]:
        """All rings, the outer one first."""
        return (self.outer, *self.holes)

    @cached_property
    def vertices(self) -> Floats:
        """(V, 2) float: the vertices of all rings, starting with the outer one."""
        return _freeze(np.concatenate(self.rings))

    @cached_property
    def ring_starts(self) -> Ints:
        """(R + 1,) int: ring k is ``vertices[ring_starts[k]:ring_starts[k + 1]]``, and its walls likewise."""
        starts = np.cumsum([0, *map(len, self.rings)], dtype=np.int64)
        starts.flags.writeable = False
        return starts

    @cached_property
    def walls(self) -> Floats:
        """(V, 2, 2) float: wall i runs from vertex i to the next of its ring, free space on its left."""
        return _freeze(np.stack([self.vertices, self.vertices[self.successors]], axis=1))

    @cached_property
    def wall_grid(self) -> Floats:
        """The walls as :func:`planning.environment.wall_grid.count_walls` takes them. Read only."""
        return sort_walls(self.walls, self._covered_m2)

    @cached_property
    def successors(self) -> Ints:
        """(V,) int: the vertex after each vertex in its ring."""
        successors = np.arange(1, len(self.vertices) + 1, dtype=np.int64)
        successors[self.ring_starts[1:] - 1] = self.ring_starts[:-1]
        successors.flags.writeable = False
        return successors

    @cached_property
    def is_reflex(self) -> Bools:
        """(V,) bool: whether the interior angle of free space at each vertex is strictly above π (thesis eq. 48)."""
        along = self.walls[:, 1] - self.walls[:, 0]
        onward = along[self.successors]
        reflex = np.empty(len(along), dtype=np.bool_)
        reflex[self.successors] = along[:, 0] * onward[:, 1] - along[:, 1] * onward[:, 0] < 0.0
        reflex.flags.writeable = False
        return reflex

    @cached_property
    def is_convex(self) -> bool:
        """Whether every point of free space sees every other."""
        return not self.holes and not self.is_reflex.any()

    @cached_property
    def reflex_vertices(self) -> Floats:
        """(r, 2) float: the vertices around which shortest paths bend and behind which robots hide."""
        return _freeze(self.vertices[self.is_reflex])

    @cached_property
    def area(self) -> float:
        """Area of free space in m²."""
        return sum(signed_area(ring) for ring in self.rings)

    @cached_property
    def bounds(self) -> tuple[float, float, float, float]:
        """(x_min, y_min, x_max, y_max), metres."""
        x_min, y_min = self.outer.min(axis=0)
        x_max, y_max = self.outer.max(axis=0)
        return float(x_min), float(y_min), float(x_max), float(y_max)

    @cached_property
    def sides_m(self) -> tuple[float, float]:
        """The size of the floor: along x and y, or its length and width if it lies askew in the map frame."""
        x_min, y_min, x_max, y_max = self.bounds
        box = shapely.oriented_envelope(self.polygon)
        if box.area > 0.9 * (x_max - x_min) * (y_max - y_min):
            return x_max - x_min, y_max - y_min
        width_m, length_m = sorted(np.hypot(*np.diff(shapely.get_coordinates(box)[:3], axis=0).T).tolist())
        return length_m, width_m

    @cached_property
    def polygon(self) -> shapely.Polygon:
        """The free space as a shapely polygon. All threads share it, so do not prepare it."""
        return self._make_polygon()

    def _make_polygon(self) -> shapely.Polygon:
        return shapely.Polygon(self.outer, self.holes)

    @cached_property
    def _prepared(self) -> list[shapely.Polygon]:
        """The prepared copies of the polygon that are not in use."""
        return []

    @contextmanager
    def prepared_polygon(self) -> Iterator[shapely.Polygon]:
        """Lend the free space as a polygon that is prepared for many queries, until the block ends.

        GEOS changes a prepared geometry during a query, so each copy is lent to one caller at a time. Two threads that
        use the same copy crash the process.
        """
        try:
            polygon = self._prepared.pop()
        except IndexError:
            polygon = self._make_polygon()
            shapely.prepare(polygon)
        yield polygon
        self._prepared.append(polygon)

    def surrounds(self, shapes: shapely.Geometry | NDArray[np.object_]) -> Bools:
        """Which shapes lie in free space and touch no wall: an array of bool, without a dimension for a single shape.

        This takes a fifth of the time of an intersection.
        """
        with self.prepared_polygon() as polygon:
            return np.asarray(shapely.contains_properly(polygon, shapes))

    @cached_property
    def within(self) -> Callable[[Tile], shapely.Geometry]:
        """Tile → the free space in that tile. The latest results are cached, so do not prepare them."""
        return lru_cache(maxsize=KEPT_TILES)(partial(crop, self.polygon))

    def free_part(self, shape: shapely.Geometry) -> shapely.Geometry:
        """Return the part of a non-empty shape in free space. O(w) for w walls nearby, once their tile is cached."""
        return shapely.intersection(shape, self.within(tile_around(shape)))

    def __getstate__(self) -> dict[str, object]:
        """Return the state without the caches that copies cannot share. A copy of a prepared polygon is unprepared."""
        return {name: value for name, value in self.__dict__.items() if name not in ("_prepared", "within", "space")}

    @cached_property
    def triangles(self) -> Triangulation:
        """The free space cut into triangles, for the kernels that test lines of sight."""
        return triangulate(self.polygon, self.vertices, self.tolerance_m, self._covered_m2)

    @property
    def _covered_m2(self) -> float | None:
        """The total area of the bounding boxes of a building's layers. Grids size their cells by it."""
        boxes = (layer.bounds for layer in self.layers)
        return None if self.building is None else sum((x1 - x0) * (y1 - y0) for x0, y0, x1, y1 in boxes)

    def contains(self, points: ArrayLike) -> Bools:
        """Which of ``points`` (n, 2), metres, lie in free space or on a wall: (n,) bool. O(n)."""
        free: Bools = points_are_free(_read_points(points), self.triangles)
        return free

    @overload
    def line_of_sight(self, p: tuple[float, float], q: tuple[float, float]) -> bool: ...
    @overload
    def line_of_sight(self, p: ArrayLike, q: ArrayLike) -> bool | Bools: ...
    def line_of_sight(self, p: ArrayLike, q: ArrayLike) -> bool | Bools:
        """Whether the segment from p to q stays in free space: L(x, y) of thesis §3.1.

        Grazing a wall or a vertex is visible, crossing is not; a point outside free space sees nothing.

        Args:
            p: (2,) or (n, 2), metres.
            q: the same; a single point is paired with every point of the other side.

        Returns:
            bool for two single points, else (n,) bool.

        Complexity: O(n s) for the s triangles that a segment passes.
        """
        if (pair := _read_pair(p, q)) is not None:
            return line_of_sight.points_see(*pair, self.triangles)

        starts = _read_points(p)
        ends = _read_points(q)
        if len(starts) != len(ends) and 1 not in (len(starts), len(ends)):
            raise ValueError(
                f"line of sight between {len(starts)} points and {len(ends)}: give equal numbers, or a single one"
            )
        visible: Bools = line_of_sight.segments_are_visible(starts, ends, self.triangles)
        return bool(visible[0]) if np.ndim(p) == np.ndim(q) == 1 else visible

    @overload
    def sees(self, p: tuple[float, float], q: tuple[float, float]) -> bool: ...
    @overload
    def sees(self, p: ArrayLike, q: ArrayLike) -> bool | Bools: ...
    def sees(self, p: ArrayLike, q: ArrayLike) -> bool | Bools:
        """As :meth:`line_of_sight`, and in a building also from one layer along a flight to another."""
        seen = self.line_of_sight(p, q)
        if self.building is None or seen is True:
            return seen
        starts, ends = map(_read_points, np.broadcast_arrays(_read_points(p), _read_points(q)))
        across: Bools = pairs_see_across(starts, ends, self.triangles, self.layer_table)
        return bool(across[0]) if isinstance(seen, bool) else seen | across

    def visibility_matrix(self, points: ArrayLike) -> Bools:
        """Which of ``points`` (n, 2), metres, see each other: (n, n) bool, symmetric, True on the diagonal.

        The matrix A of thesis §3.1. O(n² s) at worst for the s triangles that a segment passes, less where few see each
        other.
        """
        seen: Bools = visible_pairs(_read_points(points), self.triangles)
        return seen

    def inflated(
        self,
        radius_m: float,
        containing: ArrayLike | None = None,
        *,
        pieces_per_quarter: int | None = None,
        lanes: BaseGeometry | None = None,
    ) -> Environment:
        """The environment with walls grown by ``radius_m``: where the centre of a disc of this radius can be.

        See `planning.environment.inflation` for how corners are rounded.

        Args:
            radius_m: metres, at least 0.
            containing: (2,) metres: selects one of several remaining components. The component that contains this
                point is taken, or else the nearest component that the point sees. If None, the largest is taken.
            pieces_per_quarter: number of straight pieces in a quarter circle around a reflex vertex. If None, the
                number is chosen to suit the map.
            lanes: polygons that stay free space even where they are near walls (:mod:`planning.world.door_lanes`).

        Raises:
            NothingLeft: the disc fits nowhere, or nowhere in sight of the point.
            ValueError: the radius is negative or not finite.
        """
        if not (math.isfinite(radius_m) and radius_m >= 0.0):
            raise ValueError(f"the radius is {radius_m} m: give a finite length of at least 0")
        if radius_m == 0.0:
            return self
        if pieces_per_quarter is None:
            pieces_per_quarter = choose_pieces(int(np.count_nonzero(self.is_reflex)))
        return self._inflate(radius_m, _read_point(containing), pieces_per_quarter, lanes)

    def _inflate(
        self, radius_m: float, containing: Floats | None, pieces: int, lanes: BaseGeometry | None
    ) -> Environment:
        refusal = InvalidEnvironment()
        for outer, holes in inflated_outlines(self, radius_m, containing, pieces, lanes):
            try:
                return Environment(outer, holes, self.name, source=self.source)
            except InvalidEnvironment as error:
                refusal = error
        raise refusal

    @classmethod
    def load(cls, path: str | Path, containing: ArrayLike | None = None) -> Environment:
        """Read a map file; `maps/README.md` lists the formats.

        Args:
            path: the file.
            containing: (2,) metres: if the free space has several components, the one that contains this point is
                taken. If no component contains the point, or no point is given, the largest is taken.

        Raises:
            UnreadableMap: the file is absent or is not a map.
            InvalidEnvironment: its rings bound no free space.
            Both are ValueErrors; their text is one sentence with file, position and remedy.
        """
        storage: map_storage.MapStorage[Environment] = map_storage.provider()
        return storage.read_map(Path(path), _read_point(containing))

    def save(self, path: str | Path) -> None:
        """Write the map as the project's JSON. The write is atomic: readers see the old file or the new one.

        If the map has a picture of its floor plan, saving ``floor.json`` also writes that picture as
        ``floor.plan.webp``.

        Raises:
            OSError: the folder is absent or cannot be written to.
        """
        map_storage.provider().write_map(Path(path), self)


def _freeze(array: Floats) -> Floats:
    array = np.ascontiguousarray(array, dtype=np.float64)
    array.flags.writeable = False
    return array


def _read_points(points: ArrayLike) -> Floats:
    """Points as a new (n, 2) array, as the kernels are compiled for writable arrays only."""
    return np.array(points, dtype=np.float64, order="C").reshape(-1, 2)


def _read_point(point: ArrayLike | None) -> Floats | None:
    return None if point is None else _read_points(point)[0]


def _read_pair(p: ArrayLike, q: ArrayLike) -> tuple[float, float, float, float] | None:
    """Return the coordinates of two single points, or None if the arguments may be anything else.

    Most callers have single points, and this path is ten times as fast as arrays.
    """
    if isinstance(p, np.ndarray) and p.ndim == 1:
        p = p.tolist()
    if isinstance(q, np.ndarray) and q.ndim == 1:
        q = q.tolist()
    if isinstance(p, (tuple, list)) and isinstance(q, (tuple, list)) and len(p) == len(q) == 2:
        px, py = p
        qx, qy = q
        if type(px) is type(py) is type(qx) is type(qy) is float:
            return px, py, qx, qy
    return None
