"""Finds the robot that is the relay or the escort of a person, by the true positions on the true floor.

The team's own plan does not count. So a fault by role hits comparable robots under any policy, and needs no leader.
"""

from __future__ import annotations

import math
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from functools import cached_property

import numpy as np

from agents.mission import Mission, brief
from agents.peer.composition import Casting
from agents.simulated.visit import is_there
from launcher.describe.scenario_file.fault_timetable import RELAY, DeadRadio, Fault, cut_pairs
from launcher.review.judging.breaks.chain_breaks import ways_from
from launcher.review.judging.true_links import TrueLinks
from launcher.review.trace.mission_trace import MissionTrace
from planning.paths.geodesic import GeodesicMap
from protocol.messages import Point


@dataclass(frozen=True)
class TrueState:
    """A team at one moment."""

    time_s: float
    """Mission time."""
    places: Mapping[str, Point]
    """Positions of the running peers, and of the routers that robots have dropped; metres, map frame."""
    faults: Sequence[Fault] = ()
    """The faults that have begun and are not over."""


class TrueRoles:
    """Finds the robot that has a role. Nothing is computed before the first call of :meth:`find`.

    Args:
        mission: the team's mission.
        casting: has the true floor and its obstacles.
        sees: says whether two positions see each other in an external simulator; None: the true floor decides.
    """

    def __init__(self, mission: Mission, casting: Casting, sees: Callable[[Point, Point], bool] | None = None) -> None:
        self._mission = mission
        self._casting = casting
        self._sees = sees
        self._persons = brief(mission).team.persons
        self._robots = [robot.name for robot in mission.robots]

    def find(self, role: str, person: str | None, state: TrueState) -> str | None:
        """The robot that has a role; None if no robot has it, or the person is not in the building.

        Args:
            role: ``relay`` or ``escort``.
            person: the person whose relay or escort is meant; None: the first person.
            state: the true state of the team.
        """
        person = person or self._mission.tracked_agent.name
        if person not in state.places or not is_there(self._persons[person], state.places[person], state.time_s):
            return None
        return self._relay(person, state) if role == RELAY else self._escort(person, state)

    def _relay(self, person: str, state: TrueState) -> str | None:
        """The middle robot of the chain with the fewest hops. Of two middle robots, the first from the base counts."""
        robots = [name for name in self._chain(person, state) if name in self._robots]
        return robots[(len(robots) - 1) // 2] if robots else None

    def _chain(self, person: str, state: TrueState) -> list[str]:
        """The chain from the base station to a person, found as in a run's report; empty if there is no chain."""
        base = self._mission.base_station.name
        running = self._mission.router_traits
        routers = {name: position for name, position in self._mission.routers.items() if name not in running}
        places = {**state.places, **routers}

        others = self._persons.keys() - {person}  # persons relay nothing
        others |= {fault.who for fault in state.faults if isinstance(fault, DeadRadio)}
        peers = [entry.name for entry in self._mission.roster]
        members = dict.fromkeys((*peers, *routers, *self._mission.bodies))  # this order decides between equal chains
        names = [name for name in members if name in places and name not in others]
        if base not in names or person not in names:
            return []

        linked = self._links.at(state.time_s).among(np.array([places[name] for name in names]), self._sees)
        for fault in state.faults:
            for pair in cut_pairs(fault, peers):
                if set(pair) <= set(names):
                    i, j = map(names.index, pair)
                    linked[i, j] = linked[j, i] = False
        return [names[index] for index in ways_from(names.index(base), linked).get(names.index(person), ())]

    def _escort(self, person: str, state: TrueState) -> str | None:
        """The robot with the shortest walk to a person, round walls and over stairs."""
        paths = self._paths
        start = paths.nearest(state.places[person])
        robots = (robot for robot in self._robots if robot in state.places)
        walks_m = {robot: paths.length(start, paths.nearest(state.places[robot])) for robot in robots}
        return min((robot for robot in walks_m if walks_m[robot] < math.inf), key=walks_m.__getitem__, default=None)

    @cached_property
    def _links(self) -> TrueLinks:
        casting = self._casting
        return TrueLinks(
            MissionTrace.of((), self._mission, 0.0, casting.true_floor, casting.scenery, casting.environment.space),
            casting.environment,
        )

    @cached_property
    def _paths(self) -> GeodesicMap:
        floor = self._casting.truth.floor
        return GeodesicMap(floor.walkable or floor)
