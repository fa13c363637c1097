"""The guard sets a robot's speed at a blind corner by its distance, the time since the person left, and the track."""

import math
from types import SimpleNamespace

import numpy as np
import pytest
import shapely

from agents.belief.tracking.track import ParticleTrack
from agents.mission import brief
from agents.robot.perception.ranged_hazards import RangedHazards
from agents.robot.perception.vicinity import Vicinity
from planning.environment import Environment
from planning.paths.corner_paths import list_corners
from tests.agents.robot.perception.estimates import estimate_with
from tests.planning.guard.scenes import BODY, MISSION, permitted, scene_of

BEND = Environment([(-9, -1), (6, -1), (6, 12), (4, 12), (4, 1), (-9, 1)])
HAIRPIN = Environment([(-9, -1), (6, -1), (6, 7), (-9, 7), (-9, 1.2), (3, 1.2), (3, 6), (4, 6), (4, 1), (-9, 1)])
CORNER = (4.0, 1.0)
SPEEDS_M_S = np.arange(0.1, 1.55, 0.1).tolist()
CRAWL = (0.1, 0.4)
CREEP = (0.6, 0.8)
FAST = (1.0, 1.5)


def fastest_m_s(
    places,
    hidden_s,
    *,
    north_m_s=0.0,
    has_scans=True,
    position=(3.3, 0.42),
    floor=BEND,
    is_ranged=False,
    lies=False,
    scanned_s=-math.inf,
):
    """The greatest speed along x that the guard permits, if the track has equal shares at some places.

    The robot has had its last range ``hidden_s`` ago. ``is_ranged`` says that a teammate still ranges the person.
    """
    told = brief(MISSION)
    own = SimpleNamespace(time_s=0.0)
    estimate = estimate_with(own_ranges=(own,), newest_s=hidden_s if is_ranged else 0.0, own_range=lambda: own)
    estimate.is_out_of_sight.return_value = not is_ranged
    estimate.where = lambda _: (SimpleNamespace(shape=shapely.box(4, 1, 6, 7), is_near=lambda *_: True), hidden_s)
    particles = np.repeat(places, 400 // len(places), axis=0)
    track = ParticleTrack(hidden_s, particles, np.tile((0.0, north_m_s), (400, 1)))
    robot = told.team.robots["robot1"]
    finder = RangedHazards(robot, told.team.first_person, told.ranging, estimate, None, track=lambda: track)
    finder._scanned_s = scanned_s
    finder.may_lie = lambda _: lies

    scans = SimpleNamespace(latest=SimpleNamespace(time_s=hidden_s), movers=[])
    near = Vicinity(SimpleNamespace(possible=floor, corners=list_corners(floor)), position)
    hazards = finder.find(near, BODY, hidden_s, scans if has_scans else None).hazards
    return max(one for one in SPEEDS_M_S if not permitted(scene_of(one, position, persons=hazards), one)[2])


def is_within(speed_m_s, limits_m_s):
    return limits_m_s[0] - 1e-9 <= speed_m_s <= limits_m_s[1] + 1e-9


@pytest.mark.parametrize("has_scans", [True, False])
@pytest.mark.parametrize("hidden_s", [0.6, 1.5, 2.4])
def test_a_robot_crawls_at_first_although_its_track_has_the_person_far_away(hidden_s, has_scans):
    assert is_within(fastest_m_s([(5.0, 11.0)], hidden_s, north_m_s=1.3, has_scans=has_scans), CRAWL)


def stops_in_time(speed_m_s, position, behind_m):
    """Whether a robot stands before a person can reach it, who comes from some way behind the corner."""
    stops_at = position[0] + BODY.stopping_m(speed_m_s), position[1]
    stops_s = BODY.unaware_s + speed_m_s / BODY.dynamics.brake_m_s2
    needed_m = MISSION.robot_radius_m + MISSION.agent_radius_m + MISSION.agent_speed_m_s * stops_s
    return math.dist(stops_at, CORNER) + behind_m >= needed_m


@pytest.mark.parametrize("position", [(x, y) for x in (0.5, 1.5, 2.2, 2.8, 3.4) for y in (-0.6, 0.5)])
def test_above_a_crawl_a_robot_at_first_stops_in_time_for_a_person_right_behind_the_corner(position):
    speed_m_s = fastest_m_s([(5.0, 11.0)], 1.0, north_m_s=1.3, position=position)
    assert is_within(speed_m_s, CRAWL) or stops_in_time(speed_m_s, position, 0.0)


@pytest.mark.parametrize("position", [(2.8, 0.5), (3.3, 0.42), (3.6, 0.6)])
@pytest.mark.parametrize("nearest", [(4.2, 1.2), (4.3, 1.6), (5.0, 2.5)])
def test_above_a_crawl_a_robot_later_stops_in_time_for_the_nearest_quarter_of_its_track(position, nearest):
    speed_m_s = fastest_m_s([nearest, *[(5.0, 9.0)] * 3], 5.0, north_m_s=1.3, position=position)
    assert is_within(speed_m_s, CRAWL) or stops_in_time(speed_m_s, position, math.dist(nearest, CORNER))


def test_a_robot_may_be_faster_the_wider_it_passes():
    close_m_s, wide_m_s = (fastest_m_s([(5.0, 2.0)], 1.0, position=(3.0, y)) for y in (0.5, -0.7))
    assert is_within(close_m_s, CRAWL)
    assert wide_m_s > CRAWL[1]


@pytest.mark.parametrize(
    ("places", "north_m_s", "hidden_s", "has_scans", "limits_m_s"),
    [
        pytest.param([(5.0, 2.5)], 0.0, 5.0, True, CRAWL, id="they linger within its reach"),
        pytest.param([(5.0, 4.0)], 1.3, 5.0, True, FAST, id="they walk on"),
        pytest.param([(5.0, 6.0)], 0.0, 5.0, True, FAST, id="they stand beyond its reach"),
        pytest.param([(5.0, 4.0)], 0.0, 5.0, False, CRAWL, id="they stand there, and it has no scanner"),
        pytest.param([(5.0, 4.0)], 1.3, 5.0, False, CREEP, id="they walk on, and it has no scanner"),
        pytest.param([(5.0, 4.0)], 0.0, 25.0, True, CREEP, id="they stood, and are lost for long"),
        pytest.param([(5.0, 4.0)], 1.3, 25.0, True, CREEP, id="they walked, and are lost for long"),
    ],
)
def test_later_the_track_decides(places, north_m_s, hidden_s, has_scans, limits_m_s):
    assert is_within(fastest_m_s(places, hidden_s, north_m_s=north_m_s, has_scans=has_scans), limits_m_s)


def test_a_person_just_behind_a_wall_is_far_if_the_walk_round_it_is_long():
    assert is_within(fastest_m_s([(2.8, 1.5)], 15.0, floor=HAIRPIN), FAST)


@pytest.mark.parametrize(("hidden_s", "limits_m_s"), [(1.5, CRAWL), (5.0, FAST)])
def test_the_ranges_of_a_teammate_do_not_prolong_the_crawl(hidden_s, limits_m_s):
    assert is_within(fastest_m_s([(5.0, 6.0)], hidden_s, is_ranged=True), limits_m_s)


@pytest.mark.parametrize("has_scans", [True, False])
@pytest.mark.parametrize("position", [(1.4, 0.42), (3.3, 0.42)])
def test_a_robot_crawls_from_afar_at_a_corner_behind_which_the_person_may_lie(position, has_scans):
    assert is_within(fastest_m_s([(5.0, 2.5)], 6.0, has_scans=has_scans, position=position, lies=True), CRAWL)


def test_the_wait_begins_at_the_last_scan_of_the_person_if_that_is_later_than_the_last_range():
    assert is_within(fastest_m_s([(5.0, 6.0)], 3.0), FAST)
    assert is_within(fastest_m_s([(5.0, 6.0)], 3.0, scanned_s=0.9), CRAWL)


def test_right_at_the_corner_a_robot_crawls_until_nearly_all_of_the_track_is_beyond_its_reach():
    assert is_within(fastest_m_s([(5.0, 2.5), *[(5.0, 9.0)] * 3], 5.0, position=(3.7, 0.7)), CRAWL)
    assert is_within(fastest_m_s([(5.0, 9.0)], 5.0, position=(3.7, 0.7)), CREEP)
