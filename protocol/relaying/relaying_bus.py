"""A bus that relays: it reaches all peers over another bus whose links reach only neighbours.

The user of this bus notices the relaying only as a delay. On the bus below, peers exchange frames
(:mod:`protocol.relaying.frames`). Each message that a peer sends or receives is also published under the message's own
key, for the programs that are attached to that peer. An operator's message enters the team at the peers that receive
it.

The user passes in the events of the bus below, and calls :meth:`RelayingBus.wake` at :attr:`RelayingBus.next_s`. Any
call can change that time. Only one thread at a time may call the bus.
"""

from __future__ import annotations

from collections.abc import Callable, Collection
from typing import Final, Literal, Protocol, TypeAlias

from protocol.buses.bus import Bus, BusEvent, Deliver, Received, Refused
from protocol.carrying.channels import Lane
from protocol.keys import HOP, REPEATED_KINDS, Address, parse, route
from protocol.messages import OPERATORS_KINDS
from protocol.relaying.frames import CONTENT_BYTES
from protocol.relaying.members import numbers_in
from protocol.relaying.relay import DataArrived, Relay

HEARD_KINDS: Final = frozenset({HOP}) | OPERATORS_KINDS
"""The kinds that the bus below has to deliver."""

NOTES_S: Final = 0.25
"""Least time between two reports of the routes' first hops."""

NetworkKind: TypeAlias = Literal["auto", "ad-hoc", "routed"]
"""How the network joins the peers. ``ad-hoc``: a peer hears only the peers within the range of its radio. ``routed``:
the network forwards by itself, so a peer that is heard may be several hops away. ``auto``: the network counts as
routed, unless it has recently failed to forward."""


class Neighbours(Bus, Protocol):
    """A bus whose links reach some peers only."""

    def echo(self, key: str, payload: bytes, seal: bytes) -> None:
        """Publish another peer's message, with its signature, for programs that watch."""

    def repeat(self, key: str, payload: bytes) -> None:
        """Publish for programs that watch, and not for the other peers."""


class RelayingBus:
    """Passes messages on over a bus whose links do not reach every peer.

    Args:
        below: sends to the neighbours; listens to :data:`HEARD_KINDS`.
        relay: the pure core that relays for this peer.
        kinds: the kinds of messages to deliver. Addressed messages are delivered only if they are addressed to this
            peer.
        deliver: takes each event that arrives.
        now: returns the time on this peer's own clock, in seconds.
        network: the kind of the network, as far as it is known.
        note: takes the first hop of the route to each peer. It is called after a change, at most four times a second.
    """

    def __init__(
        self,
        below: Neighbours,
        relay: Relay,
        *,
        kinds: Collection[str],
        deliver: Deliver,
        now: Callable[[], float],
        network: NetworkKind = "ad-hoc",
        note: Callable[[dict[str, str]], None] = lambda _: None,
    ) -> None:
        self.relay = relay
        self.is_ad_hoc = network == "ad-hoc"
        self.take_data: Callable[[DataArrived], None] = lambda _: None
        """Is called with each packet of users' data for this peer."""
        members = relay.members
        self._below = below
        self._name = members.name
        self._finds_out = network == "auto"
        self._hops = [Address(members.team, members.name, HOP, to=other).key for other in members.names]
        self._kinds = frozenset(kinds)
        self._deliver = deliver
        self._now = now
        self._note = note
        self._noted = dict[int, int]()
        self._notes_s = now()

    @property
    def next_s(self) -> float:
        """When to :meth:`wake`."""
        return self.relay.next_s

    @property
    def neighbours(self) -> tuple[str, ...]:
        """The peers that this one has heard directly within the last second. O(n) for n peers."""
        return self.relay.neighbourhood.heard(self._now())

    @property
    def is_full(self) -> bool:
        """Whether a full channel makes this peer pause between its frames to some neighbour."""
        around = self.relay.neighbourhood
        heard = (link for one, link in around.links.items() if self.relay.members.names[one] in self.neighbours)
        return any(link.trips.window_bytes < CONTENT_BYTES for link in heard)

    def reached(self) -> list[str]:
        """The peers to which there is a route. Any thread may ask."""
        return [self.relay.members.names[peer] for peer in numbers_in(self.relay.routes.reached)]

    @property
    def delivery(self) -> dict[str, float] | None:
        """Each neighbour with a working link → the share of that neighbour's frames that arrive.

        None if the network may forward frames by itself.
        """
        return self.relay.neighbourhood.delivery(self._now()) if self.is_ad_hoc else None

    def publish(self, key: str, payload: bytes) -> None:
        """Send a message to the peers that need it."""
        self._below.repeat(key, payload)
        self.relay.say(key, payload, self._now())

    def repeat(self, key: str, payload: bytes) -> None:
        """Send a message to programs only.

        Programs at other peers get it too, unless its kind is in ``REPEATED_KINDS``.
        """
        self._below.repeat(key, payload)
        if route(key)[0] not in REPEATED_KINDS:
            self.relay.say(key, payload, self._now(), repeats=True)

    def carry(self, to: str, lane: Lane, payload: bytes) -> None:
        """Send a packet of users' data to a peer."""
        self.relay.carry(to, lane, payload, self._now())

    def close(self) -> None:
        """Close the bus. The other peers notice only that this peer falls silent."""
        self._below.close()

    def take(self, event: BusEvent) -> None:
        """Take an event of the bus below, and deliver what is new in it."""
        if isinstance(event, Received) and (address := parse(event.key)) is not None:
            if address.kind == HOP and not address.operator:
                self.hear(event.payload)
            elif address.operator:
                self.relay.enter(event, self._now())
                self._deliver_news()
        elif isinstance(event, Refused):
            self._deliver(event)

    def hear(self, datagram: bytes) -> None:
        """Take an untrusted datagram, and deliver what is new in it."""
        self.relay.hear(datagram, self._now())
        if self.relay.news:
            self._deliver_news()

    def wake(self) -> None:
        """Send the frames that are due, and notice which peers have come and gone."""
        now_s = self._now()
        relay = self.relay
        for neighbour, datagram in relay.send(now_s):
            self._below.publish(self._hops[neighbour], datagram)
        if relay.news:
            self._deliver_news()
        if now_s >= self._notes_s:
            self._notes_s = now_s + NOTES_S
            if self._finds_out:
                self.is_ad_hoc = relay.routes.is_ad_hoc(relay.reporting.costs, now_s)
            if (shares := relay.routes.shares) != self._noted:
                self._noted = shares
                names = relay.members.names
                hops = {names[peer]: names[first] for first, peers in shares.items() for peer in numbers_in(peers)}
                self._note(dict(sorted(hops.items())))

    def _deliver_news(self) -> None:
        news = self.relay.news
        self.relay.news = []
        for item in news:
            if isinstance(item, DataArrived):
                self.take_data(item)
            elif not isinstance(item, Received) or (address := parse(item.key)) is None:
                self._deliver(item)
            elif address.operator:
                if address.kind in self._kinds:
                    self._deliver(item)
            else:
                self._below.echo(item.key, item.payload, item.seal)
                if address.kind in self._kinds and address.to in ("", self._name):
                    self._deliver(Received(item.key, item.payload) if item.seal else item)
