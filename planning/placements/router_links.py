"""Adds links over routers to a graph of placements. A chain can run over a router, and needs no robot there.

Two positions get a link if a row of routers joins them. The weight of a line of sight contains a penalty for the robot
at its end. The weight of the new link is the sum over all lines of sight on the route, without the penalties at the
routers. So a search on such a graph uses routers without knowing of them. Afterwards, :meth:`RoutedSight.between`
returns the routers over which a link runs.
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
    """(R, 2) float, metres: the positions of the routers."""
    among: Floats
    """(R, R) float: least weight of a route from one router to another, over other routers; 0 on the diagonal. In this
    table and in ``reach``, the penalty for robots is left out at each router. Each end of a line of sight bears half of
    that penalty."""
    before: Ints
    """(R, R) int: the predecessor of the last router on each route of ``among``."""
    reach: Floats
    """(R, N) float: least weight of a route from a router to a placement, over other routers."""
    robot: float
    """The penalty for a robot that the weight of each line of sight contains."""
    served: Floats | None
    """(2,) metres: the only point, besides the placements, that may link to routers. None: every point may."""

    def _to_routers(self, points: Floats) -> Floats:
        """Weights of the routes from points (m, 2) to routers, over other routers: (R, m)."""
        if self.served is not None and not np.all(points == self.served):
            return np.full((len(self.routers), len(points)), np.inf)
        seen = _without(0.5 * self.robot, [self.sight.direct(router, points) for router in self.routers])
        ways: Floats = np.min(self.among[:, :, None] + seen, axis=1)
        return ways

    def weights(self, point: Floats) -> Floats:
        """The weights from a point, by sight or over routers, whichever is less. O(R N), and R lines of sight more."""
        over: Floats = np.min(self._to_routers(point[None]) + self.reach, axis=0)
        return np.minimum(self.sight.weights(point), over)

    def sees_all(self, points: Floats) -> Bools:
        """Which placements are linked with all points, by sight or over routers. Slow for points that see a router."""
        near = np.isfinite(self._to_routers(points)).any(axis=0)
        linked = self.sight.sees_all(points[~near])
        for point in points[near]:
            linked &= np.isfinite(self.weights(point))
        return linked

    def first_to_see(self, points: Floats, order: Ints) -> Ints:
        """The first placement linked with each point, by sight or over routers. O(m R) lines of sight more."""
        rank = np.full(len(self.reach[0]) + 1, len(order))  # the last stands for "none", which is -1
        rank[order] = np.arange(len(order))
        first = np.min(np.where(np.isfinite(self.reach), rank[:-1], len(order)), axis=1)
        over = np.where(np.isfinite(self._to_routers(points)), first[:, None], len(order)).min(axis=0)
        found = np.minimum(rank[self.sight.first_to_see(points, order)], over)
        return np.asarray(np.append(order, -1)[found])

    def direct(self, p: Floats, points: Floats) -> Floats:
        """The weights from p to points, the lesser of sight and routers. O(R² m), and R m lines of sight more."""
        seen = self.sight.direct(p, points)
        if self.served is not None and not np.all(points == self.served):
            return seen
        ends = _without(0.5 * self.robot, [self.sight.direct(router, points) for router in self.routers])
        over: Floats = np.min(self._to_routers(p[None]) + ends, axis=0)
        return np.minimum(seen, over)

    @property
    def probes(self) -> Floats:
        """The same sample of positions as without routers."""
        return self.sight.probes

    @property
    def outlines(self) -> tuple[Floats, ...]:
        """The same outlines of cells as without routers."""
        return self.sight.outlines

    def between(self, p: ArrayLike, q: ArrayLike) -> tuple[int, ...]:
        """Return the routers on the cheapest route from p to q (2,), metres; none if a direct link is no worse."""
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


def _without(penalty: float, weights: ArrayLike) -> Floats:
    """Return weights minus a penalty, but at least 0: a link within one cell contains no penalty."""
    return np.maximum(np.array(weights) - penalty, 0.0)


def link_over_routers(
    graph: PlacementGraph, routers: ArrayLike, robot: float = NORMALISED_PENALTY, served: ArrayLike | None = None
) -> PlacementGraph:
    """Return the same placements with additional links over routers.

    Args:
        graph: N placements.
        routers: (R, 2) float, metres, R ≥ 1.
        robot: the penalty in each link's weight for the robot at its end, which favours fewer robots.
        served: (2,) metres: the only point, besides the placements, that may link to routers. None: every point may.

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
    sight = RoutedSight(
        sight=graph.sight, routers=places, among=among, before=before, reach=reach, robot=robot, served=point
    )
    return graph.relinked(sight, np.minimum(weights, weights.T))
