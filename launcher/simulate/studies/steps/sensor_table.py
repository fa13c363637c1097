"""Reads the motion sensors of one CSV file. Chooses their columns, finds their units, and reports these choices."""

from __future__ import annotations

import math
from collections.abc import Iterator
from itertools import groupby
from pathlib import Path
from typing import Final, NamedTuple

import numpy as np

from estimation.steps.step import GAP_S
from launcher.describe.logs.csv_columns import SILENT, BadData, read_table
from launcher.simulate.studies.steps.column_names import Candidate, Sensor, find_app, list_candidates
from launcher.wording import printable
from planning.arrays import Floats, Ints

COLUMNS: Final = ("t", "ax", "ay", "az", "gx", "gy", "gz", "compass")
REMEDY: Final = f"name a CSV file with the columns {','.join(COLUMNS)}, or a folder from phyphox or Sensor Logger"

MOST_BYTES: Final = 100_000_000
"""The limit of a file's size."""

LEAST_HZ: Final = 10.0
"""The lowest rate of a log."""

LATE_READINGS: Final = 100
"""A logger may write a reading late, but by at most this many readings."""

GRAVITY_M_S2: Final = 9.81

FASTEST_RAD_S: Final = 12.0
"""Greatest plausible turn rate. If one in a hundred readings exceeds this rate, the readings are taken as degrees. If
they exceed the rate even as degrees, their unit is unknown."""

_RADIANS: Final = {
    "radians": 1.0,
    "milliradians": 1e-3,
    "degrees": math.radians(1.0),
    "millidegrees": math.radians(1e-3),
}
"""The size of each unit of an angle, in radians."""

AGREES: Final[dict[Sensor, float]] = {"accelerometer": 0.5, "gravity": 0.5, "gyroscope": 0.1, "compass": 15.0}
"""Two candidates agree if the root mean square of their difference is at most this value, in m/s², rad/s and
degrees."""

_TIME_UNITS: Final = ("s", "ms", "µs", "ns")


class Series(NamedTuple):
    """The readings of one sensor."""

    times_s: Floats
    """The times of the readings, (n,), rising, by the log's own clock."""
    values: Floats
    """(n, 3) in m/s² or rad/s, in the sensor's axes; or a compass's (n, 1), in degrees that do not wrap."""
    columns: str
    """The names of the sensor's columns, as the file has them."""
    factor: float
    """The factor by which the file's numbers were multiplied."""
    unit: str
    """A phrase for the unit in which the file's values are read."""
    time_unit: str
    """A phrase for the unit in which the file's times are read."""

    def at(self, times_s: Floats) -> Floats:
        """(m, k): the values at some times (m,); NaN where there is no reading near."""
        values = np.column_stack([np.interp(times_s, self.times_s, column) for column in self.values.T])
        nearest = np.rint(np.interp(times_s, self.times_s, np.arange(len(self.times_s)))).astype(int)
        values[np.abs(self.times_s[nearest] - times_s) > GAP_S] = np.nan
        return values

    @property
    def size(self) -> float:
        """The median magnitude of the values."""
        return float(np.median(np.linalg.norm(self.values, axis=1)))

    @property
    def has_gravity(self) -> bool:
        """Whether the values are those of an accelerometer that feels gravity."""
        return 0.8 < self.size / GRAVITY_M_S2 < 1.5


