"""Small missions for tests: who is where; the rest is ordinary unless a test says otherwise."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from agents.belief.locating.announced_place import AnnouncedPlace
from agents.mission import Mission, OnDemand, RosterEntry, brief
from agents.robot.perception.announced_hazards import AnnouncedHazards
from agents.robot.perception.body import SteeredBody
from agents.robot.perception.ranged_hazards import RangedHazards
from agents.simulated.person.passing import Passing
from agents.simulated.person.tracked_agent import TrackedAgent
from protocol.messages import Point

WHOLE_DEPLOYMENTS = {"search": "exact"}
"""For tests that count on who drives where: relays take the cheapest chain, and spares go along with the agent."""


def make_mission(base: Point, agent: Point, robots: Sequence[Point], **settings: Any) -> Mission:
    """A mission of discs of 0.2 m: ``base``, ``agent``, ``robot1`` and so on, where they start, metres.

    Args:
        base: start of the base station.
        agent: start of the agent.
        robots: start of each robot.
        settings: other fields of the mission.
    """
    ordinary = {
        "team": "team",
        "map_path": "map.json",
        "behaviour": OnDemand(),
        "robot_radius_m": 0.2,
        "agent_radius_m": 0.2,
        "robot_speed_m_s": 1.0,
        "agent_speed_m_s": 1.0,
        "control_hz": 10.0,
        "heartbeat_hz": 2.0,
        "planning_period_s": 0.5,
        "decomposition": "inflection",
        "duration_s": None,
        "motion": "steering",
        "seed": 0,
        "epoch_unix_s": 0.0,
    }
    roster = (
        RosterEntry(name="base", role="base_station", start=base),
        RosterEntry(name="agent", role="tracked_agent", start=agent),
        *(RosterEntry(name=f"robot{number}", role="robot", start=start) for number, start in enumerate(robots, 1)),
    )
    return Mission(**{**ordinary, "roster": roster, **settings})


def steered_body(mission, wheels=None, **more):
    """The body of the mission's first robot."""
    told = brief(mission)
    return SteeredBody.of(told.team.robots["robot1"], told.team.door_radii, told.rates, wheels, **more)


def hazard_finder(mission, source):
    """What finds the hazards of the mission's first person for its first robot."""
    told = brief(mission)
    robot = told.team.robots["robot1"]
    person = told.team.first_person
    if isinstance(source, AnnouncedPlace):
        return AnnouncedHazards(robot, person, told.ranging, source, has_shadows=told.radio.is_relayed)
    return RangedHazards(robot, person, told.ranging, source, None)


def passing_of(mission, floor, free):
    """What gets the mission's simulated person past robots."""
    return Passing(mission.person_traits["agent"], brief(mission).team, floor, free)


def walker_of(mission, free, routes, routine, passing, heeding=None):
    """The mission's simulated person."""
    return TrackedAgent(
        mission.person_traits["agent"],
        brief(mission).rates,
        mission.seed,
        free,
        routes,
        routine,
        passing,
        heeding=heeding,
    )
