"""Velocities have the type that is subscribed, and stamps that Nav2 and ros2_control accept."""

from __future__ import annotations

import pytest

from agents.ros2.messages import message
from agents.ros2.twists import TWIST, TWIST_STAMPED, CommandHeader, TwistPublisher
from tests.agents.ros2.stand_ins import FakeNode


@pytest.mark.parametrize("types", [{TWIST}, {TWIST_STAMPED}, {TWIST, TWIST_STAMPED}])
def test_the_subscribers_decide_the_type(types: set[str]) -> None:
    node = FakeNode()
    twists = TwistPublisher(node, "/cmd_vel", None, CommandHeader())
    twists.publish(0.2, 0.1)
    assert not node.published
    assert twists.unheard().startswith("no node subscribes to /cmd_vel; ")
    node.types = {*types, "std_msgs/String"}
    twists.publish(0.2, 0.1)
    assert {kind for _, kind, _ in node.published} == types
    for _, kind, said in node.published:
        twist = said if kind == TWIST else said.twist
        assert (twist.linear.x, twist.angular.z) == (0.2, 0.1)
    assert not twists.unheard()
    node.types = set()
    node.published = []
    twists.publish(0.0, 0.0)
    assert {kind for _, kind, _ in node.published} == types, "a gap in the graph must not hold back a stop"


def test_a_type_that_is_asked_for_stays_and_a_mismatch_is_named() -> None:
    node = FakeNode(TWIST_STAMPED)
    twists = TwistPublisher(node, "/cmd_vel", False, CommandHeader())
    twists.publish(0.2, 0.0)
    assert [kind for _, kind, _ in node.published] == [TWIST]
    assert twists.unheard() == f"/cmd_vel is subscribed as {TWIST_STAMPED}, not as {TWIST}; remove the option command"


def test_stamps_follow_the_clock_of_the_robot() -> None:
    header = CommandHeader()
    assert header.at(500.0) == {"stamp": {"sec": 0, "nanosec": 0}, "frame_id": "base_link"}
    stamp = {"sec": 1_800_000_000, "nanosec": 990_000_001}
    header.follow(message("nav_msgs/Odometry", header={"stamp": stamp}, child_frame_id="base_footprint"), 500.0)
    assert header.at(500.25) == {"stamp": {"sec": 1_800_000_001, "nanosec": 240_000_001}, "frame_id": "base_footprint"}
    header.follow(message("geometry_msgs/PoseWithCovarianceStamped", header={"stamp": {"sec": 7}}), 501.0)
    assert header.at(501.0) == {"stamp": {"sec": 7, "nanosec": 0}, "frame_id": "base_link"}, "a simulator was reset"
    header.follow(message("nav_msgs/Odometry"), 502.0)
    assert header.at(502.1)["stamp"] == {"sec": 0, "nanosec": 0}, "receivers replace an exact zero only"
