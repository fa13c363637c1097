"""The places that a point may see: nothing in sight is left out, and little else stays."""

from __future__ import annotations

import numpy as np
from hypothesis import given, settings
from hypothesis import strategies as st

import maps
from planning.environment import Environment
from planning.environment.inflation import NothingLeft
from planning.environment.line_of_sight import segments_are_visible
from planning.environment.places_in_view import may_see, sort_places, visible_pairs, visible_places
from tests.planning.environment.hard_cases import hard_places
from tests.planning.polygons import environment_of, free_points


@given(seed=st.integers(0, 10_000), radius_m=st.sampled_from([0.0, 0.2]))
@settings(deadline=None, max_examples=15)
def test_nothing_in_sight_is_left_out_however_it_grazes_walls(seed: int, radius_m: float) -> None:
    try:
        environment = environment_of(seed).inflated(radius_m)
    except NothingLeft:
        return
    rng = np.random.default_rng(seed)
    places = np.concatenate([hard_places(environment, 20, rng), environment.vertices[:40]])
    triangles = environment.triangles
    seen = np.array([segments_are_visible(place[None], places, triangles) for place in places])
    known = sort_places(places, triangles)
    near = np.array([may_see(*place.tolist(), known, triangles) for place in places])
    missed = (seen | seen.T) & ~near
    assert not missed.any(), f"{environment.name}: {places[np.argwhere(missed)[0]].tolist()}"
    assert np.array_equal(visible_places(places[:5], places, triangles), seen[:5])
    above = np.triu(seen, 1)
    assert np.array_equal(visible_pairs(places, triangles), above | above.T | np.eye(len(places), dtype=np.bool_))


def test_few_places_stay_that_are_out_of_sight() -> None:
    office = Environment.load(maps.path("office"))
    places = free_points(office, 400, np.random.default_rng(0))
    known = sort_places(places, office.triangles)
    near = np.array([may_see(*place.tolist(), known, office.triangles) for place in places])
    assert near.sum() < 2 * office.visibility_matrix(places).sum()


def test_outside_of_the_map_nothing_is_seen() -> None:
    office = Environment.load(maps.path("office"))
    places = np.array([[-50.0, 0.0], *free_points(office, 3, np.random.default_rng(0))])
    known = sort_places(places, office.triangles)
    assert not may_see(-50.0, 0.0, known, office.triangles).any()
    assert not may_see(*places[1].tolist(), known, office.triangles)[0]
