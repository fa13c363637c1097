"""A space answers in true metres and names, whatever the pairs of floats are that stand for its positions."""

import math

import numpy as np
import pytest

from planning.space import ONE_FLOOR, Location, Space
from tests.small_building import FAR, HOUSE


def truly(x, y, storey, left_m):
    """The point in space, from the house's description: its flight rises by 3.5 m along y, from 2 to 6."""
    is_on_steps = abs(x - left_m - 8.0) < 0.6 and 2.0 < y < 6.0
    return x, y, 3.5 * (y - 2.0) / 4.0 if is_on_steps else {"ground": 0.0, "first": 3.5}[storey]


@pytest.mark.parametrize(("building", "left_m"), [(HOUSE, 0.0), (FAR, 5000.0)])
def test_distances_and_locations_in_a_building_are_those_in_space(building, left_m):
    space = Space.of(building)
    chance = np.random.default_rng(0)
    points = [(left_m + x, y, ("ground", "first")[int(up > 4)]) for x, y, up in chance.uniform(0, (10, 8, 8), (60, 3))]
    positions = [space.position(*one) for one in points]
    truths = [truly(*one, left_m) for one in points]
    assert 0 < space.are_on_stairs(positions).sum() < 30
    for position, (x, y, z) in zip(positions, truths, strict=True):
        where = space.locate(position)
        assert (where.x_m, where.y_m, where.elevation_m) == pytest.approx((x, y, z), abs=1e-8)
        assert where.storey == ("ground" if z < 1.75 else "first")
        assert where.stairs == ("stairs from ground to first" if 0.0 < z < 3.5 else "")
        assert space.are_on_storey(position, 1) == (z == 3.5)
        assert space.are_on_storey(position, 1, with_stairs=True) == (z > 0.0)
        for other, truth in zip(positions[:10], truths, strict=False):
            assert space.distance_m(position, other) == pytest.approx(math.dist((x, y, z), truth))
            assert space.from_above_m(position, other) == pytest.approx(math.dist((x, y), truth[:2]))
            assert space.offsets(position, other) == pytest.approx(np.subtract(truth[:2], (x, y)))
            assert space.share_level(space.project(position, other), other)


def test_the_position_of_a_message_names_its_layer_by_number():
    assert Space.of(HOUSE).locate((3.0, 4.0, 1)) == Location(3.0, 4.0, 3.5, "first")
    assert Space.of(HOUSE).locate((8.0, 3.0, 2)) == Location(8.0, 3.0, 0.875, "ground", "stairs from ground to first")


def test_a_storey_that_is_not_there_is_refused():
    with pytest.raises(ValueError, match="no storey 'attic'; choose one of ground, first"):
        Space.of(HOUSE).position(1.0, 1.0, "attic")
    with pytest.raises(ValueError, match="the map is one floor"):
        ONE_FLOOR.position(1.0, 1.0, "first")


def test_a_single_floor_is_plain_geometry_however_long_it_is():
    track = np.array([(2.0, 3.0), (1011.0, 3.0), (2020.0, 3.0)])
    assert ONE_FLOOR.step_lengths_m(track).tolist() == [1009.0, 1009.0]
    assert ONE_FLOOR.from_above_m((2.0, 3.0), (1011.0, 3.0)) == 1009.0
    assert ONE_FLOOR.mean(track).tolist() == [1011.0, 3.0]
    assert ONE_FLOOR.between(track[0], track[2], 0.25).tolist() == [506.5, 3.0]
    assert len(ONE_FLOOR.split(track)) == 1 and not ONE_FLOOR.find_transitions(track)
    assert ONE_FLOOR.locate(track[1]) == Location(1011.0, 3.0)
