"""Preserves the report, plots and tables of an evaluation when a later evaluation writes into the same folder."""

from __future__ import annotations

from pathlib import Path
from typing import Final

from launcher.simulate.evaluation import curves, latex, plots

REPORT: Final = "report.html"

TABLES: Final = ("comparison.csv", "cells.csv", "missions.csv", "persons.csv", "replays.csv", "tracks.csv")

EARLIER: Final = "earlier"
"""Name of the folder that has a numbered subfolder for each earlier evaluation."""


def move_results(folder: Path) -> Path | None:
    """Move the results in a folder to a new subfolder.

    Return the subfolder, or None if there are no results. Raises OSError.
    """
    names = REPORT, *plots.FILES, *curves.FILES, latex.FILE, *TABLES
    files = [file for name in names if (file := folder / name).exists()]
    if not files:
        return None

    numbers = [int(one.name) for one in (folder / EARLIER).glob("*") if one.name.isdecimal()]
    kept = folder / EARLIER / str(max(numbers, default=0) + 1)
    kept.mkdir(parents=True)
    for file in files:
        file.rename(kept / file.name)
    return kept
