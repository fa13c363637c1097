"""A region that is worked out only as far as needed gives the answers of the exact one."""

from __future__ import annotations

import numpy as np
import shapely

from agents.belief.locating.sighted_set import AgentSight, SightedSet
from planning.environment import Environment

ROOMS = Environment([(0.0, 0.0), (10.0, 0.0), (10.0, 6.0), (5.2, 6.0), (5.2, 2.0), (5.0, 2.0), (5.0, 6.0), (0.0, 6.0)])


def test_a_region_that_is_not_worked_out_gives_the_same_answers() -> None:
    rng = np.random.default_rng(5)
    exact = 0
    for _ in range(40):
        held = SightedSet(AgentSight(ROOMS, ROOMS.inflated(0.2)))
        agent = rng.uniform((3.5, 0.5), (4.7, 2.5))
        anchors = rng.uniform((0.5, 0.5), (4.5, 5.5), (3, 2))
        for anchor in anchors:
            held.measure(anchor, float(np.hypot(*(agent - anchor))), 0.1)
        held.predict(rng.uniform(0.0, 1.4))
        region = held.region
        assert region is not None
        for place in rng.uniform((0.0, 0.0), (10.0, 6.0), (40, 2)):
            distance_m = rng.uniform(0.0, 2.0)
            where = held.where
            assert where is not None
            assert where.is_near(distance_m, tuple(place)) == shapely.dwithin(region, shapely.Point(place), distance_m)
            exact += where._shape is not None
        assert where.circle is None or shapely.Point(where.circle[0]).buffer(where.circle[1] + 0.01).contains(region)
    assert 0 < exact < 160, "most questions are answered without the region, and some need it"


def test_a_region_keeps_what_any_true_position_of_the_radio_sees_and_loses_the_deep_shadow() -> None:
    rng = np.random.default_rng(6)
    sight = AgentSight(ROOMS, ROOMS.inflated(0.2), pose_error_m=0.1)
    trimmed = 0
    for anchor in rng.uniform((2.0, 0.5), (4.7, 4.0), (20, 2)):
        held = SightedSet(sight)
        held.measure(anchor, 4.0, 0.3)
        points = rng.uniform((0.0, 0.0), (10.0, 6.0), (4000, 2))
        eyes = anchor + rng.uniform(-0.07, 0.07, points.shape)
        is_possible = held.tight.contains(points) & sight.room.contains(points) & ROOMS.line_of_sight(eyes, points)
        assert shapely.intersects_xy(held.region, points[is_possible]).all()
        trimmed += held.region.area < 0.95 * sight.clip(held.tight).area
    assert trimmed
