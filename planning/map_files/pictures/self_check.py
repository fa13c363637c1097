"""Compares a floor with the picture that it was read from, and finds the areas in which they may differ."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import Final

import numpy as np
import shapely
from scipy import ndimage
from shapely.geometry.base import BaseGeometry

from planning.arrays import Bools
from planning.environment.plan_doubts import DoubtKind, PlanDoubt
from planning.map_files.pictures.cell_grid import SheetGrid
from planning.map_files.pictures.ink import TINT_M
from planning.map_files.pictures.mending import like_walls
from planning.map_files.pictures.printed_floor import PrintedFloor
from planning.map_files.pictures.shut_rooms import LEAST_ROOM_M2, is_room, suggest_doors
from planning.map_files.pictures.strokes import Blots, at_least, closed, coarse, grown, opened, pen_width, straight
from planning.map_files.pictures.walls import PrintedWalls
from planning.map_files.wall_lines import widen

_LEAST_WALL_M: Final = 1.2
"""Least length of a line that may be a wall. A shorter line is the leaf of a door, or too short to hide a person."""
_HEAVY_M: Final = (0.07, 0.1)
"""Range of the threshold width above which a line counts as heavy. The threshold depends on the plan's other lines."""
_DOUBLE_M: Final = (0.07, 0.32)
"""Least and greatest distance between the two lines of a hollow wall."""
_ROOM_M: Final = 1.2
"""Width above which a space counts as a room, and not as a door."""
_TREADS_M: Final = (0.14, 0.42)
_FLIGHTS_M: Final = (0.65, 3.5)
"""Least and greatest width of stairs."""
_LEAST_TREADS: Final = 4
_SHADED: Final = 0.7
"""A grey area is in doubt if its brightness is below this share of the brightness of most of the floor."""
_SMALL_OBSTACLES_M2: Final = (0.3, 3.0)
_LONGEST_SMALL_OBSTACLE_M: Final = 4.0
_HALL_M2: Final = 40.0
"""A door that is recognised only by its swing raises a doubt if the area behind it exceeds this. Such a large area may
be a yard behind a window."""
_ROOM_OF_LINE_M: Final = 3.0
"""Weight of a doubtful line when doubts are sorted. The line counts like an area of its length times this depth."""


def find_doubts(
    walls: PrintedWalls, printed: PrintedFloor, floor: shapely.Polygon, cut_off: Sequence[shapely.Polygon]
) -> list[PlanDoubt]:
    """Return the doubts about a floor, the most important first. All areas are in metres, map frame.

    Args:
        walls: the walls that the floor was made from.
        printed: the whole floor.
        floor: the connected part that was chosen.
        cut_off: the other parts.
    """
    on_floor = walls.grid.cells(floor)
    stairs = _stairs(walls, on_floor)
    doubts = [
        *_as_doubts("stairs", walls.grid, stairs, 0.03),
        *_as_doubts("line", walls.grid, _missed_walls(walls, on_floor & ~grown(stairs, 3)), 0.05),
        *_as_doubts("shade", walls.grid, _shades(walls, on_floor), 0.03),
        *_as_doubts("obstacle", walls.grid, _thin_walls(walls, on_floor), 0.06),
        *_small_obstacles(walls, floor),
        *_lost_rooms(walls, floor, cut_off, printed.beside),
        *(PlanDoubt("swing", door, behind_m2) for door, behind_m2 in printed.opened if behind_m2 > _HALL_M2),
        *(PlanDoubt("thin", door, behind_m2) for door, behind_m2 in printed.thin),
    ]
    return sorted(doubts, key=lambda it: -it.size * (_ROOM_OF_LINE_M if it.kind in ("line", "obstacle") else 1.0))


def _as_doubts(kind: DoubtKind, grid: SheetGrid, cells: Bools, margin_m: float) -> Iterator[PlanDoubt]:
    """A doubt for each blot of some cells that is long enough to matter."""
    blots = Blots(cells)
    for part in np.flatnonzero(blots.lengths * grid.cell_m > _LEAST_WALL_M).tolist():
        area = grid.area_of(blots, part, margin_m)
        if isinstance(area, shapely.Polygon | shapely.MultiPolygon) and not area.is_empty:
            yield PlanDoubt(kind, area, area.length / 2 - 4 * margin_m if kind in ("line", "obstacle") else area.area)


