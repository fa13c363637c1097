"""Reads the positions of one person or vehicle from a log, and repairs the usual flaws of recordings.

Lines without a position are dropped, and lines are sorted by time. Positions with the same time are replaced by their
mean. Each such change is reported. Nothing here depends on the units.
"""

from __future__ import annotations

import re
from dataclasses import dataclass
from pathlib import Path
from typing import Final

import numpy as np

from launcher.describe.logs.csv_columns import SILENT, BadData, Table, plain_name, read_table, require
from launcher.wording import counted
from planning.arrays import Floats, Ints
from planning.map_files.text_file import split_level

UNNAMED: Final = (("t", "x", "y"), ("t", "x", "y", "z"), ("t", "x", "y", "z", "qx", "qy", "qz", "qw"))
"""The possible columns of a file without a header. The entry of the right length is used. The last entry is the format
of the TUM RGB-D benchmark."""

_WHO: Final = re.compile(
    r"(person|ped|pedestrian|people|human|subject|participant|user|agent|track|tracker|tag|object|obj|target|marker"
    r"|rigid_body|body|device|child_frame)(_?(id|name|no|nr|number))?|id|pid|uid|name"
)
"""Names of columns that tell several people apart."""

_JUMP: Final = 10.0
"""A step that is this many times as long as the usual steps is a jump of the tracker."""


@dataclass(frozen=True, eq=False)
class Positions:
    """Positions at rising times.

    Attributes:
        table: the file's first line for each position.
        places: (n, 2) float, in metres if the names of the columns have a unit, else as written.
        changes: short notes on the lines that were dropped, sorted or merged.
    """

    table: Table
    places: Floats
    changes: tuple[str, ...]


def read_positions(named: Path, remedy: str) -> Positions:
    """Read a log with the columns t, x, y.

    Args:
        named: the file. If it has several people, a suffix such as ``#id=7`` chooses one. Any column may be named.
        remedy: the advice that the error gives if there is no such file.

    Raises:
        BadData: the file cannot be read, has several people and none is chosen, or has fewer than two times.
    """
    file, wanted = split_level(named)
    table = require(read_table(file, remedy, UNNAMED), "t", "x", "y")
    changes = [] if table.has_header else [f"there is no header: the columns are taken as {', '.join(table.head)}"]
    table = _without_lost(_of_one(table, wanted, changes), changes)

    times = table.numbers("t")
    places = np.column_stack([table.numbers("x"), table.numbers("y")])
    if len(np.unique(times)) < 2:
        raise BadData(f"{file}: the times must rise, with at least two of them")

    order = _order(table, times, places, changes)
    table = table.select(order)
    times = times[order]
    places = places[order]

    _, firsts, counts = np.unique(times, return_index=True, return_counts=True)
    means = np.add.reduceat(places, firsts) / counts[:, None]
    if len(firsts) < len(times):
        apart = np.hypot(*(places - np.repeat(means, counts, axis=0)).T)
        if (far := np.flatnonzero(apart > 2.0 * np.quantile(_steps(places[firsts]), 0.95) + 1e-9)).size:
            same = np.flatnonzero(times == times[far[0]])
            raise BadData(
                f"{table.place(same[0])}: line {table.lines[same[-1]]} has the same time and a position far away; if "
                f"these are several people, choose one by a column, as in {file.name}#id=1, else delete one line"
            )
        changes.append(f"{counted(len(times) - len(firsts), 'line')} merged with another of the same time")
    return Positions(table.select(firsts), means, tuple(changes))


def _of_one(table: Table, wanted: str | None, changes: list[str]) -> Table:
    """Select the lines of the chosen person, or of the only person."""
    columns = {field: table.column(index) for index, field in enumerate(table.fields)}
    columns |= {head: table.column(index) for index, head in enumerate(table.head)}
    # A column with a new value in nearly every line is a line counter, and does not identify people.
    telling = [name for name, ids in columns.items() if _WHO.fullmatch(name) and 1 < len(set(ids)) <= len(ids) / 2]

    if wanted is None:
        if not telling:
            return table
        name = telling[0]
        ids = list(dict.fromkeys(columns[telling[0]]))
        raise BadData(
            f"{table.file}: the column {name} tells {len(ids)} people apart ({_some(ids)}); choose one, as in "
            f"{table.file.name}#{name}={ids[0]}, or write {table.file.name}#all if they are one"
        )
    if wanted == "all":
        return table

    key, _, value = (part.strip() for part in wanted.rpartition("="))
    name = plain_name(key) or next(iter(telling or filter(_WHO.fullmatch, columns)), "id")
    if name not in columns:
        raise BadData(f"{table.file}: it has no column {name}; choose by one of {', '.join(table.head)}")
    rows = [row for row, id_ in enumerate(columns[name]) if id_ == value]
    if not rows:
        raise BadData(
            f"{table.file}: no line has {name}={value}; choose one of {_some(list(dict.fromkeys(columns[name])))}"
        )
    changes.append(f"the {len(rows)} of {len(table.rows)} lines with {name}={value}")
    return table.select(rows)


def _some(ids: list[str]) -> str:
    return ", ".join(ids[:8]) + (", ..." if len(ids) > 8 else "")


def _without_lost(table: Table, changes: list[str]) -> Table:
    """Drop the lines in which the tracker lost the person: x or y is empty or NaN, or both jump to 0."""
    cells = zip(table.texts("x"), table.texts("y"), strict=True)
    kept = table.select([row for row, pair in enumerate(cells) if not any(cell.lower() in SILENT for cell in pair)])
    if table.rows and not kept.rows:
        raise BadData(f"{table.file}: no line has both x and y; record the track again")
    places = np.column_stack([kept.numbers("x"), kept.numbers("y")])
    is_zero = np.count_nonzero(places, axis=1) == 0
    if is_zero.any() and len(others := places[~is_zero]) > _JUMP:
        to_zero = _steps(places)[is_zero[1:] != is_zero[:-1]]
        if np.median(to_zero) > _JUMP * np.quantile(_steps(others), 0.9) > 0.0:
            kept = kept.select(np.flatnonzero(~is_zero))
    if lost := sorted(set(table.lines) - set(kept.lines)):
        changes.append(f"{counted(len(lost), 'line')} without a position dropped, from line {lost[0]} on")
    return kept


def _order(table: Table, times: Floats, places: Floats, changes: list[str]) -> Ints:
    """Return the rows (n,) sorted by time. Raises BadData if a clock was set back: sorting would mix two walks."""
    order = np.argsort(times, kind="stable")
    if (back := np.flatnonzero(np.diff(times) < 0)).size:
        if _steps(places[order]).sum() > 1.5 * _steps(places).sum():
            raise BadData(
                f"{table.place(back[0] + 1)}: the times must rise, and here the clock goes back; if another "
                "recording begins there, give it a file of its own"
            )
        changes.append("lines sorted by time")
    return order


def _steps(places: Floats) -> Floats:
    return np.asarray(np.hypot(*np.diff(places, axis=0).T))
