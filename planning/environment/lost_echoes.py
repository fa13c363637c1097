"""Which rays of a simulated scanner lose their echo: by their range, their angle, and the surface that they hit."""

from __future__ import annotations

import math
from typing import Final

import numpy as np

from planning.arrays import Bools, Floats
from planning.kernel import borrowing, callee, kernel

GRAZING: Final = 0.4
"""Share of the remaining echoes that is lost where rays run along a surface."""

LEG_RAYS = 31
"""An object counts as a leg only if it is narrower than this number of rays."""

LEG_BEFORE_M = 0.15
"""Least distance by which a leg stands in front of its background."""

LEG_WITHIN_M = 3.0
"""Distance within which a leg loses only the share ``LEG_LOST`` of its echoes."""

LEG_LOST = 0.03
"""Share of the echoes that a near leg loses."""


@kernel
def find_lost_echoes(
    origins: Floats,
    angles_rad: Floats,
    ranges_m: Floats,
    noise: Floats,
    patches: Floats,
    patch_m: float,
    lost: float,
    fades_m: float,
    flicker: float,
    least_m: float,
) -> Bools:
    """Return which of n rays, one degree apart, give no echo: (n,) bool. O(n).

    Args:
        origins: (n, 2): where the rays begin; metres, map frame.
        angles_rad: (n,): their directions.
        ranges_m: (n,): their lengths; infinite where they meet nothing.
        noise: (n,): standard normal numbers.
        patches: (k, k): the darkness of the patches of surface, standard normal. The pattern repeats itself.
        patch_m: the width of a patch.
        lost: the share of echoes that are lost on far surfaces which face the scanner.
        fades_m: the range at which the loss is 63 % of ``lost``.
        flicker: the weight of ``noise``, relative to that of a patch's darkness.
        least_m: the least range.
    """
    is_lost = np.empty(len(ranges_m), np.bool_)
    spread = math.hypot(1.0, flicker)
    for ray in range(len(ranges_m)):
        away_m = ranges_m[ray]
        if away_m == math.inf or away_m < least_m:
            is_lost[ray] = True
        elif away_m < LEG_WITHIN_M and _is_leg(ranges_m, ray):
            is_lost[ray] = _share_below(noise[ray]) < LEG_LOST
        else:
            # The offset 1/π keeps walls off the borders between patches.
            i = math.floor((origins[ray, 0] + away_m * math.cos(angles_rad[ray])) / patch_m + 1.0 / math.pi)
            j = math.floor((origins[ray, 1] + away_m * math.sin(angles_rad[ray])) / patch_m + 1.0 / math.pi)
            darkness = (patches[i % len(patches), j % len(patches)] + flicker * noise[ray]) / spread
            kept = 1.0 + lost * (math.exp(-away_m / fades_m) - 1.0)
            is_lost[ray] = _share_below(darkness) > kept * (1.0 - GRAZING * (1.0 - _facing(ranges_m, ray)) ** 2)
    return is_lost


@borrowing
@callee
def _is_leg(ranges_m: Floats, ray: int) -> bool:
    """Whether a ray ends on something narrow, with a background on both sides. The last ray is beside the first."""
    width = 1
    for side in (-1, 1):
        other = ray
        while width < LEG_RAYS:
            other += side
            other -= side * len(ranges_m) if not 0 <= other < len(ranges_m) else 0
            if ranges_m[ray] < ranges_m[other] - LEG_BEFORE_M:
                break
            width += 1
    return width < LEG_RAYS


@borrowing
@callee
def _facing(ranges_m: Floats, ray: int) -> float:
    """The cosine of a ray's angle of incidence, by the neighbouring ray whose range is most like its own."""
    before_m = abs(ranges_m[ray] - ranges_m[ray - 1]) if ray > 0 else math.inf
    after_m = abs(ranges_m[ray] - ranges_m[ray + 1]) if ray + 1 < len(ranges_m) else math.inf
    apart_m = math.radians(1.0) * max(ranges_m[ray], 1e-3)
    return float(apart_m / math.sqrt(apart_m**2 + min(before_m, after_m) ** 2))


@callee
def _share_below(sigmas: float) -> float:
    """The distribution function of a standard normal number."""
    return 0.5 * math.erfc(-sigmas / math.sqrt(2.0))
