"""The interface that the ROS 2 driver needs of a middleware, whether that is DDS or rmw_zenoh."""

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
        """Take the oldest message from the queue; None if the queue is empty. Never waits."""


class Node(Protocol):
    """A ROS 2 node. Topics are full names such as ``/robot2/cmd_vel``, kinds are types such as ``geometry_msgs/Twist``.

    One thread at a time may use a node and what it has created.
    """

    def publisher(self, topic: str, kind: str, *, latched: bool = False) -> Publisher:
        """Create a publisher. A latched one (transient-local) keeps its last message for later subscriptions."""

    def subscription(self, topic: str, kind: str, *, latched: bool = False, depth: int = 1) -> Receiver:
        """Create a subscription that keeps ``depth`` messages.

        A latched subscription matches only latched publishers, and also gets the messages that they have kept.
        """

    def subscribed_types(self, topic: str) -> set[str]:
        """The message types with which other nodes subscribe to a topic now."""

    def close(self) -> None:
        """End the use of this node."""


def domain_number(domain: int | None) -> int:
    """The given domain, or that of ``ROS_DOMAIN_ID``, or 0. Raises NoRosDomain if that variable is no number."""
    if domain is not None:
        return domain
    text = os.environ.get("ROS_DOMAIN_ID", "").strip() or "0"
    if not text.isdecimal():
        raise NoRosDomain(f"ROS_DOMAIN_ID is '{text}'; set it to the number of the robot's domain")
    return int(text)
