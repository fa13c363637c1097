"""Builds the walls, zones, paths, link models and doors by which a robot steers, from one revision of the map."""

from __future__ import annotations

from dataclasses import replace
from typing import Final

import numpy as np

from agents.core.briefing import Team
from agents.core.radio import Radio
from agents.robot.steering.snapshot import SteeredFloor
from planning.arrays import Floats
from planning.guard.scene import SpeedZone
from planning.mapping.raster import edges_of
from planning.paths.corner_paths import list_corners
from planning.paths.geodesic import GeodesicMap
from planning.world.doorways import find_doors
from planning.world.world import World

LINK_SPARE_M: Final = 0.1
"""Distance that a link's line of sight should keep from walls. A link that grazes a corner breaks as soon as either
robot changes its motion."""


def steered_floor(team: Team, radio: Radio, world: World, routes: GeodesicMap, *, climbs: bool = True) -> SteeredFloor:
    """The floor for one robot. ``routes`` has the shortest paths of its centre. This takes some milliseconds."""
    passable = (world.passable or world.free) if climbs else world.on_wheels

    spare_m = min(LINK_SPARE_M, 0.6 * team.envelope.clear_radius_m)
    links, mate_links = (radio.planned_links(world.sight(m)).strained for m in (spare_m, min(spare_m, radio.margin_m)))
    person_links = replace(links if team.all_announce else links.in_sight.without_routers, sight=world.likely)

    # Compute the cached tables now, and not at their first use.
    _ = links.tables, mate_links.tables, person_links.tables, routes.paths, world.possible.triangles

    zones = world.zones
    borders = {limit_m_s: edges_of(shape) for limit_m_s, shape in zones.slow.items()}
    return SteeredFloor(
        walls=_as_capsules(passable.walls, 0.0),
        routes=routes,
        team_links=links,
        mate_links=mate_links,
        person_links=person_links,
        possible=world.possible,
        corners=list_corners(world.possible),
        doors=find_doors(world.likely),
        person_m=team.person_radius_m,
        passable=passable,
        keep_out=None if zones.keep_out.is_empty else zones.keep_out,
        barriers=_as_capsules(world.barriers, zones.unsure_m),
        speed_zones=tuple(SpeedZone(_as_capsules(edges, zones.unsure_m), limit) for limit, edges in borders.items()),
    )


def _as_capsules(segments: Floats, radius_m: float) -> Floats:
    """Capsules (s, 5) of one radius around segments (s, 2, 2)."""
    return np.column_stack([segments.reshape(-1, 4), np.full(len(segments), radius_m)])
