"""How a target walks that tells nothing of its way, for filters that follow its place and velocity."""

from __future__ import annotations

import math
from typing import Final

import numpy as np

from estimation.arrays import Floats

COURSE_S: Final = 1.0
"""A target keeps its course for about so long."""


def motion(passed_s: float, speed_m_s: float) -> tuple[Floats, Floats]:
    """How place and velocity change while a target walks: a factor (4, 4), and covariance (4, 4) that is added.

    It forgets its velocity within :data:`COURSE_S` (an Ornstein–Uhlenbeck process).
    """
    kept = math.exp(-passed_s / COURSE_S)
    lasting_s = COURSE_S * (1.0 - kept)
    step = np.eye(4)
    noise = np.zeros((4, 4))
    step[0, 2] = step[1, 3] = lasting_s
    step[2, 2] = step[3, 3] = kept
    pace = 0.5 * speed_m_s**2
    place = pace * COURSE_S * max(0.0, 2.0 * passed_s - lasting_s * (3.0 - kept))
    both = pace * lasting_s**2 / COURSE_S
    velocity = pace * (1.0 - kept**2)
    for axis in (0, 1):
        noise[axis, axis] = place
        noise[axis, axis + 2] = noise[axis + 2, axis] = both
        noise[axis + 2, axis + 2] = velocity
    return step, noise
