"""The figures of an evaluation as CSV files. Shares are from 0 to 1, and a figure that does not apply is empty."""

from __future__ import annotations

import math
from collections.abc import Iterator, Sequence
from itertools import combinations, product
from pathlib import Path
from statistics import fmean
from typing import Final

from launcher.simulate.evaluation.comparison import Comparison
from launcher.simulate.evaluation.figures import CONTACT, HOLD_UP, LOCATING, STEERING
from launcher.simulate.evaluation.method_options import read_value
from launcher.simulate.evaluation.outcomes import Outcome
from launcher.simulate.evaluation.summary import Mean, known_way, mean_of
from launcher.simulate.evaluation.sweep import Sweep
from launcher.simulate.studies.drawing import write_table

CELL: Final = ("map", "behaviour", "policy", "team", "robots")
"""The fields of an outcome with which the rows of missions, cells, persons and replays begin."""

FURTHER: Final = (*(figure for figure in (*STEERING, *LOCATING) if figure not in (CONTACT, HOLD_UP)), HOLD_UP)
"""The figures that follow the column ``estimator``. Programs may count on the order of the columns before it."""

LAST: Final = ("follows_advice", "floors", "floors_half_width")
"""The columns with which a row ends, as far as it has them."""

OF_WHOLE_SIMULATION: Final = ("hindsight", "at_most", "overlaps", "breaks")
"""The columns that are empty for the fast world."""

Row = dict[str, object]


def write_tables(
    outcomes: Sequence[Outcome],
    folder: Path,
    comparisons: Sequence[Comparison] = (),
    replays: Sequence[Outcome] = (),
    *,
    sweep: Sweep | None = None,
    has_tracks: bool = False,
) -> list[Path]:
    """Write the tables that have any rows, and return their files. If a table has no rows, its old file is removed.

    The missions must all be of one world.
    """
    cells: dict[tuple[str, ...], list[Outcome]] = {}
    for one in outcomes:
        cells.setdefault(one.cell, []).append(one)

    tables = {
        "comparison.csv": [row for comparison in comparisons for row in _comparison_rows(comparison)],
        "cells.csv": [*map(_cell_row, cells.values())],
        "missions.csv": [*map(_mission_row, outcomes)],
        "persons.csv": [row for one in outcomes for row in _person_rows(one)],
        "replays.csv": [*map(_replay_row, replays)],
        "tracks.csv": [row for one in outcomes if has_tracks for row in _track_rows(one)],
    }
    for row in (row for rows in tables.values() for row in rows):
        _add_setting(row, outcomes[0], sweep)

    for name in tables:
        (folder / name).unlink(missing_ok=True)
    return [
        write_table(folder / name, list(rows[0]), [list(row.values()) for row in rows])
        for name, rows in tables.items()
        if rows
    ]


def _add_setting(row: Row, first: Outcome, sweep: Sweep | None) -> None:
    """Add the columns of the world and of the swept option to a row, before those of :data:`LAST`."""
    row["world"] = first.world
    if first.world == "fast":
        row |= dict.fromkeys(row.keys() & {*OF_WHOLE_SIMULATION})
    if sweep is not None:
        row["sweep"] = sweep.option
        value = sweep.split(f"{row['policy']} {row['estimator']}")[1]
        row["sweep_value"] = value and read_value(sweep.option, value)
    row |= {name: row.pop(name) for name in LAST if name in row}


def _fields(one: Outcome, *names: str) -> Row:
    return {name: getattr(one, name) for name in names}


def _mission_row(one: Outcome) -> Row:
    return {
        **_fields(one, *CELL, "seed", "duration_s", "chain", "visible", "hindsight"),
        **_fields(one, "driven_m", "walked_m", "overlaps"),
        "breaks": len(one.breaks),
        **_fields(one, "found_s", "at_most", "chain_made_s"),
        "failures": len(one.failures),
        "quick": int(one.quick),
        "estimator": one.estimator,
        **{figure.column: figure.read(one) for figure in FURTHER},
        "follows_advice": int(one.follows_advice),
    }


def _cell_row(found: Sequence[Outcome]) -> Row:
    contact = mean_of(one.chain for one in found)
    low, high = contact.interval(0.0) or (None, None)
    return {
        **_fields(found[0], *CELL),
        "missions": contact.number,
        "chain": contact.value,
        "chain_low": low,
        "chain_high": high,
        "worst": contact.least,
        "hindsight": known_way(found).value,
        "at_most": fmean(one.at_most for one in found),
        "failed": sum(bool(one.failures) for one in found),
        "quick": int(found[0].quick),
        "estimator": found[0].estimator,
        **{figure.column: fmean(values) if (values := figure.read_all(found)) else None for figure in FURTHER},
        "follows_advice": int(found[0].follows_advice),
    }


def _person_rows(one: Outcome) -> Iterator[Row]:
    for person, share in one.persons.items():
        own = {"person": person, "chain": share, "quick": int(one.quick), "estimator": one.estimator}
        yield _fields(one, *CELL, "seed") | own


def _track_rows(one: Outcome) -> Iterator[Row]:
    mission = _fields(one, *CELL, "seed", "estimator")
    for track in one.tracks or ():
        for time_s, x, y, storey in track.rows:
            own = {"peer": track.peer, "role": track.role, "time_s": time_s, "x_m": x, "y_m": y, "storey": storey}
            yield mission | own


def _replay_row(one: Outcome) -> Row:
    return {
        **_fields(one, *CELL, "seed", "estimator"),
        "failures": len(one.failures),
        **{figure.column: figure.read(one) for figure in LOCATING},
    }


def _comparison_rows(comparison: Comparison) -> Iterator[Row]:
    """A row for each figure of each method, and of each pair of methods."""
    methods = comparison.methods
    pairs = [*((method, None) for method in methods), *combinations(methods, 2)]
    for (method, other), figure in product(pairs, comparison.figures):
        mean = comparison.mean(method, figure) if other is None else comparison.difference(method, other, figure)
        yield {
            "maps": comparison.maps,
            **_fields(methods[method][0], "behaviour", "team", "policy", "estimator"),
            "minus_policy": other and methods[other][0].policy,
            "minus_estimator": other and methods[other][0].estimator,
            "replayed": int(comparison.is_replay),
            "figure": figure.column,
            "missions": 0 if mean is None else mean.number,
            "mean": None if mean is None else mean.value,
            "half_width": _half_width(mean),
            "follows_advice": int(methods[method][0].follows_advice),
            "floors": 0 if mean is None else mean.floors,
            "floors_half_width": _half_width(mean and mean.over_floors),
        }


def _half_width(mean: Mean | None) -> float | None:
    return None if mean is None or math.isinf(mean.half) else mean.half
