"""A bus in virtual time: one process, one thread, one seed.

:class:`VirtualTime` is the clock: it jumps to the next call that is due, so that minutes of protocol take milliseconds.
:class:`SimulatedNetwork` carries publications between its attached peers. It draws each delay from the seed and applies
the requested faults. The same seed and the same calls give the same history, to the last bit, under every
``PYTHONHASHSEED``, and on every machine whose logarithms round alike.

Like a zenoh session over TCP, a link without faults keeps the order of its messages and loses no token.
:mod:`protocol.buses.simulated_links` defines the faults of links. The caller simulates the faults of peers.

Models: trio's MockClock; FoundationDB's simulation testing.
"""

from __future__ import annotations

import math
from collections.abc import Callable, Collection
from heapq import heappop, heappush
from typing import Any

from protocol.buses.bus import BusEvent, Deliver, PeerAppeared, PeerVanished, Received
from protocol.buses.simulated_links import SOUND, Delays, Link, LinkFaults
from protocol.keys import HOP, parse, route


class VirtualTime:
    """A clock that stands still while a function runs, and then jumps to the time at which the next function is due.

    Functions due at the same time run in the order of their calls to :meth:`call_at`.
    """

    def __init__(self) -> None:
        self.now_s = 0.0
        """The virtual time, in seconds. Only the clock itself may set it."""
        self._asked = 0
        self._due: list[tuple[float, int, Callable[..., object], tuple[Any, ...]]] = []

    def call_at(self, time_s: float, function: Callable[..., object], *arguments: Any) -> None:
        """Call ``function(*arguments)`` at ``time_s``, or now if that has passed. O(log n).

        Raises:
            ValueError: the time is not a finite number.
        """
        if not -math.inf < time_s < math.inf:
            raise ValueError(f"cannot call a function at {time_s} s: the time must be finite")
        self._asked += 1
        heappush(self._due, (time_s if time_s > self.now_s else self.now_s, self._asked, function, arguments))

    def run_until(self, time_s: float) -> None:
        """Run all calls due until ``time_s`` inclusive, also those added on the way; then set the clock to ``time_s``.

        Exceptions of the functions pass through; the calls due after them remain due.
        """
        due = self._due
        while due and due[0][0] <= time_s:
            self.now_s, _, function, arguments = heappop(due)
            function(*arguments)
        self.now_s = max(self.now_s, time_s)


class SimulatedBus:
    """The connection of one peer (or one operator) to a simulated network. Made by :meth:`SimulatedNetwork.attach`."""

    def __init__(
        self,
        network: SimulatedNetwork,
        peer: str,
        number: int,
        deliver: Deliver,
        operator: bool,
        kinds: Collection[str] | None,
    ) -> None:
        self.peer = peer
        self.number = number
        """The number of this attachment to the network. Each new attachment gets a higher one."""
        self.operator = operator
        self.kinds = None if kinds is None else frozenset(kinds)
        self.dropped = 0
        """Publications that were not sent, because the bus was closed."""
        self._network = network
        self._deliver = deliver
        self._open = True

    def publish(self, key: str, payload: bytes) -> None:
        """Send a publication to all other buses that are attached now."""
        if self._open:
            self._network._publish(self, Received(key, payload))
        else:
            self.dropped += 1

    def echo(self, key: str, payload: bytes, _seal: bytes) -> None:
        """Send another peer's message to the programs that watch."""
        self.repeat(key, payload)

    def repeat(self, key: str, payload: bytes) -> None:
        """Send to operators only."""
        if self._open and self._network._operators:
            self._network._publish(self, Received(key, payload), to_peers=False)

    def close(self, noticed_after_s: float = 0.0) -> None:
        """Leave: nothing more is delivered here, and the others see the peer vanish. Closing again does nothing.

        Args:
            noticed_after_s: delay until the others lose the token, unless the peer has returned by then.
        """
        if self._open:
            self._open = False
            self._network._detach(self, noticed_after_s)

    def _arrive(self, event: BusEvent) -> None:
        if self._open:
            self._deliver(event)


