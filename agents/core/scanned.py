"""A scan in the map frame, as a peer's role receives it."""

from __future__ import annotations

import math
from dataclasses import dataclass, replace
from functools import cached_property
from typing import Final

import numpy as np

from agents.core.frames import Place, carried
from planning.arrays import Floats
from protocol.messages import Point

MOST_OPENINGS: Final = 8
"""Greatest plausible number of open doors in a scan. If a scan has more runs of rays without an echo, dark or shiny
surfaces are the cause."""

FAILED_RUN_RAD: Final = math.radians(30.0)
"""Widest run of rays without an echo that dark or shiny surfaces usually cause."""

LEAST_FIELD_RAD: Final = math.radians(175.0)
"""Least field of view of a scanner on which a robot relies. With a narrower field, somebody could step in front of the
robot unseen."""

AT_REACH: Final = 0.999
"""A range above this share of the scanner's reach counts as no echo. Many scanners report their reach for a failed
ray."""


@dataclass(frozen=True, eq=False)
class Scanned:
    """The body's scanner has made a scan of n rays."""

    origin: Point
    """The scanner's estimated position in the middle of the sweep, metres."""
    angles_rad: Floats
    """(n,) float: the direction of each ray, counter-clockwise from the x axis. The rays are in the order of the
    sweep."""
    ranges_m: Floats
    """(n,) float: the distance along each ray; infinite where it hit nothing, and NaN where it failed."""
    origins: Floats | None = None
    """(n, 2) float: where each ray began, metres; None if all began at ``origin``."""
    bearings_rad: Floats | None = None
    """(n,) float: the direction of each ray in the scanner's own frame; None if that is not known."""
    age_s: float | None = None
    """The age of the oldest ray when the role gets the scan; None if the scan has no time."""
    hides_failures: bool = False
    """Whether the scanner gives the same reading for a failed ray and for a ray that hit nothing. Both are infinite."""
    least_m: float | None = None
    reach_m: float | None = None
    """The scanner's least range (``least_m``) and greatest range (``reach_m``), if it reports them."""
    centre_at: Point = (0.0, 0.0)
    """The robot's centre in the scanner's own frame, metres."""

    @property
    def centre(self) -> Point:
        """The position of the robot's centre in the middle of the sweep, metres."""
        if self.bearings_rad is None:
            return self.origin
        middle = len(self.angles_rad) // 2
        return carried((*self.origin, float(self.angles_rad[middle] - self.bearings_rad[middle])), self.centre_at)

    @cached_property
    def step_rad(self) -> float:
        """The usual angle between neighbouring rays, in the map frame."""
        return _median_step(self.angles_rad)

    @cached_property
    def field_rad(self) -> float:
        """The angle that the rays span."""
        return len(self.angles_rad) * (self.step_rad if self.bearings_rad is None else _median_step(self.bearings_rad))

    @property
    def starts(self) -> Floats:
        """The origin of each ray, (n, 2) metres."""
        return np.full((len(self.ranges_m), 2), self.origin, np.float64) if self.origins is None else self.origins

    @cached_property
    def hits(self) -> Floats:
        """The end points of the rays that hit something, (m, 2) metres, in their order."""
        from planning.environment.ray_cast import find_hits  # a router's process does without numba

        return find_hits(self.starts, self.angles_rad, self.ranges_m)

    @property
    def blanks_rad(self) -> Floats:
        """The directions (k,) of the rays that seem to have hit nothing. Narrow runs count as random failures."""
        blank = ~np.isfinite(self.ranges_m)
        inner = blank & np.roll(blank, 1) & np.roll(blank, -1)
        if self.hides_failures and (inner & ~np.roll(inner, 1)).sum() > MOST_OPENINGS:
            share = FAILED_RUN_RAD / max(float(np.ptp(self.angles_rad)), FAILED_RUN_RAD)
            rays = round(share * len(blank)) | 1
            from scipy.ndimage import maximum_filter1d, minimum_filter1d  # a router's process does without scipy

            inner &= maximum_filter1d(minimum_filter1d(blank, rays, mode="wrap"), rays, mode="wrap")
        return np.asarray(self.angles_rad[inner & np.isinf(self.ranges_m)])

    def carried(self, frame: Place) -> Scanned:
        """Return the scan transformed into the map, if its positions and directions are given in ``frame``."""
        cos, sin = math.cos(frame[2]), math.sin(frame[2])
        origins = None if self.origins is None else self.origins @ np.array([[cos, sin], [-sin, cos]]) + frame[:2]
        return replace(self, origin=carried(frame, self.origin), angles_rad=self.angles_rad + frame[2], origins=origins)


def _median_step(angles_rad: Floats) -> float:
    steps_rad = np.abs(angles_rad[1:] - angles_rad[:-1])
    steps_rad.sort()
    return float(steps_rad[len(steps_rad) // 2]) if len(steps_rad) else 0.0
