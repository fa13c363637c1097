"""A robot on wheels on an open floor that it may drive anywhere on, and what the guard lets it do there."""

import numpy as np

from agents.core.wheel_limits import BUILT_IN_LIMITS
from planning.guard.body import BodyState
from planning.guard.scene import Commands, Hazard, Motion, Scene
from planning.guard.verdict import judge
from tests.agents.mapping.mapped_team import WHEELS
from tests.missions import make_mission, steered_body

MISSION = make_mission((0, 0), (1, 0), [(2, 0)], **WHEELS)
BODY = steered_body(MISSION, BUILT_IN_LIMITS)


def scene_of(speed_m_s=0.0, position=(0.0, 0.0), heading_rad=0.0, **parts):
    motion = Motion(BodyState(*position, heading_rad, speed_m_s, 0.0), abs(speed_m_s))
    ground = np.array([(*position, *position, 50.0)])
    return Scene(**{"body": BODY, "motion": motion, "lease_s": 1.0, "is_held": False, "ground": ground} | parts)


def permitted(scene, speed_m_s=1.5, turning_rad_s=0.0):
    """The speed and the turning rate that are left of one command, and the name of the limit."""
    verdict = judge(scene, Commands(np.array([speed_m_s]), np.array([turning_rad_s])))
    return verdict.speeds_m_s.item(), verdict.turnings_rad_s.item(), verdict.limit_of(0)[0]


def hazard_at(x, y, away_m_s=-1.3, **more):
    return Hazard("agent", np.array([(x, y)]), np.array([0.4]), np.array([away_m_s]), 0.2, 1.3)._replace(**more)
