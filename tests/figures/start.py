"""By the clock, from `make demo` in a fresh clone with empty caches to the first deployment, and the same again."""

from __future__ import annotations

import sys
import time
from pathlib import Path

from tests.figures.live_runs import started
from tests.figures.table import Size, Table, judged
from tests.figures.trees import ONE_THREAD, environment_of, export, snapshot

BASELINE = "2c477553"
AIM = 0.7

DEPLOYED_S = 8.0
"""Mission time at which the demo is ended; the first deployment is long before."""

NOT_A_NEW_USERS = ("PYTHONPATH", "NUMBA_CACHE_DIR", "SIGHTLINE_CACHE", "PIP_CACHE_DIR", "MAKEFLAGS", *ONE_THREAD)

TITLES = ("`make demo`", f"`{BASELINE}`, s", "this commit, s", "ratio", "aim")


def measure(size: Size, folder: Path) -> Table:
    theirs = export(BASELINE, folder / "baseline")
    ours = export(snapshot(), folder / "this")
    (their_first_s, their_next_s), (first_s, next_s) = ((_start_s(tree), _start_s(tree)) for tree in (theirs, ours))
    aim = judged(f"at most {AIM:g}", met=first_s <= AIM * their_first_s)
    rows = [
        ("fresh clone, empty caches", f"{their_first_s:.0f}", f"{first_s:.0f}", f"{first_s / their_first_s:.2f}", aim),
        ("the second time", f"{their_next_s:.1f}", f"{next_s:.1f}", f"{next_s / their_next_s:.2f}", ""),
    ]
    return Table(TITLES, rows)


def _start_s(clone: Path) -> float:
    environment = {name: value for name, value in environment_of(clone).items() if name not in NOT_A_NEW_USERS}
    environment["XDG_CACHE_HOME"] = f"{clone}-cache"  # of kernels, maps and pip
    began_unix_s = time.time()
    with started(["make", "demo", f"PYTHON={sys.executable}"], clone, environment) as run:
        run.sleep_until(DEPLOYED_S)
        run.interrupt()
        deployed_s = run.metrics()["first_deployment_s"]
    if deployed_s is None:
        raise RuntimeError(f"the team of {clone} had no deployment after {DEPLOYED_S:g} s; is the machine busy?")
    return run.mission["epoch_unix_s"] + deployed_s - began_unix_s
