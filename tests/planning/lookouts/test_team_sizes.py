"""Team sizes of floors that one can judge by hand."""

from __future__ import annotations

import numpy as np
import pytest
import shapely

from planning.environment import Environment
from planning.lookouts.team_sizes import TeamSizes, find_team_sizes
from planning.placements.placement_graph import PlacementGraph

HALL = shapely.box(0, 0, 60, 20)
ROOMS = [shapely.union(shapely.box(x, 20.2, x + 6, 26), shapely.box(x + 2, 19, x + 4, 21)) for x in (2, 27, 52)]


def sizes_of(floor: shapely.Geometry, base: tuple[float, float], ratio: float) -> TeamSizes:
    return find_team_sizes(PlacementGraph.from_points(Environment(floor.exterior.coords), 0.2), base, ratio)


def test_one_robot_in_the_corner_holds_an_l_shaped_corridor() -> None:
    corner = shapely.union(shapely.box(0, 0, 12, 2), shapely.box(10, 0, 12, 12))
    sizes = sizes_of(corner, (1.0, 1.0), 1.0)
    assert (sizes.needed, sizes.enough, sizes.standing) == (1, 1, 1)
    assert np.all(sizes.lookouts[0] >= [9.5, 0.0])
    assert np.all(sizes.lookouts[0] <= [12.0, 2.5])


def test_a_hall_needs_no_robot() -> None:
    sizes = sizes_of(HALL, (1.0, 1.0), 1.0)
    assert (sizes.needed, sizes.enough, sizes.standing) == (0, 0, 0)


@pytest.mark.long
def test_a_fast_robot_holds_rooms_far_apart_alone() -> None:
    floor = shapely.union_all([HALL, *ROOMS])
    fast = sizes_of(floor, (30.0, 8.0), 2.0)
    assert (fast.needed, fast.enough, fast.standing) == (1, 1, 3)
    slow = sizes_of(floor, (30.0, 8.0), 0.1)
    assert (slow.needed, slow.enough, slow.standing) == (1, 3, 3)
    assert [len(left) for left in slow.left_out.values()] == [2, 1]
