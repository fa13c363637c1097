"""By the clock, from `make demo` in a fresh clone with empty caches to its verdict, beside the baseline commit."""

from __future__ import annotations

import sys
import time
from pathlib import Path

from tests.figures.live_runs import started
from tests.figures.table import Size, Table, judged
from tests.figures.trees import BASELINE, ONE_THREAD, environment_of, export, snapshot

NOT_A_NEW_USERS = ("PYTHONPATH", "NUMBA_CACHE_DIR", "SIGHTLINE_CACHE", "PIP_CACHE_DIR", "MAKEFLAGS", *ONE_THREAD)

TITLES = ("`make demo`", f"`{BASELINE}`, s", "this commit, s", "ratio", "aim")


def measure(_size: Size, folder: Path) -> Table:
    theirs_s = _time_demo_s(export(BASELINE, folder / "baseline"))
    ours_s = _time_demo_s(export(snapshot(), folder / "this"))
    aim = judged("no longer", met=ours_s <= theirs_s)
    row = ("fresh clone, empty caches", f"{theirs_s:.0f}", f"{ours_s:.0f}", f"{ours_s / theirs_s:.2f}", aim)
    return Table(TITLES, [row])


def _time_demo_s(clone: Path) -> float:
    environment = {name: value for name, value in environment_of(clone).items() if name not in NOT_A_NEW_USERS}
    environment["XDG_CACHE_HOME"] = f"{clone}-cache"  # of kernels, maps and pip
    began_s = time.monotonic()
    with started(["make", "demo", f"PYTHON={sys.executable}"], clone, environment) as run:
        run.metrics()
    return time.monotonic() - began_s
