"""A collision monitor, a joystick and the base's own senses go before the driver. Virtual time, no middleware."""

import math
from collections import deque

import pytest
from rosbags.typesys import Stores, get_types_from_msg, get_typestore

from agents.hardware.simulator_clock import SimulatorClock
from agents.ros2 import cdr
from agents.ros2.bumpers import HAZARDS
from agents.ros2.messages import message
from agents.ros2.twists import TWIST_STAMPED
from agents.ros2.type_hashes import type_hash
from planning.environment import Environment
from tests.agents.ros2.virtual_turtlebot import VirtualTurtleBot, virtual_time

ROOM = Environment([(0, 0), (30, 0), (30, 6), (0, 6)])


def twist(speed_m_s, turning_rad_s=0.0):
    return message(TWIST_STAMPED, twist={"linear": {"x": speed_m_s}, "angular": {"z": turning_rad_s}})


class Bench:
    """A TurtleBot 3 whose base has no timeout, and the nodes around it. Each is called twenty times a second."""

    def __init__(self, **options):
        self.driver = VirtualTurtleBot("robot1", ROOM, hazards="hazard_detection", **options)
        self.now_s = 0.0
        self.nodes = []
        self.driver.begin(2.0, 3.0)
        self.domain = self.driver.domain
        self.base = self.driver.robot.base
        self.base.timeout_s = math.inf
        self.driver.robot.lidar.publish = lambda: None
        self.to_base = self.domain.publisher("/cmd_vel", TWIST_STAMPED)
        self.run(2.0)

    def run(self, for_s, speed_m_s=0.0):
        """Command a speed as a peer does. Returns the mean speed of the base, and whether it was ever taken over."""
        began = self.base.at
        was_taken = False
        for step in range(round(for_s / 0.05)):
            if step % 2 == 0:
                self.driver.set_velocity(speed_m_s, 0.0, 0.13) if speed_m_s else self.driver.stop()
            for node in self.nodes:
                node()
            self.now_s += 0.05
            self.driver.advance(self.now_s)
            was_taken |= "another node" in self.driver.caveat()
        return pytest.approx((self.base.at - began).real / for_s, abs=0.012), was_taken

    def add_joystick(self, speed_m_s):
        self.nodes.append(lambda: self.to_base.write(twist(speed_m_s)))

    def add_monitor(self, share):
        """Passes each command on, a tenth of a second late, and slowed to a share."""
        commands = self.domain.subscription("/cmd_vel_smoothed", TWIST_STAMPED, depth=10)
        late = deque([[], []])

        def pass_on():
            late.append(list(iter(commands.take, None)))
            for said in late.popleft():
                self.to_base.write(twist(share() * said.twist.linear.x, share() * said.twist.angular.z))

        self.nodes.append(pass_on)
        self.run(0.1)


@pytest.fixture
def bench(request):
    with virtual_time():
        yield Bench(command_timeout_s=getattr(request, "param", 0.5))


def test_a_robot_at_rest_gets_no_commands_until_it_moves(bench):
    assert bench.run(2.0, 0.2) == (0.2, False)
    bench.run(1.5)
    heard = bench.domain.subscription("/cmd_vel", TWIST_STAMPED)
    assert bench.run(2.0) == (0.0, False)
    assert heard.take() is None
    bench.base._told = twist(0.1).twist  # a command that no zero has ended, as after a restart of the peer
    bench.run(0.5)
    assert bench.run(1.0) == (0.0, False)


@pytest.mark.parametrize("is_monitored", [False, True])
@pytest.mark.parametrize("wished_m_s", [0.0, 0.2])
@pytest.mark.parametrize("joystick_m_s", [-0.1, 0.0, 0.1])
@pytest.mark.parametrize("bench", [0.5, 0.2], indirect=True)
def test_a_joystick_has_the_robot_for_as_long_as_it_is_held(bench, is_monitored, wished_m_s, joystick_m_s):
    if is_monitored:
        bench.add_monitor(lambda: 1.0)
    bench.run(1.5, wished_m_s)
    bench.add_joystick(joystick_m_s)
    bench.run(1.5 if not joystick_m_s else 0.5, wished_m_s)
    assert bench.run(3.0, wished_m_s) == (joystick_m_s, True)
    bench.nodes.pop()  # its last command is not a zero
    bench.run(2.5, wished_m_s)
    assert bench.run(1.0, wished_m_s) == (wished_m_s, False)


def test_a_collision_monitor_slows_and_stops_the_robot_and_is_never_bypassed(bench):
    shares = [1.0]
    bench.add_monitor(lambda: shares[-1])
    for share in (1.0, 0.3, 0.0, 1.0):
        shares.append(share)
        assert not bench.run(0.5, 0.2)[1]
        assert bench.run(2.0, 0.2) == (0.2 * share, False)
    bench.nodes.clear()
    bench.domain.forget_subscriptions("/cmd_vel_smoothed")
    bench.run(0.3)
    assert bench.run(2.0, 0.2) == (0.0, False)
    assert "no collision monitor takes velocities on /cmd_vel_smoothed" in bench.driver.blocked()


