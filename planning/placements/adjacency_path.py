"""Paths through adjacent cells: the sequence of cells to cross from one cell to another.

Thesis §4.2.2. The adjacency graph joins cells that share a piece of border. The length of an edge is the distance
between the centroids of its cells. A shortest path in the graph is a sequence of cells. A penalty on every edge favours
paths with fewer jumps from cell to cell. Adjacent cells see each other completely (theorem 3.2.1). So while one robot
moves along such a sequence and the others keep their cells, lines of sight change only at the borders.

Each cell has a *stop*, normally its centroid. The polyline of a path leads from stop to stop, through the middle of
each border between them. Cells are convex, so the polyline stays in the cells of the sequence. A straight line between
two centroids might leave them.

A disc does not reach every centroid and does not fit through every border. So for a disc, the stop is the reachable
point of the cell that is nearest to the centroid. The disc crosses a border in the middle of the border's free part.
These points are joined by geodesics, which leave a cell only to round a wall.
"""

from __future__ import annotations

from dataclasses import dataclass
from functools import cached_property
from itertools import pairwise

import numpy as np
import shapely
from scipy.sparse import csr_array
from scipy.sparse.csgraph import dijkstra

from planning.arrays import Floats, Ints
from planning.cells.decomposition import Cells
from planning.environment import Environment
from planning.paths.geodesic import GeodesicMap
from planning.placements.placement import reachable_positions
from planning.trees.shortest_paths import NO_PREDECESSOR, NoPath, path


@dataclass(frozen=True, slots=True, eq=False)
class AdjacencyPath:
    """A sequence of cells, each adjacent to the next, and a polyline through them."""

    cells: tuple[int, ...]
    """The cells from the first to the last, both included."""
    points: Floats
    """(m, 2) float, metres, map frame: the polyline from the stop of the first cell to the stop of the last."""
    length_m: float
    """Sum of the distances between stops of successive cells (thesis §3.4.1); the polyline itself may be longer."""


class AdjacencyPaths:
    """Shortest paths in the adjacency graph of visibility cells.

    Args:
        cells: the cells.
        free: the environment inflated by a robot's radius, the component that holds the robots. None: robots are
            points.
        jump_penalty_m: metres, at least 0: how much longer a path may be to save one jump.

    Raises:
        ValueError: the penalty is negative or not finite.

    Complexity: O(C log C) for C corners of cells; with ``free`` also one intersection per border.
    """

    def __init__(self, cells: Cells, free: Environment | None = None, jump_penalty_m: float = 0.0) -> None:
        if not 0.0 <= jump_penalty_m < np.inf:
            raise ValueError(f"the penalty of a jump is at least 0 m and finite, not {jump_penalty_m}")
        self.stops: Floats = cells.centroids if free is None else reachable_positions(cells, free)
        """(N, 2) float, metres, map frame: the stop in each cell; NaN if robots cannot be in the cell."""
        self.cells = cells
        self._penalty_m = jump_penalty_m
        self._geodesics = None if free is None else GeodesicMap(free)

        pairs, borders = _find_borders(cells)
        passages = borders.mean(axis=1) if free is None else _pass_borders(borders, free)
        usable = np.isfinite(passages[:, 0]) & np.isfinite(self.stops[pairs]).all(axis=(1, 2))
        self._pairs: Ints = pairs[usable]
        self._passages: Floats = passages[usable]
        spans = np.hypot(*(self.stops[self._pairs[:, 0]] - self.stops[self._pairs[:, 1]]).T)
        self._graph = csr_array((spans + jump_penalty_m, self._pairs.T), shape=(len(cells), len(cells)))

    def lengths_from(self, cell: int) -> Floats:
        """Lengths of the paths from one cell to all cells, metres: (N,), inf for unreachable ones. O(N log N).

        Raises:
            ValueError: the cell does not exist.
        """
        self._check(cell)
        lengths: Floats = self._measure(np.array([cell]))[0]
        return lengths

    @cached_property
    def lengths(self) -> Floats:
        """(N, N) float, metres: lengths of the paths between all cells, inf if there is none.

        Complexity: O(N² log N), and memory for a few such arrays; with more than some thousand cells, use single rows.
        """
        return self._measure(np.arange(len(self.cells)))

    def path(self, start: int, goal: int) -> AdjacencyPath:
        """The path from one cell to another.

        Raises:
            NoPath: no path leads to the goal.
            ValueError: one of the cells does not exist.

        Complexity: O(N log N); for discs also two geodesics per jump.
        """
        self._check(start, goal)
        if np.isnan(self.stops[start, 0]):
            raise NoPath(f"no path starts in cell {start}: a robot cannot be there")

        _, before = dijkstra(self._graph, directed=False, indices=np.array([start]), return_predecessors=True)
        cells = path(np.where(before[0] < 0, NO_PREDECESSOR, before[0]), start, goal)
        points = np.empty((2 * len(cells) - 1, 2))
        points[::2] = self.stops[cells]
        points[1::2] = self._passages[[self._find(*hop) for hop in pairwise(cells)]]
        length = float(np.hypot(*np.diff(points[::2], axis=0).T).sum())
        if self._geodesics is not None:
            ways = [self._geodesics.path(*leg) for leg in pairwise(points)]
            points = np.concatenate([points[:1], *(way[1:] for way in ways)])
        return AdjacencyPath(tuple(cells), points, length)

    def _measure(self, sources: Ints) -> Floats:
        """Lengths of the cheapest paths from these cells, without penalties: (s, N)."""
        costs, before = dijkstra(self._graph, directed=False, indices=sources, return_predecessors=True)
        costs[:, np.isnan(self.stops[:, 0])] = np.inf
        if self._penalty_m > 0.0:
            costs -= self._penalty_m * _count_jumps(before.astype(np.int64))
        return np.asarray(costs)

    def _find(self, u: int, v: int) -> int:
        """Index of a pair of adjacent cells in the sorted pairs."""
        first, last = np.searchsorted(self._pairs[:, 0], [min(u, v), min(u, v) + 1])
        return int(first + np.searchsorted(self._pairs[first:last, 1], max(u, v)))

    def _check(self, *cells: int) -> None:
        for cell in cells:
            if not 0 <= cell < len(self.cells):
                raise ValueError(
                    f"cell {cell} does not exist: there are {len(self.cells)}, and -1 means outside the map"
                )


