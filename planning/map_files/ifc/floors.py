"""Makes the floor of one level of a model: the area that has a slab, no wall, and enough headroom."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from functools import cached_property
from itertools import product
from typing import Final

import shapely
from shapely.geometry.base import BaseGeometry

from planning.arrays import Floats
from planning.environment.plan_doubts import PlanDoubt
from planning.map_files.ifc.elements import Fittings, Solid, Structure
from planning.map_files.ifc.levels import HALL_M2, STEP_M, Levels, ModelLevel
from planning.map_files.ifc.meshes import GRID_M, section, shadow
from planning.map_files.ifc.stair_runs import NEAR_STOREY_M, StairRuns
from planning.map_files.storeys.building_doubts import LEAST_ROOM_M2, doubt_at
from planning.map_files.storeys.joints import SILL_M
from planning.map_files.storeys.shafts import Shaft, find_shaft
from planning.map_files.wall_lines import close_gaps, widen

_CUTS_M: Final = (0.351, 1.201)
"""Heights above the floor at which walls are cut. The section at either height is an obstacle."""
_DOOR_M: Final = 1.7
"""The least height of a door."""
HEADROOM_M: Final = 1.5
"""Least clear height under a slab or a roof. An area with less headroom is not floor."""
_THICKEST_WALL_M: Final = 0.7
_CRACK_M: Final = 0.01
"""Half the width of the gaps that rounding and finishes leave."""
_NOOK_M: Final = 0.3
"""Half the width of a strip that is too narrow to be a room."""
_ALL_SLABS_SHARE = 0.5
"""If at least this share of the rooms' area lies on slabs, the model is assumed to show all slabs."""
_NO_SLABS_SHARE = 0.02
"""If less than this share of the rooms' area lies on slabs, the model is assumed to show no slabs."""
_CABINS_M2: Final = (1.2, 12.0)
"""Least and greatest area of a lift shaft. A hole of this size in a slab is a shaft if a door leads into the hole."""


