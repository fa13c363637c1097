"""The graph on which deployments are planned: the candidate positions for relays, their links, and their distances.

There are two kinds of placements. *Cells* (thesis §3.2): a placement stands for a convex cell, and two placements see
each other if every point of one cell sees every point of the other. *Points*: corners and a grid; two placements see
each other if the straight line between them is free. Mutual visibility of cells guarantees more than a chain needs, and
costs robots: between the worst two places of the thesis' room3, a chain needs 7 relays on cells and 4 on points.

Weights of the links. Cells: the normalised virtual weights, ½ (a / max a + b / max b) + 1.01 (eq. 25–26). Points:

    W(u, v) = ½ |u − v| / max |u − v| + 1.01

This is the same formula without the area cost b, as a point has no area. The maximum is taken over the pairs that see
each other. So a link costs between 1.01 and 1.51, and one link is always cheaper than two shorter ones, as with cells
(eq. 24).

The ends of a chain, base station and agent, need not be at placements: :meth:`PlacementGraph.link_weights` links any
point to the placements that see it.
"""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass, replace
from functools import cached_property
from typing import TYPE_CHECKING, Literal

import numpy as np
from numpy.typing import ArrayLike

from planning.arrays import Bools, Floats, Ints
from planning.environment import Environment
from planning.paths.geodesic import GeodesicMap
from planning.paths.geodesic_table import GeodesicTable
from planning.placements.edge_weights import virtual_weights
from planning.placements.placement import reachable_positions
from planning.placements.placement_points import choose_points, choose_spacing
from planning.placements.placement_sight import CellSight, PlacementSight, PointSight
from planning.trees.deployment import NO_CHAIN
from planning.trees.relays import count_links
from planning.trees.tree import InvalidWeights, checked_weights

if TYPE_CHECKING:
    from scipy.sparse import csr_array

    from planning.cells.decomposition import Cells


class NoPlacement(ValueError):
    """A robot of this radius fits into none of the cells."""


