"""Reads the log of a walk: the readings of the motion sensors, and the positions that the person has marked."""

from __future__ import annotations

import math
from dataclasses import dataclass, field
from pathlib import Path
from typing import Final

import numpy as np

from estimation.steps.step import GAP_S, MotionReading
from launcher.describe.logs.csv_columns import BadData, read_table
from launcher.describe.logs.recorded_positions import read_positions
from launcher.simulate.studies.steps.column_names import Sensor
from launcher.simulate.studies.steps.sensor_table import GRAVITY_M_S2, LEAST_HZ, REMEDY, SensorTable, Series
from launcher.wording import printable
from planning.arrays import Floats

LONGEST_S: Final = 7200.0
"""The limit of a log's duration."""


@dataclass(frozen=True, eq=False)
class MotionLog:
    """The readings of one walk."""

    readings: list[MotionReading]
    """The readings in the order of time, with times in seconds since the first."""
    begun_s: float
    """The time of the first reading by the log's own clock."""
    has_gyroscope: bool
    sources: tuple[str, ...]
    """Sentences on the columns and units that were taken."""
    notes: tuple[str, ...]
    """Sentences on what was assumed or passed over."""


@dataclass
class _Sensors:
    """The sensors that have been read from the files of a log so far."""

    found: dict[Sensor, Series] = field(default_factory=dict)
    origin: list[str] = field(default_factory=list)
    """Sentences on the log's form and its times."""
    notes: list[str] = field(default_factory=list)
    is_inverted: bool | None = None
    """Whether the accelerometer has an iPhone's sign; None if the log does not say."""

    def take(self, table: SensorTable, *sensors: Sensor, of: str = "") -> None:
        """Add each of the given sensors that a file has. ``of`` names the file in the sentences."""
        for sensor in sensors:
            if (series := table.read(sensor)) is None:
                continue
            if not self.found:
                self.origin.append(f"Time: {table.time_column}, {series.time_unit}.")
            self.found[sensor] = series._replace(columns=series.columns + of)
        self.notes += table.notes

    def take_own_file(self, file: Path | None, sensor: Sensor) -> None:
        """Add the sensor of a file that is named after it. Apps leave it empty if the phone lacks that sensor."""
        if file is None:
            return
        table = SensorTable(file, is_own_file=True)
        name = printable(file.name)
        if table.table.rows:
            self.take(table, sensor, of=f" of {name}")
        if sensor not in self.found and not table.notes:
            self.notes.append(f"{name} is left out, because it has no readings of a {sensor}.")


def read_motion_log(named: Path, *, inverts: bool = False) -> MotionLog:
    """Read a CSV file with all sensors, or a folder with one file for each.

    ``inverts`` says that the accelerometer uses an iPhone's sign, which is the opposite of Android's. Two apps do not
    need it. Sensor Logger states the sign in its folder, and phyphox writes Android's sign on every phone.

    Raises:
        BadData: the log cannot be read, lacks gravity, has two candidates for a sensor that disagree, or is beyond the
            limits of size, duration and rate.
    """
    sensors = _read_folder(named, inverts) if named.is_dir() else _read_file(named)
    force = sensors.found["accelerometer"]
    times_s = force.times_s
    if np.ptp(times_s) > LONGEST_S:
        raise BadData(f"{named}: its times span more than {LONGEST_S / 3600:g} hours; cut out one walk")
    if (rate_hz := 1.0 / np.median(np.diff(times_s))) < LEAST_HZ:
        raise BadData(f"{named}: it has {rate_hz:.2g} readings a second; record at least 15")
    if not force.has_gravity:
        raise BadData(
            f"{named}: the accelerometer in {force.columns} reads about {force.size:.2g}; record it with gravity, in "
            "m/s² or in g"
        )

    forces = -force.values if inverts or sensors.is_inverted else force.values
    # A person who starts a recording looks at the screen, so the screen or the phone's top points up.
    is_upside_down = forces[: round(rate_hz), 1:].mean(axis=0).sum() < -0.5 * GRAVITY_M_S2
    is_sign_stated = sensors.is_inverted or (sensors.is_inverted is not None and not inverts)
    if is_upside_down and not is_sign_stated:
        remedy = "leave out --invert" if inverts else "give --invert"
        sensors.notes.append(
            f"The screen or the top of the phone points down at first. If it did not, the turns are mirrored: {remedy}."
        )

    gyroscope = sensors.found.get("gyroscope")
    compass = sensors.found.get("compass")
    rates = np.zeros_like(forces) if gyroscope is None else gyroscope.at(times_s)
    bearings = np.full(len(times_s), np.nan) if compass is None else compass.at(times_s) % 360.0
    rows = np.column_stack([times_s - times_s[0], forces, rates, bearings]).tolist()
    readings = [
        MotionReading(t, (ax, ay, az), (gx, gy, gz), None if math.isnan(bearing) else bearing)
        for t, ax, ay, az, gx, gy, gz, bearing in rows
    ]
    taken = (f"{sensor.capitalize()}: {one.columns}, {one.unit}." for sensor, one in sensors.found.items())
    sources = (*sensors.origin, *taken)
    return MotionLog(readings, float(times_s[0]), gyroscope is not None, sources, tuple(sensors.notes))


