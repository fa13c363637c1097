"""What the guard permits when rays fail, hit the robot itself or come late, and when the localiser jumps."""

import math

import numpy as np
import pytest

from agents.core.scanned import Scanned
from planning.environment import Environment
from planning.environment.ray_cast import cast_rays
from planning.guard.limits import UNSEEN_M_S
from planning.segments import NO_CAPSULES
from tests.agents.robot.perception.views import feed, make_view
from tests.planning.guard.scenes import BODY, permitted, scene_of

ROOM, HALL, CORRIDOR = (Environment([(-4, -y), (x, -y), (x, y), (-4, y)]) for x, y in ((4, 4), (40, 40), (40, 1)))
BEARINGS_RAD = np.radians(np.arange(-180.0, 180.0))


def scan_of(floor=ROOM, heading_rad=0.0, front_deg=0, reads_m=math.nan, discs=(), **more):
    ranges_m = cast_rays((0.0, 0.0), heading_rad - math.pi, 360, 8.0, floor.walls, discs)
    ranges_m[180 - front_deg // 2 : 180 + front_deg // 2] = reads_m
    return Scanned((0.0, 0.0), BEARINGS_RAD + heading_rad, ranges_m, bearings_rad=BEARINGS_RAD, **more)


def watch(scans, floor=ROOM, **traits):
    view = make_view(**traits)
    walls = np.column_stack([floor.walls.reshape(-1, 4), np.zeros(4)])
    for step, scan in enumerate(scans, 1 - len(scans)):
        feed(view, scan, 0.2 * step, walls)
    return view


def fastest_m_s(view):
    """The greatest of four speeds that a robot may keep along the x axis."""
    seen = view.scene(view.read(NO_CAPSULES, BODY), (), 0.0)
    return next((one for one in (1.5, 0.6, UNSEEN_M_S) if permitted(scene_of(one, scan=seen), one)[0] == one), 0.0)


@pytest.mark.parametrize(
    ("floor", "front_deg", "reads_m", "hides_failures", "expected_m_s"),
    [
        pytest.param(ROOM, 60, math.nan, False, UNSEEN_M_S, id="failed"),
        pytest.param(HALL, 60, math.nan, False, UNSEEN_M_S, id="failed in a hall"),
        pytest.param(ROOM, 60, math.inf, True, UNSEEN_M_S, id="no echo where one is due"),
        pytest.param(HALL, 60, math.inf, True, 1.5, id="the plan explains it"),
        pytest.param(ROOM, 60, math.inf, False, 1.5, id="the driver vouches for it"),
        pytest.param(HALL, 360, math.inf, True, UNSEEN_M_S, id="covered"),
        pytest.param(CORRIDOR, 50, math.inf, True, UNSEEN_M_S, id="too wide for grazing"),
        pytest.param(CORRIDOR, 24, math.inf, True, 1.5, id="grazing"),
        pytest.param(ROOM, 4, math.nan, False, 1.5, id="narrower than a leg"),
    ],
)
def test_a_robot_crawls_over_floor_that_no_ray_shows(floor, front_deg, reads_m, hides_failures, expected_m_s):
    scan = scan_of(floor, 0.0, front_deg, reads_m, hides_failures=hides_failures)
    assert fastest_m_s(watch([scan_of(floor), *[scan] * 3], floor)) == expected_m_s


def test_a_scanner_that_has_never_had_an_echo_proves_nothing():
    assert fastest_m_s(watch([scan_of(HALL, 0.0, 360, math.inf)], HALL, has_driver=True)) == UNSEEN_M_S


def test_a_sector_that_stays_blank_through_a_turn_is_dead_until_it_echoes():
    turn = [scan_of(ROOM, min(one, 0.0), 60, math.inf) for one in np.arange(-3.0, 1.0, 0.25)]
    assert fastest_m_s(watch(turn)) == 0.0
    assert fastest_m_s(watch([*turn, scan_of()])) == 1.5


def test_rays_on_the_own_body_are_learned_only_in_a_turn_and_a_near_thing_never():
    turn_rad = np.linspace(-2.0, 0.0, 20)
    assert fastest_m_s(watch([scan_of(ROOM, one, 4, 0.15) for one in turn_rad])) == 1.5
    assert fastest_m_s(watch([scan_of(ROOM, 0.0, 4, 0.15).carried((0.1 * x, 0.0, 0.0)) for x in range(-9, 1)])) == 0.0
    assert fastest_m_s(watch([scan_of(ROOM, one, discs=[(0.27, 0.0, 0.05)]) for one in turn_rad])) == 0.0


def test_a_wall_at_which_the_robot_turns_is_not_its_own_body():
    floor = Environment([(-4, -4), (0.25, -4), (0.25, 4), (-4, 4)])
    assert not watch([scan_of(floor, one) for one in np.linspace(-3.0, 0.0, 30)], floor).rays.is_own.any()


@pytest.mark.parametrize(
    ("floor", "middle_deg", "width_deg", "scans", "expected_m_s"),
    [
        pytest.param(HALL, 70, 40, 18, UNSEEN_M_S, id="beside the path"),
        pytest.param(ROOM, 70, 40, 18, 1.5, id="in a closed room that was empty"),
        pytest.param(HALL, 70, 40, 1, 1.5, id="over floor that has just been seen empty"),
        pytest.param(HALL, 70, 24, 18, UNSEEN_M_S, id="a narrower one that lasts"),
        pytest.param(HALL, 70, 24, 3, 1.5, id="briefly, as on a dark surface"),
        pytest.param(HALL, 70, 4, 18, 1.5, id="too narrow"),
        pytest.param(HALL, 180, 40, 18, 1.5, id="behind"),
    ],
)
def test_a_robot_crawls_where_a_walker_may_step_out_of_failed_rays(floor, middle_deg, width_deg, scans, expected_m_s):
    heading_rad = math.radians(middle_deg)
    failed = scan_of(floor, heading_rad, width_deg)
    assert fastest_m_s(watch([scan_of(floor, heading_rad), *[failed] * scans], floor)) == expected_m_s


def test_a_robot_crawls_at_once_if_a_wide_sector_fails_over_a_hiding_place():
    cupboard = [(1.2, 1.2, 0.35)]
    heading_rad = math.radians(50)
    seen = [scan_of(ROOM, heading_rad, discs=cupboard)] * 8
    assert fastest_m_s(watch(seen)) == 1.5
    assert fastest_m_s(watch([*seen, scan_of(ROOM, heading_rad, 40, discs=cupboard)])) < 1.5


def test_a_walker_is_kept_until_the_rays_that_hide_them_are_suspect():
    walk = [scan_of(front_deg=90 * (step > 4), discs=[(3.8 - 0.2 * step, 0.0, 0.2)]) for step in range(10)]
    (mover,) = watch(walk).movers
    assert mover.has_walked


def test_an_echo_is_due_from_a_wall_beyond_the_longest_echo_so_far():
    floor = Environment([(-1, -2), (5, -2), (5, 2), (-1, 2)])
    scan = scan_of(floor, 0.0, 90, math.inf, hides_failures=True)
    assert fastest_m_s(watch([scan], floor, has_driver=True)) == UNSEEN_M_S


def test_an_old_scan_counts_as_old():
    assert [fastest_m_s(watch([scan_of(age_s=one)])) for one in (None, 0.3, 0.7, 1.0)] == [1.5, 1.5, UNSEEN_M_S, 0.0]
    view = watch([scan_of(discs=[(3.0, 0.0, 0.2)], age_s=0.55)])
    (hazard,) = view.scene(view.read(NO_CAPSULES, BODY), (), 0.1).passers_by
    assert hazard.age_s == pytest.approx(0.65)


def test_a_brisk_walker_is_followed_at_two_scans_a_second():
    view = make_view()
    for step in range(5):
        feed(view, scan_of(discs=[(2.0, 0.72 * step - 1.5, 0.2)]), 0.5 * step)
    assert any(one.has_walked and one.velocity == pytest.approx((0.0, 1.44), abs=0.2) for one in view.movers)


def test_furniture_stays_furniture_when_the_localiser_jumps():
    scan = scan_of(discs=[(2.0, 1.0, 0.1), (-1.0, 2.0, 0.2), (1.0, -2.0, 0.1)])
    assert not watch([*[scan] * 6, *[scan.carried((0.35, 0.2, 0.0))] * 2]).movers


@pytest.mark.parametrize("floor", [ROOM, HALL], ids=["before walls", "before nothing"])
def test_two_legs_are_one_walker(floor):
    def legs(step):
        swing_m = 0.3 * math.sin(step)
        return [(2.0 + side * 0.1, 0.24 * step - 1.5 + side * swing_m, 0.06) for side in (-1, 1)]

    for steps in range(5, 12):
        (mover,) = watch([scan_of(floor, discs=legs(one), hides_failures=True) for one in range(steps)], floor).movers
        assert mover.has_walked and mover.is_one_person(0.2) and mover.velocity == pytest.approx((0.0, 1.2), abs=0.3)


@pytest.mark.parametrize(("field_deg", "expected_m_s"), [(88, 0.0), (160, 0.0), (182, 1.5), (270, 1.5)])
def test_a_robot_drives_only_if_its_scanner_sees_its_whole_front(field_deg, expected_m_s):
    whole = scan_of()
    rays = slice(180 - field_deg // 2, 180 + field_deg // 2)
    scan = Scanned(whole.origin, whole.angles_rad[rays], whole.ranges_m[rays])
    assert fastest_m_s(watch([scan], has_driver=True)) == expected_m_s


@pytest.mark.parametrize(("discs", "expected_m_s"), [((), 1.5), ([(0.4, 0.0, 0.15)], 0.0)])
def test_a_narrow_scanner_on_which_nobody_relies_stops_a_robot_only_for_what_it_sees(discs, expected_m_s):
    whole = scan_of(discs=discs)
    scan = Scanned(whole.origin, whole.angles_rad[120:240], whole.ranges_m[120:240])
    assert fastest_m_s(watch([scan], needs_scans=False, has_driver=True)) == expected_m_s


def test_a_robot_does_not_drive_where_its_scanner_does_not_look():
    backwards = scan_of(heading_rad=math.pi)
    scan = Scanned(backwards.origin, backwards.angles_rad[45:315], backwards.ranges_m[45:315])
    assert fastest_m_s(watch([scan], has_driver=True)) == 0.0


def test_the_reach_that_a_scanner_tells_limits_the_speed():
    assert [fastest_m_s(watch([scan_of(reach_m=reach_m)])) for reach_m in (8.0, 2.5)] == [1.5, 0.6]


@pytest.mark.parametrize("least_m", [0.9, None])
def test_whoever_walks_into_the_least_range_stops_the_robot_until_echoes_come_from_behind(least_m):
    scans = [scan_of(hides_failures=True, least_m=least_m)] * 3
    for x in (2.2, 1.95, 1.7, 1.45, 1.2, *[0.7] * 80):
        scans.append(scan := scan_of(discs=[(x, 0.0, 0.2)], hides_failures=True, least_m=least_m))
        scan.ranges_m[scan.ranges_m < 0.9] = math.inf
    assert fastest_m_s(watch(scans)) == 0.0
    assert fastest_m_s(watch(scans + scans[:3])) == 1.5


@pytest.mark.parametrize(("behind_m", "is_hidden"), [(0.0, False), (0.25, True)])
def test_a_least_range_reaches_beyond_the_body_if_the_scanner_sits_in_front(behind_m, is_hidden):
    scan = scan_of(front_deg=60, reads_m=math.inf, hides_failures=True, least_m=0.4, centre_at=(-behind_m, 0.0))
    assert bool(len(watch([scan], radius_m=0.334).near_zone.walkers)) == is_hidden