@dataclass(frozen=True, eq=False, repr=False)
class PlacementGraph:
    """N candidate positions for relays, called placements, with the links and distances between them.

    The placements are on one map, for robots of one radius. ``len`` gives N, and a placement's number is its row.
    """

    kind: Literal["cells", "points"]
    """Whether each placement stands for a convex cell of the map, or for a point."""
    environment: Environment
    """The map as drawn, in which robots see each other."""
    radius_m: float
    """The radius of the robots."""
    free: Environment
    """The connected space in which a robot's centre can be: the map with its walls grown by the robots' radius."""
    positions: Floats
    """(N, 2) float, metres, map frame: the position of each placement. A robot can stand at each of them."""
    visible: Bools
    """(N, N) bool, symmetric: which placements see each other. True on the diagonal."""
    weights: Floats
    """(N, N) float, symmetric, without unit: the weight of each link, 1.01 or more; inf if two placements do not see
    each other, and 0 on the diagonal."""
    cells: Ints
    """(N,) int: the cell of each placement; -1 for points."""
    sight: PlacementSight
    """Decides which placements see an arbitrary point."""
    known_table: Callable[[], GeodesicTable] | None = None
    """Returns an existing table of geodesics to the placements. It is called when the table is first needed."""

    def __len__(self) -> int:
        return len(self.positions)

    def __repr__(self) -> str:
        return f"PlacementGraph({self.environment.name!r}, {len(self)} {self.kind})"

    @classmethod
    def from_cells(
        cls,
        cells: Cells,
        seen: csr_array,
        environment: Environment,
        radius_m: float,
        *,
        weights: ArrayLike | None = None,
        containing: ArrayLike | None = None,
    ) -> PlacementGraph:
        """A placement for each cell that a robot can stand in.

        Args:
            cells: the cells of ``environment``.
            seen: their mutual visibility, (number of cells)² bool.
            environment: the map as drawn.
            radius_m: the radius of the robots, metres.
            weights: the weights of the links between all cells, e.g. from
                :func:`~planning.placements.edge_weights.virtual_weights`. None: the normalised ones.
            containing: (2,) metres: a point of the free space's component that holds the robots. None: the largest
                component.

        Raises:
            NothingLeft: there is no room for such a robot.
            NoPlacement: there is room, but no cell reaches into it.
            InvalidWeights: the weights are no symmetric matrix, or have the wrong size.

        Complexity: O(N²) besides the inflation.
        """
        free = environment.inflated(radius_m, containing=containing)
        return cls.from_free_cells(cells, seen, environment, free, radius_m, weights)

    @classmethod
    def from_free_cells(
        cls,
        cells: Cells,
        seen: csr_array,
        environment: Environment,
        free: Environment,
        radius_m: float,
        weights: ArrayLike | None = None,
    ) -> PlacementGraph:
        """As :meth:`from_cells`, for a caller that already has ``free``, the space of the robots' centres."""
        positions = reachable_positions(cells, free)
        kept = np.flatnonzero(~np.isnan(positions[:, 0]))
        if len(kept) == 0:
            raise NoPlacement(f"a robot of radius {radius_m:g} m can stand in no cell of the map {environment.name!r}")
        between = virtual_weights(cells, seen) if weights is None else _checked_between(weights, len(cells))
        among = np.ascontiguousarray(between[np.ix_(kept, kept)])
        return cls(
            kind="cells",
            environment=environment,
            radius_m=radius_m,
            free=free,
            positions=positions[kept],
            visible=np.isfinite(among),
            weights=among,
            cells=kept,
            sight=CellSight(cells, between, kept),
        )

    @classmethod
    def from_points(
        cls,
        environment: Environment,
        radius_m: float,
        spacing_m: float | None = None,
        *,
        containing: ArrayLike | None = None,
    ) -> PlacementGraph:
        """Placements at the corners of the free space and on a hexagonal grid, with exact visibility.

        Args:
            environment: the map as drawn.
            radius_m: the radius of the robots, metres.
            spacing_m: the spacing of the grid, metres. None: chosen to give about
                :data:`~planning.placements.placement_points.NUMBER` points.
            containing: as in :meth:`from_cells`.

        Raises:
            NothingLeft: there is no room for such a robot.
            UnfitSpacing: the spacing is not positive and finite, or makes too many points.

        Complexity: O(N² s) for the s triangles that a line of sight passes.
        """
        return cls.from_free_points(
            environment, environment.inflated(radius_m, containing=containing), radius_m, spacing_m
        )

    @classmethod
    def from_free_points(
        cls, environment: Environment, free: Environment, radius_m: float, spacing_m: float | None = None
    ) -> PlacementGraph:
        """As :meth:`from_points`, for a caller that already has ``free``, the space of the robots' centres."""
        points, visible = choose_points(
            environment, free, choose_spacing(environment, free) if spacing_m is None else spacing_m
        )
        return cls.at_points(environment, free, radius_m, points, visible)

    @classmethod
    def at_points(
        cls, environment: Environment, free: Environment, radius_m: float, points: Floats, visible: Bools
    ) -> PlacementGraph:
        """The placements at some points (N, 2) of ``free``, metres, given which of them see each other, (N, N)."""
        rows, columns = np.nonzero(visible)
        distances = np.hypot(*(points.take(rows, 0) - points.take(columns, 0)).T)
        # A single placement has no link that could set the scale.
        sight = PointSight(environment, free, points, float(distances.max()) or 1.0)
        weights = np.full(visible.shape, np.inf)
        weights[rows, columns] = sight.weigh(distances)
        np.fill_diagonal(weights, 0.0)
        return cls(
            kind="points",
            environment=environment,
            radius_m=radius_m,
            free=free,
            positions=points,
            visible=visible,
            weights=weights,
            cells=np.full(len(points), -1),
            sight=sight,
        )

    def relinked(self, sight: PlacementSight, weights: Floats) -> PlacementGraph:
        """Return the same placements with other links, (N, N). Both graphs share one table of shortest paths."""
        return replace(
            self, sight=sight, weights=weights, visible=np.isfinite(weights), known_table=lambda: self._table
        )

    @property
    def outlines(self) -> tuple[Floats, ...]:
        """All cells of the map, also those without a placement, each (m, 2) float, metres; empty for points."""
        return self.sight.outlines

    @cached_property
    def geodesics(self) -> GeodesicMap:
        """Shortest paths of the robots' centres."""
        return GeodesicMap(self.free) if self.known_table is None else self._table.geodesics

    @cached_property
    def _table(self) -> GeodesicTable:
        return GeodesicTable(self.geodesics, self.positions) if self.known_table is None else self.known_table()

    @property
    def distances(self) -> Floats:
        """(N, N) float, metres: the length of a robot's shortest path between each two placements.

        Complexity: O(N² s), on first use.
        """
        return self._table.between

    def distances_from(self, point: ArrayLike) -> Floats:
        """The length of a robot's shortest path from a point (2,) to each placement: (N,) float. Metres, map frame.

        Raises:
            NotInFreeSpace: no robot can stand at the point.

        Complexity: O(N s).
        """
        return self._table.lengths(point)

    def link_weights(self, point: ArrayLike) -> Floats:
        """The weight of the link from a point (2,), metres, map frame, to each placement: (N,) float, inf for none.

        For cells, the link exists if the point's cell and the placement's cell are mutually visible; it costs 0 within
        the placement's own cell.

        Complexity: O(1) for cells, O(N s) for points.
        """
        return self.sight.weights(np.array(point, dtype=np.float64).reshape(2))

    def sees(self, point: ArrayLike) -> Bools:
        """Which placements have a link to a point (2,), metres, map frame: (N,) bool. See :meth:`link_weights`."""
        return np.isfinite(self.link_weights(point))

    def first_to_see(self, points: ArrayLike, order: ArrayLike) -> Ints:
        """For each of ``points`` (m, 2), metres, the first placement in this order (k,) that sees it, or -1: (m,) int.

        O(m k) for cells, O(m k s) at worst for points.
        """
        places = np.array(points, dtype=np.float64, order="C").reshape(-1, 2)
        return self.sight.first_to_see(places, np.array(order, dtype=np.int64))

    def sees_all(self, points: ArrayLike) -> Bools:
        """Which placements see every one of ``points`` (m, 2), metres: (N,) bool. As :meth:`link_weights`."""
        return self.sight.sees_all(np.array(points, dtype=np.float64, order="C").reshape(-1, 2))

    def direct_weights(self, p: ArrayLike, points: ArrayLike) -> Floats:
        """Weights of the links between p (2,) and points (m, 2), metres, without a relay: (m,) float, inf for none."""
        return self.sight.direct(
            np.array(p, dtype=np.float64).reshape(2), np.array(points, dtype=np.float64, order="C").reshape(-1, 2)
        )

    def relays_from(self, point: ArrayLike, among: Bools | bool = True) -> Ints:
        """The fewest relays of a chain that starts at a point (2,), metres, and ends at each placement: (N,) int.

        1 if the placement sees the point; :data:`NO_CHAIN` if no chain reaches it. O(N²), breadth first.
        Relays stand only at the placements ``among`` (N,).
        """
        visible = self.visible if among is True else self.visible & np.outer(among, among)
        links = count_links(visible, self.sees(point) & among)
        return np.where(links < 0, NO_CHAIN, links + 1)

    def relays_to(
        self, start: ArrayLike, points: ArrayLike, over: PlacementGraph | None = None, among: Bools | bool = True
    ) -> Ints:
        """The fewest relays between a start (2,) and each of ``points`` (m, 2), metres: (m,) int; or NO_CHAIN.

        With ``over``, a graph of the same placements, all links but the last are taken from that graph.
        Relays stand only at the placements ``among`` (N,).
        """
        relays = (self if over is None else over).relays_from(start, among)
        fewest_first = np.argsort(relays, kind="stable")
        last = self.first_to_see(points, fewest_first[relays[fewest_first] != NO_CHAIN])
        needed = np.where(last >= 0, relays[last], NO_CHAIN)
        needed[np.isfinite(self.direct_weights(start, points))] = 0
        return needed

    @property
    def probes(self) -> Floats:
        """Sample of the places where an agent can be, to test coverage: (m, 2) float, metres.

        Cells: the centroid of each, which represents all of its points. Points: the placements and the vertices of
        ``free``, which include the corners that are hardest to see.
        """
        return self.sight.probes


def _checked_between(weights: ArrayLike, number: int) -> Floats:
    """Weights of the links between cells, 0 on the diagonal."""
    between = checked_weights(weights).copy()
    if len(between) != number:
        raise InvalidWeights(
            f"weights are for {len(between)} cells, but the map has {number}: give one row for each cell"
        )
    np.fill_diagonal(between, 0.0)
    return between
