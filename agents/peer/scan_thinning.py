"""Thins a robot's laser scans for the recording, in time and in the number of points."""

from __future__ import annotations

import math
from typing import Final

import numpy as np

from agents.core.records import Echoes
from agents.core.scanned import Scanned

PERIOD_S: Final = 0.5
MOST_POINTS: Final = 120

FARTHEST_M: Final = 100.0
"""Greatest distance of a recorded echo, along x or y. In a building, a farther echo might be assigned to another
storey."""


class ScanThinning:
    """Keeps the first scan of each :data:`PERIOD_S`, with at most :data:`MOST_POINTS` of its echoes."""

    def __init__(self) -> None:
        self._period = -1

    def thin(self, scan: Scanned, now_s: float) -> Echoes | None:
        """The record of a scan that arrives at a mission time; None if the scan is left out."""
        if (period := math.floor(now_s / PERIOD_S)) == self._period:
            return None
        self._period = period
        hits = scan.hits[(np.abs(scan.hits - scan.origin) <= FARTHEST_M).all(axis=1)]
        kept = hits[:: max(math.ceil(len(hits) / MOST_POINTS), 1)]
        return Echoes(points=tuple((x, y) for x, y in kept.round(2).tolist()))
