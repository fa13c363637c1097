"""The agent's driver beside stand-ins for a robot with AMCL, for Nav2's planner and controller, and for twist_mux."""

import math
from types import SimpleNamespace

import pytest

from agents.core.advice_text import make_advice
from agents.ros2.agent import pose_driver
from agents.ros2.agent.options import Ros2PoseOptions
from agents.ros2.agent.speed_limit import SPEED_LIMIT
from agents.ros2.commands import path_message
from agents.ros2.messages import message
from tests.agents.ros2.stand_ins import EXAMPLE, Domain, TruthfulAmcl

ROUTER = "tcp/127.0.0.1:7447"  # never dialled; with it, the options need no DDS
TOP_M_S = 0.8
GO, SLOW, WAIT, BACK = (make_advice(what, "") for what in ("go", "slow", "wait", "back"))


class Rover:
    """Stands at (3, 4), and faces east. Its clock is ``ahead_s`` ahead of the machine's."""

    def __init__(self, monkeypatch, *, has_speed_filter=False, ahead_s=0.0, **options):
        self.domain = domain = Domain()
        self.base = EXAMPLE.Base(domain, "", 3 + 4j, math.inf)
        self.amcl = TruthfulAmcl(domain, "", self.base, 0.01)
        self.ahead_s = ahead_s
        self.now_s = 0.0
        self.amcl.converged_m = 0.01
        self.wheels = domain.publisher("/cmd_vel", "geometry_msgs/Twist")
        self.plans = domain.publisher("/plan", "nav_msgs/Path")
        self.filter = domain.publisher("/speed_limit", SPEED_LIMIT) if has_speed_filter else None
        others = domain.endpoints()
        self._limits = domain.subscription("/speed_limit", SPEED_LIMIT, depth=100)
        self._locks = domain.subscription("/lock", "std_msgs/Bool")
        self.ways = domain.subscription("/sightline/way_back", "nav_msgs/Path", latched=True)
        self.speeds_m_s = [TOP_M_S]
        self.lock = None
        clocks = SimpleNamespace(monotonic=lambda: self.now_s, time=lambda: self.base.now_s - self.ahead_s)
        monkeypatch.setattr(pose_driver, "time", clocks)
        monkeypatch.setattr(pose_driver, "open_node", lambda *_: domain)
        self.driver = pose_driver.Ros2PoseDriver("rover", zenoh_router=ROUTER, **options)
        self.written = {one.topic for one in domain.endpoints() if domain.endpoints().count(one) > others.count(one)}
        domain.endpoints = lambda: others  # as both middlewares list only other nodes

    def run(self, for_s, advice=GO, speed_m_s=0.0, turning_rad_s=0.0):
        self.wheels.write(message("geometry_msgs/Twist", linear={"x": speed_m_s}, angular={"z": turning_rad_s}))
        for _ in range(round(for_s / 0.1)):
            self.now_s += 0.1
            self.base.move(0.1)
            self.amcl.publish()
            self.driver.advise(advice)
            self.obey()
            self.pose, self.route = self.driver.pose(), self.driver.planned_path()
        return self.speeds_m_s[-1]

    def obey(self):
        """As ``RegulatedPurePursuitController::setSpeedLimit`` does."""
        while (said := self._limits.take()) is not None:
            given_m_s = TOP_M_S * said.speed_limit / 100.0 if said.percentage else said.speed_limit
            self.speeds_m_s.append(TOP_M_S if said.speed_limit == 0.0 else given_m_s)
        self.lock = getattr(self._locks.take(), "data", None)

    def plan(self, *waypoints, frame="map"):
        self.plans.write(path_message(waypoints, frame))

    def way_back(self):
        said = self.ways.take()
        return said and [complex(one.pose.position.x, one.pose.position.y) for one in said.poses]


def test_by_default_it_reads_the_transforms_and_restricts_nothing(monkeypatch):
    rover = Rover(monkeypatch)
    assert rover.run(4.0, WAIT, speed_m_s=0.5) == TOP_M_S
    assert abs(complex(rover.pose.x_m, rover.pose.y_m) - (5 + 4j)) <= rover.pose.error_m < 0.1
    assert (rover.written, rover.lock, rover.route) == ({"/sightline/way_back"}, None, ())


