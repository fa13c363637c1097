"""A robot agent's driver that follows a given clock, and fails as it is told."""

from __future__ import annotations

import math
from collections.abc import Sequence
from itertools import pairwise
from typing import Any

from agents.driver import Pose
from protocol.messages import Advice, Point

PACES = {"go": 1.0, "slow": 0.5, "wait": 0.0, "back": 0.0}


class Rover:
    """Drives along waypoints, and reports them all as its path.

    Args:
        way: the waypoints after its start.
        heeds: whether it slows and stands as advised.
        fault: what goes wrong during ``faulty_s``: ``stops``, ``jumps``, ``late`` or ``unsure``.
    """

    def __init__(
        self,
        _name: str,
        way: Sequence[Point] = (),
        speed_m_s: float = 1.0,
        heeds: bool = False,
        fault: str = "",
        faulty_s: Sequence[float] = (3.0, 6.0),
    ) -> None:
        self._way = [(x, y) for x, y in way]
        self._speed_m_s = speed_m_s
        self._heeds = heeds
        self._fault = fault
        self._faulty_s = faulty_s
        self._now_s = math.inf
        self._driven_m = 0.0
        self._pace = 1.0

    def begin(self, x_m: float, y_m: float) -> None:
        self._way.insert(0, (x_m, y_m))

    def advance(self, now_s: float) -> None:
        self._driven_m += self._pace * self._speed_m_s * max(now_s - self._now_s, 0.0)
        self._now_s = now_s

    def advise(self, advice: Advice) -> None:
        self._pace = PACES[advice.what] if self._heeds else 1.0

    def planned_path(self) -> Sequence[Point]:
        return self._way

    def pose(self) -> Pose | None:
        fault = self._fault if self._faulty_s[0] <= self._now_s < self._faulty_s[1] else ""
        age_s = 0.6 if fault == "late" else 0.0
        x, y = self._place(self._driven_m - age_s * self._speed_m_s)
        pose = Pose(x + 3.0 * (fault == "jumps"), y, error_m=2.0 * (fault == "unsure"), age_s=age_s)
        return None if fault == "stops" else pose

    def _place(self, left_m: float) -> Point:
        for one, other in pairwise(self._way):
            if left_m < (leg_m := math.dist(one, other)):
                return one[0] + (other[0] - one[0]) * left_m / leg_m, one[1] + (other[1] - one[1]) * left_m / leg_m
            left_m -= leg_m
        return self._way[-1]

    def drive(self, *_: Any) -> None:
        raise AssertionError("Sightline drives the agent")

    stop = set_velocity = drive
