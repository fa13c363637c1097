"""``sightline run`` and ``goal`` as a user has them: real processes, one run for most of what there is to check."""

from __future__ import annotations

import json
import os
import re
import shutil
import signal
import subprocess
import sys
import time
from collections.abc import Callable, Iterator
from contextlib import chdir, closing
from pathlib import Path
from statistics import fmean
from typing import Any

import pytest
from typer.testing import CliRunner
from websockets.sync.client import connect

from launcher.cli import app
from launcher.run.live.fork_server import NAME as FORKS
from launcher.run.live.radio_process import NAME as RADIO
from launcher.run.live.supervisor import TERMINATE_S
from tests.places import ROOT
from tests.processes.live_run import IN_SIGHT, PATIENCE_S, ROOMS, SCENARIO, SIGHTLINE, Run, processes_of, wait_for
from tests.processes.manual_programs import read_commands, read_programs

pytestmark = [pytest.mark.processes, pytest.mark.skipif(sys.platform != "linux", reason="looks for processes in /proc")]

EXAMPLE = ROOT / "examples" / "watch_and_send_goal.py"

LAUNCH, KILL = read_commands("README.md", "Launch a team")
"""The run follows the README, but with a small scenario in place of ``office``."""

REVIEW, REPORT = read_commands("README.md", "Review it in rerun")
((SCRIPT, MISSION),) = read_commands("README.md", "Subscribe from your own program", program="python")


DRIVEN = """
[robots.robot2]
driver = "two_wheels:TwoWheels"
options = { wheel_m_s = 2.4 }
"""
"""Somebody else's driver moves one of the robots. It is beside the scenario."""


@pytest.fixture
def start(tmp_path: Path) -> Iterator[Callable[[], Run]]:
    started: list[Run] = []

    def start_run() -> Run:
        (tmp_path / "rooms.json").write_text(ROOMS)
        # The base station does not see through the door. So it is never the only link between the two robots.
        (tmp_path / "trial.toml").write_text(SCENARIO.replace("[1.0, 1.0]", "[6.8, 0.6]") + IN_SIGHT + DRIVEN)
        shutil.copy(EXAMPLE.with_name("two_wheels.py"), tmp_path)
        with (tmp_path / "output.txt").open("wb") as output:
            launcher = subprocess.Popen(
                [SIGHTLINE, *("trial.toml" if word == "office" else word for word in LAUNCH)],
                cwd=tmp_path,
                env={name: value for name, value in os.environ.items() if name not in ("DISPLAY", "WAYLAND_DISPLAY")},
                stdout=output,
                stderr=subprocess.STDOUT,
                start_new_session=True,
            )
        started.append(Run(tmp_path, launcher))
        return started[-1]

    yield start_run
    for run in started:
        if run.launcher.poll() is None:
            run.launcher.kill()
        run.launcher.wait()
        wait_for(lambda: not processes_of(tmp_path), "all processes to end")


class Page:
    """The operator's screen of a run, as a browser connects it."""

    def __init__(self, run: Run) -> None:
        (address,) = re.findall(r"http(://\S+)", run.output)
        self._connection = connect(f"ws{address}feed", max_size=None)
        self._feed = self._connection.__enter__()
        self._asked = 0

    def ask(self, **wanted: Any) -> tuple[bool, str]:
        """Whether the team does what was asked, and what it answers."""
        self._asked += 1
        self._feed.send(json.dumps({"kind": "ask", "id": self._asked, **wanted}))
        while (answer := self.hear("answer"))["doubt"] == "waiting":
            pass
        assert answer["id"] == self._asked
        return answer["accepted"], answer["text"]

    def hear(self, kind: str) -> dict[str, Any]:
        """Wait for a frame of this kind."""
        while (frame := json.loads(self._feed.recv(PATIENCE_S)))["kind"] != kind:
            pass
        return frame

    def close(self) -> None:
        self._connection.__exit__(None, None, None)


