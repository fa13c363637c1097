"""Where a robot bars a person's way, and where it has a lane. Shapely is the judge."""

import numpy as np
import pytest
import shapely
from shapely import affinity

from planning.steering.narrows import GAP_M, Narrows

RADIUS_M = 0.334
FLANK_M = 0.403
PERSON_M = 0.2


def narrows_of(floor):
    rings = (np.array(ring.coords) for ring in (floor.exterior, *floor.interiors))
    walls = np.vstack([np.column_stack([one[:-1], one[1:], np.zeros(len(one) - 1)]) for one in rings])
    return Narrows(walls, RADIUS_M, FLANK_M, PERSON_M)


def gets_past(floor, robots, start, end, gap_m=GAP_M):
    """Whether a person can walk between two points without coming near any of the robots."""
    discs = shapely.union_all([shapely.Point(one).buffer(RADIUS_M + PERSON_M + gap_m, 32) for one in robots])
    parts = shapely.get_parts(floor.buffer(-PERSON_M, 32).difference(discs))
    return any(part.contains(shapely.MultiPoint([start, end])) for part in parts)


def two_rooms(width_m, length_m):
    passage = shapely.box(-1, -0.5 * width_m, length_m + 1, 0.5 * width_m)
    return shapely.union_all([shapely.box(-5, -4, 0, 4), passage, shapely.box(length_m, -4, length_m + 5, 4)])


@pytest.mark.parametrize(("width_m", "length_m"), [(0.8, 0.1), (1.3, 0.2), (1.1, 6.0), (1.3, 6.0), (1.7, 6.0)])
def test_a_robot_bars_the_way_just_where_the_person_cannot_get_from_one_room_to_the_other(width_m, length_m):
    floor = two_rooms(width_m, length_m)
    places = np.random.default_rng(1).uniform((-1.2, -1.0), (length_m + 1.2, 1.0), (150, 2))
    places = places[shapely.contains_xy(floor.buffer(-0.25), *places.T)]
    ends = (-4.0, 3.0), (length_m + 4.0, 3.0)

    for place, bars in zip(places, narrows_of(floor).bars(places), strict=True):
        assert gets_past(floor, [place], *ends, GAP_M + (0.015 if bars else -0.015)) != bars, place


def test_a_single_thin_wall_does_not_make_a_robot_bar_the_way():
    floor = shapely.box(-5, -5, 5, 5).difference(shapely.box(-3, 0, 3, 0.02))
    assert not narrows_of(floor).bars([(0.0, -0.22), (0.0, 0.3)]).any()


@pytest.mark.parametrize(("width_m", "has_lane"), [(1.15, False), (1.2, True), (1.5, True), (1.8, False)])
@pytest.mark.parametrize("turn_deg", [0.0, 31.0, 90.0, 200.0])
def test_a_corridor_has_one_lane_if_a_person_passes_only_there(width_m, has_lane, turn_deg):
    floor = affinity.rotate(two_rooms(width_m, 10.0), turn_deg, origin=(0, 0))
    points = shapely.MultiPoint([(-4, 3), (14, 3), *((x, y) for x in range(1, 10) for y in (-0.1, 0.1))])
    start, end, *places = shapely.get_coordinates(affinity.rotate(points, turn_deg, origin=(0, 0)))

    lanes = narrows_of(floor).find_lanes(places)
    assert (lanes.exist == has_lane).all()
    if has_lane:
        assert gets_past(floor, lanes.places, start, end), "the robots stand in one row"
        assert floor.boundary.distance(shapely.MultiPoint(lanes.places)) > FLANK_M - 0.005


def test_a_lane_leads_past_side_doors_rough_walls_and_a_cabinet():
    bumps = [shapely.box(x, y, x + 0.1, y + 0.1) for x in np.arange(0.5, 14.0, 0.7) for y in (-0.83, 0.73)]
    doors = shapely.box(3.0, -2.0, 3.9, 2.0)
    cabinet = shapely.box(9.0, -1.0, 10.0, -0.5)
    floor = two_rooms(1.55, 14.0).difference(shapely.union_all([*bumps, cabinet])).union(doors)

    lanes = narrows_of(floor).find_lanes([(x, 0.0) for x in np.arange(1.0, 13.0, 0.5)])
    assert lanes.exist.all()
    assert floor.boundary.distance(shapely.MultiPoint(lanes.places)) > FLANK_M - 0.005
    assert all(gets_past(floor, [one], (-4, 3), (18, 3)) for one in lanes.places)


def test_a_wide_door_has_no_lane():
    assert not narrows_of(two_rooms(1.3, 0.2)).find_lanes([(x, 0.0) for x in np.arange(-1.5, 1.5, 0.1)]).exist.any()
