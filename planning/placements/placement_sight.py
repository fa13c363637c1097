"""Decides which placements see an arbitrary point, and weighs these links, by cells or by lines of sight."""

from __future__ import annotations

from dataclasses import dataclass
from functools import cached_property
from typing import TYPE_CHECKING, Protocol

import numpy as np

from planning.arrays import Bools, Floats, Ints
from planning.environment import Environment
from planning.environment.line_of_sight import points_see
from planning.environment.places_in_view import SortedPlaces, may_see, sort_places
from planning.environment.triangulation import Triangulation, point_is_free
from planning.kernel import kernel
from planning.placements.edge_weights import NORMALISED_PENALTY

if TYPE_CHECKING:
    from planning.cells.decomposition import Cells


class PlacementSight(Protocol):
    """Visibility for one kind of placements."""

    def weights(self, point: Floats) -> Floats:
        """Weights of the links between a point (2,) and placements: (N,), inf if there is none."""

    def sees_all(self, points: Floats) -> Bools:
        """Which placements see all of these points (m, 2): (N,)."""

    def first_to_see(self, points: Floats, order: Ints) -> Ints:
        """For each point (m, 2), the first placement in this order (k,) that sees it: (m,), -1 if none does."""

    def direct(self, p: Floats, points: Floats) -> Floats:
        """Weights of the links between p (2,) and points (m, 2): (m,), inf if there is none."""

    @property
    def probes(self) -> Floats:
        """Sample of places that represents the map: (m, 2)."""

    @property
    def outlines(self) -> tuple[Floats, ...]:
        """Polygons that tile the map."""


@dataclass(frozen=True, eq=False)
class CellSight:
    """Mutual visibility of the cells that points lie in."""

    cells: Cells
    all_weights: Floats
    """Weights between all cells, also those without a placement, as an agent may be there."""
    kept: Ints
    """(N,) int: the cells of the placements."""

    def weights(self, point: Floats) -> Floats:
        """Weights of the point's cell. O(N)."""
        cell = int(self.cells.locate(point)[0])
        return self.all_weights[cell, self.kept] if cell >= 0 else np.full(len(self.kept), np.inf)

    def sees_all(self, points: Floats) -> Bools:
        """Which placements' cells see all of the points' cells. O(m N)."""
        located = np.unique(self.cells.locate(points))
        if np.any(located < 0):
            return np.zeros(len(self.kept), dtype=np.bool_)
        return np.asarray(np.isfinite(self.all_weights[np.ix_(located, self.kept)]).all(axis=0))

    def first_to_see(self, points: Floats, order: Ints) -> Ints:
        """The first placement that sees each point's cell. O(m k)."""
        if not len(order):
            return np.full(len(points), -1)
        located = self.cells.locate(points)
        seen = np.isfinite(self.all_weights[np.ix_(located, self.kept[order])]) & (located >= 0)[:, None]
        return np.where(seen.any(axis=1), order[seen.argmax(axis=1)], -1)

    def direct(self, p: Floats, points: Floats) -> Floats:
        """Weights between the points' cells. O(m)."""
        here = int(self.cells.locate(p)[0])
        there = self.cells.locate(points)
        return np.where((there >= 0) & (here >= 0), self.all_weights[here, there], np.inf)

    @property
    def probes(self) -> Floats:
        """The centroid of each cell, which represents all of its points."""
        return self.cells.centroids

    @property
    def outlines(self) -> tuple[Floats, ...]:
        """The polygons of all cells."""
        return self.cells.polygons


