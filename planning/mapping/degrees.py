"""What is noted for each whole degree around a scanner, whatever the number of its rays."""

from __future__ import annotations

from typing import Final

import numpy as np

from planning.arrays import Bools, Floats, Ints
from planning.kernel import kernel

DEGREES: Final = 360


@kernel
def in_degrees(angles_rad: Floats) -> Ints:
    """The nearest whole degree (r,) of each angle (r,), from 0 to 359."""
    degrees = np.empty(len(angles_rad), np.int64)
    for ray in range(len(angles_rad)):
        degrees[ray] = round(np.degrees(angles_rad[ray])) % DEGREES
    return degrees


@kernel
def find_wide_sectors(is_marked: Bools, least_deg: int) -> Bools:
    """Which degrees (DEGREES,) belong to a run of at least ``least_deg`` marked ones. A run may go on past 359."""
    is_wide = np.zeros(DEGREES, np.bool_)
    run = 0
    for degree in range(-least_deg, DEGREES):  # an index below 0 counts from the end
        run = run + 1 if is_marked[degree] else 0
        if run > least_deg:
            is_wide[degree] = True
        elif run == least_deg:
            for back in range(run):
                is_wide[degree - back] = True
    return is_wide
