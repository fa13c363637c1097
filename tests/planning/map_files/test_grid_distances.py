"""Distances between cells, compared with SciPy's."""

import numpy as np
import pytest
from scipy.ndimage import distance_transform_edt

from planning.map_files.grid_distances import find_near, measure_depths

SHAPES = [(1, 1), (1, 9), (9, 1), (40, 70), (70, 40)]


@pytest.mark.parametrize("shape", SHAPES)
@pytest.mark.parametrize("wall_share", [0.0, 0.01, 0.3, 1.0])
def test_depths_are_exact(shape, wall_share):
    free = np.random.default_rng(0).random(shape) >= wall_share
    assert np.array_equal(measure_depths(free), distance_transform_edt(np.pad(free, 1))[1:-1, 1:-1])


@pytest.mark.parametrize("shape", SHAPES)
@pytest.mark.parametrize("radius", [0.5, 1.0, 2.0 * 2.0**0.5, 5.0, 1e9])
def test_near_cells_lie_in_a_disc(shape, radius):
    cells = np.random.default_rng(0).random(shape) < 0.005
    cells[0, 0] = True
    assert np.array_equal(find_near(cells, radius), distance_transform_edt(~cells) <= radius)
