"""The pose of a stand-in for a TurtleBot with a truthful localiser, against where that stand-in truly is."""

import math

import pytest

from agents.driver import Pose
from agents.ros2.locating.locator import Locator
from agents.ros2.messages import message
from agents.ros2.options import Ros2Options
from tests.agents.ros2.locating.transform_messages import said
from tests.agents.ros2.stand_ins import EXAMPLE, Domain, TruthfulAmcl

TF = "tf2_msgs/TFMessage"


class Trial:
    """A robot that has stood at (3, 4) for a minute when its peer starts."""

    def __init__(self, topics="/robot2", prefix="", moved=None, **options):
        self.domain = domain = Domain()
        publisher = domain.publisher
        domain.publisher = lambda topic, *rest, **named: publisher((moved or {}).get(topic, topic), *rest, **named)
        self.base = EXAMPLE.Base(domain, topics, 3 + 4j, math.inf)
        self.amcl = TruthfulAmcl(domain, topics, self.base, 0.05, prefix)
        self.commands = domain.publisher(f"{topics}/cmd_vel", "geometry_msgs/Twist")
        self.clock = domain.publisher("/clock", "rosgraph_msgs/Clock")
        self.amcl.publish()
        self.base.move(60.0)
        self.options = Ros2Options("robot2", zenoh_router="tcp/127.0.0.1:7447", **options)
        self.real_s = 1000.0
        self.locator = Locator(domain, self.options)

    def run(self, for_s, speed_m_s=0.0, turning_rad_s=0.0, pace=1.0):
        self.commands.write(message("geometry_msgs/Twist", linear={"x": speed_m_s}, angular={"z": turning_rad_s}))
        for _ in range(round(for_s / 0.05)):
            self.real_s += 0.05
            self.base.move(0.05 * pace)
            self.clock.write(message("rosgraph_msgs/Clock", clock=EXAMPLE.stamp(self.base.now_s)))
            self.amcl.publish()
            self.locator.listen(self.real_s)
        return self.locator.pose(self.real_s)

    def off_m(self, pose):
        return abs(complex(pose.x_m, pose.y_m) - self.base.at)


SHARED = {"/robot2/tf": "/tf", "/robot2/tf_static": "/tf_static"}


@pytest.mark.parametrize(
    "robot",
    [
        {},
        {"localisation": "amcl_pose"},
        {"odometry": ""},
        {"topics": "", "namespace": ""},
        {"prefix": "/robot2/", "moved": SHARED},
        {"moved": SHARED, "tf": "/tf"},
        {"use_sim_time": True},
    ],
)
def test_a_standing_robot_is_located_by_its_first_transforms(robot) -> None:
    trial = Trial(**robot)
    pose = trial.run(0.05)
    assert (trial.off_m(pose), pose.error_m) == pytest.approx((0.05, 0.15))
    mount, is_upside_down = trial.locator.scanner(f"{robot.get('prefix', '')}base_scan")
    assert (*mount, is_upside_down) == pytest.approx((-0.032, 0.0, 0.0, False))
    assert 1e-9 * trial.locator.header.stamp_ns(trial.real_s) == pytest.approx(trial.base.now_s)


@pytest.mark.parametrize(
    ("robot", "why"),
    [
        ({"moved": SHARED}, "if the frames on /tf are this robot's, set tf = '/tf'"),
        ({"topics": "/other"}, "nothing arrives on /robot2/odom or /robot2/tf; .* namespace"),
        ({"frame": "world"}, "end at 'map', not 'world'; set frame = 'map'"),
        ({"base_frame": "chassis"}, "has no frame 'chassis'"),
        ({"localisation": "mocap"}, "no covariance has arrived on /robot2/mocap"),
        ({"use_sim_time": True, "moved": {"/clock": "/other"}}, "nothing arrives on /clock"),
    ],
)
def test_what_is_missing_is_named(robot, why) -> None:
    with pytest.raises(LookupError, match=why):
        Trial(**robot).run(2.0)


