"""Missions in which the team first has to find the person. Chooses the person's start, and reports the search times."""

from __future__ import annotations

import math
from collections.abc import Iterator, Sequence
from itertools import product
from statistics import fmean, median
from typing import TYPE_CHECKING, Final

from msgspec import structs

from agents.mission import Accompanying
from agents.simulated.person.tour import Tour
from launcher.wording import counted
from planning.placements.compiled_map import CompiledMap
from planning.world.world import World
from protocol.messages import Point

if TYPE_CHECKING:
    from agents.mission import Mission
    from launcher.describe.scenario_file.preparation import Preparation
    from launcher.simulate.evaluation.outcomes import Outcome

SEEDS_APART: Final = 2**54
"""Offset between the seeds with which the persons of a crew draw their starts. No other mission has such seeds."""


def hide_agent(ready: Preparation, seed: int) -> tuple[Mission, float]:
    """Move each person's start far from the base station, and out of its sight if that is possible.

    Returns:
        The changed mission, and the seconds that the farthest robot needs to drive to such a start.
    """
    mission = ready.mission
    starts = dict[str, Point]()
    for number, agent in enumerate(mission.persons):
        walks = CompiledMap(
            ready.casting.truth.floor, radius_m=mission.agent_radius_m, containing=agent.start
        ).geodesics
        starts[agent.name] = Tour(walks, seed + number * SEEDS_APART).choose(mission.base_station.start) or agent.start

    # The persons are visited several times, because a companion may have a companion.
    for name, person in (*mission.person_traits.items(),) * len(starts):
        if isinstance(person.behaviour, Accompanying):
            starts[name] = starts[person.behaviour.person]
    roster = tuple(structs.replace(entry, start=starts.get(entry.name, entry.start)) for entry in mission.roster)

    drives = ready.casting.roadmap.graph.geodesics
    if not ready.environment.contains([*starts.values()]).all():  # the team's map has no path to a start
        base = mission.base_station.start
        lanes = World(ready.true_floor, base).lanes(mission.door_radii, mission.clear_radius_m)
        drives = CompiledMap(ready.true_floor, radius_m=mission.clear_radius_m, containing=base, lanes=lanes).geodesics

    away_s = max(
        drives.length(drives.nearest(robot.start), drives.nearest(start)) / mission.build_of(robot.name).robot_speed_m_s
        for robot, start in product(mission.robots, starts.values())
    )
    return structs.replace(mission, roster=roster), away_s


def describe_searches(outcomes: Sequence[Outcome]) -> Iterator[str]:
    """Yield the mean and worst time to find a hidden person, in a sentence for each behaviour, policy and team."""
    cells: dict[tuple[str, ...], list[tuple[float, float]]] = {}
    for one in outcomes:
        if one.away_s:
            # The time that a failed search would have needed is unknown, and longer than the mission. So a failed
            # search counts as worse than every successful search.
            search = (one.duration_s, math.inf) if one.found_s is None else (one.found_s, one.found_s / one.away_s)
            cells.setdefault(one.cell[1:], []).append(search)
    for cell, searches in cells.items():
        yield f"{', '.join(cell)}: {_describe_search(*zip(*searches, strict=True))}."


def _describe_search(times_s: Sequence[float], ratios: Sequence[float]) -> str:
    missed = ratios.count(math.inf)
    middle = median(ratios)
    never = f"never found in {missed} of {counted(len(ratios), 'mission')}"
    if missed == len(ratios):
        return f"{never}, so it takes at least {max(times_s):.0f} s"
    least = "at least " if missed else ""
    text = f"found after {least}{fmean(times_s):.0f} s on average and {least}{max(times_s):.0f} s at worst"
    if missed:
        text = f"{never}, so {text}"
    if math.isinf(middle):
        return text
    return (
        f"{text}; in the median {middle:.1f} times as long as the farthest robot needs to drive to the person's "
        f"start{', with misses ranked last' if missed else ''}"
    )
