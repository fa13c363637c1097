"""Reads CSV logs as ranging kits write them: with varying column names and units, and with extra columns."""

from __future__ import annotations

import csv
import math
import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Final

import numpy as np

from launcher.describe.logs.clock_texts import read_moments
from launcher.wording import printable
from maps.user_text import NotText, decode
from planning.arrays import Floats, Ints


class BadData(ValueError):
    """A data set that cannot be used. The text names file, place and remedy."""


NAMES: Final = {
    "t": (
        "t",
        "time",
        "timestamp",
        "time_stamp",
        "stamp",
        "sec",
        "secs",
        "seconds",
        "datetime",
        "date_time",
        "seconds_elapsed",
        "time_since_start",
        "time_since_start_in",
        "yyyy_mo_dd_hh_mi_ss_sss",
    ),
    "x": ("x", "pos_x", "position_x", "p_x", "px", "x_pos", "x_position", "p_rs_r_x", "tx"),
    "y": ("y", "pos_y", "position_y", "p_y", "py", "y_pos", "y_position", "p_rs_r_y", "ty"),
    "z": ("z", "pos_z", "position_z", "p_z", "pz", "z_pos", "z_position", "p_rs_r_z", "height", "tz"),
    "beacon": ("beacon", "anchor", "id", "beacon_id", "anchor_id", "name"),
    "range": (
        "range",
        "distance",
        "dist",
        "range_raw",
        "raw_range",
        "distance_raw",
        "raw_distance",
        "range_measured",
        "measured_range",
        "distance_measured",
        "measured_distance",
        "r",
        "d",
        "measured",
    ),
}
"""The names that each needed column may have. A name may end with a unit, and may begin with the path of a ROS message.

The less ambiguous names come first. For example, ``R`` comes late, because a filter's log uses it for the variance."""

_RANGE_WORDS: Final = frozenset({"range", "distance", "dist"})
"""A column with one of these words in its name may hold ranges."""

UNITS: Final = {"ns": 1e-9, "us": 1e-6, "ms": 1e-3, "s": 1.0, "mm": 1e-3, "cm": 1e-2, "m": 1.0}

SILENT: Final = ("", "nan", "-nan", "none", "null", "na", "n/a")
"""The texts that kits write for a range or a position that they did not get."""

_REMARK: Final = re.compile(r"#(?!N/A|REF!|VALUE!|DIV/0!|NUM!|NAME\?|NULL!)")
"""The start of a comment line. It does not match the error values of spreadsheets."""

_NUMBER: Final = re.compile(r"[-+.\d]")

_MINUS: Final = "\u2212"
"""The minus sign of typesetters."""

DATA_SET: Final = "a data set has path.csv, beacons.csv and ranges.csv"

LONGEST_INTERVAL_S: Final = 3.0
"""Longest plausible median interval between two lines of a log. No kit writes lines a thousand times faster than this.
So only one of s, ms, µs and ns fits the intervals of a log."""


