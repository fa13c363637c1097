"""Robots range a person who stands from several sides, so that the feasible set is small and in the right room."""

from __future__ import annotations

import math

import numpy as np
import pytest

from agents.belief.locating.latest_ranges import ReadRange
from agents.belief.tracking.standing import WINDOW_S, StandingWatch
from agents.core.plug_ins import PolicyChoice
from launcher.review.judging.report import measure
from launcher.simulate.virtual_team import simulate
from planning.environment import Environment
from tests.missions import make_mission

ROOM = Environment([(0, 0), (10, 0), (10, 8), (0, 8)])
PERSON = (6.0, 5.5)


@pytest.mark.long
def test_the_set_of_a_person_who_stands_in_a_room_becomes_small():
    """The base station, the only robot and the person start in a line, so their ranges leave a long arc."""
    trace = simulate(make_mission((1.0, 5.5), PERSON, [(3.8, 5.5)], announces=False), ROOM, duration_s=14.0)
    sets = [(at_s, one.rings) for at_s, peer, one in trace.estimates if peer == "base"]
    reach_m = {at_s: max(math.dist(at, PERSON) for ring in rings for at in ring) for at_s, rings in sets}
    assert np.median([one for at_s, one in reach_m.items() if at_s < 3.0]) > 1.2
    assert max(one for at_s, one in reach_m.items() if at_s > 11.0) < 1.2
    assert not measure(trace, ROOM).failures


@pytest.mark.long
@pytest.mark.parametrize(("weight", "source"), [(0, "escort"), (2, "policy")])
def test_without_the_weight_of_ranging_posts_a_person_who_stands_keeps_the_escort(weight, source):
    choice = PolicyChoice(policy="foresight", options={"ranging_post": weight})
    trace = simulate(
        make_mission((1.0, 5.5), PERSON, [(3.8, 5.5)], announces=False, policy=choice), ROOM, duration_s=7.0
    )
    assert trace.steered["robot1"][-1][1].driving.source == source


@pytest.mark.parametrize(("walks_from_s", "stands_at_s"), [(0.0, []), (3.0, []), (7.0, [4.0, 5.0, 6.0, 7.0])])
def test_a_person_stands_after_more_than_a_pause_and_until_they_walk_on(walks_from_s, stands_at_s):
    """One radio at the origin ranges a person at 2 m, who then walks away from it."""
    ranges = [
        ReadRange("robot1", time_s, (0.0, 0.0), 2.0 + 1.3 * max(time_s - walks_from_s, 0.0), 0.2)
        for time_s in np.arange(0.0, 10.0, 0.25).tolist()
    ]
    positions = np.column_stack([np.arange(0.0, 15.0, 0.1), np.zeros(150)])
    watch = StandingWatch(0.25)
    stood_s = []
    for now_s in np.arange(0.0, 10.0, 0.5).tolist():
        found = watch.find(positions, [one for one in ranges if now_s - WINDOW_S <= one.time_s <= now_s], now_s)
        if found is not None and now_s.is_integer():
            stood_s.append(now_s)
            assert np.abs(found[:, 0] - 2.0).max() < 0.25
    assert stood_s == stands_at_s


@pytest.mark.parametrize("speed_m_s", [0.0, 0.25])
def test_a_slow_walker_does_not_stand_although_one_position_keeps_all_bounds(speed_m_s):
    times_s = np.arange(0.0, 30.0, 0.25)
    noise_m = np.random.default_rng(0).normal(0.0, 0.04, 120)
    ranges = [
        ReadRange("robot1", time_s, (0.0, 0.0), range_m, 0.45)
        for time_s, range_m in zip(times_s, 2.0 + speed_m_s * times_s + noise_m, strict=True)
    ]
    positions = np.column_stack([np.arange(0.0, 15.0, 0.1), np.zeros(150)])
    watch = StandingWatch(0.25)
    stands = [
        watch.find(positions, [one for one in ranges if now_s - WINDOW_S <= one.time_s <= now_s], now_s) is not None
        for now_s in times_s[::2]
    ]
    assert set(stands[10:]) == {not speed_m_s}
