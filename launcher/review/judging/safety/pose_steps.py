"""What the steps between a robot's recorded poses prove about its motion."""

from __future__ import annotations

import numpy as np

from agents.belief.team.self_report import silence_s
from agents.core.wheel_limits import TICK_S
from launcher.review.trace.mission_trace import Trail
from planning.arrays import Bools, Floats, Ints


def find_jumps(robot: Trail, control_hz: float) -> Bools:
    """Return (n,) bool: whether a robot may have come to each of its records otherwise than by driving.

    That holds for the first record, for the first after a pause of the records, and after a step that is too long for
    the robot's top speed.
    """
    rows = np.arange(len(robot.times_s))
    is_too_fast = find_least_speeds_m_s(robot, rows[:-1], rows[1:], control_hz) > robot.speed_m_s
    has_paused = np.diff(robot.times_s) > silence_s(control_hz)
    return np.concatenate([[True], is_too_fast | has_paused])


def find_least_speeds_m_s(robot: Trail, first_rows: Ints, last_rows: Ints, control_hz: float) -> Floats:
    """Return (m,) speeds that a robot has certainly reached between m pairs of its records. They may be negative.

    Each position may be wrong by the robot's pose error. Each may also be older than its record: by a tick of a
    simulated body, or by the control period in which a driver is polled.
    """
    offsets = robot.space.offsets(robot.positions[first_rows], robot.positions[last_rows])
    age_s = 1.0 / control_hz if robot.has_driver else TICK_S
    longest_s = robot.times_s[last_rows] - robot.times_s[first_rows] + age_s
    return np.asarray((np.hypot(*offsets.T) - 2.0 * robot.pose_error_m) / longest_s)
