"""Chaos in a small house of three storeys, with straight stairs, stairs that turn, and a lift."""

from __future__ import annotations

from functools import cache
from random import Random
from typing import Final

from msgspec import structs

from agents.mission import Mission, RobotBuild, Touring
from planning.environment import Environment
from planning.map_files.storeys.drawn_building import DrawnBuilding, DrawnLift, DrawnStairs, DrawnStorey
from planning.map_files.storeys.stacking import stack
from tests.faults.chaos_mission import ChaosCase

HOUSE: Final = "house"
"""The name of the map in a case."""


@cache
def chaos_house() -> Environment:
    floor = Environment([(0, 0), (11, 0), (11, 8), (0, 8)], [[(3.0, 3.6), (4.5, 3.6), (4.5, 4.0), (3.0, 4.0)]])
    stairs = (
        DrawnStairs(ends=((9.9, 2.5, "ground"), (9.9, 5.5, "first")), width_m=1.6),
        DrawnStairs(ends=((6.5, 7.1, "first"), (6.5, 5.5, "second")), turns=((4.2, 7.1), (4.2, 5.5)), width_m=1.4),
    )
    lift = DrawnLift(outline=((0.0, -1.5), (1.5, -1.5), (1.5, 0.3), (0.0, 0.3)), storeys=("ground", "second"))
    storeys = tuple(DrawnStorey(name, 3.0 * number, floor) for number, name in enumerate(("ground", "first", "second")))
    return stack(DrawnBuilding(HOUSE, storeys, stairs, (lift,)))


def with_stairs(mission: Mission, case: ChaosCase) -> Mission:
    """The same mission with robots most of which climb, and a first person who soon leaves the storey."""
    chance = Random(f"{case.seed}/stairs")
    fleet: dict[str, RobotBuild] = {}
    for robot in mission.robots:
        build = mission.build_of(robot.name)
        fleet[robot.name] = structs.replace(
            build, climb_m_s=min(build.robot_speed_m_s, 0.7) if chance.random() < 0.8 else None
        )
    (name, first), *others = mission.person_traits.items()
    first = structs.replace(first, behaviour=Touring(start_after_s=1.0), speed_m_s=1.0, barometer=chance.random() < 0.5)
    with_person = mission.with_crew({name: first, **dict(others)})
    return structs.replace(with_person, crew=with_person.crew if others else {}).with_fleet(fleet)
