"""A robot on a slow computer gives commands that last until the next, and its guard allows for that."""

import numpy as np
import pytest

from agents.robot.perception.body import LASTS_PERIODS
from agents.robot.steering import control_step
from agents.robot.steering.lateness import DURATIONS, LatenessWatch
from tests.hostile.judge import judge
from tests.hostile.playing import play
from tests.hostile.scenes import draw_scene


def durations(gaps_s):
    watch = LatenessWatch(0.1)
    return np.array([watch.note(now_s) for now_s in np.cumsum(gaps_s)])


@pytest.mark.parametrize("longest_s", [0.17, 0.28, 0.45])
def test_commands_soon_outlast_the_gaps_and_get_short_again(longest_s):
    gaps_s = np.append(np.random.default_rng(0).uniform(0.08, longest_s, 200), np.full(110, 0.1))
    lasts = durations(gaps_s)
    assert (0.1 * lasts[20:-1] > gaps_s[21:]).all()
    assert lasts[-1] == LASTS_PERIODS


def test_a_hiccup_and_stalls_change_nothing():
    assert set(durations([0.1, 0.2, 0.1, 1.0, 1.0, 1.0, 0.1])) == {LASTS_PERIODS}


@pytest.mark.long
def test_a_hostile_pilot_touches_nothing_with_the_longest_commands(monkeypatch):
    monkeypatch.setattr(control_step.LatenessWatch, "note", lambda *_: DURATIONS[-1])
    assert not [breach for seed in range(30) for breach in judge(play(draw_scene(seed))).breaches]
