"""What one robot makes of its scans: nobody is lost beside a teammate or the person, in a gap, or at a gate."""

import math
from dataclasses import replace
from types import SimpleNamespace
from unittest.mock import Mock

import numpy as np
import pytest

from agents.belief.locating.announced_place import AnnouncedPlace
from agents.core.scanned import Scanned
from agents.mission import brief
from agents.robot.perception.body import SteeredBody
from agents.robot.perception.command_log import CommandLog
from agents.robot.perception.passers_by import TeamBodies
from agents.robot.perception.scanned_person import ScannedPerson
from agents.robot.perception.vicinity import Vicinity
from planning.environment import Environment
from planning.environment.ray_cast import cast_rays
from planning.paths.corner_paths import list_corners
from planning.plane import PITCH_M
from planning.segments import NO_CAPSULES
from planning.space import Space
from tests.agents.robot.perception.views import ALONE, feed, make_view
from tests.missions import hazard_finder
from tests.planning.guard.scenes import BODY, MISSION, permitted, scene_of
from tests.small_building import HOUSE

ROOM = Environment([(-4, -4), (4, -4), (4, 4), (-4, 4)])
WALLS = np.column_stack([ROOM.walls.reshape(-1, 4), np.zeros(4)])


@pytest.fixture
def view():
    return make_view(Space.of(HOUSE))


def show(view, now_s, discs, team=ALONE, gap_rad=0.0):
    """A scan from the origin, which leaves out a sector around the x axis."""
    ranges_m = cast_rays((0.0, 0.0), -math.pi, 360, 8.0, ROOM.walls, discs)
    angles_rad = np.radians(np.arange(-180, 180))
    rays = np.abs(angles_rad) >= 0.5 * gap_rad
    scan = Scanned((0.0, 0.0), angles_rad[rays], ranges_m[rays])
    mapped = np.abs(scan.hits).max(axis=1) > 3.9
    view.see(scan, now_s, mapped=mapped, known=np.zeros_like(mapped), walls=WALLS, team=team)


@pytest.mark.parametrize("beside_m", [0.4, 0.6])
def test_somebody_beside_a_teammate_is_a_passer_by_and_the_teammate_is_none(view, beside_m):
    team = TeamBodies(np.array([(2.0, 0.0, 2.0, 0.0, 0.85)]), np.array([0.17]))
    for step in range(12):
        show(view, 0.2 * step, [(2.0, 0.0, 0.17), (2.3 - 0.05 * step, beside_m, 0.2)], team)
        (mover,) = view.passers_by((), 0.2 * step)
        assert mover.hits[:, 1].min() > 0.17


@pytest.mark.parametrize(("other", "is_found"), [((2.0, 3.0), True), ((2.0, 0.41), False)])
def test_two_who_walk_side_by_side_are_not_taken_for_the_person(view, other, is_found):
    show(view, 0.0, [(2.0, 0.0, 0.2), (*other, 0.2)])
    finder = hazard_finder(MISSION, Mock(AnnouncedPlace, latest=((2.0, 0.0), 0.0), receding=lambda *_: None))
    near = Vicinity(SimpleNamespace(possible=ROOM, corners=list_corners(ROOM)), (0.0, 0.0))
    assert view.movers and (finder.find(near, BODY, 0.0, view).body is not None) == is_found


def test_a_thin_thing_in_the_gap_of_a_sweep_is_remembered_until_rays_pass_it(view):
    counts = []
    for step, gap_rad in enumerate((0.0, 0.0, 0.3, 0.3)):
        show(view, 0.2 * step, [(0.7, 0.0, 0.03)], gap_rad=gap_rad)
        counts.append(len(view.read(WALLS, BODY).hits))
    show(view, 0.8, [])
    assert min(counts) > 0 == len(view.read(WALLS, BODY).hits)


def test_hits_and_passers_by_follow_a_robot_across_a_gate(view):
    for step in range(4):
        show(view, 0.2 * step, [(1.0, 0.2 * step, 0.2)])
    (mover,) = view.passers_by((), 0.6)
    hits = view.read(WALLS, BODY).hits
    x, y = mover.centre
    velocity = mover.velocity
    view.follow_into((PITCH_M, 0.0))
    assert len(hits) and view.read(WALLS, BODY).hits == pytest.approx(hits + PITCH_M * np.array([1, 0, 1, 0, 0]))
    assert (*mover.centre, *mover.velocity) == pytest.approx((x + PITCH_M, y, *velocity))


@pytest.mark.parametrize(("top_m_s", "brake_m_s2"), [(1.5, 3.0), (2.0, 1.0), (1.5, 0.7)])
def test_a_robot_is_slowed_while_it_can_still_stop_for_a_passer_by_however_slowly_it_brakes(view, top_m_s, brake_m_s2):
    body = replace(BODY, late_s=0.3, dynamics=BODY.dynamics._replace(top_m_s=top_m_s, brake_m_s2=brake_m_s2))
    stands_s = body.late_s + top_m_s / brake_m_s2
    needed_m = top_m_s * (body.late_s + 0.5 * top_m_s / brake_m_s2) + 1.5 * stands_s + body.radius_m + 0.2
    hall = Environment([(-9, -9), (12, -9), (12, 9), (-9, 9)])
    angles_rad = np.radians(np.arange(-180, 180))
    for step in range(60):
        now_s = 0.1 * step
        apart_m = 10.0 - 0.15 * step
        reading = view.read(NO_CAPSULES, body)
        scan = Scanned(
            (0.0, 0.0), angles_rad, cast_rays((0.0, 0.0), -math.pi, 360, 20.0, hall.walls, [(apart_m, 0, 0.2)])
        )
        mapped = np.abs(scan.hits[:, 1]) > 0.3
        view.see(scan, now_s, mapped=mapped, known=np.zeros_like(mapped), walls=NO_CAPSULES, team=ALONE)
        if permitted(scene_of(top_m_s, body=body, scan=view.scene(reading, (), now_s)), top_m_s)[2] == "scan":
            break
    assert needed_m < apart_m < needed_m + 2.0


