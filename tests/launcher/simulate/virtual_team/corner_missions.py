"""Short missions round one corner, and a digest of their traces."""

from __future__ import annotations

import hashlib

import msgspec

from agents.mission import Behaviour, Mission, Scripted
from launcher.review.trace.mission_trace import MissionTrace
from planning.environment import Environment
from protocol.messages import Point
from tests.missions import make_mission

CORNER = Environment([(0, 0), (12, 0), (12, 3), (3, 3), (3, 12), (0, 12)], name="corner")
"""Two corridors that meet at a right angle: from the end of one to the end of the other takes one relay."""


def team(behaviour: Behaviour, base: Point, agent: Point, robots: list[Point], seed: int = 1) -> Mission:
    return make_mission(
        base, agent, robots, behaviour=behaviour, robot_speed_m_s=1.2, agent_speed_m_s=0.8, duration_s=30.0, seed=seed
    )


def around_the_corner(behaviour: Behaviour | None = None) -> Mission:
    walk = Scripted(goals=((11.0, 1.5),), pause_s=1.0, start_after_s=3.0)
    return team(behaviour or walk, (1.5, 11.0), (1.5, 9.0), [(0.7, 11.0), (2.3, 11.0)])


def digest(trace: MissionTrace) -> str:
    content = hashlib.sha256()
    for trail in trace.trails:
        content.update(trail.times_s.tobytes() + trail.positions.tobytes())
    content.update(msgspec.json.encode((trace.decisions, [*trace.planned], trace.motions, trace.logs)))
    return content.hexdigest()
