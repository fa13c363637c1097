"""Plans that people draw as boxes: they touch and overlap one another and the outer wall."""

from __future__ import annotations

import json
from pathlib import Path

import numpy as np
import pytest
import shapely

from planning.environment import Environment
from planning.environment.polygon_validation import InvalidEnvironment

HALL = (0, 0, 20, 10)


def corners(box: tuple[float, float, float, float]) -> list[list[float]]:
    x0, y0, x1, y1 = box
    return [[x0, y0], [x1, y0], [x1, y1], [x0, y1]]


def load(folder: Path, *boxes: tuple[float, float, float, float], at: tuple[float, float] | None = None) -> Environment:
    file = folder / "hall.json"
    file.write_text(json.dumps({"outer": corners(HALL), "holes": [corners(box) for box in boxes]}), encoding="utf-8")
    return Environment.load(file, at)


@pytest.mark.parametrize(
    ("boxes", "words"),
    [
        ([(4, 4, 8, 6), (8, 4, 12, 6)], "hole 2 touches hole 1 at (8.000, "),
        ([(4, 4, 9, 6), (8, 3, 12, 7)], "hole 2 crosses hole 1 at "),
        ([(0, 5, 14, 5.2)], "hole 1 touches the outer ring at (0.000, "),
        ([(-1, 5, 14, 5.2)], "hole 1 crosses the outer ring at "),
        ([(4, 4, 9, 8), (5, 5, 6, 6)], "hole 2 lies inside hole 1 at "),
        ([(4, 4, 6, 6), (6, 6, 8, 8)], "hole 2 touches hole 1 at (6.000, 6.000) m"),
    ],
)
def test_boxes_that_meet_are_joined_and_said(
    tmp_path: Path, boxes: list[tuple[float, float, float, float]], words: str
) -> None:
    environment = load(tmp_path, *boxes)
    free = shapely.box(*HALL).difference(shapely.union_all([shapely.box(*box) for box in boxes]))
    assert environment.polygon.symmetric_difference(free).area <= 0.00101 * free.length  # the space may shrink by 1 mm
    [said] = environment.assumptions
    assert said.startswith(words)
    assert said.endswith("obstacles that meet were joined")


def test_a_wall_from_side_to_side_parts_the_floor(tmp_path: Path) -> None:
    wall = (0, 4, 20, 4.2)
    assert load(tmp_path, wall).area == pytest.approx(20 * 5.8)
    environment = load(tmp_path, wall, at=(1, 1))
    assert environment.area == pytest.approx(80)
    assert "split the floor; this part is 41% of it" in environment.assumptions[0]


@pytest.mark.parametrize("seed", range(10))
def test_any_heap_of_boxes_leaves_what_shapely_leaves(tmp_path: Path, seed: int) -> None:
    rng = np.random.default_rng(seed)
    low = rng.integers(0, [18, 8], (12, 2))
    boxes = [tuple(map(float, (*a, *(a + b)))) for a, b in zip(low, rng.integers(1, 4, (12, 2)), strict=True)]
    free = shapely.box(*HALL).difference(shapely.union_all([shapely.box(*box) for box in boxes]))
    largest = max(shapely.get_parts(free), key=lambda part: part.area)
    area_m2 = load(tmp_path, *boxes).area  # type: ignore[arg-type]
    assert largest.area - 0.00101 * largest.length <= area_m2 <= largest.area + 1e-6


def test_a_ring_that_crosses_itself_is_refused_as_before(tmp_path: Path) -> None:
    file = tmp_path / "hall.json"
    bow = [[4, 4], [8, 6], [8, 4], [4, 6]]
    file.write_text(json.dumps({"outer": corners(HALL), "holes": [corners((1, 1, 5, 5)), bow]}), encoding="utf-8")
    with pytest.raises(InvalidEnvironment, match=r"hall.json: hole 2 crosses itself at \(6.000, 5.000\) m: put its"):
        Environment.load(file)
    with pytest.raises(InvalidEnvironment, match="hole 3 lies outside the outer ring"):
        load(tmp_path, (1, 1, 5, 5), (4, 4, 6, 6), (30, 30, 31, 31))
