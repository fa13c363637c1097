"""All rows of :mod:`tests.yardstick`. Its tours are fixed, so a scale has no effect."""

from __future__ import annotations

from pathlib import Path

from tests.figures.table import Size, Table
from tests.yardstick.measuring import measure_tours
from tests.yardstick.rows import list_tours
from tests.yardstick.tables import tabulate


def measure(size: Size, folder: Path) -> Table:
    return tabulate(measure_tours(list_tours()))
