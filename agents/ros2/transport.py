"""What the ROS 2 driver needs of a middleware, and the choice between DDS and rmw_zenoh."""

from __future__ import annotations

import os
from typing import Any, Final, Protocol

LOOPBACK: Final = "127.0.0.1"


class NoRosDomain(RuntimeError):
    """A ROS domain cannot be joined; the text says why, with a remedy."""


class Publisher(Protocol):
    """Publishes messages of one type on one topic."""

    def write(self, message: Any, /) -> None:
        """Publish a message that :func:`agents.ros2.messages.message` has made."""


class Receiver(Protocol):
    """Keeps the latest messages of one topic."""

    def take(self) -> Any:
        """The oldest message that is kept and has not been taken; else None. Never waits."""


class Node(Protocol):
    """A ROS 2 node. Topics are full names such as ``/robot2/cmd_vel``, kinds are types such as ``geometry_msgs/Twist``.

    One thread at a time may use a node and what it has created.
    """

    def publisher(self, topic: str, kind: str, *, latched: bool = False) -> Publisher:
        """Create a publisher. A latched one (transient-local) keeps its last message for later subscriptions."""

    def subscription(self, topic: str, kind: str, *, latched: bool = False, depth: int = 1) -> Receiver:
        """Create a subscription that keeps ``depth`` messages.

        A latched one is for latched publishers, and also gets the messages that they keep.
        """

    def subscribed_types(self, topic: str) -> set[str]:
        """The message types with which other nodes subscribe to a topic now."""

    def close(self) -> None:
        """End the use of this node."""


def open_node(
    domain: int | None = None, interface: str = LOOPBACK, zenoh_router: str = "", name: str = "sightline"
) -> Node:
    """Join a ROS domain: through a router of rmw_zenoh if one is given, else over DDS.

    Args:
        domain: ``ROS_DOMAIN_ID`` of the other nodes; None: the value of that variable here, or 0.
        interface: for DDS, the address of the network interface to use.
        zenoh_router: endpoint of the router, such as ``tcp/127.0.0.1:7447``.
        name: of the node in the graph of rmw_zenoh.

    Raises:
        NoRosDomain: there is no such interface, or no router answers.
        ModuleNotFoundError: DDS is asked for, and cyclonedds is not installed.
    """
    if zenoh_router:
        from agents.ros2.zenoh_node import ZenohNode

        return ZenohNode(zenoh_router, domain, name)
    from agents.ros2.node import Ros2Node

    return Ros2Node(domain, interface)


def domain_number(domain: int | None) -> int:
    """The given domain, or that of ``ROS_DOMAIN_ID``, or 0. Raises NoRosDomain if that variable is no number."""
    if domain is not None:
        return domain
    text = os.environ.get("ROS_DOMAIN_ID", "").strip() or "0"
    if not text.isdecimal():
        raise NoRosDomain(f"ROS_DOMAIN_ID is '{text}'; set it to the number of the robot's domain")
    return int(text)
