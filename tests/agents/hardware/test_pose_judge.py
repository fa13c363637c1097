"""The pose that a TurtleBot's peer believes, beside where the example robot truly is."""

import cmath
import math

import numpy as np
import pytest
import shapely

from agents.core.scanned import Scanned
from agents.driver import Pose
from agents.hardware.checked_driver import CheckedDriver
from agents.hardware.pose_judge import PoseJudge
from agents.mission import brief
from agents.ros2 import laser
from planning.environment.ray_cast import cast_rays
from planning.mapping.expectation import Expectation
from planning.mapping.scan_grid import ScanGrid
from tests.agents.hardware.wrong_walls import DRIVES, MAPS, drive, floor_of
from tests.agents.ros2.virtual_turtlebot import VirtualTurtleBot, virtual_time
from tests.further import further
from tests.missions import make_mission

ROOM = floor_of(shapely.box(0, 0, 5, 4) - shapely.box(3.5, 3, 5, 4))
BARE = floor_of(shapely.box(0, 0, 40, 2))
DOORS = [shapely.box(x, 1.9, x + 0.9, 2.3) | shapely.box(x - 1, 2.15, x + 2, 5) for x in range(6, 36, 4)]
OFFICES = floor_of(shapely.union_all([BARE.polygon, *DOORS]))


@pytest.fixture(autouse=True)
def _virtual_time():
    with virtual_time():
        yield


class Peer:
    """Drives a TurtleBot on the true floor. ``amcl`` changes its localiser, which is otherwise 0.15 m off."""

    def __init__(self, plan, start, true_floor=None, allowed_m=0.3, **amcl):
        def build():
            self.driver = VirtualTurtleBot("robot1", true_floor or plan)
            begin = self.driver.begin
            self.driver.begin = lambda x, y: (begin(x, y), vars(self.driver.robot.amcl).update(amcl))
            return self.driver

        mission = make_mission((0.5, 0.5), (1.0, 0.5), [start], pose_error_m=allowed_m, scanner=True)
        self.body = CheckedDriver(brief(mission), "robot1", build, plan)
        self.now_s = 0.0
        self.said = ""
        self.scans = []
        self.body.live_virtually()
        self.worst_m = 0.0
        """The greatest true error while the robot did not count as lost."""
        self.run(1.0)

    @property
    def robot(self):
        return self.driver.robot

    def run(self, for_s, speed_m_s=0.0, turning_rad_s=0.0):
        """Returns how far the robot has got."""
        way = []
        for _ in range(round(for_s / 0.1)):
            self.now_s += 0.1
            self.body.advance(self.now_s)
            self.body.turn_wheels(speed_m_s, turning_rad_s, 0.15)
            self.said += " ".join(map(str, self.body.mishaps()))
            self.scans += filter(None, [self.body.scan()])
            way.append(self.robot.base.at)
            if not self.body.lost:
                self.worst_m = max(self.worst_m, abs(complex(*self.body.place) - way[-1]))
        return np.abs(np.diff(way)).sum()


@pytest.mark.parametrize(("off", "off_rad"), [(0.1, 0.0), (0.3 - 0.3j, 0.3)])
def test_a_robot_that_is_nearly_right_drives_although_amcl_says_more_than_a_metre(off, off_rad):
    peer = Peer(ROOM, (1.5, 1.5), off=off, off_rad=off_rad)
    assert peer.driver._locator.pose(peer.now_s).error_m > 1.2
    assert peer.run(8.0, 0.2, 0.2) > 1.4
    assert peer.worst_m < 0.06
    assert not peer.said


@pytest.mark.parametrize("direction_rad", [0.0, 1.5, 3.0, 4.0])
def test_a_robot_that_is_a_metre_off_never_drives_although_amcl_is_sure(direction_rad):
    peer = Peer(ROOM, (2.0, 2.0), off=cmath.rect(1.0, direction_rad), sigma_m=0.03)
    assert peer.run(3.0, 0.2) == 0.0
    assert "its scans fit the map 1.0 m from its pose; give its localiser the robot's pose" in peer.said


@pytest.mark.parametrize(("by", "for_s"), [(1j, 0.0), (-1.0, 0.0), (1.0, 1.0), (7 + 2.5j, 0.0)])
def test_a_robot_that_is_carried_away_stops_within_two_seconds_until_it_gets_its_pose(by, for_s):
    peer = Peer(OFFICES, (7.2, 0.6))
    peer.run(1.0, 0.1)
    for _ in range(steps := max(round(for_s / 0.1), 1)):
        peer.robot.base.carry(by / steps)
        peer.run(0.1, 0.1)
    peer.run(1.9 - for_s, 0.1)
    assert peer.run(2.0, 0.1) == 0.0
    assert peer.body.lost
    peer.robot.base.carried = 0j
    peer.robot.amcl.estimate(0.5)
    peer.run(3.0)
    assert peer.run(1.0, 0.1) > 0.05
    assert abs(complex(*peer.body.place) - peer.robot.base.at) < 0.2


