"""The outline of a grid's free cells: what it may cut, what it keeps, and specks."""

from __future__ import annotations

import math
from pathlib import Path
from typing import Any

import numpy as np
import pytest
import shapely
from numpy.typing import NDArray

from planning.environment import Environment
from planning.map_files import grid_outline
from planning.map_files.corner_merging import merge_corners
from planning.map_files.grid_file import SPECK_AREA_M2
from planning.map_files.occupancy_grid import load_occupancy_grid
from tests.planning.map_files.grids import depths, enlarged, flood, largest, load_cells, noise, squares, write_grid


@pytest.mark.long
@pytest.mark.parametrize("tolerance", [1.0, 2.0, 3.5])
@pytest.mark.parametrize("seed", range(0, 10, 2))
def test_no_wall_is_cut_and_only_what_is_near_a_wall_is_lost(tmp_path: Path, seed: int, tolerance: float) -> None:
    free = enlarged(noise(seed, 20, share=0.55 + 0.035 * seed), math.ceil(tolerance))
    space = load_cells(tmp_path, free, tolerance).polygon
    assert squares(free).covers(space), (seed, tolerance)
    # Cells farther from the walls are all there, as far as they hang together.
    core = free & (depths(free) > tolerance)
    rows, columns = np.mgrid[: free.shape[0], : free.shape[1]]
    start = np.argwhere(core & shapely.contains_xy(space, columns + 0.5, rows + 0.5))[0]
    assert space.buffer(1e-9).covers(squares(flood(core, (int(start[0]), int(start[1]))))), (seed, tolerance)


def test_straight_walls_stay_where_they_are(tmp_path: Path) -> None:
    free = np.zeros((40, 60), dtype=bool)
    free[3:37, 4:25] = free[15:22, 20:50] = free[5:35, 40:57] = True
    free[10:14, 10:16] = False
    assert load_cells(tmp_path, free, 3.0).polygon.equals(squares(free))


def test_a_staircase_becomes_a_straight_wall(tmp_path: Path) -> None:
    rows, columns = np.mgrid[:60, :60]
    free = (columns + 3 * rows > 50) & (rows < 55) & (columns < 57)
    environment = load_cells(tmp_path, free, 2.0)
    assert len(environment.vertices) <= 7


def test_walls_that_meet_in_a_corner_do_not_touch_themselves(tmp_path: Path) -> None:
    free = np.ones((20, 20), dtype=bool)
    for k in range(4, 15):
        free[k, k] = free[k, 19 - k] = False
    free[5:8, 12:14] = False
    free[8, 14] = False
    environment = load_cells(tmp_path, free)
    assert squares(free).covers(environment.polygon)


@pytest.mark.parametrize("tolerance", [1.0, 2.0])
@pytest.mark.parametrize("seed", range(4))
def test_the_kernel_cuts_the_corners_that_a_plain_program_cuts(seed: int, tolerance: float) -> None:
    free = largest(noise(seed, 14))
    depth = depths(free)
    free = largest(grid_outline.without_pinches(free, depth))
    rings = grid_outline.trace(free)
    core = free & (depth > tolerance)
    found = grid_outline.cut_corners(rings, core, tolerance)
    wanted = cut_corners(rings, squares(core), tolerance)
    assert [ring.tolist() for ring in found] == wanted, seed


def cut_corners(rings: list[NDArray[np.int64]], core: shapely.Geometry, tolerance: float) -> list[list[list[int]]]:
    """Smallest triangle first, cut every corner whose triangle is free of other corners and of the core."""
    left = [[(*point, number) for point in ring.tolist()] for number, ring in enumerate(rings)]
    numbers = {point: i for i, point in enumerate(point for ring in left for point in ring)}

    def triangles() -> list[tuple[Any, ...]]:
        found = []
        for ring in left:
            for i, v in enumerate(ring):
                a = ring[i - 1]
                b = ring[(i + 1) % len(ring)]
                doubled = (v[0] - a[0]) * (b[1] - a[1]) - (v[1] - a[1]) * (b[0] - a[0])
                found.append((doubled, numbers[v], numbers[a], numbers[b], a, v, b, ring))
        return sorted(found, key=lambda entry: entry[:4])

    refused: set[tuple[int, int, int]] = set()
    cut_since_start = False
    while True:
        for doubled, *key, a, v, b, ring in triangles():
            if tuple(key) in refused or doubled < 0 or len(ring) == 3:
                continue
            triangle = shapely.Polygon([a[:2], v[:2], b[:2]])
            others = [p[:2] for part in left for p in part if p not in (a, v, b)]
            shallow = doubled <= tolerance * math.dist(a[:2], b[:2])
            if shallow and not shapely.intersects_xy(triangle, np.array(others)).any() and blank(triangle, core):
                ring.remove(v)
                cut_since_start = True
                break
            refused.add(tuple(key))
        else:
            if not cut_since_start:
                return [[list(point[:2]) for point in ring] for ring in left]
            refused = set()
            cut_since_start = False


