"""Finds the rays of a scanner that say nothing of the building: those on the robot's own body, and dead ones.

Both move with the robot, so both are learned only while it turns. Either ends as soon as the ray behaves otherwise.
"""

from __future__ import annotations

import math
from dataclasses import replace
from typing import Final

import numpy as np
from scipy.ndimage import grey_opening

from agents.hardware.scanned import Scanned
from planning.arrays import Bools, Floats, Ints

DEGREES: Final = 360

SAME_M = 0.06
FLICKERS_S = 2.0
"""An echo from the body keeps its range within this distance, and comes at least once in this time."""

SPINS_RAD = 1.9
TURNS_RAD = 0.8
"""An echo within the robot's diameter is its own if it has stayed through the first turn, which no flat wall's does.
For one within its radius, the second turn will do. A drive will not: the robot may be pushing something."""

DUE_S = 1.0
DEAD_RAD = 1.5
"""A ray is dead if it has swept this angle in vain, over directions from which others had echoes within that time."""

SUSPECT_S: Final = 1.0
"""A ray that has shown nothing for this long may miss a leg, too. A shorter silence is mostly due to a dark surface."""

OUTAGE_DEG: Final = 27
"""Rays that show nothing over a sector of this width are an *outage*: they may miss a leg from their first scan on."""


class RayWatch:
    """Watches each degree of one scanner.

    Args:
        radius_m: of the robot.
    """

    def __init__(self, radius_m: float) -> None:
        self.is_own: Bools = np.zeros(DEGREES, np.bool_)
        """Which degrees of the scanner's own frame hit the robot."""
        self._radius_m = radius_m
        self._heading_rad = math.nan
        self._near_m, self._missed_rad = np.zeros((2, DEGREES))
        self._near_s, self._echoed_s = np.full((2, DEGREES), -math.inf)
        """When each degree last had its near echo, and when each direction of the map last had any."""
        self._shown_s = np.full(DEGREES, -math.inf)
        """When each degree last showed any floor."""
        self._begun_rad = np.zeros(DEGREES)
        """The scanner's heading when each near echo began."""

    @property
    def is_dead(self) -> Bools:
        """Which degrees of the scanner's own frame give no echo where one is due."""
        return np.asarray(self._missed_rad >= DEAD_RAD)

    def check(self, scan: Scanned, now_s: float) -> Scanned:
        """The scan in which both kinds of ray have failed. A scan without bearings stays as it is."""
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
        """For how long (r,) each ray has shown no floor, and which lie in an outage, given which show some now."""
        degrees = in_degrees(scan.angles_rad if scan.bearings_rad is None else scan.bearings_rad)
        self._shown_s[degrees[shows]] = time_s
        is_out = grey_opening(self._shown_s < time_s, (OUTAGE_DEG,), mode="wrap")
        return time_s - self._shown_s[degrees], np.asarray(is_out[degrees])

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
        # A ray that has got past has no part of the body in its way.
        passes = degrees[np.isfinite(scan.ranges_m) & ~is_near]
        self._near_s[np.setdiff1d(passes[~self.is_own[passes]], rows)] = -math.inf
        needed_rad = np.where(ranges_m < self._radius_m, TURNS_RAD, SPINS_RAD)
        self.is_own[rows[np.cos(self._begun_rad[rows] - heading_rad) <= np.cos(needed_rad)]] = True
        beside = (rows + np.array([[-1], [0], [1]])) % DEGREES  # the rays at an edge hit it now and then
        is_near[is_near] = (self.is_own[beside] & (np.abs(ranges_m - self._near_m[beside]) <= SAME_M)).any(axis=0)
        return is_near


def in_degrees(angles_rad: Floats) -> Ints:
    """The nearest whole degree of each angle, from 0 to 359."""
    return np.asarray(np.rint(np.degrees(angles_rad)).astype(np.int64) % DEGREES)
