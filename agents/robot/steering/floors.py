"""Builds the walls, paths, link models and doors by which a robot steers, from one revision of the map."""

from __future__ import annotations

from dataclasses import replace
from typing import Final

import numpy as np

from agents.core.briefing import Team
from agents.core.radio import Radio
from agents.robot.steering.snapshot import SteeredFloor
from planning.paths.corner_paths import list_corners
from planning.paths.geodesic import GeodesicMap
from planning.world.doorways import find_doors
from planning.world.world import World

LINK_SPARE_M: Final = 0.1
"""Distance that a link's line of sight should keep from walls. A link that grazes a corner breaks as soon as either
robot changes its motion."""


def steered_floor(team: Team, radio: Radio, world: World, routes: GeodesicMap, *, climbs: bool = True) -> SteeredFloor:
    """The floor for one robot. ``routes`` has the shortest paths of its centre. This takes some milliseconds."""
    walls = ((world.passable or world.free) if climbs else world.on_wheels).walls.reshape(-1, 4)

    spare_m = min(LINK_SPARE_M, 0.6 * team.envelope.clear_radius_m)
    links, mate_links = (radio.planned_links(world.sight(m)).strained for m in (spare_m, min(spare_m, radio.margin_m)))
    person_links = replace(links if team.all_announce else links.in_sight.without_routers, sight=world.likely)

    # Compute the cached tables now, and not at their first use.
    _ = links.tables, mate_links.tables, person_links.tables, routes.paths, world.possible.triangles

    capsules = np.column_stack([walls, np.zeros(len(walls))])
    corners = list_corners(world.possible)
    doors = find_doors(world.likely)
    person_m = team.person_radius_m
    return SteeredFloor(capsules, routes, links, mate_links, person_links, world.possible, corners, doors, person_m)
