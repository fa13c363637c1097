"""Campaign: the memory of a long mission that is recorded, and of its review.

    python -m tests.campaigns.memory office --duration 3600
    python -m tests.campaigns.memory lab --duration 3600 --live

A simulation writes its recording and its report, and the console then loads the recording. A live run is measured again
by ``review``. The campaign prints the resident memory of each process as it goes, and then the peaks. It keeps all
files, and ends with status 1 if a process took too much memory or a command has failed. It needs Linux.
"""

from __future__ import annotations

import argparse
import os
import subprocess
import sys
import tempfile
import time
from contextlib import suppress
from pathlib import Path

import psutil

MOST_MB = 1500
"""No process may take more."""

LOOK_S = 1.0
"""Wall time between two looks at the processes. The kernel remembers the peaks between them."""

SIGHTLINE = (sys.executable, "-m", "launcher")

LOAD_IN_CONSOLE = """
import pathlib, sys
from launcher.watch.console.recorded_film import RecordedFilm
reel = RecordedFilm(pathlib.Path(sys.argv[1])).reel
print(f"The console has {reel.ends_s:.0f} s, and an overview of {len(reel.thinned())} frames.")
"""
"""What ``review --console`` does for a page, without the server that would run until Ctrl-C."""


def read_memory_mb(pid: int) -> tuple[float, float]:
    """The resident memory of a process now, and its peak so far."""
    status = dict(line.split(":", 1) for line in Path(f"/proc/{pid}/status").read_text().splitlines())
    now_mb, peak_mb = (int(status[key].split()[0]) * 1024 / 1e6 for key in ("VmRSS", "VmHWM"))
    return now_mb, peak_mb


def name_process(process: psutil.Process) -> str:
    """A peer is named after the recording that it writes, and any other process after its program."""
    written = (Path(file.path) for file in process.open_files() if file.mode != "r")
    return next((file.stem for file in written if file.match("recordings/*.rrd")), f"{process.name()}[{process.pid}]")


def watch(title: str, command: list[str], folder: Path, every_s: float) -> bool:
    """Run a command in a folder and print its memory. Return whether it succeeded within :data:`MOST_MB`."""
    begun_s = told_s = time.monotonic()
    started = subprocess.Popen(command, cwd=folder, stdin=subprocess.DEVNULL)
    root = psutil.Process(started.pid)
    names = {started.pid: title}
    peaks_mb = {}
    while not (ended := os.wait4(root.pid, os.WNOHANG))[0]:
        now_mb = {}
        for process in (root, *root.children(recursive=True)):
            with suppress(psutil.Error, OSError, KeyError):  # it has just ended
                if names.get(process.pid, "]").endswith("]"):
                    names[process.pid] = name_process(process)
                now_mb[process.pid], peaks_mb[process.pid] = read_memory_mb(process.pid)
        if time.monotonic() >= told_s + every_s:
            told_s = time.monotonic()
            print(f"MB after {told_s - begun_s:.0f} s: {list_memory(now_mb, names)}", flush=True)
        time.sleep(LOOK_S)
    _, status, usage = ended
    started.returncode = os.waitstatus_to_exitcode(status)
    peak_mb = max([usage.ru_maxrss * 1024 / 1e6, *peaks_mb.values()])
    if len(peaks_mb) > 1:
        print(f"Peaks in MB: {list_memory(peaks_mb, names)}")
    print(
        f"Peak of {title}: {peak_mb:.0f} MB. It took {time.monotonic() - begun_s:.0f} s, with "
        f"{usage.ru_utime + usage.ru_stime:.0f} s of processor time, and ended with status {started.returncode}.",
        flush=True,
    )
    return peak_mb <= MOST_MB and not started.returncode


def list_memory(memory_mb: dict[int, float], names: dict[int, str]) -> str:
    return ", ".join(f"{names[pid]} {own_mb:.0f}" for pid, own_mb in memory_mb.items())


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("scenario", help="a file, or the name of a built-in scenario")
    parser.add_argument("--duration", default="3600", help="seconds of mission time")
    parser.add_argument("--live", action="store_true", help="run a process for each peer")
    parser.add_argument("--every", type=float, default=60.0, help="seconds of wall time between two lines")
    options = parser.parse_args()
    file = Path(options.scenario)
    mission = [str(file.resolve()) if file.is_file() else options.scenario, "--duration", options.duration]
    if options.live:
        commands = {
            "run": [*SIGHTLINE, "run", *mission, "--name", "long"],
            "review": [*SIGHTLINE, "review", "long", "--no-open"],
        }
    else:
        commands = {
            "simulate": [*SIGHTLINE, "simulate", *mission, "--record", "long.rrd", "--report", "long.html"],
            "review": [sys.executable, "-c", LOAD_IN_CONSOLE, "long.rrd"],
        }
    folder = Path(tempfile.mkdtemp(prefix="sightline-memory-"))
    print(f"The files are in {folder}.", flush=True)
    passed = [watch(title, command, folder, options.every) for title, command in commands.items()]
    return int(not all(passed))


if __name__ == "__main__":
    raise SystemExit(main())
