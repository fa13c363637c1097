"""The example that shows how a mission stands, run as a user runs it, next to a peer that raises and ends an alarm."""

from __future__ import annotations

import ast
import json
import subprocess
import sys
import time
from pathlib import Path

import pytest

from protocol.buses.zenoh_bus import ZenohBus
from protocol.buses.zenoh_settings import free_endpoints
from protocol.keys import Address
from protocol.messages import Alarm, AlarmReport, AnyBody, ChainReport, Envelope, EstimateReport, encode, kind_of
from tests.places import ROOT

pytestmark = pytest.mark.processes

EXAMPLE = ROOT / "examples" / "mission_state.py"
ALARM = Alarm(cause="robot_silent", who="robot3", text="robot3 is not heard", remedy="look for it", since_s=3.0)


def test_it_shows_an_alarm_once_and_its_end(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.delenv("PYTHONUNBUFFERED", raising=False)  # the example has to flush by itself
    (endpoint,) = free_endpoints(1)
    mission = {"team": "office", "roster": [{"name": "base", "endpoint": endpoint}, {"name": "ann", "endpoint": ""}]}
    (tmp_path / "mission.json").write_text(json.dumps(mission), encoding="utf-8")
    output = tmp_path / "output.txt"
    bus = ZenohBus.open("office", "base", endpoint, [endpoint], lambda _: None)
    with output.open("wb") as file:
        shown = subprocess.Popen([sys.executable, EXAMPLE, tmp_path / "mission.json"], stdout=file, stderr=file)
    sequence = 0

    def say_until(expected: str, *bodies: AnyBody) -> None:
        nonlocal sequence
        deadline_s = time.monotonic() + 45.0
        while expected not in output.read_text(encoding="utf-8"):
            assert time.monotonic() < deadline_s, output.read_text(encoding="utf-8")
            for body in bodies:
                sequence += 1
                said = Envelope(sender="base", incarnation=0, sequence=sequence, sent_at_s=0.0, body=body)
                bus.publish(Address("office", "base", kind_of(body)).key, encode(said))
            time.sleep(0.05)

    try:
        unknown = EstimateReport(epoch=1, agent="ann")
        chain = ChainReport(epoch=1, leader=None, holds=True, since_s=2.0, links=(), text="held for 2.0 s")
        say_until("nobody leads; held for 2.0 s; person not found yet", unknown, chain)
        known = EstimateReport(epoch=1, agent="ann", center=(3.5, 4.0), area_m2=1.24, age_s=0.2)
        alarms = AlarmReport(epoch=1, alarms=(ALARM,))
        say_until("look for it", alarms)
        say_until("person in a region of 1.2 m² around (3.5, 4.0), heard 0.2 s ago", known, alarms, alarms, chain)
        say_until("over: robot_silent robot3", AlarmReport(epoch=1, alarms=()))
    finally:
        shown.kill()
        shown.wait()
        bus.close()
    text = output.read_text(encoding="utf-8")
    assert text.count("ALARM: robot3 is not heard") == text.count("look for it") == text.count("over:") == 1


def test_it_needs_nothing_but_zenoh_and_the_standard_library() -> None:
    text = EXAMPLE.read_text(encoding="utf-8")
    tree = ast.parse(text)
    imported = {alias.name for node in ast.walk(tree) if isinstance(node, ast.Import) for alias in node.names}
    imported |= {node.module or "" for node in ast.walk(tree) if isinstance(node, ast.ImportFrom)}
    assert {name.split(".")[0] for name in imported} - sys.stdlib_module_names == {"zenoh"}
