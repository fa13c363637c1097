"""A robot expects a walker back round the corner behind which its scans have lost them, whoever that is."""

from types import SimpleNamespace

import numpy as np
import pytest

from agents.core.scanned import Scanned
from agents.mission import brief
from agents.robot.perception.vanished_walkers import VanishedWalkers
from agents.robot.perception.vicinity import Vicinity
from planning.environment import Environment
from planning.environment.ray_cast import cast_rays
from planning.guard.scene import ScanScene
from planning.paths.corner_paths import list_corners
from tests.agents.robot.perception.views import feed, make_view
from tests.planning.guard.scenes import BODY, MISSION, permitted, scene_of

BEND = Environment([(-9, -1), (6, -1), (6, 12), (4, 12), (4, 1), (-9, 1)])
FLOOR = SimpleNamespace(possible=BEND, corners=list_corners(BEND))
WALLS = np.column_stack([BEND.walls.reshape(-1, 4), np.zeros(len(BEND.walls))])
CORNER = (4.0, 1.0)
ROBOT = (2.5, 0.3)


def walk(*stops):
    """The body of a walker who passes some (time, x, y), by time. There is none before the first or after the last."""
    times_s, xs, ys = np.transpose(stops)
    return lambda at_s: (
        [(np.interp(at_s, times_s, xs), np.interp(at_s, times_s, ys), 0.2)] if times_s[0] <= at_s <= times_s[-1] else []
    )


TURNS = walk((0.0, 4.5, -0.6), (9.0, 4.5, 11.1))
"""The corner hides this walker from the robot after about 1.6 s."""


def hazards_after(until_s, *walkers, place=lambda _: ROBOT):
    view = make_view()
    vanished = VanishedWalkers(brief(MISSION).team.robots["robot1"], view)
    for now_s in np.arange(0.0, until_s, 0.1).tolist():
        origin = place(now_s)
        discs = [disc for walker in walkers for disc in walker(now_s)]
        ranges_m = cast_rays(origin, 0.0, 360, 8.0, BEND.walls, discs)
        feed(view, Scanned(origin, np.radians(np.arange(360)), ranges_m), now_s, WALLS)
        vanished.follow(Vicinity(FLOOR, origin), BODY, now_s)
    return vanished.add_to(ScanScene(0.0), BODY, now_s).passers_by


@pytest.mark.parametrize("until_s", [2.0, 3.0, 4.0])
def test_a_robot_only_crawls_to_the_corner_while_the_walker_may_come_back(until_s):
    (hazard,) = hazards_after(until_s, TURNS)
    assert hazard.places.tolist() == [[*CORNER]]

    def is_permitted(speed_m_s):
        scene = scene_of(speed_m_s, (3.2, 0.4), scan=ScanScene(0.0, passers_by=[hazard]))
        return permitted(scene, speed_m_s)[0] == speed_m_s

    assert is_permitted(0.15)
    assert not is_permitted(0.8)


def test_the_memory_expires():
    assert not hazards_after(5.5, TURNS)


def test_somebody_who_comes_out_does_not_stand_in_for_the_walker_who_has_gone_in():
    comes_out = walk((1.0, 5.4, 3.6), (4.0, 5.4, -0.3))
    assert hazards_after(3.6, TURNS, comes_out)


def test_nor_does_somebody_who_walks_on_from_there_in_the_same_direction():
    goes_in = walk((0.0, 3.0, 0.7), (1.2, 4.4, 0.9))
    walks_on = walk((1.45, 4.7, 0.95), (3.0, 5.9, 1.1))
    assert hazards_after(3.0, goes_in, walks_on, place=lambda _: (2.0, 0.0))


def test_two_people_who_swap_places_at_the_corner_are_not_one_who_turns_back():
    comes_out = walk((0.0, 4.75, 3.9), (3.5, 4.75, -0.65))
    assert hazards_after(3.4, TURNS, comes_out)


def test_somebody_can_go_behind_the_corner_out_of_a_mover_that_stays_in_sight():
    goes_in = walk((0.0, 3.0, 0.75), (1.0, 4.25, 0.8), (3.0, 4.25, 3.4))
    comes_out = walk((0.0, 4.6, 2.6), (2.5, 4.6, -0.65))
    assert hazards_after(2.4, goes_in, comes_out, place=lambda _: (2.0, 0.0))


@pytest.mark.parametrize("aside_m", [0.3, 0.45])
def test_a_walker_who_vanishes_beside_the_shadow_has_turned_into_it(aside_m):
    dx, dy = aside_m * np.array([0.423, -0.906])
    along_its_edge = walk((0.0, 3.2 + dx, 0.627 + dy), (1.7, 5.2 + dx, 1.56 + dy))
    (hazard,) = hazards_after(2.3, along_its_edge)
    assert hazard.places.tolist() == [[*CORNER]]


def test_a_body_that_vanishes_in_the_open_has_gone_behind_no_corner():
    phantom = walk((0.0, 5.5, -0.6), (1.2, 3.9, -0.6))
    assert not hazards_after(2.0, phantom)


def test_the_memory_ends_when_the_robot_has_seen_round_the_corner():
    def place(at_s):
        return np.interp(at_s, (1.8, 3.2), (ROBOT[0], 4.6)), np.interp(at_s, (3.2, 3.9), (ROBOT[1], 1.4))

    assert hazards_after(2.5, TURNS, place=place)
    assert not hazards_after(4.0, TURNS, place=place)
