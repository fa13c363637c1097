"""Mission time for simulators whose time is a known function of real time."""

import math

import numpy as np
import pytest

from launcher.run.live.clock_follower import ClockFollower

REAL_S = 0.004 * np.arange(5001)


def follow(simulator, every=1):
    """Mission times and news of 20 s, in which a message arrives at one look in ``every``."""
    follower = ClockFollower(0.0)
    times_s = []
    news = []
    for look, real_s in enumerate(REAL_S):
        news.append(follower.look(None if look % every else simulator(real_s), real_s))
        times_s.append(follower.now_s)
    assert np.diff(times_s).min() >= 0.0
    return np.array(times_s), [text for text in news if text]


@pytest.mark.parametrize("every", [1, 25])
@pytest.mark.parametrize("passed", [lambda t: 0.5 * t, lambda t: 3.0 * t, lambda t: 0.6 * t + 0.5 * np.sin(t)])
def test_mission_time_glides_just_behind_the_simulator(passed, every):
    times_s, news = follow(lambda t: 700.0 + passed(t), every)
    assert (times_s <= passed(REAL_S) + 1e-9).all()
    assert (times_s >= passed(REAL_S - 0.004 * every - 0.03)).all()
    assert np.diff(times_s).max() < 0.013
    assert not news


@pytest.mark.parametrize("in_pause", [5.0, None])
def test_a_pause_takes_no_time_and_is_told_once(in_pause):
    times_s, (paused, resumed) = follow(lambda t: t if t <= 5.0 else in_pause if t < 15.0 else t - 10.0)
    assert times_s[1300:3750] == pytest.approx(5.0)
    assert times_s[-1] == pytest.approx(10.0, abs=0.03)
    assert "stands still" in paused
    assert "runs" in resumed


@pytest.mark.parametrize(("at_first", "told"), [(None, "nothing arrives"), (8.0, "stands still")])
def test_the_team_waits_for_a_simulator_that_starts_late_or_paused(at_first, told):
    times_s, (waits, _) = follow(lambda t: at_first if t < 8.0 else t)
    assert not times_s[:2000].any()
    assert times_s[-1] == pytest.approx(12.0, abs=0.03)
    assert told in waits


@pytest.mark.parametrize(("jump_s", "told"), [(-9.0, "9.0 s back"), (600.0, "600.0 s ahead")])
def test_mission_time_does_not_jump_with_the_simulator(jump_s, told):
    times_s, (jumped,) = follow(lambda t: t + jump_s * (t > 9.0))
    assert times_s[-1] == pytest.approx(20.0, abs=0.03)
    assert told in jumped


def test_two_simulators_on_one_topic_neither_rush_the_team_nor_flood_the_terminal():
    times_s, news = follow(lambda t: t + 100.0 * (math.floor(t / 0.01) % 2))
    assert times_s[-1] <= 21.0
    assert len(news) == 4


@pytest.mark.parametrize(("sources", "apart_s"), [(2, 0.01), (2, 0.3), (2, 0.5), (3, 0.3)])
def test_sources_that_are_close_together_do_not_add_up(sources, apart_s):
    times_s, news = follow(lambda t: t + apart_s * (round(t / 0.004) % sources))
    assert times_s[-1] - times_s[250] == pytest.approx(19.0, abs=0.03)
    assert news


def test_the_team_follows_the_source_that_is_left():
    times_s, _ = follow(lambda t: t + 100.0 * (t < 5.0) * (round(t / 0.004) % 2))
    assert times_s[-1] - times_s[2500] == pytest.approx(10.0, abs=0.03)
