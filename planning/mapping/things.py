"""Covers the occupied cells on a floor with a few convex obstacles (``things``).

A scanner sees one or two faces of a box, so a thing is guessed to be as deep as its faces suggest, unless rays have
passed there. A thing keeps its shape until cells contradict it, because each change makes the team compute new tables.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator, Sequence
from typing import Final

import numpy as np
import shapely
from scipy import ndimage
from scipy.sparse import coo_array
from scipy.sparse.csgraph import connected_components
from scipy.spatial import KDTree
from shapely.geometry.base import BaseGeometry

from planning.arrays import Floats
from planning.mapping.expectation import PLAN_GATE_M, SEEN_GATE_M
from planning.mapping.raster import (
    CELL_M,
    FREE,
    OCCUPIED,
    TILE,
    Index,
    Tiles,
    assemble,
    centres_of,
    edges_of,
    inside,
    near,
    square_of,
    window_around,
)

LINKED_M: Final = 6.1 * CELL_M
"""Cells that are at most this far apart belong to one thing. Nothing can pass between them. Also, no later scan could
close a gap of five cells, because hits in the gap would count as hits on the two things beside it."""

SNAPS_M: Final = PLAN_GATE_M + SEEN_GATE_M + 2.5 * CELL_M
"""A thing that comes this near to a wall is extended to the wall. Otherwise a gap would remain at the ends of a shut
door, because hits there count as hits on the wall or on the door."""

LEG_M: Final = 3.5 * CELL_M
"""Cells that span no more than this are the leg of a table or chair. Such a leg is not extended to a wall, because it
would then block sight."""

GROWN_M: Final = 0.03
"""A thing reaches this far beyond the centres of its cells."""

DEEPEST_M: Final = 1.6
"""A group of cells whose outline is wider than this in every direction is a bent row of things, and is split."""

THIN_M: Final = 0.26
"""A thing that is no wider than this in any direction does not block sight."""

RAY_GAP_M: Final = 0.14
"""Gap between two rays that are a degree apart, at the reach of a scan."""

LEAST_CELLS: Final = 2
"""Least number of cells that changes a thing, or makes a new one."""


def revise_things(
    things: Sequence[BaseGeometry], ground: BaseGeometry, tiles: Tiles, changed: Collection[Index]
) -> tuple[list[int], list[shapely.Polygon]]:
    """Revise the things after some tiles have changed. All shapes are metres in the map frame.

    Args:
        things: the present things.
        ground: the floor on which they stand.
        tiles: all known cells.
        changed: the tiles that are new.

    Returns:
        The indices of the things that are gone, and the new things.
    """
    walls = edges_of(ground)
    squares = [square_of(index, TILE) for index in changed]
    tree = shapely.STRtree(things)
    touched = np.unique(tree.query(squares, "dwithin", LINKED_M)[1]).tolist()
    cells = np.unique(
        np.concatenate([_cells_on(walls, tiles, one) for one in (*squares, *tree.geometries[touched])]), axis=0
    )

    points = np.asarray(shapely.points(cells))
    on_cell, on_thing = tree.query(points, "dwithin", SEEN_GATE_M - 0.01)
    loose = np.setdiff1d(np.arange(len(cells)), on_cell)
    beside = np.bincount(tree.query(points[loose], "dwithin", LINKED_M)[1], minlength=len(things))
    held = np.bincount(on_thing, minlength=len(things))
    gone = [row for row in touched if not held[row] or beside[row] >= LEAST_CELLS or _is_passed(things[row], tiles)]

    left = np.delete(cells, on_cell[~np.isin(on_thing, gone)], axis=0)
    new = [thing for group in _groups(left) for thing in _cover(group, ground.boundary, tiles)]
    return gone, new


def is_thin(thing: BaseGeometry) -> bool:
    """Whether a thing is as thin as the leg of a table."""
    return bool(2.0 * shapely.minimum_bounding_radius(thing) <= np.sqrt(2.0) * THIN_M)


def fits_between_rays(thing: BaseGeometry) -> bool:
    """Whether far rays may pass a thing on both sides, and so say nothing about it."""
    return bool(2.0 * shapely.minimum_bounding_radius(thing) <= RAY_GAP_M + 2.0 * GROWN_M)


def _cells_on(walls: Floats, tiles: Tiles, shape: BaseGeometry) -> Floats:
    """The centres (n, 2) of the occupied cells around a shape that lie on the floor, and are no walls."""
    window = window_around(shape, LINKED_M)
    occupied = assemble(tiles, *window) == OCCUPIED
    if occupied.any():
        occupied &= inside(walls, *window) & ~near(walls, PLAN_GATE_M, *window)
    return centres_of(occupied, window[0])


def _is_passed(thing: BaseGeometry, tiles: Tiles) -> bool:
    """Whether rays have passed through more than the rim of a thing."""
    window = window_around(thing, 4.0 * CELL_M)
    clear = ndimage.minimum_filter(assemble(tiles, *window) == FREE, 5)
    return int((clear & inside(edges_of(thing), *window)).sum()) >= LEAST_CELLS


def _groups(cells: Floats) -> Iterator[Floats]:
    if len(cells):
        pairs = KDTree(cells).query_pairs(LINKED_M, output_type="ndarray")
        links = coo_array((np.ones(len(pairs)), (pairs[:, 0], pairs[:, 1])), shape=(len(cells), len(cells)))
        count, labels = connected_components(links, directed=False)
        yield from (
            cells[labels == label] for label in range(count) if np.count_nonzero(labels == label) >= LEAST_CELLS
        )


@np.errstate(invalid="ignore", divide="ignore")  # raised within the buffer, at corners that are nearly straight
def _cover(cells: Floats, walls: BaseGeometry, tiles: Tiles) -> list[shapely.Polygon]:
    """Cover some cells with a rectangle or with their hull. If neither fits, cover each half of the cells."""
    corners = np.asarray(shapely.points(shapely.get_coordinates(shapely.MultiPoint(cells).convex_hull)))
    length_m = np.ptp(cells, axis=0).max()
    lines = shapely.shortest_line(corners[shapely.dwithin(corners, walls, SNAPS_M) & (length_m > LEG_M)], walls)
    points = np.concatenate([cells, shapely.get_coordinates(lines)])
    hull = shapely.MultiPoint(points).convex_hull
    grown = shapely.buffer(
        shapely.simplify(hull, CELL_M), 2.0 * GROWN_M, cap_style="square", join_style="mitre", mitre_limit=1.5
    )

    if shapely.minimum_clearance(shapely.oriented_envelope(grown)) <= DEEPEST_M:
        for thing in (_rectangle(points, hull), grown):
            if length_m <= 2.0 * LINKED_M or not _is_passed(thing, tiles):
                return [thing]

    along = cells[:, np.ptp(cells, axis=0).argmax()]
    middle = 0.5 * (along.min() + along.max())
    halves = cells[along < middle + CELL_M], cells[along > middle - CELL_M]
    return [thing for half in halves for group in _groups(half) for thing in _cover(group, walls, tiles)]


def _rectangle(points: Floats, hull: BaseGeometry) -> shapely.Polygon:
    """The rectangle around points (n, 2) whose sides lie nearest to the points.

    The smallest rectangle would not do, because it may run diagonally across two faces of a box.
    """
    sides = np.diff(shapely.get_coordinates(hull), axis=0)
    angles = np.append(np.arctan2(sides[:, 1], sides[:, 0]), 0.0)
    axes = np.array([[np.cos(angles), np.sin(angles)], [-np.sin(angles), np.cos(angles)]]).transpose(2, 0, 1)
    turned = np.einsum("aij,nj->ani", axes, points)
    low, high = turned.min(axis=1), turned.max(axis=1)
    off_m = np.minimum(turned - low[:, None], high[:, None] - turned).min(axis=2).mean(axis=1)
    best = int((off_m + 0.1 * (high - low).min(axis=1)).argmin())
    x0, y0 = low[best] - GROWN_M
    x1, y1 = high[best] + GROWN_M
    return shapely.Polygon(np.array([(x0, y0), (x1, y0), (x1, y1), (x0, y1)]) @ axes[best])
