"""Decides when the simulated person stops or turns round. Both happen without warning, at random distances."""

from __future__ import annotations

import math
from collections import deque
from typing import Final

import numpy as np

from agents.core.manners import Manners
from protocol.messages import Point

STEP_M: Final = 0.25
"""Spacing of the positions that the person remembers."""

_STREAM: Final = 1
"""Number of this module's random stream. The goals are drawn with the same seed, so this number keeps the two streams
independent."""


class Whims:
    """Draws stops and turns. Equal seeds and equal walks give equal stops and turns.

    Args:
        manners: gives the frequency and the length of stops and turns.
        seed: determines all draws.
    """

    def __init__(self, manners: Manners, seed: int) -> None:
        self._manners = manners
        self._rng = np.random.default_rng([seed, _STREAM])
        self._trail: deque[tuple[float, Point]] = deque(maxlen=math.ceil(manners.turn_back_m / STEP_M) + 1)
        """The last positions, oldest first. Each comes with the distance that the person had walked on reaching it."""
        self._walked_m = 0.0
        self._stands_until_s = -math.inf
        self._stops_at_m = self._draw_m(manners.stops_every_m)
        self._turns_at_m = manners.turn_back_m + self._draw_m(manners.turns_every_m)

    def note(self, position: Point, now_s: float) -> None:
        """Note where the person is (metres, map frame). A stop begins if it is due."""
        step_m = math.dist(position, self._trail[-1][1]) if self._trail else 0.0
        if self._trail and step_m < STEP_M:
            return
        self._walked_m += step_m
        self._trail.append((self._walked_m, position))
        if self._walked_m > self._stops_at_m:
            self._stops_at_m = self._walked_m + self._draw_m(self._manners.stops_every_m)
            self._stands_until_s = now_s + self._manners.stop_s * self._rng.uniform(0.5, 1.5)

    def stands(self, now_s: float) -> bool:
        """Whether the person has stopped."""
        return now_s < self._stands_until_s

    def turn(self) -> Point | None:
        """The position (metres, map frame) to which the person walks back now; None if no turn is due."""
        if self._walked_m <= self._turns_at_m:
            return None
        back_m = self._manners.turn_back_m
        # The walk back and forth does not count. Otherwise frequent turns would keep the person from every goal.
        self._turns_at_m = self._walked_m + 2.0 * back_m + self._draw_m(self._manners.turns_every_m)
        return min(self._trail, key=lambda one: abs(self._walked_m - one[0] - back_m))[1]

    def _draw_m(self, mean_m: float | None) -> float:
        return math.inf if mean_m is None else float(self._rng.exponential(mean_m))
