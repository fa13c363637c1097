"""Derives the limits of the fast world's robots from the body that their guard has in the whole simulation."""

from __future__ import annotations

import math

from agents.core.briefing import Briefing
from agents.robot.perception.body import SteeredBody
from agents.robot.perception.hazards import CREEP_M, measure_crawl_m_s
from agents.robot.perception.hidden_person import LEAST_WAIT_S
from planning.training.driving import Limits


def derive_limits(briefing: Briefing, name: str, *, has_wheels: bool) -> Limits:
    """The limits of the named robot. A robot without wheels is a disc that takes on any velocity at once."""
    team = briefing.team
    robot = team.robots[name]
    (person,) = team.persons.values()
    body = SteeredBody.of(robot, team.door_radii, briefing.rates, robot.wheel_limits if has_wheels else None)

    # These follow agents.robot.perception.hazards.
    ranging_s = 1.0 / briefing.ranging.rate_hz
    creep_m_s = CREEP_M / ranging_s
    touch_m = robot.radius_m + person.radius_m + robot.pose_error_m
    reach_m = touch_m + body.stopping_m(body.top_m_s) + person.speed_m_s * body.stands_after_s

    return Limits(
        top_m_s=body.top_m_s,
        gain_m_s2=body.dynamics.gain_m_s2,
        brake_m_s2=body.dynamics.brake_m_s2,
        turning_rad_s=body.dynamics.turning_rad_s if has_wheels else math.inf,
        unaware_s=body.unaware_s,
        ground_m=body.ground_m,
        touch_m=touch_m,
        person_m_s=person.speed_m_s,
        ranging_s=ranging_s,
        crawl_m_s=measure_crawl_m_s(body, ranging_s),
        creep_m_s=creep_m_s,
        wait_s=max(reach_m / person.speed_m_s, LEAST_WAIT_S),
    )