class SensorTable:
    """One file of a log.

    Args:
        file: a CSV file.
        is_own_file: whether the file is named after the only sensor in it.

    Raises:
        BadData: the file cannot be read, is too large, or has lines and no column of times.
    """

    def __init__(self, file: Path, *, is_own_file: bool = False) -> None:
        if file.suffix.lower() == ".zip":
            raise BadData(f"{file}: this is an archive; unpack it, and name its folder")
        if file.is_file() and file.stat().st_size > MOST_BYTES:
            raise BadData(f"{file}: it is larger than {MOST_BYTES // 10**6} MB; cut out one walk")
        self.table = read_table(file, REMEDY, (COLUMNS, COLUMNS[:7], COLUMNS[:4]))
        if self.table.rows and not self.table.has("t"):
            raise BadData(f"{file}, line 1: no column holds the time; {REMEDY}")

        self._is_own_file = is_own_file
        self.app = find_app(self.table.head)
        """The known app whose names the columns have; empty if there is none."""
        self.notes: list[str] = []
        """Sentences on columns that were passed over."""

    def read(self, sensor: Sensor) -> Series | None:
        """Read a sensor from the most certain candidate whose values are plausible; None if there is no such candidate.

        An accelerometer without gravity counts only if the file has none with gravity.

        Raises:
            BadData: a cell or the times cannot be read, an angle's unit is unknown, or two equally sure candidates
                disagree.
        """
        table = self.table
        candidates = list_candidates(table.head, table.titles, sensor, is_own_file=self._is_own_file)
        weightless: list[Series] = []
        for _, equals in groupby(candidates, key=lambda one: one.rank):
            found = [series for one in equals for series in self._read_plausible(sensor, one)]
            if sensor == "accelerometer":
                weightless += [one for one in found if not one.has_gravity]
                found = [one for one in found if one.has_gravity]
            for other in found[1:]:
                if _differ(found[0], other) > AGREES[sensor]:
                    raise BadData(
                        f"{table.file}: both {found[0].columns} and {other.columns} may be the {sensor}, and they "
                        "disagree; remove or rename the wrong columns"
                    )
            if found:
                return found[0]
        return weightless[0] if weightless else None

    def _read_plausible(self, sensor: Sensor, candidate: Candidate) -> Iterator[Series]:
        """Return a candidate's readings in the sensor's unit; None if their values are implausible for that sensor."""
        columns = ", ".join(self._name(index) for index in candidate.columns)
        values = self._read_numbers(candidate.columns)
        filled = np.flatnonzero(np.isfinite(values).all(axis=1))
        if len(filled) < 2 and sensor == "accelerometer" and not self._is_own_file:
            raise BadData(f"{self.table.file}: it has fewer than two readings of {columns}; record a walk")
        if doubt := _object_to(sensor, values[filled]):
            self.notes.append(f"The {sensor} is not taken from {columns}, because {doubt}.")
            return

        times_s, firsts, time_unit = self._read_times(filled)
        values = values[filled[firsts]]
        if _has_unknown_unit(sensor, candidate, values):
            raise BadData(
                f"{self.table.file}: the {sensor} in {columns} is neither in radians nor in degrees; convert it, or "
                "end these names with its unit, such as [mdps] or [mrad]"
            )
        factor, unit = _find_unit(sensor, candidate, times_s, values)
        values = factor * values
        if sensor == "compass":
            values = np.unwrap(values, period=360.0, axis=0)
        yield Series(times_s, values, columns, factor, unit, time_unit)

    @property
    def time_column(self) -> str:
        """The name of the column of times. The file must have lines."""
        return self._name(self.table.index("t"))

    def _name(self, index: int) -> str:
        return printable(self.table.titles[index]) if self.table.has_header else f"column {index + 1}"

    def _read_numbers(self, columns: tuple[int, ...]) -> Floats:
        """(n, k): the cells of k columns; NaN where a logger has left one empty."""
        values = np.full((len(self.table.rows), len(columns)), np.nan)
        for row, cells in enumerate(self.table.rows):
            try:
                values[row] = [
                    math.nan if cells[index].lower() in SILENT else float(cells[index].replace("\u2212", "-"))
                    for index in columns
                ]
            except ValueError:
                names = ", ".join(map(self._name, columns))
                place = self.table.place(row)
                raise BadData(f"{place}: one of {names} is no number; correct it or drop the line") from None
        return values

    def _read_times(self, rows: Ints) -> tuple[Floats, Ints, str]:
        """Return the distinct times of some rows, the first row at each time, and words for the file's unit.

        The times are sorted, and in seconds.
        """
        table = self.table
        written = table.numbers("t")[rows]
        times_s, firsts = np.unique(written, return_index=True)
        if len(times_s) < 2:
            raise BadData(f"{table.file}: all its readings have the same time; save the times with more digits")

        interval = np.median(np.diff(times_s))
        if len(written) >= LEAST_HZ * len(times_s) and interval == 1.0:  # these times would be mistaken for ms
            raise BadData(f"{table.file}: its times are whole seconds; save them with at least two decimals")
        if (back := np.flatnonzero(np.diff(written) < -LATE_READINGS * interval)).size:
            place = table.place(rows[back[0] + 1])
            raise BadData(f"{place}: here the clock goes back; give each recording a file of its own")
        if table.has_unit("t"):
            return times_s, firsts, f"in {unit}" if (unit := table.unit("t")) else "as times of day"

        # The interval between two readings lies between GAP_S / 1000 and GAP_S. That determines the unit.
        thousands = min(max(math.ceil(math.log(interval / GAP_S, 1000.0)), 0), len(_TIME_UNITS) - 1)
        return times_s / 1000.0**thousands, firsts, f"taken as {_TIME_UNITS[thousands]}"


