"""Routers are relays that are no robots: a chain runs over them, and nobody has to stand there.

So two places that a row of routers joins get a link. It costs as much as all lines of sight on the way, less what the
weight of each contains for the robot at its end. A search on such a graph counts with routers without knowing of them;
:meth:`RoutedSight.between` tells afterwards which of them a link runs over.
"""

from __future__ import annotations

from dataclasses import dataclass

import numpy as np
from numpy.typing import ArrayLike

from planning.arrays import Bools, Floats, Ints
from planning.placements.edge_weights import NORMALISED_PENALTY
from planning.placements.placement_graph import PlacementGraph
from planning.placements.placement_sight import PlacementSight


@dataclass(frozen=True, eq=False)
class RoutedSight:
    """Links by sight and over routers, of N placements with R routers."""

    sight: PlacementSight
    """Links by sight alone."""
    routers: Floats
    """(R, 2) float, metres."""
    among: Floats
    """(R, R) float: least weight of a way from one router to another, over others; 0 on the diagonal. This and what
    follows is without the price of robots, half of which belongs to each end of a line of sight."""
    before: Ints
    """(R, R) int: the last router but one on that way."""
    reach: Floats
    """(R, N) float: least weight of a way from a router to a placement, over others."""
    robot: float
    """What the weight of a line of sight contains for a robot."""
    served: Floats | None
    """(2,) metres: the only point besides placements that routers serve; None: they serve all."""

    def _to_routers(self, points: Floats) -> Floats:
        """Weights of the ways from points (m, 2) to routers, over others: (R, m)."""
        if self.served is not None and not np.all(points == self.served):
            return np.full((len(self.routers), len(points)), np.inf)
        seen = _without(0.5 * self.robot, [self.sight.direct(router, points) for router in self.routers])
        ways: Floats = np.min(self.among[:, :, None] + seen, axis=1)
        return ways

    def weights(self, point: Floats) -> Floats:
        """The cheaper of both kinds. O(R N), and R lines of sight more."""
        over: Floats = np.min(self._to_routers(point[None]) + self.reach, axis=0)
        return np.minimum(self.sight.weights(point), over)

    def sees_all(self, points: Floats) -> Bools:
        """Which placements have links of either kind to all of the points. Dear for points that see a router."""
        near = np.isfinite(self._to_routers(points)).any(axis=0)
        linked = self.sight.sees_all(points[~near])
        for point in points[near]:
            linked &= np.isfinite(self.weights(point))
        return linked

    def first_to_see(self, points: Floats, order: Ints) -> Ints:
        """The first with a link of either kind. O(m R) lines of sight more."""
        rank = np.full(len(self.reach[0]) + 1, len(order))  # the last stands for "none", which is -1
        rank[order] = np.arange(len(order))
        first = np.min(np.where(np.isfinite(self.reach), rank[:-1], len(order)), axis=1)
        over = np.where(np.isfinite(self._to_routers(points)), first[:, None], len(order)).min(axis=0)
        found = np.minimum(rank[self.sight.first_to_see(points, order)], over)
        return np.asarray(np.append(order, -1)[found])

    def direct(self, p: Floats, points: Floats) -> Floats:
        """The cheaper of both kinds. O(R² m), and R m lines of sight more."""
        seen = self.sight.direct(p, points)
        if self.served is not None and not np.all(points == self.served):
            return seen
        ends = _without(0.5 * self.robot, [self.sight.direct(router, points) for router in self.routers])
        over: Floats = np.min(self._to_routers(p[None]) + ends, axis=0)
        return np.minimum(seen, over)

    @property
    def probes(self) -> Floats:
        """Those of the placements."""
        return self.sight.probes

    @property
    def outlines(self) -> tuple[Floats, ...]:
        """Those of the placements."""
        return self.sight.outlines

    def between(self, p: ArrayLike, q: ArrayLike) -> tuple[int, ...]:
        """The routers on the cheapest way from p to q (2,), metres; none if they had better see each other."""
        start = np.array(p, dtype=np.float64)
        end = np.array(q, dtype=np.float64)
        both = (start, end)
        first, last = (
            _without(0.5 * self.robot, [self.sight.direct(r, x[None])[0] for r in self.routers]) for x in both
        )
        costs = first[:, None] + self.among + last
        row, column = divmod(int(np.argmin(costs)), len(self.routers))
        if not costs[row, column] < self.sight.direct(start, end[None])[0]:
            return ()
        way = [column]
        while way[0] != row:
            way.insert(0, int(self.before[row, way[0]]))
        return tuple(way)


def _without(price: float, weights: ArrayLike) -> Floats:
    """Weights less a price, which one within a cell does not contain."""
    return np.maximum(np.array(weights) - price, 0.0)


def link_over_routers(
    graph: PlacementGraph, routers: ArrayLike, robot: float = NORMALISED_PENALTY, served: ArrayLike | None = None
) -> PlacementGraph:
    """The same placements, with links over routers, too.

    Args:
        graph: N placements.
        routers: (R, 2) float, metres, R ≥ 1.
        robot: what the weight of each link contains for the robot at its end, so that fewer are better.
        served: (2,) metres: the only point besides placements that routers serve; None: they serve all.

    Complexity: O(R N (N + s) + R³) for the s triangles that a line of sight passes.
    """
    places = np.array(routers, dtype=np.float64).reshape(-1, 2)
    among = _without(robot, [graph.sight.direct(place, places) for place in places])
    among = np.minimum(among, among.T)
    np.fill_diagonal(among, 0.0)
    before = np.tile(np.arange(len(places))[:, None], len(places))
    for router in range(len(places)):
        through = among[:, router, None] + among[router]
        before = np.where(through < among, before[router], before)
        among = np.minimum(among, through)
    seen = _without(0.5 * robot, [graph.sight.weights(place) for place in places])
    reach = np.min(among[:, :, None] + seen, axis=1)
    weights = graph.weights.copy()
    for one, others in zip(seen, reach, strict=True):
        np.minimum(weights, one[:, None] + others, out=weights)
    np.fill_diagonal(weights, 0.0)
    point = None if served is None else np.array(served, dtype=np.float64)
    sight = RoutedSight(graph.sight, places, among, before, reach, robot, point)
    return graph.relinked(sight, np.minimum(weights, weights.T))