@pytest.mark.parametrize(
    ("advice", "share", "is_locked"),
    [
        (GO, 1.0, False),
        (SLOW, 0.5, False),
        (WAIT, 0.05, True),
        (BACK, 0.5, False),
        (make_advice("wait", "", way=((3.0, 4.0), (3.0, 5.0))), 0.5, False),
    ],
)
def test_only_waiting_on_the_spot_locks_and_closing_releases(monkeypatch, advice, share, is_locked):
    rover = Rover(monkeypatch, speed_limit="speed_limit", lock="lock")
    assert rover.written == {"/sightline/way_back", "/speed_limit", "/lock"}
    assert (rover.run(4.0, advice), rover.lock) == (pytest.approx(share * TOP_M_S), is_locked)
    rover.speeds_m_s.append(TOP_M_S)  # a controller that has forgotten its limit
    assert (rover.run(0.4, advice), rover.lock) == (pytest.approx(share * TOP_M_S), is_locked)
    rover.driver.close()
    rover.obey()
    assert (rover.speeds_m_s[-1], rover.lock) == (TOP_M_S, False)


@pytest.mark.parametrize("own", [{"percentage": True, "speed_limit": 25.0}, {"speed_limit": 0.2}])
@pytest.mark.parametrize("before", [GO, SLOW])
def test_the_limit_of_a_speed_filter_is_never_raised_and_comes_back(monkeypatch, own, before):
    rover = Rover(monkeypatch, has_speed_filter=True, speed_limit="speed_limit")
    rover.filter.write(message(SPEED_LIMIT))
    rover.run(1.0, before)
    rover.speeds_m_s.clear()
    rover.filter.write(message(SPEED_LIMIT, **own))
    assert [rover.run(1.0, one) for one in (SLOW, GO, WAIT, BACK, GO)] == pytest.approx([0.1, 0.2, 0.01, 0.1, 0.2])
    assert max(rover.speeds_m_s) == pytest.approx(0.2)


def test_a_limit_that_crosses_the_release_is_set_again(monkeypatch):
    rover = Rover(monkeypatch, speed_limit="speed_limit")
    rover.run(4.0, SLOW)
    rover.run(0.1, GO)
    rover.domain.publisher("/speed_limit", SPEED_LIMIT).write(message(SPEED_LIMIT, speed_limit=0.2))
    rover.obey()
    rover.speeds_m_s.append(TOP_M_S)  # the release reaches the controller last
    assert rover.run(0.1) == 0.2


def test_no_limit_is_set_while_an_earlier_one_may_hold(monkeypatch):
    rover = Rover(monkeypatch, has_speed_filter=True, speed_limit="speed_limit")
    rover.run(5.0, SLOW)
    rover.run(1.0, GO)
    assert rover.speeds_m_s == [TOP_M_S]
    assert "the option own_limit_m_s, or publish it again" in rover.driver.caveat()
    rover.filter.write(message(SPEED_LIMIT))
    assert (rover.run(0.1, SLOW), rover.driver.caveat()) == (0.5 * TOP_M_S, "")


@pytest.mark.parametrize(("own_m_s", "speeds_m_s"), [(0, [0.5 * TOP_M_S, TOP_M_S]), (0.2, [0.1, 0.2])])
def test_a_stated_limit_holds_beside_a_silent_publisher(monkeypatch, own_m_s, speeds_m_s):
    rover = Rover(monkeypatch, has_speed_filter=True, speed_limit="speed_limit", own_limit_m_s=own_m_s)
    assert [rover.run(4.0, SLOW), rover.run(0.2, GO)] == pytest.approx(speeds_m_s)
    assert rover.driver.caveat() == ""


def test_the_route_is_the_corners_of_a_plan_even_if_that_crosses_itself(monkeypatch):
    rover = Rover(monkeypatch)
    rover.plan(*(corners := ((3, 4), (7, 4), (7, 6), (5, 6), (5, 2))))
    rover.run(2.0, speed_m_s=1.0)
    assert rover.route == corners


