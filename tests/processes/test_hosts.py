"""Teams on four hosts in a row. Each host reaches only its neighbours, and has clocks of its own."""

from __future__ import annotations

import json
import re
import shutil
import signal
import subprocess
import sys
from collections.abc import Callable, Iterator
from contextlib import ExitStack
from functools import partial
from pathlib import Path

import msgspec
import pytest
from typer.testing import CliRunner

from agents.core.records import Taken
from agents.leader.advice.router_taps import confirmation_of
from agents.peer.mission_clock import MissionClock
from launcher.cli import app
from launcher.describe.scenario_file.run_folder import RunFolder
from launcher.review.judging.report import Metrics
from launcher.review.judging.storage.recordings import read_records
from launcher.review.trace.mission_trace import MissionTrace
from planning.environment import Environment
from protocol.carrying.notices import digest_of
from tests.launcher.run.hosts.router_environment import make_router_environment
from tests.places import ROOT
from tests.processes.live_run import IN_SIGHT, ROOMS, SCENARIO, SIGHTLINE, processes_of, wait_for
from tests.processes.namespaces import HostNetwork, NoNamespaces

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
            home.mkdir(exist_ok=True)
            output = stack.enter_context((home / "output.txt").open("wb"))
            process = subprocess.Popen(
                network.command(host, *map(str, words)),
                cwd=home,
                stdin=subprocess.PIPE,
                stdout=output,
                stderr=output,
                bufsize=0,
                start_new_session=True,
            )
            stack.enter_context(process)
            stack.callback(process.kill)
            return process

        yield start_on


def output_of(folder: Path, name: str = "run") -> str:
    return (folder / name / "output.txt").read_text()


def heard_by(folder: Path, program: str, part: str) -> list[str]:
    """The payloads that a program has got under keys with this part."""
    return [payload for key, payload in map(json.loads, output_of(folder, program).split("\n")[:-1]) if part in key]


def await_run(folder: Path, launchers: dict[str, subprocess.Popen[bytes]]) -> None:
    """Wait until the run begins. It would wait for ever for a launcher that has ended, so that fails at once."""

    def has_begun() -> bool:
        for name, launcher in launchers.items():
            assert launcher.poll() is None, output_of(folder, name)
        return "Ctrl-C stops them" in output_of(folder)

    wait_for(has_begun, "the run to begin", PATIENT_S)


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

    said = partial(output_of, tmp_path)
    heard = partial(heard_by, tmp_path)

    def contact() -> tuple[bool | None, str] | None:
        chains = [json.loads(payload)["body"] for payload in heard("at_base", "/chain")[-1:]]
        return next(((chain["holds"], chain["rests_on"]) for chain in chains), None)

    def receipts() -> list[tuple[str, str]]:
        return [(one["digest"], one["state"]) for one in map(json.loads, heard("at_person", "/receipt/"))]

    await_run(tmp_path, {"run": run, **guests})
    assert "agent joined from 10.77.0.4 over robot1, then robot2;" in " ".join(said().split())
    mission = files.read_mission()
    assert not mission.dials, "no radio is modelled"
    clock = MissionClock(files.path, mission.epoch_unix_s)
    program = sys.executable, "-m", "tests.processes.talking_program", mission.team
    start(1, "at_base", *program, mission.entry("base").endpoint, tmp_path / "keys", "launcher")
    person = start(4, "at_person", *program, mission.entry("agent").endpoint, tmp_path / "keys", "ada")
    wait_for(lambda: "all follow the leader's orders" in said() and "4/4 up" in said(), "a deployment")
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


ROUTERS = """
map = "corridor.json"
[base]
position = [2.0, 1.5]
[agent]
start = [28.0, 1.5]
simulated = false
device = true
[robots]
count = 0
[ranging]
kit = false
[radio]
model = "path-loss"
links = "radio"
[routers.hall]
position = [10.0, 1.5]
[routers.stairs]
carried_by = "agent"
sensors.mesh = { driver = "mesh_adapter:Adapter" }
[network]
keys = "keys"
kind = "ad-hoc"
address = "10.77.0.1"
hosts = { hall = "10.77.0.2", stairs = "10.77.0.3", agent = "10.77.0.4" }
"""
ADAPTER = """
class Adapter:
    def __init__(self, name): ...
    def signal_strengths(self): return {"hall": -57.0, "agent": -63.0}
"""
TAP = """
import json, ssl, sys
from websockets.sync.client import connect
address, certificate, text = sys.argv[1:]
with connect(f"wss:{address}feed", ssl=ssl.create_default_context(cafile=certificate), proxy=None) as page:
    page.send(json.dumps({"kind": "write", "id": 1, "token": "a", "channel": "text", "text": text}))
    for frame in page: print(frame, flush=True)
"""
"""Sends a text as the phone's page does, from the person's host."""


