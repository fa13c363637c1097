"""A simulated localisation: it knows where a body is, with noise, and now and then it corrects itself by a jump."""

from __future__ import annotations

import math
from random import Random
from typing import Final

from protocol.messages import Point

JUMP_EVERY_S: Final = 20.0
"""Mean time between two jumps."""


class Localisation:
    """Poses of one body.

    Half of the time it is off by the length of a jump, each time in another direction; a jump leads there, or back. The
    noise is normal on both axes, but never takes the whole error beyond its bound.

    Args:
        seed: decides on all errors.
        noise_m: standard deviation on each axis.
        jump_m: length of the jumps, at most ``bound_m``.
        bound_m: greatest distance between body and pose.
    """

    def __init__(self, seed: str, *, noise_m: float, jump_m: float, bound_m: float) -> None:
        self._chance = Random(seed)
        self._noise_m = noise_m
        self._jump_m = jump_m
        self._most_m = bound_m - jump_m
        self._offset: Point = (0.0, 0.0)
        self._jumps_s = -math.inf
        self._read_s = -math.inf
        self._error = self._offset

    def pose(self, place: Point, now_s: float) -> Point:
        """Where it takes a body to be that is at ``place``; the error is the same for equal times."""
        if now_s != self._read_s:
            self._read_s, self._error = now_s, self._err(now_s)
        return place[0] + self._error[0], place[1] + self._error[1]

    def _err(self, now_s: float) -> Point:
        if now_s >= self._jumps_s:
            if self._jumps_s > -math.inf:
                angle = self._chance.uniform(0.0, 2.0 * math.pi)
                away = (self._jump_m * math.cos(angle), self._jump_m * math.sin(angle))
                self._offset = away if self._offset == (0.0, 0.0) else (0.0, 0.0)
            self._jumps_s = now_s + JUMP_EVERY_S * self._chance.uniform(0.5, 1.5)
        x = self._chance.gauss(0.0, self._noise_m)
        y = self._chance.gauss(0.0, self._noise_m)
        scale = min(1.0, self._most_m / max(math.hypot(x, y), 1e-12))
        return self._offset[0] + scale * x, self._offset[1] + scale * y
