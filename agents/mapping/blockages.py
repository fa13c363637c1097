"""Corrects the map without scanners, from robots that were blocked and from links that deliver no packets."""

from __future__ import annotations

import math
from collections.abc import Iterable, Sequence
from typing import Final

import numpy as np
import shapely
from msgspec import structs

from agents.belief.map_areas import area_of, shape_of
from agents.core.briefing import RobotTraits
from agents.mapping.revising import MapNews
from planning.world.world import World
from protocol.messages import MapArea, Point

LASTS_S: Final = 120.0
"""Time after which a guessed obstacle is removed from the map, so that a robot may try again. A timeout is needed
because no sensor notices when the obstacle is gone."""

DEEP_M: Final = 0.2
WIDE_M: Final = 0.6
"""The guessed size of an obstacle that has blocked a robot: its depth along the robot's path, and its width."""

DOOR_M: Final = 2.2
"""In a passage up to this width, the obstacle is taken for a shut door, which fills the whole width."""


def blocked_area(robot: RobotTraits, world: World, position: Point, velocity: Point, now_s: float) -> MapArea | None:
    """Return the guessed obstacle that has stopped a robot with this velocity; None if the map explains the stop."""
    floor = (world.passable or world.free).polygon
    speed_m_s = math.hypot(*velocity)
    if speed_m_s == 0.0 or not floor.contains(shapely.Point(position).buffer(robot.radius_m + robot.pose_error_m)):
        return None

    ahead = np.array(velocity) / speed_m_s
    aside = np.array([-ahead[1], ahead[0]])
    # The robot has to remain near enough to free space to be planned for.
    middle = position + ahead * (robot.clear_radius_m - min(0.1, 0.5 * robot.radius_m) + 0.5 * DEEP_M)
    across = shapely.get_parts(
        shapely.intersection(shapely.LineString([middle - DOOR_M * aside, middle + DOOR_M * aside]), floor)
    )
    passage = next((part for part in across if part.dwithin(shapely.Point(middle), 1e-6)), None)
    if passage is None:
        return None

    if passage.length > DOOR_M:
        passage = shapely.LineString(
            [middle - 0.5 * (WIDE_M - DEEP_M) * aside, middle + 0.5 * (WIDE_M - DEEP_M) * aside]
        )
    return area_of("blocked", passage.buffer(0.5 * DEEP_M, cap_style="square"), now_s)


def age_blockages(areas: Iterable[MapArea], dead: Sequence[tuple[Point, Point]], now_s: float) -> MapNews:
    """Return the changes to the blockages. Expired ones are removed. One across a dead link now also stops sight."""
    guessed = [area for area in areas if area.since_s and area.kind in ("blocked", "obstacle")]
    over = [area for area in guessed if now_s > area.since_s + LASTS_S]
    opaque = [
        area
        for area in guessed
        if area.kind == "blocked"
        and area not in over
        and any(shape_of(area).intersects(shapely.LineString(ends)) for ends in dead)
    ]
    return MapNews(removed=(*over, *opaque), added=[structs.replace(area, kind="obstacle") for area in opaque])
