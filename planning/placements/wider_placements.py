"""Adapts the placements of a graph to robots that are wider than the graph's own robots.

Each placement keeps its number, so the tables of robots of several sizes have the same columns. A placement beside a
wall moves away from the wall. A placement behind a door that is too narrow counts as infinitely far away.
"""

from __future__ import annotations

from dataclasses import dataclass
from functools import cached_property
from typing import Final

import numpy as np
from numpy.typing import ArrayLike
from shapely.geometry.base import BaseGeometry

from planning.arrays import Bools, Floats, Ints
from planning.environment.building_floor import BuildingFloor
from planning.paths.geodesic import GeodesicMap
from planning.paths.geodesic_table import GeodesicTable
from planning.placements.placement_graph import PlacementGraph

FARTHEST: Final = 1.5
"""A placement moves by at most this many times the difference of the radii. Leaving a right-angled corner takes √2
times the difference."""

ALIKE: Final = 0.9
"""A moved placement replaces its original if it still sees this share of what the original sees."""


@dataclass(frozen=True, eq=False, repr=False, kw_only=True)
class WiderPlacements(PlacementGraph):
    """N placements, of which the wider robots reach some.

    ``visible``, ``weights`` and ``sight`` are those of the original placements, before any was moved.

    Attributes:
        reached: (r,) int: the placements whose positions are in ``free``.
        alike: (N,) bool: the reached placements that see about as much as their originals.
    """

    reached: Ints
    alike: Bools

    @cached_property
    def distances(self) -> Floats:
        """(N, N) float, metres: geodesics between placements; inf unless the robots reach both."""
        lengths_m = np.full((len(self), len(self)), np.inf)
        lengths_m[np.ix_(self.reached, self.reached)] = self._table.between
        return lengths_m

    def distances_from(self, point: ArrayLike) -> Floats:
        """Return the path lengths from a point to the placements; inf for those that the robots do not reach."""
        lengths_m = np.full(len(self), np.inf)
        lengths_m[self.reached] = self._table.lengths(point)
        return lengths_m


def widen(
    graph: PlacementGraph,
    more_m: float,
    containing: ArrayLike,
    lanes: BaseGeometry | None = None,
    wheels_m: float | None = None,
) -> WiderPlacements:
    """The placements on points for robots whose radius is greater by ``more_m``. Their space lies within the graph's.

    Args:
        graph: N placements on points.
        more_m: metres, at least 0.
        containing: (2,) metres, map frame: the robots are in the part of their space that is nearest to this point.
        lanes: additional space for the robots' centres in narrow doors.
        wheels_m: in a building, the clear radius of robots that cannot take stairs; None if the robots can.

    Raises:
        NothingLeft: there is no room for such a robot in sight of that point.

    Complexity: one inflation, and O(N) lines of sight for each placement that moves.
    """
    free = graph.free.inflated(more_m, graph.geodesics.nearest(containing), lanes=lanes)
    if isinstance(free, BuildingFloor) and wheels_m is not None:
        free = free.without_flights(wheels_m)
    geodesics = GeodesicMap(free)

    positions = graph.positions.copy()
    is_reached = np.array(geodesics.environment.contains(positions))
    alike = is_reached.copy()
    for row in np.flatnonzero(~is_reached).tolist():
        moved = geodesics.nearest(positions[row])
        if np.hypot(*(moved - positions[row])) <= FARTHEST * more_m and graph.free.line_of_sight(positions[row], moved):
            positions[row] = moved
            is_reached[row] = True
            alike[row] = graph.sees(moved)[graph.visible[row]].mean() >= ALIKE

    reached = np.flatnonzero(is_reached)
    return WiderPlacements(
        kind=graph.kind,
        environment=graph.environment,
        radius_m=graph.radius_m + more_m,
        free=geodesics.environment,
        positions=positions,
        visible=graph.visible,
        weights=graph.weights,
        cells=graph.cells,
        sight=graph.sight,
        known_table=lambda: GeodesicTable(geodesics, positions[reached]),
        reached=reached,
        alike=alike,
    )