@pytest.mark.parametrize(
    ("advice", "motion", "holds"), [(GO, (0.0, 0.0), False), (WAIT, (0.0, 0.0), True), (GO, (1.0, 1.0), False)]
)
def test_a_plan_ends_if_the_robot_leaves_it_or_stands_of_its_own_accord(monkeypatch, advice, motion, holds):
    rover = Rover(monkeypatch)
    rover.plan((3, 4), (20, 4))
    rover.run(4.0, speed_m_s=0.3)
    assert rover.route == ((3, 4), (20, 4))
    rover.run(3.5, advice, *motion)
    assert bool(rover.route) is holds


@pytest.mark.parametrize(
    ("plan", "why"),
    [
        (path_message([(3, 4), (9, 4)], "odom"), "in the frame 'odom', not 'map'"),
        (
            message("nav_msgs/Path", header={"frame_id": "map"}, poses=[{"pose": {"position": {"x": math.nan}}}]),
            "finite",
        ),
        (b"", "too few bytes"),
    ],
)
def test_a_wrong_plan_is_named_and_costs_no_pose(monkeypatch, plan, why):
    rover = Rover(monkeypatch)
    rover.plan((3, 4), (9, 4))
    rover.run(0.1)
    rover.plans.write(plan)
    rover.run(0.2)
    assert rover.route == () and why in rover.driver.caveat()
    rover.plan()
    rover.run(0.1)
    assert (rover.route, rover.driver.caveat()) == ((), "")


def test_the_way_back_is_the_leaders_or_the_own_track_without_its_loops(monkeypatch):
    rover = Rover(monkeypatch)
    rover.run(2.0, speed_m_s=1.0)
    rover.run(6.3, speed_m_s=1.0, turning_rad_s=1.0)
    rover.run(2.0, speed_m_s=1.0)
    assert rover.way_back() == []
    rover.run(0.1, BACK)
    way = rover.way_back()
    assert (way[0], way[-1]) == pytest.approx((7 + 4j, 3 + 4j), abs=0.15)
    assert max(abs(one.imag - 4.0) for one in way) < 0.3
    rover.run(1.0, BACK, speed_m_s=-0.5)
    assert rover.way_back() is None, "a new message would be a new goal"
    rover.run(0.1, make_advice("back", "", way=((6.5, 4.0), (6.5, 1.0))))
    assert rover.way_back()[-1] == 6.5 + 1j
    rover.run(0.1)
    assert rover.way_back() == []


@pytest.mark.parametrize(("ahead_s", "age_s"), [(0.0, 0.8), (-60.0, 0.0), (60.0, 0.0)])
def test_stamps_show_a_delay_only_if_the_robot_has_this_machines_time(monkeypatch, ahead_s, age_s):
    rover = Rover(monkeypatch, ahead_s=ahead_s)
    rover.run(1.0)
    assert rover.pose.age_s == pytest.approx(0.0, abs=1e-6)
    rover.ahead_s -= 0.8
    rover.run(0.1)
    assert rover.pose.age_s == pytest.approx(age_s, abs=1e-6)


def test_poses_that_are_late_from_the_start_are_named(monkeypatch):
    rover = Rover(monkeypatch, ahead_s=-0.7)
    rover.run(3.0)
    assert rover.driver.caveat().startswith("its poses arrive 0.70 s after their stamps")


@pytest.mark.parametrize(
    ("options", "why"),
    [
        ({"lock": True}, "lock = True is not a string"),
        ({"own_limit_m_s": -1.0}, "or 0 for no limit"),
        ({"speed_limit": "speed limit"}, "is not a ROS topic"),
        ({"way_back": "/rover/plan", "namespace": "rover"}, "plan and way_back both name the topic /rover/plan"),
        ({"tf": ""}, "name one"),
    ],
)
def test_wrong_options_are_refused(options, why):
    with pytest.raises(ValueError, match=why):
        Ros2PoseOptions("rover", zenoh_router=ROUTER, **options)