def _object_to(sensor: Sensor, values: Floats) -> str:
    """Return the reason why some values (n, k) cannot be a sensor's; empty if they can."""
    if len(values) < 2:
        return "there are no readings"
    if sensor == "accelerometer":
        return ""
    if not values.any() or (values == -1.0).all():  # loggers write this if the phone lacks the sensor
        return f"all readings are {values[0, 0]:z.0f}"
    if sensor != "gyroscope":
        return ""

    if (np.diff(values, axis=0) >= 0.0).all() and (values == values.round()).all():
        return "the values are whole numbers that never fall, as a counter's are"
    sizes = np.linalg.norm(values, axis=1)
    if any(np.quantile(np.abs(sizes / gravity - 1.0), 0.95) < 0.05 for gravity in (1.0, GRAVITY_M_S2)):
        return "the values keep the magnitude of gravity"
    return ""


def _has_unknown_unit(sensor: Sensor, candidate: Candidate, values: Floats) -> bool:
    """Whether the unit of some angles (n, k) is unknown.

    It is unknown for a chip's counts, and for turn rates without a unit that are too high even for degrees.
    """
    if sensor in ("gyroscope", "compass") and candidate.angle_unit:
        return candidate.angle_unit == "counts"
    return sensor == "gyroscope" and np.quantile(np.linalg.norm(values, axis=1), 0.99) > math.degrees(FASTEST_RAD_S)


def _find_unit(sensor: Sensor, candidate: Candidate, times_s: Floats, values: Floats) -> tuple[float, str]:
    """The factor that gives a sensor's values (n, k) the unit of :class:`Series`, and words for the file's unit."""
    sizes = np.linalg.norm(values, axis=1)
    if sensor in ("accelerometer", "gravity"):
        at_first = values[times_s <= times_s[0] + 2.0].mean(axis=0)
        is_in_g = 0.9 < np.median(sizes) < 1.3 and np.linalg.norm(at_first) > 0.7
        return (GRAVITY_M_S2, "taken as g") if is_in_g else (1.0, "taken as m/s²")

    if sensor == "gyroscope":
        guessed = "degrees" if np.quantile(sizes, 0.99) > FASTEST_RAD_S else "radians"
    else:  # as degrees, these values would mean a whole walk within six degrees of north
        guessed = "radians" if sizes.max() <= round(math.tau, 1) else "degrees"
    unit = candidate.angle_unit or guessed
    words = f"{'in' if candidate.angle_unit else 'taken as'} {unit}"
    if sensor == "gyroscope":
        return _RADIANS[unit], f"{words} a second"
    return _RADIANS[unit] / _RADIANS["degrees"], words


def _differ(one: Series, other: Series) -> float:
    """The root mean square of the difference between two series; inf if they share no time."""
    differences = one.values - other.at(one.times_s)
    differences = differences[np.isfinite(differences).all(axis=1)]
    if one.values.shape[1] == 1:
        differences = (differences + 180.0) % 360.0 - 180.0
    return math.sqrt(np.square(differences).sum(axis=1).mean()) if len(differences) else math.inf
