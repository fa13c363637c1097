"""Divides a corrected map into floor, walls and unexplored space, for pictures and map files."""

from __future__ import annotations

from collections.abc import Collection
from functools import cached_property
from typing import Final

import numpy as np
import shapely

from agents.belief.map_areas import corrected_floor, shapes_of
from planning.environment import Environment
from planning.world.corrected_floor import SEAM_M
from protocol.messages import MapArea

SEEN_WALL_M: Final = 0.1
"""A scanner sees only the face of a wall. The wall is assumed to be this thick."""

UNEXPLORED_DEPTH_M: Final = 1.0
"""Discovered floor may end inside a wall of the plan, where no scanner has seen a wall. A strip of this depth beyond
that end counts as unexplored."""


class ShownFloor:
    """The shapes of a plan with its corrections, in metres in the map frame. Each is computed at its first use.

    Args:
        plan: the map that the team was given.
        areas: the corrections of one revision of the map.
    """

    def __init__(self, plan: Environment, areas: Collection[MapArea] = ()) -> None:
        self.plan = plan
        self.areas = areas
        self.corrected = corrected_floor(plan, areas)
        self._possible = (plan.unwalled or plan).polygon

    def of_kinds(self, *kinds: str) -> shapely.Geometry:
        """The union of the areas of the given kinds."""
        return shapely.union_all(shapes_of(self.areas, kinds))

    @cached_property
    def unexplored(self) -> shapely.Geometry:
        """The space that is known neither as floor nor as wall. It may reach hundreds of metres beyond the floor."""
        frontier = np.asarray(shapely.linestrings(self.corrected.frontier))
        is_opened = shapely.dwithin(self.of_kinds("opened"), shapely.centroid(frontier), SEAM_M)  # cut out of a wall
        in_walls = frontier[~shapely.intersects(self._possible, shapely.centroid(frontier)) & ~is_opened]

        space: shapely.Geometry = self._possible
        if len(in_walls):
            beyond = _widened(shapely.MultiLineString(in_walls.tolist()), UNEXPLORED_DEPTH_M)
            space = shapely.union(space, shapely.difference(beyond, _widened(space, SEEN_WALL_M)))
        if len(self.corrected.seen_walls):
            walls = shapely.line_merge(shapely.MultiLineString(self.corrected.seen_walls.tolist()))
            space = shapely.difference(space, _widened(walls, SEEN_WALL_M))
        return shapely.difference(space, self.corrected.ground)

    @cached_property
    def walls(self) -> shapely.Geometry:
        """The lines at which the floor ends and no unexplored space begins, without the discovered obstacles."""
        border: shapely.Geometry = shapely.boundary(self.corrected.ground)
        if shapely.is_empty(self.unexplored):
            return border
        return shapely.line_merge(shapely.difference(border, _widened(self.unexplored, SEAM_M)))

    @cached_property
    def gained(self) -> shapely.Geometry:
        """The floor that scanners have seen where the plan has a wall."""
        return shapely.difference(self.of_kinds("floor"), self._possible)


def _widened(shape: shapely.Geometry, by_m: float) -> shapely.Geometry:
    return shapely.buffer(shape, by_m, cap_style="square", join_style="mitre", mitre_limit=1.5)
