"""``sightline fault`` splits a live team in the middle in each of its ways, with and without keys."""

from __future__ import annotations

import json
import signal
import subprocess
import sys
import time
from collections.abc import Iterator
from contextlib import closing
from pathlib import Path

import pytest

from agents.mission import read_mission
from agents.peer.team_identity import identity_of
from launcher.run.live.journal import OBSERVER
from protocol.buses.bus import BusEvent, Received
from protocol.buses.zenoh_bus import ZenohBus
from protocol.keys import parse
from tests.further import further
from tests.processes.live_run import PATIENCE_S, SIGHTLINE, Run, processes_of, wait_for

pytestmark = [
    pytest.mark.alone,
    pytest.mark.long,
    pytest.mark.processes,
    pytest.mark.skipif(sys.platform != "linux", reason="looks for processes in /proc"),
]

STEPS = [[0, 0], [9, 0], [9, 8], [17, 8], [17, 16], [15, 16], [15, 10], [7, 10], [7, 2], [0, 2]]
"""A corridor with three corners."""
SCENARIO = """
map = "steps.json"
duration_s = 600
[base]
position = [1.0, 1.0]
[agent]
start = [16.0, 14.0]
behaviour = "goals"
announces = false
[robots]
count = 3
starts = [[8.0, 1.0], [8.0, 9.0], [16.0, 9.0]]
[radio]
model = "sight"
[[faults]]
kind = "stuck"
at_s = 0.0
who = "robot1"
[[faults]]
kind = "stuck"
at_s = 0.0
who = "robot2"
[[faults]]
kind = "stuck"
at_s = 0.0
who = "escort"
"""
"""The robots cannot move, so they stay one chain in their order, whatever the team does about a gap."""


@pytest.fixture(params=["keys", *further("no keys")])
def run(request: pytest.FixtureRequest, tmp_path: Path) -> Iterator[Run]:
    (tmp_path / "steps.json").write_text(json.dumps({"name": "steps", "units": "metres", "outer": STEPS, "holes": []}))
    (tmp_path / "trial.toml").write_text(SCENARIO + ('[network]\nkeys = "keys"' if request.param == "keys" else ""))
    if request.param == "keys":
        subprocess.run([SIGHTLINE, "keys", "init", "trial.toml"], cwd=tmp_path, check=True, capture_output=True)
    with (tmp_path / "output.txt").open("wb") as output:
        launcher = subprocess.Popen(
            [SIGHTLINE, "run", "trial.toml", "--name", "trial"],
            cwd=tmp_path,
            stdout=output,
            stderr=subprocess.STDOUT,
            start_new_session=True,
        )
    yield Run(tmp_path, launcher)
    launcher.kill()
    launcher.wait()
    wait_for(lambda: not processes_of(tmp_path), "all processes to end")


def hears(run: Run, peer: str, other: str) -> bool:
    """Whether a peer is in contact with another, by the last line on that in its log."""
    log = (run.files / "logs" / f"{peer}.log").read_text()
    return log.rfind(f"{other} is present") > log.rfind(f"lost contact with {other}")


def watch(run: Run) -> set[str]:
    """The peers that a program hears until the base station has published twenty messages."""
    mission = read_mission(run.files / "mission.json")
    speakers = list[str]()

    def hear(event: BusEvent) -> None:
        if isinstance(event, Received) and (address := parse(event.key)) is not None:
            speakers.append(address.speaker)

    identity = identity_of(mission, OBSERVER, time.time)
    with closing(
        ZenohBus.open(mission.team, OBSERVER, None, mission.endpoints, hear, operator=True, identity=identity)
    ):
        wait_for(lambda: speakers.count("base") >= 20 and "robot3" in speakers, "messages of both sides")
    return set(speakers)


def test_each_kind_of_split_parts_the_base_station_from_the_far_robot(run: Run) -> None:
    def fault(*words: str) -> str:
        done = run.sightline_here("fault", "trial", *words)
        assert done.exit_code == 0, done.output
        return " ".join(done.output.split())

    def wait_until_ends_are(*, joined: bool) -> None:
        ends = ("base", "robot3"), ("robot3", "base")
        wait_for(lambda: all(hears(run, *pair) is joined for pair in ends), f"the ends to be joined: {joined}")

    run.says("all follow the leader's orders")
    run.says("robot3 (the escort) is stuck")
    for words, answer in (
        (("radio", "relay"), "robot2 (the relay) has lost its radio."),
        (("cut", "relay"), "robot2 (the relay) is cut off."),
        (("partition", "base", "robot1"), "base, robot1 are cut off from all others."),
    ):
        wait_until_ends_are(joined=True)
        assert fault(*words) == answer
        wait_until_ends_are(joined=False)
        assert "robot2" in processes_of(run.folder)
        assert fault("heal") == "1 link fault ended."
    wait_until_ends_are(joined=True)
    assert fault("kill", "relay").startswith("robot2 (the relay) is killed. It stays down until you restart it")
    wait_until_ends_are(joined=False)
    assert "robot2" not in processes_of(run.folder)

    assert fault("radio", "relay") == "no robot is the relay at the moment; the fault waits until there is one."
    fault("start", "robot2")
    wait_for(lambda: run.output.count("robot2 (the relay) loses its radio") == 2, "the fault that has waited")
    wait_until_ends_are(joined=False)
    wait_for(lambda: "robot2" not in watch(run), "the last echoes of robot2 to end")

    run.launcher.send_signal(signal.SIGINT)
    run.launcher.wait(4.0 * PATIENCE_S)
    struck = json.loads(run.sightline_here("review", "trial", "--json").stdout)["role_faults"]
    assert [(one["kind"], one["role"], one["robot"]) for one in struck] == [
        ("stuck", "escort", "robot3"),
        *((kind, "relay", "robot2") for kind in ("radio", "partition", "kill", "radio")),
    ]
