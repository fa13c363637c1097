"""Finds the columns of a log that may hold each motion sensor, by their names alone.

All names are normalised by :func:`launcher.describe.logs.csv_columns.plain_name`, so ``gFx`` becomes ``g_fx``.
"""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from itertools import chain
from typing import Final, Literal, NamedTuple, TypeAlias

Sensor: TypeAlias = Literal["accelerometer", "gravity", "gyroscope", "compass"]

AngleUnit: TypeAlias = Literal["millidegrees", "milliradians", "radians", "degrees", "counts", ""]

_ANGLE_WORDS: Final[Mapping[AngleUnit, tuple[str, ...]]] = {
    "millidegrees": ("mdps", "mdeg", "mdegs", "millideg", "millidegrees"),
    "milliradians": ("mrad", "mrads", "millirad", "milliradians"),
    "radians": ("rad", "rads", "radians"),
    "degrees": ("deg", "degs", "degrees", "dps"),
    "counts": ("lsb", "counts"),
}
"""The spellings of each unit of an angle in names of columns. *Counts* are a chip's own numbers, whose scale is
unknown."""


class Candidate(NamedTuple):
    """The columns that may hold one sensor."""

    rank: int
    """The rank of the columns' name. A lower rank means a more certain name, and the names of a known app have the rank
    0."""
    columns: tuple[int, ...]
    """The indices of x, y and z, or of the bearing."""
    angle_unit: AngleUnit
    """The unit of the angles; empty if neither the name nor the app gives it."""


class App(NamedTuple):
    """The exact names that an app gives its columns.

    The app is recognised by the names of its accelerometer's columns.
    """

    columns: Mapping[Sensor, tuple[str, ...]]
    gyroscope_unit: Literal["degrees", "radians"] = "radians"


def _axes(name: str, axes: Sequence[str] = "xyz") -> tuple[str, ...]:
    return tuple(name.format(axis) for axis in axes)


GREEK_AXES: Final = ("alpha", "beta", "gamma")
"""A browser's rates of turn about x, y and z, in degrees a second."""

APPS: Final = {
    "Physics Toolbox": App({"accelerometer": _axes("g_f{}"), "gyroscope": _axes("w{}"), "compass": ("azimuth",)}),
    "AndroSensor": App(
        {
            "accelerometer": _axes("accelerometer_{}_m_s"),
            "gyroscope": _axes("gyroscope_{}_rad_s"),
            "compass": ("orientation_z_azimuth",),
        }
    ),
    "phyphox": App({"accelerometer": _axes("acceleration_{}_m_s_2"), "gyroscope": _axes("gyroscope_{}_rad_s")}),
    "a browser's devicemotion": App(
        {
            "accelerometer": _axes("acceleration_including_gravity_{}"),
            "gyroscope": _axes("rotation_rate_{}", GREEK_AXES),
        },
        gyroscope_unit="degrees",
    ),
}

GUESSES: Final[Mapping[Sensor, tuple[str, ...]]] = {
    "accelerometer": (r"a|g_?f|(total_?)?acc(el(eration|erometer)?)?(_including_gravity)?",),
    "gravity": ("gravity",),
    "gyroscope": (r"gyr(o(scope)?)?|omega|angular_(velocity|rate)|rotation_rate", r"[gw]|rotation"),
    "compass": (r"compass|azimuth|(magnetic|compass)_(heading|bearing)", r"heading|bearing"),
}
"""Patterns for each sensor's name in other logs, without axis and unit. The more certain names come first. The later
names are ambiguous: ``g`` may mean gravity, ``rotation`` an orientation, and ``bearing`` the course from satellite
navigation."""

_UNIT: Final = re.compile(f"(_(in|per|g|2|m|s|s2|sec|ms|ms2|mps2|{'|'.join(chain(*_ANGLE_WORDS.values()))}))*$")


def find_app(head: Sequence[str]) -> str:
    """The name of the known app that writes such a header; empty if there is none."""
    return next((name for name, app in APPS.items() if _find_exactly(head, app.columns["accelerometer"])), "")


