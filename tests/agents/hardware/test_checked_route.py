"""A planner's path becomes a short route from the robot on, and poses give a velocity."""

from __future__ import annotations

import math

import numpy as np
import pytest

from agents.hardware.checked_answers import Wrong
from agents.hardware.checked_route import MOST_CORNERS, CheckedRoute
from agents.hardware.pose_velocity import PoseVelocity

DENSE = [*((0.05 * n, 0.0) for n in range(100)), *((5.0, 0.05 * n) for n in range(61))]


def test_a_dense_path_becomes_its_corners_ahead() -> None:
    route = CheckedRoute(0.1)
    assert route.check(DENSE, (1.0, 0.2)) == ((5.0, 0.0), (5.0, 3.0))
    assert route.check(np.array(DENSE), (5.1, 1.0)) == ((5.0, 3.0),)
    assert route.check(DENSE, (2.0, 0.0)) == ((5.0, 0.0), (5.0, 3.0)), "it has driven back"
    assert route.check(DENSE, (5.0, 2.9)) == ()


def test_a_path_there_and_back_is_followed_in_its_order() -> None:
    route = CheckedRoute(0.1)
    way = [(0.0, 0.0), (6.0, 0.0), (0.0, 0.05)]
    noise = np.random.default_rng(0)
    for x in np.arange(0.0, 5.7, 0.1):
        assert route.check(way, (x, noise.uniform(-0.1, 0.1))) == ((6.0, 0.0), (0.0, 0.05))
    ahead = [route.check(way, (x, noise.uniform(-0.1, 0.1))) for x in np.arange(6.0, 0.5, -0.1)]
    assert set(ahead[4:]) == {((0.0, 0.05),)}


@pytest.mark.parametrize(
    ("answer", "said"),
    [
        ([(0.0, 0.0), (math.nan, 1.0)], "an impossible position"),
        ([(0.0, 0.0), (1e300, 1.0)], "an impossible position"),
        ([(0.0, 0.0), (10**400, 1.0)], "instead of a list"),
        ([(0.0, 0.0, 0.0), (1.0, 1.0, 0.0)], "instead of a list"),
        ([(0.0, 0.0), (1.0,)], "instead of a list"),
        ("north", "instead of a list"),
        (7, "instead of a list"),
        ({"x": 1.0, "y": 2.0}, "instead of a list"),
        ([(0.0, 0.0)] * 10001, "10001 points"),
        ([(4.0, 0.0), (9.0, 0.0)], "4.0 m away"),
    ],
)
def test_a_bad_path_is_named(answer: object, said: str) -> None:
    wrong = CheckedRoute(0.1).check(answer, (0.0, 0.0))
    assert isinstance(wrong, Wrong)
    assert said in wrong


def test_odd_paths_give_bounded_routes() -> None:
    route = CheckedRoute(0.0)
    assert route.check([(0.0, 0.0), (1e7, 0.0)], (0.0, 0.0)) == ((1000.0, 0.0),)
    assert len(route.check([(n, n % 2) for n in range(500)], (0.0, 0.0))) == MOST_CORNERS
    assert route.check([(3.0, 4.0)], (0.0, 0.0)) == ((3.0, 4.0),)
    assert route.check([(0.0, 0.0)] * 3, (0.0, 0.0)) == route.check(None, (0.0, 0.0)) == ()


def test_a_correction_of_the_pose_does_not_turn_the_velocity_round() -> None:
    velocity = PoseVelocity()
    for step in range(20):
        velocity.add((0.1 * step - 0.5 * (step >= 10), 0.0), 0.1 * step)
        assert velocity.estimate == pytest.approx((1.0 if step >= 3 else 0.0, 0.0))
    velocity.add((9.0, 0.0), 5.0)
    assert velocity.estimate == (0.0, 0.0), "nobody knows what it did in a gap"
