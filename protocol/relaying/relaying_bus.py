"""A bus over another one whose links do not reach everybody: peers pass on what they hear.

Its user notices nothing but delay. Below, peers hear their neighbours only, and listen to frames
(:mod:`protocol.relaying.parcels`). Every message also goes out under its own key, for programs that watch: they hear
the whole team from wherever they join, once from each peer that they are linked to. What operators say enters at the
peers that hear it.

The user passes in the events of the bus below, and calls :meth:`RelayingBus.wake` at :attr:`RelayingBus.next_s`, which
any call can change; all from one thread.
"""

from __future__ import annotations

from collections.abc import Callable, Collection
from typing import Final, Protocol

from protocol.buses.bus import Bus, BusEvent, Deliver, PeerAppeared, Received, Refused
from protocol.keys import ALIVE, HOP, Address
from protocol.messages import OPERATORS_KINDS
from protocol.relaying.flood import Flood, News
from protocol.relaying.parcels import DamagedFrame, HopFrame, Parcel, decode_frame, encode_frame, handling_of, identify

HEARD_KINDS: Final = frozenset({HOP}) | OPERATORS_KINDS
"""What the bus below has to deliver."""

NOTES_S: Final = 0.25
"""Least time between two notes on last hops."""


class Neighbours(Bus, Protocol):
    """A bus whose links reach some peers only."""

    def echo(self, key: str, payload: bytes, seal: bytes) -> None:
        """Publish what somebody else has said, with its seal, for programs that watch."""


class RelayingBus:
    """Passes messages on over a bus whose links do not reach every peer.

    Args:
        below: sends to the neighbours; listens to :data:`HEARD_KINDS`.
        flood: this peer's part in passing on.
        team, name: of this peer.
        kinds: kinds of messages to deliver, of addressed kinds only those for this peer.
        deliver: takes what arrives.
        now: this peer's own clock, seconds.
        note: takes :attr:`~protocol.relaying.flood.Flood.last_hops` with every change, at most four times a second.
        decode: reads a frame.
    """

    def __init__(
        self,
        below: Neighbours,
        flood: Flood,
        *,
        team: str,
        name: str,
        kinds: Collection[str],
        deliver: Deliver,
        now: Callable[[], float],
        note: Callable[[dict[str, str]], None] = lambda _: None,
        decode: Callable[[bytes], HopFrame] = decode_frame,
    ) -> None:
        self.damaged = 0
        """Frames that were dropped because they had been damaged."""
        self._below, self._flood, self._decode = below, flood, decode
        self._name, self._hop = name, Address(team, name, HOP).key
        self._kinds, self._deliver, self._now = frozenset(kinds), deliver, now
        self._note, self._noted, self._notes_s = note, dict[str, str](), now()

    @property
    def next_s(self) -> float:
        """When to :meth:`wake`."""
        return self._flood.next_s

    @property
    def neighbours(self) -> tuple[str, ...]:
        """Whom this peer has heard straight within the last second. O(n) for n neighbours."""
        return self._flood.neighbours(self._now())

    @property
    def delivery(self) -> dict[str, float]:
        """Neighbour whose link holds → the share of its frames that arrive. O(n) for n neighbours."""
        return self._flood.delivery(self._now())

    def publish(self, key: str, payload: bytes) -> None:
        """Send to the whole team."""
        self._below.publish(key, payload)
        self._flood.say(key, payload, self._now())

    def close(self) -> None:
        """Leave. The others notice by the silence."""
        self._below.close()

    def take(self, event: BusEvent) -> None:
        """Take an event of the bus below, and deliver what is new in it."""
        if isinstance(event, Received):
            handling = handling_of(event.key)
            if handling is None:
                return
            if not handling.is_peer:
                self._hear_operator(event)
            elif handling.kind == HOP:
                try:
                    frame = self._decode(event.payload)
                except DamagedFrame:
                    self.damaged += 1
                else:
                    if news := self._flood.hear(handling.origin, frame, self._now()):
                        self._tell(news)
        elif isinstance(event, Refused):
            self._deliver(event)
        else:  # of a neighbour; who is there shows by what is heard over all hops
            self._flood.link(event.peer, self._now(), is_up=isinstance(event, PeerAppeared))

    def wake(self) -> None:
        """Send what is due, and notice who has fallen silent."""
        now_s = self._now()
        self._tell(self._flood.beat(now_s))
        while (frame := self._flood.send(now_s)) is not None:
            self._below.publish(self._hop, encode_frame(frame))
        if now_s >= self._notes_s:
            self._notes_s = now_s + NOTES_S
            if (last_hops := self._flood.last_hops) != self._noted:
                self._noted = last_hops
                self._note(last_hops)

    def _hear_operator(self, message: Received) -> None:
        name = identify(message.payload)
        if name is None:
            self._deliver(message)  # whoever reads it will say what is wrong with it
            return
        parcel = Parcel(message.key, message.payload, name.incarnation, name.sequence, seal=message.seal)
        self._tell(self._flood.meet(parcel, self._now()))

    def _tell(self, news: list[News]) -> None:
        for item in news:
            if not isinstance(item, Parcel):
                self._deliver(item)
                continue
            handling = handling_of(item.key)
            if handling is None or handling.kind == ALIVE:
                continue
            if handling.is_peer and self._flood.passes_on:
                self._below.echo(item.key, item.payload, item.seal)
            if handling.kind in self._kinds and handling.to in ("", self._name):
                self._deliver(Received(item.key, item.payload, b"" if handling.is_peer else item.seal))
