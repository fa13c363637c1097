"""Makes the floor between the walls of a printed plan."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Final

import shapely
from shapely.geometry.base import BaseGeometry

from planning.map_files.outer_walls import WideOpening, enclose, find_bays
from planning.map_files.pictures.outer_rooms import find_outer_rooms
from planning.map_files.pictures.shut_rooms import find_swung_doors, find_thin_doors
from planning.map_files.pictures.strokes import grown
from planning.map_files.pictures.walls import PrintedWalls
from planning.map_files.wall_lines import close_gaps, widen

GAP_M: Final = 0.3
"""Least width of floor. Narrower gaps and nooks are filled."""

_LEAST_ROOM_M2: Final = 1.5
_OUTLINED: Final = 0.85
"""Least share of a shut room's outline that must run along drawn lines."""


@dataclass(frozen=True, slots=True)
class PrintedFloor:
    """The floor of a plan; all areas are in metres, map frame.

    Attributes:
        space: all floor, connected or not.
        openings: the gaps in the outer walls at which the floor ends.
        beside: areas outside the walls that may be rooms, too.
        opened: the doors that are drawn shut and were recognised by their swing, each with the square metres behind it.
        thin: the thin stretches of walls that were taken for doors, each with the square metres behind it.
    """

    space: BaseGeometry
    openings: list[WideOpening]
    beside: list[BaseGeometry]
    opened: list[tuple[shapely.Polygon, float]]
    thin: list[tuple[shapely.Polygon, float]]


def make_solid(outlines: list[BaseGeometry]) -> BaseGeometry:
    """The walls as one area without narrow gaps, from their polygons in metres."""
    return close_gaps(shapely.union_all(outlines), GAP_M / 2)


def floor_within(walls: PrintedWalls, solid: BaseGeometry) -> PrintedFloor:
    """Return the floor that some walls enclose. The walls are given both as cells and as an area in metres."""
    grid = walls.grid
    footprint, openings = enclose(solid)
    if shapely.is_empty(footprint):
        return PrintedFloor(shapely.Polygon(), openings=[], beside=[], opened=[], thin=[])

    rooms, beside = find_outer_rooms(grid, walls.lines, walls.cells, footprint)
    space = shapely.difference(shapely.union_all([footprint, *rooms]), solid)
    space = widen(widen(space, -GAP_M / 2), GAP_M / 2)
    pieces = shapely.get_parts(shapely.simplify(shapely.difference(space, solid), 1.5 * grid.cell_m))
    parts = sorted(shapely.make_valid(pieces[shapely.area(pieces) > _LEAST_ROOM_M2]), key=lambda part: -part.area)
    parts[1:] = _indoors(walls, parts[1:])

    doors = find_swung_doors(grid, walls.lines, walls.cells, parts)
    space = shapely.union_all([*parts, *(door for door, _ in doors)])
    thin = find_thin_doors(
        grid, walls.ink.black, walls.cells, sorted(shapely.get_parts(space), key=lambda it: -it.area)
    )
    space = shapely.union_all([space, *(door for door, _ in thin)])

    known = shapely.union_all([*rooms, *beside])
    beside += [bay for bay in find_bays(footprint, space) if bay.intersection(known).area < 0.5 * bay.area]
    inner = widen(shapely.union_all(rooms), GAP_M)
    openings = [it for it in openings if not inner.contains(shapely.Point(it.x, it.y))]
    return PrintedFloor(space, openings, beside, doors, thin)


def _indoors(walls: PrintedWalls, parts: list[BaseGeometry]) -> list[BaseGeometry]:
    """Return the areas (metres) that are indoors. Open air between two wings or two drawn storeys is left out."""
    drawn = grown(walls.lines | walls.cells, walls.grid.count(GAP_M / 2))
    outlines = (shapely.get_coordinates(shapely.segmentize(part.boundary, 0.05)) for part in parts)
    return [part for part, at in zip(parts, outlines, strict=True) if walls.grid.sample(drawn, at).mean() > _OUTLINED]
