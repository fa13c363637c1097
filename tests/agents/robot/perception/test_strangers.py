"""Teammates from which no book keeps a robot: who they are, where they may be, and what the guard is told of them."""

import math

import numpy as np
import pytest
import shapely

from agents.core.scanned import Scanned
from agents.robot.perception.strangers import CREEP_M_S, PITCH_M, Strangers
from agents.robot.perception.vicinity import Vicinity
from agents.robot.steering.control_step import DriverSeat
from planning.environment import Environment
from planning.environment.ray_cast import cast_rays
from planning.guard.scene import Hazard, ScanScene, Scene
from planning.paths.corner_paths import list_corners
from protocol.messages import Authority, GroundReport, State
from tests.agents.belief.team.parted_team import BRIEFING
from tests.agents.leader.reservations.ground_model import BODY
from tests.agents.peer.orders.split_team import SplitTeam
from tests.agents.robot.perception.views import feed, make_view
from tests.hostile.floors import floor_named

FLOOR = Environment([(-3, -2), (12, -2), (12, 2), (2, 2), (2, 8), (0.5, 8), (0.5, 2), (-3, 2)])
"""A hall with a side passage. The robot stands at the origin."""
WALLS = np.column_stack([FLOOR.walls.reshape(-1, 4), np.zeros(len(FLOOR.walls))])
HERE = (0.0, 0.0)
RAYS = 360
RADIUS_M = 0.2
LANE = (3.0, -1.0, 3.0, 1.0, 0.25)


class Observer:
    """A robot with one teammate, which has last held ``lane``."""

    possible = FLOOR
    corners = list_corners(FLOOR)

    def __init__(self, lane=LANE):
        self.watch = make_view(pose_error_m=0.0)
        self.now_s = 0.0
        self.strangers = Strangers({"robot2": BRIEFING.team.robots["robot2"]}, {"robot2": (-2.0, 0.0)}, self.watch)
        if lane is not None:
            self.hear("base", lane)

    def hear(self, keeper, *holds):
        ground = GroundReport(heard=Authority(epoch=0, leader=keeper, sequence=1), holds=holds)
        said = State(position=(3.0, 0.0), velocity=(0.0, 0.0), mode="holding", ground=ground)
        self.strangers.hear("robot2", said, self.now_s)

    def wait(self, for_s, keeper="base", unheard=()):
        """Whether the teammate is a stranger in each control period."""
        found = []
        for _ in range(round(10 * for_s)):
            self.now_s += 0.1
            self.strangers.look(unheard, keeper, self.now_s)
            found.append("robot2" in self.strangers.names)
        return found

    def scan(self, *discs, for_s=1.0, rays=slice(None)):
        """Scan while the teammate is unheard."""
        angles_rad = np.linspace(-math.pi, math.pi, RAYS, endpoint=False)
        scan = Scanned(HERE, angles_rad[rays], cast_rays(HERE, -math.pi, RAYS, 15.0, FLOOR.walls, discs)[rays])
        for _ in range(round(10 * for_s)):
            feed(self.watch, scan, self.now_s, WALLS)
            self.wait(0.1, unheard={"robot2"})

    def guard(self, *passers_by, path=None, is_wary=True):
        scene = Scene(body=BODY, motion=None, scan=ScanScene(0.0, passers_by=passers_by))
        return self.strangers.guard(scene, Vicinity(self, HERE), path, is_wary=is_wary).scan


def covered(discs):
    return shapely.union_all(shapely.buffer(shapely.points(discs[:, :2]), discs[:, 4]))


@pytest.mark.parametrize(
    ("own", "theirs", "holds", "unheard", "is_stranger"),
    [
        ("base", "base", [LANE], (), False),
        ("robot3", "robot3", [LANE], (), False),
        ("base", "base", [LANE], {"robot2"}, True),
        ("base", "robot3", [LANE], (), True),
        ("base", "base", [], (), True),
        (None, "base", [LANE], (), True),
        (None, "base", [], (), True),
    ],
)
def test_a_teammate_is_a_stranger_unless_it_is_heard_has_a_pose_and_follows_the_same_book(
    own, theirs, holds, unheard, is_stranger
):
    robot = Observer()
    robot.hear(theirs, *holds)
    assert robot.wait(1.0, own, unheard)[-1] == is_stranger


@pytest.mark.parametrize(("own", "theirs"), [("robot3", "base"), ("base", "robot3")])
def test_it_stays_one_for_half_a_second_after_either_has_joined_the_book_of_the_other(own, theirs):
    robot = Observer()
    robot.hear(theirs, LANE)
    robot.wait(2.0, own)
    robot.hear("base", LANE)
    found = robot.wait(1.0)
    assert all(found[:4]) and not any(found[6:])


def test_robots_of_two_parts_stay_wary_until_they_share_a_book(monkeypatch):
    team = SplitTeam(scanner=True).run(3.0)
    seen = set()
    drive = DriverSeat.drive
    team.split("robot3", "robot4").run(3.0).heal()

    def overheard(seat, *arguments, part, **more):
        if not part.unheard:
            seen.add((bool(seat.strangers.names), part.is_wary))
        return drive(seat, *arguments, part=part, **more)

    monkeypatch.setattr(DriverSeat, "drive", overheard)
    team.run(1.5)
    assert seen == {(True, True), (False, False)}


