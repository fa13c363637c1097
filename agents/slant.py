"""Projects a 3D distance onto the floor. No other module does this conversion."""

from __future__ import annotations

import math
from typing import Final, NamedTuple

from protocol.messages import Slant

USUAL_ANTENNA_M: Final = 0.3
"""The height of a robot's antenna above the floor, unless a scenario gives it."""


class LevelRange(NamedTuple):
    """A range along the floor, metres. The fields are those of :class:`agents.driver.Ranged`."""

    range_m: float
    bound_m: float
    slant: Slant | None = None


def horizontal(slant_m: float, bound_m: float, antenna_m: float, tag_m: float, longer_m: float = 0.0) -> LevelRange:
    """Return the horizontal range to a tag that is anywhere between the floor and its stated height.

    The range assumes the stated height, and the bound covers all other heights. The sum of range and bound is at least
    the 3D distance. So that sum also bounds the distance to a person on another storey.

    Args:
        slant_m: the measured distance between the two antennas.
        bound_m: the greatest error of that distance.
        antenna_m: the height of the radio's antenna above the floor.
        tag_m: the height of the tag while its wearer stands.
        longer_m: length by which the distance may be too long, in addition to ``bound_m``. The returned bound does not
            include this length, so the caller has to allow for it.
    """
    rise_m = tag_m - antenna_m
    level_m = _along_floor_m(slant_m, rise_m)
    least_m = _along_floor_m(slant_m - bound_m - longer_m, max(abs(rise_m), antenna_m))
    level_bound_m = max(slant_m + bound_m - level_m, level_m - longer_m - least_m)
    return LevelRange(level_m, level_bound_m, Slant(range_m=slant_m, rise_m=rise_m))


def _along_floor_m(slant_m: float, rise_m: float) -> float:
    return math.sqrt(max(max(slant_m, 0.0) ** 2 - rise_m**2, 0.0))
