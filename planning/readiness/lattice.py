"""Places so close together that a robot can go in nearly any direction, with all lines of sight and ways among them."""

from __future__ import annotations

import math
from functools import lru_cache
from typing import Final

import numpy as np

from planning.arrays import Bools, Float32s, Floats, Ints
from planning.environment.places_in_view import may_see, sort_places
from planning.paths.geodesic_table import GeodesicTable
from planning.placements.placement_graph import PlacementGraph
from planning.placements.placement_points import HEXAGON, with_grid

MOST: Final = 1500
"""Places of the grid, about. On larger floors they are farther apart."""

KEPT: Final = 64
"""Places whose distances are remembered: most robots stand from one plan to the next."""


class Lattice:
    """The placements of a graph, then a fine hexagonal grid between them: n places.

    Args:
        graph: placements on points.
        spacing_m: least distance between the places of the grid.

    Complexity: O(n² s) for the s triangles that a line of sight passes; 13 n² bytes.
    """

    def __init__(self, graph: PlacementGraph, spacing_m: float) -> None:
        self._graph = graph
        self.spacing_m = max(spacing_m, math.sqrt(graph.free.area / (HEXAGON * MOST)))
        self.places: Floats = with_grid(graph.positions, graph.free, self.spacing_m)
        """(n, 2) float, metres, map frame."""
        self._table = GeodesicTable(graph.geodesics, self.places)
        self._lengths = lru_cache(maxsize=KEPT)(self._table.lengths)
        self.between_m: Float32s = self._table.between.astype(np.float32)
        """(n, n): how far a robot has to drive from each place to each, metres."""
        self._visible = graph.environment.visibility_matrix(self.places)
        self._sorted = sort_places(self.places, graph.environment.triangles)

    def lengths(self, place: Floats) -> Floats:
        """How far a robot at a place (2,) has to drive to each of the lattice: (n,) float, metres.

        Raises:
            NotInFreeSpace: no robot can stand there.
        """
        return self._lengths(tuple(place.tolist())).copy()

    def sight(self, others: Floats, chosen: Ints) -> tuple[Floats, Bools]:
        """Any places (k, 2), metres, then some of the lattice (b,); and which see each other, (k + b, k + b)."""
        places, k = np.concatenate([others, self.places[chosen]]), len(others)
        visible = np.empty((len(places), len(places)), dtype=np.bool_)
        visible[k:, k:] = self._visible[chosen].take(chosen, axis=1)
        visible[:k, :k], sight = True, self._graph.environment
        visible[:k, k:] = [may_see(x, y, self._sorted, sight.triangles)[chosen] for x, y in others.tolist()]
        rows, columns = np.nonzero(visible[:k])
        visible[rows, columns] = sight.line_of_sight(others[rows], places[columns])
        visible[:, :k] = visible[:k].T
        return places, visible
