"""Finds the *flank*: a path beside the person's path. If the person wears a tag, the second escort follows on it.

Escorts in single file measure their ranges to the person from one side. The positions that agree with these ranges form
an arc, which is long if the tag's range errors are large. The range from an escort on the flank cuts across that arc,
and so shortens it.
"""

from __future__ import annotations

from typing import Final

import numpy as np

from planning.arrays import Floats
from planning.environment import Environment
from protocol.messages import Point

ASIDE_M: Final = (3.0, 2.2, 1.5)
"""The distances from the person's path that are tried, in this order. A smaller distance would hardly shorten the
arc."""

SHORTEST_PATH_M: Final = 1.0
"""A predicted trajectory whose ends are closer than this has no clear direction, and gets no flank."""


def find_flank(path: Floats, position: Point, free: Environment) -> Floats | None:
    """A person's predicted trajectory, moved aside; None if there is no room. Metres, map frame.

    Args:
        path: (t, 2): the predicted trajectory.
        position: the robot's position. The robot prefers the side that it is on.
        free: the area in which the robot's centre can be. The lines from the path to the flank have to stay in this
            area.
    """
    dx, dy = path[-1] - path[0]
    if (length_m := np.hypot(dx, dy)) < SHORTEST_PATH_M:
        return None

    left = np.array([-dy, dx]) / length_m
    own = left if left @ (position - path[0]) >= 0.0 else -left
    for side in (own, -own):
        near = path + 0.2 * ASIDE_M[-1] * side  # the person may walk nearer to a wall than the robot can
        for aside_m in ASIDE_M:
            if np.all(free.line_of_sight(near, flank := path + aside_m * side)):
                return np.asarray(flank)
    return None
