"""A robot that is blind behind reverses only along the last metre of its own fresh track, at a crawl, for a person."""

from dataclasses import replace

import numpy as np
import pytest
from msgspec import structs

from agents.core.scanner_limits import ScannerLimits
from agents.core.wheel_limits import BUILT_IN_LIMITS
from agents.robot.perception.fresh_track import FreshTrack
from planning.guard.scene import ScanScene
from tests.missions import steered_body
from tests.planning.guard.scenes import MISSION, hazard_at, permitted, scene_of

BLIND_MISSION = structs.replace(MISSION, scanner=True, scanner_limits=ScannerLimits(field_deg=270.0))
BLIND = steered_body(BLIND_MISSION, BUILT_IN_LIMITS)


def back_up(*, step_m=0.1, waits_s=0.0, **parts):
    """How far and how fast a robot reverses that has driven up the x axis to the origin, and the limit at the end."""
    track = FreshTrack()
    x = 0.0
    speed_m_s = 0.0
    fastest_m_s = 0.0
    for step in range(-40, 1):
        track.follow((step * step_m, 0.0), 10.0 * step_m, 0.1 * step)
    for step in range(50):
        fresh = track.follow((x, 0.0), speed_m_s, waits_s + 0.1 * step)
        usual = {"body": BLIND, "persons": [hazard_at(1.0, 0.0)], "fresh_track": fresh}
        speed_m_s, _, limit = permitted(scene_of(speed_m_s, (x, 0.0), **usual | parts), -2.0)
        x = x + 0.1 * speed_m_s
        fastest_m_s = max(fastest_m_s, -speed_m_s)
    return -x, fastest_m_s, limit


@pytest.mark.parametrize("step_m", [0.03, 0.2])
def test_it_backs_out_for_a_metre_at_a_crawl_over_floor_that_it_cannot_see(step_m):
    back_m, speed_m_s, limit = back_up(step_m=step_m, scan=ScanScene(0.1, blind=np.array([(-0.5, 0.0)])))
    assert 0.9 < back_m <= 1.0 and speed_m_s == pytest.approx(0.3) and limit == "backing"


@pytest.mark.parametrize(
    "case",
    [
        pytest.param({"persons": []}, id="nobody"),
        pytest.param({"persons": [hazard_at(4.0, 0.0)]}, id="a far person"),
        pytest.param({"persons": [hazard_at(-0.6, 0.0)]}, id="a person behind"),
        pytest.param({"waits_s": 10.1}, id="an old track"),
        pytest.param({"step_m": 1.5}, id="poses that jump"),
        pytest.param({"body": steered_body(BLIND_MISSION, replace(BUILT_IN_LIMITS, reverses=False))}, id="a Create 3"),
    ],
)
def test_it_stands_otherwise(case):
    assert back_up(**case)[0] == 0.0


def test_it_backs_out_for_a_passer_by_but_not_for_a_corner_that_may_hide_one():
    seen = hazard_at(1.0, 0.0)
    hidden = hazard_at(1.0, 0.0)._replace(creep_m_s=0.5)
    assert back_up(persons=[], scan=ScanScene(0.1, passers_by=[seen]))[0] > 0.9
    assert back_up(persons=[], scan=ScanScene(0.1, passers_by=[hidden]))[0] == 0.0


def test_it_does_not_leave_its_track():
    beside = np.array([(0.0, 0.0), (-0.5, 0.5)])
    assert back_up(fresh_track=beside)[0] <= 0.1 * np.sqrt(2.0)


def test_the_track_reaches_a_robot_whose_pose_comes_to_rest_later_than_its_wheels():
    track = FreshTrack()
    for step in range(-20, 1):
        fresh = track.follow((0.04 * step, 0.0), 0.4 * (step < -3), 0.1 * step)
    assert back_up(fresh_track=fresh)[0] > 0.7
