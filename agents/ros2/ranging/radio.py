"""Subscribes to the topics of a robot's ranging radios, and gives each new range the place where it was measured."""

from __future__ import annotations

import math
from collections.abc import Callable, Iterator, Sequence
from typing import Any, Final, TypeAlias

from agents.driver import Pose, Ranged
from agents.ros2.messages import message
from agents.ros2.middleware import Node
from agents.ros2.ranging.readings import NewRanges
from agents.ros2.ranging.topics import RangeTopic

KEPT: Final = 64
"""Messages of one topic between two calls. A radio may publish one for each tag in a burst."""

MOST_CALLS: Final = 15
"""A problem is raised by the first call that has no ranges to return, and after this many calls at the latest."""

SensorPose: TypeAlias = Callable[[Any, tuple[float, float, float]], Pose | None]
"""Says where a sensor with this place on the robot was at the stamp of a message; None if that is unknown."""


class RangeRadio:
    """The ranging radios of one robot.

    Args:
        node: in the robot's ROS domain.
        topics: that carry ranges.
    """

    def __init__(self, node: Node, topics: Sequence[RangeTopic]) -> None:
        self._listeners = [_Listener(node, topic, self._complain) for topic in topics]
        self._problem = ""
        self._calls = 0
        self._taken_s = -math.inf

    def take(self, sensor_pose: SensorPose, now_s: float) -> list[Ranged]:
        """The newest range to each target on each topic, if it has come since the last call.

        Args:
            sensor_pose: knows where the robot was.
            now_s: the time by the clock of the robot's stamps; zero while that is unknown.

        Raises:
            ValueError: a message could not be used. The sentence has a remedy.
        """
        if now_s <= 0.0:
            for listener in self._listeners:
                listener.messages()  # their age is unknown
            return []
        after_s = self._taken_s if self._taken_s <= now_s else -math.inf
        self._taken_s = now_s
        ranges = [one for listener in self._listeners for one in listener.take(sensor_pose, after_s, now_s)]
        self._calls += bool(self._problem)
        if self._problem and (not ranges or self._calls >= MOST_CALLS):
            problem = self._problem
            self._problem = ""
            self._calls = 0
            raise ValueError(problem)
        return ranges

    def _complain(self, problem: str) -> None:
        self._problem = self._problem or problem


class _Listener:
    """The listener of one topic."""

    def __init__(self, node: Node, topic: RangeTopic, complain: Callable[[str], None]) -> None:
        self._topic = topic
        self._complain = complain
        self._new = NewRanges(topic, complain)
        self._subscription = node.subscription(topic.topic, topic.kind, depth=KEPT)

    def take(self, sensor_pose: SensorPose, after_s: float, now_s: float) -> Iterator[Ranged]:
        newest = {one.to: one for said in self.messages() for one in self._new.read(said, after_s, now_s)}
        for to, range_m, bound_m, stamp_s, slant in newest.values():
            stamp = {"sec": int(stamp_s), "nanosec": int(stamp_s % 1.0 * 1e9)}
            pose = sensor_pose(message("sensor_msgs/Range", header={"stamp": stamp}), (*self._topic.at, 0.0))
            if pose is None:
                self._complain(f"the ranges on {self._topic.topic} have no pose of their time; publish poses, too")
            else:
                yield Ranged((pose.x_m, pose.y_m), range_m, bound_m, to, max(now_s - stamp_s, 0.0), slant)

    def messages(self) -> list[Any]:
        """Take those that have come, oldest first."""
        taken = []
        for _ in range(KEPT):
            try:
                said = self._subscription.take()
            except Exception:  # Cyclone DDS raises whatever the wrong bytes lead to
                self._complain(f"the messages on {self._topic.topic} do not fit the definition; copy it anew")
                continue
            if said is None:
                break
            taken.append(said)
        return taken
