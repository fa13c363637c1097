"""Places in the plane with a heading, and changes between their frames."""

from __future__ import annotations

import math
from typing import Final, TypeAlias

from protocol.messages import Point

Place: TypeAlias = tuple[float, float, float]
"""x and y in metres, heading in radians. It also stands for the frame that has its origin and x axis there."""

SAME_FRAME: Final[Place] = (0.0, 0.0, 0.0)


def composed(origin: Place, place: Place) -> Place:
    """A place that is given in the frame of another one."""
    x, y, heading = origin
    u, v, turn = place
    cos = math.cos(heading)
    sin = math.sin(heading)
    return x + cos * u - sin * v, y + sin * u + cos * v, math.remainder(heading + turn, math.tau)


def carried(origin: Place, point: Point) -> Point:
    """A position that is given in the frame of a place."""
    return composed(origin, (*point, 0.0))[:2]


def inverted(place: Place) -> Place:
    """The origin, in the frame of a place."""
    x, y, heading = place
    cos = math.cos(heading)
    sin = math.sin(heading)
    return -cos * x - sin * y, sin * x - cos * y, -heading
