"""Missions on the packaged maps with several persons, robots that differ, and batteries, in which much goes wrong."""

from __future__ import annotations

from random import Random
from typing import Final

from msgspec import structs

from agents.core.wheel_limits import OFF_M, braking_m, braking_s
from agents.mission import Accompanying, Mission, PersonTraits, RobotBuild, RosterEntry, Touring, Wandering
from agents.peer.composition import Casting
from protocol.messages import Point
from tests.faults.chaos_mission import ChaosCase, draw_case, hamper, robot_names
from tests.faults.light_team import RADIUS_M
from tests.faults.real_team import MAPS, MOST_ROBOTS, furnish, load_environment, real_mission, start_places
from tests.faults.storey_team import HOUSE, with_stairs

PERSONS: Final = ("anna", "ben", "cleo", "dan")

GREATEST_M: Final = 0.4
"""No robot's radius and margin together are greater."""


def draw_crew_case(
    seed: int, robots: tuple[int, int] = (3, MOST_ROBOTS), duration_s: tuple[int, int] = (25, 35), persons: int = 0
) -> ChaosCase:
    """Faults of all kinds, with ``persons`` persons or else two to four; most fleets are mixed, some have batteries."""
    chance = Random(f"{seed}/crew")
    case = draw_case(seed, robots, duration_s, clocks=False)
    persons = persons or chance.choices((2, 3, 4), (5, 2, 1))[0]
    faults = tuple(
        structs.replace(fault, who=chance.choice(_names(persons))) if getattr(fault, "who", "") == "agent" else fault
        for fault in case.faults
    )
    return structs.replace(
        case,
        map=chance.choice(MAPS),
        persons=persons,
        mixed=chance.random() < 0.7,
        batteries=chance.random() < 0.5,
        steers=True,
        faults=faults,
    )


def draw_steered_case(seed: int) -> ChaosCase:
    """Robots that steer themselves, with any of: a crew, radio that ends at walls, things, and stuck bodies."""
    chance = Random(f"{seed}/steered")
    case = draw_crew_case(seed, (2, MOST_ROBOTS), (22, 32), chance.choices((1, 2, 3), (5, 3, 1))[0])
    case = structs.replace(case, walls=chance.random() < 0.5)
    case = furnish(case, _starts(case)) if chance.random() < 0.4 else case
    return hamper(case) if chance.random() < 0.25 else case


def draw_storeyed_case(seed: int) -> ChaosCase:
    """The same in a house of three storeys, and long enough for the robots to follow a person upstairs."""
    chance = Random(f"{seed}/storeys")
    case = draw_crew_case(seed, (2, 4), (34, 42), chance.choices((1, 2), (3, 1))[0])
    case = structs.replace(case, map=HOUSE, walls=chance.random() < 0.3)
    case = furnish(case, _starts(case)) if chance.random() < 0.25 else case
    return hamper(case) if chance.random() < 0.25 else case


def draw_full_case(seed: int) -> ChaosCase:
    """All features, each drawn by itself: storeys, a crew, mixed robots, batteries, tags, scanners, and so on.

    Only teams with scanners get things and bystanders, since no other robot can see them.
    """
    chance = Random(f"{seed}/full")
    has_storeys = chance.random() < 0.4
    persons = chance.choices((1, 2, 3), (5, 3, 1))[0]
    case = draw_crew_case(seed, (2, 4 if has_storeys else MOST_ROBOTS), (34, 42) if has_storeys else (26, 34), persons)
    case = structs.replace(
        case,
        map=HOUSE if has_storeys else case.map,
        walls=chance.random() < 0.4,
        scanners=chance.random() < 0.8,
        tag=chance.choice((None, None, "helmet", "body")),
    )
    if case.scanners:
        case = furnish(case, _starts(case)) if chance.random() < 0.5 else case
        case = structs.replace(case, bystanders=chance.choice((0, 1, 3, 4)))
    return hamper(case) if chance.random() < 0.25 else case


def crew_mission(case: ChaosCase) -> Mission:
    """What all peers know in a case with persons."""
    return with_stairs(_on_one_floor(case), case) if case.map == HOUSE else _on_one_floor(case)


def _on_one_floor(case: ChaosCase) -> Mission:
    """What all peers know. The traits of persons and robots follow from the seed and their names."""
    names = _names(case.persons)
    robots = robot_names(case.robots)
    base, *starts = _starts(case)
    roster = (
        RosterEntry(name="base", role="base_station", start=base),
        *(RosterEntry(name=name, role="tracked_agent", start=starts[-number]) for number, name in enumerate(names, 1)),
        *(RosterEntry(name=name, role="robot", start=start) for name, start in zip(robots, starts, strict=False)),
    )
    mission = structs.replace(real_mission(case), roster=roster)
    mission = mission.with_crew({name: _draw_person(Random(f"{case.seed}/{name}"), name) for name in names})
    if case.persons == 1:
        mission = structs.replace(mission, crew={})
    if not case.mixed and not case.batteries:
        return mission
    return mission.with_fleet({name: _draw_build(Random(f"{case.seed}/{name}"), case) for name in robots})


def crew_casting(mission: Mission) -> Casting:
    """Casts them, with the planner that a scenario has by default."""
    return Casting(mission, load_environment(mission.map_path))


def _starts(case: ChaosCase) -> tuple[Point, ...]:
    return start_places(case.map, GREATEST_M, 1 + MOST_ROBOTS + len(PERSONS))


def _names(persons: int) -> tuple[str, ...]:
    """One person is no crew."""
    return PERSONS[:persons] if persons > 1 else ("agent",)


def _draw_person(chance: Random, name: str) -> PersonTraits:
    """The first person is always inside. Others may stay with the first, come late, or leave."""
    behaviours = [Wandering(start_after_s=2.0), Touring(start_after_s=2.0)]
    is_first = name not in PERSONS[1:]
    return PersonTraits(
        behaviour=chance.choice(behaviours if is_first else [*behaviours, Accompanying(person=PERSONS[0])]),
        radius_m=chance.choice((RADIUS_M, 0.3)),
        speed_m_s=chance.choice((0.5, 1.0)),
        announces=chance.random() < 0.3,
        heeds=chance.random() < 0.3,
        priority=chance.randint(0, 1),
        enters_s=0.0 if is_first else chance.choice((0.0, 0.0, 6.0)),
        leaves_s=None if is_first else chance.choice((None, None, 10.0)),
    )


def _draw_build(chance: Random, case: ChaosCase) -> RobotBuild:
    """Batteries are so small, and so unevenly charged, that robots are relieved within a short mission."""
    build = RobotBuild(robot_radius_m=RADIUS_M, robot_speed_m_s=1.2)
    radius_m = chance.choice((0.15, 0.2, 0.3))
    speed_m_s = chance.choice((0.4, 0.8, 1.4))
    has_wheels = chance.random() < 0.5
    if case.mixed:
        build = RobotBuild(robot_radius_m=radius_m, robot_speed_m_s=speed_m_s, ranges=chance.random() < 0.85)
    if case.mixed and has_wheels:
        build = structs.replace(
            build,
            body="differential",
            tracking_error_m=OFF_M,
            braking_s=braking_s(speed_m_s),
            braking_m=braking_m(speed_m_s),
            pose_error_m=0.04,
            pose_noise_m=0.02,
        )
    if case.batteries:
        build = structs.replace(build, battery_s=90.0, charge_s=15.0, charge=chance.choice((0.15, 0.4, 1.0)))
    return structs.replace(build, scanner=case.has_scanners)
