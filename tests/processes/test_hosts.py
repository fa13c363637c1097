"""A team on three hosts: each has a network and clocks of its own, and one of them is cut off for a while."""

from __future__ import annotations

import shutil
import signal
import subprocess
import time
from collections.abc import Callable, Iterator
from contextlib import ExitStack
from pathlib import Path

import msgspec
import pytest
from typer.testing import CliRunner

from agents.mission_clock import MissionClock
from agents.records import Taken
from launcher.cli import app
from launcher.review.recordings import read_records
from launcher.review.report import Metrics
from launcher.scenario_file.run_folder import RunFolder
from launcher.trace.mission_trace import MissionTrace
from tests.places import ROOT
from tests.processes.namespaces import HostNetwork, NoNamespaces
from tests.processes.test_run import ROOMS, SCENARIO, SIGHTLINE, wait_for

pytestmark = [pytest.mark.processes, pytest.mark.timeout(400)]

HOSTS = """
[network]
keys = "keys"
address = "10.77.0.1"
[network.hosts]
robot1 = "10.77.0.2"
robot2 = "10.77.0.3"
"""
DRIVEN = """
[robots.robot2]
driver = "somebodys_robots.two_wheels:TwoWheels"
options = { wheel_m_s = 2.4 }
"""
"""The driver of a package that is installed on all hosts."""
CUT_S = 5.0
PATIENT_S = 120.0
"""Three launchers start at the same time."""


@pytest.fixture
def network() -> Iterator[HostNetwork]:
    try:
        made = HostNetwork([0, 7200, 86400])
    except NoNamespaces as problem:
        pytest.skip(str(problem))
    yield made
    made.close()


@pytest.fixture
def start(network: HostNetwork, tmp_path: Path) -> Iterator[Callable[..., subprocess.Popen[bytes]]]:
    with ExitStack() as stack:

        def start_on(host: int, *words: str | Path) -> subprocess.Popen[bytes]:
            home = tmp_path / f"host{host}"
            home.mkdir()
            output = stack.enter_context((home / "output.txt").open("wb"))
            command = network.command(host, str(SIGHTLINE), *map(str, words))
            process = subprocess.Popen(command, cwd=home, stdout=output, stderr=output, start_new_session=True)
            stack.callback(process.wait)
            stack.callback(process.kill)
            return process

        yield start_on


def test_a_team_on_three_hosts_gets_over_a_cut(
    network: HostNetwork,
    start: Callable[..., subprocess.Popen[bytes]],
    tmp_path: Path,
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    (tmp_path / "rooms.json").write_text(ROOMS)
    (tmp_path / "trial.toml").write_text(SCENARIO.replace('behaviour = "goals"', "") + DRIVEN + HOSTS)
    package = tmp_path / "installed" / "somebodys_robots"
    package.mkdir(parents=True)
    shutil.copy(ROOT / "examples" / "two_wheels.py", package)
    monkeypatch.syspath_prepend(package.parent)
    monkeypatch.setenv("PYTHONPATH", str(package.parent))
    assert CliRunner().invoke(app, ["keys", "init", str(tmp_path / "trial.toml")]).exit_code == 0
    prepared = CliRunner().invoke(app, ["prepare", str(tmp_path / "trial.toml"), str(tmp_path / "prepared")])
    assert prepared.exit_code == 0, prepared.output
    assert "copy it to 10.77.0.3, install somebodys_robots there" in " ".join(prepared.output.split())
    for file in (tmp_path / "prepared").rglob("*.*"):
        assert str(tmp_path).encode() not in file.read_bytes(), f"{file} would not be right on another machine"
    guests = {}
    for host, robot in ((2, "robot1"), (3, "robot2")):
        shutil.move(tmp_path / "prepared" / robot, tmp_path / f"copied{host}")
        guests[host] = start(host, "join", tmp_path / f"copied{host}", robot)
    run = start(1, "run", tmp_path / "trial.toml", "--name", "trial")
    files = RunFolder(tmp_path / "host1" / "runs" / "trial")

    def said(host: int = 1) -> str:
        return (tmp_path / f"host{host}" / "output.txt").read_text()

    wait_for(lambda: "First deployment obeyed" in said() or run.poll() is not None, "a deployment", PATIENT_S)
    assert run.poll() is None, said()
    mission = files.read_mission()
    clock = MissionClock(files.path, mission.epoch_unix_s)
    network.plug(2, connected=False)
    cut_s = clock.now_s()
    wait_for(lambda: "3/4 up" in said(), "the others to miss robot1")
    time.sleep(max(0.0, cut_s + CUT_S - clock.now_s()))
    network.plug(2, connected=True)
    healed_s = clock.now_s()
    log = tmp_path / "host2" / "runs" / "trial-robot1" / "logs" / "robot1.log"

    def obeys_again() -> bool:
        alone, _, since = log.read_text().rpartition("leader lease expired")
        return bool(alone) and "info: following leader " in since

    wait_for(obeys_again, "robot1 to obey a leader again")
    run.send_signal(signal.SIGINT)
    for host, process in {1: run, **guests}.items():
        wait_for(lambda process=process: process.poll() is not None, f"host {host} to end with the run")
        assert process.returncode == (130 if process is run else 0), said(host)

    metrics = msgspec.json.decode(files.metrics_file.read_bytes(), type=Metrics)  # of the recordings of all hosts
    assert metrics.overlaps == ()
    assert metrics.robot_drove == ()
    assert metrics.leading_faults == ()
    assert metrics.failures == ()
    records = read_records(files.recording)
    terms = MissionTrace.of(records, mission).leader_terms
    last = {interval.peer: interval for interval in terms.obeyed}
    assert set(last) == {"base", "robot1", "robot2"}
    assert len({interval.leader for interval in last.values()}) == 1, "all obey one leader in the end"
    assert last["robot1"].from_s > cut_s + 1.0, "robot1 obeyed nobody while it was cut off"
    print(f"robot1 obeys again {last['robot1'].from_s - healed_s:.1f} s after the cut")
    took_s = [
        time_s + mission.epoch_unix_s - order.sent_at_s for time_s, _, order in records if isinstance(order, Taken)
    ]
    assert min(took_s) > -mission.ranging.clock_bound_s, "no order comes before it is given: clocks agree"
