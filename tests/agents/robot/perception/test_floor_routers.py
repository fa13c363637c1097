"""Robots keep clear of wherever a router may lie, and still reach every room."""

from types import SimpleNamespace

import numpy as np
import pytest
import shapely

from agents.mission import brief
from agents.robot.perception.body import SteeredBody
from agents.robot.perception.floor_routers import FloorRouters
from launcher.review.judging.safety.hits import describe_hits
from launcher.review.trace.mission_trace import Trail
from planning.environment import Environment
from planning.segments import NO_CAPSULES
from planning.world.router_spots import ROUTER_RADIUS_M, choose_spots
from protocol.messages import Router
from tests.missions import make_mission

FLOOR = Environment(
    [
        (0, 0),
        (12, 0),
        (12, 1.6),
        (6.4, 1.6),
        (6.4, 1.8),
        (9, 1.8),
        (9, 6),
        (3, 6),
        (3, 1.8),
        (5.6, 1.8),
        (5.6, 1.6),
        (0, 1.6),
    ]
)
"""A corridor, and a room behind a door of 0.8 m."""

TOLD = brief(make_mission((0.5, 0.8), (2.0, 0.8), [(1.2, 0.8)]))
BODY = SteeredBody.of(TOLD.team.robots["robot1"], TOLD.team.door_radii, TOLD.rates)
FREE = FLOOR.inflated(BODY.clear_m)


def left_free(router, robot=(0.5, 0.8)):
    (routers := FloorRouters(lambda: (router,))).look(FLOOR, FREE, BODY, robot)
    discs = routers.add_to(NO_CAPSULES)
    barred = shapely.union_all(shapely.buffer(shapely.points(discs[:, :2]), discs[:, 4] + BODY.clear_m))
    return FREE.polygon - barred, routers


@pytest.mark.parametrize("error_m", [0.0, 0.3, 6.0])
@pytest.mark.parametrize("position", [(6.0, 1.7), (4.0, 0.8), (6.0, 4.0)])
def test_no_router_bars_the_door_or_the_corridor(position, error_m):
    free, _ = left_free(Router(name="spare", position=position, error_m=error_m))
    ends = shapely.multipoints([(1.0, 0.8), (11.0, 0.8), (8.0, 5.0)])
    assert shapely.contains(shapely.get_parts(free), ends).any()


def test_the_robot_misses_a_router_although_its_position_is_metres_off():
    free, _ = left_free(Router(name="spare", position=(6.0, 1.0), error_m=6.0))
    spots = choose_spots(FLOOR, np.array([(2.0, 0.8), (6.0, 1.7), (8.0, 5.0), (10.0, 1.0)]), []).positions
    assert shapely.distance(free, shapely.points(spots)).min() > BODY.radius_m + 0.9 * ROUTER_RADIUS_M


def test_a_robot_drives_off_its_own_router_and_takes_no_goal_on_it():
    free, routers = left_free(Router(name="spare", position=(6.0, 4.0)), robot=(6.0, 4.0))
    assert free.equals(FREE.polygon)
    apart_m = np.hypot(*np.subtract(routers.move_off((6.0, 4.0), FREE, BODY), (6.0, 4.0)))
    assert 0.0 < apart_m - BODY.clear_m - ROUTER_RADIUS_M < 0.3


def test_the_judge_counts_each_return_onto_a_router():
    path = np.array([(x, 1.0) for x in (3.0, 4.0, 4.0, 4.2, 5.0, 4.1, 3.0, 4.0)])
    robot = Trail("robot1", "robot", 0.2, 1.0, np.arange(8.0), path)
    router = Trail("spare", "router", 0.0, 0.0, np.array([2.0]), np.array([(4.0, 1.0)]), lies_on_floor=True)
    trace = SimpleNamespace(trails=[robot], routers=[router], bumps=(), space=FLOOR.space)
    (sentence,) = describe_hits(trace, None, None)
    assert sentence.startswith("robot1 ran over spare 2 times, first at 5.0 s")
