"""How rmw_zenoh maps ROS 2 onto zenoh: key expressions, liveliness tokens and attachments.

Sources: ``docs/design.md`` and ``liveliness_utils.cpp`` of github.com/ros2/rmw_zenoh.
"""

from __future__ import annotations

import hashlib
import struct
from dataclasses import dataclass
from typing import Final

from agents.ros2.graph import Endpoint
from agents.ros2.messages import DEFINITIONS, ros_name, wire_name
from agents.ros2.type_hashes import type_hash

PUBLISHER: Final = "MP"
SUBSCRIPTION: Final = "MS"

ALL_TOKENS: Final = "@ros2_lv/**"

NO_HASH: Final = "TypeHashNotSupported"
"""ROS 2 Humble has no type hashes, and writes this in their place."""

_BEST_EFFORT: Final = "2"
_TRANSIENT_LOCAL: Final = "1"
"""The numbers that stand for best effort and transient-local in a token, as in ``rmw/types.h``."""


@dataclass(frozen=True)
class NodeId:
    """A node in the ROS graph. It is the only node of its zenoh session, and has no namespace and no enclave."""

    domain: int
    session: str
    name: str

    def token(self) -> str:
        """The liveliness token of the node itself."""
        return self._token(0, "NN")

    def endpoint_token(self, number: int, role: str, topic: str, kind: str, hashed: str, latched: bool) -> str:
        """The liveliness token of a publisher or subscription that is reliable and keeps one message.

        Args:
            number: the endpoint's number within the node, from 1.
            role: :data:`PUBLISHER` or :data:`SUBSCRIPTION`.
            topic: the full name of the topic.
            kind: the message type, such as ``geometry_msgs/Twist``.
            hashed: the hash of that type, or :data:`NO_HASH`.
            latched: whether its durability is transient-local.
        """
        # reliability : durability : history, depth : deadline : lifespan : liveliness, with defaults left out
        qos = f":{'1' if latched else ''}:,1:,:,:,,"
        return f"{self._token(number, role)}/{_mangled(topic)}/{wire_name(kind)}/{hashed}/{qos}"

    def owns(self, token: str) -> bool:
        """Whether a liveliness token is of this node's session."""
        return token.startswith(f"@ros2_lv/{self.domain}/{self.session}/")

    def _token(self, number: int, role: str) -> str:
        return f"@ros2_lv/{self.domain}/{self.session}/0/{number}/{role}/%/%/{self.name}"


def topic_key(domain: int, topic: str, kind: str, hashed: str) -> str:
    """The key expression on which the messages of a topic travel."""
    return f"{domain}{topic}/{wire_name(kind)}/{hashed}"


def tokens_on(domain: int, topic: str, role: str) -> str:
    """The key expression that matches the tokens of all publishers, or of all subscriptions, of a topic."""
    return f"@ros2_lv/{domain}/*/*/*/{role}/*/*/*/{_mangled(topic)}/*/*/*/**"


def type_in(token: str) -> tuple[str, str]:
    """Return the type, such as ``geometry_msgs/Twist``, and the type's hash from a token of :func:`tokens_on`."""
    on_wire, hashed = token.split("/")[10:12]
    return ros_name(on_wire), hashed


def marked_kind(kind: str, hashed: str) -> str:
    """Return the type's name. If the hash differs from the known hash, the name begins with "another version of"."""
    return f"another version of {kind}" if kind in DEFINITIONS and hashed not in (NO_HASH, type_hash(kind)) else kind


def domain_in(token: str) -> int | None:
    """The ROS domain of a liveliness token; None if the token names none."""
    domain = token.partition("/")[2].partition("/")[0]
    return int(domain) if domain.isdecimal() else None


def endpoint_in(token: str) -> Endpoint | None:
    """The publisher or subscription for which a liveliness token stands; None for any other token."""
    parts = token.split("/")
    if len(parts) < 13 or parts[5] not in (PUBLISHER, SUBSCRIPTION):
        return None
    namespace = parts[7].replace("%", "/")
    topic = parts[9].replace("%", "/")
    reliability, durability, *_ = *parts[12].split(":"), ""
    kind = marked_kind(*type_in(token))
    node = f"{namespace.rstrip('/')}/{parts[8]}"
    return Endpoint(
        topic=topic,
        kind=kind,
        publishes=parts[5] == PUBLISHER,
        reliable=reliability != _BEST_EFFORT,
        latched=durability == _TRANSIENT_LOCAL,
        node=node,
    )


def attachment(sequence: int, unix_ns: int, token: str) -> bytes:
    """The 33 bytes that go with each message: its number from 1, its time, and the GID of its publisher.

    rmw_zenoh counts lost messages by GID, so a GID has to be unique. The GID is a hash of the publisher's token, as in
    rmw_zenoh. This function uses BLAKE2 in place of XXH3.
    """
    return struct.pack("<qqB", sequence, unix_ns, 16) + hashlib.blake2b(token.encode(), digest_size=16).digest()


def _mangled(name: str) -> str:
    return name.replace("/", "%")