def _missed_walls(walls: PrintedWalls, on_floor: Bools) -> Bools:
    """Return the straight strokes on the floor that are drawn like walls, or that separate two rooms.

    A stroke that separates two rooms counts even if it is very thin.
    """
    grid = walls.grid
    clear = on_floor & ~grown(walls.cells, 2)
    # Inner walls may be much thinner than those that were found, but they are heavier than furniture.
    pen = round(pen_width(walls.ink.black & clear, grid.cell_m, 0.5))
    heavy = max(grid.count(_HEAVY_M[0]), min(pen + 2, max(4, grid.count(_HEAVY_M[1]))))
    like = (like_walls(walls.drawn, walls.cells, grid.cell_m) | at_least(walls.drawn, heavy)) & clear

    near = closed(walls.lines, 1)
    lines = straight(near, walls.lines & clear, grid.count(_LEAST_WALL_M)) & on_floor
    like = straight(like, like, grid.count(_LEAST_WALL_M))
    rim = grid.count(0.1)
    like &= grown(like & ~grown(~on_floor, rim), rim + 1)  # excludes a wall's rim, but reaches the walls at both ends
    like |= _double_lines(walls, on_floor)
    return closed((like | _partitions(grid, lines, on_floor)) & on_floor, grid.count(0.15))  # a window is one doubt


def _double_lines(printed: PrintedWalls, on_floor: Bools) -> Bools:
    """Return the pairs of lines on the floor that continue hollow walls. Plans with solid walls give none.

    Such a pair was not filled as a wall if it is broken, or if one of its lines is faint or lies under a coloured line.
    """
    walls = printed.cells
    black = printed.ink.black
    lines = printed.lines & on_floor
    cell_m = printed.grid.cell_m
    if np.count_nonzero(walls & printed.drawn & ~black) < 0.3 * np.count_nonzero(walls):
        return np.zeros_like(walls)

    free = lines & ~grown(walls, 1)
    long = straight(closed(lines, 1), free, round(0.7 / cell_m)) & free
    pairs = closed(long, round(_DOUBLE_M[1] / 2 / cell_m))
    pairs &= ~grown(opened(pairs, round(_DOUBLE_M[1] / cell_m)), 2)  # hatching, tiles and stairs

    strips = Blots(at_least(pairs & ~long, max(2, round(_DOUBLE_M[0] / cell_m))))
    is_wall = strips.lengths * cell_m > _LEAST_WALL_M / 2
    is_wall &= strips.shares(grown(black & free, 2)) > 0.25 * strips.shares(grown(free, 2))
    found = grown(strips.cells(is_wall), 2) & pairs
    chains = Blots(grown(found, round(_DOUBLE_M[1] / 2 / cell_m)))
    return found & chains.cells(chains.shares(grown(walls, 1)) > 0.0)


