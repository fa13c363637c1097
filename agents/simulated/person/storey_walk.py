"""The effect of stairs and lifts on the walk of a simulated person."""

from __future__ import annotations

import math
from typing import Final

from agents.hardware.path_follower import STANDING, Leg, PathFollower
from planning.building import Building
from planning.building_limits import STAIRS_M_S
from planning.space import Space
from protocol.messages import Point

RIDE_S: Final = 12.0
"""Time for which a person stands in a lift. The value is chosen, and not measured."""

LONGEST_LEG_S: Final = 0.25
"""Longest duration of a leg in a building, so that the person slows down soon after a gate."""


class StoreyWalk:
    """Slows a person on stairs, and lets them ride lifts."""

    def __init__(self, building: Building) -> None:
        self._building = building
        self._arrives_s = math.inf

    def slow(self, leg: Leg, position: Point) -> Leg:
        """Return the leg, slowed to the person's pace at this position (metres)."""
        if leg == STANDING:
            return leg
        on_stairs = Space.of(self._building).are_on_steps(position)
        pace = min(STAIRS_M_S / math.hypot(*leg.velocity), 1.0) if on_stairs else 1.0
        return Leg((pace * leg.velocity[0], pace * leg.velocity[1]), min(leg.lasts_s / pace, LONGEST_LEG_S))

    def ride(self, follower: PathFollower, position: Point, now_s: float) -> Point | None:
        """Return the person's new position in metres if a ride in a lift has just ended, and None otherwise."""
        there = follower.rides_to(position)
        self._arrives_s = math.inf if there is None else min(self._arrives_s, now_s + RIDE_S)
        return there if now_s >= self._arrives_s else None
