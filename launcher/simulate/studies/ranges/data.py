"""Data sets of ranges: a moving node with a known path, beacons with known positions, and ranges between them.

A data set is a folder of CSV files: ``path.csv`` with columns t, x, y; ``beacons.csv`` with beacon, x, y;
``ranges.csv`` with t, beacon, range. Units are seconds and metres.

The logs that ranging kits write are read as they are. They may have more columns, and other names for them
(:mod:`launcher.describe.logs.csv_columns`). Times may be in milliseconds or nanoseconds, and ranges in millimetres.
Instead of ``ranges.csv`` there may be a file for each beacon. The beacon's name is then in the file's name, or in a
column. A third form is a single file for the moving tag. That file may have a column for each beacon.

Antennas may be at different heights, with a column z in ``path.csv`` and ``beacons.csv``. Ranges are then projected
into the plane.
"""

from __future__ import annotations

import math
import re
from dataclasses import dataclass, replace
from pathlib import Path

import numpy as np
from numpy.typing import NDArray

from launcher.describe.logs.csv_columns import DATA_SET, NAMES, BadData, Table, plain_name, read_table, require
from launcher.describe.logs.recorded_positions import read_positions
from launcher.wording import counted
from planning.arrays import Floats

__all__ = ["BadData", "RangeData", "read_range_data"]

ROUNDING_S = 1e-6
"""Bound on the rounding error of times that are converted from other units."""

FASTEST_M_S = 100.0
"""Median speed above which a path is taken to be in millimetres."""


@dataclass(frozen=True, eq=False)
class RangeData:
    """A data set, sorted by time.

    Attributes:
        name: the folder's name.
        path: (p, 3) float: t [s], x, y [m].
        beacons: by name, (2,) float, metres.
        times: (n,) float, seconds, never falling.
        names: (n,) str, the beacon of each range.
        ranges: (n,) float, metres, as measured; in the plane, if heights are known.
        places: (n, 2) float, metres: the moving node at those times, interpolated on its path.
        has_heights: whether the antennas were at different heights, and the ranges were projected into the plane.
        guessed: the units other than metres and seconds that had to be guessed, such as "ranges in mm".
        changes: what was dropped, sorted, merged or chosen, in a few words each.
    """

    name: str
    path: Floats
    beacons: dict[str, Floats]
    times: Floats
    names: NDArray[np.str_]
    ranges: Floats
    places: Floats
    has_heights: bool = False
    guessed: tuple[str, ...] = ()
    changes: tuple[str, ...] = ()

    @property
    def distances(self) -> Floats:
        """(n,) float, metres: true distances."""
        anchors = np.array([self.beacons[name] for name in self.names])
        return np.asarray(np.hypot(*(self.places - anchors).T))


def read_range_data(folder: Path) -> RangeData:
    """Read a data set.

    Raises:
        BadData: a file is missing, is empty, has other columns, or holds text instead of a number, several people,
            or a beacon that is not in ``beacons.csv``.
    """
    positions = read_positions(folder / "path.csv", DATA_SET)
    table = positions.table
    changes = [f"path.csv: {change}" for change in positions.changes]
    path = np.column_stack([table.times(), positions.places])
    heights = _heights(table)
    guessed = _guessed_time(table, path[:, 0], "the path")

    table = require(read_table(folder / "beacons.csv", unnamed=[("beacon", "x", "y")]), "beacon", "x", "y")
    changes += _describe_columns(table, "beacon", "x", "y")
    places = np.column_stack([table.numbers("x"), table.numbers("y")])
    beacon_heights = _heights(table)

    is_fast = np.median(np.hypot(*np.diff(path[:, 1:], axis=0).T) / np.diff(path[:, 0])) > FASTEST_M_S
    unit = 1e-3 if is_fast else 1.0
    path[:, 1:] *= unit
    places *= unit

    called = table.texts("beacon")
    beacons = dict(zip(called, places, strict=True))
    times, names, ranges, has_unit, of_logs = _read_ranges(
        folder, beacons, (float(path[0, 0]), float(path[-1, 0])), changes
    )
    guessed += [*of_logs, "positions in mm"] if is_fast else of_logs

    order = np.argsort(times, kind="stable")
    order = order[(times[order] >= path[0, 0] - ROUNDING_S) & (times[order] <= path[-1, 0] + ROUNDING_S)]
    if not len(order):
        raise BadData(f"{folder / 'ranges.csv'}: no range lies within the times of path.csv; give both the same clock")
    nodes = np.stack([np.interp(times[order], path[:, 0], path[:, axis]) for axis in (1, 2)], axis=1)
    data = RangeData(
        name=folder.resolve().name,
        path=path,
        beacons=beacons,
        times=times[order],
        names=names[order],
        ranges=ranges[order],
        places=nodes,
    )

    if beyond := len(times) - len(order):
        changes.append(f"{counted(beyond, 'range')} before or after the path dropped")
    data = replace(data, guessed=tuple(dict.fromkeys(guessed)), changes=tuple(changes))
    data = data if has_unit else _in_metres(data)

    if heights is None or beacon_heights is None:
        return data
    of_beacons = dict(zip(called, beacon_heights.tolist(), strict=True))
    above = np.interp(data.times, path[:, 0], heights) - [of_beacons[name] for name in data.names]
    return _in_plane(data, unit * above)


