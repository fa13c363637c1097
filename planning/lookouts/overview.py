"""The parts of the *ground*, the floor on which the agent can be, that the base station and each placement see."""

from __future__ import annotations

import numpy as np
import shapely

from planning.arrays import Bools, Floats, Ints
from planning.environment.visible_region import visible_region
from planning.lookouts.relay_bound import is_strip
from planning.placements.placement_graph import PlacementGraph


class Overview:
    """The visible regions of n placements and of the base station.

    The agent is as wide as a robot, so the ground is where the robots' centres can be.

    Args:
        graph: placements on points.
        base: (2,) metres, map frame: the base station.

    Complexity: O(n² s) for the s triangles that a line of sight passes.
    """

    def __init__(self, graph: PlacementGraph, base: tuple[float, float]) -> None:
        self.environment = graph.environment
        self.ground = graph.free
        self.geodesics = graph.geodesics

        self.places: Floats = graph.positions
        """(n, 2) metres: the positions of the placements."""
        self.distances: Floats = graph.distances
        """(n, n) metres: the lengths of the shortest paths between places."""
        self.visible: Bools = graph.visible
        """(n, n): which places see each other."""
        self.from_base: Bools = graph.sees(base)
        """(n,): which places the base station sees."""
        self.near: Bools = np.hypot(*(self.places[:, None] - self.places).transpose(2, 0, 1)) < 2.0 * graph.radius_m
        """(n, n): where two robots would touch."""
        self.spread = _keep_apart(self.near)
        """(n,): marks a subset of the places that are far enough apart for a robot to stand at each."""

        self.regions = [visible_region(self.environment, (x, y)) for x, y in self.places.tolist()]
        """The visible region of each place."""
        self.base = base
        self.base_region = visible_region(self.environment, base)

        self.witnesses: Bools = np.empty((len(graph), 0), np.bool_)
        """(n, w): which places see each of w *witnesses*. These are sample points of the ground that the base station
        does not see."""
        self.add_witnesses(graph.probes)

    def add_witnesses(self, points: Floats) -> None:
        """Let further points (m, 2), metres, stand for the ground, unless the base station sees them."""
        hidden = points[~np.atleast_1d(self.environment.line_of_sight(np.array(self.base), points))]
        if len(hidden):
            seen = [self.environment.line_of_sight(place, hidden) for place in self.places]
            self.witnesses = np.hstack([self.witnesses, np.array(seen, np.bool_)])

    def find_unseen(self, lookouts: Ints) -> Floats:
        """A point (m, 2), metres, in each piece of ground that neither the base station nor these places see.

        Exact up to rounding and strips (:data:`~planning.lookouts.relay_bound.STRIP_M`).
        """
        seen = shapely.union_all([self.base_region, *(self.regions[place] for place in lookouts)])
        pieces = shapely.get_parts(shapely.difference(self.ground.polygon, seen))
        points = [shapely.point_on_surface(piece) for piece in pieces if not is_strip(piece)]
        return shapely.get_coordinates(points).reshape(-1, 2)


def _keep_apart(near: Bools) -> Bools:
    """Leave out places that are too near to an earlier one. O(n²)."""
    kept = np.zeros(len(near), np.bool_)
    for place in range(len(near)):
        kept[place] = not np.any(near[place] & kept)
    return kept
