"""A person leaves a room to the west, and the track has them walk east. A radio in the room ranges them once more."""

import math
from types import SimpleNamespace

import numpy as np
import pytest
import shapely
from msgspec import structs

from agents.belief.locating.sighted_set import AgentSight
from agents.belief.tracking.observations import Observations
from agents.belief.tracking.track import PARTICLES, ParticleTrack
from agents.mission import brief
from planning.environment import Environment
from tests.agents.belief.locating.estimate_team import AGENT_RADIUS_M, make_estimate, make_mission, settle
from tests.agents.belief.tracking.stepped_walk import filter_on

FLOOR = Environment(
    [(0, 0), (30, 0), (30, 2), (11, 2), (11, 2.15), (18, 2.15), (18, 8), (4, 8), (4, 2.15), (10, 2.15), (10, 2), (0, 2)]
)
"""A room above a corridor. Its door is between x = 10 and x = 11."""

RADIO = 15.0, 4.5
IN_THE_DOOR = 10.5, 2.1
WEST_OF_THE_DOOR = 8.9, 1.2


def last_ranged_at(position, in_door_s, ranged_s):
    """The estimate of a base station that ranges the person in the door, and then once at a position."""
    mission = structs.replace(make_mission(0, needs_sight=True), agent_speed_m_s=1.5)
    sight = AgentSight(FLOOR, FLOOR.inflated(AGENT_RADIUS_M), 0.0, mission.ranging, 1.5)
    estimate = make_estimate(mission, "base", 0, sight)

    for anchor, person, time_s in [
        ((7.0, 6.0), IN_THE_DOOR, in_door_s),
        (RADIO, IN_THE_DOOR, in_door_s + 0.01),
        (RADIO, position, ranged_s),
    ]:
        assert FLOOR.line_of_sight(anchor, person)
        estimate.measured(anchor, math.dist(anchor, person), 0.15, time_s)
        settle(estimate, time_s)

    told = brief(mission)
    nobody_else = SimpleNamespace(reported_s=lambda _: -math.inf)
    observations = Observations(told.team, told.ranging, "base", nobody_else, estimate, None, lambda: None)
    observations.own_position = RADIO
    return estimate, observations


def walking_east(time_s):
    places = np.random.default_rng(0).uniform((10.7, 0.3), (12.0, 1.7), (PARTICLES, 2))
    return ParticleTrack(time_s, places, np.tile((1.2, 0.0), (PARTICLES, 1)))


def share_in_the_set(estimate, track, time_s):
    return shapely.contains_xy(estimate.state_at(time_s).region, *track.places.T).mean()


def farthest_from_the_set_m(estimate, track):
    return shapely.distance(estimate.state_at(track.time_s).region, shapely.points(track.places)).max()


@pytest.mark.parametrize("ranged_s", [10.0, 11.0, 12.0, 13.0, 14.0, 15.0])
def test_one_range_that_rules_the_whole_track_out_moves_it_at_once(ranged_s):
    """A second later the set has grown, and holds the edge of the wrong track again. The time seeds the filter."""
    estimate, observations = last_ranged_at(WEST_OF_THE_DOOR, ranged_s - 1.5, ranged_s)
    wrong = walking_east(ranged_s - 0.2)
    assert share_in_the_set(estimate, wrong, ranged_s) == 0.0 < share_in_the_set(estimate, wrong, ranged_s + 1.0)

    follower = filter_on(FLOOR)
    now_s = ranged_s + 0.05
    track = follower.advance(wrong, observations.gather(now_s, estimate.target(now_s), follower.ranging))

    assert estimate.seen_by(now_s) == {"base"}
    assert farthest_from_the_set_m(estimate, track) < 0.2


def test_the_track_of_a_person_whom_nobody_ranges_returns_to_the_feasible_set():
    """That range arrives late, as after a split of the team. The radio's silence alone would keep the wrong track."""
    estimate, observations = last_ranged_at(WEST_OF_THE_DOOR, 8.5, 10.0)
    wrong = walking_east(11.0)
    track = ParticleTrack(wrong.time_s, wrong.places + np.array([3.0, 0.0]), wrong.velocities)
    assert share_in_the_set(estimate, track, 11.0) == 0.0
    assert not estimate.seen_by(11.0)

    follower = filter_on(FLOOR)
    track = follower.advance(track, observations.gather(11.25, estimate.target(11.25), follower.ranging))

    assert farthest_from_the_set_m(estimate, track) < 0.2


def test_a_track_that_lags_behind_the_set_keeps_its_heading():
    estimate, observations = last_ranged_at(WEST_OF_THE_DOOR, 8.5, 10.0)
    places = np.random.default_rng(0).normal((9.7, 1.4), 0.05, (PARTICLES, 2))
    lagging = ParticleTrack(9.8, places, np.tile((-1.2, 0.0), (PARTICLES, 1)))
    assert share_in_the_set(estimate, lagging, 10.0) == 0.0

    follower = filter_on(FLOOR)
    track = follower.advance(lagging, observations.gather(10.05, estimate.target(10.05), follower.ranging))

    assert track.velocities[:, 0].mean() < -0.8