def review_as_printed(run: Run, in_contact: float) -> None:
    """Call the README's reviews, and the guide's program that plots contact."""
    names: dict[str, Any] = {}
    with chdir(run.folder):
        viewed = CliRunner().invoke(app, REVIEW, env={"DISPLAY": None, "WAYLAND_DISPLAY": None})
        reported = CliRunner().invoke(app, REPORT)
        exec(read_programs("docs/guides/review.md")[0], names)
    names["plt"].close()
    assert (viewed.exit_code, reported.exit_code) == (0, 0), viewed.output + reported.output
    assert "`rerun runs/trial/run.rrd` shows the recording" in " ".join(viewed.stdout.split())
    assert "one leader at a time" in (run.folder / "trial.html").read_text()
    assert (run.folder / "contact.png").is_file()
    assert fmean(names["contact"].values()) == pytest.approx(in_contact, abs=0.02)


def test_a_run_from_start_to_recording(start: Callable[[], Run], request: pytest.FixtureRequest) -> None:
    run = start()
    run.says("all follow the leader's orders")  # by all robots, so all know where they are
    Page(run).close()  # the console has begun
    peers = processes_of(run.folder)
    assert set(peers) == {"base", "agent", "robot1", "robot2", "console", RADIO, FORKS}
    held = [str(entry.readlink()) for entry in Path(f"/proc/{peers[FORKS]}/fd").iterdir()]
    network = {line.split()[9] for line in Path("/proc/net/tcp").read_text().splitlines()[1:]}
    assert not network & {name.removeprefix("socket:[").rstrip("]") for name in held}, held
    assert not any("logs" in name or "recordings" in name or "output.txt" in name for name in held), held

    with (run.folder / "state.txt").open("wb") as output:
        state = [sys.executable, ROOT / SCRIPT, run.folder / MISSION]
        shown = subprocess.Popen(state, stdout=output, stderr=subprocess.STDOUT)
    request.addfinalizer(shown.wait)
    request.addfinalizer(shown.kill)
    with (run.folder / "chain.txt").open("wb") as output:
        program = [sys.executable, "-c", read_programs("docs/guides/program.md")[0]]
        subscriber = subprocess.Popen(program, cwd=run.folder, stdout=output)
    request.addfinalizer(subscriber.wait)
    request.addfinalizer(subscriber.kill)
    wait_for(lambda: "True ['base', " in (run.folder / "chain.txt").read_text(), "the guide's program to print")
    wait_for(lambda: "person within " in (run.folder / "chain.txt").read_text(), "the guide's program to locate")
    refused = run.sightline("goal", "8.5,5")
    assert refused.returncode == 2
    assert refused.stderr.startswith("sightline: the person cannot go to (8.5, 5.0)")
    example = subprocess.run(
        [sys.executable, EXAMPLE, "--mission", "runs/trial/mission.json", "--goal", "7,5", "--seconds", "2"],
        cwd=run.folder,
        capture_output=True,
        text=True,
        timeout=PATIENCE_S,
        check=False,
    )
    assert example.returncode == 0, example.stdout + example.stderr
    accepted = run.sightline_here("goal", "14,5", "--run", "runs/trial")
    assert (accepted.exit_code, accepted.stderr) == (0, "")
    assert "(14.0, 5.0)" in accepted.stdout

    def shows(pattern: str) -> bool:
        return re.search(pattern, (run.folder / "state.txt").read_text()) is not None

    wait_for(
        lambda: shows(r"(base|robot1|robot2) leads; connected for .* person in a region .* heard 0\.\d s ago"),
        "the state",
    )

    def order(*words: str) -> str:
        command = [sys.executable, EXAMPLE.with_name("give_order.py"), run.files / "mission.json", *words]
        return subprocess.run(command, capture_output=True, text=True, timeout=PATIENCE_S, check=False).stdout

    assert order("hold") == "yes\n"
    assert order("leave", "robot7") == "no: robot7 is not a robot of this team: choose one of robot1, robot2\n"
    assert order("go_on") == "yes\n"

    with closing(Page(run)) as page:
        assert page.ask(order={"what": "hold"}) == (True, "the team holds")
        assert page.ask(order={"what": "go", "robot": "robot1"}) == (False, "the order 'go' needs a position")
        assert page.ask(goal={"position": [14.0, 5.0]}) == (True, "the person walks to 14.0, 5.0")
        assert page.ask(order={"what": "go_on"})[0]
        assert page.ask(fault={"action": "heal"}) == (True, "0 link faults ended")

    # The leader, mostly the base station, is killed for good from another terminal; another one leads; it is replaced.
    killed = run.sightline(*KILL[: KILL.index("--for")])
    leader = killed.stdout.partition(" ")[0]
    assert leader in ("base", "robot1", "robot2"), killed.stderr
    stays_down = "It stays down until you restart it: `sightline fault start NAME`."
    assert (killed.returncode, killed.stdout) == (0, f"{leader} is killed.\n{stays_down}\n")
    run.says(f"{leader} is killed")
    since = run.output.index(f"{leader} is killed")
    wait_for(lambda: re.search(rf"(base|robot1|robot2)(?<!{leader}) leads", run.output[since:]), "another to lead")
    wait_for(lambda: shows(rf"(base|robot1|robot2)(?<!{leader}) leads; "), "the example to show who leads now")
    started = run.sightline_here("fault", "trial", "start", leader)
    assert (started.exit_code, started.stdout) == (0, f"{leader} was started.\n"), started.stderr
    run.says(f"{leader} was restarted")
    wait_for((run.files / "recordings" / f"{leader}.1.rrd").is_file, "a recording of the new process")
    again = processes_of(run.folder)[leader]
    assert again != peers[leader]
    command = Path(f"/proc/{peers['agent']}/cmdline").read_bytes()
    assert Path(f"/proc/{again}/cmdline").read_bytes() == command, "it is a fork, like the first peers"

    run.says("walks to (14.0, 5.0)")
    time.sleep(3.0)  # the agent walks, and the rest of the team with it

    with closing(Page(run)) as page:
        page.hear("mission")
        assert subscriber.poll() is None, "the guide's program outlasts the loss of the leader"
        run.launcher.send_signal(signal.SIGINT)
        while not (ended := page.hear("ended")["text"]).startswith("The run has ended"):
            assert ended == "No peer of the team is reachable."
    wait_for(lambda: not processes_of(run.folder), "all peers to end")
    assert TERMINATE_S <= 2.0, "all are gone 3 s after Ctrl-C: this long for an orderly end, then SIGKILL"
    assert run.launcher.wait(PATIENCE_S) == 130, run.output
    verdict = run.output.rpartition("\n\n")[2]
    assert len(verdict.splitlines()) <= 20 and max(map(len, verdict.splitlines())) <= 100
    assert subscriber.wait(PATIENCE_S) == 0, "the guide's program ends with the mission"
    assert "Report     runs/trial/report.html" in verdict
    assert f"Leader     {leader} was lost at " in verdict
    assert "Traceback" not in run.output
    for file in ("run.rrd", "mission.json", "scenario.toml", "map.json", "versions.json", "metrics.json"):
        assert (run.files / file).stat().st_size > 0, file
    metrics = json.loads((run.files / "metrics.json").read_text())
    assert metrics["robots"] == 2
    takeover = metrics["takeovers"][0]
    assert (takeover["before"], takeover["what"]) == (leader, f"{leader} is killed")
    assert takeover["after"] in {"base", "robot1", "robot2"} - {leader}
    assert metrics["leading_faults"] == []
    assert "one leader at a time" in (run.files / "report.html").read_text()
    assert metrics["since_first_deployment"]["agent_visible"] > 0.3
    assert metrics["agent_distance_m"] > 1.0
    for log in (run.files / "logs").glob("*.log"):
        assert "Traceback" not in log.read_text(), log.read_text()

    reviewed = run.sightline_here("review", "--json")
    assert reviewed.exit_code == 0, reviewed.output
    assert json.loads(reviewed.stdout)["whole_run"] == metrics["whole_run"]
    review_as_printed(run, metrics["whole_run"]["chain_connected"])
    nobody = run.sightline_here("goal", "1,1")
    assert nobody.exit_code == 2
    assert "does not run" in nobody.stderr


