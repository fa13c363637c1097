"""Reads the log of a walk: the readings of the motion sensors, and the positions that the person has marked."""

from __future__ import annotations

import math
import re
from dataclasses import dataclass
from pathlib import Path
from typing import Final

import numpy as np

from estimation.steps.step import GAP_S, MotionReading
from launcher.describe.logs.csv_columns import SILENT, BadData, Table, read_table
from launcher.describe.logs.recorded_positions import read_positions
from planning.arrays import Floats

COLUMNS: Final = ("t", "ax", "ay", "az", "gx", "gy", "gz", "compass")
REMEDY: Final = f"name a CSV file with the columns {','.join(COLUMNS)}, or a folder from phyphox or Sensor Logger"

FORCE: Final = r"a|(total_?)?acc(el(eration|erometer)?)?"
TURNING: Final = r"[gw]|gyr(o(scope)?)?|omega|angular_(velocity|rate)|rotation(_rate)?"
"""What the columns of each sensor may be called, besides their axis and their unit."""

COMPASS: Final = re.compile(r"(compass|azimuth|(magnetic_|compass_)?(heading|bearing))(_deg(rees)?|_rad)?")

MOST_BYTES: Final = 100_000_000
LONGEST_S: Final = 7200.0
LEAST_HZ: Final = 10.0
"""The limits of a file's size, and of a log's duration and rate."""

LATE_READINGS: Final = 100
"""A logger may write a reading after so many later ones."""

GRAVITY_M_S2: Final = 9.81

FASTEST_RAD_S: Final = 12.0
"""A gyroscope that exceeds this in one reading of a hundred writes degrees."""


@dataclass(frozen=True, eq=False)
class MotionLog:
    """The readings of one walk."""

    readings: list[MotionReading]
    """By rising times, in seconds since the first."""
    begun_s: float
    """The time of the first reading by the log's own clock."""
    has_gyroscope: bool
    notes: tuple[str, ...]
    """Sentences on what was assumed."""


def read_motion_log(named: Path, *, inverts: bool = False) -> MotionLog:
    """Read a CSV file with all sensors, or a folder with one file for each. ``inverts`` changes the force's sign.

    Raises:
        BadData: the log cannot be read, lacks gravity, or is beyond the limits of size, duration and rate.
    """
    force, turning, compass = _read_folder(named) if named.is_dir() else _read_file(named)
    times_s, notes = force[:, 0], []
    if turning is not None and not turning[:, 1:].any():  # a logger's filling for a sensor that the phone lacks
        turning = None
    if np.ptp(times_s) > LONGEST_S:
        raise BadData(f"{named}: its times span more than {LONGEST_S / 3600:g} hours; cut out one walk")
    if (rate_hz := 1.0 / np.median(np.diff(times_s))) < LEAST_HZ:
        raise BadData(f"{named}: it has {rate_hz:.2g} readings a second; record at least 15")
    forces = (-1.0 if inverts else 1.0) * force[:, 1:]
    sizes = np.linalg.norm(forces, axis=1)
    if 0.9 < np.median(sizes) < 1.3 and np.linalg.norm(forces[: round(2.0 * rate_hz)].mean(axis=0)) > 0.7:
        forces = GRAVITY_M_S2 * forces
        notes.append("The accelerometer's unit is taken as g.")
    elif not 0.8 < np.median(sizes) / GRAVITY_M_S2 < 1.5:
        raise BadData(
            f"{named}: the accelerometer reads about {np.median(sizes):.2g}; record it with gravity, in m/s² or in g"
        )
    if not inverts and forces[: round(rate_hz), 2].mean() < -0.5 * GRAVITY_M_S2:
        notes.append("The z axis points down at first. If the screen was up, the turns are mirrored: give --invert.")
    rates = np.zeros_like(forces) if turning is None else _interpolate(turning, times_s)
    if turning is not None and np.quantile(np.linalg.norm(turning[:, 1:], axis=1), 0.99) > FASTEST_RAD_S:
        rates = np.radians(rates)
        notes.append("The gyroscope's unit is taken as degrees a second.")
    bearings = np.full(len(times_s), np.nan) if compass is None else _interpolate_bearings(compass, times_s)
    rows = np.column_stack([times_s - times_s[0], forces, rates, bearings]).tolist()
    readings = [
        MotionReading(t, (ax, ay, az), (gx, gy, gz), None if math.isnan(bearing) else bearing)
        for t, ax, ay, az, gx, gy, gz, bearing in rows
    ]
    return MotionLog(readings, float(times_s[0]), turning is not None, tuple(notes))


