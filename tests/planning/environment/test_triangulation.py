"""The triangulated free space, and sight through it: against the walls one by one, and against exact arithmetic."""

from __future__ import annotations

from fractions import Fraction
from itertools import pairwise

import numpy as np
import pytest
import shapely
from hypothesis import given, settings
from hypothesis import strategies as st

import maps
from planning.environment import Environment
from planning.environment.inflation import NothingLeft
from planning.environment.line_of_sight import segments_are_visible
from planning.environment.polygon_validation import InvalidEnvironment
from planning.environment.triangulation import find_triangle
from tests.planning.environment import sight_by_walls
from tests.planning.environment.hard_cases import hard_places
from tests.planning.polygons import environment_of, free_points, rectilinear_environment


@given(seed=st.integers(0, 10_000))
@settings(deadline=None, max_examples=15)
def test_triangles_tile_free_space_and_walls_alone_have_no_twin(seed: int) -> None:
    environment = environment_of(seed)
    corners, links, cells, grid, _ = environment.triangles
    twins, names = links.T
    assert np.array_equal(corners, environment.vertices[names])
    triangles = shapely.polygons(corners.reshape(-1, 3, 2))
    assert shapely.area(triangles).sum() == pytest.approx(environment.area)
    assert shapely.union_all(triangles).symmetric_difference(environment.polygon).area < 1e-9
    inner = np.flatnonzero(twins >= 0)
    assert np.array_equal(twins[twins[inner]], inner)
    after = names.reshape(-1, 3)[:, [1, 2, 0]].ravel()
    assert np.array_equal(after[inner], names[twins[inner]])
    walls = np.flatnonzero(twins < 0)
    assert sorted(names[walls]) == list(range(len(environment.vertices)))
    assert np.array_equal(after[walls], environment.successors[names[walls]])
    for x, y in free_points(environment, 50, np.random.default_rng(seed)):
        found = find_triangle(x, y, corners, cells, grid)
        assert shapely.distance(triangles[found], shapely.Point(x, y)) < 1e-12


@given(seed=st.integers(0, 10_000), radius_m=st.sampled_from([0.0, 0.2]))
@settings(deadline=None, max_examples=40)
def test_hard_pairs_are_decided_as_by_each_wall(seed: int, radius_m: float) -> None:
    try:
        environment = environment_of(seed).inflated(radius_m)
    except NothingLeft:
        return
    rng = np.random.default_rng(seed)
    places = hard_places(environment, 30, rng)
    p, q = places[rng.integers(0, len(places), (2, 3000))]
    # Both ends on the line through two vertices: it grazes them, and whatever else lies in line.
    one, other = environment.vertices[rng.integers(0, len(environment.vertices), (2, 1000))]
    shares = rng.uniform(-0.3, 1.3, (2, 1000, 1))
    p = np.concatenate([p, one + shares[0] * (other - one)])
    q = np.concatenate([q, one + shares[1] * (other - one)])
    walls = environment.walls, environment.tolerance_m
    assert np.array_equal(environment.contains(p), sight_by_walls.points_are_free(p, *walls))
    wrong = segments_are_visible(p, q, environment.triangles) != sight_by_walls.segments_are_visible(p, q, *walls)
    assert not wrong.any(), f"{environment.name}: {p[wrong][:3].tolist()}, {q[wrong][:3].tolist()}"


def sees_exactly(p: list[int], q: list[int], walls: list[list[list[int]]]) -> bool:
    """Whether a segment stays in closed free space, in whole numbers and fractions."""

    def side(a: list[int], b: list[int], c: list[int]) -> int:
        return (b[0] - a[0]) * (c[1] - a[1]) - (b[1] - a[1]) * (c[0] - a[0])

    cuts = {Fraction(0), Fraction(1)}
    for a, b in walls:
        of_p = side(a, b, p)
        of_q = side(a, b, q)
        if of_p != of_q:
            cuts.add(min(max(Fraction(of_p, of_p - of_q), Fraction(0)), Fraction(1)))
    ordered = sorted(cuts)
    for start, end in pairwise(ordered):
        x, y = (p[k] + (start + end) / 2 * (q[k] - p[k]) for k in (0, 1))
        inside = on_wall = False
        for (ax, ay), (bx, by) in walls:
            turn = (bx - ax) * (y - ay) - (by - ay) * (x - ax)
            between = min(ax, bx) <= x <= max(ax, bx) and min(ay, by) <= y <= max(ay, by)
            on_wall = on_wall or (turn == 0 and between)
            inside ^= (ay > y) != (by > y) and (turn > 0) == (by > ay)
        if not (inside or on_wall):
            return False
    return True


@pytest.mark.parametrize("seed", range(0, 12, 2))
def test_grazing_walls_in_exact_arithmetic(seed: int) -> None:
    """Ends on the grid of the walls, so that most segments pass through corners or run along walls."""
    environment = rectilinear_environment(seed)
    walls = environment.walls.astype(int).tolist()
    grid = np.argwhere(np.ones((13, 13), dtype=bool)).astype(np.float64)
    grid = grid[environment.contains(grid)]
    p, q = grid[np.random.default_rng(seed).integers(0, len(grid), (2, 60))]
    expected = [
        sees_exactly(one, other, walls)
        for one, other in zip(p.astype(int).tolist(), q.astype(int).tolist(), strict=True)
    ]
    assert environment.line_of_sight(p, q).tolist() == expected
    assert len(set(expected)) == 2


def test_a_single_pair_is_answered_alike_however_it_is_given() -> None:
    office = Environment.load(maps.path("office"))
    for q in ((33, 19), (3, 11)):
        forms = [q, tuple(map(float, q)), list(q), np.array(q), np.array(q, dtype=np.float64), np.array([q])]
        answers = [office.line_of_sight((2.0, 11.0), form) for form in forms]
        assert len({bool(np.all(answer)) for answer in answers}) == 1
        assert [isinstance(answer, bool) for answer in answers] == [True] * 5 + [False]


def test_rings_that_cross_are_refused_when_they_are_cut() -> None:
    crossing = Environment([(0, 0), (4, 0), (4, 4), (0, 4)], [[(2, 2), (6, 2), (6, 3), (2, 3)]], validate=False)
    with pytest.raises(InvalidEnvironment, match="validate=True"):
        _ = crossing.triangles
