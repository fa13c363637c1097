"""The part of the feasible set that a guess should start from where the floor is only partly explored.

The feasible set relies on no scanned wall, so without a plan it is a long arc. Most of that lies behind walls.
"""

from __future__ import annotations

from dataclasses import replace
from typing import Final

import shapely

from agents.sensing.latest_ranges import LatestRanges
from agents.sensing.target_set import TargetSet, describe
from planning.environment import Environment
from planning.environment.visible_region import visible_region

BESIDE_M: Final = 0.3
"""The person may have come so far out of the sight of a peer that has just ranged them."""

RECENT_S: Final = 0.3
EYES: Final = 2
"""Only so many of the nearest peers count that have ranged within this time."""


def explored_part(target: TargetSet, region: shapely.Geometry, floor: Environment, heard: LatestRanges) -> TargetSet:
    """A feasible set less what is unexplored or hidden from the ranging peers, as far as anything is left.

    Args:
        target: the set.
        region: its shape; metres, map frame.
        floor: what is known to be free, and what is guessed behind its frontier.
        heard: the latest ranges.
    """
    recent = {one.peer: one for one in heard.ranges if heard.prove_sight and one.time_s > target.time_s - RECENT_S}
    eyes = [one.anchor for one in sorted(recent.values(), key=lambda one: one.range_m)[:EYES]]
    views = (visible_region(floor, eye).buffer(BESIDE_M, 1) for eye in eyes if floor.contains([eye])[0])
    for shape in (floor.polygon, *views):
        if (part := shapely.intersection(region, shape)).area > 0.0:
            region = part
    return replace(describe(region), time_s=target.time_s, newest_s=target.newest_s)