@pytest.mark.long
@pytest.mark.parametrize("deep_m", [*further(0.4), 0.6])
@pytest.mark.parametrize("start", [(6.0, 1.5), (1.5, 1.5)], ids=["beside them", "driving up to them"])
def test_a_row_of_cabinets_is_not_taken_for_the_wall(deep_m, start):
    hall = shapely.box(0, 0, 12, 10)
    peer = Peer(floor_of(hall), start, floor_of(hall - shapely.box(3, 0, 12, deep_m)), allowed_m=0.5, off=0.05)
    assert peer.run(5.0 if start[0] > 3.0 else 22.0, 0.2) > 0.9
    assert not peer.body.lost
    assert peer.worst_m < (0.5 * deep_m + 0.1 if start[0] > 3.0 else 0.15)


def test_a_new_pose_counts_although_it_is_near_the_wrong_one():
    peer = Peer(BARE, (20.0, 1.0), off=0.6)
    peer.robot.amcl.off = 0j
    peer.robot.amcl.estimate(0.5)
    peer.run(2.0)
    assert abs(complex(*peer.body.place) - peer.robot.base.at) < 0.1


@pytest.mark.parametrize("jump_m", [0.45, 1.0])
def test_a_jump_of_the_localiser_does_not_move_a_pose_that_a_corner_has_proven(jump_m):
    peer = Peer(BARE, (2.5, 1.0), allowed_m=0.5)
    peer.run(10.0, 0.2)
    peer.robot.amcl.off += jump_m
    peer.robot.amcl.estimate(0.5)
    peer.run(1.0)
    assert peer.worst_m < 0.1


def test_an_unsure_localiser_is_a_sign_of_trouble_even_if_the_scans_fit():
    peer = Peer(ROOM, (1.5, 1.5), sigma_m=2.0)
    assert peer.run(2.0, 0.2) == 0.0
    assert "its localiser is unsure by 6.0 m" in peer.said


@pytest.mark.long
@pytest.mark.parametrize("plan", [*further(BARE), OFFICES], ids=["bare", "doors that are shut"])
def test_along_a_bare_corridor_the_bound_grows_with_the_distance_driven(plan):
    peer = Peer(plan, (1.0, 1.0), BARE, DRIVING_M=0.01, TURNING_M=0.01)
    peer.run(60.0, 0.2)
    assert peer.body.lost
    assert "its scanner sees only walls that run one way" in peer.said
    assert peer.robot.base.at.real == pytest.approx(3.5 + (0.3 - 0.07) / 0.03, abs=0.6), "the end wall is seen to 3.5 m"
    assert peer.worst_m < 0.3


@pytest.mark.long
def test_open_doors_keep_the_bound_small_among_things_that_the_plan_lacks():
    things = shapely.union_all([shapely.box(x, -0.1, x + 1.2, 0.45) for x in np.arange(5.3, 36, 2.7)])
    peer = Peer(OFFICES, (5.0, 1.1), floor_of(OFFICES.polygon - things))
    assert peer.run(75.0, 0.2) == pytest.approx(15.0, abs=0.1)
    assert peer.worst_m < 0.15


@pytest.mark.long
@pytest.mark.parametrize("kind", MAPS)
@pytest.mark.parametrize("place", DRIVES)
@pytest.mark.parametrize("seed", [0, *further(1, 2)])
def test_the_claimed_bound_holds_on_a_map_whose_walls_are_off(place, kind, seed):
    true_m, bound_m = drive(place, kind, seed)
    assert (true_m <= bound_m).all()
    assert true_m.max() < 0.25
    if place != "corridor" and kind != "thin":
        assert bound_m.max() <= 0.3, "the robot is never lost"


@pytest.mark.parametrize("kind", ["thick", "uneven", "ragged"])
def test_thick_walls_neither_drag_a_pose_along_a_corridor_nor_hold_it(kind):
    true_m, bound_m = drive("corridor", kind, 0)
    assert true_m.max() < math.hypot(0.01 * 8.0, 0.5 * 0.15), "the drift, and half of one wall's error"
    assert bound_m[0] < 0.23
    assert bound_m[-1] >= 0.15 + 0.03 * 0.99 * 8.0, "the drift over the distance that the odometry has counted"


