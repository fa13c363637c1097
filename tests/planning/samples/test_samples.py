"""The kernels on samples, against numpy and shapely."""

import numpy as np
import pytest
import shapely

from planning.samples.clouds import cluster, find_centre, find_medoid, spread_out
from planning.samples.goals import choose_goals, sum_passing
from planning.samples.particles import find_agreeing, interpolate, scatter, turn
from planning.samples.rings import lay_grid, simplify_ring
from planning.segments import measure_from

POINTS = np.random.default_rng(0).normal(size=(80, 2)) * (3.0, 1.0)
BETWEEN = np.linalg.norm(POINTS[:, None] - POINTS, axis=2)
BETWEEN.flags.writeable = False
CHANCES = np.random.default_rng(1).dirichlet(np.ones(len(POINTS)))


def test_the_central_points_are_those_of_the_table_of_all_distances():
    assert measure_from(*POINTS[3], POINTS) == pytest.approx(BETWEEN[3])
    assert find_centre(POINTS) == BETWEEN.max(axis=1).argmin()
    assert find_medoid(POINTS, takes_roots=False) == BETWEEN.sum(axis=1).argmin()
    assert find_medoid(POINTS, takes_roots=True) == np.sqrt(BETWEEN).sum(axis=1).argmin()


def test_each_spread_point_is_the_farthest_from_the_earlier_ones():
    rows = spread_out(POINTS, 10)
    assert rows.tolist() == [0, *(BETWEEN[rows[:count]].min(axis=0).argmax() for count in range(1, 10))]


def test_separate_clouds_become_clusters_and_equal_points_stay_one():
    clouds = [*map(np.add, np.split(POINTS, [20, 40]), [(0.0, -100.0), (-30.0, 100.0), (30.0, 100.0)])]
    points = np.concatenate(clouds)
    rows, shares = cluster(points, 3)
    assert shares.tolist() == [0.25, 0.25, 0.5]
    for row, cloud in zip(rows, clouds, strict=True):
        assert (points[row] == cloud[np.linalg.norm(cloud - cloud.mean(axis=0), axis=1).argmin()]).all()
    assert cluster(np.full((7, 4), 0.1), 4)[1].tolist() == [1.0]


def test_chosen_goals_are_far_apart_and_collect_the_chances_of_their_neighbours():
    rows, shares = choose_goals(5, 6, CHANCES, CHANCES, BETWEEN)
    assert rows.tolist() == [5, *((CHANCES * BETWEEN[rows[:count]].min(axis=0) ** 2).argmax() for count in range(1, 6))]
    assert shares == pytest.approx(np.bincount(BETWEEN[rows].argmin(axis=0), CHANCES))


def test_a_place_is_passed_on_the_way_to_the_goals_behind_it():
    away = BETWEEN[0].copy()
    assert sum_passing(CHANCES, away, BETWEEN, 0.5) == pytest.approx((away[:, None] + BETWEEN <= away + 0.5) @ CHANCES)


def test_velocities_turn_to_the_left_and_get_their_new_speeds():
    turned = turn(np.array([(0.0, 3.0), (0.0, 0.0)]), np.full(2, np.pi / 2), np.array([2.0, 1.0]))
    assert turned == pytest.approx(np.array([(-2.0, 0.0), (0.0, 1.0)]))


def test_scattered_vectors_are_shortened_to_the_greatest_length():
    free = (1.0, 2.0) + 0.5 * POINTS
    assert scatter(1.0, 2.0, 0.5, POINTS, np.inf) == pytest.approx(free)
    assert scatter(1.0, 2.0, 0.5, POINTS, 2.5) == pytest.approx(free / np.maximum(np.hypot(*free.T) / 2.5, 1)[:, None])


def test_a_position_between_two_others_lies_on_their_line():
    assert interpolate(np.array([[(9.0, 9.0), (0.0, 4.0), (4.0, 0.0)]]), 1, 0.25).tolist() == [[1.0, 3.0]]


def test_places_may_disagree_with_a_share_of_the_ranges():
    ranges = np.column_stack([POINTS[:10], BETWEEN[20, :10], np.ones(10)])
    expected = (np.abs(BETWEEN[:, :10] - ranges[:, 2]) <= 1.0).mean(axis=1) >= 0.9
    assert find_agreeing(POINTS, ranges, 0.9).tolist() == np.flatnonzero(expected).tolist()


@pytest.mark.parametrize("radius_m", [0.001, 0.2, 2.0])
def test_a_simplified_ring_stays_within_its_tolerance_and_keeps_three_corners(radius_m):
    for line in (POINTS[:2], 0.001 * POINTS[:5], POINTS[:5]):
        ring = shapely.buffer(shapely.LineString(line), radius_m, quad_segs=30).exterior
        corners = simplify_ring(shapely.get_coordinates(ring), 0.01)
        assert 3 <= len(corners) < len(ring.coords) / 2
        assert shapely.hausdorff_distance(ring, shapely.LinearRing(corners), densify=0.1) <= 0.01


def test_the_grid_fills_a_polygon_but_not_its_hole():
    polygon = shapely.Point(1.0, 2.0).buffer(3.0).difference(shapely.box(0.0, 1.0, 2.0, 2.9))
    rings = [shapely.get_coordinates(ring) for ring in shapely.get_rings(polygon)]
    grid = np.mgrid[-1.75:4.0:0.5, -0.75:5.0:0.5].reshape(2, -1).T
    expected = grid[shapely.contains_xy(polygon, grid)]
    assert lay_grid(np.concatenate(rings), np.cumsum([*map(len, rings)]), 0.5) == pytest.approx(expected)
