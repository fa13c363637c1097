"""A ROS 2 node for robots whose middleware is rmw_zenoh. It needs neither ROS nor DDS.

The node is a zenoh client of the robot's router: it listens on no port and does no scouting. It has a session of its
own, so the robot's ROS nodes never see the team's messages. zenoh fills ring buffers, and no callback runs.
"""

from __future__ import annotations

import json
import threading
import time
from abc import ABC, abstractmethod
from contextlib import suppress
from typing import Any, Final

import zenoh
import zenoh.ext

from agents.ros2 import cdr
from agents.ros2.graph import Endpoint
from agents.ros2.middleware import NoRosDomain, Publisher, Receiver, domain_number
from agents.ros2.rmw_zenoh import (
    ALL_TOKENS,
    NO_HASH,
    PUBLISHER,
    SUBSCRIPTION,
    NodeId,
    attachment,
    domain_in,
    endpoint_in,
    marked_kind,
    tokens_on,
    topic_key,
    type_in,
)
from agents.ros2.type_hashes import type_hash

OPENS_WITHIN_MS: Final = 3000

CLOSES_WITHIN_S: Final = 1.0
"""Longest wait for a session to close. Closing can hang while the router hangs."""

LISTS_WITHIN_S: Final = 1.0
"""Longest wait for the router's list of the graph."""

HEARTBEAT_S: Final = 0.5
"""Period in which a latched publisher announces its last message, as in rmw_zenoh."""

MOST_CHANGES: Final = 1024
"""Greatest number of endpoints of one topic that may come and go between two polls of the graph."""


class ZenohNode:
    """A :class:`agents.ros2.middleware.Node` in the graph of rmw_zenoh. It dials again when the router restarts.

    Args:
        router: endpoint of the router, such as ``tcp/127.0.0.1:7447``.
        domain: ``ROS_DOMAIN_ID`` of the other nodes; None: the value of that variable here, or 0.
        name: this node's name.

    Raises:
        NoRosDomain: no router answers there.
    """

    def __init__(self, router: str, domain: int | None = None, name: str = "sightline") -> None:
        number = domain_number(domain)
        self._session = _open_client(router)
        self._id = NodeId(number, str(self._session.info.zid()), name)
        self._graph = _Graph(self._session, self._id)

    def publisher(self, topic: str, kind: str, *, latched: bool = False) -> Publisher:
        """Create a publisher. A latched one keeps its last message in zenoh's cache."""
        return _Publisher(self._graph, topic, kind, latched)

    def subscription(self, topic: str, kind: str, *, latched: bool = False, depth: int = 1) -> Receiver:
        """Create a subscription. A latched subscription queries the caches of all present and future publishers."""
        return _Subscription(self._graph, topic, kind, latched, depth)

    def subscribed_types(self, topic: str) -> set[str]:
        """The types with which other nodes subscribe to a topic. Another version of a known type is marked as such."""
        return {marked_kind(kind, hashed) for kind, hashed in self._graph.types(topic, SUBSCRIPTION)}

    def endpoints(self) -> list[Endpoint]:
        """The publishers and subscriptions of other nodes in this domain, as the router lists them."""
        found = (endpoint_in(token) for token in self._others() if domain_in(token) == self._id.domain)
        return [endpoint for endpoint in found if endpoint is not None]

    def other_domains(self) -> set[int]:
        """The other domains in which the router knows nodes."""
        return {domain for token in self._others() if (domain := domain_in(token)) not in (None, self._id.domain)}

    def _others(self) -> list[str]:
        replies = self._session.liveliness().get(ALL_TOKENS, timeout=LISTS_WITHIN_S)
        tokens = (str(reply.ok.key_expr) for reply in replies if reply.ok is not None)
        return [token for token in tokens if not self._id.owns(token)]

    def close(self) -> None:
        """Leave the graph. Returns within :data:`CLOSES_WITHIN_S`."""
        closing = threading.Thread(target=self._close, name="closes the ROS 2 session", daemon=True)
        closing.start()
        closing.join(CLOSES_WITHIN_S)

    def _close(self) -> None:
        with suppress(zenoh.ZError):  # the router is gone, and has dropped the tokens itself
            self._session.close()


class _Graph:
    """The node's view of the ROS graph, and its own entries there."""

    def __init__(self, session: Any, node: NodeId) -> None:
        self._session = session
        self._node = node
        self._tokens = [session.liveliness().declare_token(node.token())]
        self._watches: dict[tuple[str, str], _Watch] = {}
        self._hashed_only: list[_Endpoint] = []
        """Endpoints that have no key for Humble yet."""

    def add(self, endpoint: _Endpoint) -> None:
        self._declare(endpoint, type_hash(endpoint.kind))
        self._hashed_only.append(endpoint)

    def types(self, topic: str, role: str) -> set[tuple[str, str]]:
        """Types and hashes of other nodes' publishers, or of their subscriptions, of a topic."""
        if (topic, role) not in self._watches:
            self._watches[topic, role] = _Watch(self._session, tokens_on(self._node.domain, topic, role))
        return {type_in(token) for token in self._watches[topic, role].tokens() if not self._node.owns(token)}

    def serve_humble(self) -> None:
        """Give an endpoint a second key, without the type hash, once a node of Humble uses the endpoint's topic."""
        for endpoint in tuple(self._hashed_only):
            others = self.types(endpoint.topic, SUBSCRIPTION if endpoint.role == PUBLISHER else PUBLISHER)
            if (endpoint.kind, NO_HASH) in others:
                self._declare(endpoint, NO_HASH)
                self._hashed_only.remove(endpoint)

    def _declare(self, endpoint: _Endpoint, hashed: str) -> None:
        topic = endpoint.topic
        kind = endpoint.kind
        token = self._node.endpoint_token(len(self._tokens), endpoint.role, topic, kind, hashed, endpoint.latched)
        endpoint.declare(self._session, topic_key(self._node.domain, topic, kind, hashed), token)
        self._tokens.append(self._session.liveliness().declare_token(token))