def changed_tiles(for_s, timing):
    """Of a robot that turns at its full rate, drives, and does both, in an exact map."""
    peer = Peer(ROOM, (2.0, 1.8))
    chance = np.random.default_rng(1)
    tiles = set()
    peer.robot.lidar.TIMING = timing
    walls = np.array(ROOM.walls)
    while peer.now_s < for_s:
        peer.run(chance.uniform(0.5, 2.6), 0.0, chance.choice([-2.56, 2.56]))
        peer.run(1.0, 0.205, chance.uniform(-1.5, 1.5))
        peer.run(1.0, -0.2)
    grid = ScanGrid(Expectation(walls, walls, *[np.empty((0, 2, 2))] * 3))
    for scan in peer.scans:
        grid.add(scan.starts, scan.angles_rad, scan.ranges_m, np.isfinite(scan.ranges_m))
        tiles |= grid.contradictions().keys()
    assert peer.robot.base.rejected == 0, "no servo was told too high a speed"
    return tiles, peer


@pytest.mark.long
@pytest.mark.parametrize("timing", [laser.TIMINGS[0], *further(*laser.TIMINGS[1:])])
def test_a_minute_of_turning_and_driving_in_an_exact_map_changes_no_tile(timing):
    tiles, peer = changed_tiles(60.0, timing)
    assert (tiles, peer.said) == (set(), "")
    assert len(peer.scans) > 290


def test_scans_that_are_taken_as_their_messages_say_do_not_fit(monkeypatch):
    """The control of the test above."""
    monkeypatch.setattr(laser, "TIMINGS", laser.TIMINGS[:1])
    tiles, peer = changed_tiles(6.0, (0.0, -1.0))
    assert tiles or peer.said


def judged(plan, true_floor, place, pose):
    judge = PoseJudge(plan, 0.3)
    angles_rad = np.radians(np.arange(360.0))
    scan = Scanned((pose.x_m, pose.y_m), angles_rad, cast_rays(place, 0.0, 360, 8.0, true_floor.walls, ()))
    return [judge.judge(pose, scan, 0.2 * step)[0] for step in range(5)][-1]


def test_the_error_of_another_driver_stays_a_bound_but_scans_may_refute_it():
    for pose in (Pose(2.1, 2.0, 0.0, 0.2), Pose(2.0, 2.0, 0.0, 1.2)):
        assert judged(ROOM, ROOM, (2.0, 2.0), pose) == pose
    assert judged(ROOM, ROOM, (2.0, 2.0), Pose(3.0, 2.0, 0.0, 0.05)).error_m == math.inf


def test_a_wall_that_is_missing_refutes_no_pose():
    wider = floor_of(ROOM.polygon | shapely.box(-3, 1, 1, 3))
    assert judged(ROOM, wider, (1.0, 2.0), Pose(1.1, 2.0, 0.0, 1.2, (0.0, 0.0, 0.0))).error_m < 0.1


def test_without_a_plan_the_covariance_counts():
    pose = Pose(2.0, 2.0, 0.0, 1.2, (0.0, 0.0, 0.0))
    assert judged(None, ROOM, (2.0, 2.0), pose) == pose


@pytest.mark.parametrize("seed", range(3))
def test_odd_scans_raise_nothing_and_warn_of_nothing(seed):
    """Of any size and field of view, with any share of failed rays, from inside walls and far from them."""
    chance = np.random.default_rng(seed)
    judge = PoseJudge(OFFICES, 0.3)
    for step in range(40):
        count = chance.choice([1, 2, 19, 20, 90, 2000])
        x, y = chance.uniform(-3, 12, 2) * chance.choice([1, 1, 50])
        ranges_m = chance.choice([1e-9, 0.5, 3.0, 90.0]) * chance.uniform(chance.choice([0.0, 1.0]), 1.0, count)
        ranges_m[chance.random(count) < chance.choice([0.0, 0.5, 1.0])] = chance.choice([math.nan, math.inf])
        scan = Scanned((x, y), np.linspace(0.0, chance.choice([0.0, 4.7, -6.28]), count), ranges_m)
        pose = Pose(x, y, 0.0, 1.2, (0.0, 0.0, 0.0) if chance.random() < 0.7 else None)
        believed, _ = judge.judge(pose, scan, 0.2 * step)
        assert math.dist((believed.x_m, believed.y_m), (x, y)) <= 0.7
        assert believed.error_m > 0.0


def test_a_scanner_that_sees_three_quarters_of_a_turn_holds_the_pose():
    ranges_m = cast_rays((2.0, 2.0), 0.0, 2000, 8.0, ROOM.walls, ())
    angles_rad = np.arange(2000) * math.tau / 2000
    scan = Scanned((2.2, 1.9), angles_rad[:1500], ranges_m[:1500])
    pose = Pose(2.2, 1.9, 0.0, 1.2, (0.0, 0.0, 0.0))
    believed, _ = PoseJudge(ROOM, 0.3).judge(pose, scan, 0.0)
    assert math.dist((believed.x_m, believed.y_m), (2.0, 2.0)) <= believed.error_m <= 0.1
