"""Builds the world for planners from a corrected floor. All shapes are metres in the map frame."""

from __future__ import annotations

from typing import Final

import shapely

from planning.arrays import Floats
from planning.environment import Environment
from planning.world.corrected_floor import SEAM_M, CorrectedFloor, floor_like
from planning.world.world import World

GUESSED_M: Final = 3.0
"""Distance for which the floor is guessed to go on behind its frontier."""

WALL_THICK_M: Final = 0.2
"""Assumed thickness of a wall. No floor is guessed within this distance behind a wall or an obstacle."""


def corrected_world(
    floor: CorrectedFloor, anchor: tuple[float, float], revision: tuple[int, int], possible: Environment
) -> World:
    """The part of a floor that holds the anchor, for planning. ``possible`` is all that is not known to be wall.

    Raises:
        InvalidEnvironment: no floor is left at the anchor.
    """
    free = floor_like(floor.plan, floor.floor, anchor, possible)
    passable = None if floor.drivable is floor.floor else floor_like(floor.plan, floor.drivable, anchor)
    is_own = shapely.dwithin(free.polygon, shapely.points(floor.frontier.mean(axis=1)), SEAM_M)
    frontier = floor.frontier[is_own]
    guessed = _guess(free, frontier, anchor) if len(frontier) else None
    return World(free, anchor, revision, passable, frontier, guessed, floor.added, floor)


def _guess(free: Environment, frontier: Floats, anchor: tuple[float, float]) -> Environment:
    """The known floor plus the guessed floor behind its frontier. They meet only there, so that no wall opens."""
    lines = shapely.simplify(shapely.line_merge(shapely.MultiLineString(list(frontier))), WALL_THICK_M)
    behind, sill = (
        shapely.buffer(lines, depth_m, cap_style="flat", join_style="bevel")
        for depth_m in (GUESSED_M, 2.0 * WALL_THICK_M)
    )
    beyond = shapely.difference(behind, shapely.buffer(free.polygon, WALL_THICK_M, join_style="mitre", mitre_limit=1.5))
    guessed = shapely.intersection(
        shapely.simplify(shapely.union(beyond, sill), WALL_THICK_M / 2.0), (free.unwalled or free).polygon
    )
    return floor_like(free, shapely.union(free.polygon, guessed), anchor)
