"""Reads other people's ranges to radio beacons."""

from __future__ import annotations

import csv

import numpy as np
import pytest

from tests.places import SHARED

Floats = np.typing.NDArray[np.float64]


def read(name: str) -> tuple[dict[int, Floats], Floats, list[tuple[float, int, float]]]:
    """Beacons, path (n, 3) of t, x, y and ranges (t, beacon, range)."""
    folder = SHARED / "data" / name
    if not folder.is_dir():
        pytest.skip(f"no data set {name} in {SHARED / 'data'}: set SIGHTLINE_DATA to the folder that holds it")
    tables = []
    for table in ("beacons", "path", "ranges"):
        with (folder / f"{table}.csv").open() as file:
            tables.append([[float(value) for value in row] for row in list(csv.reader(file))[1:]])
    beacons = {int(row[0]): np.array(row[1:]) for row in tables[0]}
    return beacons, np.array(tables[1]), [(t, int(beacon), z) for t, beacon, z in tables[2]]


def positions(path: Floats, times: Floats) -> Floats:
    """(n, 2) along a path, interpolated."""
    return np.column_stack([np.interp(times, path[:, 0], path[:, i]) for i in (1, 2)])