@dataclass(frozen=True, eq=False)
class Table:
    """A CSV file, all cells as text."""

    file: Path
    head: tuple[str, ...]
    fields: tuple[str, ...]
    """The last part of each column's name. For ROS's ``field.pose.position.x``, that is ``x``."""
    titles: tuple[str, ...]
    """Each column's name as the file has it."""
    rows: tuple[tuple[str, ...], ...]
    lines: tuple[int, ...]
    """The line number of each row in the file."""
    has_header: bool = True
    """False if the file names no columns, so that their meaning was guessed from their number."""

    def select(self, rows: Sequence[int] | Ints) -> Table:
        """The table with some of its rows, in this order."""
        return replace(self, rows=tuple(self.rows[row] for row in rows), lines=tuple(self.lines[row] for row in rows))

    def column(self, index: int) -> list[str]:
        """Return the cells of a column. A whole number that a spreadsheet wrote as 3.0 becomes 3 again."""
        return [re.sub(r"^(\d+)\.0+$", r"\1", row[index]) for row in self.rows]

    def has(self, key: str) -> bool:
        """Whether a column has one of the names of ``key``."""
        return self._find(key) is not None

    def index(self, key: str) -> int:
        """The index of the column of ``key``, which must exist."""
        index = self._find(key)
        assert index is not None, key
        return index

    def describe_choice(self, key: str) -> str:
        """Say which column is taken for ``key``; empty if there is no other candidate. The column must exist."""
        taken = self.index(key)
        others = [
            printable(title)
            for index, (title, head) in enumerate(zip(self.titles, self.head, strict=True))
            if index != taken
            and (_quantity(head) in NAMES[key] or (key == "range" and not _RANGE_WORDS.isdisjoint(head.split("_"))))
        ]
        if not others:
            return ""
        return f"{key} is taken from the column {printable(self.titles[taken])}, and not from {' or '.join(others)}"

    def unit(self, key: str) -> str:
        """The unit in the name of the column of ``key``, which must exist; empty if the name has none."""
        return _unit(self.head[self.index(key)])

    def texts(self, key: str) -> list[str]:
        """As :meth:`column`, for the column of ``key``, which must exist."""
        return self.column(self.index(key))

    def numbers(self, key: str) -> Floats:
        """Return the column of ``key`` as (n,) float. If its name has a unit, the values are converted to SI units.

        Raises:
            BadData: a cell is not a finite number.
        """
        index = self.index(key)
        if key == "t" and self.rows and not _is_number(self.rows[0][index]):
            moments = read_moments([row[index] for row in self.rows])
            if (faulty := np.flatnonzero(np.isnan(moments))).size:
                raise self._no_number(self.lines[faulty[0]], key, self.rows[faulty[0]][index])
            return moments
        return UNITS.get(self.unit(key), 1.0) * np.array(
            [self._number(line, key, row[index]) for line, row in zip(self.lines, self.rows, strict=True)],
            dtype=np.float64,
        )

    def times(self, path_s: tuple[float, float] | None = None) -> Floats:
        """Return the column t as (n,) float, seconds. If its name has no unit, the most plausible one is assumed.

        Dates become seconds since 1970, and times of day become seconds since midnight.

        Args:
            path_s: the times at which the recorded path begins and ends. The largest unit is assumed with which at
                least half of the times fall into this span. Without a path, the intervals between the lines decide the
                unit.
        """
        written = self.numbers("t")
        steps = np.diff(np.unique(written))
        if self.has_unit("t") or not len(steps):
            return written
        if path_s is not None:
            for power in range(4):
                times = written / 1000.0**power
                if ((times >= path_s[0]) & (times <= path_s[1])).mean() >= 0.5:
                    return np.asarray(times)
        thousands = math.ceil(math.log(float(np.median(steps)) / LONGEST_INTERVAL_S, 1000.0))
        return np.asarray(written / 1000.0 ** min(max(thousands, 0), 3))

    def has_unit(self, key: str) -> bool:
        """Whether the unit of a column is known, from its name or because it holds dates or times of day."""
        index = self._find(key)
        return index is not None and (bool(_unit(self.head[index])) or any(":" in row[index] for row in self.rows[:1]))

    def by_beacon(self, columns: Mapping[int, str]) -> Table:
        """Turn a table with a line for each time into a table with a line for each range.

        Args:
            columns: maps the index of a column to the beacon whose ranges it holds. A cell that is empty, NaN, 0 or
                negative means that the beacon did not answer.

        Raises:
            BadData: a range is not a number.
        """
        others = [index for index in range(len(self.head)) if index not in columns]
        rows = []
        lines = []
        for line, row in zip(self.lines, self.rows, strict=True):
            for index, beacon in columns.items():
                if self._answers(line, self.head[index], row[index]):
                    rows.append((*(row[other] for other in others), beacon, row[index]))
                    lines.append(line)
        units = {_unit(self.head[index]) for index in columns} - {""}
        added = ("beacon", "_".join(["range", *sorted(units)[:1]]))
        head, fields, titles = (
            (*(names[other] for other in others), *added) for names in (self.head, self.fields, self.titles)
        )
        return Table(self.file, head, fields, titles, tuple(rows), tuple(lines))

    def answered(self) -> Table:
        """The table without the lines of beacons that did not answer: their range is empty, NaN, 0 or less.

        Raises:
            BadData: a range is not a number.
        """
        index = self._find("range")
        if index is None:
            return self
        return self.select([i for i, row in enumerate(self.rows) if self._answers(self.lines[i], "range", row[index])])

    def place(self, row: int) -> str:
        """The file and line of a row, for messages."""
        return f"{self.file}, line {self.lines[row]}"

    def _find(self, key: str) -> int | None:
        for heads in (self.head, self.fields):
            for name in NAMES[key]:
                for index, head in enumerate(heads):
                    if _quantity(head) == name:
                        return index
        return None

    def _answers(self, line: int, key: str, cell: str) -> bool:
        return cell.lower() not in SILENT and self._number(line, key, cell) > 0.0

    def _number(self, line: int, key: str, cell: str) -> float:
        if not _is_number(cell):
            raise self._no_number(line, key, cell)
        return float(cell.replace(_MINUS, "-"))

    def _no_number(self, line: int, key: str, cell: str) -> BadData:
        return BadData(
            f"{self.file}, line {line}: {key} is '{cell}', which is no finite number; correct it or drop the line"
        )


