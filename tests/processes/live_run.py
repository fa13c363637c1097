"""Starts ``sightline run`` as a user does, and finds its processes."""

from __future__ import annotations

import subprocess
import sys
import time
from collections.abc import Callable
from contextlib import chdir
from dataclasses import dataclass
from pathlib import Path

from typer.testing import CliRunner, Result

from launcher.cli import app

SIGHTLINE = Path(sys.executable).with_name("sightline")

PATIENCE_S = 45.0
"""How long a test waits for what has to come; generous, since nothing is measured by it."""

ROOMS = """{"name": "two rooms", "units": "metres", "holes": [], "outer": [
    [0, 0], [8, 0], [8, 2.5], [9, 2.5], [9, 0], [17, 0], [17, 6], [9, 6], [9, 3.5], [8, 3.5], [8, 6], [0, 6]]}"""
SCENARIO = """
map = "rooms.json"
duration_s = 300
[base]
position = [1.0, 1.0]
[agent]
start = [3, 3]
behaviour = "goals"
speed_m_s = 1.5
[robots]
count = 2
speed_m_s = 2.0
"""

IN_SIGHT = """
[radio]
model = "sight"
"""


def processes_of(folder: Path) -> dict[str, int]:
    """Peers of the run in a folder that have a process, and its id; the process that forks them again, too."""
    found = {}
    for entry in Path("/proc").iterdir():
        if entry.name.isdigit():
            try:
                name = (entry / "comm").read_text().strip()
                working = (entry / "cwd").readlink()
            except OSError:
                continue
            if working == folder and name != "sightline":
                found[name] = int(entry.name)
    return found


def wait_for(condition: Callable[[], object], what: str, patience_s: float = PATIENCE_S) -> None:
    deadline = time.monotonic() + patience_s
    while not condition():
        assert time.monotonic() < deadline, f"waited {patience_s:g} s for {what}"
        time.sleep(0.05)


@dataclass
class Run:
    """A ``sightline run`` in a folder of its own."""

    folder: Path
    launcher: subprocess.Popen[bytes]

    @property
    def output(self) -> str:
        return (self.folder / "output.txt").read_text()

    @property
    def files(self) -> Path:
        return self.folder / "runs" / "trial"

    def says(self, text: str) -> None:
        def said() -> bool:
            assert self.launcher.poll() is None or text in self.output, self.output
            return text in self.output

        wait_for(said, f"'{text}' in the output:\n{self.output}")

    def sightline(self, *arguments: str) -> subprocess.CompletedProcess[str]:
        return subprocess.run(
            [SIGHTLINE, *arguments], cwd=self.folder, capture_output=True, text=True, timeout=PATIENCE_S, check=False
        )

    def sightline_here(self, *arguments: str) -> Result:
        """The same in this process, which has imported everything."""
        with chdir(self.folder):
            return CliRunner().invoke(app, arguments)
