"""What may be wrong with the scans of a robot in a hostile scene."""

from __future__ import annotations

import math
from dataclasses import dataclass, replace
from random import Random

import numpy as np

from agents.core.scanned import Scanned
from agents.simulated.bodies.scanner import PERIOD_S
from planning.arrays import Bools, Floats


@dataclass(frozen=True, kw_only=True)
class ScanFault:
    from_s: float
    late_s: float = 0.0
    """From the end of a sweep until the robot gets it."""
    middle_rad: float = 0.0
    width_rad: float = 0.0
    """A sector in the robot's own frame."""
    reads_m: float = math.nan
    """What its rays read: NaN for a known failure, infinity for a hidden one, or the range of the robot's own body."""
    least_m: float = 0.0
    """Nearer hits give no echo, from the start on."""

    def covers(self, bearings_rad: Floats, beside_rad: float = 0.0) -> Bools:
        """Which directions in the robot's frame lie in the sector, or within ``beside_rad`` of it."""
        off_rad = np.abs((bearings_rad - self.middle_rad + math.pi) % math.tau - math.pi)
        return (off_rad < 0.5 * self.width_rad + beside_rad) & bool(self.width_rad)

    def spoil(self, scan: Scanned, heading_rad: float, now_s: float) -> Scanned:
        """A sweep that has just ended, as the robot's driver reports it."""
        bearings_rad = scan.angles_rad - heading_rad if scan.bearings_rad is None else scan.bearings_rad
        ranges_m = np.where(self.covers(bearings_rad) & (now_s >= self.from_s), self.reads_m, scan.ranges_m)
        if self.least_m:
            ranges_m[ranges_m < self.least_m] = math.inf
            scan = replace(scan, least_m=self.least_m, hides_failures=True)
        return replace(
            scan,
            ranges_m=ranges_m,
            bearings_rad=bearings_rad,
            age_s=scan.age_s or PERIOD_S,
            hides_failures=scan.hides_failures or self.reads_m == math.inf,
        )


def draw_fault(chance: Random, radius_m: float, walker_rad: float) -> ScanFault:
    """A fault of a robot with this radius. Half of them begin while it drives, and many hide a walker's bearing."""
    from_s = chance.choice((0.0, chance.uniform(0.8, 2.5)))
    middle_rad = chance.choice(
        (0.0, walker_rad, walker_rad, chance.uniform(-1.2, 1.2), chance.uniform(-math.pi, math.pi))
    )
    kind = chance.choices(("failed", "hidden", "late", "body"), (3, 3, 3, 1))[0]
    if kind == "late":
        return ScanFault(from_s=from_s, late_s=chance.choice((0.2, 0.3, 0.4, 0.5, 0.6, 0.8)))
    width_rad = math.radians(chance.choice((4, 12, 25) if kind == "body" else (10, 30, 60, 60, 120)))
    reads_m = {"failed": math.nan, "hidden": math.inf, "body": 0.8 * radius_m}[kind]
    return ScanFault(from_s=from_s, middle_rad=middle_rad, width_rad=width_rad, reads_m=reads_m)
