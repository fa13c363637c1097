"""A ROS 2 node over DDS, by Eclipse Cyclone DDS. It needs no ROS installation."""

from __future__ import annotations

import os
from typing import Any, Final
from xml.sax.saxutils import quoteattr

from cyclonedds.builtin import BuiltinDataReader, BuiltinTopicDcpsPublication, BuiltinTopicDcpsSubscription
from cyclonedds.core import DDSException, InstanceState
from cyclonedds.domain import Domain, DomainParticipant
from cyclonedds.pub import DataWriter
from cyclonedds.qos import Policy, Qos
from cyclonedds.sub import DataReader
from cyclonedds.topic import Topic
from cyclonedds.util import duration

from agents.ros2.graph import Endpoint
from agents.ros2.messages import message_type, ros_name
from agents.ros2.middleware import LOOPBACK, NoRosDomain, Publisher, domain_number

TYPES_BY_NAME: Final = (
    "<Compatibility><IgnoreTypeInformation>1.15,1.16</IgnoreTypeInformation></Compatibility>"  # eProsima, Eclipse
)
"""ROS describes its types to DDS in ways that Cyclone refuses, such as arrays. Their names say enough."""

_domains: dict[int, tuple[Domain, str]] = {}
"""The domains of this process, each with its network interface. Cyclone allows one configuration for a domain."""


class Subscription:
    """Receives the latest messages of a topic."""

    def __init__(self, reader: DataReader[Any]) -> None:
        self._reader = reader

    def take(self) -> Any:
        """The oldest message that is kept and has not been taken; else None."""
        while samples := self._reader.take(1):
            if samples[0].sample_info.valid_data:  # other samples say that a publisher has left
                return samples[0]
        return None


class _Discovery:
    """Follows the publishers, or the subscriptions, of a domain."""

    def __init__(self, participant: Any, *, publishes: bool) -> None:
        topic = BuiltinTopicDcpsPublication if publishes else BuiltinTopicDcpsSubscription
        self._changes, self._publishes, self._own = BuiltinDataReader(participant, topic), publishes, participant.guid
        self._alive: dict[Any, Endpoint] = {}

    def endpoints(self) -> list[Endpoint]:
        """The endpoints of other nodes on ROS topics."""
        while changes := self._changes.take(64):
            for one in changes:
                is_foreign = one.sample_info.valid_data and one.participant_key != self._own
                if one.sample_info.instance_state != InstanceState.Alive:
                    self._alive.pop(one.key, None)
                elif is_foreign and one.topic_name.startswith("rt/"):
                    reliable = Policy.Reliability.BestEffort not in one.qos
                    latched = Policy.Durability.TransientLocal in one.qos
                    endpoint = Endpoint(one.topic_name[2:], ros_name(one.type_name), self._publishes, reliable, latched)
                    self._alive[one.key] = endpoint
        return list(self._alive.values())


class Ros2Node:
    """A :class:`agents.ros2.middleware.Node` for robots whose middleware is DDS, the default of ROS 2.

    Args:
        domain: ``ROS_DOMAIN_ID`` of the others; None: what that variable says here, or 0.
        interface: address of the network interface to use. On 127.0.0.1, only programs of this machine are heard. If
            ``CYCLONEDDS_URI`` is set, that configuration counts instead.

    Raises:
        NoRosDomain: there is no such interface, the configuration is malformed, or this process has joined the
            domain at another interface.
    """

    def __init__(self, domain: int | None = None, interface: str = LOOPBACK) -> None:
        number = domain_number(domain)
        theirs = os.environ.get("CYCLONEDDS_URI")
        if number in _domains and not theirs and (joined := _domains[number][1]) != interface:
            raise NoRosDomain(
                f"ROS domain {number} cannot be joined at {interface}, because this process has joined it at {joined}; "
                "give all robots of a domain one interface, or name both in CYCLONEDDS_URI"
            )
        try:
            if number not in _domains:
                _domains[number] = Domain(number, _configuration(interface)), interface
            self._participant = DomainParticipant(number)
        except DDSException as problem:
            remedy = "fix CYCLONEDDS_URI" if theirs else "give the address of an interface that `ip address` shows"
            raise NoRosDomain(f"ROS domain {number} cannot be joined at {interface}; {remedy}") from problem
        self._readers = _Discovery(self._participant, publishes=False)

    def publisher(self, topic: str, kind: str, *, latched: bool = False) -> Publisher:
        """Create a reliable publisher, as ROS subscriptions ask for by default."""
        writer: Publisher = DataWriter(self._participant, self._topic(topic, kind), _reliable(latched))
        return writer

    def subscription(self, topic: str, kind: str, *, latched: bool = False, depth: int = 1) -> Subscription:
        """Create a subscription. It is best-effort, which matches every publisher, unless it is latched."""
        history = Policy.History.KeepLast(depth)
        wanted = _reliable(latched, depth) if latched else Qos(Policy.Reliability.BestEffort, history)
        return Subscription(DataReader(self._participant, self._topic(topic, kind), wanted))

    def subscribed_types(self, topic: str) -> set[str]:
        """The message types with which other nodes subscribe to a topic now."""
        return {one.kind for one in self._readers.endpoints() if one.topic == topic}

    def endpoints(self) -> list[Endpoint]:
        """The publishers and subscriptions of other nodes that have been discovered."""
        writers = _Discovery(self._participant, publishes=True)  # a new reader gets all that Cyclone knows
        return writers.endpoints() + self._readers.endpoints()

    def other_domains(self) -> set[int]:
        """None are known: each domain of DDS has its own ports."""
        return set()

    def close(self) -> None:
        """Do nothing: Cyclone DDS leaves the domain when the node and its publishers are garbage collected."""

    def _topic(self, topic: str, kind: str) -> Any:
        return Topic(self._participant, f"rt{topic}", message_type(kind))


def _reliable(latched: bool, depth: int = 1) -> Any:
    durability = Policy.Durability.TransientLocal if latched else Policy.Durability.Volatile
    return Qos(Policy.Reliability.Reliable(duration(milliseconds=50)), Policy.History.KeepLast(depth), durability)


def _configuration(interface: str) -> str:
    """For Cyclone: on loopback as ROS itself with ``ROS_AUTOMATIC_DISCOVERY_RANGE=LOCALHOST``."""
    if theirs := os.environ.get("CYCLONEDDS_URI"):
        return f"<CycloneDDS><Domain>{TYPES_BY_NAME}</Domain></CycloneDDS>,{theirs}"
    general = f"<Interfaces><NetworkInterface address={quoteattr(interface)}/></Interfaces>"
    discovery = "<ParticipantIndex>auto</ParticipantIndex><MaxAutoParticipantIndex>119</MaxAutoParticipantIndex>"
    if interface == LOOPBACK:
        general += "<AllowMulticast>false</AllowMulticast>"
        discovery += f"<Peers><Peer address='{LOOPBACK}'/></Peers>"
    return (
        f"<CycloneDDS><Domain><General>{general}</General><Discovery>{discovery}</Discovery>{TYPES_BY_NAME}"
        "</Domain></CycloneDDS>"
    )
