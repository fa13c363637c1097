"""Decides what a peer does with each parcel that it hears: deliver it once, pass it on once.

This is controlled flooding: whoever hears a parcel for the first time sends it to all neighbours, unless these hear the
same one say it (:mod:`protocol.relaying.neighbour_table`). So it needs no routes that a moving team would have to find
anew all the time. Every parcel reaches whoever is joined to its origin by links that hold meanwhile. Its price is that
each peer sends each parcel once at most.

- *Who is there* follows from who is heard. An idle peer sends a keep-alive about three times a second.
- *Newcomers* are told what stands: a peer that hears a neighbour who was not there sends the latest parcel of each
  standing kind of everybody. So two parts of a team that meet again know of each other at once, however many hops away.
- *A message for one peer* ends there. It is not passed on by a peer whose next hop towards that one has it already.
- *In a team with keys* every message bears its sender's seal all the way. What is not authentic is neither delivered,
  passed on, nor remembered, so nobody can say in another's name that something has been heard already.

A pure core: it knows no clock, socket or thread. Sources: A. Tanenbaum and D. Wetherall, "Computer Networks", 5th
edition, section 5.2.3 (flooding); A. Vahdat and D. Becker, "Epidemic routing for partially connected ad hoc networks",
Duke University, CS-2000-06 (what one lacks is told when two meet).
"""

from __future__ import annotations

import math
from typing import Final, Protocol, TypeAlias

import msgspec
from msgspec import structs

from protocol.buses.bus import PeerAppeared, PeerVanished, Refused
from protocol.credentials.holders import TOO_OLD
from protocol.keys import ALIVE, Address
from protocol.messages import STANDS_FOR_S
from protocol.relaying.last_hops import LastHops
from protocol.relaying.memory import SILENT_S, HeardPeers, SeenParcels
from protocol.relaying.neighbour_table import FRESH_S, NeighbourTable
from protocol.relaying.outbox import BUDGET_BYTES_S, LIFE_S, MOST_KEYS, Outbox
from protocol.relaying.parcels import Handling, HopFrame, Identification, Parcel, handling_of, identify

encode = msgspec.json.Encoder().encode

BEAT_S: Final = 0.1
"""Time between two looks at who has fallen silent."""

ALIVE_S: Final = 0.25
"""A peer that has sent nothing to all for so long sends a keep-alive with its next beat."""

FOREIGN: Final = "it does not match its relaying header"

News: TypeAlias = Parcel | PeerAppeared | PeerVanished | Refused
"""What a peer has not heard before."""


class Seals(Protocol):
    """A :class:`protocol.credentials.identity.Identity`."""

    def seal(self, key: str, payload: bytes) -> bytes:
        """The seal of a message that is sent now."""

    def judge(self, key: str, payload: bytes, attachment: bytes | None, *, asked: bool = False) -> str:
        """Why a message is refused; empty: it is authentic."""


