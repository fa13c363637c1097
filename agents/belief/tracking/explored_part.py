"""Cuts the feasible set down to its likely part on a floor that is only partly explored.

Scanned walls are not used to cut the feasible set. So without a floor plan, the set is a long arc that lies mostly
behind walls. The tracker starts from the explored part instead.
"""

from __future__ import annotations

from dataclasses import replace
from typing import Final

import shapely

from agents.belief.locating.latest_ranges import LatestRanges
from agents.belief.locating.target_set import TargetSet, describe
from planning.environment import Environment
from planning.environment.visible_region import visible_region

BESIDE_M: Final = 0.3
"""Distance by which the person may have left the sight of a peer that has just ranged them."""

RECENT_S: Final = 0.3
"""Greatest age of a range that shows that the person is in a peer's sight."""

MOST_PEERS: Final = 2
"""The set is intersected with the views of at most this number of ranging peers, the nearest first."""


def explored_part(target: TargetSet, region: shapely.Geometry, floor: Environment, heard: LatestRanges) -> TargetSet:
    """The feasible set without the parts that are unexplored, or hidden from the ranging peers.

    A cut that would leave nothing is skipped.

    Args:
        target: the feasible set.
        region: the shape of that set; metres, map frame.
        floor: the space that is known to be free, and the space that is guessed behind its frontier.
        heard: the latest ranges.
    """
    recent = {one.peer: one for one in heard.ranges if heard.prove_sight and one.time_s > target.time_s - RECENT_S}
    eyes = [one.anchor for one in sorted(recent.values(), key=lambda one: one.range_m)[:MOST_PEERS]]
    views = (visible_region(floor, eye).buffer(BESIDE_M, 1) for eye in eyes if floor.contains([eye])[0])

    for shape in (floor.polygon, *views):
        if (part := shapely.intersection(region, shape)).area > 0.0:
            region = part
    return replace(describe(region), time_s=target.time_s, newest_s=target.newest_s)
