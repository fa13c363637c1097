"""A simulated localisation. It gives a body's position with noise, and now and then corrects itself by a jump."""

from __future__ import annotations

import math
from random import Random
from typing import Final

from protocol.messages import Point

JUMP_EVERY_S: Final = 20.0
"""Mean time between two jumps."""


class Localisation:
    """Simulates the poses of one body.

    Half of the time, the pose has an offset of length ``jump_m``, each time in a new direction. Jumps switch this
    offset
    on and off. The noise is normal on both axes. It is clipped, so that the total error stays within ``bound_m``.

    Args:
        seed: seeds all errors.
        noise_m: standard deviation on each axis.
        jump_m: length of the jumps, at most ``bound_m``.
        bound_m: greatest distance between body and pose.
    """

    def __init__(self, seed: str, *, noise_m: float, jump_m: float, bound_m: float) -> None:
        self._random = Random(seed)
        self._noise_m = noise_m
        self._jump_m = jump_m
        self._most_m = bound_m - jump_m
        self._offset: Point = (0.0, 0.0)
        self._jumps_s = -math.inf
        self._read_s = -math.inf
        self._error = self._offset

    def pose(self, place: Point, now_s: float) -> Point:
        """Return the estimated position of a body that is at ``place``. The error is the same for equal times."""
        if now_s != self._read_s:
            self._read_s = now_s
            self._error = self._draw_error(now_s)
        return place[0] + self._error[0], place[1] + self._error[1]

    def _draw_error(self, now_s: float) -> Point:
        if now_s >= self._jumps_s:
            if self._jumps_s > -math.inf:
                angle = self._random.uniform(0.0, 2.0 * math.pi)
                away = (self._jump_m * math.cos(angle), self._jump_m * math.sin(angle))
                self._offset = away if self._offset == (0.0, 0.0) else (0.0, 0.0)
            self._jumps_s = now_s + JUMP_EVERY_S * self._random.uniform(0.5, 1.5)
        x, y = self._random.gauss(0.0, self._noise_m), self._random.gauss(0.0, self._noise_m)
        scale = min(1.0, self._most_m / max(math.hypot(x, y), 1e-12))
        return self._offset[0] + scale * x, self._offset[1] + scale * y
