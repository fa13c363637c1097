"""Finds which stairwells and lift shafts belong together. Files draw them as one area on each level."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import Final

import shapely
from shapely.geometry.base import BaseGeometry

from planning.building_limits import LiftKind
from planning.map_files.feature_roles import Climb
from planning.map_files.storeys.joints import LEAST_RISE_M
from planning.map_files.storeys.shown_joints import Cabin

WALL_M: Final = 0.05
"""Thickness of the wall inside the outline of a shaft."""

CLOSED_KINDS: Final[Mapping[Climb, LiftKind]] = {
    Climb.STAIRS: "closed stairs",
    Climb.RAMP: "closed stairs",
    Climb.SPIRAL: "spiral stairs",
    Climb.ESCALATOR: "escalator",
}
"""The kind of each connection between levels, if robots do not take it."""

_THROUGH_WALL_M: Final = 0.45
"""A doorway reaches this far to either side of its door."""
_TOUCHING_M: Final = 0.03
_LEAST_COMMON: Final = 0.5
"""Areas on two levels belong to one shaft if they overlap by at least this share of the smaller area."""


@dataclass(frozen=True, eq=False)
class Shaft:
    """A stairwell or a lift on one level. Metres, building's frame."""

    level: str
    shape: shapely.Polygon
    entrances: shapely.Geometry
    """The lines across which the shaft is entered."""
    reach_m: float = _THROUGH_WALL_M
    """Greatest distance from an entrance to the floor on one side, and to the inside of the shaft on the other side."""
    is_open_by_guess: bool = False
    """Whether the entrances are guessed, because the file shows walls and no door there."""

    @property
    def has_doors(self) -> bool:
        """Whether the entrances are doors that the file shows, and not merely the sides at which floor lies."""
        return self.reach_m == _THROUGH_WALL_M

    def doorways(self, within: shapely.Geometry | None = None) -> list[shapely.Polygon]:
        """Return the floor across the entrances, or across their parts within an area."""
        lines = self.entrances if within is None else shapely.intersection(self.entrances, within)
        strips = shapely.buffer(shapely.get_parts(lines), self.reach_m, cap_style="flat", join_style="mitre")
        return [strip for strip in strips if strip.area > 0.0]


def find_shaft(
    level: str, shape: shapely.Polygon, doors: Sequence[shapely.LineString], floor: shapely.Geometry, *, is_walled: bool
) -> Shaft:
    """Return a shaft, with the doors that lead into it from the level's floor.

    If the shaft has neither doors nor walls of its own, it is open wherever it touches the floor.
    """
    inside = shapely.buffer(shape, -WALL_M, join_style="mitre")
    outside = shapely.intersection(floor, shape.buffer(2 * _THROUGH_WALL_M)).difference(shape)

    def leads_in(door: shapely.LineString) -> bool:
        strip = door.buffer(_THROUGH_WALL_M, cap_style="flat")
        return min(strip.intersection(inside).area, strip.intersection(outside).area) > 0.04 * door.length

    own = [door for door in doors if door.dwithin(shape.boundary, _THROUGH_WALL_M) and leads_in(door)]
    if own or is_walled:
        return Shaft(level, shape, shapely.MultiLineString(own))
    return Shaft(level, shape, _find_contacts(shape, outside), WALL_M + 2 * _TOUCHING_M)


def open_towards(shaft: Shaft, corridors: shapely.Geometry) -> Shaft:
    """If a stairwell has no entrance, open it wherever it borders a corridor. Mappers often leave out such doors."""
    if not shapely.is_empty(shaft.entrances):
        return shaft
    outside = shapely.intersection(corridors, shaft.shape.buffer(2 * _THROUGH_WALL_M)).difference(shaft.shape)
    entrances = _find_contacts(shaft.shape, outside)
    return Shaft(shaft.level, shaft.shape, entrances, reach_m=2 * (WALL_M + _TOUCHING_M), is_open_by_guess=True)


def _find_contacts(shape: shapely.Polygon, outside: BaseGeometry) -> shapely.MultiLineString:
    touching = shapely.intersection(shape.boundary, outside.buffer(_TOUCHING_M, join_style="mitre"))
    return shapely.MultiLineString([it for it in shapely.get_parts(shapely.line_merge(touching)) if it.length > 0.5])


def stack_shafts(shafts: Sequence[Shaft], elevations_m: Mapping[str, float]) -> list[list[Shaft]]:
    """The shafts that lie above each other, each list from the lowest up."""
    stacks: list[list[Shaft]] = []
    for shaft in sorted(shafts, key=lambda it: elevations_m[it.level]):
        below = (
            stack
            for stack in stacks
            if elevations_m[shaft.level] - elevations_m[stack[-1].level] >= LEAST_RISE_M
            and shaft.shape.intersects(stack[-1].shape)
            and shaft.shape.intersection(stack[-1].shape).area
            >= _LEAST_COMMON * min(shaft.shape.area, stack[-1].shape.area)
        )
        if (stack := next(below, None)) is None:
            stacks.append([shaft])
        else:
            stack.append(shaft)
    return stacks


def find_cabins(shafts: Sequence[Shaft], elevations_m: Mapping[str, float]) -> Iterator[Cabin]:
    """Yield the lifts that run in some shafts. A cabin is the area that is common to all levels of its shaft."""
    for stack in stack_shafts(shafts, elevations_m):
        common = shapely.buffer(shapely.intersection_all([it.shape for it in stack]), -WALL_M, join_style="mitre")
        if isinstance(common, shapely.Polygon) and not common.is_empty:
            yield Cabin(common, {it.level: shapely.union_all(it.doorways()) for it in stack})
        else:
            yield Cabin(stack[0].shape, fault="its areas on the levels have no cabin in common")
