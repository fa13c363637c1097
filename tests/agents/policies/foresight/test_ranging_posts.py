"""Robots range a person who stands from several sides, so that the feasible set is small and in the right room."""

from __future__ import annotations

import math

import numpy as np
import pytest

from agents.sensing.latest_ranges import ReadRange
from agents.tracking.standing import WINDOW_S, StandingWatch
from launcher.describe.scenario_file.preparation import prepare
from launcher.review.judging.report import measure
from launcher.review.judging.verdict import counted_shares
from launcher.simulate.virtual_team import simulate

IN_OFFICE_5 = """\
map = "office"
[base]
position = [1.5, 11]
[agent]
start = [4.5, 10.5]
behaviour = "script"
goals = [[10, 18.5]]
announces = false
speed_m_s = 1.3
radius_m = 0.2
[robots]
count = 4
speed_m_s = 1.5
radius_m = 0.2
body = "differential"
pose_noise_m = 0.02
[radio]
model = "sight"
"""
"""The person arrives after 11 s. An escort alone leaves a ring that reaches through the door into the corridor."""


@pytest.mark.long
def test_the_set_of_a_person_who_stands_in_a_room_becomes_small(tmp_path):
    (tmp_path / "still.toml").write_text(IN_OFFICE_5, encoding="utf-8")
    prepared = prepare(tmp_path / "still.toml", lambda _: None)
    trace = simulate(prepared.mission, prepared.environment, seed=1, duration_s=40.0, casting=prepared.casting)
    late = [one for time_s, peer, one in trace.estimates if peer == "base" and time_s > 25.0]
    assert max(math.dist(one.center, (10, 18.5)) for one in late) < 1.0
    assert np.median([max(math.dist(at, (10, 18.5)) for ring in one.rings for at in ring) for one in late]) < 1.2
    figures = measure(trace, prepared.environment)
    assert not figures.failures and counted_shares(figures)[0].chain_connected > 0.98


@pytest.mark.parametrize(("walks_from_s", "stands_at_s"), [(0.0, []), (3.0, []), (7.0, [4.0, 5.0, 6.0, 7.0])])
def test_a_person_stands_after_more_than_a_pause_and_until_they_walk_on(walks_from_s, stands_at_s):
    """One radio at the origin ranges a person at 2 m, who then walks away from it."""
    ranges = [
        ReadRange("robot1", time_s, (0.0, 0.0), 2.0 + 1.3 * max(time_s - walks_from_s, 0.0), 0.2)
        for time_s in np.arange(0.0, 10.0, 0.25).tolist()
    ]
    positions, watch, stood_s = np.column_stack([np.arange(0.0, 15.0, 0.1), np.zeros(150)]), StandingWatch(0.25), []
    for now_s in np.arange(0.0, 10.0, 0.5).tolist():
        found = watch.find(positions, [one for one in ranges if now_s - WINDOW_S <= one.time_s <= now_s], now_s)
        if found is not None and now_s.is_integer():
            stood_s.append(now_s)
            assert np.abs(found[:, 0] - 2.0).max() < 0.25
    assert stood_s == stands_at_s