def test_the_last_ground_is_an_obstacle_until_the_teammate_is_heard_again():
    robot = Observer()
    robot.hear("base")  # it has lost its pose, and keeps what it had
    robot.wait(0.1, unheard={"robot2"})
    ground = robot.strangers.ground
    axis = shapely.LineString([LANE[:2], LANE[2:4]])
    assert covered(ground).covers(axis.buffer(RADIUS_M - 0.02)) and axis.buffer(LANE[4]).covers(covered(ground))
    assert covered(robot.guard(is_wary=False).hits).covers(axis.buffer(RADIUS_M + BODY.radius_m - 0.02))
    robot.wait(60.0, unheard={"robot2"})
    assert robot.strangers.ground is ground and robot.strangers.sightings == ()
    robot.wait(0.1)
    assert not len(robot.strangers.ground) and not len(robot.guard(is_wary=False).hits)


def test_a_teammate_that_has_never_spoken_stands_at_its_start():
    robot = Observer(None)
    robot.wait(0.1, unheard={"robot2"})
    assert robot.strangers.ground.tolist() == [[-2.0, 0.0, -2.0, 0.0, RADIUS_M]]


@pytest.mark.parametrize("radius_m", [RADIUS_M, 0.06], ids=["body", "mast"])
@pytest.mark.parametrize("y", [-1.0, -0.3, 0.0, 0.8])
def test_the_scanner_finds_it_on_its_ground_and_sees_when_it_has_gone(radius_m, y):
    robot = Observer()
    robot.scan((3.0, y, radius_m), for_s=1.2)
    (sighting,) = robot.strangers.sightings
    assert math.dist(sighting.position, (3.0, y)) < 0.06
    (disc,) = robot.strangers.ground
    assert disc[:2] == pytest.approx(sighting.position, abs=0.01)
    robot.scan(for_s=0.1)
    assert [one.position for one in robot.strangers.sightings] == [None] and not len(robot.strangers.ground)


def test_ground_that_a_wall_hides_stays_an_obstacle():
    robot = Observer((1.25, 0.0, 1.25, 7.0, 0.25))
    robot.scan(for_s=0.3)
    ys = robot.strangers.ground[:, 1]
    hidden = [y for y in np.arange(0.0, 7.0, 0.05) if not FLOOR.polygon.covers(shapely.LineString([HERE, (1.25, y)]))]
    assert np.abs(ys - np.array(hidden)[:, None]).min(axis=1).max() <= PITCH_M
    assert ys.min() > 2.0 and robot.strangers.sightings == ()


def test_a_body_that_may_still_be_walking_is_not_taken_for_the_teammate():
    robot = Observer()
    for y in np.arange(-1.0, 1.0, 0.1):
        robot.scan((3.0, y, RADIUS_M), for_s=0.1)
        assert not any(one.position for one in robot.strangers.sightings)


def test_to_a_wary_robot_a_thin_thing_may_be_the_middle_of_a_teammate():
    robot = Observer()
    mast = (-1.5, 1.0)
    robot.scan((*mast, 0.05), (-1.5, -1.0, 0.3), for_s=0.2)
    (disc,) = robot.guard().hits
    assert math.dist(disc[:2], mast) < 0.06 and disc[4] == pytest.approx(RADIUS_M + BODY.radius_m)
    assert not len(robot.guard(is_wary=False).hits)
    thin, wide = (Hazard(None, np.array([(1.0, 0.0), (1.0, y)]), np.ones(2), np.zeros(2), 0.0, 1.0) for y in (0.1, 0.4))
    assert [one.touch_m[0] for one in robot.guard(thin, wide).passers_by] == [1.0 + RADIUS_M, 1.0]


def test_a_wary_robot_expects_another_where_a_corner_begins_to_hide_its_path():
    robot = Observer()
    path = np.array([(-1.0, 1.7), (0.8, 1.7), (0.8, 7.0)])
    robot.scan(for_s=0.2)
    (hazard,) = robot.guard(path=path).passers_by
    ((x, y),) = hazard.places
    in_sight = [FLOOR.polygon.covers(shapely.LineString([HERE, (x, y - back_m)])) for back_m in (0.0, PITCH_M)]
    assert (x, in_sight, hazard.creep_m_s) == (pytest.approx(0.8), [False, True], CREEP_M_S)
    assert not robot.guard(path=path, is_wary=False).passers_by
    assert not robot.guard(path=np.array([HERE, (1.0, 1.0), (8.0, 1.0)])).passers_by


def test_a_wary_robot_expects_something_right_where_its_scanner_does_not_look():
    robot = Observer()
    robot.scan(for_s=0.2, rays=slice(45, -45))
    blind = robot.guard().blind
    assert len(blind) and (blind[:, 0] < -0.95 * np.abs(blind[:, 1])).all()
    assert not len(robot.guard(is_wary=False).blind)


@pytest.mark.parametrize("y", [2.8, 3.2], ids=["before the flight", "on it"])
def test_free_scans_clear_the_ground_of_a_teammate_at_stairs(y):
    space = floor_named("foot").plan.space
    view = make_view(space)
    strangers = Strangers({"robot2": BRIEFING.team.robots["robot2"]}, {"robot2": space.settle((3.0, y))}, view)
    for step in range(3):
        feed(view, Scanned((3.0, 1.5), np.radians(np.arange(360.0)), np.full(360, 6.0)), 0.2 * step)
        strangers.look({"robot2"}, "base", 0.2 * step)
    assert not len(strangers.ground)


def test_a_teammate_that_an_operator_has_freed_leaves_no_obstacle_and_is_reported_gone():
    robot = Observer()
    robot.scan((3.0, 0.0, RADIUS_M))
    assert len(robot.strangers.ground)
    robot.strangers.look({"robot2"}, "base", robot.now_s, freed=["robot2"])
    assert not len(robot.strangers.ground)
    assert [one.position for one in robot.strangers.sightings] == [None]
