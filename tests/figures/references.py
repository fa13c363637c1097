"""The tours of the table of contact, also with the staged motion and with the other built-in policies."""

from __future__ import annotations

from pathlib import Path

from tests.figures.contact import FAR_ROOMS, ROWS, run_missions, tabulate
from tests.figures.table import Size, Table


def measure(size: Size, folder: Path) -> Table:
    duration_s = size.seconds(90.0)
    return tabulate(run_missions(list(FAR_ROOMS), list(ROWS), size, duration_s, folder), duration_s)
