"""A team on four hosts in a row. Each reaches only its neighbours and has clocks of its own, and one link is cut."""

from __future__ import annotations

import json
import shutil
import signal
import subprocess
import sys
from collections.abc import Callable, Iterator
from contextlib import ExitStack
from pathlib import Path

import msgspec
import pytest
from typer.testing import CliRunner

from agents.peer.mission_clock import MissionClock
from agents.records import Taken
from launcher.cli import app
from launcher.describe.scenario_file.run_folder import RunFolder
from launcher.review.judging.recordings import read_records
from launcher.review.judging.report import Metrics
from launcher.review.trace.mission_trace import MissionTrace
from protocol.carrying.notices import digest_of
from tests.places import ROOT
from tests.processes.namespaces import HostNetwork, NoNamespaces
from tests.processes.test_run import IN_SIGHT, ROOMS, SCENARIO, SIGHTLINE, wait_for

pytestmark = [pytest.mark.processes, pytest.mark.timeout(400)]

HOSTS = """
[network]
keys = "keys"
address = "10.77.0.1"
[network.hosts]
robot1 = "10.77.0.2"
robot2 = "10.77.0.3"
agent = "10.77.0.4"
"""
DRIVEN = """
[robots.robot2]
driver = "somebodys_robots.two_wheels:TwoWheels"
options = { wheel_m_s = 2.4 }
"""
"""The driver of a package that is installed on all hosts."""
GUESTS = {2: "robot1", 3: "robot2", 4: "agent"}
TEXTS = ["one", "two", "three"]
PATIENT_S = 120.0
"""Four launchers start at the same time."""


@pytest.fixture
def network() -> Iterator[HostNetwork]:
    try:
        made = HostNetwork([0, 7200, 86400, 60])
    except NoNamespaces as problem:
        pytest.skip(str(problem))
    yield made
    made.close()


@pytest.fixture
def start(network: HostNetwork, tmp_path: Path) -> Iterator[Callable[..., subprocess.Popen[bytes]]]:
    with ExitStack() as stack:

        def start_on(host: int, name: str, *words: str | Path) -> subprocess.Popen[bytes]:
            home = tmp_path / name
            home.mkdir()
            output = stack.enter_context((home / "output.txt").open("wb"))
            process = subprocess.Popen(
                network.command(host, *map(str, words)), cwd=home, stdin=subprocess.PIPE, stdout=output, stderr=output,
                bufsize=0, start_new_session=True,
            )  # fmt: skip
            stack.enter_context(process)
            stack.callback(process.kill)
            return process

        yield start_on


