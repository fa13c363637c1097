"""Processor time of a live robot's peer beside the baseline commit, in the demo without its fault."""

from __future__ import annotations

import time
from pathlib import Path
from statistics import mean

from tests.figures.live_runs import SIGHTLINE, started
from tests.figures.scenarios import read_tour
from tests.figures.table import Size, Table, contact_of, judged, percent
from tests.figures.trees import BASELINE, environment_of, export
from tests.places import ROOT
from tests.yardstick.rows import PACKAGED

AIM = 0.6

SETTLED_S = 10.0
"""Mission time from which processor time counts: the team has started, and has taken its first positions."""

TITLES = (
    "peer",
    f"`{BASELINE}`, cores",
    "this commit, cores",
    "ratio",
    "aim",
    f"in contact, `{BASELINE}`, %",
    "this commit, %",
)


def measure(size: Size, folder: Path) -> Table:
    baseline = export(BASELINE, folder / "baseline")
    (folder / "team.toml").write_text(read_tour(PACKAGED / "demo.toml").partition("[[faults]]")[0], encoding="utf-8")
    runs = size.count(2)
    window_s = size.seconds(30.0)

    measured = {baseline: [], ROOT: []}
    for turn in range(runs):
        for tree in reversed(measured) if turn % 2 else measured:
            measured[tree].append(_run(tree, folder, window_s))

    (theirs, their_contact), (ours, our_contact) = (map(mean, zip(*side, strict=True)) for side in measured.values())
    row = (
        "a Jackal of the demo",
        f"{theirs:.3f}",
        f"{ours:.3f}",
        f"{ours / theirs:.2f}",
        judged(f"{AIM:g}", met=ours <= AIM * theirs),
        percent(their_contact),
        percent(our_contact),
    )
    return Table(TITLES, [row], [f"Each commit has {runs} runs, which are measured for {window_s:g} s."])


def _run(tree: Path, folder: Path, window_s: float) -> tuple[float, float]:
    """The mean cores that a robot's peer uses, and the share of the run in contact."""
    command = [*SIGHTLINE, "run", "team.toml", "--duration", str(SETTLED_S + window_s + 1.0)]
    with started(command, folder, environment_of(tree)) as run:
        robots = [entry["name"] for entry in run.mission["roster"] if entry["role"] == "robot"]
        run.sleep_until(SETTLED_S)
        began_s = time.monotonic()
        before_s = run.processor_s(robots)
        time.sleep(window_s)
        cores = (run.processor_s(robots) - before_s) / (time.monotonic() - began_s)
        return cores / len(robots), contact_of(run.metrics())
