"""Scans beside shapely, and robots that stop for what the map lacks and for nothing else."""

from __future__ import annotations

import numpy as np
import pytest

from agents.composition import Casting
from agents.driving.obstacles.scan_guard import ScanGuard
from agents.driving.path_follower import STANDING, straight_to
from agents.mission import Scripted
from launcher.review.report import measure
from launcher.simulation import simulate
from planning.environment import Environment
from tests.missions import make_mission

OUTER = [(0, 0), (14, 0), (14, 9), (12, 9), (12, 2), (0, 2)]
MAP = Environment(OUTER, name="corridor")
CART = Environment(OUTER, [[(7, 0.05), (7.6, 0.05), (7.6, 1.45), (7, 1.45)]], name="corridor with a cart")
WHEELS = {
    "body": "differential", "robot_speed_m_s": 1.5, "braking_s": 0.64, "braking_m": 0.585, "tracking_error_m": 0.1,
    "pose_error_m": 0.06, "pose_noise_m": 0.02,
}  # fmt: skip


def run(true_floor, *, scanner, **settings):
    behaviour = Scripted(goals=((13.0, 8.0),), start_after_s=0.5)
    mission = make_mission(
        (0.5, 1.0), (4.0, 1.0), [(2.0, 0.6), (1.0, 1.4)], behaviour=behaviour, scanner=scanner, **settings
    )
    trace = simulate(mission, MAP, duration_s=14.0, casting=Casting(mission, MAP, true_floor=true_floor))
    return trace, measure(trace, MAP)


@pytest.mark.long
@pytest.mark.parametrize("settings", [{}, WHEELS], ids=["disc", "wheels"])
def test_a_robot_stops_before_a_cart_that_one_without_a_scanner_hits(settings):
    assert run(CART, scanner=False, **settings)[1].wall_contacts
    trace, metrics = run(CART, scanner=True, **settings)
    assert metrics.wall_contacts == ()
    assert not metrics.failures
    assert any(corrections.areas for _, corrections in trace.corrections), "the leader learns of it"


@pytest.mark.long
def test_the_walls_of_the_map_slow_nobody_down():
    (blind, _), (seeing, metrics) = (run(None, scanner=scanner, **WHEELS) for scanner in (False, True))
    assert metrics.total_distance_m > 10.0
    for one, other in zip(blind.trails, seeing.trails, strict=True):
        assert np.array_equal(one.positions, other.positions)


def test_it_may_drive_away_from_a_thing_and_stands_when_its_scanner_is_silent():
    guard, here = ScanGuard(make_mission((0.5, 1), (4, 1), [(5, 1)], **WHEELS)), (5.0, 1.0)
    towards, away = straight_to((8.0, 1.0), here, 1.5), straight_to((2.0, 1.0), here, 1.5)
    assert guard.grant(towards, here, 9.0) == towards, "it has no scanner"
    guard.see(np.array([(5.25, 1.0)]), 10.0)
    assert (guard.grant(towards, here, 10.0), guard.obstacle) == (STANDING, (5.25, 1.0))
    assert guard.grant(away, here, 10.1) == away
    assert (guard.grant(away, here, 10.7), guard.is_blind) == (STANDING, True)
