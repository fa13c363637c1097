"""How far a person gets towards their goals. Waiting gains nothing, and going back loses."""

from __future__ import annotations

import math
from itertools import groupby
from typing import NamedTuple

from agents.records import Track
from planning.paths.geodesic import GeodesicMap
from protocol.messages import Point


class Leg(NamedTuple):
    """The time that a person has had one goal, and where they were at its ends."""

    goal: Point
    start: Point
    end: Point

    @property
    def is_reached(self) -> bool:
        return math.dist(self.end, self.goal) < 0.5


class WalkRecorder:
    """A recorder that keeps the positions and goals of the only person."""

    def __init__(self):
        self._steps = []

    def record(self, _time_s, _peer, record):
        if isinstance(record, Track) and record.role == "tracked_agent":
            self._steps.append((record.target, record.position))

    def close(self):
        pass

    @property
    def legs(self) -> list[Leg]:
        runs = ((goal, [*steps]) for goal, steps in groupby(self._steps, lambda step: step[0]) if goal is not None)
        return [Leg(goal, steps[0][1], steps[-1][1]) for goal, steps in runs]


def gained_m(legs: list[Leg], paths: GeodesicMap) -> float:
    """By how much the shortest paths to the goals have shrunk."""
    return sum(paths.length(leg.start, leg.goal) - paths.length(leg.end, leg.goal) for leg in legs)
