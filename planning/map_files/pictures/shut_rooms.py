"""Finds the doors of rooms that are drawn shut.

A door is recognised by its swing or by a thin line. For a room with neither, the likeliest position is suggested.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import Final

import numpy as np
import shapely
from shapely.geometry.base import BaseGeometry

from planning.arrays import Bools, Floats, Ints
from planning.map_files.pictures.cell_grid import SheetGrid
from planning.map_files.pictures.strokes import at_least, grown, pen_width

DOOR_M: Final = 0.9
"""Width of a door that is suggested."""
LEAST_ROOM_M2: Final = 3.0
"""Least area of a room. A smaller area that is not floor is a shaft or a cupboard."""

_THIN_DOOR_SHARE: Final = 0.55
"""A piece of wall counts as a door if it has less than this share of the usual ink of the room's walls."""
_WALLED: Final = (0.65, 0.95)
"""Least shares of a room's outline that run along heavy walls, and along any walls."""
_THICKEST_M: Final = 1.0
_FARTHEST_M: Final = 1.6
"""Greatest distance of a room from the floor. A farther room belongs to another building."""
_LEAVES_M: Final = np.arange(0.6, 1.25, 0.05)
_RAYS: Final = 48
"""Number of directions around a hinge; a quarter of them span a swing."""
_MOST_HINGES: Final = 20_000
_OUT_M: Final = (0.02, 0.08, 0.15, 0.24)
"""Distances outside a room at which a hinge is looked for."""
_RADIUS_SHARES: Final = (0.35, 0.45, 0.55, 0.65, 0.75)
"""Shares of a swing's radius at which the picture is tested. The inside of the swing must be paper there, and the
door's leaf must be ink."""
_AHEAD_M: Final = (0.08, 0.14, 0.2, 0.26)


def find_swung_doors(
    grid: SheetGrid, lines: Bools, walls: Bools, parts: Sequence[BaseGeometry]
) -> list[tuple[shapely.Polygon, float]]:
    """Return the doorways, with their swings, that join the parts of a floor. Each comes with the smaller part's area.

    Areas are in metres, map frame.

    Args:
        grid: the grid of the masks.
        lines: (h, w): all ink.
        walls: (h, w): the cells of the walls.
        parts: the parts of the floor, the largest first.
    """
    tree = shapely.STRtree(parts)
    near = grown(lines, 1)
    doors: list[tuple[shapely.Polygon, float]] = []
    lines = np.ascontiguousarray(lines)
    walls = np.ascontiguousarray(walls)
    for room in parts[1:]:
        for hinge, jamb, tip in _find_swings(grid, lines, near, walls, room):
            across = (tip - hinge) / np.hypot(*(tip - hinge))
            first = hinge + 0.04 * (jamb - hinge)
            last = jamb - 0.04 * (jamb - hinge)
            doorway = shapely.MultiPoint([end + depth * across for end in (first, last) for depth in (-0.4, 0.3)])
            swing = shapely.MultiPoint(
                [first, last, tip + 0.1 * (jamb - hinge), hinge + 0.8 * (jamb + tip - 2 * hinge)]
            )
            door = shapely.union(doorway.convex_hull, swing.convex_hull)
            joined = tree.query(door, "intersects")
            is_new = not any(door.intersects(other) for other, _ in doors)
            if isinstance(door, shapely.Polygon) and is_new and door.intersects(room) and len(joined) > 1:
                doors.append((door, parts[joined.max()].area))
    return doors


