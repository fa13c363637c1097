"""A route from a corridor through a side door."""

import numpy as np
import pytest
import shapely

from planning.footprint import Box
from planning.guard.body import Dynamics
from planning.guard.outlines import Margin, room_of_box
from planning.paths.polyline import length, walk
from planning.steering.routes import KNOT_M, Room, measure_room, pace_route, relax_band, sample_within
from planning.steering.window import measure_clearances

JACKAL = Dynamics(2.0, 0.0, 2.0, 3.0, 2.0, 4.0, 0.1)
ROOM = Room(Box(0.254, 0.254, 0.216, 0.334), Margin(0.484, 0.1, 0.4, 2.0))


def plot(door_m, *path):
    boxes = (-4, -1.6, 4, 0), (-door_m / 2, -1, door_m / 2, 1), (-3, 0.15, 3, 3.9)
    ring = np.array(shapely.union_all([shapely.box(*one) for one in boxes]).exterior.coords)
    walls = np.column_stack([ring[:-1], ring[1:], np.zeros(len(ring) - 1)])
    grid = (measure_clearances(walls, -4.0, -4.0, 0.05, 160, 0.9), -4.0, -4.0, 0.05)
    path = np.array(path, float)
    band = relax_band(walk(path, np.arange(0.0, length(path), KNOT_M)), grid, 0.57, 0.216)
    route = walk(band, np.arange(0.0, length(band), 0.08))
    return route, pace_route(route, grid, JACKAL, ROOM)


@pytest.mark.parametrize("door_m", [0.7, 0.8])
def test_a_route_meets_a_door_square_on_at_speeds_that_the_robot_can_keep(door_m):
    route, speeds_m_s = plot(door_m, (-3, -0.6), (-0.4, -0.54), (0, -0.35), (0, 0.5), (1.5, 2.5))
    headings_rad = np.angle(np.diff(route @ (1, 1j)))
    in_door = np.abs(route[:-1, 1] - 0.075) < 0.15
    assert np.abs(route[:-1][in_door, 0]).max() < 0.04
    assert np.degrees(headings_rad[in_door]) == pytest.approx(90.0, abs=12.0)
    assert (np.abs(headings_rad[3:] - headings_rad[:-3]) / 0.24 * speeds_m_s[2:-2]).max() < JACKAL.turning_rad_s
    assert (-np.diff(speeds_m_s**2) / 0.16).max() < JACKAL.brake_m_s2 and speeds_m_s[0] == JACKAL.top_m_s


def test_a_wider_door_is_passed_faster():
    narrowest, ordinary, wide = (plot(one, (0, -0.8), (0, 3))[1].min() for one in (0.64, 0.75, 0.9))
    assert 0.4 == narrowest < ordinary < wide == 2.0


def test_the_pilot_finds_the_room_that_the_guard_finds_wherever_a_jamb_is_along_a_long_flank():
    go2 = Room(Box(0.35, 0.35, 0.155, 0.383), Margin(0.533))
    grid = measure_clearances(np.array([(0.0, 0.22, 0.0, 1.0, 0.0)]), -1.0, -1.0, 0.06, 34, 0.9), -1.0, -1.0, 0.06
    for x in np.linspace(-0.35, 0.35, 71):
        exact_m = room_of_box(go2.box, 1.0, 0.0, -x, 0.22, -x, 1.0)
        assert measure_room(grid, x, 0.0, 0.0, go2) == pytest.approx(exact_m, abs=0.015)


@pytest.mark.parametrize(("length_m", "last_m"), [(0.0, 0.0), (1.1, 1.1), (2.0, 1.5), (9.0, 1.5)])
def test_a_route_ends_with_its_path_or_before_the_border_of_the_window(length_m, last_m):
    route, sampled_m = sample_within(np.array([(1.0, 1.0), (1.0, 1.0 + length_m)]), length_m, 0.25, 1.0, 1.0, 2.0)
    assert sampled_m == last_m
    assert route[:, 1] - 1.0 == pytest.approx([*np.arange(0.0, last_m, 0.25), last_m])
