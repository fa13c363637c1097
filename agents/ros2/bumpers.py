"""Reads the bumper, the cliff sensors and the wheel switches of a Create 3, the base of a TurtleBot 4.

Source: ``HazardDetection.msg`` of iRobotEducation/irobot_create_msgs.
"""

from __future__ import annotations

import math
from typing import Final

from agents.ros2.messages import Field, OwnType
from agents.ros2.middleware import Node

_HEADER: Final = Field("header", "std_msgs/Header", None)
_DETECTION: Final = OwnType("irobot_create_msgs/HazardDetection", [_HEADER, Field("type", "uint8", None)])
HAZARDS: Final = OwnType("irobot_create_msgs/HazardDetectionVector", [_HEADER, Field("detections", _DETECTION, 0)])

BUMP = 1
CLIFF = 2
STALL = 3
WHEEL_DROP = 4
MEANINGS: Final = {
    BUMP: "its bumper has touched something",
    CLIFF: "its cliff sensors see a drop; close that area by an order",
    STALL: "its wheels have stalled",
    WHEEL_DROP: "a wheel has left the floor",
}
"""The types of detection that stop a robot. The types for the reversing limit and for a nearby object do not stop
it."""

HOLDS_S: Final = 1.0
"""Time for which a detection counts. The base backs away at once by its own reflex, but the map needs time to get the
obstacle."""

NEW_S: Final = 0.3
"""For this long after a detection, the robot is still near the position at which it met the obstacle."""

MOST_KEPT: Final = 16
"""Queue depth of the subscription. A Create 3 reports 62 times a second, and a touch may be in only one report."""


class Bumpers:
    """Follows the hazard detections of a base. Times are seconds of one monotonic clock.

    Args:
        node: a node in the robot's ROS domain.
        topic: the full name of the base's ``hazard_detection``; empty if it has none.
    """

    def __init__(self, node: Node, topic: str) -> None:
        self._reports = node.subscription(topic, HAZARDS, depth=MOST_KEPT) if topic else None
        self._type = WHEEL_DROP
        self._felt_s = -math.inf

    def listen(self, now_s: float) -> None:
        """Process the reports that have arrived."""
        for report in () if self._reports is None else iter(self._reports.take, None):
            if types := MEANINGS.keys() & {one.type for one in report.detections}:
                self._type = max(types, key=_urgency)
                self._felt_s = now_s

    def hazard(self, now_s: float) -> str:
        """Return the hazard that keeps the robot from driving forwards; empty if there is none."""
        return MEANINGS[self._type] if now_s < self._felt_s + HOLDS_S else ""

    def has_bumped(self, now_s: float) -> bool:
        """Whether the robot has just met an obstacle that belongs in the map. Being lifted does not count."""
        return now_s < self._felt_s + NEW_S and self._type != WHEEL_DROP


def _urgency(kind: int) -> tuple[bool, bool]:
    """Rank a detection. A lifted robot sees cliffs too, and wheels also stall at a cliff."""
    return kind == WHEEL_DROP, kind == CLIFF
