"""Distances of pieces, against shapely."""

import numpy as np
import pytest
import shapely

import maps
from planning.environment import Environment
from planning.environment.piece_distance import distances_to_view, shortest_line
from planning.environment.visible_region import visible_region

OFFICE = Environment.load(maps.path("office"))


def draw_pieces(chance, around, spread_m):
    """Convex polygons, the first of which may be a single point."""
    clouds = [around + chance.normal(0.0, spread_m, 2) + chance.normal(0.0, 0.4, (6, 2)) for _ in range(5)]
    rings = [shapely.get_coordinates(shapely.convex_hull(shapely.multipoints(cloud)))[:-1] for cloud in clouds]
    rings[0] = rings[0][: 1 if chance.random() < 0.5 else None]
    shapes = [shapely.convex_hull(shapely.multipoints(ring)) for ring in rings]
    return (np.concatenate(rings), np.cumsum([0, *map(len, rings)])), shapes


def draw_free(chance):
    points = chance.uniform(OFFICE.bounds[:2], OFFICE.bounds[2:], (50, 2))
    return points[OFFICE.contains(points)][0]


@pytest.mark.parametrize("seed", range(5))
def test_the_line_is_as_short_as_shapelys_and_ends_on_both_shapes(seed):
    chance = np.random.default_rng(seed)
    for _ in range(60):
        pieces, shapes = draw_pieces(chance, np.array([5e5, 4e6]) * (seed == 0), 1.5)
        turns = np.sort(chance.uniform(0.0, 2.0 * np.pi, 12))
        star = chance.uniform(0.1, 1.5, (12, 1)) * np.column_stack([np.cos(turns), np.sin(turns)])
        ring = pieces[0].mean(axis=0) + chance.normal(0.0, 2.0, 2) + star
        other = shapely.make_valid(shapely.Polygon(ring))
        union = shapely.GeometryCollection(shapes)
        start, end = shapely.points(np.reshape(shortest_line(*pieces, ring), (2, 2)))
        assert start.distance(end) == pytest.approx(union.distance(other), abs=1e-7)
        assert max(union.distance(start), other.distance(end)) < 1e-7


def test_without_an_error_distances_are_those_to_the_visible_region():
    chance = np.random.default_rng(1)
    for _ in range(150):
        place = draw_free(chance)
        pieces, shapes = draw_pieces(chance, place, 3.0)
        exact_m = shapely.distance(visible_region(OFFICE, tuple(place)), shapes)
        assert distances_to_view(OFFICE, tuple(place), 0.0, pieces, 0.0) == pytest.approx(exact_m, abs=1e-7)


def test_with_an_error_no_piece_is_nearer_to_what_any_place_within_it_sees():
    chance = np.random.default_rng(2)
    hidden = 0
    for _ in range(100):
        place = draw_free(chance)
        pieces, shapes = draw_pieces(chance, place, 3.0)
        found_m = distances_to_view(OFFICE, tuple(place), 0.1, pieces, 0.0)
        turns = chance.uniform(0.0, 2.0 * np.pi, 8)
        eyes = place + 0.1 * np.column_stack([np.cos(turns), np.sin(turns)])
        for eye in eyes[OFFICE.contains(eyes)]:
            assert np.all(found_m <= shapely.distance(visible_region(OFFICE, tuple(eye)), shapes) + 1e-7)
        hidden += np.count_nonzero(found_m > 0.5)
    assert hidden > 100