def _find_exactly(head: Sequence[str], names: Sequence[str]) -> tuple[int, ...]:
    """Return the indices of some columns; empty if one is missing.

    Underscores are ignored, because ``gFx`` is normalised to ``g_fx``, but ``GFX`` to ``gfx``.
    """
    indices = {name.replace("_", ""): index for index, name in enumerate(head)}
    wanted = [name.replace("_", "") for name in names]
    return tuple(indices[name] for name in wanted) if indices.keys() >= set(wanted) else ()


def list_candidates(
    head: Sequence[str], titles: Sequence[str], sensor: Sensor, *, is_own_file: bool = False
) -> list[Candidate]:
    """The candidates for a sensor, the surest first.

    Args:
        head: the plain names of all columns.
        titles: their names as written.
        sensor: the sensor that is looked for.
        is_own_file: whether the file is named after that sensor, so that x, y and z need no further name.
    """
    found: dict[tuple[int, ...], Candidate] = {}
    app = APPS.get(find_app(head))
    if app is not None and (columns := _find_exactly(head, app.columns.get(sensor, ()))):
        found[columns] = Candidate(0, columns, app.gyroscope_unit if sensor == "gyroscope" else "degrees")

    bare_axes = ("",) if is_own_file and sensor != "compass" else ()
    guesses = GUESSES[sensor] + bare_axes
    for row, guess in enumerate(guesses):
        groups = _group_bearings(head, guess) if sensor == "compass" else _group_axes(head, guess, "xyz")
        if sensor == "gyroscope" and row == 0:  # under a less certain name, these axes hold an orientation
            groups += _group_axes(head, guess, GREEK_AXES)
        for columns, has_suffix in groups:
            unit = _read_angle_unit(head[columns[0]], titles[columns[0]])
            found.setdefault(columns, Candidate(1 + 2 * row + has_suffix, columns, unit))
    return sorted(found.values(), key=lambda one: (one.rank, len(head[one.columns[0]])))


def _group_bearings(head: Sequence[str], guess: str) -> list[tuple[tuple[int, ...], bool]]:
    return [((index,), False) for index, name in enumerate(head) if re.fullmatch(guess, _UNIT.sub("", name))]


def _group_axes(head: Sequence[str], guess: str, axes: Sequence[str]) -> list[tuple[tuple[int, ...], bool]]:
    """Find the groups of three columns whose names differ only in the axis.

    Each group comes with a flag that says whether its names have a suffix other than a unit, such as ``_bias``.
    """
    stems: dict[tuple[str, str], dict[str, list[int]]] = defaultdict(lambda: {axis: [] for axis in axes})
    for axis in axes:
        for index, stem, suffix in _match_axis(head, guess, axis):
            stems[stem, suffix][axis].append(index)
    return [
        (columns, bool(suffix))
        for (stem, suffix), by_axis in stems.items()
        if f"{stem}_w" not in head  # a quaternion
        for columns in zip(*by_axis.values(), strict=False)
    ]


def _match_axis(head: Sequence[str], guess: str, axis: str) -> Iterator[tuple[int, str, str]]:
    """Index, stem and suffix of each column that names an axis of a sensor."""
    forms = (
        rf"(?P<stem>(.+_)?({guess}))_?{axis}(?P<suffix>(_.+)?)",
        rf"{axis}_(?!g\b)(?P<stem>{guess})(?P<suffix>(_.+)?)",  # g is also a unit
    )
    for index, name in enumerate(head):
        if found := re.fullmatch(forms[0], name) or re.fullmatch(forms[1], name):
            yield index, found["stem"].rstrip("_"), _UNIT.sub("", found["suffix"])


def _read_angle_unit(name: str, title: str) -> AngleUnit:
    words = set(name.split("_"))
    for unit, spellings in _ANGLE_WORDS.items():
        if not words.isdisjoint(spellings):
            return unit
    if "m°" in title:
        return "millidegrees"
    return "degrees" if "°" in title or GREEK_AXES[0] in words else ""