def _is_number(cell: str) -> bool:
    try:
        return math.isfinite(float(cell.replace(_MINUS, "-")))
    except ValueError:
        return False


def _unit(head: str) -> str:
    """The unit at the end of a column's name, such as ``range_mm``; empty if there is none."""
    found = re.fullmatch(r".+_(ns|us|ms|s|mm|cm|m)", head)
    return found[1] if found else ""


def _quantity(head: str) -> str:
    """Return a column's name without its unit, and without an ending such as ``_to_tag`` or ``_from_anchor``."""
    return re.sub(r"_(to|from)_[a-z]+$", "", head.removesuffix(f"_{_unit(head)}"))


def plain_name(name: str) -> str:
    """Normalise the name of a column. Kits write "Time [ms]", "Distance (mm)" and "distanceFromTag"."""
    words = re.sub(r"(?<=[a-z])(?=[A-Z])", "_", name).lower()
    return re.sub(r"[^a-z0-9]+", "_", words).strip("_")


def read_table(file: Path, remedy: str = DATA_SET, unnamed: Sequence[tuple[str, ...]] = ()) -> Table:
    """Read a table with commas, semicolons, tabs or spaces. Skips empty lines, remarks, and ``sep=;`` of Excel.

    Args:
        file: the file.
        remedy: the advice that the error gives if there is no such file.
        unnamed: the possible column names for a file without a header. The entry of the right length is used.

    Raises:
        BadData: there is no such file, it is not text, a cell has no end, or a line has another number of cells than
            the header.
    """
    try:
        text = decode(file.read_bytes()).content
    except FileNotFoundError as problem:
        raise BadData(f"{file}: there is no such file; {remedy}") from problem
    except OSError as problem:
        raise BadData(f"{file}: this cannot be read ({problem.strerror}); name a CSV file") from problem
    except NotText as problem:
        raise BadData(f"{file}: this is no text; save it as CSV in UTF-8") from problem

    filled = [
        (number, line)
        for number, line in enumerate(text.splitlines(), start=1)
        if line.strip(" ,;\t") and not line.startswith("sep=")
    ]
    lines = [(number, line) for number, line in filled if not _REMARK.match(line)]
    if lines and _NUMBER.match(lines[0][1]) and (before := [one for one in filled if one < lines[0]]):
        remark = before[-1][1].lstrip("# ")
        if _has_known_name(re.split(r"[,;\s]", remark)) and ":" not in remark:  # the header may be written as a remark
            lines.insert(0, (before[-1][0], remark))
    while len(lines) > 1 and _is_title(lines[0][1], lines[1][1]):
        del lines[0]

    cells = _split(file, lines)
    while cells and all(len(row) > 1 and not row[-1] for row in cells):  # a separator ends each line
        cells = [row[:-1] for row in cells]
    has_header = not (cells and _is_number(cells[0][-1]) and not _has_known_name(cells[0]))
    if not has_header and (names := _name_columns(file, cells, unnamed)):
        cells = [names, *cells]
        lines = [(0, ""), *lines]
    named = cells[0] if cells else ()
    head, fields = (tuple(map(plain_name, names)) for names in (named, (re.split(r"[./]", one)[-1] for one in named)))

    numbers = tuple(number for number, _ in lines[1:])
    for number, row in zip(numbers, cells[1:], strict=False):  # a cell may have several lines
        if len(row) != len(head):
            is_cut_off = number == numbers[-1] and len(row) < len(head)
            or_drop = ", or drop the line if it is cut off" if is_cut_off else ""
            remedy = f"write {','.join(cells[0])}{or_drop}"
            raise BadData(f"{file}, line {number}: {len(row)} columns where {len(head)} belong; {remedy}")
    return Table(file, head, fields, named, tuple(cells[1:]), numbers[: len(cells) - 1], has_header)


