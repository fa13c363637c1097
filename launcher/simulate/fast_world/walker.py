"""The person of the fast world. They have the same goals as in the whole simulation, but nothing holds them up."""

from __future__ import annotations

import math
from collections.abc import Callable, Sequence
from typing import Final

import numpy as np

from agents.mission import OnDemand, PersonTraits, Replay
from agents.simulated.person.behaviour import begin
from agents.simulated.person.tracked_agent import NOTHING_TO_DO_S
from planning.environment import Environment
from planning.paths.geodesic import GeodesicMap
from protocol.messages import Point

SHORTEST_REST_S: Final = 0.05
"""A person rests at least this long at a goal. So time passes even if the next goal is where they stand."""


class Walker:
    """Walks the shortest path from goal to goal, or along a recorded track. Positions are metres in the map frame.

    Args:
        person: has the speed and the behaviour.
        start: where the person begins.
        seed: the mission's seed.
        geodesics: shortest paths of the person's centre.
        floor: the map as drawn.
        team: returns where the base station and the robots are, for a person who hides from them.

    Attributes:
        position: where the person is.
        ahead: the bends and the end of their present path.
        walked_m: how far they have walked.
    """

    def __init__(
        self,
        person: PersonTraits,
        start: Point,
        seed: int,
        geodesics: GeodesicMap,
        floor: Environment,
        team: Callable[[], Sequence[Point]],
    ) -> None:
        behaviour = person.behaviour
        self.position = start
        self.ahead: list[Point] = []
        self.walked_m = 0.0

        self._speed_m_s = person.speed_m_s
        self._geodesics = geodesics
        self._routine = begin(behaviour, seed, geodesics.environment, geodesics, floor, team)
        self._track = np.array(behaviour.track).T if isinstance(behaviour, Replay) else None
        self._pause_s, self._busy_until_s = (
            (0.0, 0.0) if isinstance(behaviour, OnDemand | Replay) else (behaviour.pause_s, behaviour.start_after_s)
        )
        """The length of a rest, and the mission time up to which the person's motion has been computed."""

    def walk_until(self, time_s: float) -> None:
        """Advance to a mission time."""
        if self._track is not None:
            times_s, xs, ys = self._track
            self._step_to((float(np.interp(time_s, times_s, xs)), float(np.interp(time_s, times_s, ys))))
            return

        if self.ahead and (other := self._routine.reconsider(self.position)) is not None:
            self._set_out(other)
        while self._busy_until_s < time_s:
            if self.ahead:
                self._walk_leg(time_s)
            elif (goal := self._routine.choose(self.position)) is not None:
                self._set_out(goal)
            else:
                self._busy_until_s += NOTHING_TO_DO_S

    def _set_out(self, goal: Point) -> None:
        path = self._geodesics.path(self._geodesics.nearest(self.position), self._geodesics.nearest(goal))
        self.ahead = [(x, y) for x, y in path[1:].tolist()]

    def _walk_leg(self, until_s: float) -> None:
        """Walk to the next bend, or as far as the time allows."""
        x, y = self.position
        next_x, next_y = self.ahead[0]
        needs_s = math.hypot(next_x - x, next_y - y) / self._speed_m_s
        if needs_s > until_s - self._busy_until_s:
            share = (until_s - self._busy_until_s) / needs_s
            self._step_to((x + share * (next_x - x), y + share * (next_y - y)))
            self._busy_until_s = until_s
            return

        self._step_to(self.ahead.pop(0))
        self._busy_until_s += needs_s
        if not self.ahead:
            self._routine.reached()
            self._busy_until_s += max(self._pause_s, SHORTEST_REST_S)

    def _step_to(self, position: Point) -> None:
        self.walked_m += math.dist(self.position, position)
        self.position = position
