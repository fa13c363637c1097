"""Lookouts see all of the ground and are joined; brute force over all subsets finds hardly fewer."""

from __future__ import annotations

from itertools import combinations

import numpy as np
import pytest

from planning.lookouts.choice import choose_lookouts, find_parents
from tests.planning.lookouts.overviews import NONE, overview_of
from tests.planning.polygons import environment_of, free_points


@pytest.mark.parametrize("seed", range(1, 4))
def test_random_points_are_all_seen_by_a_joined_lookout(seed: int) -> None:
    environment = environment_of(seed)
    overview = overview_of(environment, 1.0)
    chosen = choose_lookouts(overview, np.ones(len(overview.places)), NONE)
    assert chosen is not None
    joined = {-1}
    waiting = [np.array(overview.base)]
    while waiting:
        here = waiting.pop()
        for place in chosen.tolist():
            if place not in joined and environment.line_of_sight(here, overview.places[place]):
                joined.add(place)
                waiting.append(overview.places[place])
    assert joined == {-1, *chosen.tolist()}
    points = free_points(overview.ground, 400, np.random.default_rng(seed))
    seen = environment.line_of_sight(np.array(overview.base), points)
    for place in chosen:
        seen |= environment.line_of_sight(overview.places[place], points)
    # Strips of two centimetres are allowed to be missed.
    assert np.count_nonzero(~seen) <= 2


@pytest.mark.parametrize("seed", range(5))
def test_brute_force_finds_at_most_one_robot_less(seed: int) -> None:
    overview = overview_of(environment_of(seed), 3.0)
    chosen = choose_lookouts(overview, np.ones(len(overview.places)), NONE)
    assert chosen is not None
    for fewer in range(len(chosen) - 1):
        for subset in combinations(np.flatnonzero(overview.spread).tolist(), fewer):
            if overview.witnesses[list(subset)].any(axis=0).all():
                assert np.any(find_parents(overview, np.array(subset, np.int64))[0] == -2)


def test_ground_that_no_placement_sees_is_admitted() -> None:
    overview = overview_of(environment_of(0), 1.0)
    overview.witnesses = np.hstack([overview.witnesses, np.zeros((len(overview.places), 1), np.bool_)])
    assert choose_lookouts(overview, np.ones(len(overview.places)), NONE) is None
