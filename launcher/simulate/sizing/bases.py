"""Tries other positions for the base station, if its position is only a suggestion of Sightline's.

The floor's geometry ranks the positions, because that costs a thousandth of a tour and involves no chance. Tours then
overrule the ranking only if they show clearly that another position is better.
"""

from __future__ import annotations

import contextlib
import math
from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import TYPE_CHECKING, Final

import numpy as np
import shapely
from msgspec import structs

from launcher.describe.scenario_file.robot_tables import MOST_ROBOTS
from launcher.describe.starter.chain_reach import ChainReach
from launcher.describe.starter.first_scenario import place_team
from launcher.describe.starter.in_the_way import are_in_the_way
from launcher.describe.starter.opened_scenario import OpenedScenario
from launcher.describe.starter.storey_ways import storey_around
from launcher.simulate.sizing.contact import compare_teams, sum_up
from launcher.simulate.sizing.rough_answer import answer_roughly
from launcher.simulate.sizing.routes import TourRoutes
from planning.arrays import Ints
from planning.placements.limited_links import limit_links
from planning.trees.deployment import NO_CHAIN

if TYPE_CHECKING:
    from launcher.simulate.sizing.answer import TourResult
    from protocol.messages import Point

OTHERS: Final = 2
"""Number of positions that are tried besides the suggested one."""

MOST_RANKED: Final = 200
"""Number of positions that are ranked. Each position is judged by its chains to twice this number of spots."""

OFF_WALL_M: Final = 0.5

APART_M: Final = 5.0
"""Least distance between two positions that are both tried."""

MOST_REFUSED: Final = 6
"""The search for further positions ends when this many positions have had no room for the team."""


class BaseSite:
    """A scenario with its base station at one position, and the results that need no simulation.

    Raises:
        ScenarioFault: the base station or a person has no room.
        ValueError: the map cannot be planned on.
    """

    def __init__(self, opened: OpenedScenario) -> None:
        self.opened = opened
        self.reach = ChainReach(opened)
        self.rough = answer_roughly(self.reach)
        self.routes = TourRoutes(self.reach, opened.scenario)
        self.position: Point = opened.scenario.base.position
        self.in_swing = bool(are_in_the_way(self.reach.floor, np.array([self.position]))[0])


def move_base(opened: OpenedScenario, position: Point, *, suggested: bool = False) -> OpenedScenario:
    """The scenario with the base station at a position. A single person starts near it; a crew keeps its starts.

    Raises:
        ScenarioFault: there is no room for a team.
    """
    scenario = opened.scenario
    ground = opened.ground
    agent = scenario.agent
    if _can_move(opened) and position != scenario.base.position:
        ground.check_inside("the base station", position, scenario.margin_m, "the robots' margin")
        places, _ = place_team(str(opened.file), ground.environment, scenario.clear_radius_m, None, base=position)
        agent = structs.replace(agent, start=places.start)
    base = structs.replace(scenario.base, position=position, suggested=position if suggested else None)
    return replace(opened, scenario=structs.replace(scenario, base=base, agent=agent))


def may_try_others(opened: OpenedScenario) -> bool:
    """Whether Sightline may choose the position of the base station."""
    return opened.scenario.base.is_suggested and _can_move(opened)


def find_sites(suggested: BaseSite) -> list[BaseSite]:
    """Return the suggested site and up to :data:`OTHERS` sites that are clear of doors, the most promising first."""
    sites = [suggested]
    refused = 0
    for position in _rank_positions(suggested.reach, suggested.position):
        if len(sites) > OTHERS or refused >= MOST_REFUSED:
            break
        if all(math.dist(position, site.position) >= APART_M for site in sites[1:]):
            refused += 1
            with contextlib.suppress(ValueError):
                sites.append(BaseSite(move_base(suggested.opened, position, suggested=True)))
                refused -= 1
    return sorted(sites, key=lambda site: (site.in_swing, _chain_cost(site.reach.robots_to_range)))


def choose_site(tours: Sequence[Sequence[TourResult]]) -> int:
    """The number of the site to take, given one team's tours at each site in the order of :func:`find_sites`.

    The first site must have a tour. It is chosen unless another site is clearly better.
    """
    (first,) = sum_up(tours[0])
    better = {}
    for number, own in enumerate(tours):
        if number and own and (gain := compare_teams(own, tours[0])) is not None:
            (team,) = sum_up(own)
            if not team.stalled and (first.stalled or gain.low > 0.0 or team.low > first.high):
                better[number] = gain.gain
    return max(better, key=better.__getitem__, default=0)


def _can_move(opened: OpenedScenario) -> bool:
    return opened.scenario.map is not None and not opened.scenario.agents


def _rank_positions(reach: ChainReach, base: Point) -> Iterator[Point]:
    """Yield positions that are clear of walls and doors. Positions with shorter chains to the whole floor come first.

    In a building they lie on the storey of the base station, since that is where the team comes in.
    """
    floor = reach.floor
    spots = reach.spots[reach.robots_to_range != NO_CHAIN].round(2)
    spots = spots[storey_around(floor, base).contains(spots)]
    at_wall = shapely.dwithin(floor.polygon.boundary, shapely.points(spots), OFF_WALL_M)
    is_clear = ~(at_wall | are_in_the_way(floor, spots))
    positions = spots[is_clear][:MOST_RANKED]
    goals = reach.spots[: 2 * MOST_RANKED]
    graph = limit_links(reach.roadmap.graph, reach.roadmap.links)
    costs = [_chain_cost(graph.relays_to(position, goals)) for position in positions]
    yield from ((x, y) for x, y in positions[np.argsort(costs, kind="stable")].tolist())


def _chain_cost(robots: Ints) -> float:
    """Return the mean square of the chains' lengths (n,).

    Lengths are squared because long chains break most often. A spot that no chain reaches counts with the greatest
    length.
    """
    return float(np.mean(np.where(robots == NO_CHAIN, MOST_ROBOTS, robots) ** 2))
