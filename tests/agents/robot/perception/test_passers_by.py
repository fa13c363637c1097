"""The simulated scanner drives through a room whose furniture no map has, among people who walk."""

import math
from collections import deque
from types import SimpleNamespace

import numpy as np
import pytest
import shapely

from agents.robot.perception import passers_by
from agents.robot.perception.passers_by import Mover, TeamBodies
from agents.simulated.bodies.localisation import Localisation
from agents.simulated.bodies.scanner import RAYS, REACH_M, SimulatedScanner
from planning.environment import Environment
from planning.environment.ray_cast import cast_rays
from planning.segments import NO_CAPSULES
from tests.agents.robot.perception.views import feed, make_view

OUTER = [(-3, -3), (12, -3), (12, 3), (-3, 3)]
THINGS = [shapely.box(2, 0.6, 5, 1.2), shapely.box(6, -1.0, 6.4, -0.6), shapely.box(3, -2, 3.05, -1.95)]
ROOM = Environment(OUTER, [one.exterior.coords[:-1] for one in THINGS])
PLAN = np.column_stack([Environment(OUTER).walls.reshape(-1, 4), np.zeros(4)])


def follow(walker, seed=0, *, speed_m_s=1.0, until_s=6.0, team=NO_CAPSULES):
    """The time of each scan, and the movers after it. The robot drives along x."""

    def cast(origin, first_rad, now_s):
        return cast_rays(origin, first_rad, RAYS, REACH_M, ROOM.walls, [(*walker(now_s), 0.2)] if walker else ())

    scanner = SimulatedScanner(ROOM, str(seed), cast)
    watch = make_view(pose_error_m=0.06)
    noise = Localisation(str(seed), noise_m=0.02, jump_m=0.0, bound_m=0.06)
    for now_s in np.arange(0.0, until_s, 0.1).tolist():
        place = speed_m_s * now_s, 0.0
        if (scan := scanner.scan(place, lambda at=place, at_s=now_s: noise.pose(at, at_s), now_s)) is not None:
            feed(watch, scan, now_s, PLAN, TeamBodies(team, np.full(len(team), 0.2)))
            yield now_s, watch.movers


@pytest.mark.parametrize("seed", range(5))
def test_furniture_does_not_walk(seed):
    assert not any(one.has_walked for _, movers in follow(None, seed, speed_m_s=1.5) for one in movers)
    assert not [*follow(None, seed, speed_m_s=0.0)][-1][1], "a thing that has stayed is no mover"


@pytest.mark.parametrize("speed_m_s", [0.3, 1.0, 1.5])
@pytest.mark.parametrize("course_deg", [0, 90, 180, 250])
def test_a_walker_is_followed_in_every_scan_with_their_velocity(speed_m_s, course_deg):
    velocity = speed_m_s * np.array([math.cos(math.radians(course_deg)), math.sin(math.radians(course_deg))])

    def walker(time_s):
        return (-0.5, -1.5) + (time_s - 0.9) * velocity

    for now_s, movers in follow(walker, speed_m_s=0.0, until_s=1.7):
        (mover,) = (one for one in movers if math.dist(one.centre, walker(now_s - 0.05)) < 0.3)
        assert mover.is_new or not mover.stands
    assert mover.velocity == pytest.approx(velocity, abs=0.3)


def test_somebody_who_stops_is_remembered_and_a_teammate_is_nobody():
    def walker(time_s):
        return 1.0, min(time_s - 2.5, -1.0)

    (mover,) = [*follow(walker, speed_m_s=0.0)][-1][1]
    assert mover.stands and mover.has_walked and mover.velocity == (0.0, 0.0)
    lane = np.array([(1.0, -2.5, 1.0, -1.0, 0.4)])
    assert not any(one.has_walked for _, movers in follow(walker, speed_m_s=0.0, team=lane) for one in movers)


def test_somebody_who_has_only_just_set_off_is_not_forgotten_at_the_place_of_a_hidden_teammate():
    """The scanner shows one body there, and takes it for the teammate. Hostile scene 1073 has that on a landing."""

    def walker(time_s):
        return 1.0, 1.5 - 0.7 * max(time_s - 2.0, 0.0)

    hidden = np.array([(1.0, 0.6, 1.0, 0.6, 0.4)])
    followed = {round(now_s, 1): len(movers) for now_s, movers in follow(walker, speed_m_s=0.0, team=hidden)}
    assert {count for now_s, count in followed.items() if 2.4 <= now_s <= 3.5} == {1}, followed


def test_a_walker_who_has_brushed_mapped_furniture_leaves_no_track_on_it():
    shelf = np.column_stack([np.linspace(1.0, 3.0, 60), np.ones(60)])
    each = np.ones(60, np.bool_)
    walker = Mover(shelf[:3] - (0.0, 0.1), (0.0, 0.9), (1.0, 0.9), 0.0, 1.0, deque([(1.0, (1.0, 0.9))]), True)
    movers = [walker]
    nobody = TeamBodies(NO_CAPSULES, np.zeros(0))
    for time_s in np.arange(1.1, 1.8, 0.1):
        cells = SimpleNamespace(was_empty=~each, is_fixed=each, hit_s=time_s * each)
        movers = passers_by.follow(movers, (0.0, 0.0), shelf, cells, each, nobody, time_s)
    assert not movers
