"""The lattice keeps lines of sight from one plan to the next."""

import numpy as np

import maps
from planning.environment import Environment
from planning.placements.placement_graph import PlacementGraph
from planning.readiness.lattice import Lattice


def test_sight_is_that_of_a_new_computation_whatever_was_asked_before():
    office = Environment.load(maps.path("office"))
    chance = np.random.default_rng(0)
    graph = PlacementGraph.from_points(office, 0.2, 3.0)
    lattice = Lattice(graph, 0.7, 3.0)
    pool = chance.uniform(office.bounds[:2], office.bounds[2:], (90, 2))
    pool = pool[graph.free.contains(pool)]
    for _ in range(6):
        points = [tuple(point) for point in chance.permutation(pool)[:40].tolist()]
        assert np.array_equal(lattice.sight(points)[:40, :40], office.visibility_matrix(points))
