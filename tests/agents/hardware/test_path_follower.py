from __future__ import annotations

import math
from collections.abc import Sequence
from itertools import pairwise

import numpy as np
import pytest
from hypothesis import given, settings
from hypothesis import strategies as st
from numpy.typing import NDArray

from agents.hardware.path_control import steer
from agents.hardware.path_follower import ARRIVED_M, STANDING, PathFollower, Unreachable, passed
from planning.environment import Environment
from planning.paths.geodesic import GeodesicMap
from protocol.messages import Point


class Road:
    """One path, whatever is asked for."""

    def __init__(self, *corners: Point) -> None:
        self.corners = corners

    def path(self, *_: Point) -> NDArray[np.float64]:
        return np.array(self.corners, dtype=np.float64)


class NoRoad:
    def path(self, *_: Point) -> NDArray[np.float64]:
        raise ValueError("(9, 9) is in a wall")


def travel(follower: PathFollower, start: Point) -> tuple[list[Point], float]:
    """Drive leg by leg as the roles do; where it was at each turn, and how long all took."""
    places = [start]
    time_s = 0.0
    while (leg := follower.steer(places[-1])) != STANDING:
        x, y = places[-1]
        places.append((x + leg.velocity[0] * leg.lasts_s, y + leg.velocity[1] * leg.lasts_s))
        time_s += leg.lasts_s
    return places, time_s


def length(corners: Sequence[Point]) -> float:
    return sum(math.dist(a, b) for a, b in pairwise(corners))


coordinates = st.floats(-50.0, 50.0)


@settings(deadline=None)
@given(st.lists(st.tuples(coordinates, coordinates), min_size=2, max_size=8), st.floats(0.1, 5.0))
def test_drives_the_whole_path_exactly_at_full_speed(corners: list[Point], speed_m_s: float) -> None:
    follower = PathFollower(Road(*corners), speed_m_s)
    follower.go(corners[0], corners[-1])
    places, time_s = travel(follower, corners[0])
    assert follower.arrived
    assert math.dist(places[-1], corners[-1]) <= ARRIVED_M
    assert time_s == pytest.approx(length(corners) / speed_m_s, abs=2 * len(corners) * ARRIVED_M / speed_m_s)
    for corner in corners:
        assert min(math.dist(corner, place) for place in places) <= ARRIVED_M


def test_remaining_path_shrinks_from_its_front() -> None:
    follower = PathFollower(Road((0, 0), (2, 0), (2, 1)), 1.0)
    follower.go((0.0, 0.0), (2.0, 1.0))
    assert follower.remaining((0.5, 0.0)) == ((0.5, 0.0), (2.0, 0.0), (2.0, 1.0))
    follower.steer((2.0, 0.0))
    assert follower.remaining((2.0, 0.5)) == ((2.0, 0.5), (2.0, 1.0))
    follower.steer((2.0, 1.0))
    assert follower.remaining((2.0, 1.0)) == ()


def test_going_where_one_stands_is_arriving() -> None:
    follower = PathFollower(Road((1, 1), (1, 1)), 1.0)
    follower.go((1.0, 1.0), (1.0, 1.0))
    assert follower.arrived
    assert follower.steer((1.0, 1.0)) == STANDING


def test_says_why_a_target_cannot_be_reached_and_stands() -> None:
    follower = PathFollower(NoRoad(), 1.0)
    with pytest.raises(Unreachable, match=r"\(9, 9\) is in a wall"):
        follower.go((0.0, 0.0), (9.0, 9.0))
    assert follower.target is None
    assert follower.steer((0.0, 0.0)) == STANDING


@pytest.mark.parametrize("gone_m", [0.0, 0.5, 0.99, 1.01, 1.2, 1.5, 2.0, 2.9, 3.2])
def test_a_body_that_drove_on_while_its_mind_hung_has_passed_what_lies_behind_it(gone_m: float) -> None:
    waypoints = (1.0, 3.0, 4.0)
    count = passed((0.0, 0.0), [(x, 0.0) for x in waypoints], (gone_m, 0.02), 0.1)
    assert count == sum(x < gone_m for x in waypoints)


def test_a_body_beside_its_way_back_has_yet_to_turn() -> None:
    assert passed((0.0, 0.0), [(5.0, 0.0), (0.0, 0.05)], (1.0, 0.04), 0.1) == 0


@pytest.mark.parametrize(
    ("position", "count"), [((0.9, 0.12), 0), ((1.05, 0.12), 0), ((1.3, 0.12), 1), ((1.3, -0.25), 1)]
)
def test_a_body_set_aside_by_a_jump_of_its_localisation_still_passes_waypoints(
    position: tuple[float, float], count: int
) -> None:
    """It drives on meanwhile, and would otherwise be taken for off its way."""
    assert passed((0.0, 0.0), [(1.0, 0.0), (2.0, 0.0)], position, 0.1) == count


@pytest.mark.parametrize(
    ("position", "count"), [((0.75, 0.01), 0), ((0.85, 0.0), 0), ((0.95, 0.0), 1), ((0.6, 0.02), 0), ((0.3, 0.0), 0)]
)
def test_a_body_has_to_come_to_the_point_where_its_way_turns_back(position: tuple[float, float], count: int) -> None:
    assert passed((0.0, 0.0), [(1.0, 0.0), (0.3, 0.01)], position, 0.1) == count


@pytest.mark.parametrize("bend_rad", [1.7, 2.2, 3.0])
def test_a_body_has_passed_a_hairpin_bend_wherever_its_steering_turns_back(bend_rad: float) -> None:
    """Otherwise it backs away from the bend, aims at it again, and rocks for good."""
    way = [(1.0, 0.0), *((1.0 + gone_m * math.cos(bend_rad), gone_m * math.sin(bend_rad)) for gone_m in (0.08, 0.16))]
    places = [(0.9 + 0.002 * step, 0.0) for step in range(50)]
    turning = [here for here in places if steer([here, *way], here, 0.0, 0.22).turning_rad_s]
    assert turning
    assert all(passed((0.0, 0.0), way, here, 0.1) == 1 for here in turning)


def test_a_body_does_not_skip_a_turning_point_whose_way_back_leads_by_where_it_is() -> None:
    ahead = [(1.0, 0.0), (1.21, 0.0), (1.08, 0.0), (0.95, 0.0)]
    assert passed((0.8, 0.0), ahead, (1.01, 0.0), 0.1) == 1
    assert passed((0.8, 0.0), ahead, (1.12, 0.0), 0.1) == 2


def test_a_body_that_stands_a_little_before_the_end_has_passed_all_that_is_near() -> None:
    """Drivers stop within a tolerance of their own, and the last piece of a way may be shorter than that."""
    assert passed((0.0, 0.0), [(1.0, 0.0), (1.001, 0.0)], (0.96, 0.0), 0.1) == 2
    assert passed((0.0, 0.0), [(1.0, 0.0), (1.2, 0.0)], (0.96, 0.0), 0.1) == 0


@pytest.mark.parametrize("beyond_m", [1e-14, 6e-5, 9e-4])
def test_a_body_that_rounding_or_a_cut_corner_has_put_beyond_the_edge_finds_its_path(beyond_m):
    follower = PathFollower(GeodesicMap(Environment([(0, 0), (4, 0), (4, 4), (0, 4)])), 1.0)
    follower.go((4.0 + beyond_m, 2.0), (1.0, 2.0))
    assert follower.steer((4.0, 2.0)).velocity == pytest.approx((-1.0, 0.0))