def _find_swings(
    grid: SheetGrid, lines: Bools, near: Bools, walls: Bools, room: BaseGeometry
) -> Iterator[tuple[Floats, Floats, Floats]]:
    """Yield the door swings (quarter circles) at the border of a room.

    Each swing is three points (2,): the hinge, the jamb on the other side of the doorway, and the tip of the open leaf.
    """
    rings = shapely.boundary(shapely.buffer([room] * len(_OUT_M), _OUT_M, join_style="mitre"))
    hinges = shapely.get_coordinates(shapely.segmentize(rings, 0.05))
    hinges = hinges[grid.sample(near, hinges)][:_MOST_HINGES]
    turns = np.arange(_RAYS) * 2 * np.pi / _RAYS
    rays = np.column_stack([np.cos(turns), np.sin(turns)])
    quarter = _RAYS // 4
    flat = grid.to_cells(hinges).astype(np.int64) @ (1, near.shape[1])
    found = []

    def around(cells: Bools, radius_m: float, hinge: Ints, ray: Ints) -> Bools:
        offsets = np.rint(radius_m * rays / grid.cell_m).astype(np.int64) @ (1, -near.shape[1])
        return cells.take(flat[hinge] + offsets[ray % _RAYS], mode="clip")

    for leaf_m in _LEAVES_M.tolist():
        on_arc = around(near, leaf_m, np.arange(len(flat)), np.arange(_RAYS + quarter)[:, None])
        first, hinge = np.nonzero(np.logical_and.reduce([on_arc[ray : ray + _RAYS] for ray in range(1, quarter)]))
        for radius_m in (
            *(share * leaf_m for share in _RADIUS_SHARES),
            leaf_m + 0.16,
        ):  # an arc has paper on both sides
            is_clear = around(lines, radius_m, hinge, first + np.arange(3, quarter - 2)[:, None]).sum(axis=0) <= 1
            first = first[is_clear]
            hinge = hinge[is_clear]

        # The wall must continue beyond the jamb and behind the hinge. There must be no wall beyond the tip of the leaf.
        ends = np.stack([first, first + quarter])
        ahead = np.mean([around(walls, leaf_m + out_m, hinge, ends) for out_m in _AHEAD_M], axis=0)
        tips, jambs = np.take_along_axis(ends, ahead.argsort(axis=0), axis=0)
        is_swing = (np.ptp(ahead, axis=0) > 0.5) & around(walls, _AHEAD_M[0], hinge, jambs + _RAYS // 2)
        is_swing &= np.all([around(near, share * leaf_m, hinge, tips) for share in _RADIUS_SHARES], axis=0)

        for swing in np.flatnonzero(is_swing).tolist():
            at = hinges[hinge[swing]]
            arc = rays[(first[swing] + np.arange(2, quarter - 1)) % _RAYS]
            if (uneven_m := _unevenness(grid, lines, at, arc, leaf_m)) < 0.03 + 1.5 * grid.cell_m:
                found.append((uneven_m, at, *(at + leaf_m * rays[end[swing] % _RAYS] for end in (jambs, tips))))

    taken: list[Floats] = []
    for _, pivot, jamb, tip in sorted(found, key=lambda swing: swing[0]):
        if all(np.hypot(*(pivot + jamb - other)) > 1.0 for other in taken):
            taken.append(pivot + jamb)
            yield pivot, jamb, tip


def _unevenness(grid: SheetGrid, lines: Bools, hinge: Floats, rays: Floats, leaf_m: float) -> float:
    """Return how far an arc deviates from a circle, metres. The arc is the first ink on rays (n, 2) from a hinge."""
    radii_m = np.arange(0.75 * leaf_m, leaf_m + 0.1, grid.cell_m / 2)
    return float(np.ptp(radii_m[grid.sample(lines, hinge + radii_m[:, None, None] * rays).argmax(axis=0)]))


def find_thin_doors(
    grid: SheetGrid, ink: Bools, walls: Bools, parts: Sequence[BaseGeometry]
) -> list[tuple[shapely.Polygon, float]]:
    """Return the doorways where a shut room's wall is only a line or two, as at a sliding door, with the room's area.

    The arguments are those of :func:`find_swung_doors`; ``ink`` (h, w) is the black ink.
    """
    heavy = grown(at_least(walls, max(2, round(0.7 * pen_width(walls, grid.cell_m, 0.5)))), grid.count(0.2))
    walled = grown(walls, grid.count(0.2))
    shut = []
    for room in filter(is_room, parts[1:]):  # a terrace, a yard or the strip within a dimension line lacks walls
        outline = shapely.get_coordinates(shapely.segmentize(room.boundary, 0.05))
        if grid.sample(heavy, outline).mean() > _WALLED[0] and grid.sample(walled, outline).mean() > _WALLED[1]:
            shut.append(room)

    doors: list[tuple[shapely.Polygon, float]] = []
    reached = list(parts[:1])
    while reached and shut:
        beyond = grid.cells(shapely.GeometryCollection(reached))
        reached = []
        for room in list(shut):
            door, weight = _weakest_place(grid, ink, room, beyond)
            if isinstance(door, shapely.Polygon) and weight < _THIN_DOOR_SHARE:
                doors.append((door, room.area))
                reached.append(room)
                shut.remove(room)
    return doors


def is_room(area: BaseGeometry) -> bool:
    """Whether an area in metres is more than a shaft, a cupboard or the inside of a wall."""
    return area.area > LEAST_ROOM_M2 and not area.buffer(-DOOR_M / 2).is_empty


def suggest_doors(
    grid: SheetGrid, ink: Bools, floor: BaseGeometry, rooms: Sequence[BaseGeometry]
) -> list[BaseGeometry | None]:
    """Suggest a doorway towards the floor for each room, where the wall has least ink; None for a distant room.

    Rooms beside the floor get their doors first, then their neighbours, and so on. Areas are in metres, map frame.
    """
    doors: list[BaseGeometry | None] = [None] * len(rooms)
    reached = [floor]
    while reached:
        beyond = grid.cells(shapely.GeometryCollection(shapely.get_parts(reached).tolist()))
        reached = []
        for index, room in enumerate(rooms):
            if doors[index] is None and (door := _weakest_place(grid, ink, room, beyond)[0]) is not None:
                doors[index] = door
                reached.append(room)
    for index, room in enumerate(rooms):  # behind a thick wall, or a crooked one
        if doors[index] is None and 0.0 < (link := shapely.shortest_line(room, floor)).length < _FARTHEST_M:
            doors[index] = link.buffer(DOOR_M / 2, cap_style="square")
    return doors


def _weakest_place(grid: SheetGrid, ink: Bools, room: BaseGeometry, beyond: Bools) -> tuple[BaseGeometry | None, float]:
    """Find the doorway that crosses the least ink between a room and the cells ``beyond``.

    Returns that doorway, and its amount of ink relative to the median of all possible doorways.
    """
    ring = max(shapely.get_parts(shapely.orient_polygons(room)), key=shapely.area).exterior
    along_m = np.arange(0.0, ring.length, 0.1)
    first, last = (
        shapely.get_coordinates(shapely.line_interpolate_point(ring, (along_m + ahead_m) % ring.length))
        for ahead_m in (0.0, DOOR_M)
    )
    widths_m = np.maximum(np.hypot(*(last - first).T), 1e-9)
    outwards = (last - first)[:, ::-1] * (1.0, -1.0) / widths_m[:, None]

    depths_m = np.arange(0.0, _THICKEST_M, grid.cell_m)
    starts = first[:, None] + np.linspace(0.1, 0.9, 5)[:, None] * (last - first)[:, None]
    points = starts[:, :, None] + depths_m[:, None] * outwards[:, None, None]  # (place, ray, depth, 2)
    arrived = np.logical_or.accumulate(grid.sample(beyond, points), axis=2)
    is_way = arrived[:, :, -1].all(axis=1) & (widths_m > 0.8 * DOOR_M)
    if not is_way.any():
        return None, 1.0

    costs = (~arrived * (0.3 + grid.sample(ink, points))).mean(axis=(1, 2))
    best = int(np.where(is_way, costs, np.inf).argmin())
    depth_m = depths_m[arrived[best].all(axis=0).argmax()] + 0.1
    corners = [end + out_m * outwards[best] for end in (first[best], last[best]) for out_m in (-0.1, depth_m)]
    return shapely.MultiPoint(corners).convex_hull, float(costs[best] / max(np.median(costs[is_way]), 1e-9))