class _Watch:
    """Follows the liveliness tokens that match a key expression."""

    def __init__(self, session: Any, expression: str) -> None:
        changes: Any = zenoh.handlers.RingChannel(MOST_CHANGES)
        self._changes = session.liveliness().declare_subscriber(expression, changes, history=True)
        self._alive: set[str] = set()

    def tokens(self) -> set[str]:
        while (change := self._changes.try_recv()) is not None:
            if change.kind == zenoh.SampleKind.PUT:
                self._alive.add(str(change.key_expr))
            else:
                self._alive.discard(str(change.key_expr))
        return self._alive


class _Endpoint(ABC):
    """A publisher or subscription, with one zenoh entity for each type hash in use."""

    role: str

    def __init__(self, graph: _Graph, topic: str, kind: str, latched: bool) -> None:
        self.topic = topic
        self.kind = kind
        self.latched = latched
        self._graph = graph
        graph.add(self)

    @abstractmethod
    def declare(self, session: Any, key: str, token: str, /) -> None:
        """Create the zenoh entity for a key expression. ``token`` will represent that entity in the graph."""


class _Publisher(_Endpoint):
    role = PUBLISHER

    def __init__(self, graph: _Graph, topic: str, kind: str, latched: bool) -> None:
        self._declared: dict[str, Any] = {}
        """zenoh's publishers, by their tokens."""
        self._sequence = 0
        self._payload = b""
        super().__init__(graph, topic, kind, latched)

    def declare(self, session: Any, key: str, token: str, /) -> None:
        if not self.latched:  # a command must never wait for a slow link
            self._declared[token] = session.declare_publisher(key, congestion_control=zenoh.CongestionControl.DROP)
            return
        self._declared[token] = zenoh.ext.declare_advanced_publisher(
            session,
            key,
            congestion_control=zenoh.CongestionControl.BLOCK,  # a map is large, and is published once
            cache=zenoh.ext.CacheConfig(1),
            sample_miss_detection=zenoh.ext.MissDetectionConfig(heartbeat=None, sporadic_heartbeat=HEARTBEAT_S),
            publisher_detection=True,
        )
        if self._payload:
            self._put(token)

    def write(self, message: Any, /) -> None:
        self._graph.serve_humble()
        self._payload = cdr.encode(self.kind, message)
        self._sequence += 1
        for token in self._declared:
            self._put(token)

    def _put(self, token: str) -> None:
        self._declared[token].put(self._payload, attachment=attachment(self._sequence, time.time_ns(), token))


class _Subscription(_Endpoint):
    role = SUBSCRIPTION

    def __init__(self, graph: _Graph, topic: str, kind: str, latched: bool, depth: int) -> None:
        self._declared: list[Any] = []
        self._depth = depth
        super().__init__(graph, topic, kind, latched)

    def declare(self, session: Any, key: str, _token: str, /) -> None:
        latest: Any = zenoh.handlers.RingChannel(self._depth)
        if not self.latched:
            self._declared.append(session.declare_subscriber(key, latest))
            return
        history = zenoh.ext.HistoryConfig(detect_late_publishers=True, max_samples=self._depth)
        recovery = zenoh.ext.RecoveryConfig(periodic_queries=None, heartbeat=True)
        self._declared.append(
            zenoh.ext.declare_advanced_subscriber(
                session, key, latest, history=history, recovery=recovery, subscriber_detection=True
            )
        )

    def take(self) -> Any:
        self._graph.serve_humble()
        for declared in reversed(self._declared):
            if (sample := declared.try_recv()) is not None:
                return cdr.decode(self.kind, sample.payload.to_bytes())
        return None


def _open_client(router: str) -> Any:
    settings = {
        "mode": "client",
        "connect/endpoints": [router],
        "connect/retry": {"period_init_ms": 200, "period_max_ms": 500, "period_increase_factor": 2},
        "listen/endpoints": [],
        "scouting/multicast/enabled": False,
        "scouting/gossip/enabled": False,
        "timestamping/enabled": True,  # latched subscriptions order messages by time
        "transport/unicast/open_timeout": OPENS_WITHIN_MS,
        "transport/shared_memory/enabled": False,
    }
    try:
        configuration = zenoh.Config()
        for place, value in settings.items():
            configuration.insert_json5(place, json.dumps(value))
        return zenoh.open(configuration)
    except zenoh.ZError as problem:
        remedy = "start it with `ros2 run rmw_zenoh_cpp rmw_zenohd`, or give its endpoint as tcp/HOST:7447"
        raise NoRosDomain(f"no zenoh router answers at {router}; {remedy}") from problem
