"""Tells a ROS 2 robot its storey, so that its own nodes can change the map or the gait."""

from __future__ import annotations

from agents.ros2.messages import message
from agents.ros2.middleware import Node, Publisher


class StoreyTopic:
    """A latched topic of ``std_msgs/String``. The topic is created at the first call of :meth:`publish`."""

    def __init__(self, node: Node, topic: str) -> None:
        self._node = node
        self._topic = topic
        self._publisher: Publisher | None = None

    def publish(self, name: str, stairs_to: str) -> None:
        """Publish the name of the storey, or on stairs a text such as ``stairs from ground to first``."""
        if self._publisher is None:
            self._publisher = self._node.publisher(self._topic, "std_msgs/String", latched=True)
        text = f"stairs from {name} to {stairs_to}" if stairs_to else name
        self._publisher.write(message("std_msgs/String", data=text))
