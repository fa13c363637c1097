"""Lanes through narrow doors, beside the discs that shapely's erosion lets through."""

from __future__ import annotations

from itertools import combinations

import numpy as np
import pytest
import shapely
from shapely import affinity

from planning.environment import Environment
from planning.footprint import Box, rectangle
from planning.paths.geodesic import GeodesicMap
from planning.world.door_lanes import door_lanes
from planning.world.door_radii import DoorRadii, LaneSize
from planning.world.world import World

DOOR_M = 0.434
CLEAR_M = 0.534
DISC = Box.around((), 0.334)
RADII = (LaneSize(CLEAR_M, DOOR_M, DISC),)


def environment_of(shape):
    return Environment(shape.exterior.coords, [hole.coords for hole in shape.interiors])


def two_rooms(door_m, west_m=2.0):
    door = shapely.box(west_m, 2.0, west_m + door_m, 4.0)
    return shapely.union_all([shapely.box(0, 0, 6, 3), shapely.box(0, 3.2, 6, 6), door])


def random_floor(seed):
    """Nine rooms with doors of any width anywhere in their walls, and pillars, at any angle; the rooms' middles."""
    chance = np.random.default_rng(seed)
    wall_m = chance.uniform(0.05, 1.0)
    parts = []
    for x, y in 5.0 * np.mgrid[0:3, 0:3].reshape(2, -1).T:
        room = shapely.box(x, y, x + 5.0 - wall_m, y + 5.0 - wall_m)
        parts.append(room - shapely.Point(x + chance.uniform(0.3, 1.1), y + 3.0).buffer(0.15, quad_segs=2))
        east_m, north_m = chance.uniform(0.75, 1.15, 2)
        up_m, right_m = chance.uniform(-0.3, 1.3, 2).clip(0.0)
        parts += [shapely.box(x + 3.9, y + up_m, x + 5.1, y + up_m + east_m)] * int(x < 10.0)
        parts += [shapely.box(x + right_m, y + 3.9, x + right_m + north_m, y + 5.1)] * int(y < 10.0)
    middles = shapely.MultiPoint(5.0 * np.mgrid[0:3, 0:3].reshape(2, -1).T + (2.5, 1.8))
    degrees = chance.uniform(0.0, 90.0)
    floor, middles = (affinity.rotate(one, degrees, origin=(0, 0)) for one in (shapely.union_all(parts), middles))
    return floor, shapely.get_coordinates(middles)


def reached(floor, radius_m, middles):
    (part,) = (one for one in shapely.get_parts(floor.buffer(-radius_m)) if one.contains(shapely.Point(middles[4])))
    return shapely.contains_xy(part, *middles.T)


@pytest.mark.parametrize("seed", range(20))
def test_lanes_lead_wherever_a_disc_of_the_door_radius_gets_and_keep_that_radius(seed):
    floor, middles = random_floor(seed)
    world = World(environment_of(floor), tuple(middles[4]))
    free = world.sight(0.2).inflated(CLEAR_M - 0.2, middles[4], lanes=door_lanes(world.free, RADII))
    assert floor.boundary.distance(free.polygon) >= DOOR_M
    found = free.contains(middles)
    assert (reached(floor, DOOR_M + 0.006, middles) <= found).all()
    assert (found <= reached(floor, DOOR_M, middles)).all()


def test_a_path_goes_straight_through_the_middle_of_the_door():
    floor = environment_of(two_rooms(1.0))
    free = floor.inflated(CLEAR_M, np.array([1.0, 1.0]), lanes=door_lanes(floor, RADII))
    path = shapely.LineString(GeodesicMap(free).path((5.0, 2.0), (5.0, 4.0)))
    in_door = shapely.get_coordinates(path.intersection(shapely.box(0.0, 2.85, 6.0, 3.35)))
    assert in_door[:, 0] == pytest.approx(2.5, abs=0.011)


def test_no_lane_leads_into_a_corner_or_a_niche():
    with_niche = shapely.union(shapely.box(0, 0, 6, 3), shapely.box(2.0, 2.0, 2.95, 6.0))
    assert door_lanes(environment_of(with_niche), RADII) is None


@pytest.mark.parametrize("door_m", [0.7, 0.9, 0.98, 1.05])
def test_the_space_of_a_wider_robot_lies_within_that_of_each_narrower_one(door_m):
    fleet = [(0.175, 0.2, 0.1), (0.28, 0.2, None), (0.334, 0.2, 0.1), (0.4, 0.2, 0.1)]
    radii = DoorRadii.of((Box.around((), one[0]), *one[1:]) for one in fleet)
    world = World(environment_of(two_rooms(door_m)), (1.0, 1.0))
    spaces = []
    for radius_m, margin_m, door_margin_m in fleet:
        lanes = world.lanes(radii, radius_m + margin_m)
        spaces.append(world.free.inflated(radius_m + margin_m, np.array([1.0, 1.0]), lanes=lanes).polygon)
        assert world.free.polygon.boundary.distance(spaces[-1]) >= radius_m + (door_margin_m or margin_m)
    assert [space.bounds[3] > 4.0 for space in spaces] == [door_m > least_m for least_m in (0.55, 0.96, 0.96, 1.0)]
    assert all(narrower.buffer(1e-9).covers(wider) for narrower, wider in combinations(spaces, 2))


def test_only_a_door_on_scanned_floor_is_tried_although_it_seems_a_little_too_narrow():
    floor = environment_of(two_rooms(0.8))
    radii = DoorRadii.of([(DISC, 0.2, 0.1)])
    for found, is_tried in ((shapely.box(0, 3, 6, 6), True), (shapely.box(20, 3, 26, 6), False)):
        lanes = World(floor, (1.0, 1.0), (1, 1), found=(found,)).lanes(radii, CLEAR_M)
        assert floor.inflated(CLEAR_M, np.array([1.0, 1.0]), lanes=lanes).contains([(3.0, 5.0)])[0] == is_tried


def test_a_door_margin_that_is_the_whole_margin_opens_no_door_on_scanned_floor_either():
    world = World(environment_of(two_rooms(1.0)), (1.0, 1.0), (1, 1), found=(shapely.box(0, 3, 6, 6),))
    assert world.lanes(DoorRadii.of([(DISC, 0.2, 0.2)]), CLEAR_M) is None


@pytest.mark.parametrize(
    ("width_m", "offset_m", "passes"), [(0.48, 0, False), (0.55, 0, True), (0.55, 2, False), (0.95, 2, True)]
)
def test_a_long_robot_takes_a_passage_of_its_width_unless_that_bends_too_sharply(width_m, offset_m, passes):
    """At a right angle, a box of 1.1 by 0.4 m with its margins needs (1.1 / 2 + 0.4) / √2 = 0.67 m.

    One that keeps its centre on the axis needs more. Its disc would need 1.25 m.
    """
    axis = shapely.LineString([(2, 2), (2, 4.5), (2 + offset_m, 4.5), (2 + offset_m, 7)])
    parts = shapely.box(0, 0, 6, 3), shapely.box(0, 6, 6, 9), axis.buffer(width_m / 2, join_style="mitre")
    radii = DoorRadii.of([(Box.around(rectangle(1.0, 0.3), 0.523), 0.2, 0.1)])
    assert (World(environment_of(shapely.union_all(parts)), (1.0, 1.0)).lanes(radii, 0.723) is not None) == passes