SIGNALLED = """
import os, signal, sys
from launcher.cli import app
from launcher.run.live.fork_server import NAME as FORKS
from launcher.run.live.supervisor import TERMINATE_S
from launcher.run.live.supervisor import Supervisor
launch = Supervisor.launch
def signal_and_launch(self):
    os.kill(os.getpid(), signal.SIGTERM)  # as soon as there is something to stop, at the earliest
    launch(self)
Supervisor.launch = signal_and_launch
app(["run", "trial.toml", "--name", "trial"])
"""


@pytest.mark.long
def test_a_signal_during_the_start_stops_the_team_in_order(tmp_path: Path) -> None:
    (tmp_path / "rooms.json").write_text(ROOMS)
    (tmp_path / "trial.toml").write_text(SCENARIO)
    ended = subprocess.run(
        [sys.executable, "-c", SIGNALLED], cwd=tmp_path, capture_output=True, text=True, timeout=PATIENCE_S, check=False
    )
    assert ended.returncode == 130, ended.stdout + ended.stderr
    assert "Stopping ..." in ended.stdout
    assert "killed" not in ended.stdout
    assert "Traceback" not in ended.stdout + ended.stderr
    assert not processes_of(tmp_path)


@pytest.mark.long
def test_what_cannot_run_starts_nothing_and_a_killed_launcher_leaves_nothing(start: Callable[[], Run]) -> None:
    run = start()
    wait_for(lambda: len(processes_of(run.folder)) == 7, "four peers, and what serves them")
    (run.folder / "again.toml").write_text(SCENARIO)
    again = run.sightline_here("run", "again.toml", "--name", "trial")
    assert again.exit_code == 2
    assert "runs/trial exists" in again.stderr
    (run.folder / "faulty.toml").write_text(SCENARIO.replace("[1.0, 1.0]", "[8.5, 1]"))
    failed = run.sightline_here("run", "faulty.toml")
    assert failed.exit_code == 2
    assert failed.stderr.count("\n") == 1
    assert "base.position [8.5, 1] is inside a wall" in failed.stderr
    assert [folder.name for folder in (run.folder / "runs").iterdir() if not folder.is_symlink()] == ["trial"]
    peers = processes_of(run.folder)
    assert len(peers) == 7

    os.kill(peers["robot1"], signal.SIGKILL)
    run.says("robot1 was killed by SIGKILL; restarting it (1 of 3)")
    wait_for((run.files / "recordings" / "robot1.1.rrd").is_file, "another process of robot1")
    peers = processes_of(run.folder)
    for name in ("robot1", "robot2"):  # one of the second process' forks, and one of the launcher's
        os.kill(peers[name], signal.SIGSTOP)  # signals that can wait are not delivered to it any more
    run.launcher.kill()
    wait_for(lambda: not processes_of(run.folder), "all peers to end")


