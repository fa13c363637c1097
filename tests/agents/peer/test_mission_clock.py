"""Mission time while somebody sets the wall clock of the machine. Both of its clocks stand still but for the tests."""

from __future__ import annotations

import time
from pathlib import Path

import pytest

from agents.peer.mission_clock import CLOCKS, MissionClock

HOUR_S = 3600.0


class WallClock:
    """The machine's, which can be set; the clock that counts from its start cannot."""

    def __init__(self, monkeypatch: pytest.MonkeyPatch) -> None:
        self.ahead_s = 0.0
        monkeypatch.setattr(time, "time", lambda: 1.7e9 + self.ahead_s)
        monkeypatch.setattr(time, "clock_gettime", lambda _: 500.0)


@pytest.fixture
def wall(monkeypatch: pytest.MonkeyPatch) -> WallClock:
    return WallClock(monkeypatch)


@pytest.mark.parametrize("step_s", [-HOUR_S, -0.5, 0.5, HOUR_S])
def test_processes_agree_whenever_they_start(wall: WallClock, tmp_path: Path, step_s: float) -> None:
    epoch_unix_s = time.time() - 5.0
    first = MissionClock(tmp_path, epoch_unix_s)
    assert first.now_s() == pytest.approx(5.0)
    wall.ahead_s = step_s
    later = MissionClock(tmp_path, epoch_unix_s)
    assert later.now_s() == pytest.approx(first.now_s())
    assert later.unix_s() == pytest.approx(time.time() - step_s, abs=1e-6)


def test_a_step_is_found_once(wall: WallClock, tmp_path: Path) -> None:
    clock = MissionClock(tmp_path, time.time())
    assert clock.find_step_s() == 0.0
    wall.ahead_s = 2.0
    assert clock.find_step_s() == pytest.approx(2.0)
    assert clock.find_step_s() == 0.0
    wall.ahead_s = -HOUR_S
    assert clock.find_step_s() == pytest.approx(-HOUR_S - 2.0)


def test_a_clock_made_faster_by_ntp_was_not_set(wall: WallClock, tmp_path: Path) -> None:
    clock = MissionClock(tmp_path, time.time())
    for _ in range(1000):
        wall.ahead_s += 1e-3
        assert clock.find_step_s() == 0.0


def test_without_a_place_for_the_note_each_process_has_its_own_clock(wall: WallClock, tmp_path: Path) -> None:
    (tmp_path / CLOCKS).write_text("in the way")
    assert MissionClock(tmp_path, time.time() - 7.0).now_s() == pytest.approx(7.0)
