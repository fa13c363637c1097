"""A simulated person who walks among standing robots, and requests to that person."""

from __future__ import annotations

import math
from collections.abc import Mapping

import numpy as np
from msgspec import structs

from agents.core.composite_role import Mind
from agents.core.role import Heard
from agents.mission import Behaviour, Scripted
from agents.simulated.person.behaviour import begin
from agents.simulated.person.heeding import Heeding
from planning.environment import Environment
from planning.paths.geodesic import GeodesicMap
from protocol.keys import Address
from protocol.messages import Envelope, Goal, Point, State
from tests.agents.conftest import make_mission
from tests.agents.life import Life
from tests.missions import passing_of, walker_of

APART_M = 0.4
"""Two bodies in touch."""

START = (1.0, 1.0)


class Walk:
    """An agent among robots that stand."""

    def __init__(
        self, ground: Environment, behaviour: Behaviour, heeding: Heeding | None = None, **changes: object
    ) -> None:
        mission = structs.replace(make_mission(), behaviour=behaviour, **changes)
        free = ground.inflated(mission.agent_radius_m, containing=START)
        passing = passing_of(mission, ground, free)
        routine = begin(mission.behaviour, mission.seed, free)
        agent = walker_of(mission, free, GeodesicMap(free), routine, passing, heeding)
        self.life = Life(Mind([agent]), START, mission.agent_speed_m_s)
        self.places: list[Point] = []

    def go_on(self, robots: Mapping[str, Point], until_s: float) -> None:
        while self.life.now_s < until_s - 1e-9:
            for robot, place in robots.items():
                state = State(position=place, velocity=(0.0, 0.0), mode="arrived")
                envelope = Envelope(sender=robot, incarnation=0, sequence=0, sent_at_s=0.0, body=state)
                self.life.hear(Heard(Address("team", robot, "state"), envelope))
            self.life.live_until(self.life.now_s + 0.1)
            self.places.append(self.life.driver.pose())
            for place in (place for name, place in robots.items() if name != "base"):
                assert math.dist(place, self.places[-1]) > APART_M - 1e-6, f"{place} at {self.life.now_s:.1f} s"

    @property
    def length_m(self) -> float:
        return float(np.hypot(*np.diff([START, *self.places], axis=0).T).sum())


def script(*goals: Point) -> Scripted:
    return Scripted(goals=goals, pause_s=0.0, start_after_s=0.0)


def ask(goal: Point, correlation: str, operator: str = "anna") -> Heard:
    body = Goal(goal=goal, correlation=correlation)
    envelope = Envelope(sender=operator, incarnation=0, sequence=0, sent_at_s=0.0, body=body)
    return Heard(Address("team", operator, "goal", operator=True), envelope)
