"""Subscribes to the topics of a robot's ranging radios, and adds the radio's position to each new range."""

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
"""Queue depth of each subscription. A radio may publish one message for each tag in a burst."""

MOST_CALLS: Final = 15
"""Greatest number of calls for which a problem is held back, so that good ranges are not lost. A call that has no
ranges raises the problem at once."""

SensorPose: TypeAlias = Callable[[Any, tuple[float, float, float]], Pose | None]
"""Returns a sensor's pose at the stamp of a message, given the sensor's pose on the robot. Returns None if the robot's
pose at that stamp is unknown."""


class RangeRadio:
    """The ranging radios of one robot.

    Args:
        node: a node in the robot's ROS domain.
        topics: the topics that carry ranges.
    """

    def __init__(self, node: Node, topics: Sequence[RangeTopic]) -> None:
        self._listeners = [_Listener(node, topic, self._complain) for topic in topics]
        self._problem = ""
        self._calls = 0
        self._taken_s = -math.inf

    def take(self, sensor_pose: SensorPose, now_s: float) -> list[Ranged]:
        """The newest range to each target on each topic, if it has come since the last call.

        Args:
            sensor_pose: looks up the radio's pose at a stamp.
            now_s: the time by the clock of the robot's stamps; zero while that is unknown.

        Raises:
            ValueError: a message could not be used. The sentence has a remedy.
        """
        if now_s <= 0.0:
            for listener in self._listeners:
                listener.messages()  # drop the messages, because their age is unknown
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
        newest = {one.to: one for received in self.messages() for one in self._new.read(received, after_s, now_s)}
        for to, range_m, bound_m, stamp_s, slant in newest.values():
            stamp = {"sec": int(stamp_s), "nanosec": int(stamp_s % 1.0 * 1e9)}
            pose = sensor_pose(message("sensor_msgs/Range", header={"stamp": stamp}), (*self._topic.at, 0.0))
            if pose is None:
                self._complain(f"the ranges on {self._topic.topic} have no pose of their time; publish poses, too")
            else:
                yield Ranged((pose.x_m, pose.y_m), range_m, bound_m, to, max(now_s - stamp_s, 0.0), slant)

    def messages(self) -> list[Any]:
        """Take the messages that have arrived, oldest first."""
        taken = []
        for _ in range(KEPT):
            try:
                received = self._subscription.take()
            except Exception:  # Cyclone DDS may raise any exception for malformed bytes
                self._complain(f"the messages on {self._topic.topic} do not fit the definition; copy it anew")
                continue
            if received is None:
                break
            taken.append(received)
        return taken
