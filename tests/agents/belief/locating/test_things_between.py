"""Ranges through furniture that the plan lacks, against lines of sight on the true floor."""

import math

import msgspec
import numpy as np
import pytest
import shapely

from agents.belief.locating.range_message import Vetting, range_to_wire
from agents.belief.locating.shared_estimate import SharedEstimate
from agents.belief.locating.sighted_set import AgentSight
from agents.belief.locating.things_between import find_clear_m
from agents.core.briefing import Ranging
from agents.core.role import Woken
from agents.mission import RangingModel, SimulatedFaults, brief
from estimation.measurements.range_log import TimedRange
from planning.environment import Environment
from protocol.messages import SharedRange
from tests.agents.mapping.mapped_team import MappedTeam, box
from tests.planning.guard.scenes import MISSION

HALL = Environment([(0, 0), (12, 0), (12, 8), (0, 8)])
TAG = Ranging(bound_m=0.35, tag="helmet")
SIGHT = AgentSight(HALL, HALL.inflated(0.2), ranging=TAG)
CUPBOARD = np.array([shapely.box(5.0, 3.0, 5.6, 5.0)])


def located(person):
    state = SIGHT.begin()
    state.measure(person, 0.8, TAG.bound_m)
    return state


@pytest.mark.parametrize("is_located", [False, True])
def test_no_range_through_a_thing_excludes_the_person(is_located):
    chance = np.random.default_rng(0)
    hidden = 0
    for anchor, person in chance.uniform((2.0, 1.0), (9.0, 7.0), (120, 2, 2)).tolist():
        if shapely.intersects(CUPBOARD[0], shapely.LineString([anchor, person])):
            hidden += 1
            state = located(person) if is_located else SIGHT.begin()
            range_m = math.dist(anchor, person) + 1.5
            clear_m = find_clear_m(CUPBOARD, tuple(anchor), 0.0, range_m - 1.05, state.where, 0.0)
            state.measure(anchor, range_m, TAG.bound_m, clear_m)
            assert shapely.intersects_xy(state.region, *person)
    assert hidden > 20


def test_the_view_is_clear_up_to_the_thing_and_past_its_side():
    anchor = 3.0, 4.0
    assert find_clear_m(CUPBOARD, anchor, 0.05, 5.0, located((7.0, 4.0)).where, 0.0) == pytest.approx(1.85, abs=0.011)
    assert find_clear_m(CUPBOARD, anchor, 0.05, 5.0, located((3.0, 7.0)).where, 0.0) == math.inf
    assert find_clear_m(CUPBOARD, anchor, 0.05, 5.0, located((3.0, 7.0)).where, 2.5) < math.inf
    assert find_clear_m(CUPBOARD, anchor, 0.05, 2.0, located((7.0, 4.0)).where, 0.0) == math.inf


@pytest.mark.parametrize("clear_m", [1.85, math.inf])
def test_the_message_of_a_range_names_the_distance_only_if_there_is_a_thing(clear_m):
    measured = TimedRange("base.0", 0, 1.0, (3.0, 4.0), 5.0, 0.35, clear_m=clear_m)
    sent = msgspec.json.encode(range_to_wire(measured))
    assert (b"clear_m" in sent) == (clear_m < math.inf)
    assert Vetting(["base"], TAG, SIGHT).range(msgspec.json.decode(sent, type=SharedRange), 1.0) == measured


@pytest.mark.long
def test_a_team_keeps_a_person_behind_a_cupboard_in_equal_sets():
    reads_long = RangingModel(bound_m=0.35, tag="helmet", simulated=SimulatedFaults(through_walls=True, wall_m=1.5))
    team = MappedTeam(
        HALL,
        (2.0, 4.0),
        (7.0, 4.0),
        [(3.0, 3.0), (3.0, 5.0)],
        box(4.4, 2.0, 5.0, 6.0),
        announces=False,
        ranging=reads_long,
        robot_speed_m_s=0.1,
    ).until(8.0)
    figures = team.figures.estimate
    assert (figures.outside_until_s or 0.0) < 3.0, "the scanners need a moment to find the cupboard"
    assert figures.equal == 1.0


@pytest.mark.parametrize(("tag", "outlier_m"), [("helmet", 1.5), ("helmet", 4.0), ("body", 2.5), ("body", 4.0)])
def test_one_range_that_jumps_does_not_push_the_set_into_the_next_room(tag, outlier_m):
    rooms = Environment([(0, 0), (20, 0), (20, 8), (0, 8)], [[(0.1, 2), (19.9, 2), (19.9, 2.2), (0.1, 2.2)]])
    ranging = Ranging(bound_m=0.35, tag=tag)
    team = brief(MISSION).team
    sight = AgentSight(rooms, rooms.inflated(0.02), ranging=ranging)
    estimate = SharedEstimate(team, team.first_person, ranging, "robot1", 0, lambda: sight, seed=0)
    for step in range(12):
        now_s = 0.25 * step
        robot = 1.0 + team.first_person.speed_m_s * now_s, 1.0
        estimate.measured(robot, 4.0 + outlier_m * (step == 5), 0.35, now_s)
        list(estimate.handle(Woken(robot), now_s))
        assert shapely.intersects_xy(estimate.state_at(now_s).region, robot[0] + 4.0, 1.0)