class StoreyFloor:
    """The free space that the elements of a model leave on one level. Metres, frame of the model."""

    def __init__(
        self, level: ModelLevel, levels: Levels, structure: Structure, stairs: StairRuns, fittings: Fittings
    ) -> None:
        self.level = level
        self._levels = levels
        self._structure = structure
        self._runs = stairs
        self._fittings = fittings
        self._name = level.name
        self._elevation_m = level.elevation_m

    @cached_property
    def space(self) -> BaseGeometry:
        """The whole floor of the level, with open doors. Stairs and lifts are not floor."""
        no_floor = _merge([self._stairs, *self._lifts])
        landings = (it.shape for it in self._runs.landings if abs(it.height_m - self._elevation_m) <= STEP_M)
        floor = _merge([self._carried, self._unsupported, *self._find_unnamed(), *self._find_landings(), *landings])

        low = (
            shadow(it.mesh, self._elevation_m + _CUTS_M[0], self._elevation_m + HEADROOM_M)
            for it in (*self._structure.slabs, *self._structure.roofs)
        )
        floor = _without_slivers(shapely.difference(floor, shapely.union_all([self._solid, no_floor, *low])))

        doors = shapely.union_all(self._doors)
        through = shapely.union(doors, shapely.difference(widen(doors, 0.05), self._solid))
        doorways = shapely.intersection(through, close_gaps(floor, _THICKEST_WALL_M / 2)).difference(no_floor)
        return _without_slivers(_merge([floor, doorways])).simplify(0.002)

    def find_doubts(self) -> Iterator[PlanDoubt]:
        """Yield doubts about floor without a slab under it, rooms without floor, and possible obstacles."""
        if (unsupported := _without_nooks(self._unsupported.intersection(self.space))).area >= LEAST_ROOM_M2:
            yield doubt_at("unsupported", unsupported)

        known = shapely.union_all([self._slabs, self.space, self._solid, widen(self._stairs, _NOOK_M), *self._lifts])
        wells = [hole for hole in _holes_of(self._slabs) if hole.intersection(self._stairs).area > 0.4 * hole.area]
        known = shapely.union_all([known, *wells])
        drops = [(room.name, room.shape.difference(known)) for room in self.level.rooms]
        for name, shape in (*drops, *((room.name, room.shape) for room in self.level.strays)):
            if (drop := _without_nooks(shape)).area >= LEAST_ROOM_M2:
                yield doubt_at("drop", drop, f"'{name}'" if name else "a room")

        for mesh, name, _ in self._fittings.unknown:
            if not self._spans(mesh):
                continue
            cut = self._cut([Solid(mesh)], _CUTS_M).intersection(self.space)
            if 0.05 < cut.area < 0.5 * self.space.area:
                yield doubt_at("element", cut, name)

        for name, (x, y, z) in self._fittings.lost:
            if -NEAR_STOREY_M <= z - self._elevation_m <= HEADROOM_M and self.space.dwithin(shapely.Point(x, y), 1.0):
                yield doubt_at("element", shapely.Point(x, y), f"{name}, whose shape is faulty,")

    def find_shafts(self) -> list[Shaft]:
        """Return the lift shafts that pass this level, with their doors."""
        doors = [_across(door) for door in self._doors]
        return [find_shaft(self._name, shape, doors, self.space, is_walled=True) for shape in self._lifts]

    @cached_property
    def ground(self) -> BaseGeometry:
        """The floor, together with the parts of slabs that lie under stairs and are free of walls."""
        return _merge([self.space, self._slabs.intersection(self._stairs).difference(self._solid)])

    def walls_within(self, shape: BaseGeometry) -> BaseGeometry:
        """Return the part of an area that the level's walls and columns fill."""
        return self._solid.intersection(shape)

    def find_doorway(self, tread: BaseGeometry, stairs: BaseGeometry) -> BaseGeometry:
        """Return the area that leads from the floor onto the first tread of some stairs."""
        near = widen(tread, SILL_M)
        reach = widen(self.space.intersection(near), SILL_M).intersection(near).difference(self._solid)
        return reach.intersection(close_gaps(shapely.union(stairs, self.space.intersection(near)), SILL_M / 2))

    @cached_property
    def _rooms(self) -> BaseGeometry:
        return _merge([room.shape for room in self.level.rooms])

    @cached_property
    def _slabs(self) -> BaseGeometry:
        """The slabs at the level's height, lower slabs that carry its rooms, and the tops of walls between slabs."""
        heights_m = {room.slab_m for room in self.level.rooms}
        decks = self._levels.decks
        slabs = _merge([shape for z, shape in decks if abs(z - self._elevation_m) <= STEP_M or z in heights_m])
        if (gaps := close_gaps(slabs, _THICKEST_WALL_M / 2).difference(slabs)).area < _CRACK_M:
            return slabs
        near = (it for it in self._fittings.solids if gaps.intersects(_box(it.mesh)))
        return _merge([slabs, gaps.intersection(self._cut(near, [-STEP_M / 2]))])

    @cached_property
    def _carried(self) -> BaseGeometry:
        return shapely.intersection(self._rooms, self._slabs) if self.level.rooms else self._slabs

    @cached_property
    def _unsupported(self) -> BaseGeometry:
        """The rooms that count as floor although they have no slab, because the model seems to omit their slabs."""
        if not self.level.rooms or self._carried.area >= _ALL_SLABS_SHARE * self._rooms.area:
            return shapely.Polygon()
        is_shown = self._carried.area >= _NO_SLABS_SHARE * self._rooms.area
        below = [
            shape
            for z, shape in self._levels.decks
            if z - self._elevation_m < HEADROOM_M and (is_shown or self._elevation_m - z < HEADROOM_M)
        ]
        for level in self._levels.found.values() if is_shown else ():
            below += [room.shape for room in level.rooms if room.height_m < self._elevation_m - STEP_M]
        return self._rooms.difference(shapely.union_all([*below, *_holes_of(self._slabs)]))

    def _find_unnamed(self) -> list[BaseGeometry]:
        """Return the rooms without an IFC space: slabs that walls and stairs enclose, and that can be walked onto."""
        if not self.level.rooms:
            return []
        doors = shapely.union_all(self._doors)
        around = close_gaps(shapely.union_all([self._solid, self._rooms, self._stairs, doors]), 5 * _CRACK_M)
        enclosed = shapely.union_all(_holes_of(around)).difference(around)
        others = [room.shape for level in self._levels.at(self._elevation_m) for room in level.rooms]
        parts = shapely.get_parts(enclosed.intersection(self._slabs).difference(shapely.union_all(others)))
        ways_in = shapely.union_all([doors, self._stairs, _without_slivers(self._rooms.difference(self._solid))])
        return [it for it in parts if not _without_nooks(it).is_empty and it.dwithin(ways_in, 2 * _CRACK_M)]

    def _find_landings(self) -> list[BaseGeometry]:
        """Return the small slabs without an IFC space from which a person steps onto stairs to another level."""
        ends = [
            end
            for run in self._runs.runs
            for name, end in zip(run.stairway.levels, run.ends, strict=False)
            if name == self._name
        ]
        if not ends or not self.level.rooms:
            return []
        others = [room.shape for level in self._levels.at(self._elevation_m) for room in level.rooms]
        free = self._slabs.difference(shapely.union_all([self._solid, self._stairs, *self._doors, *others]))
        parts = (it for it in shapely.get_parts(_without_slivers(free)) if it.area < HALL_M2)
        return [it for it in parts if shapely.dwithin(it, ends, SILL_M).any() and not _without_nooks(it).is_empty]

    @cached_property
    def _solid(self) -> BaseGeometry:
        return self._cut(self._fittings.solids, _CUTS_M)

    def _cut(self, solids: Iterable[Solid], ups_m: Sequence[float]) -> BaseGeometry:
        """Return the union of the sections of some solids at some heights above the floor."""
        shapes = []
        for (mesh, openings), up_m in product(solids, ups_m):
            if not (shape := section(mesh, self._elevation_m + up_m)).is_empty:
                voids = [it for opening in openings if (it := section(opening, self._elevation_m + up_m)).area]
                shapes.append(shape.difference(widen(shapely.union_all(voids), GRID_M)) if voids else shape)
        return _merge(shapes)

    def _spans(self, mesh: Floats) -> bool:
        """Whether a mesh stands on the floor, and is as high as a door."""
        up_m = mesh[..., 2] - self._elevation_m
        return bool(up_m.min() <= STEP_M and up_m.max() >= _DOOR_M)

    @cached_property
    def _stairs(self) -> BaseGeometry:
        return _merge(
            [
                run.shape
                for run in self._runs.runs
                if self._name in run.stairway.levels or run.low_m - STEP_M <= self._elevation_m <= run.high_m + STEP_M
            ]
        )

    @cached_property
    def _doors(self) -> list[BaseGeometry]:
        hulls = (_hull(mesh) for mesh in self._fittings.passages if self._spans(mesh))
        return [hull for hull in hulls if hull.area > 0.0]

    @cached_property
    def _lifts(self) -> list[shapely.Polygon]:
        """The lift shafts on this level, found from the shafts and the lift cars on all storeys.

        A shaft or a car from another storey is skipped if a room takes its place on this level.
        """
        meshes = sorted(self._structure.shafts, key=lambda it: abs(it[..., 2].min() - self._elevation_m))
        lifts: list[shapely.Polygon] = []
        for mesh in (*meshes, *self._fittings.cars):
            hull = _hull(mesh)
            is_here = mesh[..., 2].min() - STEP_M <= self._elevation_m < mesh[..., 2].max() - STEP_M
            taken = shapely.union_all(lifts if is_here else [*lifts, self._rooms])
            if isinstance(hull, shapely.Polygon) and hull.intersection(taken).area < 0.5 * hull.area:
                lifts.append(hull)
        for hole in self._find_open_shafts():
            if hole.intersection(shapely.union_all(lifts)).area < 0.5 * hole.area:
                lifts.append(hole)
        return lifts

    def _find_open_shafts(self) -> Iterator[shapely.Polygon]:
        """Yield the shafts that are recognised only by their shape.

        Such a shaft has walls and a door, and lies in or under a hole in a slab.
        """
        above = (shape for z, shape in self._levels.decks if STEP_M < z - self._elevation_m < 6.0)
        holes = [hole for slabs in (self._slabs, *above) for hole in _holes_of(slabs)]
        holes = [hole for hole in holes if _CABINS_M2[0] <= hole.area <= _CABINS_M2[1]]
        doors = shapely.union_all(self._doors)
        for inside in _holes_of(_merge([self._solid, doors])) if holes else ():
            is_shaft = any(inside.intersection(hole).area > 0.7 * max(inside.area, hole.area) for hole in holes)
            has_stairs = any(inside.intersection(it.shape).area > 0.1 * inside.area for it in self._runs.runs)
            if is_shaft and not has_stairs and inside.dwithin(doors, 0.05) and not inside.buffer(-0.5).is_empty:
                yield shapely.Polygon(shapely.get_coordinates(inside.convex_hull))