def read_marks(file: Path, log: MotionLog) -> Floats:
    """(n, 3): t, x, y of the marks within a log, in seconds since its first reading and in metres.

    The file's times are those of the log's clock, or else seconds since the first reading.

    Raises:
        BadData: the file cannot be read, or most of its times are outside the log.
    """
    marks = read_positions(file, "name a CSV file with the columns t,x,y")
    written = marks.table.numbers("t")
    for times_s in (*(written / 1000.0**power - log.begun_s for power in range(4)), written):
        is_within = (times_s >= -2.0 * GAP_S) & (times_s <= log.readings[-1].time_s + 2.0 * GAP_S)
        if is_within.mean() >= 0.5 and np.ptp(times_s) >= 1.0:
            return np.asarray(np.column_stack([times_s, marks.places])[is_within])
    raise BadData(f"{file}: most of its times are outside the log; write them as seconds since the first reading")


def _read_file(file: Path) -> tuple[Floats, Floats | None, Floats | None]:
    """Time and values of the accelerometer (n, 4), the gyroscope (m, 4) and the compass (k, 2)."""
    table = _read_table(file)
    force = _read_axes(table, FORCE)
    if force is None:
        raise BadData(f"{file}: none of its columns {','.join(table.head)} is an accelerometer's; {REMEDY}")
    return force, _read_axes(table, TURNING), _read_compass(table)


def _read_folder(folder: Path) -> tuple[Floats, Floats | None, Floats | None]:
    """As :func:`_read_file`. Sensor Logger writes the force without gravity, and on some phones also their sum."""
    files = {file.stem.lower(): file for file in sorted(folder.iterdir()) if file.suffix.lower() == ".csv"}

    def read(name: str, sensor: str) -> Floats | None:
        return _read_axes(_read_table(files[name]), f"{sensor}|") if name in files else None

    if (force := read("totalacceleration", FORCE)) is None:
        if (force := read("accelerometer", FORCE)) is None:
            raise BadData(f"{folder}: it has no Accelerometer.csv with three axes; {REMEDY}")
        if (gravity := read("gravity", "gravity")) is not None and _is_weaker(force, gravity):
            force[:, 1:] += _interpolate(gravity, force[:, 0])
            force = force[np.isfinite(force).all(axis=1)]
    compass = _read_compass(_read_table(files["compass"])) if "compass" in files else None
    return force, read("gyroscope", TURNING), compass


def _is_weaker(force: Floats, gravity: Floats) -> bool:
    """Whether an accelerometer's readings (n, 4) are too weak to contain those of gravity (m, 4)."""
    force_m_s2, gravity_m_s2 = (np.median(np.linalg.norm(one[:, 1:], axis=1)) for one in (force, gravity))
    return bool(force_m_s2 < 0.8 * gravity_m_s2)


def _read_table(file: Path) -> Table:
    if file.suffix.lower() == ".zip":
        raise BadData(f"{file}: this is an archive; unpack it, and name its folder")
    if file.is_file() and file.stat().st_size > MOST_BYTES:
        raise BadData(f"{file}: it is larger than {MOST_BYTES // 10**6} MB; cut out one walk")
    table = read_table(file, REMEDY, (COLUMNS, COLUMNS[:7], COLUMNS[:4]))
    if not table.has("t"):
        raise BadData(f"{file}, line 1: no column holds the time; {REMEDY}")
    return table


