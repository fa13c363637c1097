"""Lets a robot count on the teammate that waits to take its place in the chain.

In a narrow corridor, a relay at a corner and its *successor* would wait for each other. The relay stays until the
successor's intention reaches the corner, and the successor's intention ends behind the relay that stays. So the relay
assumes that its successor moves up as soon as there is room. It then drives on no faster than the link allows, because
the assumed motion always begins where the successor really is. A successor whose guard slows it is assumed to crawl,
whatever it intends. Positions are metres in the map frame.
"""

from __future__ import annotations

import math
from typing import Final

import numpy as np

from agents.robot.perception.body import SteeredBody
from agents.robot.steering.snapshot import Snapshot, Teammate
from planning.arrays import Floats
from planning.guard.limits import UNSEEN_M_S
from planning.paths.polyline import distance, length, walk
from planning.steering.rollouts import MOMENT_S, MOMENTS

BEHIND_M: Final = 1.0
"""A successor is so near that the gap between the two reserved areas is less than this."""

PACE_SHARE: Final = 0.5
"""A successor is assumed to move up at this share of the robot's own top speed."""

_TIMES_S: Final = MOMENT_S * np.arange(1, MOMENTS + 1)


def expect_intention(mate: Teammate, snapshot: Snapshot, body: SteeredBody) -> Floats:
    """Where a teammate will be at the moments of a rollout, (MOMENTS, 2), if this robot makes room for it."""
    here = mate.position
    apart_m = math.dist(here, snapshot.position)
    needs_m = body.ground_m + mate.ground_m
    if mate.task is None or mate.task.escorts or apart_m > needs_m + BEHIND_M:
        return mate.intention

    path = snapshot.floor.find_path(here, mate.task.goal)
    wants_place = distance(path, [snapshot.position]) < min(needs_m, apart_m - 0.5 * needs_m)
    if not wants_place:
        return mate.intention
    if mate.is_slowed:
        return walk(path, np.minimum(UNSEEN_M_S * _TIMES_S, length(path)))

    ahead_m = np.minimum(PACE_SHARE * body.top_m_s * _TIMES_S, length(path))
    is_held_back = math.dist(here, mate.intention[-1]) < 0.5 * ahead_m[-1]
    return walk(path, ahead_m) if is_held_back else mate.intention
