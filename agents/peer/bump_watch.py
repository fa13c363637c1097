"""Distinguishes the bumps of a moving body from a kick against a standing body, and counts each bump once."""

from __future__ import annotations

import math
from typing import Final

from agents.core.role import Drive

ROLLS_S: Final = 1.0
"""Time for which a body counts as moving after its last command to move has ended. The robots of all profiles stop
within this time."""

APART_S: Final = 0.5
"""Time without a touch after which a bump is over. A robot that pushes against a wall slides and bounces, and so
touches it many times."""


class BumpWatch:
    """Follows the commands and the touches of one body. Times are mission times in seconds."""

    def __init__(self) -> None:
        self._moves_until_s = self._bumped_s = -math.inf

    def tell(self, command: Drive, now_s: float) -> None:
        """Note a command that the driver gets."""
        if command.may_turn or any(command.wheels or command.velocity):
            self._moves_until_s = now_s + command.for_s + ROLLS_S
        else:
            self._moves_until_s = min(self._moves_until_s, now_s + ROLLS_S)

    def touch(self, now_s: float) -> bool:
        """Note that the body touches something. Return whether this touch begins a new bump."""
        if now_s > self._moves_until_s:
            return False
        before_s = self._bumped_s
        self._bumped_s = now_s
        return now_s > before_s + APART_S
