"""Measures a person's progress towards their goals.

Waiting and stepping aside count as 0, and going back as negative.
"""

from __future__ import annotations

import math
from typing import Final, NamedTuple

from agents.core.advice_text import AT_THE_END, LATE, OUT_OF_REACH
from agents.core.records import Advised, Aimed, AnyRecord, Track
from planning.paths.geodesic import GeodesicMap
from protocol.messages import Point

STEP_M: Final = 0.3
"""A person has set out once they are this far from the position at which they chose their goal."""

REACHED_M: Final = 0.5
"""Distance within which a person has reached a goal."""


class Leg(NamedTuple):
    """The part of a walk in which a person has one goal, with their positions at its start and its end."""

    goal: Point
    start: Point
    end: Point
    stood_at_limit: bool
    """Whether the person chose the goal while they were told to wait or turn back, and has taken no step since."""

    def extended(self, end: Point) -> Leg:
        """The leg after the person has walked on to a position."""
        return self._replace(end=end, stood_at_limit=self.stood_at_limit and math.dist(self.start, end) < STEP_M)

    @property
    def is_reached(self) -> bool:
        """Whether the leg ends at its goal."""
        return math.dist(self.end, self.goal) < REACHED_M


class WalkRecorder:
    """A recorder that keeps the goals of one person. It must get no records of other persons."""

    def __init__(self) -> None:
        self.ended: list[Leg] = []
        """The legs whose goals the person has reached or given up."""
        self._present: Leg | None = None
        self._is_at_limit = False

    def record(self, _time_s: float, _peer: str, record: AnyRecord) -> None:
        """Take note of advice, of a new goal, or of the person's position."""
        if isinstance(record, Advised):
            self._is_at_limit = record.text.endswith((AT_THE_END, OUT_OF_REACH, LATE))
        elif isinstance(record, Aimed):
            self.ended += [self._present.extended(record.position)] if self._present else []
            self._present = record.goal and Leg(record.goal, record.position, record.position, self._is_at_limit)
        elif self._present and isinstance(record, Track) and record.role == "tracked_agent":
            self._present = self._present.extended(record.position)

    def close(self) -> None:
        """Do nothing, because nothing is written."""

    @property
    def legs(self) -> list[Leg]:
        """The legs that have ended, and the present one."""
        return [*self.ended, self._present] if self._present else self.ended

    @property
    def given_up(self) -> list[Point]:
        """The goals that the person has given up.

        A goal is left out if the person stood at the team's limit, and never set out for it.
        """
        return [leg.goal for leg in self.ended if not (leg.is_reached or leg.stood_at_limit)]

    @property
    def goals(self) -> tuple[int, int, int]:
        """The numbers of goals that were reached, given up on the way, and given up at a limit without setting out."""
        reached = sum(leg.is_reached for leg in self.ended)
        given_up = len(self.given_up)
        return reached, given_up, len(self.ended) - reached - given_up

    def gained_m(self, paths: GeodesicMap) -> float:
        """Return by how much the shortest paths to the goals have shrunk. A point off the floor is moved onto it."""

        def left_m(position: Point, goal: Point) -> float:
            return paths.length(paths.nearest(position), paths.nearest(goal))

        return sum(left_m(leg.start, leg.goal) - left_m(leg.end, leg.goal) for leg in self.legs)
