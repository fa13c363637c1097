"""The set of a worn tag, against closed forms and against walks that are tried one by one."""

import math
from random import Random

import msgspec
import numpy as np
import pytest
import shapely

from agents.belief.locating.one_sided_set import MISFITS
from agents.belief.locating.region_message import region_of, region_to_wire
from agents.belief.locating.sighted_set import AgentSight
from agents.core.briefing import Ranging
from planning.environment import Environment
from protocol.messages import OneSidedRegion

HALL = Environment([(-20, -20), (20, -20), (20, 20), (-20, 20)])
ROOMS = Environment([(0, 0), (10, 0), (10, 8), (5.1, 8), (5.1, 1.2), (4.9, 1.2), (4.9, 8), (0, 8)])
"""Two rooms side by side, with a door at the bottom."""

SHORT_M = 0.35
LONG_M = {"helmet": 1.05, "body": 2.0}
"""What the manual promises in sight. Walls add 4.5 m."""


def begin(floor, tag="helmet"):
    return AgentSight(floor, floor.inflated(0.2), ranging=Ranging(bound_m=SHORT_M, tag=tag)).begin()


def holds(state, position):
    return bool(shapely.intersects_xy(state.region, *position))


@pytest.mark.parametrize("tag", LONG_M)
def test_one_range_in_a_hall_leaves_a_ring_that_reaches_farther_inwards(tag):
    state = begin(HALL, tag)
    state.measure((0.0, 0.0), 6.0, SHORT_M)
    assert state.region.area == pytest.approx(math.pi * (6.35**2 - (6.0 - LONG_M[tag]) ** 2), rel=0.02)


@pytest.mark.parametrize(("tag", "range_m"), [("helmet", 4.0), ("body", 4.0), ("helmet", 7.5)])
def test_one_range_keeps_exactly_the_positions_that_could_have_given_it(tag, range_m):
    state = begin(ROOMS, tag)
    anchor = np.array((4.0, 5.0))
    state.measure(anchor, range_m, SHORT_M)
    points = np.random.default_rng(0).uniform(0.0, 10.0, (4000, 2))
    points = points[ROOMS.inflated(0.21).contains(points)]
    errors_m = range_m - np.hypot(*(points - anchor).T)
    spare_m = np.minimum(errors_m + SHORT_M, LONG_M[tag] + 4.5 * ~ROOMS.line_of_sight(anchor, points) - errors_m)
    inside = shapely.contains_xy(state.region, *points.T)
    assert inside[spare_m >= 0.0].all()
    assert not inside[spare_m < -0.05].any()


def test_the_room_behind_the_wall_stays_out_until_the_person_can_have_walked_there():
    state = begin(ROOMS)
    person = (4.0, 6.0)
    ghost = (5.6, 6.0)
    for anchor in ((3.5, 6.0), (4.0, 5.5)):
        state.measure(anchor, 0.5, SHORT_M)
    for _ in range(8):
        state.predict(0.3)
        state.measure((3.5, 3.0), math.dist((3.5, 3.0), person) + 0.5, SHORT_M)
    assert holds(state, person) and not holds(state, ghost)
    state.predict(12.0)
    assert holds(state, ghost)


@pytest.mark.parametrize("tag", LONG_M)
@pytest.mark.parametrize("seed", range(3))
def test_a_walk_at_top_speed_with_the_worst_errors_stays_inside(tag, seed):
    chance = Random(seed)
    state = begin(ROOMS, tag)
    room = ROOMS.inflated(0.2)
    person = (4.0, 0.7)
    heading = 0.0
    for _ in range(60):
        heading += chance.gauss(0.0, 0.4)
        while not room.line_of_sight(
            person, ahead := (person[0] + 0.33 * math.cos(heading), person[1] + 0.33 * math.sin(heading))
        ):
            heading = chance.uniform(0.0, math.tau)
        person = ahead
        state.predict(0.33)
        for anchor in chance.sample([(1.0, 1.0), (4.0, 7.0), (8.0, 2.0), (6.0, 6.0)], chance.randrange(4)):
            most_m = LONG_M[tag] + 4.5 * (not ROOMS.line_of_sight(anchor, person))
            error_m = 0.999 * chance.choice([-SHORT_M, most_m, chance.uniform(-SHORT_M, most_m)])
            state.measure(anchor, max(math.dist(anchor, person) + error_m, 0.0), SHORT_M)
        assert state.region is None or holds(state, person)
    assert state.held.restarts == 0


def test_a_range_that_is_too_long_is_left_out_until_that_keeps_happening():
    state = begin(HALL)
    state.measure((0.0, 0.0), 1.0, SHORT_M)
    for _ in range(MISFITS - 1):
        state.measure((0.0, 0.0), 8.0, SHORT_M)
        assert holds(state, (1.0, 0.0)) and not holds(state, (8.0, 0.0))
    state.measure((0.0, 0.0), 8.0, SHORT_M)
    assert holds(state, (1.0, 0.0)) and holds(state, (8.0, 0.0)), "it is not known which of the ranges were wrong"


def test_one_outlier_does_not_leave_only_a_sliver_of_the_set():
    state = begin(HALL)
    state.measure((0.0, 0.0), 0.65, SHORT_M)
    state.measure((3.0, 0.0), 3.8 + LONG_M["helmet"], SHORT_M)
    assert holds(state, (0.0, 0.0))
    state.measure((3.0, 0.0), 3.2 + LONG_M["helmet"], SHORT_M)
    assert not holds(state, (0.0, 0.0)), "a range that leaves much of the set counts"


def test_a_range_that_is_too_short_begins_the_set_again_at_once():
    state = begin(HALL)
    state.measure((0.0, 0.0), 1.0, SHORT_M)
    state.measure((9.0, 0.0), 1.0, SHORT_M)
    assert holds(state, (8.0, 0.0)) and state.held.restarts == 1


def test_a_region_survives_the_wire_and_a_false_one_is_refused():
    state = begin(ROOMS)
    room = ROOMS.inflated(0.2)
    state.measure((2.5, 4.0), 3.0, SHORT_M)
    said = msgspec.json.decode(msgspec.json.encode(region_to_wire(state.held)), type=OneSidedRegion)
    assert shapely.equals_exact(region_of(said, room).shape, state.region, 0.0)
    for outline in (((1, 1), (3, 3), (3, 1), (1, 3)), ((50, 50), (51, 50), (51, 51))):
        assert region_of(OneSidedRegion(polygons=((outline,),)), room) is None


@pytest.mark.parametrize("moved_m", [0.05, 0.4])
def test_a_person_may_have_stepped_from_a_hidden_position_into_sight(moved_m):
    room = ROOMS.inflated(0.2)
    ranging = Ranging(bound_m=SHORT_M, tag="helmet")
    state = AgentSight(ROOMS, room, ranging=ranging, certain=ROOMS.inflated(0.1), margin_m=0.1).begin()
    anchor = (3.5, 1.0)
    state.measure(anchor, 5.5, SHORT_M + moved_m)

    points = np.random.default_rng(0).uniform((3.5, 0.0), (7.0, 4.0), (4000, 2))
    points = points[ROOMS.inflated(0.21).contains(points)]
    hidden = points[~ROOMS.line_of_sight(anchor, points)]
    to_shadow_m = np.linalg.norm(points[:, None] - hidden, axis=2).min(axis=1)
    inside = shapely.contains_xy(state.region, *points.T)
    assert inside[(points[:, 0] > 5.1) & (to_shadow_m <= moved_m - 0.02)].all()
    assert not inside[to_shadow_m > moved_m + 0.3].any()
