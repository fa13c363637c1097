"""What the scanner and the ranging radio of a stand-in measure in two rooms. It needs only numpy, as ROS has it.

Positions are complex numbers x + iy, in metres.
"""

import cmath
import math
from random import Random

import numpy as np

ROOMS = [
    [0, 0],
    [5, 0],
    [5, 1.4],
    [5.2, 1.4],
    [5.2, 0],
    [10, 0],
    [10, 4],
    [5.2, 4],
    [5.2, 2.6],
    [5, 2.6],
    [5, 4],
    [0, 4],
]
BASE = 1 + 1j
TAG_HEIGHT_M = 1.0
"""Of the person's tag above the robot's radio."""


class Senses:
    """The scanner is the LDS of a TurtleBot 3: 360 rays up to 3.5 m, and zero for no echo. It misses the person."""

    def __init__(self):
        self.person = None
        self._chance = Random(1)
        self._corners = np.array([complex(*corner) for corner in ROOMS])

    def scan(self, at, heading_rad):
        """The fields of a LaserScan."""
        scanner = at + cmath.rect(-0.032, heading_rad)
        ranges_m = self._to_walls_m(scanner, heading_rad + np.radians(np.arange(360)))
        ranges = np.where(ranges_m <= 3.5, ranges_m, 0.0).tolist()
        step_rad = math.radians(1.0)
        return {
            "angle_max": 359 * step_rad,
            "angle_increment": step_rad,
            "range_min": 0.12,
            "range_max": 3.5,
            "ranges": ranges,
        }

    def ranges(self, at):
        """Tag → the fields of a Range. Walls stop the radio."""
        found = {}
        for tag, other, height_m in (("tag_7", self.person, TAG_HEIGHT_M), ("anchor_0", BASE, 0.0)):
            if other is not None:
                is_seen = self._to_walls_m(at, np.array([cmath.phase(other - at)]))[0] > abs(other - at)
                range_m = math.hypot(abs(other - at), height_m) + self._chance.uniform(-0.1, 0.1)
                found[tag] = {"min_range": 0.1, "max_range": 40.0, "range": range_m if is_seen else math.inf}
        return found

    def _to_walls_m(self, at, directions_rad):
        turned = (self._corners - at) * np.exp(-1j * directions_rad)[:, None]  # each ray along the real axis
        start = turned
        end = np.roll(turned, -1, axis=1)
        crosses = (start.imag > 0.0) != (end.imag > 0.0)
        along_m = start.real + (end - start).real * start.imag / np.where(crosses, (start - end).imag, 1.0)
        return np.where(crosses & (along_m > 0.0), along_m, math.inf).min(axis=1)
