"""The publishers and subscriptions of other ROS 2 nodes, as either middleware shows them."""

from __future__ import annotations

from typing import NamedTuple, Protocol

from agents.ros2.middleware import Node


class Endpoint(NamedTuple):
    """A publisher or a subscription."""

    topic: str
    """The full name of the topic."""
    kind: str
    """The message type, such as ``nav_msgs/Odometry``."""
    publishes: bool
    reliable: bool = True
    latched: bool = False
    """Whether the durability is transient-local."""
    node: str = ""
    """The full name of the endpoint's node. Only rmw_zenoh reports it."""


class GraphNode(Node, Protocol):
    """A node that can list the graph. The nodes for DDS and for rmw_zenoh both implement this protocol."""

    def endpoints(self) -> list[Endpoint]:
        """The endpoints of other nodes in this domain, as far as they have been discovered. May wait for a second."""

    def other_domains(self) -> set[int]:
        """The other domains in which nodes are known to be. May wait for a second."""
