"""Makes the floor of a storey of the meshes of a model: its spaces or slabs, less what stands on them."""

from __future__ import annotations

from functools import cached_property
from typing import TYPE_CHECKING, Final

import numpy as np
import shapely
from shapely.geometry.base import BaseGeometry

from planning.arrays import Floats
from planning.map_files.ifc.meshes import footprint, section, tops
from planning.map_files.ifc.treads import NEAR_STOREY_M
from planning.map_files.storeys.shafts import Shaft, find_shaft
from planning.map_files.wall_lines import close_gaps, widen

if TYPE_CHECKING:
    from planning.map_files.ifc.model import Elements

_STEP_M: Final = 0.3
"""Slabs and the sills of doors that are so near to the elevation of a storey belong to its floor."""
_CUTS_M: Final = (0.351, 1.201)
"""What a wall fills at one of these heights above the floor is an obstacle."""
_HEADROOM_M: Final = 1.7
_THICKEST_WALL_M: Final = 0.7
_CRACK_M: Final = 0.01
"""Half the width of the gaps that rounding and finishes leave."""
_LEAST_CARRIED: Final = 0.5
"""If slabs lie under a smaller share of the spaces, the model does not show them."""


class StoreyFloor:
    """What the elements of a model leave free on one storey. Metres, frame of the model."""

    def __init__(self, elements: Elements, name: str, elevation_m: float) -> None:
        self._elements, self._name, self._elevation_m = elements, name, elevation_m

    @cached_property
    def rooms(self) -> list[tuple[str, BaseGeometry]]:
        """Its spaces with their names."""
        return [(name, footprint(mesh)) for storey, name, mesh in self._elements.spaces if storey == self._name]

    @cached_property
    def space(self) -> BaseGeometry:
        """All its floor, with open doors. Stairs and lifts are no floor."""
        faces = (tops(mesh) for mesh in self._elements.slabs)
        slabs = _merge([footprint(it[np.abs(it[:, 0, 2] - self._elevation_m) <= _STEP_M]) for it in faces])
        floor = _merge([shape for _, shape in self.rooms]) if self.rooms else slabs
        if self.rooms and (carried := shapely.intersection(floor, slabs)).area >= _LEAST_CARRIED * floor.area:
            floor = carried
        cuts = [section(mesh, self._elevation_m + up_m) for mesh in self._elements.solids for up_m in _CUTS_M]
        solid = _merge(cuts)
        stairs = [
            footprint(mesh)
            for mesh in self._elements.stairs
            if mesh[..., 2].min() - NEAR_STOREY_M <= self._elevation_m <= mesh[..., 2].max() + NEAR_STOREY_M
        ]
        no_floor = _merge([*stairs, *self._lifts])
        floor = _without_slivers(shapely.difference(floor, shapely.union(solid, no_floor)))
        doors = shapely.union_all(self._doors)
        through = shapely.union(doors, shapely.difference(widen(doors, 0.05), solid))
        doorways = shapely.intersection(through, close_gaps(floor, _THICKEST_WALL_M / 2)).difference(no_floor)
        return _without_slivers(_merge([floor, doorways])).simplify(0.002)

    def find_shafts(self) -> list[Shaft]:
        """The lifts that pass it, with their doors."""
        doors = [_across(door) for door in self._doors]
        return [find_shaft(self._name, shape, doors, self.space, is_walled=True) for shape in self._lifts]

    @cached_property
    def _doors(self) -> list[BaseGeometry]:
        heights_m = ((mesh, mesh[..., 2] - self._elevation_m) for mesh in self._elements.passages)
        hulls = (_hull(mesh) for mesh, up_m in heights_m if up_m.min() <= _STEP_M and up_m.max() >= _HEADROOM_M)
        return [hull for hull in hulls if hull.area > 0.0]

    @cached_property
    def _lifts(self) -> list[shapely.Polygon]:
        """Shafts that the model has here or on another storey, and cars, unless a room takes their place here."""
        rooms = shapely.union_all([shape for _, shape in self.rooms])
        meshes = sorted(self._elements.shafts, key=lambda it: abs(it[..., 2].min() - self._elevation_m))
        lifts: list[shapely.Polygon] = []
        for mesh in (*meshes, *self._elements.cars):
            hull = _hull(mesh)
            is_here = mesh[..., 2].min() - _STEP_M <= self._elevation_m < mesh[..., 2].max() - _STEP_M
            taken = shapely.union_all(lifts if is_here else [*lifts, rooms])
            if isinstance(hull, shapely.Polygon) and hull.intersection(taken).area < 0.5 * hull.area:
                lifts.append(hull)
        return lifts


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