class SimulatedNetwork:
    """All links of one simulated team. Each peer has a link to every other peer.

    Args:
        time: the clock that schedules deliveries.
        seed: the seed of all random delays and faults.
        delay_s: least and greatest delay on a link without faults, drawn uniformly for each message and receiver.
        loss: probability that a receiver misses a publication.

    Raises:
        ValueError: a delay is negative, not finite or out of order, or the loss is not in [0, 1].
    """

    def __init__(
        self, time: VirtualTime, seed: int, delay_s: tuple[float, float] = (0.001, 0.005), loss: float = 0.0
    ) -> None:
        if not 0.0 <= delay_s[0] <= delay_s[1] < math.inf:
            raise ValueError(f"delays must be 0 <= least <= greatest, in seconds, not {delay_s}")
        if not 0.0 <= loss <= 1.0:
            raise ValueError(f"loss is a probability between 0 and 1, not {loss}")

        self.published = 0
        """Number of publications so far."""
        self.lost = 0
        """Publications lost by chance or by a cut, counted once for each receiver."""
        self.usual = LinkFaults(loss=loss) if loss else SOUND
        """The faults of every link for which no other faults have been set."""
        self.channel: Callable[[str, str, int, float], float | None] | None = None
        """The model of a shared radio channel, if there is one. It takes the sender, receiver and length of a frame,
        and the time. It returns when the frame is sent, or None if the frame is lost."""

        self._time = time
        self._seed = seed
        self._delays = Delays(delay_s[0], 0.5 * (delay_s[1] - delay_s[0]))
        self._attachments = 0
        self._attached: dict[str, SimulatedBus] = {}
        self._operators = 0
        self._links: dict[tuple[str, str], Link] = {}
        self._without_operators: set[str] = set()
        """The peers that are cut off from all operators."""
        self._routes: dict[tuple[str, str], list[tuple[Link, SimulatedBus]]] = {}
        """Sender and key → the link and bus of each receiver that is attached now."""

    def attach(
        self, peer: str, deliver: Deliver, *, operator: bool = False, kinds: Collection[str] | None = None
    ) -> SimulatedBus:
        """Open a bus. All other buses see the new peer's token, and it sees theirs. Operators have no token.

        Args:
            peer: the name of the peer or operator.
            deliver: takes each event that arrives.
            operator: whether the bus is an operator's.
            kinds: the kinds of messages to receive; None for all. Addressed messages reach only their addressee and
                operators.

        Raises:
            ValueError: the name is attached already.
        """
        name = f"operator/{peer}" if operator else peer
        if name in self._attached:
            raise ValueError(f"{name} is attached to the simulated network already: close its bus first")

        self._attachments += 1
        bus = SimulatedBus(self, name, self._attachments, deliver, operator, kinds)
        others = tuple(self._attached.values())
        self._attached[name] = bus
        self._operators += operator
        self._routes.clear()

        for other in others:
            self._show_token(name, other)
            self._link(other.peer, name).token = 0  # a new process has seen no token yet
            self._show_token(other.peer, bus)
        return bus

    def set_faults(self, speaker: str, hearer: str, faults: LinkFaults | None) -> None:
        """Set the faults of the link from one peer to another; None restores the :attr:`usual` ones.

        Tokens that changed during a cut are reported as soon as the link heals.
        """
        link = self._link(speaker, hearer)
        if link.faults.delays is not None and (faults is None or faults.delays is None):
            link.heal()
        link.set_faults(self.usual if faults is None else faults)
        if hearer in self._attached:
            self._show_token(speaker, self._attached[hearer])

    def set_passing(self, speaker: str, hearer: str, share: float) -> None:
        """Set the share of publications that the radio carries from one peer to another; 0 is a cut.

        This share is independent of the faults of :meth:`set_faults`: neither changes the other.
        """
        self._link(speaker, hearer).set_passing(share)
        if hearer in self._attached:
            self._show_token(speaker, self._attached[hearer])

    def set_reach_of_operators(self, peer: str, *, reaches: bool) -> None:
        """Cut or restore the links between a peer and all operators, also those that attach later."""
        if reaches:
            self._without_operators.discard(peer)
        else:
            self._without_operators.add(peer)
        for speaker, hearer in tuple(self._links):
            if _joins_operator(speaker, hearer, {peer}):
                self.set_passing(speaker, hearer, float(reaches))

    def is_sound(self, one: str, other: str) -> bool:
        """Whether the link between two peers has no fault in either direction, whatever their radios carry."""
        return self._link(one, other).is_sound and self._link(other, one).is_sound

    def hide_token(self, speaker: str, hearer: str) -> None:
        """If the link is cut, let the hearer see the speaker's token vanish now."""
        link = self._link(speaker, hearer)
        bus = self._attached.get(hearer)
        if link.faults.cut and link.token and bus is not None:
            link.token = 0
            self._send(link, bus, PeerVanished(speaker))

    def _detach(self, bus: SimulatedBus, noticed_after_s: float) -> None:
        del self._attached[bus.peer]
        self._operators -= bus.operator
        self._routes.clear()
        if noticed_after_s > 0.0:
            self._time.call_at(self._time.now_s + noticed_after_s, self._show_tokens, bus.peer)
        else:
            self._show_tokens(bus.peer)

    def _show_tokens(self, speaker: str) -> None:
        for other in tuple(self._attached.values()):
            if other.peer != speaker:
                self._show_token(speaker, other)

    def _show_token(self, speaker: str, hearer: SimulatedBus) -> None:
        """Report a change of a peer's token to a hearer, unless the link is cut."""
        link = self._link(speaker, hearer.peer)
        bus = self._attached.get(speaker)
        number = 0 if bus is None or bus.operator else bus.number
        if number == link.token or link.faults.cut:
            return
        if link.token:
            self._send(link, hearer, PeerVanished(speaker))
        if number:
            self._send(link, hearer, PeerAppeared(speaker))
        link.token = number

    def _publish(self, sender: SimulatedBus, publication: Received, *, to_peers: bool = True) -> None:
        self.published += 1
        routes = self._routes.get((sender.peer, publication.key))
        if routes is None:
            kind, to = route(publication.key)
            routes = self._routes[sender.peer, publication.key] = [
                (self._link(sender.peer, other.peer), other)
                for other in self._attached.values()
                if other is not sender
                and (other.kinds is None or kind in other.kinds)
                and (not to or (other.operator and kind != HOP) or other.peer == to)
            ]

        now_s = self._time.now_s
        call_at = self._time.call_at
        if self.channel is not None and (address := parse(publication.key)) is not None and address.kind == HOP:
            if (sent_s := self.channel(sender.peer, address.to, len(publication.payload), now_s)) is None:
                self.lost += 1
                return
            now_s = sent_s

        for link, other in routes:
            if not (to_peers or other.operator):
                continue
            if link.faults is SOUND:
                call_at(link.carry(now_s), other._arrive, publication)
                continue
            if link.faults.cut:
                self.lost += 1
                continue
            arrivals = list(link.carry_badly(publication, now_s))
            self.lost += not arrivals
            for arrival_s, arriving in arrivals:
                call_at(arrival_s, other._arrive, arriving)

    def _send(self, link: Link, receiver: SimulatedBus, event: BusEvent) -> None:
        """Put a token on a link, behind the messages that are under way there."""
        self._time.call_at(link.carry_token(self._time.now_s), receiver._arrive, event)

    def _link(self, speaker: str, hearer: str) -> Link:
        link = self._links.get((speaker, hearer))
        if link is None:
            link = self._links[speaker, hearer] = Link(f"{self._seed}/{speaker}/{hearer}", self._delays)
            link.set_faults(self.usual)
            if _joins_operator(speaker, hearer, self._without_operators):
                link.set_passing(0.0)
        return link


def _joins_operator(one: str, other: str, peers: Collection[str]) -> bool:
    """Whether a link has an operator at one end, and one of ``peers`` at the other."""
    return (one in peers and other.startswith("operator/")) or (other in peers and one.startswith("operator/"))
