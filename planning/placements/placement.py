"""Finds a robot's position in each cell. A disc does not fit into every cell, and rarely reaches every centroid."""

from __future__ import annotations

from typing import TYPE_CHECKING

import numpy as np
import shapely
from numpy.typing import NDArray

from planning.environment import Environment

if TYPE_CHECKING:
    from planning.cells.decomposition import Cells


def reachable_positions(cells: Cells, free: Environment) -> NDArray[np.float64]:
    """For each cell, the point nearest to its centroid that a robot's centre can reach.

    A robot at this point is in its closed cell, so it sees everything that the mutual visibility graph promises. The
    point is reachable from everywhere in ``free``. A cell without such a point is no placement.

    Args:
        cells: N cells of the environment as drawn.
        free: that environment inflated by the robot's radius, the component that robots are in.

    Returns:
        (N, 2) float, metres, map frame; NaN if the cell does not meet ``free``.

    Complexity: O(N w) for w walls of ``free``; computes intersections only for cells whose centroid is not free.
    """
    positions = np.array(cells.centroids, dtype=np.float64)
    hidden = np.flatnonzero(~free.contains(positions))
    if len(hidden) == 0:
        return positions

    shapes = np.array([shapely.Polygon(cells.polygons[cell]) for cell in hidden])
    with free.prepared_polygon() as polygon:
        met = shapely.intersects(polygon, shapes)
    positions[hidden[~met]] = np.nan
    hidden = hidden[met]
    shapes = shapes[met]

    standing = shapely.intersection(shapes, free.polygon)
    nearest = shapely.shortest_line(standing, shapely.points(positions[hidden]))
    positions[hidden] = shapely.get_coordinates(shapely.get_point(nearest, 0))
    return positions
