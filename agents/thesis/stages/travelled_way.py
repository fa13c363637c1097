"""The way that a robot has come, also in earlier plans: there it may go back (:mod:`agents.thesis.stages.retreat`).

It is in pieces, one for each finished stage of the present plan, the latest first. Then each waypoint of earlier plans
is a piece of its own.
"""

from __future__ import annotations

import math
from collections import deque
from collections.abc import Iterable, Sequence
from itertools import groupby
from typing import Final, TypeAlias

from protocol.messages import Point

MEMORY: Final = 200
"""Number of finished stages whose way a robot remembers."""

FARTHEST_M: Final = 30.0
"""It goes back no farther than this, since the others keep all of that way clear. Chosen."""

Pieces: TypeAlias = list[tuple[Point, ...]]


class TravelledWay:
    """Remembers the path along which a robot may retreat."""

    def __init__(self) -> None:
        self._stages: deque[tuple[Point, ...]] = deque(maxlen=MEMORY)
        """Its way through each finished stage of this plan, reversed."""
        self._before: tuple[Point, ...] = ()
        """Waypoints of earlier plans."""

    def finish(self, piece: Sequence[Point]) -> None:
        """A stage is finished; its way was this."""
        if len(self._stages) == MEMORY:
            self._before = ()
        self._stages.appendleft(tuple(piece[::-1]))

    def begin(self, back: tuple[Point, ...]) -> None:
        """A plan begins, and from there the way back is this."""
        self._stages.clear()
        self._before = back

    def pieces(self, position: Point, begun: Sequence[Point]) -> Pieces:
        """The way back from a position, as far as a robot goes. O(n) for n waypoints.

        Args:
            position: where it is.
            begun: waypoints that it has passed in the stage under way; none if it has begun none.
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
    """The pieces as one way."""
    return tuple(place for place, _ in groupby(place for piece in pieces for place in piece))
