"""A peer's links to all other peers. This module greets the peers without a link, and gives each link its cost.

A peer that is out of range is called now and then, so that a link is found as soon as it works. A real radio tries each
such call many times in vain. So only peers that are urgently needed are called often.
"""

from __future__ import annotations

import math
from collections.abc import Iterator
from typing import Final

from protocol.relaying.frames import FRAME, GREETING, MOST_BYTES, LinkKeys, encode_greeting
from protocol.relaying.glossary import Arrived
from protocol.relaying.link import Link
from protocol.relaying.members import Members, Peers
from protocol.relaying.reception import HOLDS_S, SILENT_S

WANTED_S = 0.19
UNWANTED_S = 0.95
"""Time between two calls to a peer: `WANTED_S` if the peer is urgently needed, and `UNWANTED_S` otherwise."""

CALLS_S: Final = 0.05
"""In a large team, the time between two calls of a peer grows with the number of absent peers. Each urgently needed
peer adds this time, and each other peer adds four times as much."""

GREETS_S: Final = 0.03
"""Least time between two answers to the greetings of one process."""

GOOD = 10
FAIR = 17
DOUBTED = 250
"""Three named costs of a link. A cost is about ten times the number of transmissions that a frame and its answer
need."""

_COSTS: Final = ((0.88, GOOD), (0.68, FAIR), (0.45, 35), (0.0, 80))
"""Pairs of a least delivery ratio and the cost of a link that reaches this ratio."""

UNPROVEN: Final = 6
"""A link costs at least `FAIR` until this many frames have been counted."""


class Neighbourhood:
    """The links of one peer, by the neighbours' numbers. Times are seconds on its own clock."""

    def __init__(self, members: Members, keys: LinkKeys) -> None:
        self.links: dict[int, Link] = {}
        self.refusals: list[tuple[str, str]] = []
        """Name and reason of each peer that has just been refused. Each such pair is listed only the first time."""
        self.damaged = 0
        """Datagrams that were forged, replayed, damaged, or meant for an earlier process."""
        self.greetings: list[tuple[int, bytes]] = []
        """The greetings that are to be sent, each with its addressee. The owner of this object empties the list."""
        self._members = members
        self._keys = keys
        self._greeting = encode_greeting(members.own, keys.introduction)
        self._others = tuple(number for number in range(len(members.names)) if number != members.own)
        self._introductions: dict[int, bytes] = {}
        self._expelled: dict[int, Link] = {}
        self._refused: set[tuple[str, str]] = set()
        self._called_s = dict.fromkeys(self._others, -math.inf)
        self._greeted_s = dict.fromkeys(self._others, -math.inf)
        """When each peer's last authentic greeting came."""

    def hear(self, datagram: bytes, now_s: float) -> list[Arrived] | None:
        """Return the parcels in an untrusted datagram; None unless it is a new frame from its stated sender."""
        arrived = None
        if 2 < len(datagram) <= MOST_BYTES and (sender := datagram[1]) in self._called_s:
            if datagram[0] == GREETING:
                self._meet(sender, datagram[2:], now_s)
                return None
            if datagram[0] == FRAME and (link := self.links.get(sender)) is not None:
                arrived = link.hear(datagram, now_s)
        if arrived is None:
            self.damaged += 1
        return arrived

    def call(self, wanted: Peers, now_s: float) -> None:
        """Call each peer without a link whose next call is due. O(n) for n peers."""
        absent = [one for one in self._others if (link := self.links.get(one)) is None or not link.is_up(now_s)]
        if not absent:
            return
        eager = sum(wanted >> one & 1 for one in absent)
        periods_s = max(UNWANTED_S, 4.0 * CALLS_S * (len(absent) - eager)), max(WANTED_S, CALLS_S * eager)
        for one in absent:
            if now_s >= self._called_s[one] + periods_s[wanted >> one & 1]:
                self._call(one, now_s)

    def expel(self) -> None:
        """Suspend the links to peers whose credentials are no longer valid.

        Resume a link when its peer's credentials are valid again.
        """
        for one in (*self.links, *self._expelled):
            doubt = self._keys.doubt(name := self._members.names[one])
            link = self.links.pop(one, None) or self._expelled.pop(one)
            (self._expelled if doubt else self.links)[one] = link  # a new link would use the cipher's nonces again
            self._refuse(name, doubt)

    def cost(self, neighbour: int, now_s: float) -> int:
        """Return the cost of the link to a peer; 0 if there is no link."""
        link = self.links.get(neighbour)
        if link is None or not link.is_up(now_s):
            return 0
        if link.is_doubted(now_s):
            return DOUBTED
        delivery = link.reception.delivery
        cost = next(cost for least, cost in _COSTS if delivery >= least)
        return max(cost, FAIR) if link.reception.counted < UNPROVEN else cost

    def heard(self, now_s: float) -> tuple[str, ...]:
        """Return the peers that were heard directly within the last second. O(n) for n peers."""
        names = self._members.names
        return tuple([names[one] for one, link in self.links.items() if now_s - link.reception.heard_s <= SILENT_S])

    def delivery(self, now_s: float) -> dict[str, float]:
        """Each neighbour with a working link → the share of that neighbour's frames that arrive. O(n) for n peers."""
        names = self._members.names
        return {
            names[peer]: link.reception.delivery
            for peer, link in self.links.items()
            if now_s - link.reception.heard_s <= HOLDS_S
        }

    def unanswering(self, now_s: float) -> Iterator[tuple[str, bool]]:
        """The peers that do not answer, each with a flag: whether the peer was heard within the last second."""
        for one in self._others:
            if (link := self.links.get(one)) is None or not link.is_up(now_s):
                heard_s = max(self._greeted_s[one], -math.inf if link is None else link.reception.highest_s)
                yield self._members.names[one], now_s - heard_s <= SILENT_S

    def _call(self, peer: int, now_s: float) -> None:
        self._called_s[peer] = now_s
        link = self.links.get(peer)
        if link is None or not link.reception.highest:  # no frame yet, so the peer may lack our introduction
            self.greetings.append((peer, self._greeting))
        if link is not None:
            link.call(now_s)

    def _meet(self, sender: int, introduction: bytes, now_s: float) -> None:
        if introduction != self._introductions.get(sender):
            met = self._keys.meet(name := self._members.names[sender], introduction)
            if isinstance(met, str):
                self._refuse(name, met)
                return
            self._introductions[sender] = introduction
            self.links[sender] = Link(self._members.own, met)
            self._expelled.pop(sender, None)
        elif now_s < self._greeted_s[sender] + GREETS_S:
            return
        self._greeted_s[sender] = now_s
        if (link := self.links.get(sender)) is not None and not link.is_up(now_s):
            self._call(sender, now_s)

    def _refuse(self, name: str, why: str) -> None:
        if why and (name, why) not in self._refused:
            self._refused.add((name, why))
            self.refusals.append((name, why))