def _find_borders(cells: Cells) -> tuple[Ints, Floats]:
    """Pairs of adjacent cells (b, 2), each once, lower cell first, sorted; and their borders (b, 2, 2), metres.

    Cells share corners exactly, and every vertex on a cell's border is one of its corners. So the border of two cells
    is an edge of both, in opposite directions.
    """
    _, corner = np.unique(cells.unit_corners, axis=0, return_inverse=True)
    after = np.arange(1, len(corner) + 1)
    after[cells.starts[1:] - 1] = cells.starts[:-1]
    owner = np.repeat(np.arange(len(cells)), np.diff(cells.starts))
    edges = corner * len(corner) + corner[after]
    reversed_edges = corner[after] * len(corner) + corner
    order = np.argsort(edges)
    other = order[np.searchsorted(edges[order], reversed_edges).clip(max=len(order) - 1)]
    shared = np.flatnonzero((edges[other] == reversed_edges) & (owner < owner[other]))
    shared = shared[np.lexsort([owner[other[shared]], owner[shared]])]
    borders = np.stack([cells.corners[shared], cells.corners[after[shared]]], axis=1)
    return np.column_stack([owner[shared], owner[other[shared]]]), borders


def _pass_borders(borders: Floats, free: Environment) -> Floats:
    """The middle of the longest free piece of each border (b, 2, 2): (b, 2), NaN if nothing is free."""
    pieces, border = shapely.get_parts(
        shapely.intersection(shapely.linestrings(borders), free.polygon), return_index=True
    )
    longest_last = np.argsort(shapely.length(pieces))
    pieces = pieces[longest_last]
    border = border[longest_last]
    wide = shapely.length(pieces) > free.tolerance_m
    passages = np.full((len(borders), 2), np.nan)
    passages[border[wide]] = shapely.get_coordinates(shapely.line_interpolate_point(pieces[wide], 0.5, normalized=True))
    return passages


def _count_jumps(before: Ints) -> Ints:
    """Number of jumps to each cell: (s, N), given the cells' predecessors (s, N), negative at the start.

    Every step doubles the number of predecessors covered: O(log N) steps.
    """
    jumps = (before >= 0).astype(np.int64)
    reached = np.where(before >= 0, before, np.arange(before.shape[1]))
    while True:
        farther = np.take_along_axis(jumps, reached, axis=1)
        if not farther.any():
            return jumps
        jumps += farther
        reached = np.take_along_axis(reached, reached, axis=1)
