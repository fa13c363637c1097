"""The path along which advice sends a robot. It is the leader's path, or otherwise the robot's track in reverse."""

from __future__ import annotations

import math
from typing import Final

from protocol.messages import Advice, Point

SPACING_M: Final = 0.3
"""Distance between two positions of the track. No wall can lie between two positions of a robot that are closer than
this."""

JUMP_M: Final = 1.5
"""Longest step within the track. After a longer step the track begins anew, since the floor in between is unknown."""

MOST_POSITIONS: Final = 300
"""Number of positions that the track keeps. They reach back at least 90 m."""


class WayBack:
    """Remembers where a robot has driven, without loops. Positions are in metres, in the frame of the map."""

    def __init__(self) -> None:
        self.path: tuple[Point, ...] = ()
        """The advised path, from the robot's position at the time of the advice; empty if there is none."""
        self._track: list[Point] = []
        self._sent: tuple[bool, tuple[Point, ...]] = (False, ())
        """The advice from which :attr:`path` was made: whether it said to go back, and its waypoints."""

    def follow(self, position: Point) -> None:
        """Add the robot's position to the track."""
        step_m = math.dist(position, self._track[-1]) if self._track else math.inf
        if step_m > JUMP_M:
            self._track = [position]
        elif step_m >= SPACING_M:
            met = (number for number, earlier in enumerate(self._track) if math.dist(position, earlier) < SPACING_M)
            self._track = [*self._track[: next(met, len(self._track))], position][-MOST_POSITIONS:]

    def advise(self, advice: Advice, position: Point) -> None:
        """Set :attr:`path`. The path changes only with the advice, as each new path may be a new goal."""
        sent = advice.what == "back", advice.way[1:] or advice.way  # the first waypoint moves with the robot
        if sent != self._sent:
            waypoints = advice.way or (self._track[::-1] if advice.what == "back" else ())
            self._sent = sent
            self.path = (position, *waypoints) if waypoints else ()
