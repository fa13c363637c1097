"""Notices that a robot gets nowhere because of the person, even if it is granted a short step now and then."""

from __future__ import annotations

import math
from typing import Final

from protocol.messages import Point

IMPASSE_S: Final = 0.5
"""A robot that the person has hindered for so long is at an impasse. Soon after, it would hand back its way."""

OVER_S: Final = 2.0
"""The impasse is over when the person has not hindered the robot for so long, which outlasts the wait for a plan …"""

HEADWAY_M: Final = 0.4
"""… or when the robot has to wait again so far from where it began."""

INCHES_S: Final = 1.5
"""A robot that has stopped and gone for so long without headway inches …"""

RESTS_S: Final = 1.0
"""… and stands for so long. That suffices to brake, and to hand back its way."""


class Impasse:
    """Watches one robot. Times are mission time, seconds; positions are metres, map frame."""

    def __init__(self) -> None:
        self._since_s = self._hindered_s = self._rests_until_s = -math.inf
        self._began_at: Point = (math.nan, math.nan)
        self._stepped_s = math.inf
        """When the robot took its first step since the impasse began, or since it last stood for long."""
        self._last_step_s = -math.inf

    def note_wait(self, position: Point, now_s: float) -> None:
        """The robot has to stand for the person's sake."""
        if now_s > self._hindered_s + OVER_S or math.dist(position, self._began_at) > HEADWAY_M:
            self._since_s, self._began_at, self._stepped_s = now_s, position, math.inf
        elif now_s > self._last_step_s + RESTS_S:
            self._stepped_s = math.inf
        elif now_s >= self._stepped_s + INCHES_S:
            self._rests_until_s, self._stepped_s = self._last_step_s + RESTS_S, math.inf
        self._hindered_s = now_s

    def note_step(self, now_s: float) -> None:
        """The robot takes a shortened step."""
        self._stepped_s, self._last_step_s = min(self._stepped_s, now_s), now_s

    def note_backing(self, now_s: float) -> None:
        """The robot backs off, and is still too near to the person to drive freely."""
        self._hindered_s, self._stepped_s = now_s, math.inf

    def holds(self, now_s: float) -> bool:
        """Whether the robot is at an impasse."""
        return self._since_s + IMPASSE_S <= now_s <= self._hindered_s + OVER_S

    def rests(self, now_s: float) -> bool:
        """Whether the robot has inched, and has to stand now unless it backs off."""
        return now_s < self._rests_until_s
