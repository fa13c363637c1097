"""A robot's past path, also from earlier plans, along which it may retreat (:mod:`agents.thesis.stages.retreat`).

The path is stored in pieces. There is one piece for each finished stage of the present plan, the latest first. These
pieces are followed by one piece for each waypoint of earlier plans.
"""

from __future__ import annotations

import math
from collections import deque
from collections.abc import Iterable, Sequence
from itertools import groupby
from typing import Final, TypeAlias

from protocol.messages import Point

MEMORY: Final = 200
"""Number of finished stages whose paths a robot remembers."""

FARTHEST_M: Final = 30.0
"""Greatest length of a retreat. The length is limited because the other robots have to keep clear of that whole path.
The value is chosen, and not measured."""

Pieces: TypeAlias = list[tuple[Point, ...]]


class TravelledWay:
    """Remembers the path along which a robot may retreat."""

    def __init__(self) -> None:
        self._stages: deque[tuple[Point, ...]] = deque(maxlen=MEMORY)
        """The robot's path through each finished stage of this plan, reversed."""
        self._before: tuple[Point, ...] = ()
        """Waypoints of earlier plans."""

    def finish(self, piece: Sequence[Point]) -> None:
        """Note the path of a finished stage."""
        if len(self._stages) == MEMORY:
            self._before = ()
        self._stages.appendleft(tuple(piece[::-1]))

    def begin(self, back: tuple[Point, ...]) -> None:
        """Note that a plan begins. ``back`` is the path that leads back from the plan's start."""
        self._stages.clear()
        self._before = back

    def pieces(self, position: Point, begun: Sequence[Point]) -> Pieces:
        """Return the path back from a position, as far as a robot retreats. O(n) for n waypoints.

        Args:
            position: the robot's position.
            begun: the waypoints that the robot has passed in the present stage; empty if it has begun no stage.
        """
        whole: Pieces = [tuple(begun[::-1])] if begun else []
        whole += [*self._stages, *((place,) for place in self._before)]
        length_m = 0.0
        for number, piece in enumerate(whole):
            for place in piece:
                length_m += math.dist(position, place)
                position = place
            if length_m > FARTHEST_M:
                return whole[:number]
        return whole


def waypoints(pieces: Iterable[Iterable[Point]]) -> tuple[Point, ...]:
    """Join the pieces into one path."""
    return tuple(place for place, _ in groupby(place for piece in pieces for place in piece))
