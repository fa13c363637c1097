"""Cost terms prefer what they are named for."""

from types import SimpleNamespace

import numpy as np

from agents.steering.terms import near_blind_corner
from planning.steering.rollouts import STEPS
from tests.planning.guard.scenes import hazard_at, scene_of


def passing(aside_m, hazard):
    """The costs of rollouts along the x axis, so far beside a hazard at the origin."""
    tracks = np.zeros((len(aside_m), STEPS + 1, 5))
    tracks[:, :, 0], tracks[:, :, 1] = np.linspace(-1.0, 1.0, STEPS + 1), np.array(aside_m)[:, None]
    snapshot = SimpleNamespace(floor=SimpleNamespace(corners=np.zeros((1, 3, 2))), scene=scene_of(persons=[hazard]))
    return near_blind_corner(SimpleNamespace(snapshot=snapshot, tracks=tracks))


def test_a_robot_gives_a_wide_berth_to_a_corner_that_a_lost_person_may_come_round():
    close, wider, clear = passing([0.4, 0.7, 1.1], hazard_at(0.0, 0.0, creep_m_s=0.8))
    assert close > wider > clear == 0.0


def test_an_escort_may_cut_the_corner_round_which_the_person_has_just_left():
    assert passing([0.4], hazard_at(0.0, 0.0, 0.0, top_m_s=0.0, creep_m_s=0.8)) is None


def test_the_outline_of_a_set_is_no_corner_and_bars_no_way():
    assert not passing([0.4], hazard_at(0.0, 0.1, creep_m_s=0.8)).any()