def blank(triangle: shapely.Polygon, core: shapely.Geometry) -> bool:
    return bool(triangle.intersection(core).area < 1e-9)


@pytest.mark.long
@pytest.mark.parametrize("seed", range(8))
def test_merged_corners_lose_no_core_and_one_reflex_corner_each(seed: int) -> None:
    free = enlarged(noise(seed, 14, share=0.7), 2)
    depth = depths(free)
    free = largest(grid_outline.without_pinches(free, depth))
    core = free & (depth > 2)
    rings = grid_outline.cut_corners(grid_outline.trace(free), core, 2)
    before = Environment(rings[0], rings[1:])
    merged = merge_corners(rings, core)
    after = Environment(merged[0], merged[1:])
    assert before.polygon.covers(after.polygon), seed
    assert after.polygon.covers(squares(core)), seed
    assert len(after.holes) == len(before.holes), seed
    gone = len(before.vertices) - len(after.vertices)
    assert gone > 0, seed
    assert len(after.reflex_vertices) <= len(before.reflex_vertices) - sum(map(len, rings)) + sum(map(len, merged))


def test_a_round_pillar_keeps_four_corners_and_a_passage_stays_open(tmp_path: Path) -> None:
    rows, columns = np.mgrid[:60, :60]
    free = np.hypot(rows - 30, columns - 30) > 5
    environment = load_cells(tmp_path, free, 3.0)
    assert len(environment.outer) == 4
    assert len(environment.holes[0]) <= 5
    free[:, 24:36] = False
    free[10:17, 24:36] = True  # seven cells: wider than twice 3, narrower than twice 4
    assert load_cells(tmp_path, free, 3.0).bounds == (0, 0, 60, 60)
    assert load_cells(tmp_path, free, 4.0).bounds[2] < 60


# Specks


@pytest.mark.parametrize(("shape", "is_speck"), [((1, 1), True), ((2, 2), True), ((1, 4), True), ((1, 5), False)])
@pytest.mark.parametrize("shade", [0, 205])
def test_specks_become_free_up_to_the_stated_area(
    tmp_path: Path, shape: tuple[int, int], is_speck: bool, shade: int
) -> None:
    pixels = np.full((20, 20), 254, dtype=np.uint8)
    pixels[8 : 8 + shape[0], 7 : 7 + shape[1]] = shade
    environment = load_occupancy_grid(write_grid(tmp_path, pixels, resolution=0.05))
    assert (shape[0] * shape[1] * 0.05**2 <= SPECK_AREA_M2 + 1e-12) == is_speck
    assert (len(environment.holes) == 0) == is_speck


def test_what_hangs_together_by_corners_is_no_speck_and_coarse_grids_have_none(tmp_path: Path) -> None:
    pixels = np.full((18, 18), 254, dtype=np.uint8)
    for k in range(6, 12):
        pixels[k, k] = 0
    assert len(load_occupancy_grid(write_grid(tmp_path, pixels, resolution=0.05)).holes) == 1
    pixels[:] = 254
    pixels[8, 8] = 0
    assert len(load_occupancy_grid(write_grid(tmp_path, pixels, resolution=0.11)).holes) == 1
    pixels[:] = 254
    pixels[0, 5] = 0
    assert load_occupancy_grid(write_grid(tmp_path, pixels, resolution=0.05)).area < 18 * 18 * 0.05**2


def test_free_specks_are_left_out(tmp_path: Path) -> None:
    pixels = np.zeros((12, 20), dtype=np.uint8)
    pixels[2:10, 2:12] = 254
    pixels[5, 15] = pixels[1, 12] = 254
    assert load_occupancy_grid(write_grid(tmp_path, pixels)).area == 80