@pytest.mark.parametrize(("aside_m", "retreats"), [(0.0, True), (0.55, False)])
def test_a_robot_retreats_from_a_person_who_walks_at_it_and_stands_for_one_who_overtakes_it(view, aside_m, retreats):
    for step in range(6):
        show(view, 0.2 * step, [(1.75 - 0.2 * step, aside_m, 0.2)])
    (mover,) = view.movers
    person = replace(brief(MISSION).team.first_person, speed_m_s=1.3)
    seen, _ = ScannedPerson(person, None, has_tag=False).hazards_of(mover, view, (0.0, 0.0), 1.0)
    assert (permitted(scene_of(-0.6, persons=[seen]), -0.6)[0] == -0.6) == retreats


@pytest.mark.parametrize(
    ("discs", "may_carry_body"),
    [
        pytest.param([(0.8, -0.1, 0.07), (0.8, 0.1, 0.07)], True, id="two legs"),
        pytest.param([(0.8, 0.0, 0.05)], True, id="one leg hides the other"),
        pytest.param([(0.8, 0.0, 0.02)], False, id="the leg of a chair"),
        pytest.param([(1.2, 0.0, 0.45)], False, id="a barrel"),
    ],
)
def test_only_an_echo_of_the_size_of_legs_gets_room_for_a_body(view, discs, may_carry_body):
    show(view, 0.0, discs)
    assert (view.read(WALLS, BODY).hits[:, 4].max() > BODY.radius_m + 0.15) == may_carry_body


@pytest.mark.parametrize("mounted_m", [0.0, 0.12])
@pytest.mark.parametrize(
    ("noise_m", "told_m_s", "age_s", "step_m", "counts"),
    [
        pytest.param(0.02, 0.0, 0.1, 0.08, False, id="noise"),
        pytest.param(0.02, 1.0, 0.1, 0.12, True, id="driven"),
        pytest.param(0.02, 0.0, 0.1, 0.15, False, id="jump"),
        pytest.param(0.02, 0.0, 0.1, 0.3, True, id="pushed"),
        pytest.param(0.02, 0.0, 1.0, 0.08, True, id="old scan"),
        pytest.param(0.0, 0.0, 0.1, 0.08, True, id="smooth odometry"),
    ],
)
def test_a_step_since_the_scan_counts_unless_it_is_noise(noise_m, told_m_s, age_s, step_m, counts, mounted_m):
    view = make_view(scanner=True, pose_error_m=0.3, pose_noise_m=noise_m)
    log = CommandLog(BODY)
    rays_rad = np.radians(np.arange(-180, 180))
    scan = Scanned((mounted_m, 0.0), rays_rad, np.full(360, 3.0), bearings_rad=rays_rad, centre_at=(-mounted_m, 0.0))
    feed(view, scan, 0.0)
    log.tell(told_m_s, 0.0, 1.0, -0.9)
    assert view.correct((step_m, 0.0), 0.0, log, age_s) == pytest.approx((0.0 if counts else -step_m, 0.0))


def test_dead_reckoning_gives_the_chord_of_a_steady_curve():
    (log := CommandLog(BODY)).tell(0.5, 1.0, 1.2, 0.0)
    chord = 0.5 * complex(math.sin(2.0) - math.sin(1.5), math.cos(1.5) - math.cos(2.0))
    assert log.reckon(2.0, 0.7, 1.2) == pytest.approx(chord, abs=1e-3)


def test_a_command_log_forgets_old_motion_although_nothing_is_predicted():
    log = CommandLog(BODY)
    for period in range(600):
        log.tell(0.5, 0.0, 0.2, 0.1 * period)

    assert log.undelayed(59.0, 60.0)[0] == pytest.approx(0.5)
    assert log.undelayed(0.0, 50.0)[0] == 0.0


def test_a_scan_is_read_anew_for_another_body_and_only_then():
    told = brief(MISSION)
    robot = told.team.robots["robot1"]
    late = SteeredBody.of(robot, told.team.door_radii, told.rates, robot.wheel_limits, lasts_periods=5.0)
    scan = Scanned((0.0, 0.0), np.linspace(0.0, math.tau, 360, endpoint=False), np.full(360, 2.0), reach_m=4.0)
    used, fresh = make_view(), make_view()
    feed(used, scan, 1.0)
    feed(fresh, scan, 1.0)

    before = used.read(NO_CAPSULES, BODY)
    assert used.read(NO_CAPSULES, replace(BODY)) is before
    reading, expected = used.read(NO_CAPSULES, late), fresh.read(NO_CAPSULES, late)
    assert reading.sighted_m_s == expected.sighted_m_s < before.sighted_m_s
    assert len(reading.hits) == len(expected.hits) > len(before.hits)