def prepare_hosts(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """Write the scenario, its keys, and the folders ``copied2`` to ``copied4``."""
    (tmp_path / "rooms.json").write_text(ROOMS)
    (tmp_path / "trial.toml").write_text(SCENARIO + IN_SIGHT + DRIVEN + HOSTS)
    package = tmp_path / "installed" / "somebodys_robots"
    package.mkdir(parents=True)
    shutil.copy(ROOT / "examples" / "two_wheels.py", package)
    monkeypatch.syspath_prepend(package.parent)
    monkeypatch.setenv("PYTHONPATH", f"{package.parent}:{ROOT}")
    assert CliRunner().invoke(app, ["keys", "init", str(tmp_path / "trial.toml")]).exit_code == 0
    assert CliRunner().invoke(app, ["keys", "add", "ada", str(tmp_path / "trial.toml")]).exit_code == 0
    prepared = CliRunner().invoke(app, ["prepare", str(tmp_path / "trial.toml"), str(tmp_path / "prepared")])
    assert prepared.exit_code == 0, prepared.output
    assert "copy it to 10.77.0.3, install somebodys_robots there" in " ".join(prepared.output.split())
    assert "The folders hold kernels for" in prepared.output
    for file in filter(Path.is_file, (tmp_path / "prepared").rglob("*")):
        assert str(tmp_path).encode() not in file.read_bytes(), f"{file} would not be right on another machine"
    for host, peer in GUESTS.items():
        shutil.move(tmp_path / "prepared" / peer, tmp_path / f"copied{host}")


@pytest.mark.long
def test_a_team_on_four_hosts_in_a_row_gets_over_a_cut(
    network: HostNetwork,
    start: Callable[..., subprocess.Popen[bytes]],
    tmp_path: Path,
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    prepare_hosts(tmp_path, monkeypatch)
    guests = {
        peer: start(host, peer, SIGHTLINE, "join", tmp_path / f"copied{host}", peer) for host, peer in GUESTS.items()
    }
    run = start(1, "run", SIGHTLINE, "run", tmp_path / "trial.toml", "--name", "trial")
    files = RunFolder(tmp_path / "run" / "runs" / "trial")

    def said(name: str = "run") -> str:
        return (tmp_path / name / "output.txt").read_text()

    def heard(program: str, part: str) -> list[str]:
        """The payloads that a program has got under keys with this part."""
        return [payload for key, payload in map(json.loads, said(program).split("\n")[:-1]) if part in key]

    def contact() -> tuple[bool | None, str] | None:
        chains = [json.loads(payload)["body"] for payload in heard("at_base", "/chain")[-1:]]
        return next(((chain["holds"], chain["rests_on"]) for chain in chains), None)

    def receipts() -> list[tuple[str, str]]:
        return [(one["digest"], one["state"]) for one in map(json.loads, heard("at_person", "/receipt/"))]

    wait_for(lambda: "Processes: " in said() or run.poll() is not None, "the run to begin", PATIENT_S)
    assert run.poll() is None, said()
    assert "agent joined from 10.77.0.4 over robot1, then robot2;" in " ".join(said().split())
    mission = files.read_mission()
    assert not mission.dials, "no radio is modelled"
    clock = MissionClock(files.path, mission.epoch_unix_s)
    program = sys.executable, "-m", "tests.processes.talking_program", mission.team
    start(1, "at_base", *program, mission.entry("base").endpoint, tmp_path / "keys", "launcher")
    person = start(4, "at_person", *program, mission.entry("agent").endpoint, tmp_path / "keys", "ada")
    wait_for(lambda: "First deployment obeyed" in said() and "4/4 up" in said(), "a deployment")
    wait_for(lambda: contact() == (True, "measurements") and heard("at_person", "/capacity/"), "contact")

    network.link(2, holds=False)
    cut_s = clock.now_s()
    wait_for(lambda: contact() == (False, "measurements"), "the team to measure the break")
    person.stdin.write("\n".join([*TEXTS, "unsigned", ""]).encode())
    wait_for(lambda: len(receipts()) > len(TEXTS), "receipts")
    digests = [digest_of(text.encode()) for text in TEXTS]
    assert receipts() == [*((digest, "accepted") for digest in digests), (digest_of(b"unsigned"), "refused")]
    log = tmp_path / "robot2" / "runs" / "trial-robot2" / "logs" / "robot2.log"
    wait_for(lambda: "leader lease expired" in log.read_text(), "robot2 to miss its leader")
    wait_for(lambda: "2/4 up" in said().partition("4/4 up")[2], "the launcher to miss two peers")
    wait_for(lambda: all(f"the host of {peer} is unreachable" in said() for peer in ("robot2", "agent")), "warnings")
    assert not heard("at_base", "/data/")

    network.link(2, holds=True)
    healed_s = clock.now_s()
    wait_for(lambda: contact() == (True, "measurements"), "contact again")
    wait_for(
        lambda: (digests[-1], "delivered") in receipts() and len(heard("at_base", "/data/")) >= len(TEXTS), "texts"
    )
    wait_for(lambda: "following leader " in log.read_text().rpartition("lease expired")[2], "robot2 to obey again")
    wait_for(lambda: all(f"the host of {peer} is back" in said() for peer in ("robot2", "agent")), "both hosts")
    run.send_signal(signal.SIGINT)
    for name, process in {"run": run, **guests}.items():
        wait_for(lambda process=process: process.poll() is not None, f"{name} to end with the run")
        assert process.returncode == (130 if process is run else 0), said(name)
    assert heard("at_base", "/data/ada/text") == TEXTS
    for peer in guests:
        assert ", and at 10.77.0.1." in " ".join(said(peer).split())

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
    assert last["robot2"].from_s > cut_s + 1.0, "robot2 obeyed nobody while it was cut off"
    print(f"robot2 obeys again {last['robot2'].from_s - healed_s:.1f} s after the cut")
    assert {peer for _, peer, _ in records} >= {"base", *guests}, "all recordings have arrived"
    took_s = [
        time_s + mission.epoch_unix_s - order.sent_at_s for time_s, _, order in records if isinstance(order, Taken)
    ]
    assert min(took_s) > -mission.ranging.clock_bound_s, "no order comes before it is given: clocks agree"
