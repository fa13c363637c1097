"""Small missions for tests: who is where; the rest is ordinary unless a test says otherwise."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from agents.mission import Mission, OnDemand, RosterEntry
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
