"""Robots drive calmly, and pass doors in one go. This is the short version of the campaign ``doors``."""

import numpy as np
import pytest

from planning.footprint import Box
from planning.guard.body import BodyState, Dynamics
from planning.guard.outlines import Margin
from planning.steering.costs import measure_swerving
from planning.steering.rollouts import STEPS, roll_out
from planning.steering.routes import Room
from tests.campaigns.keeping_up.doors import GIVEN_UP_S, PASSAGES, PROFILES, pass_door
from tests.further import FURTHER


@pytest.mark.parametrize("robot", PROFILES.values(), ids=PROFILES)
def test_a_turn_keeps_the_angular_acceleration_and_does_not_overshoot(robot):
    dynamics = Dynamics(robot.speed_m_s, 0.0, 1.0, 1.0, robot.turning_rad_s, robot.turning_rad_s2, 0.1)
    aims = np.array([(heading, 0.0, heading, 0.0, 1.0) for heading in (0.2, 0.8, 1.5, 2.5)])
    tracks, commands, _ = roll_out(
        BodyState(0.0, 0.0, 0.0, 0.0, 0.0),
        dynamics,
        aims,
        np.zeros((1, 2)),
        np.ones(1),
        (np.ones((4, 4)), -2.0, -2.0, 1.0),
        Room(Box.around((), 0.2), Margin(0.3)),
        np.empty((0, STEPS, 8)),
    )
    assert commands[:, 1].max() == pytest.approx(0.1 * robot.turning_rad_s2)
    assert (tracks[:, :, 2].max(axis=1) < aims[:, 0] + 0.01).all()
    assert (tracks[:, -1, 2] > 0.9 * aims[:, 0]).all()


def test_ending_a_turn_is_free_and_turning_back_is_not():
    tracks = np.zeros((3, STEPS + 1, 5))
    tracks[:, :4, 4] = (1.0, 0.5, 0.0, 0.0), (1.0, 1.5, 1.5, 1.5), (1.0, 0.0, -0.4, 0.0)
    both_ways, gained = measure_swerving(tracks, 3, 1.0)
    assert both_ways.tolist() == [0.0, 0.0, 0.4]
    assert gained.tolist() == [0.0, 0.5, 0.4]


@pytest.mark.long
@pytest.mark.parametrize(
    ("profile", "reach_m"),
    [
        *(pytest.param(name, None, marks=() if name == "jackal" else FURTHER) for name in PROFILES),
        pytest.param("go2", 20.0, marks=FURTHER),
    ],
)
def test_a_robot_passes_a_narrow_door_in_one_go(profile, reach_m):
    passages = pass_door(profile, seed=1, reach_m=reach_m)  # 0.02 m wider than it has to be
    assert [one.is_slow or bool(one.breaches) for one in passages] == [False] * PASSAGES
    assert sum(one.reversals for one in passages) <= 3 * PASSAGES  # it turns at each end, and at each side of the door


@pytest.mark.long
@pytest.mark.further
@pytest.mark.parametrize(("profile", "reach_m"), [("jackal", None), ("go2", 20.0)])
def test_a_long_robot_passes_an_ordinary_door_with_a_leaf_on_a_coarse_map_with_a_noisy_pose(profile, reach_m):
    passages = pass_door(profile, seed=0, rough_m=0.75, reach_m=reach_m)
    assert [one.took_s < 0.25 * GIVEN_UP_S and not one.breaches for one in passages] == [True] * PASSAGES
