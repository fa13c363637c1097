"""The figures of an evaluation as CSV files."""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path
from typing import Final

from launcher.simulate.evaluation.outcomes import Outcome
from launcher.simulate.evaluation.summary import known_way, mean_of
from launcher.simulate.studies.drawing import write_table

MISSION: Final = (
    "map", "behaviour", "policy", "team", "robots", "seed", "duration_s", "chain", "visible", "hindsight", "driven_m",
    "walked_m", "overlaps",
)  # fmt: skip
FURTHER: Final = ("found_s", "at_most", "chain_made_s")


def write_tables(outcomes: Sequence[Outcome], folder: Path) -> None:
    """Write ``missions.csv`` and ``cells.csv``, and for crews ``persons.csv``. Shares are from 0 to 1."""
    rows = [
        [
            *(getattr(one, name) for name in MISSION),
            len(one.breaks),
            *(getattr(one, name) for name in FURTHER),
            len(one.failures),
            int(one.quick),
        ]
        for one in outcomes
    ]
    write_table(folder / "missions.csv", (*MISSION, "breaks", *FURTHER, "failures", "quick"), rows)
    cells: dict[tuple[str, ...], list[Outcome]] = {}
    for one in outcomes:
        cells.setdefault(one.cell, []).append(one)
    columns = ("map", "behaviour", "policy", "team", "robots", "missions", "chain", "chain_low", "chain_high", "worst")
    lines = []
    for cell, found in cells.items():
        mean = mean_of(one.chain for one in found)
        optimum = known_way(found).value, mean_of(one.at_most for one in found).value
        interval, failed = mean.interval(0.0) or (None, None), sum(bool(one.failures) for one in found)
        figures = mean.number, mean.value, *interval, mean.least, *optimum, failed
        lines.append([*cell, found[0].robots, *figures, int(found[0].quick)])
    write_table(folder / "cells.csv", (*columns, "hindsight", "at_most", "failed", "quick"), lines)
    persons = [
        [*one.cell, one.robots, one.seed, *own, int(one.quick)] for one in outcomes for own in one.persons.items()
    ]
    if persons:
        write_table(folder / "persons.csv", (*MISSION[:6], "person", "chain", "quick"), persons)
