"""A scan in the map frame, as a peer's mind receives it."""

from __future__ import annotations

from dataclasses import dataclass
from functools import cached_property

import numpy as np

from planning.arrays import Floats
from protocol.messages import Point


@dataclass(frozen=True, eq=False)
class Scanned:
    """The body's scanner has made a scan of n rays."""

    origin: Point
    """Where the robot takes the scanner to have been, metres."""
    angles_rad: Floats
    """(n,) float: the direction of each ray, counter-clockwise from the x axis, in the order of the sweep."""
    ranges_m: Floats
    """(n,) float: the distance along each ray; infinite where it hit nothing."""

    @cached_property
    def hits(self) -> Floats:
        """Where the rays that hit something have ended, (m, 2) metres, in their order."""
        hit = np.isfinite(self.ranges_m)
        angles_rad, ranges_m = self.angles_rad[hit], self.ranges_m[hit]
        x, y = self.origin
        return np.column_stack([x + ranges_m * np.cos(angles_rad), y + ranges_m * np.sin(angles_rad)])
