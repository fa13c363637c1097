"""Finds the rays of a scanner that say nothing of the building: rays that hit the robot's own body, and dead rays.

Both kinds of rays move with the robot, so they can be recognised only while the robot turns. A ray counts as normal
again as soon as it behaves normally.
"""

from __future__ import annotations

import math
from dataclasses import replace
from typing import Final

import numpy as np

from agents.core.scanned import Scanned
from planning.arrays import Bools, Floats, Ints
from planning.mapping.degrees import DEGREES, find_wide_sectors, in_degrees

SAME_M = 0.06
"""Greatest change in the range of an echo from the robot's own body."""

FLICKERS_S = 2.0
"""Longest time between two echoes from the robot's own body."""

SPINS_RAD = 1.9
"""An echo within the robot's diameter comes from the robot's own body if its range stays the same during a turn by this
angle. The echo of a flat wall never does that."""

TURNS_RAD = 0.8
"""An echo within the robot's radius comes from the robot's own body if its range stays the same during a turn by this
angle. Driving straight proves nothing, because the robot may be pushing something."""

DUE_S = 1.0
"""For this time after an echo from a direction of the map, any ray in that direction is expected to have an echo
too."""

DEAD_RAD = 1.5
"""A ray counts as dead once it has swept this angle without returning the expected echoes."""

SUSPECT_S: Final = 1.0
"""A ray that has given no result for this time might also miss a person's leg. A shorter silence is mostly due to a
dark surface."""

OUTAGE_DEG: Final = 27
"""Width from which a sector without results counts as an *outage*. The rays of an outage might miss a person's leg from
the first such scan on."""


class RayWatch:
    """Watches each degree of one scanner.

    Args:
        radius_m: the robot's radius.
    """

    def __init__(self, radius_m: float) -> None:
        self.is_own: Bools = np.zeros(DEGREES, np.bool_)
        """Which degrees of the scanner's own frame hit the robot."""
        self._radius_m = radius_m
        self._heading_rad = math.nan
        self._near_m, self._missed_rad = np.zeros((2, DEGREES))
        self._near_s, self._echoed_s = np.full((2, DEGREES), -math.inf)
        """The time of each degree's last near echo, and of the last echo from each direction of the map."""
        self._shown_s = np.full(DEGREES, -math.inf)
        """When each degree last showed any floor."""
        self._begun_rad = np.zeros(DEGREES)
        """The scanner's heading when each near echo began."""

    @property
    def is_dead(self) -> Bools:
        """Which degrees of the scanner's own frame give no echo where an echo is expected."""
        return np.asarray(self._missed_rad >= DEAD_RAD)

    def check(self, scan: Scanned, now_s: float) -> Scanned:
        """Return the scan in which dead rays, and rays that hit the robot, are marked as failed.

        A scan without bearings is returned unchanged.
        """
        if scan.bearings_rad is None:
            return scan
        degrees = in_degrees(scan.bearings_rad)
        middle = len(scan.ranges_m) // 2
        heading_rad = float(scan.angles_rad[middle] - scan.bearings_rad[middle])
        is_own = self._find_own(scan, degrees, heading_rad, now_s)
        echoes = np.isfinite(scan.ranges_m) & ~is_own
        directions = in_degrees(scan.angles_rad)
        if (turned_rad := abs(math.remainder(heading_rad - self._heading_rad, math.tau))) > 0.0:
            self._missed_rad[degrees[self._echoed_s[directions] > now_s - DUE_S]] += turned_rad
        self._missed_rad[degrees[echoes]] = 0.0
        self._echoed_s[directions[echoes]] = now_s
        self._heading_rad = heading_rad
        fails = is_own | self.is_dead[degrees]
        return replace(scan, ranges_m=np.where(fails, np.nan, scan.ranges_m)) if fails.any() else scan

    def find_dead(self, scan: Scanned) -> Bools:
        """Which rays (r,) of a scan are dead."""
        if scan.bearings_rad is None:
            return np.zeros(len(scan.ranges_m), np.bool_)
        return self.is_dead[in_degrees(scan.bearings_rad)]

    def measure_silence(self, scan: Scanned, shows: Bools, time_s: float) -> tuple[Floats, Bools]:
        """Return for how long (r,) each ray has shown no floor, and which rays lie in an outage.

        ``shows`` says which rays show some floor now.
        """
        degrees = in_degrees(scan.angles_rad if scan.bearings_rad is None else scan.bearings_rad)
        self._shown_s[degrees[shows]] = time_s
        is_out = find_wide_sectors(self._shown_s < time_s, OUTAGE_DEG)
        return time_s - self._shown_s[degrees], is_out[degrees]

    def _find_own(self, scan: Scanned, degrees: Ints, heading_rad: float, now_s: float) -> Bools:
        self.is_own &= now_s <= self._near_s + FLICKERS_S
        if not (is_near := scan.ranges_m < 2.0 * self._radius_m).any():
            return is_near

        rows = degrees[is_near]
        ranges_m = scan.ranges_m[is_near]
        is_same = (np.abs(ranges_m - self._near_m[rows]) <= SAME_M) & (now_s <= self._near_s[rows] + FLICKERS_S)
        begins = ~is_same & ~self.is_own[rows]
        self._near_m[rows[begins]] = ranges_m[begins]
        self._begun_rad[rows[begins]] = heading_rad
        self._near_s[rows[is_same | begins]] = now_s

        # A ray that reaches farther is not blocked by the body.
        passes = degrees[np.isfinite(scan.ranges_m) & ~is_near]
        is_kept = self.is_own.copy()
        is_kept[rows] = True
        self._near_s[passes[~is_kept[passes]]] = -math.inf

        needed_rad = np.where(ranges_m < self._radius_m, TURNS_RAD, SPINS_RAD)
        self.is_own[rows[np.cos(self._begun_rad[rows] - heading_rad) <= np.cos(needed_rad)]] = True
        beside = (rows + np.array([[-1], [0], [1]])) % DEGREES  # rays beside the body's edge hit the body now and then
        is_near[is_near] = (self.is_own[beside] & (np.abs(ranges_m - self._near_m[beside]) <= SAME_M)).any(axis=0)
        return is_near
