"""Analyses the floor on which the person walks. Finds how much of it chains reach, and derives the rough answer."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from functools import cached_property, lru_cache
from typing import TYPE_CHECKING, Final

import numpy as np
import shapely
from msgspec import UNSET, UnsetType, structs

from launcher.describe.scenario_file.enough_robots import check_reach
from launcher.describe.scenario_file.preparation import make_mission, roadmap_of
from launcher.describe.scenario_file.robot_tables import MOST_ROBOTS
from launcher.describe.scenario_file.scenario import ScenarioFault
from launcher.describe.scenario_file.starts import checked_starts, explores
from launcher.describe.scenario_file.team_reach import spread_spots
from launcher.describe.scenario_file.true_floor import read_true_floor
from launcher.describe.starter.storey_chains import StoreyChains
from launcher.describe.starter.storey_starts import share_robots, with_starts
from launcher.describe.starter.storey_ways import on_wheels
from launcher.simulate.sizing.answer import RoughAnswer, StoreyFacts
from launcher.simulate.sizing.router_plan import RouterPlanner
from planning.arrays import Bools, Floats, Ints
from planning.placements.limited_links import limit_links
from planning.space import Space
from planning.trees.deployment import NO_CHAIN
from planning.world.world import World

if TYPE_CHECKING:
    from launcher.describe.starter.first_scenario import OpenedScenario
    from planning.environment import Environment
    from protocol.messages import Point

PRACTICALLY_ALL: Final = 0.995
"""The share of the reachable floor that a chain has to reach. The last small corners do not justify a longer chain."""

AHEAD: Final = 2
"""Number of robots that a team needs in addition to a chain by sight, as a rule of thumb. One robot waits at the next
corner while the other catches up."""

PASSED_M: Final = 3.0
"""A tour covers the floor that is in sight of its path, up to this distance from the path."""


class ChainReach:
    """Spots that are spread evenly over the person's floor, and the robots that a chain to each needs.

    Args:
        opened: the scenario and its map. The number of its robots does not count.

    Raises:
        ScenarioFault: the base station or a person has no room.
        ValueError: the map cannot be planned on.
    """

    def __init__(self, opened: OpenedScenario) -> None:
        file = opened.file
        ground = opened.ground
        scenario = structs.replace(opened.scenario, robots=structs.replace(opened.scenario.robots, count=1, starts=()))
        truth = read_true_floor(file, scenario)
        checked_starts(scenario, ground, truth)
        check_reach(
            file, make_mission(opened.scenario, (scenario.base.position,) * opened.scenario.robot_count, None, {}, None)
        )

        self.floor: Environment = (truth or ground).environment
        """The floor on which the missions take place."""
        world = World(self.floor, scenario.base.position)
        self._radius_m = max(person.radius_m for person in scenario.persons.values())
        self.walks = world.space(self._radius_m, scenario.agent.start).geodesics
        """The person's shortest paths."""

        self._scenario = opened.scenario
        self._ground = ground
        building = self.floor.building
        if building is not None and ground.environment.building is None:
            raise ScenarioFault(f"{file}: world.map has storeys, and the team's map has none; give it as map instead")
        self.chains = find_chains(opened)
        """The chains of a building's storeys; None on a single floor."""

        spots = spread_spots(self.walks.environment)
        if building is not None:
            spots = spots[np.isfinite(self.walks.lengths(self.walks.nearest(scenario.agent.start), spots))]
        for table in scenario.world.things:
            spots = spots[~shapely.dwithin(shapely.Polygon(table.thing.outline), shapely.points(spots), self._radius_m)]
        self.spots: Floats = spots if len(spots) else np.array([scenario.agent.start])
        """The spots, (n, 2) float, in metres in the map frame."""

        if truth is not None and scenario.map is not None and not explores(scenario, ground):
            world = World(ground.environment, scenario.base.position)
        self._roadmap = roadmap = roadmap_of(opened.scenario, world)
        self.graph = limit_links(roadmap.graph, roadmap.links)
        """The positions at which relays can stand, and their links without routers."""
        self._persons = sum(not person.stays_with for person in scenario.persons.values())

    @cached_property
    def robots(self) -> Ints:
        """(n,) int: the robots that a chain to each spot needs; ``NO_CHAIN`` if none reaches it.

        Carried routers do not count, because a carried router helps only in the walk in which it is dropped.
        """
        return (self.chains or self._roadmap).relays_needed(self.spots)

    def answer_roughly(self) -> RoughAnswer:
        """The shares of the floor that chains reach, and a first guess of the team's size."""
        reached = np.cumsum(np.bincount(self.robots[self.robots != NO_CHAIN], minlength=1)) / len(self.spots)
        chain = shortest_chain(reached.tolist(), PRACTICALLY_ALL)
        near_walls = self.walks.environment.polygon.buffer(self._radius_m, join_style="mitre")

        robots = self._persons * chain + min(AHEAD, chain)
        standing = 0
        storeys = 1
        if self.chains is not None and not self.chains.climbs:
            standing = self.chains.most_needed
            storeys = len(self.chains.needs)
            robots = (self._persons - 1) * standing + sum(self.chains.wanted.values())
        if self._scenario.radio.links == "radio":
            # A link reaches around the next corner and through a ceiling. So no robot goes ahead, and storeys share
            # robots.
            robots = max(self._persons * chain, storeys)
        robots = min(max(1, robots), MOST_ROBOTS)

        return RoughAnswer(
            robots=robots,
            chain=chain,
            reached=tuple(reached.tolist()),
            walkable=min(1.0, near_walls.area / self.floor.area),
            persons=self._persons,
            standing=standing or UNSET,
            storeys=self.describe_storeys(robots),
            routers=len(self._scenario.placed_routers) or UNSET,
        )

    def plan_routers(self) -> RouterPlanner:
        """Build the tables for placing routers on this floor."""
        return RouterPlanner(self._scenario, self._roadmap, self.spots)

    def describe_storeys(self, robots: int) -> tuple[StoreyFacts, ...] | UnsetType:
        """The storeys of a building with a team of the given size; unset for a single floor."""
        building = self.floor.building
        scenario = self._scenario
        if building is None or self.chains is None:
            return UNSET

        team = structs.replace(scenario, robots=structs.replace(scenario.robots, count=robots, starts=()))
        wheeled = on_wheels(team)
        is_on = Space.of(building).are_on_storey
        try:
            starts = zip(team.by_robot, with_starts(team, self._ground, self.chains.wanted).robots.starts, strict=False)
            shared = [building.storey_of(start) for name, start in starts if name in wheeled]
        except ScenarioFault:  # a first guess may have no room
            shared = share_robots(len(wheeled), self.chains.wanted)

        return tuple(
            StoreyFacts(
                name=storey.name,
                toured=len(own := self.robots[is_on(self.spots, number)]) > 0,
                reached=float(np.mean(own != NO_CHAIN)) if len(own) else 0.0,
                robots=shared.count(number) if wheeled else None,
            )
            for number, storey in enumerate(building.storeys)
        )

    def passed_by(self, paths: Iterable[Sequence[Point] | Floats]) -> Bools:
        """Return which spots the paths cover, (n,) bool.

        Each path is (m, 2) in metres, and may stay at one position.
        """
        passed = np.zeros(len(self.spots), dtype=np.bool_)
        for corners in (piece for path in paths for piece in self.floor.space.split(path)):
            along_m = np.append(0.0, np.cumsum(np.hypot(*np.diff(corners, axis=0).T)))
            steps_m = np.append(np.arange(0.0, along_m[-1], PASSED_M / 6.0), along_m[-1])
            for step in np.column_stack([np.interp(steps_m, along_m, axis) for axis in corners.T]):
                near = np.flatnonzero(~passed & (np.hypot(*(self.spots - step).T) <= PASSED_M))
                if len(near):
                    passed[near] = self.floor.line_of_sight(step, self.spots[near])
        return passed


@lru_cache(maxsize=1)
def _find_chains(opened: OpenedScenario) -> StoreyChains:
    return StoreyChains(opened.scenario, opened.ground.environment)


def find_chains(opened: OpenedScenario) -> StoreyChains | None:
    """The chains of a scenario in a building; None on a single floor. The latest results are cached."""
    return None if opened.ground.environment.building is None else _find_chains(opened)


def shortest_chain(reached: Sequence[float], share: float) -> int:
    """Return the fewest robots that reach a given share of the reachable floor.

    ``reached`` is as in the rough answer.
    """
    return next(robots for robots, part in enumerate(reached) if part >= share * reached[-1])
