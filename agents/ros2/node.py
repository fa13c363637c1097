"""A ROS 2 node over DDS, by Eclipse Cyclone DDS. It needs no ROS installation."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any, Final
from weakref import WeakValueDictionary

from cyclonedds.builtin import BuiltinDataReader, BuiltinTopicDcpsPublication, BuiltinTopicDcpsSubscription
from cyclonedds.core import DDSException, InstanceState
from cyclonedds.domain import Domain, DomainParticipant
from cyclonedds.pub import DataWriter
from cyclonedds.qos import Policy, Qos
from cyclonedds.sub import DataReader
from cyclonedds.topic import Topic
from cyclonedds.util import duration

from agents.ros2.dds_settings import OWN_FILE, choose_interface, configuration, describe_interface
from agents.ros2.graph import Endpoint
from agents.ros2.messages import message_type, ros_name
from agents.ros2.middleware import NoRosDomain, Publisher, domain_number
from agents.ros2.node_entry import LONG_ID, SHORT_ID, TOPIC, entry_type, node_entry
from agents.ros2.type_hashes import type_hash

_HASH: Final = b"typehash="
"""Since Iron, the user data of each endpoint has this key."""

_domains: dict[int, tuple[Domain, str]] = {}
"""The domains of this process, each with its network interface. Cyclone allows one configuration for a domain."""


class Subscription:
    """Receives the latest messages of a topic."""

    def __init__(self, reader: DataReader[Any]) -> None:
        self._reader = reader

    def take(self) -> Any:
        """Take the oldest message from the queue; None if the queue is empty."""
        while samples := self._reader.take(1):
            if samples[0].sample_info.valid_data:  # other samples say that a publisher has left
                return samples[0]
        return None


class _Publisher:
    """Publishes on a topic. The node has no thread, so it updates its view of the graph with each message."""

    def __init__(self, writer: DataWriter[Any], look: Callable[[], object]) -> None:
        self._writer = writer
        self._look = look

    def write(self, message: Any, /) -> None:
        self._look()
        self._writer.write(message)


class _Discovery:
    """Follows the publishers, or the subscriptions, of a domain."""

    def __init__(self, participant: Any, *, publishes: bool) -> None:
        topic = BuiltinTopicDcpsPublication if publishes else BuiltinTopicDcpsSubscription
        self._changes = BuiltinDataReader(participant, topic)
        self._publishes = publishes
        self._own = participant.guid
        self._alive: dict[Any, Endpoint] = {}
        self.id_bytes: dict[Any, int] = {}
        """Each foreign endpoint on the topic ``ros_discovery_info`` → the size of the ids in that endpoint's release of
        ROS."""

    def endpoints(self) -> list[Endpoint]:
        """The endpoints of other nodes on ROS topics."""
        while changes := self._changes.take(64):
            for one in changes:
                is_foreign = one.sample_info.valid_data and one.participant_key != self._own
                if one.sample_info.instance_state != InstanceState.Alive:
                    self._alive.pop(one.key, None)
                    self.id_bytes.pop(one.key, None)
                elif is_foreign and one.topic_name == TOPIC:
                    is_hashed = _HASH in getattr(one.qos[Policy.Userdata], "data", b"")
                    self.id_bytes[one.key] = SHORT_ID if is_hashed else LONG_ID
                elif is_foreign and one.topic_name.startswith("rt/"):
                    reliable = Policy.Reliability.BestEffort not in one.qos
                    latched = Policy.Durability.TransientLocal in one.qos
                    endpoint = Endpoint(one.topic_name[2:], ros_name(one.type_name), self._publishes, reliable, latched)
                    self._alive[one.key] = endpoint
        return list(self._alive.values())


class _GraphEntry:
    """Keeps a node's entry in the graph up to date (:mod:`agents.ros2.node_entry`)."""

    def __init__(self, participant: Any, name: str) -> None:
        self._participant = participant
        self._name = name
        self.readers: WeakValueDictionary[bytes, Any] = WeakValueDictionary()
        """GUID → a reader of the node."""
        self.writers: WeakValueDictionary[bytes, Any] = WeakValueDictionary()
        """GUID → a writer of the node."""
        self._writer: Any = None
        self._id_bytes = 0
        self._listed: object = None

    def publish(self, id_bytes: int) -> None:
        """Publish the entry with ids of this size, if anything has changed."""
        if id_bytes != self._id_bytes:
            kind = entry_type(id_bytes)
            self._id_bytes = id_bytes
            self._listed = None
            topic = Topic(self._participant, TOPIC, message_type(kind))
            self._writer = DataWriter(self._participant, topic, _hashed(kind, _reliable(latched=True)))
        if (listed := ([*self.readers], [*self.writers])) != self._listed:
            self._writer.write(node_entry(id_bytes, self._name, self._participant.guid.bytes, *listed))
            self._listed = listed


