"""The unfolded building, against shortest paths over its gates; and the layer of a pose that jumps."""

import numpy as np
import pytest

from agents.hardware.own_layer import OwnLayer
from planning.map_files.storeys.drawn_building import DrawnBuilding, DrawnStairs
from planning.map_files.storeys.stacking import stack
from planning.paths.geodesic import GeodesicMap
from planning.unfolding import Unfolding
from tests.planning.buildings.straight_flight import STOREYS, STRAIGHT
from tests.small_building import HOUSE, house_floor

TURNING = (DrawnStairs(ends=((3, 2, "a"), (4.6, 2, "b")), turns=((3, 5), (4.6, 5))), STRAIGHT[1])


@pytest.mark.parametrize("stairs", [STRAIGHT, TURNING], ids=["a short landing", "a flight that turns"])
def test_no_walk_is_shorter_than_the_unfolding_says(stairs):
    floor = stack(DrawnBuilding("tower", STOREYS, stairs, ()))
    chance = np.random.default_rng(0)
    building = floor.building
    paths = GeodesicMap(floor)
    places = np.array(
        [building.place(at, chance.integers(building.layers)) for at in chance.uniform((2, 0), (7, 13), (600, 2))]
    )
    places = building.settle_all(places[floor.contains(places)])
    for start in map(tuple, places[:25].tolist()):
        walks_m = Unfolding(building, start).walks_m(places)
        true_m = paths.lengths(start, places)
        assert (walks_m <= true_m + 1e-6).all()
        is_above = np.abs(building.elevations_m(places) - building.elevations_m([start])) > 3.0
        is_above &= building.layers_of(places) != building.layer_of(start)
        assert walks_m[is_above].min() > 3.0, "who is a storey above is never near"


@pytest.mark.parametrize(
    ("start", "layer", "poses", "names"),
    [
        ((8, 3.0), 2, [(8, 2.2), (8, 0.9), (5, 1)], ("ground", "")),
        ((8, 2.3), 2, [(5, 1)], ("ground", "")),
        ((8, 5.5), 2, [(8.2, 7.4)], ("first", "")),
        ((8, 3.9), 2, [(8, 7.4)], ("first", "")),
        ((8, 4.0), 2, [(8.7, 4.0)], ("ground", "first")),
        ((8, 1.5), 0, [(8, 3.4)], ("ground", "first")),
        ((8, 6.5), 1, [(8, 4.6), (8, 1.9)], ("ground", "")),
        ((7, 5.5), 0, [(7.8, 5.5), (6.5, 5.5)], ("ground", "")),
    ],
)
def test_a_pose_that_jumps_keeps_its_storey(start, layer, poses, names):
    own = OwnLayer(house_floor(), HOUSE.place(start, layer), climbs=True)
    for pose in poses:
        own.reach(pose)
    assert own.names == names
