"""The one place where a distance in space becomes a range along the floor."""

from __future__ import annotations

import math


def horizontal(range_m: float, bound_m: float, rise_m: float) -> tuple[float, float] | None:
    """Range and bound along the floor, metres; None if the slant range is too short for the rise.

    Args:
        range_m: the measured distance between two antennas.
        bound_m: its greatest error.
        rise_m: how much higher the far antenna is than the one that measures.
    """
    if range_m + bound_m < abs(rise_m):
        return None
    near_m, level_m, far_m = (
        math.sqrt(max(slant_m * abs(slant_m) - rise_m * rise_m, 0.0))
        for slant_m in (range_m - bound_m, range_m, range_m + bound_m)
    )
    return level_m, max(level_m - near_m, far_m - level_m)
