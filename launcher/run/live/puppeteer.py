"""Publishes where the simulated persons are, so that their bodies in a simulator of ROS 2 follow them."""

from __future__ import annotations

from pathlib import Path
from typing import Final

from agents.mission import Mission
from agents.ros2.messages import message
from agents.ros2.middleware import Node, Publisher
from agents.simulated.bodies.body_places import BODIES, BodyPlaces
from agents.simulated.ground_truth import GroundTruth
from agents.simulated.puppets import Puppets

PERIOD_S: Final = 0.05
KIND: Final = "std_msgs/Float64"


class Puppeteer:
    """Moves the :mod:`~agents.simulated.puppets` of the run in a folder."""

    def __init__(self, mission: Mission, truth: GroundTruth, folder: Path) -> None:
        self._puppets = Puppets(mission, truth)
        self._file = folder / BODIES
        self._names = mission.bodies
        self._places: BodyPlaces | None = None
        self._publishers: dict[str, Publisher] = {}
        self._due_s = 0.0

    def publish(self, node: Node, now_s: float) -> None:
        """Publish all joints, if that is due at this mission time."""
        if now_s < self._due_s:
            return
        self._due_s = now_s + PERIOD_S
        try:
            self._places = self._places or BodyPlaces(self._file, self._names)
        except (FileNotFoundError, ValueError):
            return  # the launcher has yet to write the file
        for topic, position_m in self._puppets.joints(now_s, self._places.get).items():
            if topic not in self._publishers:
                self._publishers[topic] = node.publisher(topic, KIND)
            self._publishers[topic].write(message(KIND, data=position_m))
