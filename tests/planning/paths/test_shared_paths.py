"""The control loop and the planning thread use the same shortest paths, whose rows are filled when first needed."""

import threading

import numpy as np

import maps
from planning.environment import Environment
from planning.paths.corner_paths import find_all_paths, find_paths_from
from planning.paths.geodesic import GeodesicMap


def test_a_row_that_another_thread_computes_again_never_changes():
    paths = GeodesicMap(Environment.load(maps.path("office")).inflated(0.2)).paths
    find_all_paths(paths)
    lengths = paths[2].copy()
    before = paths[3].copy()
    again = threading.Thread(target=lambda: [find_paths_from(row % 4, paths) for row in range(4000)])
    again.start()
    unchanged = True
    while again.is_alive():
        unchanged &= np.array_equal(paths[2][:4], lengths[:4]) and np.array_equal(paths[3][:4], before[:4])
    assert unchanged and np.array_equal(paths[3], before)