STEPPED = """
import time
from launcher.cli import app
from launcher.run.live.supervisor import Supervisor
true, launch = time.time, Supervisor.launch
def launch_and_step(self):
    step_at_s = time.monotonic() + 2.0
    time.time = lambda: true() + (-3600.0 if time.monotonic() > step_at_s else 0.0)  # for all processes of the run
    launch(self)
Supervisor.launch = launch_and_step
app(["run", "trial.toml", "--name", "trial", "--duration", "7"])
"""
KILLS = """
[[faults]]
kind = "kill"
at_s = 3.0
for_s = 0.3
who = "robot1"
[[faults]]
kind = "kill"
at_s = 4.5
for_s = 0.3
who = "leader"
"""


@pytest.mark.long
def test_setting_the_wall_clock_changes_no_run(tmp_path: Path) -> None:
    """Peers that start afterwards have the time of the others, and the review finds nothing broken."""
    (tmp_path / "rooms.json").write_text(ROOMS)
    (tmp_path / "trial.toml").write_text(SCENARIO + KILLS)
    said = "set 3600.0 s back"
    ended = subprocess.run(
        [sys.executable, "-c", STEPPED], cwd=tmp_path, capture_output=True, text=True, timeout=PATIENCE_S, check=False
    )
    assert ended.returncode == 0, ended.stdout + ended.stderr
    assert f"the wall clock was {said}" in ended.stdout
    metrics = json.loads((tmp_path / "runs" / "trial" / "metrics.json").read_text())
    assert 6.5 < metrics["duration_s"] < PATIENCE_S, "neither cut short nor longer by the step"
    assert metrics["leading_faults"] == metrics["failures"] == []
    assert [said in step for step in metrics["clock_steps"]] == [True]
    assert len(metrics["takeovers"]) == 1