def _read_axes(table: Table, sensor: str) -> Floats | None:
    """(n, 4): time, x, y, z of the sensor whose name fits a pattern; None if an axis is missing."""
    columns = []
    for axis in "xyz":
        name = re.compile(rf"((.+_)?({sensor})_?{axis}|{axis}_(?!g\b)({sensor}))(_.+)?")  # g is also a unit
        found = [index for index, head in enumerate(table.head) if name.fullmatch(head)]
        if not found:
            return None
        columns.append(min(found, key=lambda index: len(table.head[index])))
    values = _read_columns(table, columns)
    if re.search(r"_(deg(rees)?|dps)(_|$)", table.head[columns[0]]):
        values[:, 1:] = np.radians(values[:, 1:])
    return values


def _read_compass(table: Table) -> Floats | None:
    """(n, 2): time and degrees; None without a column that holds any."""
    for index, head in enumerate(table.head):
        if COMPASS.fullmatch(head) and sum(row[index].lower() not in SILENT for row in table.rows) > 1:
            return _read_columns(table, [index]) * (1.0, math.degrees(1.0) if head.endswith("_rad") else 1.0)
    return None


def _read_columns(table: Table, columns: list[int]) -> Floats:
    """(n, 1 + k): rising seconds and the values of k columns, of the lines in which all of these are finite."""
    values = np.full((len(table.rows), len(columns)), np.nan)
    for row, cells in enumerate(table.rows):
        try:
            values[row] = [
                math.nan if cells[index].lower() in SILENT else float(cells[index].replace("\u2212", "-"))
                for index in columns
            ]
        except ValueError:
            names = ", ".join(table.head[index] for index in columns)
            raise BadData(f"{table.place(row)}: one of {names} is no number; correct it or drop the line") from None
    filled = np.flatnonzero(np.isfinite(values).all(axis=1))
    written = table.numbers("t")[filled]
    times_s, firsts = np.unique(written, return_index=True)
    if len(times_s) < 2:
        raise BadData(f"{table.file}: it has fewer than two readings of {table.head[columns[0]]}; record a walk")
    if len(written) >= LEAST_HZ * len(times_s) and np.median(np.diff(times_s)) == 1.0:  # these would pass for ms
        raise BadData(f"{table.file}: its times are whole seconds; save them with at least two decimals")
    if (back := np.flatnonzero(np.diff(written) < -LATE_READINGS * np.median(np.diff(times_s)))).size:
        place = table.place(filled[back[0] + 1])
        raise BadData(f"{place}: here the clock goes back; give each recording a file of its own")
    if not table.has_unit("t"):  # a sensor is read more often than once in GAP_S, and less than 1000 times as often
        times_s = times_s / 1000.0 ** max(math.ceil(math.log(np.median(np.diff(times_s)) / GAP_S, 1000.0)), 0)
    return np.column_stack([times_s, values[filled[firsts]]])


def _interpolate(sensor: Floats, times_s: Floats) -> Floats:
    """(n, k): a sensor's values (m, 1 + k) at some times; NaN where it has no reading near."""
    values = np.column_stack([np.interp(times_s, sensor[:, 0], column) for column in sensor[:, 1:].T])
    nearest = np.rint(np.interp(times_s, sensor[:, 0], np.arange(len(sensor)))).astype(int)
    values[np.abs(sensor[nearest, 0] - times_s) > GAP_S] = np.nan
    return values


def _interpolate_bearings(compass: Floats, times_s: Floats) -> Floats:
    unwrapped = np.column_stack([compass[:, 0], np.unwrap(compass[:, 1], period=360.0)])
    return np.asarray(_interpolate(unwrapped, times_s)[:, 0] % 360.0)
