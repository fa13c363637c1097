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
