"""``doctor`` on a robot that is the agent: by surveys that are written by hand, and by listening to a stand-in."""

from dataclasses import replace

import pytest

from agents.driver import Pose
from agents.ros2.agent.options import Ros2PoseOptions
from agents.ros2.graph import Endpoint
from agents.ros2.options import Ros2Options
from launcher.run.hosts.ros2.findings import judge
from launcher.run.hosts.ros2.survey import RobotSetup, RobotSurvey

pytest.importorskip("cyclonedds", reason="cyclonedds is not installed")

LIMIT = "nav2_msgs/SpeedLimit"
BOOL = "std_msgs/Bool"
PATH = "nav_msgs/Path"
NAV2 = (
    Endpoint("/odom", "nav_msgs/Odometry", True),
    Endpoint("/plan", PATH, True),
    Endpoint("/speed_limit", LIMIT, False),
    Endpoint("/lock", BOOL, False),
)


def findings(options=None, without="", more=(), teammates=(), **survey):
    """All lines that are not good, for a robot with Nav2 and twist_mux that has these differences."""
    given = Ros2PoseOptions("rover", **{"speed_limit": "speed_limit", "scan": ""} | (options or {}))
    sizes = {"radius_m": 0.3, "margin_m": 1.3, "door_width_m": 0.6, "pose_error_m": 0.3}
    setup = RobotSetup(options=given.locating, start=(1, 1), **sizes, floor=None, teammates=teammates, as_agent=given)
    endpoints = [*(one for one in NAV2 if one.topic != without), *more]
    sound = RobotSurvey(domain=0, endpoints=endpoints, pose=Pose(1.0, 1.0, 0.0, 0.1), pose_topic="/tf")
    found = judge(setup, replace(sound, **survey))
    return [f"{one.grade} {one.text}: {one.remedy}" for one in found if one.grade != "good"]


def test_a_sound_robot_has_no_fault_although_nothing_takes_velocities():
    assert findings() == []


@pytest.mark.parametrize(
    ("robot", "said"),
    [
        ({"options": {"speed_limit": ""}}, "note nothing slows or holds it"),
        ({"without": "/plan"}, "note no node publishes /plan, so the team follows it without knowing its route"),
        ({"without": "/plan", "more": [Endpoint("/route", PATH, True)]}, "note ... set the option plan to /route"),
        ({"without": "/plan", "more": [Endpoint("/plan", BOOL, True)]}, "wrong /plan has the type std_msgs/Bool"),
        ({"without": "/speed_limit"}, "wrong no node subscribes to /speed_limit: start Nav2's controller server"),
        ({"options": {"speed_limit": "limit"}}, "wrong ... set the option speed_limit to /speed_limit"),
        ({"more": [Endpoint("/speed_limit", LIMIT, True)]}, "note ... state it as own_limit_m_s"),
        ({"options": {"lock": "lock"}}, "note ... below teleoperation. A lock sends no stop"),
        ({"options": {"lock": "pause"}}, "wrong no node subscribes to /pause: add that topic to the locks"),
        ({"options": {"lock": "lock"}, "more": [Endpoint("/lock", BOOL, True)]}, "wrong ... would release its lock"),
        ({"options": {"lock": "speed_limit", "speed_limit": ""}}, "wrong ... as nav2_msgs/SpeedLimit, not as std_msgs"),
        ({"options": {"scan": "scan"}}, 'wrong no node publishes /scan ... set scan = "" to do without'),
        ({"options": {"namespace": "rover"}, "pose": "nothing arrives"}, 'wrong ... set the option namespace = ""'),
        ({"pose_timing": "its poses are late; hurry", "clock_ahead_s": -1.3}, "wrong its poses are late: hurry"),
        ({"teammates": [Ros2Options("robot1", namespace="")]}, "wrong has the same topics as robot1"),
        ({"pose": Pose(5.0, 1.0, 0.0, 0.1)}, "wrong is 4.00 m from its start ... write [5.00, 1.00] as its start"),
        (
            {"pose": Pose(1.0, 1.0, 0.0, 1.1, (0.0, 0.0, 0.0))},
            "wrong ... would be lost; ... name the topic of its scans",
        ),
    ],
)
def test_each_fault_is_named_with_its_remedy(robot, said):
    (line,) = findings(**robot)
    assert line.startswith(said.partition(" ... ")[0]) and all(part in line for part in said.split(" ... ")), line