def _holes_of(shape: BaseGeometry) -> list[shapely.Polygon]:
    parts = (part for part in shapely.get_parts(shape) if isinstance(part, shapely.Polygon))
    return [shapely.Polygon(ring) for part in parts for ring in part.interiors]


def _box(mesh: Floats) -> shapely.Polygon:
    west, south = mesh[..., :2].min(axis=(0, 1)).tolist()
    east, north = mesh[..., :2].max(axis=(0, 1)).tolist()
    return shapely.box(float(west), float(south), float(east), float(north))


def _hull(mesh: Floats) -> BaseGeometry:
    return shapely.MultiPoint(mesh[..., :2].reshape(-1, 2)).convex_hull


def _across(door: BaseGeometry) -> shapely.LineString:
    """The line through the middle of a door along its longer sides."""
    corners = shapely.get_coordinates(shapely.oriented_envelope(door))
    middles = 0.5 * (corners[:-1] + corners[1:])
    return max(shapely.LineString(middles[::2]), shapely.LineString(middles[1::2]), key=lambda line: line.length)


def _merge(shapes: list[BaseGeometry]) -> BaseGeometry:
    return widen(widen(shapely.union_all(shapes), _CRACK_M), -_CRACK_M)


def _without_slivers(shape: BaseGeometry) -> BaseGeometry:
    return widen(widen(shape, -2 * _CRACK_M), 2 * _CRACK_M)


def _without_nooks(shape: BaseGeometry) -> BaseGeometry:
    return widen(widen(shape, -_NOOK_M), _NOOK_M)