def test_a_localiser_that_has_no_pose_or_has_died_is_named() -> None:
    trial = Trial()
    trial.amcl.SCAN_S = math.inf
    with pytest.raises(LookupError, match="end at 'odom', not 'map'; start the localiser and give it"):
        trial.run(0.5)
    trial.amcl.SCAN_S = 0.2
    trial.run(0.5)
    trial.amcl.SCAN_S = math.inf
    with pytest.raises(LookupError, match="no transform from 'map' to 'odom' arrives on /robot2/tf"):
        trial.run(2.1)


def test_a_pose_without_a_covariance_comes_only_when_none_is_to_be_expected() -> None:
    trial = Trial(moved={"/robot2/amcl_pose": "/other"})
    with pytest.raises(LookupError, match="no covariance has arrived"):
        trial.run(1.0)
    assert (trial.run(1.0).error_m, trial.locator.covariance_topic) == (0.0, "")
    estimate = {"pose": EXAMPLE.pose(trial.base.at, 0.0), "covariance": [0.01] + 35 * [0.0]}
    slam_toolbox = trial.domain.publisher("/robot2/pose", EXAMPLE.POSE)
    slam_toolbox.write(message(EXAMPLE.POSE, header={"frame_id": "map"}, pose=estimate))
    assert trial.run(0.05).error_m == pytest.approx(0.3, abs=0.01)


def test_a_latched_covariance_that_is_late_is_waited_for() -> None:
    trial = Trial(moved={"/robot2/amcl_pose": "/other"})
    Domain.publisher(trial.domain, "/robot2/amcl_pose", EXAMPLE.POSE, latched=True)
    with pytest.raises(LookupError, match="no covariance has arrived on /robot2/amcl_pose yet"):
        trial.run(5.0)


@pytest.mark.parametrize(
    ("topic", "kind"), [("/robot2/tf_static", TF), ("/tf", TF), ("/robot2/amcl_pose", EXAMPLE.POSE)]
)
def test_an_unreadable_message_is_named_and_counts_as_missed(topic, kind) -> None:
    trial = Trial()
    trial.run(0.05)
    trial.domain.publisher(topic, kind, latched=True).write(b"?")
    assert trial.off_m(trial.run(1.0)) == pytest.approx(0.05)
    assert f"a message on {topic} cannot be read" in trial.locator.caveat(trial.real_s)
    trial.amcl.SCAN_S = math.inf
    with pytest.raises(ValueError, match=f"on {topic} cannot be read.*no transform from 'map'"):
        trial.run(2.1)


@pytest.mark.parametrize("arrives", [True, False])
def test_the_place_of_a_scanner_is_waited_for_but_not_for_long(arrives) -> None:
    trial = Trial(moved={"/robot2/tf_static": "/late"}, scan="scan")
    with pytest.raises(LookupError, match="the scanner's pose has not arrived on /robot2/tf_static yet"):
        trial.run(3.0)
    if arrives:
        statics = trial.domain.subscription("/late", TF, latched=True).take()
        Domain.publisher(trial.domain, "/robot2/tf_static", TF, latched=True).write(statics)
    assert trial.off_m(trial.run(0.05 if arrives else 1.0)) == pytest.approx(0.05)


def test_a_robot_drives_through_a_moment_of_larger_covariance_but_not_through_a_wrong_estimate() -> None:
    trial = Trial()
    trial.run(2.0, 0.22, 0.3)
    trial.amcl.estimate(0.09)  # three deviations are 0.27 m
    for _ in range(100):
        pose = trial.run(0.05, 0.22, 0.3)
        assert trial.off_m(pose) <= pose.error_m <= 0.25
    trial.amcl.estimate(0.5)
    pose = trial.run(0.25)
    assert trial.off_m(pose) == pytest.approx(0.5)
    assert pose.error_m >= 0.5


def test_an_earlier_estimate_counts_while_the_robot_stands_but_not_for_long_while_it_moves() -> None:
    trial = Trial()
    trial.run(1.0)
    trial.amcl.converged_m = 0.1
    trial.amcl.estimate(0.1)
    assert trial.run(10.0).error_m == pytest.approx(0.15 + 0.05)
    assert trial.run(3.5, 0.0, 0.5).error_m == pytest.approx(0.3)


