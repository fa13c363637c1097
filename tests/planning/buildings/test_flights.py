"""Flights as they are built: their heights, what links lose on them, and what scanners see of them."""

import math

import numpy as np
import pytest

from agents.reporting.map_report import describe_building, rebuild
from agents.simulated.bodies.scanner import RAYS
from agents.simulated.bodies.scanner_ranges import find_ranges
from planning.environment import Environment
from planning.environment.floor_cast import SCANNER_M, cast_on_floor
from planning.environment.sight_across import trace_lines
from planning.map_files.storeys.drawn_building import BadBuilding, DrawnBuilding, DrawnLift, DrawnStairs, DrawnStorey
from planning.map_files.storeys.stacking import stack, unstack
from planning.mapping.steps_in_scans import find_floor_hits
from planning.paths.geodesic import GeodesicMap
from planning.unfolding import Unfolding

HALL = Environment([(0, 0), (12, 0), (12, 10), (0, 10)])
FLIGHT = 2
DOG_LEG = DrawnStairs(ends=((5, 3, "a"), (6.4, 3, "b")), turns=((5, 6.3), (6.4, 6.3)), landings=True)
WINDERS = DrawnStairs(ends=((5, 3, "a"), (6.3, 3, "b")), turns=((5, 3.8), (6.3, 3.8)), width_m=1.0)
THREE_STEPS = DrawnStairs(ends=((5, 3.6, "b"), (5, 3, "a")))
RAMP = DrawnStairs(ends=((5, 2, "a"), (5, 8, "b")), ramp=True)
OPEN_WELL = DrawnStairs(ends=((3, 3, "a"), (4.6, 2, "b")), turns=((3, 7), (7, 7), (7, 2)), landings=True)
ANGLES_RAD = math.tau / RAYS * np.arange(RAYS)


def build(stairs, rise_m=3.0, lifts=()):
    return stack(DrawnBuilding("", (DrawnStorey("a", 0.0, HALL), DrawnStorey("b", rise_m, HALL)), stairs, lifts))


def heights_m(building, *points):
    return building.elevations_m([building.place(point, FLIGHT) for point in points])


def test_a_half_landing_is_level_at_half_the_height():
    building = build((DOG_LEG,)).building
    found_m = heights_m(building, (5, 4.35), (5, 5.7), (4.6, 6.7), (5.7, 6), (6.4, 5.7), (6.4, 4.35))
    assert found_m == pytest.approx([0.75, 1.5, 1.5, 1.5, 1.5, 2.25])
    assert building.distance_m((5, 2.3), building.place((5, 6.3), FLIGHT)) == pytest.approx(math.hypot(4.0, 1.5))


def test_three_steps_rise_where_they_are_drawn_and_cost_a_link_no_whole_floor():
    floor = build((THREE_STEPS,), 0.48)
    assert heights_m(floor.building, (5, 2.5), (5, 3), (5, 3.3), (5, 3.6), (5, 4)) == pytest.approx(
        [0, 0, 0.24, 0.48, 0.48], abs=1e-3
    )
    line = trace_lines(np.array([(1.0, 1.0)]), np.array([floor.building.place((1.0, 9.0), 1)]), floor.layer_table)
    assert line[0, 1] == pytest.approx(0.2)


@pytest.mark.parametrize("stairs", [DOG_LEG, WINDERS, THREE_STEPS, RAMP, OPEN_WELL])
def test_a_flight_is_passed_stored_and_sent_as_it_is_and_links_have_its_heights(stairs):
    floor = build((stairs,), 1.2 if stairs.ramp else 3.0)
    building = floor.building
    free = floor.inflated(0.3)
    assert stack(unstack(floor)).building == rebuild(describe_building(building)) == building
    assert GeodesicMap(free).joins((1, 1), building.place((1, 1), 1))
    assert GeodesicMap(free.without_flights()).joins((1, 1), building.place((1, 1), 1)) == stairs.ramp
    places = np.random.default_rng(0).uniform((2, 1), (8, 9), (400, 2)) + building.place((0, 0), FLIGHT)
    places = places[floor.contains(places)]
    lengths_m = trace_lines(np.ones_like(places), places, floor.layer_table)[:, 0]
    assert len(places) > 10 and lengths_m == pytest.approx([building.distance_m((1, 1), one) for one in places])


def test_persons_take_spiral_stairs_and_robots_do_not():
    floor = build((), lifts=(DrawnLift(outline=((4, 4), (6, 4), (6, 6), (4, 6)), kind="spiral stairs"),))
    upstairs = floor.building.place((1, 1), 1)
    assert [GeodesicMap(one).joins((1, 1), upstairs) for one in (floor, floor.without_lifts())] == [True, False]
    assert rebuild(describe_building(floor.building)).lifts[0].kind == unstack(floor).lifts[0].kind == "spiral stairs"


@pytest.mark.parametrize(("landings", "said"), [(True, "has no turns"), (((1, 9),), "between 0 and 6.00")])
def test_landings_that_are_not_on_a_flight_are_refused(landings, said):
    with pytest.raises(BadBuilding, match=said):
        build((DrawnStairs(ends=RAMP.ends, landings=landings),))


