"""How soon and how far from here a body stands, by the speeds that it was told lately.

A body obeys a little late, then gains and loses speed at a steady rate. The mission says how long and how far one takes
that has its greatest speed; the rest follows. Who drives slowly stands much sooner.
"""

from __future__ import annotations

import math
from collections import deque
from typing import Final

from agents.mission import Mission

REMEMBERS_S: Final = 1.0
"""For so long it is known how fast a body can have been."""


class Braking:
    """One body's; it stands at first.

    Args:
        mission: says how long and how far a robot brakes; neither, if it stands at once.
    """

    def __init__(self, mission: Mission) -> None:
        speed_m_s, brakes_s, brakes_m = mission.robot_speed_m_s, mission.braking_s, mission.braking_m
        self._per_m_s = 2.0 * (brakes_s - brakes_m / speed_m_s) / speed_m_s
        """Seconds that a body needs to lose 1 m/s."""
        self._late_s = brakes_s - speed_m_s * self._per_m_s
        self._speed_m_s, self._kept_s = speed_m_s, brakes_s + REMEMBERS_S
        self._told = deque([(0.0, 0.0)])
        """Speeds, each with the time from which on another one was told; the last one is still in force."""
        self._fastest = (math.nan, 0.0)
        """The last question to :meth:`fastest_m_s`, and its answer: a robot tries many speeds in each step."""

    def tell(self, speed_m_s: float, now_s: float) -> None:
        """Note what the body is told."""
        if speed_m_s == self._told[-1][0]:
            return
        self._told[-1] = self._told[-1][0], now_s
        self._told.append((speed_m_s, now_s))
        self._fastest = (math.nan, 0.0)
        while self._told[0][1] < now_s - self._kept_s:
            self._told.popleft()

    def fastest_m_s(self, since_s: float) -> float:
        """The greatest speed that the body can have from some time until now. O(n) for what it was told lately."""
        if since_s != self._fastest[0]:
            *before, (speed_m_s, _) = self._told
            self._fastest = since_s, max([speed_m_s] + [self._left_m_s(*told, since_s) for told in before])
        return self._fastest[1]

    def driven_m(self, since_s: float, now_s: float) -> float:
        """How far, at most, the body has got since some time."""
        return (now_s - since_s) * (self._speed_m_s if now_s - since_s > REMEMBERS_S else self.fastest_m_s(since_s))

    def stands_after(self, speed_m_s: float, now_s: float) -> tuple[float, float]:
        """Seconds and metres that the body still drives if it is told this speed now, and then to stand."""
        fastest_m_s = max(speed_m_s, self.fastest_m_s(now_s))
        gone_m = fastest_m_s * (self._late_s + 0.5 * self._per_m_s * fastest_m_s)
        return self._late_s + self._per_m_s * fastest_m_s, gone_m

    def speed_within(self, distance_m: float, unaware_s: float) -> float:
        """The greatest speed from which the body stands within a distance, if it is told to only after some time."""
        late_s = unaware_s + self._late_s
        return 2.0 * distance_m / (late_s + math.sqrt(late_s**2 + 2.0 * self._per_m_s * distance_m))

    def _left_m_s(self, speed_m_s: float, until_s: float, now_s: float) -> float:
        """What is left of a speed that was told until some time."""
        if not self._per_m_s:
            return speed_m_s if now_s < until_s else 0.0
        return speed_m_s - max(0.0, now_s - until_s - self._late_s) / self._per_m_s
