"""A fine grid of positions, with their paths and lines of sight. On it, a robot can go in nearly any direction.

The lattice is a hexagonal grid over the whole floor, but only the points around robots are ever evaluated. Elsewhere
the placements represent the floor. So the cost of a plan does not grow with the area.

A narrow corridor can lie between two rows of the grid. The points beside such a corridor are moved into it, because a
robot would otherwise find no way along it. Where the corridor bends, a point is added in the outer corner, which sees
along both arms.
"""

from __future__ import annotations

from collections.abc import Sequence
from functools import cached_property, lru_cache
from typing import Final, NamedTuple

import numpy as np
from scipy.spatial import KDTree
from scipy.spatial.distance import cdist

from planning.arrays import Bools, Float32s, Floats, Ints
from planning.environment.certain_sight import pulled_inside
from planning.environment.places_in_view import visible_places
from planning.method_cache import cache_method
from planning.placements.placement_graph import PlacementGraph
from planning.placements.placement_points import GRID_SHARE, HEXAGON

KEPT_POINTS: Final = 4096
"""Number of points whose paths and lines of sight to all placements are cached."""

KEPT_POSITIONS: Final = 64
"""Number of robot positions whose neighbourhoods are cached. Most robots do not move from one plan to the next."""

SQUARE_COSINE: Final = 0.3
"""A corner counts as square if the cosine of its angle is within this of 0."""

INSIDE_M: Final = 0.05
"""Distance of the point in an outer corner from both edges of the free space."""


class Neighbourhood(NamedTuple):
    """The c positions that a robot can reach soon: its own first, then placements, then points of the lattice."""

    positions: Floats
    """(c, 2) float, metres, map frame."""
    placements: Ints
    """(c,) int: the number of each position among the N placements; -1 if it is no placement."""
    between_m: Float32s
    """(c, c): the driving distance between each two positions."""
    onward_m: Float32s
    """(c, N): the driving distance from each position to each placement."""


