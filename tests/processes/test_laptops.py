"""The short form of tests.campaigns.laptops: its walk, its stand-in for the card, and its judge. No team runs."""

import json
import sys
from types import SimpleNamespace

import numpy as np
import pytest

from agents.hardware.linux.wifi import WifiSignals
from agents.sensor import MotionReading
from tests.campaigns.laptops import card
from tests.campaigns.laptops.judge import Moment, find_mistakes
from tests.campaigns.laptops.walk import STEP_M, make_lap
from tests.phone_walks import step_times_s


def test_the_made_up_phone_feels_the_lap_that_the_person_walks():
    rows = make_lap(is_recorded=False)
    steps = step_times_s([MotionReading(row[0], tuple(row[1:4]), tuple(row[4:7]), row[7]) for row in rows.tolist()])
    assert STEP_M * len(steps) == pytest.approx(2 * 40.0 + 2 * 16.0, rel=0.05)
    bearings_rad = -np.cumsum(rows[1:, 6] * np.diff(rows[:, 0]))
    moves_m = np.diff(rows[:, 8:], axis=0)
    felt_m = np.hypot(*moves_m.T)[:, None] * np.column_stack([np.sin(bearings_rad), np.cos(bearings_rad)])
    assert felt_m == pytest.approx(moves_m, abs=1e-6)


def test_the_sensor_wifi_reads_the_stand_in_for_the_card(tmp_path, monkeypatch):
    monkeypatch.setenv("HOME", str(tmp_path))
    monkeypatch.setitem(sys.modules, "pyroute2.iwutil", card)
    monkeypatch.setitem(sys.modules, "pyroute2.netlink.exceptions", SimpleNamespace(NetlinkError=LookupError))
    own = "02:53:0a:00:00:14"
    signals_dbm = {"02:53:0a:00:00:0a": -61}
    (tmp_path / "card.json").write_text(json.dumps({"address": own, "signals": signals_dbm}))
    sensor = WifiSignals("agent")
    assert (sensor.signal_strengths(), sensor.addresses(), sensor.trouble()) == (signals_dbm, (own,), "")


@pytest.mark.parametrize(
    ("share", "at_s", "cause", "position", "mistakes"),
    [
        (0.79, 41.0, "router_silent", (43.0, 0.0), []),
        (0.9, 41.0, "router_silent", (43.0, 0.0), ["off by +10.0 points"]),
        (0.8, 41.0, "out_of_reach", (43.0, 0.0), ["has the cause out_of_reach"]),
        (0.8, 41.0, "router_silent", (20.0, 0.0), ["is put at"]),
        (0.8, 70.0, "router_silent", (43.0, 0.0), ["is not reported", "is no true one"]),
    ],
)
def test_the_judge_finds_each_kind_of_mistake(share, at_s, cause, position, mistakes):
    truth = [Moment(time_s, (time_s, 0.0), *[not 40 <= time_s <= 60] * 2) for time_s in range(100)]
    told = SimpleNamespace(at_s=at_s, lasted_s=20.0, position=position, diagnosis=SimpleNamespace(cause=cause))
    found = [*find_mistakes(truth, SimpleNamespace(share=share, seconds=100.0, breaks=[told]))]
    assert all(words in one for words, one in zip(mistakes, found, strict=True))
