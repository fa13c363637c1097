"""Remembers where the person was lost. One who is sent back from there still wants to go there."""

from __future__ import annotations

import math
from typing import Final

from planning.space import ONE_FLOOR, Space
from protocol.messages import Point

BREAK_S: Final = 1.0
"""After a shorter break the person has not gone back."""

THERE_M: Final = 0.7
AWAY_M: Final = 6.0
KEPT_S: Final = 60.0
"""The place is forgotten when the person is in contact so near to it or so far from it, or after so long."""


class LostPlace:
    """Remembers the position at which contact with the person was lost.

    Metres in the map frame, and mission time.
    """

    def __init__(self) -> None:
        self.linked_at: Point | None = None
        self.linked_s = -math.inf
        """Where and when the person was last in contact."""
        self.place: Point | None = None
        """Where they probably were during the last break, while that matters."""
        self._lost_s = -math.inf

    def note(self, position: Point, now_s: float, space: Space = ONE_FLOOR, *, in_contact: bool, is_seen: bool) -> None:
        """Note where the person probably is, whether the chain holds, and whether any robot ranges them."""
        if in_contact:
            self.linked_at, self.linked_s = position, now_s
            if self.place is not None and (
                not THERE_M < space.distance_m(position, self.place) < AWAY_M or now_s > self._lost_s + KEPT_S
            ):
                self.place = None
        elif not is_seen and self.linked_at is not None and BREAK_S <= now_s - self.linked_s <= 2.0 * BREAK_S:
            self.place, self._lost_s = position, now_s
