"""Runs of real processes, of any tree. All is read from the run's folder and from /proc, nothing from its output."""

from __future__ import annotations

import json
import os
import signal
import subprocess
import sys
import time
from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path

PATIENCE_S = 900.0
"""For a team to start, which may have to install packages and compile kernels, and for a run to end."""

SIGHTLINE = (sys.executable, "-m", "launcher.cli")


@dataclass(frozen=True)
class LiveRun:
    process: subprocess.Popen
    folder: Path
    """The run's own."""
    mission: dict
    output: Path

    def sleep_until(self, mission_s: float) -> None:
        time.sleep(max(0.0, self.mission["epoch_unix_s"] + mission_s - time.time()))

    def peers(self) -> dict[str, int]:
        """The process id of each peer."""
        names = {entry["name"] for entry in self.mission["roster"]}
        children = Path(f"/proc/{self.process.pid}/task/{self.process.pid}/children").read_text().split()
        found = {Path(f"/proc/{child}/comm").read_text().strip(): int(child) for child in reversed(children)}
        if missing := names - found.keys():
            raise RuntimeError(f"the launcher has no process for {', '.join(sorted(missing))}")
        return {name: found[name] for name in names}

    def processor_s(self, names: Iterable[str]) -> float:
        """Processor time of some peers so far."""
        peers = self.peers()
        ticks = 0
        for name in names:
            fields = Path(f"/proc/{peers[name]}/stat").read_text().rpartition(")")[2].split()
            ticks += sum(map(int, fields[11:13]))  # utime and stime, of all its threads
        return ticks / os.sysconf("SC_CLK_TCK")

    def interrupt(self) -> None:
        """Press Ctrl-C."""
        os.killpg(self.process.pid, signal.SIGINT)

    def metrics(self) -> dict:
        """Wait for the end of the run, and read its figures."""
        self.process.wait(PATIENCE_S)
        file = self.folder / "metrics.json"
        if not file.exists():
            raise RuntimeError(f"the run left no figures:\n{self.output.read_text()[-2000:]}")
        return json.loads(file.read_text(encoding="utf-8"))


@contextmanager
def started(command: Sequence[str], folder: Path, environment: Mapping[str, str]) -> Iterator[LiveRun]:
    """Give a command in a folder, and yield its run when mission time has begun. No process outlives the block."""
    latest = folder / "runs" / "latest"
    latest.unlink(missing_ok=True)  # the launcher links it when the mission is written
    output = folder / "output.txt"
    with output.open("wb") as stream:
        process = subprocess.Popen(
            command,
            cwd=folder,
            env=environment,
            stdin=subprocess.DEVNULL,
            stdout=stream,
            stderr=stream,
            start_new_session=True,
        )
    try:
        deadline_s = time.monotonic() + PATIENCE_S
        while not latest.exists():
            if process.poll() is not None or time.monotonic() > deadline_s:
                raise RuntimeError(f"the team did not start:\n{output.read_text()[-2000:]}")
            time.sleep(0.2)
        yield LiveRun(process, latest.resolve(), json.loads((latest / "mission.json").read_bytes()), output)
    finally:
        if process.poll() is None:
            os.killpg(process.pid, signal.SIGTERM)  # the launcher then stops its peers
        process.wait()
