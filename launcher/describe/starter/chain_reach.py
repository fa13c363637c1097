"""How much of the person's floor static chains reach, and the *rough number* of robots that follows from that.

Every command, and the editor, takes that number from :meth:`ChainReach.count_roughly`. Only ``size`` tests it.
"""

from __future__ import annotations

from functools import cached_property, lru_cache
from typing import TYPE_CHECKING, Final

import numpy as np
import shapely
from msgspec import structs

from launcher.describe.scenario_file.enough_robots import check_reach
from launcher.describe.scenario_file.preparation import make_mission, roadmap_of
from launcher.describe.scenario_file.robot_tables import MOST_ROBOTS
from launcher.describe.scenario_file.scenario import ScenarioFault
from launcher.describe.scenario_file.starts import checked_starts, explores
from launcher.describe.scenario_file.team_reach import count_for_contact, shortest_chain, spread_spots, tally_shares
from launcher.describe.scenario_file.true_floor import read_true_floor
from launcher.describe.starter.storey_chains import StoreyChains
from launcher.wording import counted
from planning.world.world import World

if TYPE_CHECKING:
    from launcher.describe.starter.opened_scenario import OpenedScenario
    from planning.arrays import Floats, Ints
    from planning.environment import Environment

AHEAD: Final = 2
"""Number of robots that a team needs in addition to a chain by sight, as a rule of thumb. One robot waits at the next
corner while the other catches up."""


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
        self.person_radius_m = max(person.radius_m for person in scenario.persons.values())
        self.walks = world.space(self.person_radius_m, scenario.agent.start).geodesics
        """The person's shortest paths."""

        self.scenario = opened.scenario
        self.ground = ground
        building = self.floor.building
        if building is not None and ground.environment.building is None:
            raise ScenarioFault(f"{file}: world.map has storeys, and the team's map has none; give it as map instead")
        self.chains = find_chains(opened)
        """The chains of a building's storeys; None on a single floor."""

        spots = spread_spots(self.walks.environment)
        if building is not None:
            spots = spots[np.isfinite(self.walks.lengths(self.walks.nearest(scenario.agent.start), spots))]
        for table in scenario.world.things:
            outline = shapely.Polygon(table.thing.outline)
            spots = spots[~shapely.dwithin(outline, shapely.points(spots), self.person_radius_m)]
        self.spots: Floats = spots if len(spots) else np.array([scenario.agent.start])
        """The spots, (n, 2) float, in metres in the map frame."""

        if truth is not None and scenario.map is not None and not explores(scenario, ground):
            world = World(ground.environment, scenario.base.position)
        self.roadmap = roadmap_of(opened.scenario, world)
        """The positions at which relays can stand, and their links."""
        self.persons = sum(not person.stays_with for person in scenario.persons.values())
        """The number of persons who choose their own paths."""

    @cached_property
    def robots(self) -> Ints:
        """(n,) int: the robots that link a person at each spot to the base station; ``NO_CHAIN`` if none do.

        Carried routers do not count, because a carried router helps only in the walk in which it is dropped.
        """
        if self.chains is not None:
            return self.chains.count_for_contact(self.spots)
        return count_for_contact(self.roadmap, self.spots)

    @cached_property
    def robots_to_range(self) -> Ints:
        """As :attr:`robots`, for a chain whose last robot also sees a person whom the team has to range."""
        return (self.chains or self.roadmap).relays_needed(self.spots)

    @cached_property
    def shares(self) -> tuple[float, ...]:
        """The shares of the person's floor that static chains of 0, 1, 2… robots reach."""
        return tally_shares(self.robots)

    def count_roughly(self) -> int:
        """The rough number of robots for this floor, these robots and this radio; at least 1.

        Each person gets the shortest static chain that reaches practically all of the floor. A link by sight ends at
        the next corner without warning, so further robots go ahead. A link by radio passes that corner, so none do.
        """
        chain = shortest_chain(self.shares)
        wheeled = self.chains if self.chains is not None and not self.chains.climbs else None

        if self.scenario.radio.links == "radio":
            # A link passes a ceiling too, so the storeys share their chains. But no robot on wheels changes its storey.
            robots = max(self.persons * chain, len(wheeled.served) if wheeled else 0)
        elif wheeled:
            robots = (self.persons - 1) * wheeled.most_needed + sum(wheeled.wanted.values())
        else:
            robots = self.persons * chain + min(AHEAD, chain)
        return min(max(1, robots), MOST_ROBOTS)


def state_rough(robots: int, routers: int = 0) -> str:
    """State the rough number in the one sentence that all commands print. It assumes that many placed ``routers``."""
    besides = f", besides {counted(routers, 'placed router')}" if routers else ""
    return f"Rough answer, not simulated: about {counted(robots, 'robot')}{besides}."


@lru_cache(maxsize=1)
def _find_chains(opened: OpenedScenario) -> StoreyChains:
    return StoreyChains(opened.scenario, opened.ground.environment)


def find_chains(opened: OpenedScenario) -> StoreyChains | None:
    """The chains of a scenario in a building; None on a single floor. The latest results are cached."""
    return None if opened.ground.environment.building is None else _find_chains(opened)
