"""Where the second escort of a person with a worn tag follows: beside their path, wherever there is room.

Escorts in single file range the person from one side. That leaves an arc, which is long where a tag's errors make the
ring thick. An escort on the flank cuts across the arc.
"""

from __future__ import annotations

from typing import Final

import numpy as np

from planning.arrays import Floats
from planning.environment import Environment
from protocol.messages import Point

ASIDE_M: Final = (3.0, 2.2, 1.5)
"""The distances from the person's path that are tried. Less would hardly narrow the set."""

WALKS_M: Final = 1.0
"""A predicted trajectory that is shorter has no sides."""


def find_flank(path: Floats, position: Point, free: Environment) -> Floats | None:
    """A person's predicted trajectory, moved aside; None if there is no room. All is in metres, map frame.

    Args:
        path: (t, 2).
        position: of the robot, which prefers the side that it is on.
        free: where the robot's centre can be. All of the flank has to be in sight of the path there.
    """
    dx, dy = path[-1] - path[0]
    if (length_m := np.hypot(dx, dy)) < WALKS_M:
        return None
    left = np.array([-dy, dx]) / length_m
    own = left if left @ (position - path[0]) >= 0.0 else -left
    for side in (own, -own):
        near = path + 0.2 * ASIDE_M[-1] * side  # the person may walk nearer to a wall than the robot can
        for aside_m in ASIDE_M:
            if np.all(free.line_of_sight(near, flank := path + aside_m * side)):
                return np.asarray(flank)
    return None
