"""A clock that the test sets, and stand-ins in the place of this host's kernel and sysfs."""

from types import SimpleNamespace

import pytest

from agents.hardware import checked_sensor
from agents.hardware.linux import barometer, batman, wifi
from agents.peer import peer_sensors
from tests.agents.hardware.linux.stand_ins import Kernel


@pytest.fixture(autouse=True)
def clock(monkeypatch):
    clock = SimpleNamespace(now_s=0.0)
    for module in barometer, batman, wifi, checked_sensor, peer_sensors:
        monkeypatch.setattr(module, "monotonic", lambda: clock.now_s)
    for module in batman, wifi:
        monkeypatch.setattr(module, "ANSWERS_S", 60.0)
    return clock


@pytest.fixture
def kernel(monkeypatch):
    kernel = Kernel()
    kernel.install(monkeypatch.setattr)
    return kernel


@pytest.fixture
def devices(monkeypatch, tmp_path):
    monkeypatch.setattr(barometer, "DEVICES", tmp_path)
    return tmp_path
