"""Whether the robots get on. Advice names a time, or sends a person into a break again, only while they do."""

from __future__ import annotations

import math
from collections import deque
from collections.abc import Mapping
from typing import Final

from planning.space import Space
from protocol.messages import Point

DRIVES_S, DRIVES_M = 3.0, 0.4
"""A robot is on its way if it has come so far within this time. One that only shuffles is not."""

BREAK_S, SAME_M, KEPT_S = 1.5, 4.0, 45.0
"""Two breaks are the same if both last so long, and begin within this distance and time."""

GAINS_M: Final = 2.0
"""They are not if a robot has meanwhile come so much nearer to that place, or two fifths of its way."""

LEFT_M: Final = 6.0
"""A person who is in contact so far from that place has left it."""


class Headway:
    """Follows the robots, and the breaks of one person. Positions are metres in the map frame."""

    def __init__(self) -> None:
        self.drives = False
        """Whether any robot is on its way."""
        self.repeats_break = False
        """Whether the person has lost contact twice at one place, is still there, and no robot has come nearer."""
        self._robots: deque[tuple[float, Mapping[str, Point]]] = deque()
        self._linked: tuple[float, Point] | None = None
        """When and where the person last had contact; None once the break after that has been counted."""
        self._break: tuple[float, Point, float] | None = None
        """Time and place of the last break, and the distance of the nearest robot."""

    def note_robots(self, robots: Mapping[str, Point], space: Space, now_s: float) -> None:
        """Take where the robots are."""
        self._robots.append((now_s, robots))
        while self._robots[0][0] < now_s - DRIVES_S:
            self._robots.popleft()
        before = self._robots[0][1]
        self.drives = any(space.distance_m(at, before.get(name, at)) >= DRIVES_M for name, at in robots.items())

    def note_person(self, person: Point, space: Space, now_s: float, *, in_contact: bool) -> None:
        """Take where the person is, after the robots."""
        robots = self._robots[-1][1]

        def nearest_m(place: Point) -> float:
            return min((space.distance_m(at, place) for at in robots.values()), default=math.inf)

        if self._break is not None:
            at_s, place, robot_m = self._break
            has_left = in_contact and space.distance_m(person, place) > LEFT_M
            if has_left or now_s > at_s + KEPT_S or nearest_m(place) < max(robot_m - GAINS_M, 0.6 * robot_m):
                self._break, self.repeats_break = None, False
        if in_contact:
            self._linked = now_s, person
        elif self._linked is not None and now_s >= self._linked[0] + BREAK_S:
            place, self._linked = self._linked[1], None
            self.repeats_break = self._break is not None and space.distance_m(place, self._break[1]) <= SAME_M
            self._break = now_s, place, nearest_m(place)