class Ros2Node:
    """A :class:`agents.ros2.middleware.Node` for robots whose middleware is DDS, the default of ROS 2.

    Args:
        domain: ``ROS_DOMAIN_ID`` of the other nodes; None: the value of that variable here, or 0.
        interface: address of the network interface to use. On 127.0.0.1, only programs of this machine are heard.
            Empty: :func:`agents.ros2.dds_settings.choose_interface` chooses.
        name: this node's name in the graph.

    Raises:
        NoRosDomain: there is no such interface, the configuration is malformed, or this process has joined the
            domain at another interface.
    """

    def __init__(self, domain: int | None = None, interface: str = "", name: str = "sightline") -> None:
        number = domain_number(domain)
        chosen = choose_interface(interface)
        refusal = f"ROS domain {number} cannot be joined {describe_interface(chosen)}"
        if number in _domains and (joined := _domains[number][1]) != chosen:
            raise NoRosDomain(
                f"{refusal}, because this process has joined it {describe_interface(joined)}; "
                f"give all robots of a domain one interface, or give none and name both in {OWN_FILE}"
            )

        try:
            if number not in _domains:
                _domains[number] = Domain(number, configuration(chosen)), chosen
            self._participant = DomainParticipant(number, Qos(Policy.Userdata(b"enclave=/;")))
        except DDSException as problem:
            own = "check that configuration and the interfaces that it names, or " if chosen == OWN_FILE else ""
            raise NoRosDomain(f"{refusal}; {own}give the address of an interface that `ip address` shows") from problem
        self._readers = _Discovery(self._participant, publishes=False)
        self._entry = _GraphEntry(self._participant, name)

    def publisher(self, topic: str, kind: str, *, latched: bool = False) -> Publisher:
        """Create a reliable publisher, as ROS subscriptions ask for by default."""
        writer = DataWriter(self._participant, self._topic(topic, kind), _hashed(kind, _reliable(latched)))
        self._entry.writers[writer.guid.bytes] = writer
        return _Publisher(writer, self._look)

    def subscription(self, topic: str, kind: str, *, latched: bool = False, depth: int = 1) -> Subscription:
        """Create a subscription. Unless it is latched, it is best-effort, and so matches every publisher."""
        history = Policy.History.KeepLast(depth)
        wanted = _reliable(latched, depth) if latched else Qos(Policy.Reliability.BestEffort, history)
        reader = DataReader(self._participant, self._topic(topic, kind), _hashed(kind, wanted))
        self._entry.readers[reader.guid.bytes] = reader
        return Subscription(reader)

    def subscribed_types(self, topic: str) -> set[str]:
        """The message types with which other nodes subscribe to a topic now."""
        return {one.kind for one in self._look() if one.topic == topic}

    def endpoints(self) -> list[Endpoint]:
        """The publishers and subscriptions of other nodes that have been discovered."""
        writers = _Discovery(self._participant, publishes=True)  # a new reader gets all that Cyclone knows
        return writers.endpoints() + self._look()

    def other_domains(self) -> set[int]:
        """Return an empty set. Each domain of DDS has its own ports, so no other domain can be seen."""
        return set()

    def close(self) -> None:
        """Do nothing: Cyclone DDS leaves the domain when the node and its publishers are garbage collected."""

    def _look(self) -> list[Endpoint]:
        """Return the subscriptions of other nodes. Also announce this node in a form that all those nodes can read."""
        subscriptions = self._readers.endpoints()
        self._entry.publish(max(self._readers.id_bytes.values(), default=LONG_ID))
        return subscriptions

    def _topic(self, topic: str, kind: str) -> Any:
        return Topic(self._participant, f"rt{topic}", message_type(kind))


def _reliable(latched: bool, depth: int = 1) -> Any:
    durability = Policy.Durability.TransientLocal if latched else Policy.Durability.Volatile
    return Qos(Policy.Reliability.Reliable(duration(milliseconds=50)), Policy.History.KeepLast(depth), durability)


def _hashed(kind: str, qos: Any) -> Any:
    return Qos(Policy.Userdata(_HASH + f"{type_hash(kind)};".encode()), base=qos)