class Flood:
    """One peer's part. Times are seconds on its own clock.

    Args:
        team, name, incarnation: of this peer.
        now_s: the present time.
        passes_on: whether it passes on what others say. The agent's device does not: its owner owes the team nothing.
        is_pair: whether the team has only two peers, so that nobody lacks what the other one says.
        budget_bytes_s: what it may send in a second, on average.
        seals: of a team with keys.
    """

    def __init__(
        self,
        team: str,
        name: str,
        incarnation: int,
        now_s: float,
        *,
        passes_on: bool = True,
        is_pair: bool = False,
        budget_bytes_s: float = BUDGET_BYTES_S,
        seals: Seals | None = None,
    ) -> None:
        self.outbox = Outbox(budget_bytes_s)
        """What it will send."""
        self.passes_on = passes_on
        self._name, self._incarnation = name, incarnation
        self._alive = Address(team, name, ALIVE).key
        self._is_pair, self._beats = is_pair, 0
        self._seals = seals
        self._seen, self._presence, self._last_hops = SeenParcels(), HeardPeers(), LastHops()
        self._neighbours, self._frames = NeighbourTable(), 0
        self._standing: dict[str, tuple[float, Parcel]] = {}
        """Key → the latest parcel of a standing kind, and when it was said."""
        self._beat_s = now_s
        self._spoke_s = -math.inf
        """When it last sent something to all."""

    @property
    def next_s(self) -> float:
        """When to :meth:`beat` and :meth:`send`, unless something is said or heard before."""
        sends_s = self.outbox.next_s
        return sends_s if sends_s < self._beat_s else self._beat_s

    @property
    def last_hops(self) -> dict[str, str]:
        """Peer → the neighbour over whom it is heard; the peer itself if it is a neighbour. O(n) for n peers."""
        return self._last_hops.by_peer()

    def neighbours(self, now_s: float) -> tuple[str, ...]:
        """Who has been heard straight within the last second. O(n) for n neighbours."""
        return self._neighbours.heard(now_s)

    def delivery(self, now_s: float) -> dict[str, float]:
        """Neighbour whose link holds → the share of its frames that arrive. O(n) for n neighbours."""
        return self._neighbours.delivery(now_s)

    def say(self, key: str, payload: bytes, now_s: float) -> None:
        """Send a message of this peer."""
        handling, name = handling_of(key), identify(payload)
        if handling is None or name is None:
            return
        seal = b"" if self._seals is None else self._seals.seal(key, payload)
        parcel = Parcel(key, payload, name.incarnation, name.sequence, seal=seal)
        if not handling.to:
            self._spoke_s = now_s
        self._keep(parcel, handling, now_s)
        self.outbox.put(parcel, handling, now_s)

    def hear(self, neighbour: str, frame: HopFrame, now_s: float) -> list[News]:
        """Take a neighbour's frame; returns what is new in it, in order. O(n) for n parcels."""
        if neighbour == self._name:
            return []
        news: list[News] = []
        if self._presence.hear(neighbour, frame.incarnation, now_s, now_s):
            news.append(PeerAppeared(neighbour))
            if self.passes_on:
                self._tell_what_stands(now_s)
        self._last_hops.note(neighbour, neighbour, now_s)
        self._neighbours.hear(neighbour, frame.incarnation, frame.number, frame.hears, now_s)
        for parcel in frame.parcels:
            news += self.meet(parcel, now_s, neighbour)
        return news

    def meet(self, parcel: Parcel, now_s: float, neighbour: str = "") -> list[News]:
        """Take one parcel, and pass it on; returns what is new. O(1).

        Args:
            parcel: of anybody.
            now_s: the present time.
            neighbour: who brings it; empty: its origin, an operator.
        """
        handling = handling_of(parcel.key)
        if handling is None or handling.origin == self._name or not parcel.age_s <= LIFE_S:
            return []
        name = handling.series, parcel.incarnation, parcel.sequence
        if self._seals is not None and not self._seen.has(*name) and (doubt := self._doubt(parcel, self._seals)):
            # Newcomers are told the map however old it is, so an old seal on it is nobody's fault.
            return [] if handling.lasts and doubt == TOO_OLD else [Refused(parcel.key, doubt)]
        if not self._seen.is_new(*name):
            return []
        news: list[News] = []
        said_s = now_s - parcel.age_s
        if handling.is_peer and self._presence.hear(handling.origin, parcel.incarnation, said_s, now_s):
            news.append(PeerAppeared(handling.origin))
        if handling.is_peer and parcel.age_s < SILENT_S:  # it may be the last word of somebody who is gone
            self._last_hops.note(handling.origin, neighbour, now_s)
        if self.passes_on and handling.to != self._name:
            self._keep(parcel, handling, said_s)
            if not neighbour or self._is_needed(handling, neighbour, now_s):
                self.outbox.put(parcel, handling, now_s)
        news.append(parcel)
        return news

    def _is_needed(self, handling: Handling, speaker: str, now_s: float) -> bool:
        """Whether somebody may lack a parcel that a neighbour has brought, unless this peer passes it on."""
        if self._is_pair:
            return False
        to = handling.to
        if to and to not in self._neighbours:
            to = self._last_hops.latest(to, now_s - FRESH_S)
            if to == speaker:
                return False
        return not self._neighbours.all_hear(speaker, handling.origin, to, now_s)

    def link(self, neighbour: str, now_s: float, *, is_up: bool) -> None:
        """Take note of a link that has come or gone. Without that, it shows by what is heard, a little later."""
        if is_up:
            self._neighbours.gain(neighbour, now_s)
        else:
            self._neighbours.lose(neighbour)
            self._presence.cut(neighbour, now_s)

    def beat(self, now_s: float) -> list[News]:
        """Do what is due a few times a second; returns who has fallen silent."""
        if now_s < self._beat_s:
            return []
        self._beat_s = now_s + BEAT_S
        if now_s >= self._spoke_s + ALIVE_S:
            self._beats += 1
            self.say(self._alive, encode(Identification(self._incarnation, self._beats)), now_s)
        missed = self._presence.miss(now_s)
        for peer in missed:
            self._last_hops.forget(peer)
        return [PeerVanished(peer) for peer in missed]

    def send(self, now_s: float) -> HopFrame | None:
        """The next frame for all neighbours; None: there is nothing to send now."""
        parcels = self.outbox.take(now_s, len(self._neighbours))
        if not parcels:
            return None
        self._frames += 1
        return HopFrame(self._incarnation, parcels, self._frames, self._neighbours.heard_well(now_s))

    def _doubt(self, parcel: Parcel, seals: Seals) -> str:
        """Why a parcel is refused. Whether it was heard before is known here, so the seal need not tell."""
        if identify(parcel.payload) != Identification(parcel.incarnation, parcel.sequence):
            return FOREIGN
        return seals.judge(parcel.key, parcel.payload, parcel.seal, asked=True)

    def _keep(self, parcel: Parcel, handling: Handling, said_s: float) -> None:
        """Remember the latest parcel under a key, for newcomers."""
        if not handling.stands:
            return
        before = self._standing.get(parcel.key)
        if before is None and len(self._standing) >= MOST_KEYS:
            self._standing.clear()
        elif before is not None and _order(before[1]) > _order(parcel):
            return
        self._standing[parcel.key] = said_s, parcel

    def _tell_what_stands(self, now_s: float) -> None:
        for key, (said_s, parcel) in self._standing.items():
            handling = handling_of(key)
            assert handling is not None  # it was kept for that
            if handling.lasts:
                age_s = 0.0
            elif now_s - said_s < STANDS_FOR_S:
                age_s = now_s - said_s
            else:
                continue
            self.outbox.put(structs.replace(parcel, age_s=age_s), handling, now_s)


def _order(parcel: Parcel) -> tuple[int, int]:
    return parcel.incarnation, parcel.sequence
