"""How far a person gets towards their goals. Waiting and stepping aside gain nothing, and going back loses."""

from __future__ import annotations

import math
from typing import NamedTuple

from agents.records import Advised, Aimed, Track
from agents.situation.advice.advice_words import AT_THE_END, LATE, OUT_OF_REACH
from planning.paths.geodesic import GeodesicMap
from protocol.messages import Point

STEP_M = 0.3
"""A person who has stayed so near to where they chose a goal has taken no step towards it."""


class Leg(NamedTuple):
    """The time that a person has had one goal, and where they were at its ends."""

    goal: Point
    start: Point
    end: Point
    stood_at_limit: bool
    """Whether the person chose the goal where they were told to wait or turn back, and has taken no step since."""

    def extended(self, end: Point) -> Leg:
        return self._replace(end=end, stood_at_limit=self.stood_at_limit and math.dist(self.start, end) < STEP_M)

    @property
    def is_reached(self) -> bool:
        return math.dist(self.end, self.goal) < 0.5


class WalkRecorder:
    """A recorder that keeps the goals of the only person."""

    def __init__(self):
        self.ended: list[Leg] = []
        """The legs whose goals the person has reached or given up."""
        self._present: Leg | None = None
        self._is_at_limit = False

    def record(self, _time_s, _peer, record):
        if isinstance(record, Advised):
            self._is_at_limit = record.text.endswith((AT_THE_END, OUT_OF_REACH, LATE))
        elif isinstance(record, Aimed):
            self.ended += [self._present.extended(record.position)] if self._present else []
            self._present = record.goal and Leg(record.goal, record.position, record.position, self._is_at_limit)
        elif self._present and isinstance(record, Track) and record.role == "tracked_agent":
            self._present = self._present.extended(record.position)

    def close(self):
        pass

    @property
    def given_up(self) -> list[Point]:
        """The goals that the person has given up, except those without a step at a limit that they had reached."""
        return [leg.goal for leg in self.ended if not (leg.is_reached or leg.stood_at_limit)]

    @property
    def goals(self) -> tuple[int, int, int]:
        """How many goals the person has reached, given up on the way, and given up without a step at a limit."""
        reached, given_up = sum(leg.is_reached for leg in self.ended), len(self.given_up)
        return reached, given_up, len(self.ended) - reached - given_up

    def gained_m(self, paths: GeodesicMap) -> float:
        """By how much the shortest paths to the goals have shrunk."""
        legs = filter(None, (*self.ended, self._present))
        return sum(paths.length(leg.start, leg.goal) - paths.length(leg.end, leg.goal) for leg in legs)