@dataclass(frozen=True, eq=False)
class PointSight:
    """Lines of sight through the map as drawn."""

    environment: Environment
    free: Environment
    positions: Floats
    """(N, 2) float, metres: the positions of the placements, all in ``free``."""
    greatest_m: float
    """Length of the longest link between placements."""

    @cached_property
    def _sorted(self) -> SortedPlaces:
        places: SortedPlaces = sort_places(self.positions, self.environment.triangles)
        return places

    def weigh(self, distances: Floats) -> Floats:
        """Weights of links of these lengths; lengths above ``greatest_m`` count as ``greatest_m``."""
        return NORMALISED_PENALTY + 0.5 * np.minimum(distances / self.greatest_m, 1.0)

    def weights(self, point: Floats) -> Floats:
        """Weights of a point's lines of sight. O(N + v s) for v placements in view and s triangles on a line."""
        return np.where(self.sees_all(point[None]), self.weigh(np.hypot(*(self.positions - point).T)), np.inf)

    def sees_all(self, points: Floats) -> Bools:
        """Which placements have a line of sight to all points. O(m (N + v s)), less if few see the first points."""
        seen: Bools = _see_all(self.positions, self._sorted, points, self.environment.triangles)
        return seen

    def first_to_see(self, points: Floats, order: Ints) -> Ints:
        """The first placement that sees each point. O(m k s) at worst; most points are seen by an early one."""
        found: Ints = _first_to_see(self.positions, points, order, self.environment.triangles)
        return found

    def direct(self, p: Floats, points: Floats) -> Floats:
        """Weights of the lines of sight from p to the points. O(m s)."""
        seen = np.asarray(self.environment.line_of_sight(p[None], points))
        return np.where(seen, self.weigh(np.hypot(*(points - p).T)), np.inf)

    @property
    def probes(self) -> Floats:
        """The placements and the vertices of ``free``."""
        return np.concatenate([self.positions, self.free.vertices])

    @property
    def outlines(self) -> tuple[Floats, ...]:
        """An empty tuple, because points have no outlines."""
        return ()


@kernel
def view_points(weights: Floats, shares: Floats) -> tuple[Floats, Floats, Bools]:
    """Summarise how well each placement sees some points.

    Args:
        weights: (m, N) float: the weights of the links between m points and N placements, inf if there is none.
        shares: (m,) float: how much each point counts; their sum is 1.

    Returns:
        For each placement, (N,): the mean weight of its links to the points that it sees, inf if it sees none; the
        share of the points that it sees; and whether it sees all points.
    """
    mean = np.zeros(weights.shape[1])
    share = np.zeros(weights.shape[1])
    sees_all = np.ones(weights.shape[1], np.bool_)
    for i in range(len(weights)):
        for v in range(weights.shape[1]):
            if weights[i, v] < np.inf:
                mean[v] += shares[i] * weights[i, v]
                share[v] += shares[i]
            else:
                sees_all[v] = False
    for v in range(len(mean)):
        share[v] = 1.0 if sees_all[v] else share[v]
        mean[v] = mean[v] / share[v] if share[v] > 0.0 else np.inf
    return mean, share, sees_all


@kernel
def _first_to_see(positions: Floats, points: Floats, order: Ints, triangles: Triangulation) -> Ints:
    """For each point, the first position in ``order`` that sees it, or -1. All positions must be free."""
    found = np.full(len(points), -1, np.int64)
    for p in range(len(points)):
        x, y = points[p, 0], points[p, 1]
        if not point_is_free(x, y, triangles):
            continue
        for v in order:
            if points_see(x, y, positions[v, 0], positions[v, 1], triangles):
                found[p] = v
                break
    return found


@kernel
def _see_all(positions: Floats, places: SortedPlaces, points: Floats, triangles: Triangulation) -> Bools:
    """Which of the positions, known to be free and sorted as ``places``, see all of the points."""
    seen = np.ones(len(positions), np.bool_)
    for p in range(len(points)):
        x, y = points[p, 0], points[p, 1]
        if p == 0:
            seen = may_see(x, y, places, triangles)
        free = point_is_free(x, y, triangles)
        for v in range(len(positions)):
            if seen[v]:
                seen[v] = free and points_see(positions[v, 0], positions[v, 1], x, y, triangles)
    return seen
