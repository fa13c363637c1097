"""The two legs that a scanner sees of a person who stands or walks."""

from __future__ import annotations

import math
from typing import Final

from protocol.messages import Point

LEG = 0.35
"""Radius of a leg, in radii of the person's disc."""

ASIDE = 0.5
"""Distance of a leg from the line of the walk, in radii of the person's disc."""

SWING = 0.7
"""Distance by which a leg swings ahead, in radii of the person's disc. At full stride, a leg sticks out of the disc by
a fifth of the disc's radius."""

STRIDE_M: Final = 1.2
"""The length of two steps."""

FULL_SWING_M_S = 0.8
"""Speed below which the legs swing less."""

SETTLES_S = 0.3
"""Time constant with which the swing follows a change of speed."""


class Legs:
    """Follows one person's positions, and moves their legs in step."""

    def __init__(self) -> None:
        self._last: tuple[Point, float] | None = None
        self._heading_rad = self._phase_rad = self._swing = 0.0

    def follow(self, position: Point, radius_m: float, now_s: float) -> list[tuple[float, float, float]]:
        """Note where the person's disc is. Return x, y and the radius of each leg; metres, map frame."""
        x, y = position
        before, before_s = self._last or (position, now_s)
        self._last = position, now_s
        if (passed_s := now_s - before_s) > 0.0:
            if step_m := math.dist(before, position):
                self._heading_rad = math.atan2(y - before[1], x - before[0])
                self._phase_rad += math.tau * step_m / STRIDE_M
            wanted = SWING * min(step_m / passed_s / FULL_SWING_M_S, 1.0)
            self._swing = wanted + (self._swing - wanted) * math.exp(-passed_s / SETTLES_S)

        ahead_m = radius_m * self._swing * math.sin(self._phase_rad)
        aside_m = radius_m * ASIDE
        cos, sin = math.cos(self._heading_rad), math.sin(self._heading_rad)
        u, v = cos * ahead_m - sin * aside_m, sin * ahead_m + cos * aside_m
        return [(x + u, y + v, LEG * radius_m), (x - u, y - v, LEG * radius_m)]
