"""The number of corners that a grid has for certain: never more than its outline has, and all of plain walls."""

from __future__ import annotations

from pathlib import Path

import numpy as np
import pytest
from scipy import ndimage

from planning.map_files import grid_corners
from planning.map_files.grid_corners import count_sure_corners
from planning.map_files.grid_file import BadGrid
from tests.planning.map_files.grids import enlarged, load_cells, noise


@pytest.mark.long
@pytest.mark.parametrize("tolerance", [1.0, 2.0, 3.0])
@pytest.mark.parametrize("seed", range(8))
def test_no_more_are_counted_than_there_are(
    tmp_path: Path, seed: int, tolerance: float, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(grid_corners, "_HALO", 16)
    resolution = 0.05 if seed % 2 else 0.2  # specks of up to four cells, or none
    free = enlarged(noise(seed, 24, share=0.8), 8)
    free ^= np.random.default_rng(seed).random(free.shape) < 2e-3
    for cell in (None, tuple(np.argwhere(free)[seed * 1000].tolist())):
        containing = None if cell is None else [(cell[1] + 0.5) * resolution, (cell[0] + 0.5) * resolution]
        try:
            corners = len(load_cells(tmp_path, free, tolerance, containing, resolution=resolution).vertices)
        except BadGrid:
            continue
        assert count_sure_corners(free, tolerance + 1e-9, 0.01 / resolution**2, cell, corners) <= corners
        if cell is None:
            assert count_sure_corners(free, tolerance + 1e-9, 0.01 / resolution**2, cell, corners // 10) > corners // 10


def test_all_corners_of_rooms_and_pillars_count_but_not_those_of_other_parts() -> None:
    free = np.zeros((600, 900), dtype=np.bool_)
    free[10:590, 10:700] = True
    free[40:560:40, 40:660:40] = False  # specks
    for row in range(30, 560, 60):
        for column in range(30, 660, 60):
            free[row : row + 12, column : column + 12] = False
    free[100:500, 720:880] = True
    pillars = 9 * 11
    assert count_sure_corners(free, 2.0, 4.0, None, 10) == 11
    assert count_sure_corners(free, 2.0, 4.0, None, 4 * pillars + 3) == 4 * pillars + 4
    assert count_sure_corners(free, 2.0, 4.0, (300, 800), 3) == 4


@pytest.mark.parametrize("shape", [(71, 1501), (1501, 71), (601, 601)])
def test_corners_count_in_grids_of_any_shape(shape: tuple[int, int]) -> None:
    """A cell at the border is in no part for certain, so nothing is counted from there."""
    free = np.ones(shape, dtype=np.bool_)
    free[20:50, 30:40] = False
    for cell, corners in ((None, 4), ((5, 5), 4), ((shape[0] - 1, shape[1] - 1), 0)):
        assert count_sure_corners(free, 2.0, 1.0, cell, 3) == corners


@pytest.mark.parametrize("share", [0.0, 0.5, 0.6, 0.7, 0.9, 1.0])
def test_parts_are_those_that_scipy_finds(share: float) -> None:
    for seed in range(10):
        cells = np.random.default_rng(seed).random((seed + 1, 40)) < share
        labels, count = ndimage.label(cells)
        parts = grid_corners._Parts(cells)
        found = parts.at(np.argwhere(np.ones_like(cells))).reshape(cells.shape)
        np.testing.assert_array_equal(found >= 0, cells)
        pairs = np.unique(np.stack([labels[cells], found[cells]]), axis=1)
        assert pairs.shape[1] == count == len(np.unique(pairs[1]))
        if count:
            assert parts.sizes[parts.largest] == np.bincount(labels[cells]).max()
