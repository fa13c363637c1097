"""Computes the motion of a robot that backs out of a narrow place, such as a door.

The robot has to stay close to a given path, which the pilot's random rollouts seldom do. So it steers by pure pursuit
(R. C. Coulter, CMU-RI-TR-92-01). If the pursued point lies ``left_of_m`` to the left of the robot::

    turning rate = -speed_m_s * 2 * left_of_m / LOOKAHEAD_M²
"""

from __future__ import annotations

import cmath
import math
from typing import Final

import numpy as np

from agents.robot.steering.commander import Options
from agents.robot.steering.snapshot import Snapshot
from planning.arrays import Floats
from planning.guard.body import Body, BodyState
from planning.guard.limits import BACKS_M, ON_TRACK_M
from planning.guard.scene import NOWHERE
from planning.paths.polyline import length, walk_points
from planning.steering.rollouts import STEP_S, STEPS

LOOKAHEAD_M: Final = 0.35
"""Distance along the path to the point that the robot pursues."""

TURN_SHARES: Final[Floats] = np.array([1.0, 0.5, 0.25, 0.0])
"""Shares of the pure-pursuit turning rate that are offered to the guard (the collision monitor). Near a person, the
guard permits little turning."""

NO_TURN_COST: Final = 0.02
"""Cost of the option that does not turn at all. The other options cost in proportion to the turn that they omit."""


def list_behind(snapshot: Snapshot, body: Body) -> Floats:
    """The points (n, 2) along which a robot can back out, the nearest first; metres, map frame.

    A robot whose scanner does not look behind takes the path on which it came. Another robot with a footprint backs
    straight. A round robot that sees behind needs no such path, because its rollouts reverse.
    """
    state = snapshot.state
    ahead = np.array([math.cos(state.heading_rad), math.sin(state.heading_rad)])

    if body.backs_m_s:
        track = snapshot.scene.fresh_track
        points = np.vstack([track, track[-1:] - ON_TRACK_M * ahead])
    elif body.outline is not None and body.most_reverse_m_s:
        points = state[:2] - np.outer(np.arange(ON_TRACK_M, BACKS_M, ON_TRACK_M), ahead)
    else:
        return NOWHERE
    return np.asarray(points[(points - state[:2]) @ ahead < -0.5 * ON_TRACK_M])


def back_out(body: Body, state: BodyState, way_back: Floats) -> tuple[Options, Floats]:
    """The options for reversing along a path (m, 2) that starts at the robot, and their rollout (STEPS + 1, 5)."""
    speed_m_s = body.most_reverse_m_s
    left_m = length(way_back)
    each = np.ones(len(TURN_SHARES))

    aim = complex(*walk_points(way_back, np.array([min(LOOKAHEAD_M, left_m)]))[0])
    left_of_m = ((aim - complex(state.x_m, state.y_m)) * cmath.rect(1.0, -state.heading_rad)).imag
    turnings_rad_s = -speed_m_s * 2.0 * left_of_m / LOOKAHEAD_M**2 * TURN_SHARES

    track = np.tile(state._replace(speed_m_s=-speed_m_s), (STEPS + 1, 1))
    track[:, :2] = walk_points(way_back, np.minimum(speed_m_s * STEP_S * np.arange(STEPS + 1), left_m))
    costs = NO_TURN_COST * (1.0 - TURN_SHARES)
    paths = np.tile(track[:, :2], (len(each), 1, 1))
    return Options(costs, -speed_m_s * each, turnings_rad_s, state.heading_rad * each, paths), track
