"""An agent that replays a track is where the recording was, at every moment."""

from __future__ import annotations

from itertools import pairwise

import numpy as np
import pytest

from agents.core.composite_role import Mind
from agents.mission import Replay, brief
from agents.simulated.person.replayed_agent import ReplayedAgent
from protocol.messages import GoalReply, Intent
from tests.agents.conftest import make_mission
from tests.agents.life import Life
from tests.agents.simulated.person.walks import ask

TRACK = ((2.0, 1.0, 1.0), (4.0, 1.8, 1.0), (4.35, 1.8, 1.1), (6.0, 1.8, 1.1), (8.0, 1.5, 1.7), (9.0, 1.0, 1.7))


def life_of(track: tuple[tuple[float, float, float], ...], begins_at: int = 0) -> Life:
    mission = make_mission()
    assert mission.agent_speed_m_s == 0.5
    agent = ReplayedAgent(mission.person_traits["agent"], brief(mission).rates, Replay(track=track))
    return Life(Mind([agent]), track[begins_at][1:], mission.agent_speed_m_s)


def test_is_where_the_recording_was() -> None:
    life = life_of(TRACK)
    times, x, y = np.array(TRACK).T
    for now_s in np.arange(0.0, 12.0, 0.07).tolist():
        life.live_until(now_s)
        expected = np.interp(now_s, times, x), np.interp(now_s, times, y)
        assert life.driver.pose() == pytest.approx(expected, abs=2e-3), now_s
    modes = [intent.mode for _, intent in life.all_said(Intent)]
    assert {"moving", "arrived"} == set(modes) and modes[-1] == "arrived"


def test_says_its_way_and_takes_no_goals() -> None:
    life = life_of(TRACK)
    life.live_until(3.0)
    _, intent = life.all_said(Intent)[-1]
    assert intent.path[1:] == tuple(place[1:] for place in TRACK[1:]) and intent.goal == TRACK[-1][1:]
    life.hear(ask((2.0, 2.0), "1"))
    ((_, reply),) = life.all_said(GoalReply)
    assert not reply.accepted and "a recorded track is replayed" in reply.reason


def test_a_process_that_starts_again_follows_the_rest_of_the_track() -> None:
    """Its body stood near the third place while it was away; it never leaves the track, and catches up."""
    away = tuple((time_s - 5.0, x, y) for time_s, x, y in TRACK)
    life = life_of(away, begins_at=2)
    places = []
    for now_s in np.arange(0.0, 8.0, 0.1).tolist():
        life.live_until(now_s)
        places.append(life.driver.pose())
    assert places[-1] == pytest.approx(TRACK[-1][1:], abs=2e-3)
    assert max(np.hypot(*np.diff(places, axis=0).T)) <= 0.05 + 1e-6
    corners = np.array([place[1:] for place in TRACK[2:]])
    dense = np.concatenate([np.linspace(a, b, 200) for a, b in pairwise(corners)])
    assert max(np.hypot(*(dense - place).T).min() for place in places) < 0.01
