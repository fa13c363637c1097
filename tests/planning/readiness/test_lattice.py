"""The lattice has goals in every corridor, and keeps lines of sight from one plan to the next."""

import numpy as np
import pytest
import shapely
from scipy.spatial.distance import pdist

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


@pytest.mark.parametrize("y", np.arange(0.0, 1.0, 0.1))
def test_a_robot_has_goals_along_a_narrow_corridor_wherever_the_rows_lie(y):
    halls = shapely.box(0, -4, 4, 4), shapely.box(20, -4, 24, 4)
    floor = shapely.union_all([*halls, shapely.box(0, y - 0.55, 24, y + 0.55)]).simplify(0.0)
    graph = PlacementGraph.from_points(Environment(floor.exterior.coords[:-1]), 0.42, 30.0)
    goals = Lattice(graph, 1.07, 4.7).around((12.0, y)).positions
    assert graph.free.contains(goals).all()
    assert goals[:, 0].min() < 8.5 and goals[:, 0].max() > 15.5 and np.diff(np.sort(goals[:, 0])).max() < 1.1


def test_the_walls_of_a_hall_get_no_goals_of_their_own():
    graph = PlacementGraph.from_points(Environment([(0, 0), (30, 0.5), (30, 8), (0, 8)]), 0.42, 30.0)
    goals = Lattice(graph, 1.07, 4.7).around((15.0, 2.0)).positions[1:]
    assert pdist(goals).min() > 1.0


@pytest.mark.parametrize("x", np.arange(13.0, 14.0, 0.2))
def test_one_goal_sees_along_both_of_two_narrow_corridors(x):
    floor = shapely.box(x, 0, x + 1.1, 11).union(shapely.box(0, 9.9, x + 1.1, 11)).union(shapely.box(-9, -5, 0, 15))
    graph = PlacementGraph.from_points(Environment(floor.simplify(0.0).exterior.coords[:-1]), 0.42, 30.0)
    goals = Lattice(graph, 1.07, 4.7).around((x + 0.55, 8.0)).positions[1:]
    assert (graph.free.line_of_sight((x + 0.55, 1.0), goals) & graph.free.line_of_sight((1.0, 10.45), goals)).any()
