"""Bodies meet in space: on landings and across steps, and never through a ceiling or a rail."""

import math
from collections import Counter
from functools import cache

import numpy as np
import pytest
import shapely

from launcher.review.judging.report import measure
from launcher.review.trace.mission_trace import MissionTrace
from launcher.review.trace.true_space import arms_between, can_meet, touch
from planning.map_files.storeys.drawn_building import DrawnStairs
from tests.launcher.review.judging.two_storeys import walks
from tests.launcher.review.trace.towers import LOWER, UPPER, A, B, stacked, tower
from tests.missions import make_mission


@cache
def stairwell():
    """Two flights that turn back, one above the other."""
    turns = ((4, 7), (5.4, 7))
    return stacked(*(DrawnStairs(ends=((4, 4, foot), (5.4, 4, head)), turns=turns) for foot, head in ("ab", "bc")))


@pytest.mark.parametrize(
    ("one", "other", "meets"),
    [
        ((5.3, 5.98, LOWER), (5.7, 6.3, B), True),  # the last step, and the landing beside the flight's width
        ((5.0, 5.9, LOWER), (5.0, 7.3, UPPER), True),  # across two gates
        ((5.0, 6.0, LOWER), (5.0, 6.3, B), True),  # exactly on a gate
        ((5.0, 6.5, LOWER), (5.0, 6.7, UPPER), True),  # both have left their flights
        ((3.0, 1.0, LOWER), (3.0, 1.2, A), True),  # a robot in the hall, which believes that it is on the flight
        ((3.0, 1.0, LOWER), (3.0, 1.2, B), False),
        ((5.4, 5.5, LOWER), (5.8, 5.5, B), False),  # the rail
        ((5.0, 5.9, LOWER), (5.0, 6.2, A), False),  # under the head of the flight
        ((5.0, 2.1, LOWER), (5.0, 1.8, B), False),  # above its foot
        ((2.0, 2.0, A), (2.0, 2.0, B), False),
        ((5.0, 1.9, A), (5.0, 5.0, LOWER), False),  # higher than a body
    ],
)
def test_who_can_meet_in_a_tower(one, other, meets):
    building = tower().building
    one, other = (building.place(point[:2], point[2]) for point in (one, other))
    assert can_meet(one, other, building) == can_meet(other, one, building) == meets


@pytest.mark.parametrize(("y_m", "meets"), [(4.5, False), (6.5, True)], ids=["at the ends", "at the landing"])
def test_the_two_runs_of_a_turning_flight_meet_only_where_they_are_about_as_high(y_m, meets):
    building = stairwell().building
    assert can_meet(building.place((4.4, y_m), LOWER), building.place((5.0, y_m), LOWER), building) == meets


def test_a_low_ceiling_parts_bodies_too():
    building = tower(1.0).building
    assert not can_meet(building.place((2, 2), A), building.place((2, 2.1), B), building)
    assert not can_meet(building.place((5, 2.1), LOWER), building.place((5, 1.8), B), building)


@pytest.mark.parametrize("make", [tower, stairwell])
def test_random_bodies_that_are_clear_of_walls_touch_if_their_cylinders_do(make):
    floor = make()
    chance = np.random.default_rng(0)
    seen = Counter()
    building = floor.building
    bodies = []
    for gate in building.gates:
        for layer in floor.layers:
            near = np.array([building.place(gate.middle, floor.number_of(layer))]) + chance.uniform(-0.8, 0.8, (60, 2))
            bodies += building.settle_all(near[shapely.contains_xy(layer.polygon.buffer(-0.25), *near.T)]).tolist()
    bodies = np.array(bodies)
    level = np.array([building.in_frame(body) for body in bodies])
    heights_m = building.elevations_m(bodies)
    i, j = np.nonzero(np.triu(np.linalg.norm(level[:, None] - level, axis=2) < 0.5, 1))
    i, j = chance.permutation(np.column_stack([i, j]))[:1500].T
    expected = abs(heights_m[i] - heights_m[j]) < 1.8
    assert np.array_equal(np.hypot(*arms_between(bodies[i], bodies[j], building, 0.5).T) < 0.5, expected)
    for one, other, meets in zip(bodies[i].tolist(), bodies[j].tolist(), expected.tolist(), strict=True):
        assert touch(one, other, 0.5, building) == meets
        seen[meets] += math.dist(one, other) > 1.0
    assert min(seen[True], seen[False]) > 30, "many pairs in different layers meet, and many do not"


def test_wide_robots_on_two_flights_overlap_across_the_landing():
    place = tower().building.place
    records = walks(1.0, base=(1, 1), agent=(1, 3), robot1=place((5, 5.99), LOWER), robot2=place((5, 7.21), UPPER))
    mission = make_mission((1, 1), (1, 3), [(1, 5), (1, 7)], robot_radius_m=0.62, climb_m_s=0.5)
    assert [one.peers for one in measure(MissionTrace.of(records, mission, space=tower().space), tower()).overlaps] == [
        ("robot1", "robot2")
    ]