def _describe_columns(table: Table, *keys: str) -> list[str]:
    """Describe each guess about the columns.

    A guess is needed if a file has no header, or if several columns match one of the ``keys``.
    """
    if not table.has_header:
        return [f"{table.file.name}: the columns are taken as {', '.join(table.head)}"]
    choices = (table.describe_choice(key) for key in keys if table.has(key))
    return [f"{table.file.name}: {choice}" for choice in choices if choice]


def _guessed_time(table: Table, times_s: Floats, of: str) -> list[str]:
    """Name the guessed unit of a table's times.

    The list is empty if the table states the unit, or if the times are seconds.
    """
    if not times_s.any():
        return []
    thousands = round(math.log(np.abs(table.numbers("t")).max() / np.abs(times_s).max(), 1000.0))
    return [f"times of {of} in {('ms', 'µs', 'ns')[thousands - 1]}"] if thousands else []


def _heights(table: Table) -> Floats | None:
    """Return a table's heights, (n,) float, in the unit of its positions; None unless all are known."""
    try:
        return table.numbers("z") if table.has("z") else None
    except BadData:
        return None


def _in_plane(data: RangeData, above_m: Floats) -> RangeData:
    """Return the data with the ranges that antennas at one height would measure.

    The heights of path and beacons may be in different frames, or the ranges may be in the plane already. In both
    cases, the ranges fit the distances in space much worse than those in the plane. The ranges are then left unchanged.

    Args:
        data: a data set with ranges in metres.
        above_m: (n,) float, how much higher the moving node was than the beacon.
    """
    errors = (data.ranges - distances for distances in (data.distances, np.hypot(data.distances, above_m)))
    plane_m, space_m = (float(np.median(np.abs(some - np.median(some)))) for some in errors)
    if space_m > 2.0 * plane_m:
        return data
    return replace(data, ranges=np.sqrt(np.maximum(data.ranges**2 - above_m**2, 0.0)), has_heights=True)


def _in_metres(data: RangeData) -> RangeData:
    """Convert the ranges to metres. Of the units m, cm and mm, the one that fits the true distances best is assumed."""
    ratio = float(np.median(data.ranges)) / max(float(np.median(data.distances)), 1e-9)
    power = int(np.clip(round(math.log10(max(ratio, 1e-9))), 0, 3))
    if power < 2:
        return data
    unit, metres = ("cm", 1e-2) if power == 2 else ("mm", 1e-3)
    return replace(data, ranges=data.ranges * metres, guessed=(*data.guessed, f"ranges in {unit}"))


