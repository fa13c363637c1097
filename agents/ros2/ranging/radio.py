"""Subscribes to the topics of a robot's ranging radios, and gives each new range the place where it was measured."""

from __future__ import annotations

import math
from collections.abc import Callable, Iterator, Sequence
from typing import Any, Final, TypeAlias

from agents.driver import Pose, Ranged
from agents.ros2.messages import message
from agents.ros2.ranging.readings import NewRange, NewRanges
from agents.ros2.ranging.topics import RangeTopic
from agents.ros2.transport import Node

KEPT: Final = 64
"""Messages of one topic between two calls. A radio may publish one for each tag in a burst."""

SensorPose: TypeAlias = Callable[[Any, tuple[float, float, float]], Pose | None]
"""Says where a sensor with this place on the robot was at the stamp of a message; None if that is unknown."""


class RangeRadio:
    """The ranging radios of one robot.

    Args:
        node: in the robot's ROS domain.
        topics: that carry ranges.
    """

    def __init__(self, node: Node, topics: Sequence[RangeTopic]) -> None:
        self._listeners = [_Listener(node, topic) for topic in topics]
        self._taken_s = -math.inf

    def take(self, sensor_pose: SensorPose, now_s: float) -> list[Ranged]:
        """The newest range to each target on each topic, if it has come since the last call.

        Args:
            sensor_pose: knows where the robot was.
            now_s: the time by the clock of the robot's stamps.

        Raises:
            ValueError: there is no such range, and the last message of a topic could not be used.
        """
        after_s, self._taken_s = self._taken_s if self._taken_s <= now_s else -math.inf, now_s
        ranges = [one for listener in self._listeners for one in listener.take(sensor_pose, after_s, now_s)]
        problems = [listener.problem for listener in self._listeners if listener.problem]
        if problems and not ranges:
            raise ValueError(problems[0])
        return ranges


class _Listener:
    """Of one topic."""

    def __init__(self, node: Node, topic: RangeTopic) -> None:
        self.problem = ""
        self._topic, self._readings = topic, NewRanges(topic)
        self._subscription = node.subscription(topic.topic, topic.kind, depth=KEPT)

    def take(self, sensor_pose: SensorPose, after_s: float, now_s: float) -> Iterator[Ranged]:
        for to, range_m, bound_m, stamp_s in self._newest(after_s, now_s):
            stamp = {"sec": int(stamp_s), "nanosec": int(stamp_s % 1.0 * 1e9)}
            pose = sensor_pose(message("sensor_msgs/Range", header={"stamp": stamp}), (*self._topic.at, 0.0))
            if pose is None:
                self.problem = f"the ranges on {self._topic.topic} have no pose of their time; publish poses, too"
            else:
                yield Ranged((pose.x_m, pose.y_m), range_m, bound_m, to, max(now_s - stamp_s, 0.0))

    def _newest(self, after_s: float, now_s: float) -> list[NewRange]:
        newest: dict[str, NewRange] = {}
        for _ in range(KEPT):
            try:
                said = self._subscription.take()
            except Exception:  # Cyclone DDS raises whatever the wrong bytes lead to
                self.problem = f"the messages on {self._topic.topic} do not fit the definition; copy it anew"
                continue
            if said is None:
                break
            newest.update((reading.to, reading) for reading in self._readings.read(said, after_s, now_s))
            self.problem = self._readings.problem
        return [*newest.values()]
