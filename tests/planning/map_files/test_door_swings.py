"""Arcs that show how doors swing."""

from __future__ import annotations

import numpy as np
import pytest

from planning.arrays import Floats
from planning.map_files.cad.door_swings import without_swings


def arc(radius_m: float, first: float = 0.0, last: float = 90.0) -> Floats:
    turns = np.radians(np.linspace(first, last, 8))
    return 5 + radius_m * np.stack([np.cos(turns), np.sin(turns)], axis=1)


LEAF = np.array([[5.0, 5.0], [5.9, 5.0]])
WALL = np.array([[0.0, 0.0], [9.0, 0.0]])


@pytest.mark.parametrize(("first", "last"), [(0, 90), (90, 0), (200, 290)])
def test_a_quarter_as_wide_as_a_door_round_a_hinge_is_left_out(first: float, last: float) -> None:
    assert [line.tolist() for line in without_swings([WALL, arc(0.9, first, last), LEAF])] == [
        WALL.tolist(),
        LEAF.tolist(),
    ]


@pytest.mark.parametrize(
    "lines",
    [
        [WALL, arc(0.9)],  # the round corner of a wall
        [LEAF, arc(3.0)],
        [LEAF, arc(0.2)],
        [LEAF, arc(0.9, 0, 180)],
        [LEAF, WALL],
    ],
)
def test_other_lines_stay(lines: list[Floats]) -> None:
    assert len(without_swings(lines)) == len(lines)
