"""The rough number of robots with the figures behind it, as ``size`` and ``map`` report them."""

from __future__ import annotations

from typing import TYPE_CHECKING

import numpy as np
from msgspec import UNSET, UnsetType, structs

from launcher.describe.scenario_file.scenario import ScenarioFault
from launcher.describe.scenario_file.team_reach import shortest_chain
from launcher.describe.starter.storey_starts import share_robots, with_starts
from launcher.describe.starter.storey_ways import on_wheels
from launcher.simulate.sizing.answer import RoughAnswer, StoreyFacts
from planning.trees.deployment import NO_CHAIN

if TYPE_CHECKING:
    from launcher.describe.starter.chain_reach import ChainReach


def answer_roughly(reach: ChainReach) -> RoughAnswer:
    """The rough number of robots, and the shares of the floor that chains reach."""
    robots = reach.count_roughly()
    chains = reach.chains
    near_walls = reach.walks.environment.polygon.buffer(reach.person_radius_m, join_style="mitre")

    return RoughAnswer(
        robots=robots,
        chain=shortest_chain(reach.shares),
        reached=reach.shares,
        walkable=min(1.0, near_walls.area / reach.floor.area),
        persons=reach.persons,
        standing=UNSET if chains is None or chains.climbs else chains.most_needed,
        storeys=describe_storeys(reach, robots),
        routers=len(reach.scenario.placed_routers) or UNSET,
    )


def describe_storeys(reach: ChainReach, robots: int) -> tuple[StoreyFacts, ...] | UnsetType:
    """The storeys of a building with a team of the given size; unset for a single floor."""
    building = reach.floor.building
    scenario = reach.scenario
    if building is None or reach.chains is None:
        return UNSET

    team = structs.replace(scenario, robots=structs.replace(scenario.robots, count=robots, starts=()))
    wheeled = on_wheels(team)
    try:
        starts = zip(team.by_robot, with_starts(team, reach.ground, reach.chains.wanted).robots.starts, strict=False)
        shared = [building.storey_of(start) for name, start in starts if name in wheeled]
    except ScenarioFault:  # a first guess may have no room
        shared = share_robots(len(wheeled), reach.chains.wanted)

    storeys = []
    for number, storey in enumerate(building.storeys):
        needed = reach.robots[reach.floor.space.are_on_storey(reach.spots, number)]
        facts = StoreyFacts(
            name=storey.name,
            toured=len(needed) > 0,
            reached=float(np.mean(needed != NO_CHAIN)) if len(needed) else 0.0,
            robots=shared.count(number) if wheeled else None,
        )
        storeys.append(facts)
    return tuple(storeys)
