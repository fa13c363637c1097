"""A graph of placements without the lines of sight that a link model refuses: those that are too long, or dead."""

from __future__ import annotations

from dataclasses import dataclass

import numpy as np

from planning.arrays import Bools, Floats, Ints
from planning.links.link_model import LinkModel
from planning.placements.placement_graph import PlacementGraph
from planning.placements.placement_sight import PlacementSight


@dataclass(frozen=True, eq=False)
class CarryingSight:
    """Links of N placements without those that carry nothing. L is the number of dead links."""

    sight: PlacementSight
    positions: Floats
    """(N, 2) float, metres: of the placements."""
    links: LinkModel

    def weights(self, point: Floats) -> Floats:
        """As by sight, and inf for links that carry nothing. O(L N) more."""
        return np.where(self.links.carries(point, self.positions), self.sight.weights(point), np.inf)

    def sees_all(self, points: Floats) -> Bools:
        """Which placements are linked with all of the points. O(L m N) more."""
        seen: Bools = self.sight.sees_all(points) & self.links.carries(points[:, None], self.positions).all(axis=0)
        return seen

    def first_to_see(self, points: Floats, order: Ints) -> Ints:
        """The first that is linked. O(L m) more, and N lines of sight for each point whose first link is refused."""
        found = self.sight.first_to_see(points, order)
        gone = ~self.links.carries(points, self.positions[found])
        for row in np.flatnonzero(gone & (found >= 0)):
            linked = order[np.isfinite(self.weights(points[row])[order])]
            found[row] = linked[0] if len(linked) else -1
        return found

    def direct(self, p: Floats, points: Floats) -> Floats:
        """As by sight, and inf for links that carry nothing. O(L m) more."""
        return np.where(self.links.carries(p, points), self.sight.direct(p, points), np.inf)

    @property
    def probes(self) -> Floats:
        """As by sight."""
        return self.sight.probes

    @property
    def outlines(self) -> tuple[Floats, ...]:
        """As by sight."""
        return self.sight.outlines


def limit_links(graph: PlacementGraph, links: LinkModel) -> PlacementGraph:
    """The same placements with only those direct links that carry messages; routers are not added. O(L N²)."""
    if not links.is_limited:
        return graph
    kept = links.restrict(graph.visible, graph.positions, graph.positions)
    np.fill_diagonal(kept, True)
    return graph.relinked(CarryingSight(graph.sight, graph.positions, links), np.where(kept, graph.weights, np.inf))
