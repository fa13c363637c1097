"""Beacons whose ranges do not fit their positions."""

from __future__ import annotations

from pathlib import Path

import numpy as np
import pytest

from launcher.simulate.studies.ranges.data import RangeData, read_range_data
from launcher.simulate.studies.ranges.misplaced_beacons import find_misplaced
from launcher.simulate.studies.ranges.study import study_target

TRUE = {"a": (0, 0), "b": (8, 0), "c": (8, 6), "d": (0, 6)}


def record(folder: Path, given: dict[str, tuple[int, int]]) -> RangeData:
    """A node that stands while offsets are learned, and then drives an arc. Its radios read long, some far too long."""
    random = np.random.default_rng(3)
    t = np.arange(0.0, 20.0, 0.5)
    angle = 0.25 * np.maximum(t - 5.0, 0.0)
    path = np.column_stack([t, 4 - 2 * np.cos(angle), 3 + 2 * np.sin(angle)])
    ranges = np.column_stack([1.02 * np.hypot(*(path[:, 1:] - place).T) + 0.4 for place in TRUE.values()])
    ranges += random.normal(0.0, 0.02, ranges.shape)
    ranges[15::9, 0] += 2.0
    np.savetxt(folder / "path.csv", np.vstack([path, path[-1:]]), delimiter=",")
    np.savetxt(folder / "ranges.csv", np.column_stack([t, ranges]), delimiter=",", header="t,a,b,c,d", comments="")
    (folder / "beacons.csv").write_text("\n".join(f"{name},{x},{y}" for name, (x, y) in given.items()))
    return read_range_data(folder)


def test_offsets_scales_and_outliers_are_no_wrong_position(tmp_path: Path) -> None:
    assert find_misplaced(record(tmp_path, TRUE)) == []


def test_a_mistyped_position_is_found(tmp_path: Path) -> None:
    [found] = find_misplaced(record(tmp_path, TRUE | {"c": (8, -6)}))
    assert (found.beacon, found.like) == ("c", "")
    np.testing.assert_allclose(found.place, TRUE["c"], atol=0.5)


@pytest.mark.long
def test_the_summary_names_swapped_beacons_and_what_was_changed(tmp_path: Path) -> None:
    data = record(tmp_path, TRUE | {"b": TRUE["c"], "c": TRUE["b"]})
    assert [(one.beacon, one.like) for one in find_misplaced(data)] == [("b", "c"), ("c", "b")]
    summary = study_target(tmp_path / "study", data, None, None, lambda _: None)
    assert "beacon b: its position does not fit its ranges" in summary
    assert "beacon b: its ranges read" not in summary
    assert "path.csv: 1 line merged with another of the same time" in summary
