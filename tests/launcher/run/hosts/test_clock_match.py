"""Clocks that are hours apart and drift: the other one is always within the bound, and mission time follows softly."""

from __future__ import annotations

from pathlib import Path
from random import Random
from statistics import median

import pytest

from agents.peer.led_clock import HASTE, LedClock
from agents.peer.mission_clock import MissionClock
from launcher.run.hosts.clock_match import DRIFT, ClockMatch

ASK_EVERY_S = 0.2


class Pair:
    """Two clocks, by true time: one's own, and one that leads and is to be found out."""

    def __init__(self, seed: int) -> None:
        self.chance = Random(seed)
        self.lead_s = self.chance.uniform(-1e5, 1e5)
        self.own_pace, self.other_pace = (1.0 + self.chance.uniform(-0.5, 0.5) * DRIFT for _ in range(2))

    def own_s(self, true_s: float) -> float:
        return 500.0 + self.own_pace * true_s

    def other_s(self, true_s: float) -> float:
        return 500.0 + self.lead_s + self.other_pace * true_s

    def ahead_s(self, true_s: float) -> float:
        return self.other_s(true_s) - self.own_s(true_s)

    def ask(self, match: ClockMatch, true_s: float) -> float:
        """One exchange over a network that is mostly quick, and not equally so in both directions. When it ended."""
        there_s, thinking_s, back_s = (self.chance.expovariate(1 / mean_s) for mean_s in (0.004, 0.002, 0.02))
        heard_s = true_s + there_s
        answered_s = heard_s + thinking_s + back_s
        times_s = (self.other_s(heard_s), self.other_s(heard_s + thinking_s))
        match.learn(self.own_s(true_s), *times_s, self.own_s(answered_s))
        return answered_s


@pytest.mark.parametrize("seed", range(20))
def test_the_other_clock_is_within_the_bound_at_all_times(seed: int) -> None:
    pair = Pair(seed)
    match = ClockMatch()
    true_s = 0.0
    errors_s = []
    with pytest.raises(ValueError, match="no exchange"):
        match.ahead_s(0.0)
    while true_s < 600.0:
        asked_s = true_s + (ASK_EVERY_S if pair.chance.random() < 0.999 else 60.0)  # now and then it is out of reach
        ahead_s, error_s = match.ahead_s(pair.own_s(asked_s)) if errors_s else (pair.ahead_s(asked_s), 0.0)
        assert abs(ahead_s - pair.ahead_s(asked_s)) <= error_s + 1e-9
        errors_s.append(error_s)
        true_s = pair.ask(match, asked_s)
    assert match.restarts == 0
    assert median(errors_s) < 0.005, "one exchange takes 26 ms, and many tell more than one"


def test_a_clock_that_was_set_is_found_again() -> None:
    pair = Pair(1)
    match = ClockMatch()
    true_s = 0.0
    for _ in range(50):
        true_s = pair.ask(match, true_s + ASK_EVERY_S)
    pair.lead_s += 3600.0
    for _ in range(50):
        true_s = pair.ask(match, true_s + ASK_EVERY_S)
    ahead_s, error_s = match.ahead_s(pair.own_s(true_s))
    assert match.restarts == 1
    assert abs(ahead_s - pair.ahead_s(true_s)) <= error_s < 0.05


def test_mission_time_follows_without_steps(tmp_path: Path) -> None:
    """By the clock of the other host; corrections are slower than what elections allow for."""
    pair = Pair(2)
    match = ClockMatch()
    file = tmp_path / "clock"
    true_s = pair.ask(match, 0.0)
    began_s = pair.other_s(true_s)
    own_s = pair.own_s(true_s)
    clock = LedClock(file, (own_s, own_s + match.ahead_s(own_s)[0] - began_s))
    reader = LedClock(file)
    begun_s = true_s
    before_s = (own_s, clock.mission_s(own_s))
    while true_s < 900.0:
        if not 300.0 < true_s < 400.0:  # cut off for a while
            true_s = pair.ask(match, true_s + ASK_EVERY_S)
            own_s = pair.own_s(true_s)
            clock.lead(own_s, own_s + match.ahead_s(own_s)[0] - began_s)
        else:
            true_s += 0.1
        own_s = pair.own_s(true_s)
        mission_s = reader.mission_s(own_s)
        assert abs((mission_s - before_s[1]) / (own_s - before_s[0]) - 1.0) <= HASTE + 1e-6
        before_s = own_s, mission_s
        if true_s > begun_s + 10.0:
            assert abs(mission_s - (pair.other_s(true_s) - began_s)) < (0.07 if 300 < true_s < 410 else 0.02)


def test_a_process_of_a_host_that_joined_reads_that_clock(tmp_path: Path) -> None:
    alone = MissionClock(tmp_path, epoch_unix_s=0.0)
    LedClock(tmp_path / "clock", (0.0, -1e9))
    led = MissionClock(tmp_path, epoch_unix_s=0.0)
    assert led.now_s() < -9e8 < alone.now_s()
    assert led.unix_s() == pytest.approx(led.now_s(), abs=0.1)
