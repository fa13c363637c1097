"""Missions in which a team with scanners is split again and again, and robots fail for good while the person walks."""

from __future__ import annotations

import math
from random import Random
from typing import Final

from msgspec import structs

from launcher.describe.scenario_file.fault_timetable import DeadRadio, Fault, Kill, Partition
from planning.environment import Environment
from protocol.messages import Point
from tests.faults.chaos_mission import ChaosCase, draw_fault, robot_names
from tests.faults.real_team import MAPS, MOST_ROBOTS, load_environment, start_places

FAULTS_UNTIL_S: Final = 20.0

GOAL_M: Final = (7.0, 15.0)
"""Least and greatest straight distance from the base station to the person's goal, which is out of its sight."""


def draw_split_case(seed: int) -> ChaosCase:
    """Splits in plain sight, faults of all kinds, and one or two robots that fail for good. Then the person stands."""
    chance = Random(f"{seed}/split")
    count = chance.randint(3, MOST_ROBOTS)
    name = chance.choice(MAPS)
    robots = robot_names(count)
    voters = ("base", *robot_names(count))
    faults: list[Fault] = []
    at_s = chance.uniform(2.0, 5.0)
    while (for_s := min(chance.uniform(2.0, 9.0), FAULTS_UNTIL_S - at_s)) > 1.0:
        group = tuple(chance.sample((*voters, "agent"), chance.randint(2, count)))
        noticed_after_s = chance.choice((0.0, 1.0, 3600.0))
        faults.append(
            Partition(at_s=round(at_s, 2), for_s=round(for_s, 2), group=group, noticed_after_s=noticed_after_s)
        )
        at_s += for_s + chance.uniform(-1.0, 3.0)
    begins_s = [round(chance.uniform(2.0, FAULTS_UNTIL_S - 3.0), 2) for _ in range(chance.randint(0, 3))]
    faults += [draw_fault(chance, voters, at_s, 3.0) for at_s in begins_s]
    faults += [
        chance.choice((Kill, Kill, DeadRadio))(at_s=round(chance.uniform(8.0, FAULTS_UNTIL_S), 2), who=who)
        for who in chance.sample(robots, chance.choice((1, 1, 2)) if count > 3 else 1)
    ]
    case = ChaosCase(
        seed=seed,
        robots=count,
        duration_s=150.0,
        map=name,
        steers=True,
        scanners=True,
        walls=chance.random() < 0.6,
        inexact=chance.random() < 0.3,
        announces=chance.random() < 0.3,
        planning_period_s=0.5,
        faults=tuple(sorted(faults, key=lambda fault: fault.at_s)),
    )
    return structs.replace(case, goal=_draw_goal(chance, load_environment(name), start_places(name, 0.4)[0]))


def _draw_goal(chance: Random, floor: Environment, base: Point) -> Point:
    free = floor.inflated(0.6)
    west, south, east, north = free.bounds
    while True:
        goal = round(chance.uniform(west, east), 2), round(chance.uniform(south, north), 2)
        if GOAL_M[0] <= math.dist(base, goal) <= GOAL_M[1] and free.contains([goal])[0] and not floor.sees(base, goal):
            return goal
