"""Says how far behind each blind corner a robot assumes a person whom it does not see.

The guard lets the robot approach a corner only so fast that it stops in time for a person who comes from that distance
at full speed, or at a crawl (:mod:`agents.robot.perception.hazards`). One rule gives the distance:

    The person is as near as the feasible set allows. The track's distance counts only once the person has had the time
    to walk beyond the robot's stopping reach, and the track puts them there.

Nobody can tell at first whether a person walks on, or glances round a corner and comes straight back. The track says
"walks on" in both cases, so it gets no say until the glance would be over. No guarantee rests on the track.
"""

from __future__ import annotations

import math
from typing import Final

import numpy as np

from agents.belief.tracking.expectation import TrackSample, is_expected_at
from agents.robot.perception.vicinity import Vicinity
from planning.arrays import Floats

LEAST_WAIT_S: Final = 2.5
"""Least time for which the track gets no say. A robot that stops at once has a short reach, but the person still needs
this time for a glance, or to come round a box or a pillar."""

NEAREST_SHARE: Final = 0.1
"""This share of the track's particles may be nearer to a corner than the robot assumes. Most particles walk on even if
the person stays, so the nearest ones still slow a robot."""


def may_have_left(hidden_s: float, reach_m: float, speed_m_s: float) -> bool:
    """Whether a person who has been hidden for ``hidden_s`` can have walked beyond a robot's stopping reach."""
    return hidden_s >= max(reach_m / speed_m_s, LEAST_WAIT_S)


def measure_likely_m(
    corners: Floats, sample: TrackSample, near: Vicinity, reach_m: float, *, is_noticed: bool
) -> Floats:
    """How far (c,), by the track, the person is at least behind each of some corners (c, 2), in metres.

    Args:
        corners: metres, map frame, on the robot's level.
        sample: the track's particles.
        near: the floor around the robot.
        reach_m: the robot's stopping reach. A walk that is longer may be returned as this length.
        is_noticed: whether a scanner would show the person as they come. The distance is then 0 until the median
            particle is beyond the reach, and from then on the walk from all but the nearest particles. Otherwise it is
            0 wherever the track expects the person, and infinite elsewhere.
    """
    if not is_noticed:
        return np.where(is_expected_at(corners, sample.places, sample.velocities), 0.0, math.inf)

    if sample.is_unfolded:  # the walls of other levels are not known here
        walks_m = np.linalg.norm(sample.places[:, None] - corners, axis=2)
    else:
        walks_m = near.walks_from_each_m(corners, sample.places, reach_m)
    walks_m.sort(axis=0)
    return np.where(_read_quantile(walks_m, 0.5) >= reach_m, _read_quantile(walks_m, NEAREST_SHARE), 0.0)


def _read_quantile(ascending: Floats, share: float) -> Floats:
    """A quantile (c,) of each sorted column of an array (n, c). ``np.quantile`` takes ten times as long."""
    row, rest = divmod(share * (len(ascending) - 1), 1.0)
    below = ascending[int(row)]
    return np.asarray(below + rest * (ascending[int(row) + 1] - below) if rest else below)
