"""A route passes a corner that may hide the person as wide as the walls allow."""

from types import SimpleNamespace

import numpy as np
import pytest
import shapely

from agents.robot.steering.wide_line import Berth, find_berths, swing_wide
from planning.paths.polyline import walk
from planning.steering.window import measure_clearances
from tests.agents.robot.steering.forecasts import walking
from tests.planning.guard.scenes import hazard_at, scene_of

CLEAR_M = 0.5


def radii_m(hazard, escorts="agent", **forecasts):
    """The berths that a hazard asks for, on a floor with a corner at the origin."""
    floor = SimpleNamespace(corners=np.zeros((1, 3, 2)))
    task = SimpleNamespace(escorts=escorts)
    scene = scene_of(persons=[hazard])
    snapshot = SimpleNamespace(floor=floor, task=task, scene=scene, forecasts=forecasts, clearing=None)
    return [berth.radius_m for berth in find_berths(snapshot)]


def test_a_corner_at_which_the_person_is_expected_gets_a_wide_berth():
    hazard = hazard_at(0.0, 0.0, creep_m_s=0.3)
    assert radii_m(hazard) == radii_m(hazard, agent=walking((0.0, -3.0), (0.0, 0.0))) == [pytest.approx(1.0)]


def test_the_berth_is_narrow_behind_a_person_who_walks_on():
    assert radii_m(hazard_at(0.0, 0.0, creep_m_s=0.3), agent=walking((0.0, -3.0), (0.0, -1.3))) == [0.5]
    assert radii_m(hazard_at(0.0, 0.0, 0.0, top_m_s=0.0, creep_m_s=0.8)) == [0.5]


def test_a_robot_that_follows_nobody_keeps_its_route():
    assert not radii_m(hazard_at(0.0, 0.0, creep_m_s=0.3), escorts=None)


def test_the_outline_of_a_set_is_no_corner():
    assert not radii_m(hazard_at(0.0, 0.1, creep_m_s=0.8))


@pytest.mark.parametrize(
    ("width_m", "wanted_m", "passes_m"), [(1.05, 1.4, 0.5), (1.6, 1.4, 1.1), (3.0, 1.4, 1.4), (3.0, -4.0, 0.5)]
)
def test_a_route_round_a_bend_keeps_its_berth_or_else_its_clearance_from_the_far_wall(width_m, wanted_m, passes_m):
    floor = shapely.box(-5, -width_m, width_m, 5) - shapely.box(-5, 0, 0, 5)
    ring = np.array(floor.exterior.coords)
    walls = np.column_stack([ring[:-1], ring[1:], np.zeros(len(ring) - 1)])
    clearances = measure_clearances(walls, -5.0, -5.0, 0.05, 200, 0.8), -5.0, -5.0, 0.05
    hugging = walk(np.array([(-3.0, -CLEAR_M), (CLEAR_M, -CLEAR_M), (CLEAR_M, 3.0)]), np.arange(0.0, 7.0, 0.08))

    route, discs = swing_wide(hugging, [Berth(0j, wanted_m)], clearances, CLEAR_M)

    assert np.hypot(*route.T).min() == pytest.approx(passes_m, abs=0.08)
    assert shapely.distance(floor.exterior, shapely.points(route)).min() >= CLEAR_M - 0.01
    assert route[[0, -1]] == pytest.approx(hugging[[0, -1]])
    assert len(discs) == (passes_m > CLEAR_M)
    assert (discs[:, 4] < np.hypot(*route.T).min()).all()
