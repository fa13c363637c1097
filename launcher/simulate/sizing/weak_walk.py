"""Chooses a walk to the rooms that a team covers worst. Positions are metres in the map frame."""

from __future__ import annotations

import math
from typing import TYPE_CHECKING, Final

import numpy as np
from msgspec import structs
from scipy.spatial.distance import cdist

from launcher.simulate.sizing.routes import measure_walk_m
from planning.environment.named_rooms import room_at
from planning.trees.deployment import NO_CHAIN

if TYPE_CHECKING:
    from launcher.describe.scenario_file.scenario import Scenario
    from launcher.describe.starter.chain_reach import ChainReach
    from launcher.simulate.sizing.router_plan import RouterPlan
    from planning.arrays import Floats

MOST_GOALS: Final = 3

APART_M: Final = 6.0
"""Length of a walk within which two spots count as one room, because many maps name no rooms."""

LONGEST_S: Final = 120.0
"""Further goals are added only while the walk lasts at most this long. The first goal may be at any distance."""

SPARE: Final = 1.1
"""Duration of the mission, as a multiple of the time that the shortest paths take."""

SPARE_IF_HEEDING: Final = 2.0
"""Duration of the mission for a person who heeds the advice, as a multiple of the time that the shortest paths take."""


def with_weak_walk(scenario: Scenario, reach: ChainReach, plan: RouterPlan) -> Scenario:
    """Return the scenario with a person who walks to the worst covered spots, the nearest first.

    The duration is set to fit that walk.

    Args:
        scenario: has a single simulated person.
        reach: the analysis of the scenario's floor.
        plan: the team's coverage of the spots of ``reach``.
    """
    person = scenario.agent
    goals = np.empty((0, 2))
    walk_s = 0.0
    speed_m_s = person.speed_m_s
    if person.heeds and scenario.robot_count:
        speed_m_s = min(speed_m_s, scenario.robots.speed_m_s)
    for spot in _find_weakest(reach, plan):
        ordered, paths = _order(reach, reach.walks.nearest(person.start), np.vstack([goals, spot]))
        length_m = sum(measure_walk_m(reach.floor.space, person, path) for path in paths)
        seconds = length_m / speed_m_s + person.pause_s * len(ordered)
        if not len(goals) or seconds <= LONGEST_S:
            goals = ordered
            walk_s = seconds
    return structs.replace(
        scenario,
        agent=structs.replace(person, behaviour="script", goals=tuple((x, y) for x, y in goals.tolist())),
        duration_s=math.ceil(person.start_after_s + (SPARE_IF_HEEDING if person.heeds else SPARE) * walk_s),
    )


def _find_weakest(reach: ChainReach, plan: RouterPlan) -> list[Floats]:
    """Find the worst spots (2,) of different rooms, rounded to 1 cm, the worst first.

    If two spots are covered equally, the farther spot counts as worse.
    """
    spots = plan.spots.round(2)
    rooms = reach.floor.rooms
    left = reach.walks.environment.contains(spots)
    if plan.robots:  # a scenario with robots is refused for a goal that no chain reaches
        left &= reach.robots_to_range != NO_CHAIN
    weakest = list["Floats"]()
    taken = []
    for row in np.lexsort((-cdist(spots, plan.members).min(axis=1), plan.values)):
        if len(weakest) == MOST_GOALS:
            break
        if left[row] and ((room := room_at(rooms, spots[row])) is None or room not in taken):
            weakest.append(spots[row])
            taken.append(room)
            left[left] = reach.walks.lengths(spots[row], spots[left]) > APART_M
    return weakest or [reach.spots[0]]


def _order(reach: ChainReach, here: Floats, goals: Floats) -> tuple[Floats, list[Floats]]:
    """Order goals (g, 2) so that each is the nearest to the previous goal.

    Return the goals, and the path (m, 2) to each.
    """
    ordered = []
    paths = []
    while len(goals):
        nearest = int(reach.walks.lengths(here, goals).argmin())
        paths.append(reach.walks.path(here, goals[nearest]))
        ordered.append(here := goals[nearest])
        goals = np.delete(goals, nearest, axis=0)
    return np.array(ordered), paths
