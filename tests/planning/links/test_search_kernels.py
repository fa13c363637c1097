"""The kernels of a search agree with the link model and with numpy."""

import math

import numpy as np
import pytest

import maps
from planning.environment import Environment
from planning.environment.places_in_view import sort_places
from planning.links.link_model import LinkModel
from planning.links.search_kernels import find_covered, find_least_times


@pytest.mark.parametrize("reach_m", [4.0, math.inf])
def test_a_place_is_covered_if_any_eye_has_a_link_to_it(reach_m):
    office = Environment.load(maps.path("office"))
    links = LinkModel(office, reach_m)
    points = np.random.default_rng(0).uniform(office.bounds[:2], office.bounds[2:], (400, 2))
    eyes, places = np.split(points, [5])

    expected = np.any([links.direct(eye, places) for eye in eyes], axis=0)
    assert np.array_equal(find_covered(eyes, places, sort_places(places, office.triangles), links.tables), expected)
    assert 0 < expected.sum() < len(places)


@pytest.mark.parametrize("sources", [0, 1, 9, 10, 39, 40])
def test_the_least_time_is_found_from_few_and_from_many_sources(sources):
    chance = np.random.default_rng(0)
    between_s = chance.random((40, 40)) * (1.0 - np.eye(40))
    between_s[:, 7] += np.where(np.arange(40) == 7, 0.0, math.inf)
    is_source = chance.permutation(40) < sources

    found = find_least_times(between_s, np.ascontiguousarray(between_s.T.argsort(axis=1)), is_source)
    assert np.array_equal(found, between_s[is_source].min(axis=0, initial=math.inf))
