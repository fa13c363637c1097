"""What is heard of a team: pure, and the same for running and simulated teams."""

from __future__ import annotations

from collections import deque
from collections.abc import Collection, Iterable
from typing import Final, TypeAlias

from launcher.watch.console.frames import MessagesFrame
from launcher.watch.console.worded_estimates import worded
from protocol.buses.bus import BusEvent, PeerAppeared, PeerVanished, Received
from protocol.keys import parse
from protocol.messages import STANDS_FOR_S, Envelope, MalformedMessage, MapCorrections, MapReport, decode, subject_of

REPLIES: Final = frozenset({"order_reply", "goal_reply"})
"""Each of these counts. Of other kinds, a speaker's latest message replaces those before."""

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
}
"""Kinds of messages that pages draw from."""

PAST_S: Final = 300
"""Pages that come later get the messages of a running team from this many seconds before."""

Gathered: TypeAlias = dict[tuple[str, str, int], Envelope]
"""Messages by speaker, kind with the person whom they are about and, of replies, their number."""


class Feed:
    """Takes the events of a bus, and gives on what is sound and new.

    Args:
        names: on the roster. Nobody else is listened to.
        kinds: of the messages that are given on.
    """

    def __init__(self, names: Collection[str], kinds: Collection[str] = KINDS) -> None:
        self.up: frozenset[str] = frozenset()
        """Whose tokens are there."""
        self.map: MapReport | None = None
        """The map, once the base station has said it."""
        self.corrections = MapCorrections()
        """The highest revision of the map that anybody has published."""
        self.latest: Gathered = {}
        """The latest message of each speaker and kind, replies aside."""
        self._names = frozenset(names)
        self._kinds = kinds
        self._new: Gathered = {}

    def hear(self, event: BusEvent) -> Envelope | None:
        """Take in an event. Return the message, if it is one and new."""
        match event:
            case Received(key, payload):
                return self._hear(key, payload)
            case PeerAppeared(peer):
                self.up |= {peer} & self._names
            case PeerVanished(peer):
                self.up -= {peer}
        return None

    def take(self) -> tuple[Envelope, ...]:
        """What has been said since the last call."""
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
        before = self.latest.get(_slot(envelope))
        if before is not None and _order(envelope) <= _order(before):
            return None  # late, or heard twice
        envelope = worded(envelope)
        gather(self.latest, [envelope], replies=False)
        gather(self._new, [envelope])
        return envelope


class PeersUp:
    """Which peers of a running team are up: those that are linked to this program, and those whose messages arrive.

    On several hosts a program sees the tokens of nearby peers only, and these pass on the messages of the others.

    Args:
        grace_s: for how long a peer counts as up after its token has gone, as it may only have driven out of reach.
    """

    def __init__(self, grace_s: float = 0.0) -> None:
        self._grace_s = grace_s
        self._heard_s: dict[str, float] = {}

    def note(self, event: BusEvent, message: Envelope | None, now_s: float) -> None:
        """Take in an event, and what :meth:`Feed.hear` has made of it."""
        if message is not None:
            self._heard_s[message.sender] = now_s
        elif isinstance(event, PeerVanished) and event.peer in self._heard_s:
            self._heard_s[event.peer] = min(self._heard_s[event.peer], now_s + self._grace_s - STANDS_FOR_S)

    def at(self, now_s: float, linked: frozenset[str]) -> frozenset[str]:
        """Who is up at a mission time, given whose tokens are there."""
        return linked | {name for name, heard_s in self._heard_s.items() if now_s - STANDS_FOR_S < heard_s}


class Past:
    """What a running team has said lately, a frame a second."""

    def __init__(self) -> None:
        self.frames: deque[MessagesFrame] = deque(maxlen=PAST_S)
        self._second: Gathered = {}
        self._now_s = 0.0

    def keep(self, now_s: float, said: Iterable[Envelope]) -> None:
        """Remember what was said until a mission time."""
        if int(now_s) != int(self._now_s) and self._second:
            self.frames.append(MessagesFrame(time_s=self._now_s, messages=tuple(self._second.values())))
            self._second = {}
        self._now_s = now_s
        gather(self._second, said)


def gather(gathered: Gathered, messages: Iterable[Envelope], *, replies: bool = True) -> None:
    """Add messages to others, in their order. Each replaces the last of its speaker, kind and person, replies aside.

    Args:
        gathered: is changed.
        messages: to be added.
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
