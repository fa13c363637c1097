"""What the zenoh driver makes of poses that are invalid or out of order. Session and clocks are stand-ins."""

import json
import math
from types import SimpleNamespace

import pytest

from agents.hardware import zenoh_driver

KEY = "body/v1/agent/pose"


class Program:
    def __init__(self, monkeypatch):
        self.now_s = 100.0
        self._hearers = {}
        clocks = SimpleNamespace(monotonic=lambda: self.now_s, time=lambda: self.now_s, time_ns=lambda: 0)
        session = SimpleNamespace(declare_subscriber=self._hearers.setdefault)
        monkeypatch.setattr(zenoh_driver, "time", clocks)
        monkeypatch.setattr(zenoh_driver, "open_session", lambda *_: session)
        self.driver = zenoh_driver.ZenohDriver("agent")

    def say(self, x_m, age_s=0.0, after_s=0.05):
        self.now_s += after_s
        payload = json.dumps({"x_m": x_m, "y_m": 0.0, "measured_unix_s": self.now_s - age_s}).encode()
        self._hearers[KEY](SimpleNamespace(key_expr=KEY, payload=SimpleNamespace(to_bytes=lambda: payload)))


def test_invalid_poses_are_not_taken_for_silence(monkeypatch):
    program = Program(monkeypatch)
    program.say(4.5)
    program.say(math.nan, after_s=1.0)
    assert "not a valid message" in program.driver.caveat()
    with pytest.raises(LookupError, match="not a valid message"):
        program.driver.pose()

    program.now_s += 10.0
    with pytest.raises(LookupError, match="nothing arrives"):
        program.driver.pose()


def test_the_pose_with_the_latest_stamp_is_kept_until_the_clock_seems_set_back(monkeypatch):
    program = Program(monkeypatch)
    program.say(4.5)
    program.say(4.0, age_s=1.0)
    assert (program.driver.pose().x_m, program.driver.pose().age_s) == (4.5, pytest.approx(0.05))

    program.say(4.0, age_s=1.0, after_s=0.3)
    assert (program.driver.pose().x_m, program.driver.pose().age_s) == (4.0, pytest.approx(1.0))