class Lattice:
    """A fine grid between the placements of a graph.

    Args:
        graph: N placements on points.
        spacing_m: distance between neighbouring points of the grid.
        reach_m: radius of a neighbourhood, along shortest paths.
    """

    def __init__(self, graph: PlacementGraph, spacing_m: float, reach_m: float) -> None:
        self._graph = graph
        self._spacing_m = spacing_m
        self._reach_m = reach_m
        self._origin = 0.5 * (np.array(graph.free.bounds[:2]) + graph.free.bounds[2:])
        self._placements = KDTree(graph.positions)
        self._onward_m = lru_cache(KEPT_POINTS)(lambda point: graph.distances_from(point).astype(np.float32))
        self._sees = lru_cache(KEPT_POINTS)(graph.sees)
        self._last: tuple[dict[tuple[float, float], int], Bools] = {}, np.empty((0, 0), dtype=np.bool_)
        """The row of each point of the last plan, and which of these points see each other. Most points recur in the
        next plan."""
        self._around = cache_method(self._find_around, KEPT_POSITIONS)
        self._patch = cache_method(self._lay_patch, KEPT_POSITIONS)

    def around(self, position: tuple[float, float]) -> Neighbourhood:
        """The neighbourhood of a robot at a position, metres. Read only.

        Raises:
            NotInFreeSpace: no robot can stand there.

        Complexity: O(c² + c N), and one search for shortest paths from each point that is new.
        """
        return self._around(position)

    def sight(self, points: Sequence[tuple[float, float]]) -> Bools:
        """Return the lines of sight among m points, metres, followed by the N placements: (m + N, m + N) bool."""
        m = len(points)
        graph = self._graph
        visible = np.empty((m + len(graph), m + len(graph)), dtype=np.bool_)
        visible[:m, :m], visible[m:, m:] = self._among(points), graph.visible
        visible[:m, m:] = [self._sees(point) for point in points]
        visible[m:, :m] = visible[:m, m:].T
        return visible

    def _among(self, points: Sequence[tuple[float, float]]) -> Bools:
        """Which of m points see each other: (m, m) bool. Each point that the last plan lacked costs O(m) tests."""
        rows, known = self._last
        before = np.array([rows.get(point, -1) for point in points])
        positions = np.array(points)
        new = np.flatnonzero(before < 0)
        visible = known[before][:, before] if rows else np.empty((len(points), len(points)), dtype=np.bool_)
        visible[new] = fresh = visible_places(positions[new], positions, self._graph.environment.triangles)
        visible[:, new] = fresh.T
        np.fill_diagonal(visible, True)
        self._last = {point: row for row, point in enumerate(points)}, visible
        return np.asarray(visible)

    def _find_around(self, position: tuple[float, float]) -> Neighbourhood:
        graph = self._graph
        onward_m = self._graph.distances_from(position)
        near = np.flatnonzero(onward_m <= self._reach_m)
        grid = self._grid_near(np.array(position))
        to_grid_m = graph.geodesics.lengths(position, grid, self._reach_m)
        grid = grid[to_grid_m <= self._reach_m]
        to_grid_m = to_grid_m[to_grid_m <= self._reach_m]

        positions = np.vstack([position, graph.positions[near], grid])
        rows = [onward_m, *graph.distances[near], *(self._onward_m((x, y)) for x, y in grid.tolist())]
        table = np.array(rows, dtype=np.float32)

        # A shortest path is straight, or bends at corners, and each corner has a placement beside it.
        corners = table[:, np.flatnonzero(onward_m <= 2.0 * self._reach_m)]
        between_m = cdist(positions, positions).astype(np.float32)
        starts, ends = np.triu(~graph.free.visibility_matrix(positions)).nonzero()
        bent_m = (corners[starts] + corners[ends]).min(axis=1, initial=np.inf)
        between_m[starts, ends] = between_m[ends, starts] = bent_m
        between_m[0] = between_m[:, 0] = np.concatenate([[0.0], onward_m[near], to_grid_m])
        between_m = np.minimum(between_m, between_m[0, :, None] + between_m[0])
        return Neighbourhood(positions, np.concatenate([[-1], near, np.full(len(grid), -1)]), between_m, table)

    def _grid_near(self, position: Floats) -> Floats:
        """The points (g, 2) of the grid in free space within reach of a position, except those beside a placement."""
        grid = self._patch(tuple(np.round(position).tolist()))
        return np.asarray(grid[np.hypot(*(grid - position).T) <= self._reach_m])

    def _lay_patch(self, middle: tuple[float, float]) -> Floats:
        """The grid points (g, 2) within reach of any position that rounds to ``middle``, metres, and some more."""
        centre = np.array(middle)
        half_m = self._reach_m + 0.5 + self._spacing_m
        pitch = np.array([self._spacing_m, HEXAGON * self._spacing_m])
        low, high = (np.round((centre + side * half_m - self._origin) / pitch) + side for side in (-1, 1))
        row, column = np.mgrid[low[1] : high[1] + 1, low[0] : high[0] + 1].reshape(2, -1)
        grid: Floats = self._origin + pitch * np.column_stack([column + (row % 2 - 0.5) / 2, row])

        is_free = self._graph.free.contains(grid)
        grid = np.vstack([grid[is_free], self._move_into_corridors(grid[~is_free], grid[is_free])])
        grid = grid[self._placements.query(grid)[0] >= GRID_SHARE * self._spacing_m]
        return np.vstack([grid, self._bends[np.abs(self._bends - centre).max(axis=1) < half_m]])

    def _move_into_corridors(self, walled: Floats, free: Floats) -> Floats:
        """Move points in walls, ``walled`` (w, 2), to the nearby free space, and return the useful ones (g, 2).

        A moved point is useful if it sees no neighbour among the grid points ``free`` (f, 2).
        """
        moved = pulled_inside(self._graph.free, walled, 0.5 * HEXAGON * self._spacing_m)
        moved = moved[self._graph.free.contains(moved)]
        rows, columns = np.nonzero(cdist(moved, free) <= self._spacing_m)
        has_neighbour = self._graph.free.line_of_sight(moved[rows], free[columns])
        return np.delete(moved, rows[has_neighbour], axis=0)

    @cached_property
    def _bends(self) -> Floats:
        """(b, 2): a point in each square outer corner that is within one grid spacing of an inner corner."""
        free = self._graph.free
        along = free.walls[:, 1] - free.walls[:, 0]
        along /= np.linalg.norm(along, axis=1, keepdims=True)
        onward = along[free.successors]
        is_square = (np.abs((along * onward).sum(axis=1)) < SQUARE_COSINE) & ~free.is_reflex[free.successors]

        corners = (free.walls[:, 1] + INSIDE_M * (onward - along))[is_square]
        corners = corners[free.contains(corners)]
        away_m, nearest = KDTree(free.reflex_vertices).query(corners)
        is_narrow = away_m < self._spacing_m
        corners = corners[is_narrow]
        return np.asarray(corners[free.line_of_sight(corners, free.reflex_vertices[np.asarray(nearest)[is_narrow]])])