def estimate_of(at, variance_m2, variance_rad2, stamp_s=60.0):
    covariance = [variance_m2, *6 * [0.0], variance_m2, *27 * [0.0], variance_rad2]
    pose = {"pose": EXAMPLE.pose(at, 0.0), "covariance": covariance}
    return message(EXAMPLE.POSE, header=EXAMPLE.header(stamp_s, "map"), pose=pose)


def test_an_initial_pose_without_a_covariance_locates_the_robot_but_vouches_for_no_later_estimate() -> None:
    """With ``set_initial_pose``, all particles of AMCL are in one place. Rounding can make their variance negative."""
    trial = Trial()
    trial.run(0.05)
    poses = trial.domain.publisher("/robot2/amcl_pose", EXAMPLE.POSE)
    poses.write(estimate_of(trial.base.at + trial.amcl.off, -4e-15, -2e-16))
    assert trial.run(0.05).error_m == pytest.approx(0.0, abs=1e-6)
    trial.amcl.estimate(0.05)
    assert trial.run(0.05).error_m == pytest.approx(0.15)
    poses.write(estimate_of(trial.base.at, -1.0, 0.0))
    with pytest.raises(ValueError, match="covariance is negative"):
        trial.run(0.05)


@pytest.mark.parametrize(("options", "frame"), [({}, "map"), ({"localisation": "pose"}, "odom")])
@pytest.mark.parametrize("tf_x_m", [0.0, math.nan])
def test_a_pose_from_topics_does_not_depend_on_tf(options, frame, tf_x_m) -> None:
    """No localiser corrects this tf, and the estimate has no heading."""
    domain = Domain()
    locator = Locator(domain, Ros2Options("robot2", zenoh_router="tcp/127.0.0.1:7447", **options))
    base = EXAMPLE.Base(domain, "/robot2", 3 + 4j)
    domain.publisher("/robot2/tf_static", TF, latched=True).write(said("map", "odom"))
    for real_s in (1.0, 1.05):
        base.publish(frame, base.at, 0.0, "base_link")
        domain.publisher("/robot2/pose", EXAMPLE.POSE).write(estimate_of(base.at, 0.0, math.inf, 0.0))
        domain.publisher("/robot2/tf", TF).write(said("odom", "base_link", (tf_x_m, 0.0, 0.0)))
        locator.listen(real_s)
    assert locator.pose(1.05) == Pose(3.0, 4.0, 0.0)


def test_a_scanner_may_be_upside_down_but_not_tilted() -> None:
    trial = Trial()
    static = trial.domain.publisher("/robot2/tf_static", TF, latched=True)
    static.write(said("base_link", "below", (0.2, 0.0, 0.1), (math.sqrt(0.5), math.sqrt(0.5), 0.0, 0.0)))
    static.write(said("base_link", "tilted", rotation=(0.0, math.sin(math.pi / 12), 0.0, math.cos(math.pi / 12))))
    trial.run(0.05)
    assert trial.locator.scanner("below") == (pytest.approx((0.2, 0.0, 0.5 * math.pi)), True)
    with pytest.raises(ValueError, match="'tilted' is tilted by 30°"):
        trial.locator.scanner("tilted")
    with pytest.raises(ValueError, match=r"to the scans' frame 'laser' yet; .* robot_state_publisher"):
        trial.locator.scanner("laser")


def test_a_simulator_that_is_slow_paused_or_reset_is_named() -> None:
    trial = Trial(use_sim_time=True)
    clock = trial.locator.clock
    trial.run(6.0)
    assert not clock.caveat(trial.real_s)
    trial.run(6.0, pace=0.05)  # in real time, AMCL would have been silent for too long
    assert "runs at 0.05 times real time" in clock.caveat(trial.real_s)
    with pytest.raises(LookupError, match="stands still; resume the simulator"):
        trial.run(3.0, pace=0.0)
    assert 1e-9 * trial.locator.header.stamp_ns(trial.real_s + 9.0) == pytest.approx(trial.base.now_s)
    trial.run(0.05)
    assert not clock.caveat(trial.real_s)
    trial.base.now_s = 0.0
    with pytest.raises(LookupError, match="no covariance has arrived"):
        trial.run(2.0)
    assert "was reset" in clock.caveat(trial.real_s)
    trial.amcl.estimate(0.05)
    assert trial.run(0.05).error_m == pytest.approx(0.15)
