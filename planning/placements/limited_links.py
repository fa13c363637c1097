"""Applies a link model to a graph of placements: drops links that are too long or dead, or uses links by radio."""

from __future__ import annotations

from dataclasses import dataclass
from functools import lru_cache

import numpy as np

from planning.arrays import Bools, Floats, Ints
from planning.links.link_model import LinkModel
from planning.placements.placement_graph import PlacementGraph
from planning.placements.placement_sight import PlacementSight, PointSight


@dataclass(frozen=True, eq=False)
class CarryingSight:
    """The links of N placements by sight, without those that are too long or dead. L is the number of dead links."""

    sight: PlacementSight
    positions: Floats
    """(N, 2) float, metres: the positions of the placements."""
    links: LinkModel

    def weights(self, point: Floats) -> Floats:
        """The weights by sight, and inf for links that carry nothing. O(L N) more."""
        return np.where(self.links.carries(point, self.positions), self.sight.weights(point), np.inf)

    def sees_all(self, points: Floats) -> Bools:
        """Which placements are linked with all of the points. O(L m N) more."""
        seen: Bools = self.sight.sees_all(points) & self.links.carries(points[:, None], self.positions).all(axis=0)
        return seen

    def first_to_see(self, points: Floats, order: Ints) -> Ints:
        """The first linked placement for each point.

        This adds O(L m), and N lines of sight for each point whose first link by sight is too long or dead.
        """
        found = self.sight.first_to_see(points, order)
        gone = ~self.links.carries(points, self.positions[found])
        for row in np.flatnonzero(gone & (found >= 0)):
            linked = order[np.isfinite(self.weights(points[row])[order])]
            found[row] = linked[0] if len(linked) else -1
        return found

    def direct(self, p: Floats, points: Floats) -> Floats:
        """The direct weights by sight, and inf for links that carry nothing. O(L m) more."""
        return np.where(self.links.carries(p, points), self.sight.direct(p, points), np.inf)

    @property
    def probes(self) -> Floats:
        """The same sample of positions as with links by sight."""
        return self.sight.probes

    @property
    def outlines(self) -> tuple[Floats, ...]:
        """The same outlines of cells as with links by sight."""
        return self.sight.outlines


@dataclass(frozen=True, eq=False)
class HeardPlacements:
    """Links by radio of N placements on points. Each has the weight of a line of sight of the same length."""

    sight: PointSight
    links: LinkModel

    def weights(self, point: Floats) -> Floats:
        """The weights of the radio links from a point to the placements. O(N) links."""
        return self.direct(point, self.sight.positions)

    def sees_all(self, points: Floats) -> Bools:
        """Which placements are linked with all of the points. O(m N) links."""
        return np.asarray(self.links.between(points, self.sight.positions).all(axis=0))

    def first_to_see(self, points: Floats, order: Ints) -> Ints:
        """The first linked placement for each point. O(m k) links at worst; most points link to an early one."""
        found = np.full(len(points), -1)
        for placement in order.tolist():
            if not len(rows := np.flatnonzero(found < 0)):
                break
            found[rows[self.links.between(self.sight.positions[placement], points[rows])[0]]] = placement
        return found

    def direct(self, p: Floats, points: Floats) -> Floats:
        """The weights of the radio links from p to the points. O(m) links."""
        return np.where(self.links.between(p, points)[0], self.sight.weigh(self.links.lengths_m(p, points)), np.inf)

    @property
    def probes(self) -> Floats:
        """The same sample of positions as with links by sight."""
        return self.sight.probes

    @property
    def outlines(self) -> tuple[Floats, ...]:
        """An empty tuple, because points have no outlines."""
        return ()


def limit_links(graph: PlacementGraph, links: LinkModel) -> PlacementGraph:
    """Return the placements with only the direct links that carry messages; routers are not added. O(L N²).

    Raises:
        ValueError: the links are by radio, and the placements are cells.
    """
    if not links.is_limited:
        return graph
    if links.radio is not None or links.sight.building is not None:
        return _link_anew(graph, links)
    kept = links.restrict(graph.visible, graph.positions, graph.positions)
    np.fill_diagonal(kept, True)
    return graph.relinked(CarryingSight(graph.sight, graph.positions, links), np.where(kept, graph.weights, np.inf))


def link_positions(links: LinkModel, positions: Floats) -> Bools:
    """Return the direct links (N, N) among positions (N, 2), metres. Read only.

    The latest result is kept, because the roadmaps of several teams of one kind have the same placements.
    """
    return _link_positions(links, positions.tobytes())


@lru_cache(maxsize=1)
def _link_positions(links: LinkModel, coordinates: bytes) -> Bools:
    linked = links.matrix(np.frombuffer(coordinates))
    linked.flags.writeable = False
    return linked


def _link_anew(graph: PlacementGraph, links: LinkModel) -> PlacementGraph:
    sight = graph.sight.sight if isinstance(graph.sight, HeardPlacements) else graph.sight
    if not isinstance(sight, PointSight):
        raise ValueError("links by radio join points, and these placements are cells: use points")
    linked = link_positions(links, graph.positions)
    rows, columns = np.nonzero(linked)
    weights = np.full(linked.shape, np.inf)
    weights[linked] = sight.weigh(links.lengths_m(graph.positions.take(rows, 0), graph.positions.take(columns, 0)))
    np.fill_diagonal(weights, 0.0)
    return graph.relinked(HeardPlacements(sight, links), weights)
