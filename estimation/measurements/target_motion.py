"""The motion model of a target whose path is unknown, for Kalman filters of its position and velocity."""

from __future__ import annotations

import math
from typing import Final

import numpy as np

from estimation.arrays import Floats

COURSE_S: Final = 1.0
"""Time constant τ of the velocity: a target keeps its direction and speed for about this long."""


def motion(passed_s: float, speed_m_s: float) -> tuple[Floats, Floats]:
    """The transition matrix F (4, 4) and the process noise Q (4, 4) for the state (x, y, vx, vy).

    The velocity is an Ornstein–Uhlenbeck process with τ = :data:`COURSE_S` and the variance σ² = speed² / 2 on each
    axis. With t = ``passed_s``, each axis has:

        decay = exp(−t / τ),  lasting = τ (1 − decay)
        F = [[1, lasting], [0, decay]]
        Q = σ² [[τ (2t − lasting (3 − decay)), lasting² / τ], [lasting² / τ, 1 − decay²]]
    """
    decay = math.exp(-passed_s / COURSE_S)
    lasting_s = COURSE_S * (1.0 - decay)
    transition = np.eye(4)
    noise = np.zeros((4, 4))
    transition[0, 2] = transition[1, 3] = lasting_s
    transition[2, 2] = transition[3, 3] = decay

    variance = 0.5 * speed_m_s**2
    position_noise = variance * COURSE_S * max(0.0, 2.0 * passed_s - lasting_s * (3.0 - decay))
    cross_noise = variance * lasting_s**2 / COURSE_S
    velocity_noise = variance * (1.0 - decay**2)
    for axis in (0, 1):
        noise[axis, axis] = position_noise
        noise[axis, axis + 2] = noise[axis + 2, axis] = cross_noise
        noise[axis + 2, axis + 2] = velocity_noise
    return transition, noise
