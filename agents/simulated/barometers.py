"""Simulated barometers. Each has its own offset and a wandering error, and the weather affects all of them alike."""

from __future__ import annotations

import math
from random import Random
from typing import Final

from agents.belief.locating.height import PA_PER_M
from planning.building import Building
from protocol.messages import Point

USUAL_PA: Final = 101_325.0

OFFSET_PA: Final = 60.0
"""Standard deviation of a barometer's offset. It corresponds to five metres of height."""

ERROR_M = 0.29 / math.sqrt(2.0)
"""Standard deviation of a barometer's error. With this value, the difference of two barometers is accurate to 0.29 m
(arXiv 2601.02184)."""

WANDERS_S = 5.0
"""Correlation time of a barometer's error. The value is chosen, and not measured."""

WEATHER_PA_S: Final = 0.05
"""Rate at which the pressure falls, as when a weather front passes."""


class SimulatedBarometer:
    """The barometer of one peer in a building. Equal seeds give equal readings."""

    def __init__(self, building: Building, seed: str) -> None:
        self._building = building
        self._rng = Random(seed)
        self._offset_pa = self._rng.gauss(0.0, OFFSET_PA)
        self._error_m = self._rng.gauss(0.0, ERROR_M)
        self._read_s = 0.0

    def read(self, position: Point, now_s: float) -> float:
        """Return the pressure in pascals at a position (metres) and a mission time."""
        kept = math.exp(min(self._read_s - now_s, 0.0) / WANDERS_S)
        self._read_s = now_s
        self._error_m = kept * self._error_m + self._rng.gauss(0.0, ERROR_M * math.sqrt(1.0 - kept**2))
        height_m = float(self._building.elevations_m([position])[0]) + self._error_m
        return USUAL_PA - WEATHER_PA_S * now_s + self._offset_pa - PA_PER_M * height_m
