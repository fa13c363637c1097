"""A robot's outline as seen from above.

Coordinates are metres in the robot's frame: the origin is the turning centre, x points ahead, and y to the left.
"""

from __future__ import annotations

import math
from typing import NamedTuple, TypeAlias

Footprint: TypeAlias = tuple[tuple[float, float], ...]
"""The corners of a polygon, as Nav2 states them. The tuple is empty for a robot that is a disc."""


class Box(NamedTuple):
    """The rectangle around a footprint, and its enclosing disc. The guard and the planners use their intersection."""

    front_m: float
    back_m: float
    side_m: float
    """How far the rectangle reaches ahead, behind, and to either side."""
    radius_m: float

    @classmethod
    def around(cls, footprint: Footprint, radius_m: float) -> Box:
        """Return the box of a robot with this enclosing radius. The box of a disc is the square around it."""
        xs, ys = zip(*footprint or ((radius_m, radius_m), (-radius_m, -radius_m)), strict=True)
        return cls(float(max(xs)), float(-min(xs)), float(max(map(abs, ys))), float(radius_m))

    @property
    def is_disc(self) -> bool:
        """Whether the rectangle cuts nothing off the disc."""
        return min(self) >= self.radius_m


def rectangle(length_m: float, width_m: float) -> Footprint:
    """The footprint of a rectangle that turns about its middle."""
    x, y = 0.5 * length_m, 0.5 * width_m
    return (x, y), (-x, y), (-x, -y), (x, -y)


def outline_at(footprint: Footprint, position: tuple[float, float], heading_rad: float) -> list[tuple[float, float]]:
    """The closed line around a robot with this pose; metres, map frame."""
    x, y = position
    cos, sin = math.cos(heading_rad), math.sin(heading_rad)
    return [(x + cos * ahead - sin * left, y + sin * ahead + cos * left) for ahead, left in footprint + footprint[:1]]


def enclosing_radius_m(footprint: Footprint) -> float:
    """The radius of the disc that a footprint sweeps when it turns on the spot, rounded up to a millimetre."""
    return math.ceil(1e3 * max(math.hypot(*corner) for corner in footprint) - 1e-6) / 1e3
