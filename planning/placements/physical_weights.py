"""Physical weights: the cost for robots to go to their placements.

Thesis §3.4.1, W_p of eq. 38 and 43. Rows are robots, columns placements (cells, or placements of another kind); all are
lengths in metres, and infinite if a robot cannot go there. Infinite weights also limit motion (§3.5.1, the note on
design): :func:`bounded_weights` forbids placements that are too far, :func:`arrival_times` those that a robot cannot
reach in time.
"""

from __future__ import annotations

import numpy as np
from numpy.typing import ArrayLike

from planning.arrays import Floats
from planning.paths.geodesic import GeodesicMap
from planning.placements.adjacency_path import AdjacencyPaths


def euclidean_weights(positions: ArrayLike, places: ArrayLike) -> Floats:
    """Straight distances: ‖centroid(C_i) − centroid(C_j)‖ of §3.4.1. They ignore walls.

    Args:
        positions: (k, 2), metres, map frame: where the robots are.
        places: (N, 2), metres, map frame: the placements; NaN for no place.

    Returns:
        (k, N) float, metres; inf for no place. O(k N).
    """
    robots = _read_points(positions)
    stops = _read_points(places)
    distances = np.hypot(*(robots[:, None] - stops).transpose(2, 0, 1))
    return np.where(np.isnan(distances), np.inf, distances)


def geodesic_weights(geodesics: GeodesicMap, positions: ArrayLike, places: ArrayLike) -> Floats:
    """Lengths of the shortest paths among walls (§3.4.1, §4.2.1).

    Args:
        geodesics: the shortest paths in the space where the robots' centres may be.
        positions: as for :func:`euclidean_weights`.
        places: as for :func:`euclidean_weights`.

    Returns:
        (k, N) float, metres; inf for robots and places outside that space. O(k (t r + N (t w + r))) as
        `GeodesicMap.lengths`.
    """
    robots = _read_points(positions)
    stops = _read_points(places)
    weights = np.full((len(robots), len(stops)), np.inf)
    inside = geodesics.environment.contains(stops)
    for robot in np.flatnonzero(geodesics.environment.contains(robots)):
        weights[robot, inside] = geodesics.lengths(robots[robot], stops[inside])
    return weights


def adjacency_path_weights(paths: AdjacencyPaths, positions: ArrayLike) -> Floats:
    """Lengths of the shortest paths through adjacent cells (§3.4.1, §4.2.2), from anywhere in a robot's cell.

    Args:
        paths: adjacency paths of the cells that are the placements.
        positions: as for :func:`euclidean_weights`.

    Returns:
        (k, N) float, metres, 0 for a robot's own cell; inf for unreachable cells, and for robots outside all cells. O(k
        N log N).
    """
    cells = paths.cells.locate(_read_points(positions))
    weights = np.full((len(cells), len(paths.cells)), np.inf)
    for cell in np.unique(cells[cells >= 0]):
        weights[cells == cell] = paths.lengths_from(int(cell))
    return weights


def bounded_weights(weights: ArrayLike, most: ArrayLike) -> Floats:
    """Set weights above a bound to infinity, so that no robot is sent there.

    Args:
        weights: (k, N), of any unit.
        most: the bound in the same unit: one for all, (k, 1) one per robot, or (N,) one per placement.

    Returns:
        (k, N) float.
    """
    given = np.asarray(weights, dtype=np.float64)
    return np.where(given <= np.asarray(most, dtype=np.float64), given, np.inf)


def arrival_times(lengths_m: ArrayLike, speed_m_s: ArrayLike, deadline_s: ArrayLike = np.inf) -> Floats:
    """Arrival times of robots that start now; inf if too late.

    Args:
        lengths_m: (k, N), metres: lengths of the robots' paths.
        speed_m_s: above 0: one for all, or (k, 1) one for each robot.
        deadline_s: seconds from now: one for all, (k, 1) for each robot, or (N,) for each placement.

    Returns:
        (k, N) float, seconds.

    Raises:
        ValueError: a speed is not above 0.
    """
    speed = np.asarray(speed_m_s, dtype=np.float64)
    if not np.all(speed > 0.0):
        raise ValueError(f"robots arrive at a speed above 0 m/s, not {float(speed.min()):g}")
    return bounded_weights(np.asarray(lengths_m, dtype=np.float64) / speed, deadline_s)


def _read_points(points: ArrayLike) -> Floats:
    return np.array(points, dtype=np.float64, order="C").reshape(-1, 2)
