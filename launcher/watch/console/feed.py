"""Filters and collects a team's messages, without input or output, for running and simulated teams alike."""

from __future__ import annotations

from collections import deque
from collections.abc import Collection, Iterable
from typing import Final, TypeAlias

from msgspec import structs

from launcher.watch.console.frames import MessagesFrame
from launcher.watch.console.worded_estimates import worded
from protocol.buses.bus import BusEvent, PeerAppeared, PeerVanished, Received
from protocol.keys import parse
from protocol.messages import (
    STANDS_FOR_S,
    Envelope,
    LedgerReport,
    MalformedMessage,
    MapCorrections,
    MapReport,
    decode,
    subject_of,
)

REPLIES: Final = frozenset({"order_reply", "goal_reply"})
"""The kinds of message of which every message is kept. For any other kind, a sender's latest message replaces its
earlier messages."""

KINDS: Final = REPLIES | {
    "heartbeat",
    "state",
    "intent",
    "deployment",
    "topology",
    "estimate",
    "chain",
    "alarm",
    "map",
    "advice",
    "map_corrections",
    "battery",
    "relief",
    "coverage",
    "links",
    "ledger",
}
"""Kinds of messages that pages draw from."""

PAST_S: Final = 300
"""Length of the history of a running team that a page gets when it opens."""

Gathered: TypeAlias = dict[tuple[str, str, int], Envelope]
"""A collection of messages. A key consists of the sender, the kind with the person concerned, and a reply's sequence
number."""


class Feed:
    """Receives the events of a bus, and passes on the messages that are valid and new.

    Args:
        names: the names on the roster. Other senders are ignored.
        kinds: the kinds of messages that are passed on.
    """

    def __init__(self, names: Collection[str], kinds: Collection[str] = KINDS) -> None:
        self.up: frozenset[str] = frozenset()
        """The peers whose liveliness tokens are present."""
        self.map: MapReport | None = None
        """The map, once the base station has published it."""
        self.corrections = MapCorrections()
        """The highest revision of the map that anybody has published."""
        self.latest: Gathered = {}
        """The latest message of each sender and kind, except replies."""
        self._names = frozenset(names)
        self._kinds = kinds
        self._new: Gathered = {}

    def hear(self, event: BusEvent) -> Envelope | None:
        """Process an event. If the event carries a new message, return that message."""
        match event:
            case Received(key, payload):
                return self._hear(key, payload)
            case PeerAppeared(peer):
                self.up |= {peer} & self._names
            case PeerVanished(peer):
                self.up -= {peer}
        return None

    def take(self) -> tuple[Envelope, ...]:
        """Return the messages that have arrived since the last call."""
        new = tuple(self._new.values())
        self._new = {}
        return new

    def _hear(self, key: str, payload: bytes) -> Envelope | None:
        address = parse(key)
        if address is None or address.operator or address.speaker not in self._names or address.kind not in self._kinds:
            return None
        try:
            envelope = decode(payload)
        except MalformedMessage:
            return None
        if envelope.sender != address.speaker or envelope.kind != address.kind:
            return None

        if isinstance(envelope.body, MapReport):
            self.map = self.map or envelope.body
            return None
        if isinstance(envelope.body, MapCorrections):
            self.corrections = max(self.corrections, envelope.body, key=lambda body: body.revision)
            return None
        if isinstance(report := envelope.body, LedgerReport):  # pages need only a robot's own list of the orders
            if report.orders is None:
                return None
            envelope = structs.replace(envelope, body=LedgerReport(digest=report.digest, orders=report.orders))

        before = self.latest.get(_slot(envelope))
        if before is not None and _order(envelope) <= _order(before):
            return None  # late, or received twice
        envelope = worded(envelope)
        gather(self.latest, [envelope], replies=False)
        gather(self._new, [envelope])
        return envelope


class PeersUp:
    """Tracks which peers of a running team are up.

    A peer is up if it is linked to this program, or if its messages arrive.

    On several hosts a program sees only the tokens of nearby peers, which relay the messages of the others.

    Args:
        grace_s: time for which a peer counts as up after its token has gone. The peer may merely have driven out of
            reach.
    """

    def __init__(self, grace_s: float = 0.0) -> None:
        self._grace_s = grace_s
        self._heard_s: dict[str, float] = {}

    def note(self, event: BusEvent, message: Envelope | None, now_s: float) -> None:
        """Process an event, together with the message that :meth:`Feed.hear` returned for it."""
        if message is not None:
            self._heard_s[message.sender] = now_s
        elif isinstance(event, PeerVanished) and event.peer in self._heard_s:
            self._heard_s[event.peer] = min(self._heard_s[event.peer], now_s + self._grace_s - STANDS_FOR_S)

    def at(self, now_s: float, linked: frozenset[str]) -> frozenset[str]:
        """Return the peers that are up at a mission time, given the peers whose tokens are present."""
        return linked | {name for name, heard_s in self._heard_s.items() if now_s - STANDS_FOR_S < heard_s}


class Past:
    """The recent messages of a running team, in one frame per second."""

    def __init__(self) -> None:
        self.frames: deque[MessagesFrame] = deque(maxlen=PAST_S)
        self._second: Gathered = {}
        self._now_s = 0.0

    def keep(self, now_s: float, said: Iterable[Envelope]) -> None:
        """Store the messages that arrived until a mission time."""
        if int(now_s) != int(self._now_s) and self._second:
            self.frames.append(MessagesFrame(time_s=self._now_s, messages=tuple(self._second.values())))
            self._second = {}
        self._now_s = now_s
        gather(self._second, said)


def gather(gathered: Gathered, messages: Iterable[Envelope], *, replies: bool = True) -> None:
    """Add messages to a collection.

    Except for replies, a message replaces the previous message with the same sender, kind and person.

    Args:
        gathered: the collection, which is changed in place.
        messages: the messages to add.
        replies: whether replies are added at all.
    """
    for message in messages:
        if message.kind not in REPLIES:
            gathered[_slot(message)] = message
        elif replies:
            gathered[message.sender, message.kind, message.sequence] = message


def _slot(envelope: Envelope) -> tuple[str, str, int]:
    about = subject_of(envelope.body)
    return envelope.sender, f"{envelope.kind}/{about}" if about else envelope.kind, 0


def _order(envelope: Envelope) -> tuple[int, int]:
    return envelope.incarnation, envelope.sequence
