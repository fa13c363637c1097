"""A run ends in order, with its recording and report, whatever becomes of its terminal or its pipe."""

from __future__ import annotations

import contextlib
import json
import os
import select
import signal
import subprocess
import sys
import termios
from collections.abc import Iterator
from pathlib import Path

import pytest

from tests.processes.live_run import SIGHTLINE, processes_of, wait_for

pytestmark = [pytest.mark.processes, pytest.mark.long]

PATIENCE_S = 180.0

HALL = """{"outer": [[0, 0], [8, 0], [8, 4], [0, 4]],
    "rooms": [{"name": "倉庫", "outline": [[0, 0], [8, 0], [8, 4], [0, 4]]}]}"""
SCENARIO = """
map = "hall.json"
base = { position = [1.0, 1.0] }
agent = { start = [4.0, 2.0], behaviour = "goals" }
robots = { starts = [[2.5, 1.5]] }
"""

SHELL = """
import os, signal
for number in (signal.SIGHUP, signal.SIGINT):  # the tests themselves may run under nohup, or in the background
    signal.signal(number, signal.SIG_DFL)
os.login_tty(0)
os.execvp("bash", ["bash", "--norc", "-i"])
"""


class Terminal:
    """A pseudo-terminal with an interactive shell, as ssh opens it."""

    def __init__(self, folder: Path) -> None:
        self.folder = folder
        self.run = folder / "runs" / "trial"
        self._screen = b""
        self._master, self.device = os.openpty()
        environment = {**os.environ, "TERM": "xterm", "HISTFILE": os.devnull}
        self._shell = subprocess.Popen([sys.executable, "-c", SHELL], cwd=folder, stdin=self.device, env=environment)

    def type(self, keys: str) -> None:
        os.write(self._master, keys.encode())

    def start(self, duration_s: int, before: str = "", after: str = "") -> None:
        self.type(f"{before} {SIGHTLINE} run hall.toml --name trial --duration {duration_s} {after}\n")

    def read(self) -> str:
        while select.select([self._master], [], [], 0.0)[0]:
            self._screen += os.read(self._master, 1 << 16)
        return self._screen.decode(errors="replace")

    def shows(self, text: str) -> None:
        wait_for(lambda: text in self.read(), f"'{text}' on the screen", PATIENCE_S)

    def close(self) -> None:
        if self._master >= 0:
            os.close(self._master)
            os.close(self.device)
            self._master = -1
            self._shell.wait(PATIENCE_S)

    def conclusion(self) -> dict[str, float]:
        """Wait for the end of the run, and return its figures."""
        wait_for((self.run / "report.html").is_file, "the report", PATIENCE_S)
        assert (self.run / "run.rrd").is_file()
        assert not {"base", "agent", "robot1"} & processes_of(self.folder).keys()
        return json.loads((self.run / "metrics.json").read_text())


@pytest.fixture
def terminal(tmp_path: Path) -> Iterator[Terminal]:
    (tmp_path / "hall.json").write_text(HALL, encoding="utf-8")
    (tmp_path / "hall.toml").write_text(SCENARIO)
    opened = Terminal(tmp_path)
    yield opened
    opened.close()
    for process in Path("/proc").glob("[0-9]*"):  # what a failed test has left in its own folder
        with contextlib.suppress(OSError):
            if (process / "cwd").readlink() == tmp_path:
                os.kill(int(process.name), signal.SIGKILL)


def test_a_terminal_that_stalls_and_then_closes_ends_the_run_in_order(terminal: Terminal) -> None:
    terminal.start(3600)
    terminal.shows("倉庫")
    termios.tcflow(terminal.device, termios.TCOOFF)
    kill = subprocess.run([SIGHTLINE, "fault", "kill", "robot1"], cwd=terminal.folder, capture_output=True, check=False)
    assert kill.returncode == 0, "the launcher works although it cannot print"

    terminal.close()
    assert terminal.conclusion()["duration_s"] < 3600.0


def test_a_run_in_the_background_ends_after_its_duration(terminal: Terminal) -> None:
    terminal.start(6)
    terminal.shows("Keys:")
    terminal.type("\x1a")
    terminal.shows("Stopped")
    terminal.type("bg; wait %1; echo status $?\nthese keys are for the shell\n")
    terminal.shows("status 0")
    assert terminal.conclusion()["injected_faults"] == []


def test_under_nohup_a_run_outlasts_its_terminal_its_pipe_and_a_poor_encoding(terminal: Terminal) -> None:
    terminal.start(6, "PYTHONIOENCODING=iso-8859-1 nohup", "2>&1 | grep -m 1 -F '??'")
    terminal.shows("Person")
    terminal.close()
    assert terminal.conclusion()["duration_s"] > 5.5


def test_join_loses_its_terminal_and_then_ctrl_c_ends_a_run_and_the_reader_of_its_pipe(terminal: Terminal) -> None:
    port = 20000 + 8 * (os.getpid() % 1500)
    network = f'network = {{ address = "127.0.0.1", base_port = {port}, hosts = {{ robot1 = "127.0.0.2" }} }}\n'
    (terminal.folder / "hall.toml").write_text(SCENARIO + network)
    subprocess.run([SIGHTLINE, "prepare", "hall.toml", "prepared"], cwd=terminal.folder, check=True)

    with contextlib.closing(Terminal(terminal.folder)) as guest:
        guest.type(f"{SIGHTLINE} join prepared/robot1 robot1\n")
        terminal.start(3600, after="2>&1 | tee log")
        guest.shows("The run has begun")
        terminal.shows("倉庫")
    delivered = terminal.run / "recordings" / "robot1.0.rrd"
    wait_for(delivered.is_file, "the recording of the host that joined", PATIENCE_S)

    terminal.type("\x03")
    assert terminal.conclusion()["duration_s"] < 3600.0