def _partitions(grid: SheetGrid, lines: Bools, on_floor: Bools) -> Bools:
    """Return those lines that begin at a wall and have the space of a room on both sides."""
    step = grid.count(0.1)
    step_m = step * grid.cell_m
    blocked = coarse(~on_floor, step)
    drawn = coarse(lines, step)
    clear_m = ndimage.distance_transform_edt(~blocked & ~drawn) * step_m

    rooms = Blots(clear_m > _ROOM_M / 2, diagonal=False)
    middles = rooms.cells(rooms.areas * step_m**2 > 1.0)
    if not middles.any():
        return np.zeros_like(lines)
    apart, nearest = ndimage.distance_transform_edt(~middles, return_indices=True)
    room = np.where(apart * step_m < _ROOM_M, rooms.labels[tuple(nearest)], 0)

    most = ndimage.maximum_filter(room, 3)
    least = ndimage.minimum_filter(room, 3)
    parting = Blots((most != least) & (least > 0) & grown(drawn, 1) & ~blocked)
    is_wall = (parting.shares(grown(blocked, 3)) > 0.0) & (parting.lengths * step_m > 1.3 * _LEAST_WALL_M)
    found = grown(parting.cells(is_wall), 2)
    return np.asarray(lines & found[np.ix_(*(np.arange(side) // step for side in lines.shape))])


def _stairs(walls: PrintedWalls, on_floor: Bools) -> Bools:
    """The flights on the floor: rows of strips of paper that are as deep as treads."""
    grid = walls.grid
    paper = Blots(~walls.lines & ~walls.cells, diagonal=False)
    lengths_m = paper.lengths * grid.cell_m
    depths_m = paper.areas * grid.cell_m**2 / np.maximum(lengths_m, 1e-9)
    is_tread = (_TREADS_M[0] < depths_m) & (depths_m < _TREADS_M[1]) & (lengths_m < _FLIGHTS_M[1])
    is_tread &= lengths_m > np.maximum(0.6 * _FLIGHTS_M[0], 2.2 * depths_m)
    treads = paper.cells(is_tread & (paper.shares(grown(~paper.cells(is_tread), grid.count(_TREADS_M[1] / 2))) == 1.0))

    flights = Blots(opened(closed(treads, grid.count(0.06)), grid.count(_FLIGHTS_M[0] / 2)))
    pairs = np.unique(flights.labels[treads].astype(np.int64) * len(paper.areas) + paper.labels[treads])
    flight, tread = np.divmod(pairs, len(paper.areas))
    is_flight = flights.shares(on_floor) > 0.3
    for part in np.flatnonzero(is_flight).tolist():
        widths_m = lengths_m[tread[flight == part]]  # lines of hatching in a corner differ in length
        alike = (np.abs(widths_m - widths_m[:, None]) < 0.1 * widths_m).sum(axis=1)
        is_flight[part] = alike.max(initial=0) >= _LEAST_TREADS
    return flights.cells(is_flight)


def _shades(walls: PrintedWalls, on_floor: Bools) -> Bools:
    """The broad grey areas on the floor that are much darker than the rest of it."""
    greys = walls.ink.greys
    usual = float(np.quantile(greys[on_floor][::7], 0.8)) if on_floor.any() else 0.0
    shades = Blots(opened(on_floor & (greys < _SHADED * usual), walls.grid.count(TINT_M / 2)))
    return shades.cells(shades.areas * walls.grid.cell_m**2 > LEAST_ROOM_M2)


def _thin_walls(walls: PrintedWalls, on_floor: Bools) -> Bools:
    """The walls with floor on both sides that are far thinner than most."""
    grid = walls.grid
    inner = closed(on_floor, grid.count(0.3)) & ~on_floor
    usual_m = min(pen_width(inner, grid.cell_m, 0.6) * grid.cell_m, 0.2)
    if usual_m < 0.1:
        return np.zeros_like(inner)
    solid = closed(walls.cells, grid.count(0.15))
    thin = inner & ~grown(at_least(solid, grid.count(0.35 * usual_m) + 1), 2) & grown(walls.cells, 1)
    blots = Blots(thin)
    return blots.cells(blots.lengths * grid.cell_m > 1.5 * _LEAST_WALL_M)


def _small_obstacles(walls: PrintedWalls, floor: shapely.Polygon) -> Iterator[PlanDoubt]:
    """Yield doubts about small free-standing obstacles that are neither solid ink, like columns, nor wall pieces."""
    solid = grown(opened(walls.ink.black & (walls.ink.greys < 200), walls.grid.count(0.08)), 1)
    for hole in map(shapely.Polygon, floor.interiors):
        if _SMALL_OBSTACLES_M2[0] < hole.area < _SMALL_OBSTACLES_M2[1] and (core := hole.buffer(-0.16)).area:
            points = shapely.get_coordinates(core.boundary.segmentize(0.05))
            is_compact = (
                shapely.minimum_bounding_radius(hole) < _LONGEST_SMALL_OBSTACLE_M / 2
            )  # a larger hole has walls attached
            if is_compact and walls.grid.sample(solid, points).mean() < 0.8:
                yield PlanDoubt("thing", hole.buffer(0.02, join_style="mitre"), hole.area)


def _lost_rooms(
    walls: PrintedWalls, floor: BaseGeometry, cut_off: Sequence[shapely.Polygon], beside: Sequence[BaseGeometry]
) -> Iterator[PlanDoubt]:
    """Yield doubts about rooms without a door, and about room-like areas beside the walls or within broad walls."""
    grid = walls.grid
    broad = Blots(opened(closed(walls.cells, grid.count(0.15)), grid.count(0.7)))
    solids = [widen(grid.area_of(broad, part), -0.15) for part in range(1, len(broad.areas))]
    areas = [area for area in (*beside, *solids) if area.area > LEAST_ROOM_M2]
    rooms = [*areas, *cut_off]
    doors = suggest_doors(grid, walls.ink.black, floor, rooms)
    for index, (room, door) in enumerate(zip(rooms, doors, strict=True)):
        if index < len(areas):
            shape = room if door is None or room.intersects(floor) else shapely.union(room, door)
            if isinstance(shape, shapely.Polygon | shapely.MultiPolygon):
                yield PlanDoubt("area", shape, room.area)
        elif isinstance(door, shapely.Polygon) and is_room(room):
            yield PlanDoubt("door", door, room.area)
