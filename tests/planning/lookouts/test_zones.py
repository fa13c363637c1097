"""Zones: their lookouts see them, chains join these, and nobody walks from one to another by a shorter way."""

from __future__ import annotations

import numpy as np
import pytest
import shapely

from planning.lookouts.choice import choose_lookouts
from planning.lookouts.zones import part_ground
from tests.planning.lookouts.overviews import NONE, overview_of
from tests.planning.polygons import environment_of, free_points


@pytest.mark.parametrize("seed", range(1, 4))
def test_whoever_is_in_a_zone_is_seen_and_joined(seed: int) -> None:
    overview = overview_of(environment_of(seed), 1.5)
    chosen = choose_lookouts(overview, np.ones(len(overview.places)), NONE)
    assert chosen is not None
    zones = part_ground(overview, chosen)
    points = free_points(overview.ground, 60, np.random.default_rng(seed))
    needs: list[set[int]] = []
    for point in points:
        owners = [i for i, zone in enumerate(zones.polygons) if shapely.contains_xy(zone, *point)]
        chain = set()
        here = point
        for at in owners:
            while at >= 0:
                place = overview.places[zones.lookouts[at]]
                assert overview.environment.line_of_sight(here, place)
                chain.add(at)
                here = place
                at = int(zones.parents[at])
        assert overview.environment.line_of_sight(here, np.array(overview.base))
        needs.append(chain)
    for first, point in zip(needs, points, strict=True):
        walks = overview.geodesics.lengths(point, points)
        for second, walk in zip(needs, walks, strict=True):
            assert all(zones.apart[p, q] <= walk + 1e-9 for p in first for q in second if p != q)
