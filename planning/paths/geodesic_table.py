"""Geodesic lengths to fixed places: from a robot to all placements, and between all placements.

The *legs* of a place are its visible tangent segments to reflex vertices. They are computed once. After that, a
shortest path to the place is straight, or leads through one of a few legs. So a row costs one search from its
start and N lines of sight.
"""

from __future__ import annotations

import math
from functools import cached_property

import numpy as np
from numpy.typing import ArrayLike

from planning.arrays import Floats
from planning.environment.line_of_sight import segments_are_visible
from planning.environment.places_in_view import SortedPlaces, may_see, sort_places
from planning.environment.triangulation import point_is_free
from planning.paths.corner_paths import search_from
from planning.paths.geodesic import GeodesicMap, finish, reach_corners
from planning.paths.legs import Legs, find_all_legs
from planning.paths.onward_table import OnwardTable, measure_bent


class GeodesicTable:
    """Lengths of shortest paths to N places.

    Args:
        geodesics: the shortest paths in the space where the robot's centre may be.
        places: (N, 2) float, metres, map frame.
        legs: :attr:`legs` of another table of the same places in the same space, if known.

    Raises:
        NotInFreeSpace: a place is no point of that space.

    Complexity: O(N s) for the s triangles that a place sees; O(N t) memory for t legs per place.
    """

    def __init__(self, geodesics: GeodesicMap, places: ArrayLike, legs: Legs | None = None) -> None:
        self.places: Floats = np.array(places, dtype=np.float64, order="C").reshape(-1, 2)
        self.geodesics = geodesics
        if legs is None:
            geodesics.check_free(self.places)
            legs = find_all_legs(self.places, *geodesics.paths[:2], geodesics.environment.triangles)
        self.legs: Legs = legs
        """The legs of all places."""
        self._sorted: SortedPlaces = sort_places(self.places, geodesics.environment.triangles)

    def lengths(self, p: ArrayLike, within_m: float = math.inf) -> Floats:
        """Lengths of the shortest paths from p (2,), metres, to each place: (N,) float.

        Lengths above ``within_m`` may come out too great, but never below it. O(e log e + v s + N t) for e tangent
        segments of the map within that length and v places in view.

        Raises:
            NotInFreeSpace: p is no point of the space.
        """
        start = np.array(p, dtype=np.float64, order="C").reshape(1, 2)
        x, y = start[0].tolist()
        triangles = self.geodesics.environment.triangles
        if not point_is_free(x, y, triangles):
            self.geodesics.check_free(start)
        reached = reach_corners(x, y, triangles, self.geodesics.paths, within_m)
        in_view = may_see(x, y, self._sorted, triangles)
        found: Floats = finish(x, y, self.places, in_view, *self.legs, reached, triangles)
        return found

    @cached_property
    def onward(self) -> OnwardTable:
        """The lengths from the map's corners to the places, in the form that kernels read and fill."""
        corners = len(self.geodesics.corners)
        return self.places, *self.legs, np.empty((corners, len(self.places))), np.zeros(corners, dtype=np.bool_)

    def lengths_again(self, p: Floats) -> Floats:
        """Return :meth:`lengths` up to rounding, for a free point. This is far cheaper near earlier query points.

        O(l N) for the l legs of the point, and one search from each corner that is new.
        """
        x, y = p.tolist()
        triangles = self.geodesics.environment.triangles
        lengths: Floats = measure_bent(x, y, self.onward, triangles, self.geodesics.paths)
        near = np.flatnonzero(may_see(x, y, self._sorted, triangles))
        seen = near[segments_are_visible(np.array([(x, y)]), self.places[near], triangles)]
        lengths[seen] = np.hypot(*(self.places[seen] - p).T)
        return lengths

    @cached_property
    def between(self) -> Floats:
        """Lengths of the shortest paths between all places: (N, N) float, metres, symmetric.

        O(N e log e + N² (s + t)).
        """
        n = len(self.places)
        starts, bends, legs = self.legs
        triangles = self.geodesics.environment.triangles
        segments = self.geodesics.paths[5:8]
        reached = np.empty(len(self.geodesics.corners))
        before = np.empty(len(reached), dtype=np.int32)
        table = np.zeros((n, n))

        for i, (x, y) in enumerate(self.places.tolist()):
            own = slice(starts[i], starts[i + 1])
            search_from(bends[own], legs[own], reached, before, *segments, math.inf)
            in_view = may_see(x, y, self._sorted, triangles)[i + 1 :]
            row = finish(x, y, self.places[i + 1 :], in_view, starts[i + 1 :], bends, legs, reached, triangles)
            table[i, i + 1 :] = table[i + 1 :, i] = row
        table.flags.writeable = False
        return table