def read_marks(file: Path, log: MotionLog) -> Floats:
    """Read the marks that lie within a log, as (n, 3): t in seconds since the first reading, and x, y in metres.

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


def _read_file(file: Path) -> _Sensors:
    table = SensorTable(file)
    sensors = _Sensors()
    if not table.table.rows:
        raise BadData(f"{file}: it has no readings; {REMEDY}")
    if table.app:
        sensors.origin.append(f"The columns have the names of {table.app}.")
    if not table.table.has_header:
        sensors.origin.append(f"The file has no header, so its columns are assumed to be {','.join(table.table.head)}.")

    sensors.take(table, "accelerometer", "gyroscope", "compass")
    if "accelerometer" not in sensors.found:
        raise BadData(f"{file}: none of its columns {','.join(table.table.head)} is an accelerometer's; {REMEDY}")
    return sensors


def _read_folder(folder: Path, inverts: bool) -> _Sensors:
    """Read a folder with a file for each sensor.

    The app Sensor Logger writes the force without gravity. On some phones, it also writes the force with gravity. An
    experiment of phyphox with one sensor writes only ``Raw Data.csv``.
    """
    files = {file.stem.lower(): file for file in sorted(folder.iterdir()) if file.suffix.lower() == ".csv"}
    if "raw data" in files and not files.keys() & {"totalacceleration", "accelerometer"}:
        return _read_file(files["raw data"])

    sensors = _Sensors()
    sensors.take_own_file(files.get("totalacceleration"), "accelerometer")
    if not sensors.found:
        sensors.take_own_file(files.get("accelerometer"), "accelerometer")
    if not sensors.found:
        raise BadData(f"{folder}: it has no Accelerometer.csv with readings of three axes; name the file of the walk")

    force = sensors.found["accelerometer"]
    if not force.has_gravity:
        sensors.take_own_file(files.get("gravity"), "gravity")
    if (gravity := sensors.found.get("gravity")) is not None:
        # Without gravity, the accelerometer's values do not show their unit.
        force = force._replace(values=force.values / force.factor * gravity.factor, unit=gravity.unit)
        sums = force.values + gravity.at(force.times_s)
        is_known = np.isfinite(sums).all(axis=1)
        if is_known.sum() < 2:
            raise BadData(f"{files['gravity']}: its times are not those of the accelerometer; export the walk again")
        sensors.found["accelerometer"] = force._replace(times_s=force.times_s[is_known], values=sums[is_known])

    sensors.take_own_file(files.get("gyroscope"), "gyroscope")
    sensors.take_own_file(files.get("compass"), "compass")
    if "metadata" in files:
        sensors.is_inverted = _is_inverted(files["metadata"])
        if sensors.is_inverted is None and not inverts:
            sensors.notes.append(
                f"{printable(files['metadata'].name)} is unreadable or names no platform, so Android is assumed. If an "
                "iPhone recorded the walk, left and right are swapped: give --invert."
            )
    if sensors.is_inverted:
        sensors.notes.append("Metadata.csv names an iPhone, so the accelerometer's sign is reversed.")
    return sensors


def _is_inverted(metadata: Path) -> bool | None:
    """Whether Sensor Logger has written the forces with an iPhone's sign; None if its metadata name no known platform.

    With the setting "Standardise Units & Frames", an iPhone writes Android's signs (CROSSPLATFORM.md in
    github.com/tszheichoi/awesome-sensor-logger).
    """
    table = read_table(metadata)
    said = dict(zip(table.head, map(str.lower, table.rows[0]), strict=True)) if table.rows else {}
    if said.get("platform") not in ("android", "ios"):
        return None
    return said["platform"] == "ios" and said.get("standardisation") not in ("true", "1")