@pytest.mark.long
def test_two_routers_carry_a_text_and_a_voice_and_the_far_one_rejoins_after_a_reboot(
    network: HostNetwork, start: Callable[..., subprocess.Popen[bytes]], tmp_path: Path
) -> None:
    scenario = tmp_path / "trial.toml"
    prepared = tmp_path / "prepared"
    scenario.write_text(ROUTERS)
    (tmp_path / "mesh_adapter.py").write_text(ADAPTER)
    Environment([(0, 0), (30, 0), (30, 3), (0, 3)]).save(tmp_path / "corridor.json")
    for command in (("keys", "init", scenario), ("prepare", scenario, prepared)):
        done = CliRunner().invoke(app, [*map(str, command)])
        assert done.exit_code == 0, done.output
    services = {file.name for file in (prepared / "stairs").rglob("*.service")}
    assert services == {"sightline.service", "sightline-awake.service"}
    assert [file.name for file in (prepared / "stairs").rglob("*.key")] == ["stairs.key"]
    said = partial(output_of, tmp_path)
    heard = partial(heard_by, tmp_path)
    only_the_lock = make_router_environment(tmp_path / "router")

    def boot(host: int, peer: str) -> subprocess.Popen[bytes]:
        sightline = (SIGHTLINE,) if peer == "agent" else (only_the_lock, "-m", "launcher")
        return start(host, peer, *sightline, "join", prepared / peer, peer)

    def latest(kind: str) -> dict:
        return next((json.loads(payload)["body"] for payload in heard("at_base", kind)[-1:]), {})

    def state() -> tuple:
        """Whether the team reports contact, over which route, and which routers it hears."""
        chain = latest("/chain")
        routers = [one["name"] for one in chain.get("routers", ()) if one["is_heard"]]
        return chain.get("holds"), chain.get("route"), routers

    def is_heard(voice: str) -> bool:
        person.stdin.write(f"{voice}\n".encode())  # again and again, because a late voice is dropped
        return heard("at_base", "/data/agent/voice").count(voice) >= 10

    hall = boot(2, "hall")
    stairs = boot(3, "stairs")
    agent = boot(4, "agent")
    run = start(1, "run", SIGHTLINE, "run", scenario, "--name", "trial")
    await_run(tmp_path, {"run": run, "hall": hall, "stairs": stairs, "agent": agent})
    files = RunFolder(tmp_path / "run" / "runs" / "trial")
    mission = files.read_mission()
    program = "env", f"PYTHONPATH={ROOT}", sys.executable, "-m", "tests.processes.talking_program", mission.team
    start(1, "at_base", *program, mission.entry("base").endpoint, tmp_path / "keys", "launcher", "v1/stairs/links")
    person = start(4, "at_person", *program, mission.entry("agent").endpoint, tmp_path / "keys", "agent")
    whole = True, ["base", "hall", "stairs", "agent"], ["hall", "stairs"]
    wait_for(lambda: heard("at_person", "/capacity/") and "4/4 up" in said() and state()[2] == whole[2], "the routers")
    assert [one["state"] for one in latest("/chain")["routers"]] == ["placed", "carried"]
    assert not state()[0], "a router that is still carried is no relay"
    wait_for(lambda: "fingerprint" in said("agent"), "the address and the certificate of the page")
    tap = confirmation_of("stairs")
    address = re.findall(r"Device +https:(\S+)", said("agent"))[0]
    start(4, "phone", sys.executable, "-c", TAP, address, next(tmp_path.glob("agent/**/10.77.0.4.pem")), tap)
    wait_for(lambda: latest("/chain")["routers"][1]["state"] == "put_down" and state() == whole, "the tap, and contact")
    wait_for(lambda: is_heard("voice before"), "the voice")
    person.stdin.write(b"before\n")
    wait_for(lambda: "before" in heard("at_base", "/data/agent/text"), "the text")
    wait_for(lambda: {one["signal_dbm"] for one in latest("/links").get("links", ())} >= {-57.0, -63.0}, "the signals")
    libraries = Path(f"/proc/{processes_of(tmp_path / 'stairs')['stairs']}/maps").read_text()
    assert "llvmlite" not in libraries and not (prepared / "stairs" / "kernels").exists(), "a router has no kernels"

    stairs.kill()
    network.reboot(3)
    wait_for(lambda: state() == (False, [], ["hall"]), "the team to report the break, and the dead router")
    wait_for(lambda: "stairs has failed" in said(), "the alarm")
    person.stdin.write(b"meanwhile\n")

    stairs = boot(3, "stairs")
    wait_for(lambda: "meanwhile" in heard("at_base", "/data/agent/text"), "the text that has waited", PATIENT_S)
    wait_for(lambda: is_heard("voice after") and state() == whole, "the voice and contact again")
    run.send_signal(signal.SIGINT)
    wait_for(lambda: None not in (run.poll(), hall.poll(), stairs.poll()), "the end of the run", PATIENT_S)
    assert (run.returncode, hall.returncode, stairs.returncode) == (130, 0, 0), said()
    assert heard("at_base", "/data/agent/text") == [tap, "before", "meanwhile"]
    assert {peer for _, peer, _ in read_records(files.recording)} >= {"hall", "stairs"}
    assert not [log for log in files.path.glob("logs/*.log") if "may not publish" in log.read_text()]
