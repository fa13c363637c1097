"""The goals of tours that together cover a floor.

Every tour begins at the person's start, so a fixed short time would never see the far end of a large floor. A tour
therefore consists of whole legs, however long they are. Each goal is drawn evenly from the floor that no earlier leg
has passed. The first goal of the first tour is the hardest. Of the spots at which a robot needs the longest chain
to see the person, it is the farthest.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from itertools import pairwise
from typing import TYPE_CHECKING, Final

import numpy as np

from launcher.describe.scenario_file.team_reach import shortest_chain, tally_shares
from planning.arrays import Bools, Floats
from planning.building_limits import STAIRS_M_S
from planning.environment.building_floor import RIDE_M
from planning.trees.deployment import NO_CHAIN

if TYPE_CHECKING:
    from launcher.describe.scenario_file.person_tables import Agent
    from launcher.describe.scenario_file.scenario import Scenario
    from launcher.describe.starter.chain_reach import ChainReach
    from planning.space import Space
    from protocol.messages import Point

LEAST_S: Final = 45.0
"""Least duration of a tour. Legs are added until the tour lasts this long. So the easy start beside the gathered team
has little weight."""

PAUSE_S: Final = 2.0
"""The person's rest at each goal."""

PASSED_M: Final = 3.0
"""A tour covers the floor that is in sight of its path, up to this distance from the path."""


@dataclass(frozen=True)
class TourRoute:
    """The route of one person in one tour."""

    goals: tuple[Point, ...]
    length_m: float
    """The route's length. Stairs and lifts count as the distance that the person would walk on a level floor in the
    same time."""
    seconds: float
    """The mission time at which the person arrives at the last goal, if nothing holds them up.
    A person who heeds the advice is expected to be no faster than the slowest robot."""


class TourRoutes:
    """Draws tours as they are asked for. A tour depends only on the scenario and on its number.

    Args:
        reach: the floor.
        scenario: gives the persons and the seed.
    """

    def __init__(self, reach: ChainReach, scenario: Scenario) -> None:
        self._reach = reach
        self._persons = {name: one for name, one in scenario.persons.items() if not one.stays_with}
        self._robots_m_s = min(one.robots.speed_m_s for one in scenario.by_robot.values())
        self._rng = np.random.default_rng(scenario.seed)
        needed = reach.robots_to_range
        self._chained = (needed != NO_CHAIN) & (needed <= shortest_chain(tally_shares(needed)))
        self._passed = np.zeros(len(reach.spots), dtype=np.bool_)
        self._tours: list[dict[str, TourRoute]] = []

    def __getitem__(self, tour: int) -> dict[str, TourRoute]:
        """The route of each person who chooses their own way, in the tour with this number, from 0."""
        while len(self._tours) <= tour:
            self._tours.append({name: self._draw(person) for name, person in self._persons.items()})
        return self._tours[tour]

    def follow(self, routes: Mapping[str, TourRoute]) -> dict[str, TourRoute]:
        """Return routes that lead from this scenario's starts to the goals of another scenario's tour."""
        walks = self._reach.walks
        followed = {}
        for name, person in self._persons.items():
            goals = routes[name].goals
            legs = pairwise([walks.nearest(person.start), *map(np.array, goals)])
            length_m = sum(measure_walk_m(self._reach.floor.space, person, walks.path(*leg)) for leg in legs)
            followed[name] = self._route(person, goals, length_m)
        return followed

    def _route(self, person: Agent, goals: tuple[Point, ...], length_m: float) -> TourRoute:
        seconds = self._walk_s(person, len(goals), length_m)
        return TourRoute(goals, length_m, person.enters_s + person.start_after_s + seconds - PAUSE_S)

    def _walk_s(self, person: Agent, goals: int, length_m: float) -> float:
        speed_m_s = min(person.speed_m_s, self._robots_m_s) if person.heeds else person.speed_m_s
        return length_m / speed_m_s + PAUSE_S * goals

    def _draw(self, person: Agent) -> TourRoute:
        reach = self._reach
        goals = list["Point"]()
        length_m = 0.0
        # A person who heeds the advice would wait for ever on the way to a spot that the chain does not reach.
        allowed = self._chained | (not (person.heeds and self._chained.any()))
        here = reach.walks.nearest(person.start)
        while self._walk_s(person, len(goals), length_m) < LEAST_S:
            goal = reach.spots[self._choose(here, allowed)]
            path = reach.walks.path(here, goal)
            self._passed |= find_passed(reach, [path])
            goals.append((float(goal[0]), float(goal[1])))
            here = goal
            length_m = length_m + measure_walk_m(reach.floor.space, person, path)
        return self._route(person, tuple(goals), length_m)

    def _choose(self, here: Floats, allowed: Bools) -> int:
        """Choose the next goal of a person at a position (2,), among the allowed spots (n,)."""
        reach = self._reach
        if not self._passed.any():
            return int(np.lexsort((reach.walks.lengths(here, reach.spots), reach.robots_to_range, self._chained))[-1])
        if self._passed[allowed].all():  # the whole floor is covered, so begin to cover it again
            self._passed = find_passed(reach, [here[None]])
        left = allowed & ~self._passed
        return int(self._rng.choice(np.flatnonzero(left if left.any() else allowed)))


def find_passed(reach: ChainReach, paths: Iterable[Sequence[Point] | Floats]) -> Bools:
    """Return which spots of ``reach`` the paths cover, (n,) bool.

    Each path is (m, 2) in metres, and may stay at one position.
    """
    passed = np.zeros(len(reach.spots), dtype=np.bool_)
    for corners in (piece for path in paths for piece in reach.floor.space.split(path)):
        along_m = np.append(0.0, np.cumsum(np.hypot(*np.diff(corners, axis=0).T)))
        steps_m = np.append(np.arange(0.0, along_m[-1], PASSED_M / 6.0), along_m[-1])
        for step in np.column_stack([np.interp(steps_m, along_m, axis) for axis in corners.T]):
            near = np.flatnonzero(~passed & (np.hypot(*(reach.spots - step).T) <= PASSED_M))
            if len(near):
                passed[near] = reach.floor.line_of_sight(step, reach.spots[near])
    return passed


def measure_walk_m(space: Space, person: Agent, path: Floats) -> float:
    """The length of a path (m, 2) in metres, as :attr:`TourRoute.length_m` counts it."""
    pieces = space.split(path)
    starts = [piece[0] for piece in pieces]
    rides = sum(not (one or other) for one, other in pairwise(space.are_on_stairs(starts).tolist()))
    on_stairs: list[bool] = space.are_on_steps(starts).tolist()
    slower = max(1.0, person.speed_m_s / STAIRS_M_S)
    return RIDE_M * rides + sum(_length_m(one) * slower**flag for one, flag in zip(pieces, on_stairs, strict=True))


def _length_m(path: Floats) -> float:
    return float(np.hypot(*np.diff(path, axis=0).T).sum())
