"""Exchanges the addresses by which sensors identify peers, such as MAC addresses, in the message ``addresses``.

A peer publishes its addresses when it learns them, and then at intervals that double up to a minute. Each message also
names the peers whose addresses the sender lacks, and these peers answer. So a process that starts late soon knows all
addresses.
"""

from __future__ import annotations

import math
from collections.abc import Collection, Iterable, Iterator, Mapping
from typing import Final

from agents.core.records import LogLine
from agents.core.role import Effect, Event, Heard, Publish, Record, Woken
from protocol.buses.bus import PeerAppeared, PeerVanished
from protocol.messages import SensorAddress, SensorAddresses

SHORTEST_S = 2.0
LONGEST_S = 60.0
"""``SHORTEST_S`` and ``LONGEST_S`` bound the interval between two messages of a peer."""

ASKS_S: Final = 8.0
"""Longest interval between two messages while the sender lacks the addresses of a peer that is present."""

Addresses = Mapping[str, tuple[str, ...]]
"""Name of a sensor → its addresses, in lower case."""

NONE: Final[Addresses] = {}


class AddressBook:
    """Publishes this peer's addresses, and stores the addresses of the other peers.

    The component requests no wake-ups, because every peer's role is woken often anyway, to control its body.

    Args:
        name: this peer's name.
        carriers: name of each own sensor that has addresses → the other peers with a sensor of that name.
    """

    hears = frozenset({"addresses"})
    next_s = math.inf

    def __init__(self, name: str, carriers: Mapping[str, Collection[str]]) -> None:
        self._name = name
        self._carriers = carriers
        self._told: dict[str, Addresses] = {name: NONE}
        self._owners: dict[str, dict[str, str]] = {}
        self._shared: list[tuple[str, ...]] = []
        """A tuple (sensor, address, *peers) for each address that several peers claim."""
        self._reported: set[tuple[str, ...]] = set()
        self._present: set[str] = set()
        self._published_s = -math.inf
        self._pause_s = SHORTEST_S
        self._is_wanted = False

    def owners(self, sensor: str) -> Mapping[str, str]:
        """Return address → the other peer that has published it for a sensor. Disputed addresses are left out."""
        return self._owners.get(sensor, {})

    def note_own(self, sensor: str, addresses: tuple[str, ...]) -> None:
        """Note the addresses of one of this peer's sensors. A failed sensor keeps its last known addresses."""
        if addresses and addresses != self._told[self._name].get(sensor):
            self._enter(self._name, {**self._told[self._name], sensor: addresses})
            self._pause_s = SHORTEST_S
            self._is_wanted = True

    def handle(self, event: Event, now_s: float) -> Iterable[Effect]:
        """Store the other peers' addresses, and publish this peer's addresses when that is due."""
        if isinstance(event, Heard) and isinstance(said := event.envelope.body, SensorAddresses):
            told: dict[str, tuple[str, ...]] = {}
            for one in said.addresses:
                told[one.sensor] = (*told.get(one.sensor, ()), one.address.lower())
            self._enter(event.envelope.sender, told)
            self._is_wanted |= self._name in said.lacks
        elif isinstance(event, PeerAppeared):
            self._present.add(event.peer)
            self._pause_s = SHORTEST_S if event.peer in self._lacking() else self._pause_s
        elif isinstance(event, PeerVanished):
            self._present.discard(event.peer)
        elif isinstance(event, Woken):
            return (*self._publish(now_s), *self._report())
        return ()

    def _lacking(self) -> list[str]:
        told = self._told
        return sorted({p for sensor, peers in self._carriers.items() for p in peers if sensor not in told.get(p, NONE)})

    def _publish(self, now_s: float) -> Iterator[Effect]:
        own = self._told[self._name]
        if own and now_s >= self._published_s + (SHORTEST_S if self._is_wanted else self._pause_s):
            lacks = tuple(self._lacking())
            most_s = LONGEST_S if self._present.isdisjoint(lacks) else ASKS_S
            self._published_s = now_s
            self._pause_s = min(2.0 * self._pause_s, most_s)
            self._is_wanted = False
            said = tuple(SensorAddress(sensor=sensor, address=one) for sensor in own for one in own[sensor])
            yield Publish(SensorAddresses(addresses=said, lacks=lacks))

    def _report(self) -> Iterator[Effect]:
        for shared in self._shared:
            sensor, address, *peers = shared
            if peers[0] == self._name and shared not in self._reported:
                self._reported.add(shared)
                text = f"the sensors {sensor} of {' and '.join(peers)} have the same address {address}, so their links"
                yield Record(LogLine(level="warning", text=f"{text} are not measured; give each card its own address"))

    def _enter(self, peer: str, addresses: Addresses) -> None:
        self._told[peer] = addresses
        self._shared = []
        for sensor in self._carriers:
            claims: dict[str, list[str]] = {}
            for other, told in sorted(self._told.items()):
                for address in set(told.get(sensor, ())):
                    claims.setdefault(address, []).append(other)
            self._shared += [(sensor, address, *peers) for address, peers in claims.items() if len(peers) > 1]
            alone = {address: peers[0] for address, peers in claims.items() if len(peers) == 1}
            self._owners[sensor] = {address: other for address, other in alone.items() if other != self._name}
