"""Processor time of teams of real processes beside the baseline commit: that of `rescue`, and one that stands."""

from __future__ import annotations

import time
from pathlib import Path
from statistics import mean

from tests.figures.live_runs import SIGHTLINE, started
from tests.figures.scenarios import STARTS, field_conditions
from tests.figures.table import Size, Table, contact_of, judged, percent
from tests.figures.trees import BASELINE, environment_of, export
from tests.places import ROOT

SETTLED_S = 10.0
"""Mission time from which processor time counts: the team has started, and has taken its first positions."""

TITLES = (
    "team",
    f"`{BASELINE}`, cores",
    "this commit, cores",
    "times cheaper",
    "aim",
    f"in contact, `{BASELINE}`, %",
    "this commit, %",
)


def measure(size: Size, folder: Path) -> Table:
    baseline = export(BASELINE, folder / "baseline")
    rescue = (baseline / "launcher" / "scenarios" / "rescue.toml").read_text(encoding="utf-8")
    standing = field_conditions("office", *STARTS["office"]).replace('"tour"', '"goals"')
    cases = (
        ("`rescue`, before its faults", rescue, 1.25),
        ("8 peers under field conditions, the person stands", standing, 1.25),
    )
    runs = size.count(1)
    window_s = size.seconds(30.0)
    rows = []
    notes = [f"Runs of each team and commit: {runs}, each measured for {window_s:g} s."]
    for name, text, aim in cases:
        (folder / "team.toml").write_text(text, encoding="utf-8")
        found = {baseline: [], ROOT: []}
        for turn in range(runs):
            for tree in reversed(found) if turn % 2 else found:
                found[tree].append(_run(tree, folder, window_s))
        before, now = (map(mean, zip(*side, strict=True)) for side in found.values())
        theirs, their_contact, they_are_late = before
        ours, our_contact, we_are_late = now
        notes += [
            f"With {name.split(',')[0]}, {commit} had no deployment after {SETTLED_S:g} s, so the ratio says little."
            for commit, is_late in ((f"`{BASELINE}`", they_are_late), ("this commit", we_are_late))
            if is_late
        ]
        rows.append(
            (
                name,
                f"{theirs:.3f}",
                f"{ours:.3f}",
                f"{theirs / ours:.2f}",
                judged(f"{aim:g}", met=theirs >= aim * ours),
                percent(their_contact),
                percent(our_contact),
            )
        )
    return Table(TITLES, rows, notes)


def _run(tree: Path, folder: Path, window_s: float) -> tuple[float, float, bool]:
    """The cores that all peers use together, the share of the run in contact, and whether the team started late."""
    command = [*SIGHTLINE, "run", "team.toml", "--duration", str(SETTLED_S + window_s + 1.0)]
    with started(command, folder, environment_of(tree)) as run:
        run.sleep_until(SETTLED_S)
        began_s = time.monotonic()
        before_s = run.peers_processor_s()
        time.sleep(window_s)
        cores = (run.peers_processor_s() - before_s) / (time.monotonic() - began_s)
        metrics = run.metrics()
    first_s = metrics["first_deployment_s"]
    return cores, contact_of(metrics), first_s is None or first_s > SETTLED_S