@pytest.mark.parametrize("is_monitored", [False, True])
@pytest.mark.parametrize("bench", [0.5, 0.2, 0.15], indirect=True)
def test_the_zeros_of_a_watchdog_take_nothing_over(bench, is_monitored):
    if is_monitored:
        bench.add_monitor(lambda: 1.0)
    commands = bench.domain.subscription("/cmd_vel", TWIST_STAMPED)
    heard_s = [0.0]

    def watch():
        if commands.take() is not None:
            heard_s.append(bench.now_s)
        elif bench.now_s >= heard_s[-1] + bench.driver.wheel_limits().timeout_s - 0.051:  # it hears a tick late
            bench.to_base.write(twist(0.0))

    bench.nodes.append(watch)
    for ticks in range(40, 52):  # the robot sets off at each phase of the watchdog
        assert not bench.run(0.05 * ticks)[1]
        assert not bench.run(0.5, 0.2)[1]


@pytest.mark.parametrize(
    ("types", "said", "is_mapped"),
    [([1], "bumper", True), ([3, 2, 0], "cliff", True), ([2, 4], "left the floor", False), ([0, 5], "", False)],
)
def test_what_the_base_feels_once_keeps_it_from_driving_on_for_a_second(bench, types, said, is_mapped):
    bench.run(2.0, 0.2)
    reports = bench.domain.publisher("/hazard_detection", HAZARDS)
    for detections in ([], [{"type": one} for one in types], []):
        reports.write(message(HAZARDS, detections=detections))
    bench.run(0.2, 0.2)
    assert (said in bench.driver.blocked(), bool(bench.driver.blocked())) == (True, bool(said))
    assert bench.driver.bumped() == is_mapped
    assert bench.run(0.6, 0.2) == (0.0 if said else 0.2, False)
    bench.run(0.6, 0.2)
    assert (bench.run(1.0, 0.2), bench.driver.blocked()) == ((0.2, False), "")


@pytest.mark.parametrize("detection", [1, 2, 3, 4])
def test_a_robot_that_takes_paths_gets_none_while_a_hazard_lasts(detection):
    with virtual_time():
        bench = Bench(command="path")
        paths = bench.domain.subscription("/way", "nav_msgs/Path")
        reports = bench.domain.publisher("/hazard_detection", HAZARDS)

        def has_path_after(for_s):
            for _ in range(round(for_s / 0.05)):
                bench.driver.drive([(9.0, 3.0)], 0.2, 0.13)
                bench.now_s += 0.05
                bench.driver.advance(bench.now_s)
            return bool(paths.take().poses)

        assert has_path_after(0.5)
        reports.write(message(HAZARDS, detections=[{"type": detection}]))
        assert [has_path_after(for_s) for for_s in (0.05, 0.9, 0.2)] == [False, False, True]


def test_hazards_travel_as_another_library_has_them():
    store = get_typestore(Stores.ROS2_JAZZY)
    name = "irobot_create_msgs/msg/HazardDetection"
    store.register(get_types_from_msg("uint8 BUMP=1\nstd_msgs/Header header\nuint8 type", name))
    store.register(get_types_from_msg("std_msgs/Header header\nHazardDetection[] detections", f"{name}Vector"))
    report = message(HAZARDS, detections=[{"header": {"frame_id": "bump_left"}, "type": 1}, {"type": 2}])
    theirs = store.deserialize_cdr(cdr.encode(HAZARDS, report), f"{name}Vector")
    assert [(one.header.frame_id, one.type) for one in theirs.detections] == [("bump_left", 1), ("", 2)]
    assert cdr.decode(HAZARDS, bytes(store.serialize_cdr(theirs, f"{name}Vector"))) == report
    assert type_hash(HAZARDS) == store.hash_rihs01(f"{name}Vector")


def test_a_command_lasts_by_the_simulators_time_but_a_robot_stops_when_that_stands_still(bench, tmp_path):
    clock = SimulatorClock(tmp_path / "clock", create=True)
    bench.driver.follow_simulator(clock)
    commands = bench.domain.subscription("/cmd_vel", TWIST_STAMPED)
    speeds_m_s = []
    clock.set(bench.now_s, 0.5)
    bench.driver.set_velocity(0.1, 0.0, 0.2)
    for passed_s, pace in ((0.1, 0.5), (0.1, 0.0), (0.15, 0.5), (0.25, 0.5)):
        clock.set(bench.now_s + passed_s, pace)
        bench.driver._tick(bench.driver._now_s())
        speeds_m_s.append(commands.take().twist.linear.x)
    assert speeds_m_s == pytest.approx([0.1, 0.0, 0.1, 0.0])


@pytest.mark.parametrize("valid_for_s", [0.13, 0.5])
@pytest.mark.parametrize("bench", [0.5, 0.2], indirect=True)
def test_whenever_the_driver_dies_the_base_keeps_a_velocity_no_longer_than_the_guard_allows(bench, valid_for_s):
    commands = bench.domain.subscription("/cmd_vel", TWIST_STAMPED)
    timeout_s = bench.driver.wheel_limits().timeout_s
    bench.driver.set_velocity(0.2, 0.0, valid_for_s)
    ends_s = []
    for tick in range(20):
        bench.driver.advance(bench.now_s + 0.05 * tick)
        if (said := commands.take()) is not None and said.twist.linear.x:
            ends_s.append(0.05 * tick + timeout_s)
    assert valid_for_s - 0.051 <= max(ends_s) <= max(valid_for_s, timeout_s) + 1e-9
