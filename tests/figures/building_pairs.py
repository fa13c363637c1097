"""Teams with scanners in all buildings, beside teams that are given the true map and have no scanners."""

from __future__ import annotations

from pathlib import Path

from tests.figures.building import make_rows, measure_rows
from tests.figures.building_scenarios import check_inputs
from tests.figures.table import Size, Table


def measure(size: Size, folder: Path) -> Table:
    check_inputs()
    return measure_rows(make_rows(size, folder), size)
