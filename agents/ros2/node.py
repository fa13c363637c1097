"""A ROS 2 node over DDS, by Eclipse Cyclone DDS. It needs no ROS installation."""

from __future__ import annotations

import os
from typing import Any, Final
from xml.sax.saxutils import quoteattr

from cyclonedds.builtin import BuiltinDataReader, BuiltinTopicDcpsSubscription
from cyclonedds.core import DDSException, InstanceState
from cyclonedds.domain import Domain, DomainParticipant
from cyclonedds.pub import DataWriter
from cyclonedds.qos import Policy, Qos
from cyclonedds.sub import DataReader
from cyclonedds.topic import Topic
from cyclonedds.util import duration

from agents.ros2.messages import message_type, ros_name
from agents.ros2.transport import LOOPBACK, NoRosDomain, Publisher, domain_number

TYPES_BY_NAME: Final = (
    "<Compatibility><IgnoreTypeInformation>1.15,1.16</IgnoreTypeInformation></Compatibility>"  # eProsima, Eclipse
)
"""ROS describes its types to DDS in ways that Cyclone refuses, such as arrays. Their names say enough."""

_domains: dict[int, Domain] = {}
"""Those of this process, which has one configuration for each."""


class Subscription:
    """Receives the latest message of a topic."""

    def __init__(self, reader: DataReader[Any]) -> None:
        self._reader = reader

    def take(self) -> Any:
        """The latest message, if it is new; else None."""
        heard = [said for said in self._reader.take(1) if said.sample_info.valid_data]  # others say that one has left
        return heard[-1] if heard else None


class Ros2Node:
    """A :class:`agents.ros2.transport.Node` for robots whose middleware is DDS, the default of ROS 2.

    Args:
        domain: ``ROS_DOMAIN_ID`` of the others; None: what that variable says here, or 0.
        interface: address of the network interface to use. On 127.0.0.1, only programs of this machine are heard. If
            ``CYCLONEDDS_URI`` is set, that configuration counts instead.

    Raises:
        NoRosDomain: there is no such interface, or the configuration is malformed.
    """

    def __init__(self, domain: int | None = None, interface: str = LOOPBACK) -> None:
        number = domain_number(domain)
        try:
            if number not in _domains:
                _domains[number] = Domain(number, _configuration(interface))
            self._participant = DomainParticipant(number)
        except DDSException as problem:
            theirs = os.environ.get("CYCLONEDDS_URI")
            remedy = "fix CYCLONEDDS_URI" if theirs else "give the address of an interface that `ip address` shows"
            raise NoRosDomain(f"ROS domain {number} cannot be joined at {interface}; {remedy}") from problem
        self._discovery = BuiltinDataReader(self._participant, BuiltinTopicDcpsSubscription)
        self._readers: dict[Any, tuple[str, str]] = {}
        """Topic and type of each subscription in the domain, by its key."""

    def publisher(self, topic: str, kind: str, *, latched: bool = False) -> Publisher:
        """Create a reliable publisher, as ROS subscriptions ask for by default."""
        writer: Publisher = DataWriter(self._participant, self._topic(topic, kind), _reliable(latched))
        return writer

    def subscription(self, topic: str, kind: str, *, latched: bool = False) -> Subscription:
        """Create a subscription. It is best-effort, which matches every publisher, unless it is latched."""
        wanted = _reliable(latched) if latched else Qos(Policy.Reliability.BestEffort, Policy.History.KeepLast(1))
        return Subscription(DataReader(self._participant, self._topic(topic, kind), wanted))

    def subscribed_types(self, topic: str) -> set[str]:
        """The message types with which nodes subscribe to a topic now."""
        while changes := self._discovery.take(64):
            for reader in changes:
                if reader.sample_info.instance_state != InstanceState.Alive:
                    self._readers.pop(reader.key, None)
                elif reader.sample_info.valid_data:
                    self._readers[reader.key] = reader.topic_name, ros_name(reader.type_name)
        return {kind for name, kind in self._readers.values() if name == f"rt{topic}"}

    def close(self) -> None:
        """Do nothing: Cyclone DDS leaves the domain when the node and its publishers are garbage collected."""

    def _topic(self, topic: str, kind: str) -> Any:
        return Topic(self._participant, f"rt{topic}", message_type(kind))


def _reliable(latched: bool) -> Any:
    durability = Policy.Durability.TransientLocal if latched else Policy.Durability.Volatile
    return Qos(Policy.Reliability.Reliable(duration(milliseconds=50)), Policy.History.KeepLast(1), durability)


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
