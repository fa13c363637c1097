"""Robots of two sizes, judged by the certificate and by the doors' widths."""

import numpy as np
import pytest

from planning.certificate import certify
from planning.environment.narrow_doors import find_reach
from planning.motion import plan_motion
from planning.motion.coming_clear import come_clear
from planning.paths.geodesic import GeodesicMap
from planning.placements.placement_graph import PlacementGraph
from planning.placements.wider_placements import widen
from tests.planning.motion.floors import FLOOR

HOME = (1.0, 1.0)
RADII_M = {"small": 0.2, "wide": 0.5}
SPACES = {name: GeodesicMap(FLOOR.inflated(radius_m, HOME)) for name, radius_m in RADII_M.items()}


def move(starts, goals):
    motion = plan_motion(
        FLOOR, starts, goals, [*RADII_M.values()], members=[*RADII_M], speed_m_s=[1.5, 0.5], joined=(), geodesics=SPACES
    )
    assert certify(motion.schedule, FLOOR, links=[]).valid
    return motion


def test_the_small_robot_passes_the_door_while_the_wide_one_drives_and_the_wide_one_never_does():
    assert move([(5.0, 0.3), (2.0, 2.0)], [(8.0, 1.0), (4.0, 5.0)]).arrives
    refused = move([(5.0, 0.3), (2.0, 2.0)], [(8.0, 1.0), (8.0, 5.0)])
    assert not refused.arrives and "no path for wide" in refused.reason


def test_robots_of_two_sizes_that_meet_head_on_get_past_each_other():
    assert move([(8.0, 3.0), (2.0, 3.0)], [(0.3, 3.0), (4.5, 3.0)]).arrives


def test_each_size_comes_clear_by_its_own_radius():
    clear = come_clear([*SPACES.values()], np.array([(0.25, 3.0), (0.7, 3.0)]), [*RADII_M.values()])
    small, wide = clear.places
    assert not clear.hemmed_in and 0.7 <= np.hypot(*(small - wide)) < 0.75 and small[0] < 0.3


def test_placements_behind_a_narrow_door_are_infinitely_far_for_a_wide_robot():
    graph = PlacementGraph.from_points(FLOOR, 0.2, 1.0)
    wider = widen(graph, 0.3, HOME)
    reached = np.isfinite(wider.distances_from(HOME))
    assert reached[graph.positions[:, 0] < 5.5].all() and not reached[graph.positions[:, 0] > 6.1].any()
    assert SPACES["wide"].environment.contains(wider.positions[reached]).all()


def test_the_door_that_stops_a_disc_is_found_with_its_width():
    assert find_reach(FLOOR, SPACES["small"].environment, 0.2, 0.2) == (1.0, ())
    share, (door,) = find_reach(FLOOR, SPACES["wide"].environment, 0.5, 0.2)
    assert share == pytest.approx(36.0 / 58.96, abs=0.005)
    assert door.width_m == pytest.approx(0.8) and door.middle == pytest.approx((6.1, 3.0), abs=0.11)
