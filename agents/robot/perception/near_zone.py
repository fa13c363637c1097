"""Follows what may be in a scanner's *near zone*: within its least range, where an obstacle gives no echo.

A ray with an echo has passed through the zone, so the zone is empty along that ray. Along any other ray, its content is
unknown. Positions are metres in the map frame.
"""

from __future__ import annotations

import math
from typing import Final

import numpy as np

from agents.core.scanned import Scanned
from agents.robot.perception.body import WALKS_M_S
from planning.arrays import Bools, Floats, Ints
from planning.guard.limits import SILENT_S
from planning.guard.scene import NOWHERE
from planning.local_grid.blank_rays import LEG_M, sample_gaps
from planning.mapping.degrees import DEGREES, in_degrees
from planning.mapping.moved_hits import find_near

ASSUMED_LEAST_M: Final = 1.0
"""The least range that is assumed if a scanner states none, and does not mark its failed rays. A nearer echo lowers the
assumed value."""

RIM_M: Final = 0.06
"""The error of a range. This far beyond the least range, an obstacle may already give no echo."""

SHADOW_COSINE: Final = math.cos(math.radians(10.0))
"""A person in the zone shows only as a *shadow*: a sector of rays without an echo, from the robot to the least range.
This is the cosine of the angle by which that sector is widened to each side."""


class NearZone:
    """The near zone of one scanner, on a robot with the radius ``radius_m``."""

    def __init__(self, radius_m: float) -> None:
        self.least_m = ASSUMED_LEAST_M
        self.unknown = NOWHERE
        """(u, 2): points that cover the parts of the zone that could hide a leg. Empty unless the scanner states its
        least range."""
        self.walkers = NOWHERE
        """(w, 2): the possible positions of people who have walked into the zone."""
        self._radius_m = radius_m
        self._time_s = -math.inf
        self._origin = 0.0, 0.0
        self._echoes_m: Floats = np.zeros(DEGREES)
        """The range of an echo of the last scan in each direction; 0 without one."""

    def see(self, scan: Scanned, movers: Floats, things: Floats, time_s: float) -> None:
        """Take a scan.

        Args:
            scan: the new scan.
            movers: (m, 2): the previous scan's hits on the moving bodies that the new scan does not show.
            things: (t, 2): the previous scan's hits on unmapped obstacles, each of which may be a person who starts to
                walk.
            time_s: the time of the new scan.
        """
        echoes = np.isfinite(scan.ranges_m)
        had_echo = self._echoes_m > 0.0
        if scan.least_m is not None:
            self.least_m = scan.least_m
        else:
            self.least_m = float(scan.ranges_m.min(initial=self.least_m, where=echoes)) * scan.hides_failures

        passed_s = time_s - self._time_s
        self._time_s = time_s
        self._origin = scan.origin
        self._echoes_m = np.zeros(DEGREES)
        self._echoes_m[in_degrees(scan.angles_rad[echoes])] = scan.ranges_m[echoes]

        inside_m = max(self._radius_m - math.hypot(*scan.centre_at), 0.0)
        if self.least_m < inside_m + LEG_M:
            self.unknown = self.walkers = NOWHERE
            return

        # Somebody may be in those parts of the zone that no ray with an echo has passed.
        blank = sample_gaps(scan.origin, scan.angles_rad[echoes], inside_m, self.least_m)
        blank = blank[np.hypot(*(blank - scan.centre).T) > self._radius_m - 1e-6]
        if scan.least_m is not None:
            vanished = things[self._echoes_m[self._degrees_of(things)] == 0.0]
            # Anybody may have come before the first scan, or during a gap.
            self.unknown = blank
            movers = np.vstack([movers, vanished]) if passed_s < SILENT_S else blank
        if len(movers) or len(self.walkers):
            may_spread = had_echo | (scan.least_m is not None)  # an assumed zone must not trap the robot
            self._follow_shadows(blank, movers, may_spread, LEG_M + WALKS_M_S * min(passed_s, SILENT_S))

    def _follow_shadows(self, blank: Floats, entered: Floats, may_spread: Bools, step_m: float) -> None:
        """Update :attr:`walkers`. A walker in the zone shows only as a *shadow*: a sector of rays without an echo.

        ``may_spread`` (DEGREES,) has the directions into which a shadow may move on.
        """
        degrees = self._degrees_of(blank)
        is_new = find_near(blank, entered, step_m) | (may_spread[degrees] & find_near(blank, self.walkers, step_m))
        joined = blank[(np.cos(np.radians(degrees[:, None] - degrees[is_new])) > SHADOW_COSINE).any(axis=1)]
        stayed = self.walkers[self.hides(self.walkers) & find_near(self.walkers, blank, 2.0 * LEG_M)]
        self.walkers = np.vstack([stayed, joined[~find_near(joined, stayed, 0.5 * LEG_M)]])

    def hides(self, points: Floats) -> Bools:
        """Which points (p, 2) are too near for the last scan, and have no echo from behind them."""
        away_m = np.hypot(*(points - self._origin).T)
        return np.asarray((away_m < self.least_m + RIM_M) & (self._echoes_m[self._degrees_of(points)] < away_m + LEG_M))

    def shift(self, by: Floats) -> None:
        """Shift all points by a vector (2,), because the robot's frame has jumped."""
        self.unknown = self.unknown + by
        self.walkers = self.walkers + by

    def _degrees_of(self, points: Floats) -> Ints:
        return in_degrees(np.arctan2(*(points - self._origin).T[::-1]))
