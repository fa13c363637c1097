"""Outlines the floor that scanners have seen where the plan has none.

The outline is made block by block, so that it changes only where something new was seen.
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final, NamedTuple

import numpy as np
import shapely
from contourpy import contour_generator
from scipy import ndimage
from shapely.geometry.base import BaseGeometry

from planning.arrays import Bools, Floats
from planning.mapping.raster import CELL_M, FREE, OCCUPIED, TILE, Index, Tiles, assemble, edges_of, inside, square_of

BLOCK: Final = 4 * TILE
"""Number of cells along a block."""

RIM: Final = 20
"""Width of the rim around a block on which its outline depends, in cells."""

NARROWEST: Final = 7
"""Width of the narrowest floor, in cells. Anything narrower is the streak of a ray through a crack."""

SHADOW: Final = 3
"""An unseen streak that is narrower than this many cells, such as the shadow of a leg, counts as floor. A wider streak
may be a thin wall."""

POCKET: Final = 240
"""Size, in cells, of the largest unseen pocket that counts as floor if nothing was hit at its rim. Such a pocket is
probably where a person stood."""

LEG: Final = 20
"""Size, in cells, of the largest pocket that counts as a thin obstacle on the floor, instead of a hole in the floor."""

SMOOTHED_M: Final = 0.07
"""Greatest distance between the smoothed outline and the cells."""

AT_WALL: Final = 7
"""Side of a square, in cells. An edge is a wall if this square holds an occupied cell around most points of the
edge."""


class FloorPiece(NamedTuple):
    """A connected piece of floor within a block."""

    shape: shapely.Polygon
    """The outline; metres, map frame."""
    walls: tuple[int, ...]
    """The indices of the edges along which walls were seen. The edges are numbered through all rings of the outline."""


def block_of(tile: Index) -> Index:
    """The block that holds a tile."""
    return tile[0] * TILE // BLOCK, tile[1] * TILE // BLOCK


def find_floor(block: Index, tiles: Tiles, plan: Floats) -> list[FloorPiece]:
    """The floor in a block that a plan lacks. It overlaps the plan's floor and the next blocks a little.

    Args:
        block: the block's column and row.
        tiles: all known cells.
        plan: (e, 2, 2) float, metres: the rings around the floor that is already known.
    """
    corner = (BLOCK * block[0] - RIM, BLOCK * block[1] - RIM)
    size = (BLOCK + 2 * RIM, BLOCK + 2 * RIM)
    cells = assemble(tiles, corner, size)
    planned = inside(plan, corner, size)
    free = cells == FREE
    occupied = cells == OCCUPIED

    proof = ndimage.minimum_filter(free, NARROWEST) & ~planned
    if not proof.any():
        return []

    floor = ndimage.minimum_filter(ndimage.maximum_filter(free | planned, SHADOW), SHADOW) & (planned | ~occupied)
    floor |= _pockets(floor, occupied)
    floor = ndimage.maximum_filter(ndimage.minimum_filter(floor, NARROWEST), NARROWEST)
    labels, _ = ndimage.label(floor & ~planned)
    found = ndimage.maximum_filter(np.isin(labels, labels[proof]) & (labels > 0), NARROWEST) & floor

    clipped = shapely.intersection(_outline(found, corner), square_of(block, BLOCK).buffer(CELL_M, join_style="mitre"))
    walled = ndimage.maximum_filter(occupied, AT_WALL)
    shapes = shapely.simplify(shapely.get_parts(clipped), SMOOTHED_M)
    return [FloorPiece(shape, _walls(shape, walled, corner)) for shape in shapes if shape.area > LEG * CELL_M**2]


def differs(before: Sequence[FloorPiece], after: Sequence[FloorPiece]) -> bool:
    """Whether two outlines of a block differ by more than their smoothing explains."""
    old, new = (shapely.union_all([piece.shape for piece in pieces]) for pieces in (before, after))
    old_m, new_m = (sum(map(_walls_m, pieces)) for pieces in (before, after))
    is_moved = not shapely.buffer(shapely.symmetric_difference(old, new), -SMOOTHED_M, quad_segs=1).is_empty
    is_cut = abs(old.length - new.length) > 1.0  # a shut door is thinner than the smoothing
    return is_moved or is_cut or new_m > old_m + 0.5


def _pockets(floor: Bools, occupied: Bools) -> Bools:
    labels, count = ndimage.label(~floor, np.ones((3, 3)))
    sizes = np.bincount(labels.ravel(), minlength=count + 1)
    hits = np.bincount(labels[occupied], minlength=count + 1)
    return np.asarray(((sizes <= LEG) | ((sizes <= POCKET) & (hits == 0)))[labels])


def _outline(mask: Bools, corner: Index) -> BaseGeometry:
    polygons = []
    for points, starts in zip(
        *contour_generator(z=mask.T.astype(float), fill_type="OuterOffset").filled(0.5, 2.0), strict=True
    ):
        outer, *holes = np.split((np.asarray(points) + corner + 0.5) * CELL_M, np.asarray(starts)[1:-1])
        polygons.append(shapely.Polygon(outer, holes))
    return shapely.make_valid(shapely.MultiPolygon(polygons), method="structure", keep_collapsed=False)


def _walls(shape: shapely.Polygon, walled: Bools, corner: Index) -> tuple[int, ...]:
    edges = edges_of(shape)
    along = edges[:, :1] + np.linspace(0.1, 0.9, 7)[:, None] * (edges[:, 1:] - edges[:, :1])
    i, j = np.moveaxis((np.floor(along / CELL_M) - corner).astype(np.int64), 2, 0)
    middles = edges.mean(axis=1) / CELL_M - corner - (RIM + BLOCK / 2)
    is_seam = np.abs(middles).max(axis=1) >= BLOCK / 2 + 0.9
    return tuple(np.flatnonzero((walled[i, j].mean(axis=1) > 0.5) & ~is_seam).tolist())


def _walls_m(piece: FloorPiece) -> float:
    edges = edges_of(piece.shape)
    walls = edges[[number for number in piece.walls if number < len(edges)]]
    return float(np.hypot(*(walls[:, 1] - walls[:, 0]).T).sum())
