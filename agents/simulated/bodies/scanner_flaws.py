"""The flaws of real laser scanners, for use in simulated scanners: lost echoes, and late scans.

A ray loses its echo with a probability that grows with its range and its angle of incidence. Whether a ray fails
depends mostly on the patch of surface that it hits. So rays fail in runs, and at the same positions for each robot.

The shares and the lengths of the runs are fitted to logs of two TurtleBot 4 (on GitHub, ethanckim/MTE544_student and
Gfcello/MTE544_student_group_2) and of a Hokuyo (angusleigh/leg_tracker). The values of the LDS, the effect of the
angle, the least ranges and all times are assumptions.
"""

from __future__ import annotations

from typing import Final, NamedTuple

import numpy as np

from agents.core.scanner_limits import ScanModel
from planning.arrays import Bools, Floats
from planning.environment.lost_echoes import find_lost_echoes

_PATCHES: Final = 127
_DARKNESS: Final = np.random.default_rng(0).standard_normal((_PATCHES, _PATCHES))
"""The darkness of each patch of surface. The pattern repeats itself across the plane."""


class ScannerFlaws(NamedTuple):
    """The flaws of one model of scanner. Such a scanner reports a lost echo like a ray that hit nothing."""

    lost: float
    """The share of echoes that are lost on far surfaces which face the scanner."""
    fades_m: float
    """The range at which the loss is 63 % of ``lost``."""
    flicker: float
    """How much an echo's strength varies between scans, relative to how much it varies between patches."""
    patch_m: float = 0.25
    """The width of a patch of surface that reflects evenly."""
    late_s: float = 0.05
    """Time from the end of a sweep until a peer can read it."""
    skew_s: float = 0.01
    """The error of a ray's time. It skews the scans of a robot that turns."""
    least_m: float = 0.12
    """The least range. Nearer surfaces give no echo."""


FLAWS: Final[dict[ScanModel, ScannerFlaws]] = {
    "lds": ScannerFlaws(lost=0.36, fades_m=2.0, flicker=0.35),
    "rplidar": ScannerFlaws(lost=0.36, fades_m=1.0, flicker=0.35, least_m=0.15),
    "hokuyo": ScannerFlaws(lost=0.4, fades_m=4.0, flicker=0.12, patch_m=0.5, skew_s=0.002, least_m=0.06),
}
"""The flaws of each model. The ideal scanner has no entry."""


def find_lost(
    flaws: ScannerFlaws, origins: Floats, angles_rad: Floats, ranges_m: Floats, chance: np.random.Generator
) -> Bools:
    """Return which of n rays, one degree apart, give no echo: (n,) bool. O(n).

    Args:
        flaws: the scanner's flaws.
        origins: (n, 2): where the rays truly begin; metres, map frame.
        angles_rad: (n,): their true directions.
        ranges_m: (n,): their true lengths; infinite where they meet nothing.
        chance: the random generator for the flicker.
    """
    noise = chance.standard_normal(len(ranges_m))
    model = flaws.patch_m, flaws.lost, flaws.fades_m, flaws.flicker, flaws.least_m
    return find_lost_echoes(origins, angles_rad, ranges_m, noise, _DARKNESS, *model)