def test_a_level_scanner_sees_the_step_at_its_height_and_a_tilted_one_the_floor_behind():
    building = build((DOG_LEG,)).building
    north = np.array([0.5 * math.pi])
    south = np.array([-0.5 * math.pi])
    run_m = SCANNER_M * 2.7 / 1.5
    assert cast_on_floor(building, (5, 2), north) == pytest.approx([1.0 + run_m])
    assert cast_on_floor(building, building.place((6.4, 6.3), FLIGHT), south) == pytest.approx([0.6 + run_m])
    tilted = [cast_on_floor(building, building.place((5, 4), FLIGHT), one)[0] for one in (north, south)]
    assert tilted == pytest.approx([math.inf, 1.0 + run_m])
    assert np.isinf(cast_on_floor(building, building.place((6.4, 2), 1), ANGLES_RAD)).all()


def is_floor_in_scan(floor, origin, ranges_m, scans=2):
    """In the last of some equal scans."""
    walls = np.column_stack([floor.walls.reshape(-1, 4), np.zeros(len(floor.walls))])
    bodies = np.empty((0, 2))
    for _ in range(scans):
        around = Unfolding(floor.building, origin)
        starts = np.full((RAYS, 2), origin)
        is_floor, bodies = find_floor_hits(around, starts, ANGLES_RAD, ranges_m, walls, bodies)
    return is_floor


@pytest.mark.parametrize(("stairs", "rise_m"), [(DOG_LEG, 3.0), (WINDERS, 2.0), (THREE_STEPS, 0.5), (RAMP, 0.5)])
def test_no_step_is_left_as_an_obstacle_on_the_way_over_a_flight(stairs, rise_m):
    floor = build((stairs,), rise_m)
    seen = 0
    building = floor.building
    flight = floor.building.flights[0]
    on_flight = (building.place(flight.course_at(at_m)[0], FLIGHT) for at_m in np.arange(0.1, flight.length_m, 0.3))
    for origin in (*(building.gates[0].at(0, -away_m) for away_m in (0.2, 0.6, 1.3)), *on_flight):
        ranges_m = find_ranges(origin, 0.0, floor.walls, (), building)
        is_step = np.isfinite(ranges_m) & (ranges_m == cast_on_floor(building, origin, ANGLES_RAD))
        is_floor = is_floor_in_scan(floor, origin, ranges_m)
        assert (is_floor & ~is_step).sum() <= 0.1 * RAYS, "but for the ends of a step, the walls stay"
        left = np.flatnonzero(is_step & ~is_floor)
        hits = origin + ranges_m[left, None] * np.column_stack([np.cos(ANGLES_RAD[left]), np.sin(ANGLES_RAD[left])])
        layers = Unfolding(building, origin).follow_rays(
            np.full((len(left), 2), origin), ANGLES_RAD[left], ranges_m[left]
        )
        assert not floor.inflated(0.16).contains(building.move_all(hits, layers)).any(), "what is left is at a wall"
        seen += is_floor.sum()
    assert seen > 30


@pytest.mark.parametrize("aside_m", [0.0, 0.35])
def test_a_body_on_the_steps_is_no_floor(aside_m):
    floor = build((DOG_LEG,))
    origin, body = (floor.building.place(point, FLIGHT) for point in ((5, 3.3), (5 + aside_m, 4.8)))
    bare, ranges_m = (find_ranges(origin, 0.0, floor.walls, discs, floor.building) for discs in ((), [(*body, 0.2)]))
    assert (ranges_m < bare).sum() > 10 and not is_floor_in_scan(floor, origin, ranges_m)[ranges_m < bare].any()


@pytest.mark.parametrize("y", [4.2, 4.6, 4.9, 5.1])
def test_the_first_step_after_a_corner_is_floor_for_a_robot_that_sees_it_from_its_end(y):
    ends = ((3, 3, "a"), (6.9, 3, "b"))
    turns = ((3, 6.25), (6.9, 6.25))
    floor = build((DrawnStairs(ends=ends, turns=turns, width_m=1.5, landings=((0.0, 2.87),)),))
    origin = floor.building.place((3.3, y), FLIGHT)
    ranges_m = find_ranges(origin, 0.0, floor.walls, (), floor.building)
    is_step = np.isfinite(ranges_m) & (ranges_m == cast_on_floor(floor.building, origin, ANGLES_RAD))
    is_step &= y + ranges_m * np.sin(ANGLES_RAD) < 6.7
    assert is_step.any() and is_floor_in_scan(floor, origin, ranges_m)[is_step].all()


def test_the_piece_of_a_step_that_a_robot_sees_as_it_tips_is_floor():
    floor = build((DOG_LEG,))
    origins = [floor.building.place((5, y), layer) for y, layer in ((2.99, 0), (3.01, FLIGHT))]
    level_m, tilted_m = (find_ranges(one, 0.0, floor.walls, (), floor.building) for one in origins)
    ranges_m = np.where(np.arange(RAYS) < 90, level_m, tilted_m)
    assert is_floor_in_scan(floor, origins[1], ranges_m, scans=1)[60:90].all()
