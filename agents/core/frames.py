"""Poses in the plane, and transforms between their frames."""

from __future__ import annotations

import math
from typing import Final, TypeAlias

from protocol.messages import Point

Place: TypeAlias = tuple[float, float, float]
"""A pose: x and y in metres, heading in radians. A pose also defines a frame, whose x axis points along the heading."""

SAME_FRAME: Final[Place] = (0.0, 0.0, 0.0)


def composed(origin: Place, place: Place) -> Place:
    """Transform the pose ``place`` from the frame of ``origin`` into the parent frame of ``origin``."""
    x, y, heading = origin
    u, v, turn = place
    cos, sin = math.cos(heading), math.sin(heading)
    return x + cos * u - sin * v, y + sin * u + cos * v, math.remainder(heading + turn, math.tau)


def carried(origin: Place, point: Point) -> Point:
    """Transform a position from the frame of ``origin`` into the parent frame of ``origin``."""
    return composed(origin, (*point, 0.0))[:2]


def inverted(place: Place) -> Place:
    """Return the inverse of a pose: the parent frame's origin, in the frame of ``place``."""
    x, y, heading = place
    cos, sin = math.cos(heading), math.sin(heading)
    return -cos * x - sin * y, sin * x - cos * y, -heading