def _read_ranges(
    folder: Path, beacons: dict[str, Floats], path_s: tuple[float, float], changes: list[str]
) -> tuple[Floats, NDArray[np.str_], Floats, bool, list[str]]:
    """Read the times, beacons and ranges of all logs in a folder.

    Also return whether the logs state the unit of the ranges, and the units that were guessed. Whatever is dropped is
    noted in ``changes``.
    """
    logs = _logs(folder, beacons)
    times = []
    names = []
    ranges = []
    guessed = []
    for written, beacon in logs:
        table = written.answered()
        changes += _describe_columns(table, "t", "beacon", "range")
        if silent := len(written.rows) - len(table.rows):
            changes.append(f"{table.file.name}: {counted(silent, 'line')} without a range dropped")

        if not beacon:
            for row, name in enumerate(table.texts("beacon")):
                if name not in beacons:
                    raise BadData(f"{table.place(row)}: beacon '{name}' has no line in beacons.csv; add it there")
        if not table.rows and (choice := table.describe_choice("range")) and written.rows:
            raise BadData(f"{table.file}: there is no range in it, as {choice}; call the right column range")
        if not table.rows:
            raise BadData(f"{table.file}: there is no range in it; give at least one line below the header")

        times.append(table.times(path_s))
        guessed += _guessed_time(table, times[-1], "ranges")
        names += [beacon] * len(table.rows) if beacon else table.texts("beacon")
        ranges.append(table.numbers("range"))

    return (
        np.concatenate(times),
        np.array(names),
        np.concatenate(ranges),
        all(table.has_unit("range") for table, _ in logs),
        guessed,
    )


def _logs(folder: Path, beacons: dict[str, Floats]) -> list[tuple[Table, str]]:
    """Return the tables of ranges, each with the beacon that its file is named after.

    That name is empty if the table has a column of beacons.
    """
    if (folder / "ranges.csv").exists():
        table = read_table(folder / "ranges.csv", unnamed=[("t", "beacon", "range")])
        return [(require(_by_beacon(table, beacons), "t", "beacon", "range"), "")]
    others = [file for file in sorted(folder.glob("*.csv")) if file.name not in ("path.csv", "beacons.csv")]
    if not others:
        return [(read_table(folder / "ranges.csv"), "")]  # raises, and says what is missing

    tables = [_by_beacon(read_table(file), beacons) for file in others]
    # Kits write other logs into the same folder. Files without ranges are ignored, unless there are no others.
    ranged = [table for table in tables if table.has("range")] or tables
    named = [(table, "" if table.has("beacon") else _named(table.file, beacons)) for table in ranged]
    said = [(table.file.name, set(table.texts("beacon"))) for table, beacon in named if not beacon]
    if sum(len(some) for _, some in said) > len(set().union(*(some for _, some in said))):
        raise BadData(
            f"{folder}: {' and '.join(name for name, _ in said)} are logs of different tags; keep only one there"
        )
    return [(require(table, "t", "range"), beacon) for table, beacon in named]


def _by_beacon(table: Table, beacons: dict[str, Floats]) -> Table:
    """Convert a table with a column for each beacon into a table with a line for each range.

    Such columns have names like ``d0`` or ``Anchor 3 [mm]``. Other tables stay as they are.
    """
    before = "|".join([*NAMES["range"], *NAMES["beacon"]])
    columns: dict[int, str] = {}
    for name in sorted(beacons, key=len):  # with the beacons 1 and d1, the column d1 belongs to the beacon d1
        called = re.compile(rf"(({before})_?(to_|from_)?)?{re.escape(plain_name(name))}(_(mm|cm|m))?")
        columns |= {i: name for i, head in enumerate(table.head) if called.fullmatch(head) and head not in NAMES["t"]}
    is_wide = not table.has("beacon") and len(columns) > table.has("range")
    return table.by_beacon(columns) if is_wide else table


def _named(file: Path, beacons: dict[str, Floats]) -> str:
    """Return the beacon that a file is named after.

    The beacon is the file's whole name or its last part, such as 3 in ``anchor_3.csv``.
    """
    stem = file.stem
    ends = [name for name in beacons if re.search(rf"(^|[^0-9A-Za-z]|(?<=[A-Za-z])(?=[0-9])){re.escape(name)}$", stem)]
    if not ends:
        raise BadData(
            f"{file}: no beacon of beacons.csv has that name; name the file after one, or add a column beacon"
        )
    return max(ends, key=len)
