"""Encloses an estimator's region in an outline with few corners, so that it fits into a message."""

from __future__ import annotations

from typing import Final, cast

import numpy as np
import shapely

from planning.arrays import Floats, Ints
from protocol.messages import Point

MOST_CORNERS: Final = 200
"""Greatest number of corners of an outline."""

FINEST_M: Final = 0.005
"""The first tolerance with which a region is simplified."""

INTRICATE_CORNERS: Final = 1000
"""If a region has more corners than this at the finest tolerance, it is first covered with convex pieces. The discs
around a cloud of particles are an example. Widening such a region directly would take seconds."""

MOST_PIECES: Final = 100
"""The greatest number of convex pieces in a cover."""


def find_outline(region: shapely.Geometry) -> tuple[tuple[Point, ...], ...]:
    """Return the open rings of a polygon around a valid region, with at most :data:`MOST_CORNERS` corners."""
    polygons = shapely.get_parts(shapely.get_parts(region))  # a collection may hold a multipolygon
    boundary = cast(shapely.MultiLineString, shapely.multilinestrings(shapely.get_rings(polygons)))
    if shapely.get_num_coordinates(shapely.simplify(boundary, FINEST_M, preserve_topology=False)) > INTRICATE_CORNERS:
        region = _cover(region, boundary)

    tolerance_m = FINEST_M
    while True:
        simple = shapely.simplify(shapely.buffer(region, tolerance_m, quad_segs=1), 0.5 * tolerance_m)
        if shapely.get_num_coordinates(simple) <= MOST_CORNERS:
            break
        tolerance_m *= 2.0

    rings = shapely.get_rings(shapely.get_parts(simple))
    return tuple(tuple((x, y) for x, y in shapely.get_coordinates(ring)[:-1].round(3).tolist()) for ring in rings)


def _cover(region: shapely.Geometry, boundary: shapely.MultiLineString) -> shapely.Geometry:
    """Return a simpler polygon around a region. The edges in each cell of a grid are replaced by their convex hull."""
    edge_m = boundary.length / shapely.get_num_coordinates(boundary)
    points, rings = shapely.get_coordinates(
        shapely.get_parts(shapely.segmentize(boundary, 2.0 * edge_m)), return_index=True
    )
    edges = np.stack([points[:-1], points[1:]], axis=1)[rings[:-1] == rings[1:]]

    cells = _number_cells(edges[:, 0], edge_m)
    order = np.argsort(cells)
    groups = shapely.linestrings(edges[order].reshape(-1, 2), indices=np.repeat(cells[order], 2))
    band = shapely.union_all(shapely.buffer(shapely.convex_hull(groups), FINEST_M, join_style="mitre"))

    # The band holds the whole boundary, so each face beside it lies wholly inside the region, or wholly outside.
    faces = shapely.get_parts(shapely.difference(shapely.envelope(band), band))
    is_inside = shapely.intersects(region, shapely.point_on_surface(faces))
    return shapely.union_all([band, *faces[is_inside]])


def _number_cells(points: Floats, cell_m: float) -> Ints:
    """The cell of each point (n, 2), numbered from 0. The cells grow until at most :data:`MOST_PIECES` hold points."""
    offsets = points - points.min(axis=0)
    while True:
        columns, rows = (offsets // cell_m).T
        found, cells = np.unique(columns * (rows.max() + 1.0) + rows, return_inverse=True)
        if len(found) <= MOST_PIECES:
            return cells
        cell_m *= 1.5