def _split(file: Path, lines: list[tuple[int, str]]) -> list[tuple[str, ...]]:
    """The cells of each numbered line, with points as decimal signs. Raises as :func:`_read_cells`."""
    first = lines[0][1] if lines else ""
    # Where a comma is the decimal sign, a line of numbers has more commas than separators.
    signs = ";\t" if _NUMBER.match(first) and re.search(r"[;\t]", first) else ",;\t"
    between = max(signs, key=first.count)
    if between not in first:
        # A unit belongs to the name before it.
        return [tuple(re.split(r" +(?![\[(])", line.strip())) for _, line in lines]
    cells = _read_cells(file, lines, between)
    if between == ",":
        return cells
    return [
        tuple(re.sub(r"^([-+\u2212]?\d*),(\d+(?:[eE][-+]?\d+)?)$", r"\1.\2", cell) for cell in row) for row in cells
    ]


def _read_cells(file: Path, lines: list[tuple[int, str]], between: str) -> list[tuple[str, ...]]:
    """Split numbered lines at a separator. A cell in quotation marks may span lines.

    Raises:
        BadData: a cell is too long, or its quotation mark is never closed, so that it would swallow the later lines.
    """
    # The reader takes the added empty line into a row only if a quotation mark is still open.
    reader = csv.reader([*(line for _, line in lines), ""], delimiter=between)
    cells = []
    while (first := reader.line_num) < len(lines):
        try:
            cells.append(tuple(cell.strip() for cell in next(reader)))
        except csv.Error:
            raise BadData(
                f"{file}, line {lines[first][0]}: a cell has more than {csv.field_size_limit():,} characters; "
                "shorten it, or close its quotation mark"
            ) from None
        if reader.line_num > len(lines) > first + 1:
            raise BadData(f"{file}, line {lines[first][0]}: a quotation mark is never closed; close it or remove it")
    return cells


def _has_known_name(cells: Sequence[str]) -> bool:
    return any(
        _quantity(plain_name(re.split(r"[./]", cell)[-1])) in names for cell in cells for names in NAMES.values()
    )


def _is_title(line: str, following: str) -> bool:
    return not _NUMBER.match(following) and _filled(line) < _filled(following)


def _name_columns(file: Path, cells: list[tuple[str, ...]], unnamed: Sequence[tuple[str, ...]]) -> tuple[str, ...]:
    """Name the columns of a file without a header; empty if ``unnamed`` offers no names."""
    names = next((names for names in unnamed if len(names) == len(cells[0])), ())
    # Data sets of pedestrians have the columns frame, id, x, y. These must not be mistaken for t, x, y, z.
    may_have_ids = names == ("t", "x", "y", "z") and all(
        re.fullmatch(r"\d{1,3}(\.0)?", "".join(row[1:2])) for row in cells
    )
    if unnamed and (not names or may_have_ids):
        raise BadData(
            f"{file}: it has no header, and its {len(cells[0])} columns do not tell what they are; write their names "
            f"into a first line, among them {','.join(unnamed[0])}"
        )
    return names


def _filled(line: str) -> int:
    """Count the cells of a line that are not empty."""
    return sum(bool(cell.strip()) for cell in re.split(r"[,;\t]", line))


def require(table: Table, *keys: str) -> Table:
    """The same table if it has these columns. Raises BadData if not."""
    if not all(table.has(key) for key in keys):
        raise BadData(f"{table.file}, line 1: the columns must be {','.join(keys)}, not {','.join(table.head)}")
    return table
