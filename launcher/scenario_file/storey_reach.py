"""Which storeys of a building the robots can get to, and which their links reach."""

from __future__ import annotations

from collections.abc import Iterable

import numpy as np

from agents.policies.roadmap import Roadmap
from launcher.scenario_file.scenario import Scenario
from planning.trees.relays import count_links


def check_storeys(scenario: Scenario, roadmap: Roadmap) -> tuple[str, ...]:
    """Warnings of storeys that no robot or no link can reach, and of keys that need a building on a single floor."""
    building, team, links = roadmap.world.free.building, roadmap.team, roadmap.links.strained
    if building is None:
        given = [f"{table}.barometer" for table, person in scenario.person_tables.items() if person.barometer]
        return tuple(f"{key} is true, and the map is one floor: it has no effect" for key in given)
    positions, is_reached = roadmap.graph.positions, np.zeros(len(roadmap.graph), dtype=np.bool_)
    for robot, kind in roadmap.fleet.items():
        is_reached |= np.isfinite(kind.graph.distances_from(kind.graph.geodesics.nearest(team.starts[robot])))
    members = np.vstack([team.base_position, positions[is_reached]])
    joined = members[count_links(links.linked(members, members), np.arange(len(members)) == 0) >= 0]
    is_linked = np.asarray(links.linked(joined, positions).any(axis=0))
    layers, names = building.layers_of(positions), [storey.name for storey in building.storeys]
    without_robot, without_link = (
        [name for number, name in enumerate(names) if not is_true[layers == number].any()]
        for is_true in (is_reached, is_linked)
    )
    warnings = []
    if without_robot:
        remedy = "add stairs that are wide enough" if team.envelope.climb_m_s else "set robots.climbs = true"
        warnings.append(f"no robot can get to {_name(without_robot)}; {remedy}, or let robots start there")
    if without_link:
        warnings.append(
            f"no link reaches {_name(without_link)}, so a person there is out of contact; put routers or robots at "
            "the stairs"
        )
    if stranded := [
        robot
        for robot, kind in roadmap.fleet.items()
        if team.robots[robot].battery_s is not None
        and not kind.graph.geodesics.joins(team.starts[robot], team.base_position)
    ]:
        warnings.append(
            f"no way leads {', '.join(stranded)} to the base station to charge, so the battery has to last for the "
            "whole mission"
        )
    starts = np.array([team.base_position, *(team.starts[robot] for robot in team.robots)])
    hops = count_links(links.linked(starts, starts), np.arange(len(starts)) == 0)
    cut_off = [robot for robot, count in zip(team.robots, hops[1:], strict=True) if count < 0]
    if cut_off and roadmap.briefing.radio.is_relayed:
        warnings.append(
            f"no link joins {', '.join(cut_off)} to the base station at the start, and a robot stands until it hears "
            "a leader; move the starts nearer to the stairs"
        )
    return tuple(warnings)


def _name(storeys: Iterable[str]) -> str:
    *others, last = (f"'{name}'" for name in storeys)
    return f"the storeys {', '.join(others)} and {last}" if others else f"the storey {last}"
