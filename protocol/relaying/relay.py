"""One peer's part in getting each message to the peers that need it.

A parcel names the peers that are to get it. Each peer on the way groups these addressees by the first hop of their
routes, so no link carries a parcel twice. If a link stops answering, its unconfirmed parcels take another route. This
is explicit multicast (RFC 5058).

- A peer counts as present while there is a route to it.
- A peer that appears gets the latest messages that are still valid (*standing* messages). So two partitions that meet
  again know of each other at once.
- In a team with credentials, a message bears its origin's signature all the way. A message that is not authentic is
  neither delivered, passed on, nor remembered.

This module uses no clock, socket or thread. Times are seconds on the peer's own clock.
"""

from __future__ import annotations

import math
from collections.abc import Callable, Collection, Iterable
from functools import partial
from typing import Final, NamedTuple, Protocol, TypeAlias

from protocol import keys
from protocol.buses.bus import PeerAppeared, PeerVanished, Received, Refused
from protocol.carrying.channels import Lane
from protocol.credentials.holders import TOO_OLD
from protocol.credentials.seal import join_seal, split_seal
from protocol.messages.traffic import Urgency
from protocol.relaying.audiences import Audiences, Said
from protocol.relaying.flooding import RECENT_S, Flooding
from protocol.relaying.frames import LinkKeys
from protocol.relaying.glossary import Arrived
from protocol.relaying.link import Link
from protocol.relaying.members import Members, Peers, numbers_in
from protocol.relaying.memory import SeenParcels
from protocol.relaying.neighbourhood import DOUBTED, Neighbourhood
from protocol.relaying.packing import Packer
from protocol.relaying.parcels import (
    NEIGHBOURS,
    Consignment,
    Handling,
    Opened,
    Parcel,
    handling_of,
    identify,
    open_packed,
)
from protocol.relaying.reporting import Reporting
from protocol.relaying.routes import Routes

BEAT_S: Final = 0.1
"""Time between two checks of the links, and of the messages that are due at intervals."""

GATHER_S = 0.017
LONGEST_S = 0.085
"""The gap between two frames on a link grows with the number of neighbours. These are the time that each neighbour
adds, and the longest gap. The neighbours of a peer share its channel, and even a short frame costs airtime."""

DETOUR: Final = 8
"""Greatest number of hops of a parcel, minus the number of peers in the team. A parcel goes in a circle only while
routes change."""

MAP_AGAIN_S: Final = 5.0
"""Least time between two sendings of the map."""


class Seals(Protocol):
    """The methods of :class:`protocol.credentials.identity.Identity` that a relay needs."""

    def seal(self, key: str, payload: bytes) -> bytes:
        """Return the signature of a message that is sent now."""

    def judge(
        self, key: str, payload: bytes, attachment: bytes | None, *, asked: bool = False, brought_by: str = ""
    ) -> str:
        """Return the reason why a message is refused; empty if the message is authentic."""

    def frame_keys(self, team: str) -> LinkKeys:
        """The keys for the frames of this peer."""


class DataArrived(NamedTuple):
    """A packet of users' data has arrived."""

    payload: bytes
    over: tuple[str, ...]
    """The peers that have passed it on."""


News: TypeAlias = Received | DataArrived | PeerAppeared | PeerVanished | Refused
"""An event that the relay has for its owner."""


class Relay:
    """The relay of one process.

    Args:
        members: the team's peers.
        incarnation: the incarnation of this process.
        link_keys: protect this peer's frames.
        now_s: the present time.
        close: returns the peers that need every state of this peer; None if all peers do.
        seals: signs and verifies messages; None in a team without credentials.
        relays: whether a route may pass through other peers. A network that routes by itself needs no such routes.
        unpack: as :func:`open_packed`; a simulation shares the results among its peers.
    """

    def __init__(
        self,
        members: Members,
        incarnation: int,
        link_keys: LinkKeys,
        now_s: float,
        *,
        close: Callable[[], Iterable[str]] | None = None,
        seals: Seals | None = None,
        relays: bool = True,
        unpack: Callable[[bytes], Opened | None] | None = None,
    ) -> None:
        self.members = members
        self.neighbourhood = Neighbourhood(members, link_keys)
        self.routes = routes = Routes(members, relays=relays)
        self.reporting = Reporting(members, incarnation, routes)
        self.news: list[News] = []
        """The events that have not been delivered yet. The owner empties this list."""
        self.next_s = self._beat_s = now_s
        """The time at which :meth:`send` has to be called next. A call of any other method can make this time
        earlier."""

        self._close = close or (lambda: members.names)
        self._seals = seals
        self._packer = Packer()
        self._audiences = Audiences(members, routes, self._close)
        self._unpack = unpack or partial(open_packed, self._packer)
        self._seen = SeenParcels()
        self._own = bytes((members.own,))

        self._flooding = Flooding(routes)
        self._floods_s = math.inf
        """When to send the reports that a pause holds back."""
        self._owes_report = False
        self._deployment: Parcel | None = None
        """The latest deployment that another peer has sent."""
        self._gap_s = GATHER_S
        self._map_s = -math.inf

    def say(self, key: str, payload: bytes, now_s: float, *, repeats: bool = False) -> None:
        """Send a message of this peer. ``repeats`` marks a message for programs only."""
        if (handling := handling_of(key)) is not None and handling.address is not None:
            self.reporting.lacks_map &= handling.address.kind != "map"
            said, to = self._audiences.say(handling, payload, now_s, repeats=repeats)
            if handling.address.kind == "deployment":  # A deployment's signature needs the present votes.
                said.parcel = self._wrap(handling, payload)
            self._tell(said, to, now_s)

    def enter(self, message: Received, now_s: float) -> None:
        """Take a message that an operator has given to this peer, and pass it on to all."""
        handling = handling_of(message.key)
        order = identify(message.payload)
        if handling is None or order is None:
            self.news.append(message)  # The reader will report what is wrong with it.
        elif not self._seen.is_new(handling.series, *order):
            if handling.address is not None and handling.address.kind == "order":
                self.news.append(message)  # A new order may reuse old numbers, and its operator awaits a reply.
        else:
            # Voters compare the signatures of orders, so a signature is forwarded unchanged.
            parcel = Parcel(handling, self._packer.pack(message.payload), order, message.seal)
            self._dispatch(parcel, self.members.everybody, now_s, self._own, now_s)
            self.news.append(message)

    def carry(self, to: str, lane: Lane, payload: bytes, now_s: float) -> None:
        """Send a packet of users' data to a peer."""
        handling = handling_of(lane)
        assert handling is not None
        self._dispatch(Parcel(handling, payload), self.members.among((to,)), now_s, self._own, now_s)

    def want(self, kinds: Collection[str], now_s: float) -> None:
        """Ask for these kinds of message from now on, because this peer's programs subscribe to them."""
        if (wants := tuple(sorted(kinds))) != self.reporting.wants:
            self.reporting.wants = wants
            self._report(now_s)

    def hear(self, datagram: bytes, now_s: float) -> None:
        """Take an untrusted datagram. O(n) for n parcels, unless the datagram changes the routes."""
        arrived = self.neighbourhood.hear(datagram, now_s)
        if arrived is None:
            if self.neighbourhood.greetings or self.neighbourhood.refusals:
                self.next_s = now_s
            return
        sender = datagram[1]
        link = self.neighbourhood.links[sender]
        self._check(sender, link, now_s)
        for parcel in arrived:
            self._take(parcel, sender, now_s)
        if link.due_s < self.next_s:
            self.next_s = link.due_s

    def send(self, now_s: float) -> list[tuple[int, bytes]]:
        """The datagrams that are due, each with the number of its addressee."""
        neighbourhood = self.neighbourhood
        if now_s >= self._beat_s:
            self._beat(now_s)
        if now_s >= self._floods_s:
            self._flood(now_s)
        while neighbourhood.refusals:
            name, why = neighbourhood.refusals.pop(0)
            self.news.append(Refused(keys.Address(self.members.team, name, keys.HOP, to=self.members.name).key, why))
        datagrams = neighbourhood.greetings
        neighbourhood.greetings = []
        self.next_s = self._beat_s if self._beat_s < self._floods_s else self._floods_s
        for neighbour, link in neighbourhood.links.items():
            if now_s >= link.due_s:
                self._check(neighbour, link, now_s)
                while now_s >= link.due_s and (datagram := link.send(now_s)) is not None:
                    datagrams.append((neighbour, datagram))
            if link.due_s < self.next_s:
                self.next_s = link.due_s
        return datagrams

    def _beat(self, now_s: float) -> None:
        self._beat_s = now_s + BEAT_S
        neighbourhood = self.neighbourhood
        reporting = self.reporting
        if reporting.looks(now_s):
            neighbourhood.expel()
            self._set_costs([neighbourhood.cost(one, now_s) for one in range(len(reporting.costs))], now_s)
            if reporting.is_due(now_s):
                self._report(now_s, may_wait=True)
        neighbourhood.call(~self.routes.reached | reporting.doubted | self.members.among(self._close()), now_s)
        for said, to in self._audiences.owed(now_s):
            self._tell(said, to, now_s)

    def _check(self, neighbour: int, link: Link, now_s: float) -> None:
        """Change the routes at once if a link has come, gone, or stopped answering. Other changes can wait."""
        before = self.reporting.costs[neighbour]
        if not link.is_up(now_s):
            has_changed = before > 0
        else:
            has_changed = before == 0 or (before == DOUBTED) != link.is_doubted(now_s)
        if has_changed:
            costs = list(self.reporting.costs)
            costs[neighbour] = self.neighbourhood.cost(neighbour, now_s)
            self._set_costs(costs, now_s)

    def _set_costs(self, costs: list[int], now_s: float) -> None:
        before = self.reporting.costs
        reached = self.routes.reached
        shares = self.routes.shares
        if (now := tuple(costs)) == before:
            return
        self.reporting.costs = now
        self._gap_s = min(GATHER_S * sum(map(bool, now)), LONGEST_S)
        self.routes.find(now)
        self._owes_report |= self.routes.shares != shares or any(
            shares.get(one) and DOUBTED in (old, new) and old != new
            for one, (old, new) in enumerate(zip(before, now, strict=True))
        )
        for neighbour, cost in enumerate(now):
            if cost and not before[neighbour]:
                self._flooding.meet(neighbour, now_s, had_route=bool(reached >> neighbour & 1))
        self._flood(now_s)
        self._follow_routes(reached, now_s)

    def _follow_routes(self, before: Peers, now_s: float) -> None:
        """Report the peers that have come or gone, and reroute the parcels that wait on failing links."""
        reached = self.routes.reached
        names = self.members.names
        self.news += [PeerVanished(names[peer]) for peer in numbers_in(before & ~reached)]
        for neighbour, link in self.neighbourhood.links.items():
            if self.reporting.costs[neighbour] in (0, DOUBTED):
                for one in link.unconfirmed():
                    if one.to & ~self.routes.shares.get(neighbour, 0):
                        one.is_void = True
                        self._dispatch(one.parcel, one.to, one.said_s, one.trail, now_s)
        self._welcome(reached & ~before, now_s)

    def _welcome(self, peers: Peers, now_s: float) -> None:
        """Send the standing messages to peers that have appeared or restarted."""
        if not peers:
            return
        self.news += [PeerAppeared(self.members.names[peer]) for peer in numbers_in(peers)]
        for said in self._audiences.standing(now_s):
            assert said.handling.address is not None
            kind = said.handling.address.kind
            if kind != "map":  # A peer that lacks the map asks for it.
                self._tell(said, peers & self.routes.watchers.get(kind, 0) if said.repeats else peers, now_s)
        if (order := self._deployment) is not None:  # its leader may be gone, and a new leader needs the deployment
            assert order.handling.address is not None
            if not self.routes.reached & self.members.among((order.handling.address.speaker,)):
                self._dispatch(order, peers & self.reporting.linked & self.members.voters, now_s, self._own, now_s)

    def _report(self, now_s: float, *, may_wait: bool = False) -> None:
        """Tell the others this peer's links."""
        handling = handling_of(keys.Address(self.members.team, self.members.name, NEIGHBOURS).key)
        assert handling is not None
        self._owes_report = False
        if (parcel := self._wrap(handling, self.reporting.report(now_s))) is not None:
            self._spread(parcel, self.reporting.linked, now_s, may_wait=may_wait)

    def _flood(self, now_s: float, *, may_wait: bool = False) -> None:
        """Send the reports that neighbours still need, at once or when a pause ends."""
        if now_s < (resumes_s := self._flooding.resumes_s):
            self._floods_s = resumes_s
            self.next_s = min(self.next_s, resumes_s)
            return
        has_paused = self._floods_s < math.inf
        self._floods_s = math.inf
        if self._owes_report:
            self._report(now_s)
        for report, neighbours in self._flooding.take(self.reporting.linked, has_paused=has_paused):
            self._spread(report, neighbours, now_s, may_wait=may_wait and not has_paused)

    def _spread(self, report: Parcel, neighbours: Peers, now_s: float, *, may_wait: bool) -> None:
        for neighbour in numbers_in(neighbours):
            self._put(neighbour, Consignment(report, 0, now_s), now_s, may_wait=may_wait)

    def _take_report(self, parcel: Parcel, payload: bytes, origin: int, sender: int, now_s: float) -> None:
        routes = self.routes
        before = self.routes.reports.get(origin)
        if (report := self.reporting.read(origin, payload)) is None:
            return

        covered = routes.covered(origin)
        routes.take(origin, report)
        is_known = before is not None and (before.costs, before.wants) == (report.costs, report.wants)
        self._flooding.keep(origin, parcel, sender, now_s, is_known=is_known)

        if self.members.forwarders >> self.members.own & 1:
            self._flooding.owe(origin, ~routes.covered(sender))
            # This peer has left it to the origin to inform the origin's neighbours. The origin may have lost some of
            # them.
            if self.reporting.linked >> origin & 1:
                self._flooding.catch_up(covered & ~routes.covered(origin), now_s - RECENT_S)
            self._flood(now_s, may_wait=is_known)

        if before is None or before.costs != report.costs:
            reached = routes.reached
            routes.find(self.reporting.costs)
            self._follow_routes(reached, now_s)
            if before is not None and before.incarnation != report.incarnation:
                self._welcome(reached & routes.reached & 1 << origin, now_s)

        wanted_before = before.wants if before is not None and before.incarnation == report.incarnation else ()
        wanted = set(report.wants).difference(wanted_before) - {"map"}
        if report.lacks_map and now_s >= self._map_s + MAP_AGAIN_S:
            wanted.add("map")
        for said in self._audiences.standing(now_s) if wanted else ():
            assert said.handling.address is not None
            if (kind := said.handling.address.kind) == "map" and kind in wanted:
                self._map_s = now_s
                self._tell(said, sum(one.lacks_map << peer for peer, one in routes.reports.items()), now_s)
            elif kind in wanted:
                self._tell(said, 1 << origin, now_s)

    def _take(self, one: Arrived, sender: int, now_s: float) -> None:
        """Deliver a parcel if it is for this peer, and pass it on."""
        handling = one.handling
        members = self.members
        names = self.members.names
        address = handling.address
        is_own = one.to >> members.own & 1

        if address is None:
            parcel = Parcel(handling, one.packed)
            if is_own:
                over = tuple([names[peer] for peer in one.trail[1:] if peer < len(names)])
                self.news.append(DataArrived(one.packed, over))
        else:
            if (opened := self._unpack(one.packed)) is None or address.team != members.team:
                return

            payload, order = opened
            seal = one.proof if address.operator or not one.proof else join_seal(one.proof, one.papers)
            key = handling.key
            seals = self._seals
            if seals is not None and (doubt := seals.judge(key, payload, seal, asked=True, brought_by=names[sender])):
                # Such messages are kept, and may well be old.
                if doubt != TOO_OLD or not (handling.lasts or address.kind == NEIGHBOURS):
                    self.news.append(Refused(handling.key, doubt))
                return

            parcel = Parcel(handling, one.packed, order, one.proof, one.papers)
            if address.kind == NEIGHBOURS:
                if (origin := members.numbers.get(address.speaker, members.own)) != members.own:
                    self._take_report(parcel, payload, origin, sender, now_s)
                return
            if is_own and self._is_news(parcel, address):
                self.news.append(Received(handling.key, payload, seal))

        if (
            one.to & ~(1 << members.own)
            and len(one.trail) < len(names) + DETOUR
            and members.forwarders >> members.own & 1
        ):
            self._dispatch(parcel, one.to, now_s - one.age_s, one.trail + self._own, now_s)

    def _is_news(self, parcel: Parcel, address: keys.Address) -> bool:
        if parcel.handling.lasts:
            if address.kind == "deployment":
                self._deployment = parcel
            elif address.kind == "map" and self.members.among((address.speaker,)) == self.members.base:
                # The map may be so old that the memory of parcels would count it as seen.
                lacked = self.reporting.lacks_map
                self.reporting.lacks_map = False
                return lacked
        return self._seen.is_new(parcel.handling.series, *parcel.order)

    def _tell(self, said: Said, to: Peers, now_s: float) -> None:
        """Send one of this peer's messages to some peers."""
        if to & self.routes.reached:
            # A signature is valid for only some seconds.
            if said.parcel is None or said.handling.urgency is Urgency.MAPS:
                said.parcel = self._wrap(said.handling, said.payload)
            if said.parcel is not None:
                self._dispatch(said.parcel, to, now_s if said.handling.lasts else said.said_s, self._own, now_s)

    def _wrap(self, handling: Handling, payload: bytes) -> Parcel | None:
        if (order := identify(payload)) is None:
            return None
        seal = (b"", ()) if self._seals is None else split_seal(self._seals.seal(handling.key, payload))
        return Parcel(handling, self._packer.pack(payload), order, *seal)

    def _dispatch(self, parcel: Parcel, to: Peers, said_s: float, trail: bytes, now_s: float) -> None:
        for neighbour, share in self.routes.shares.items():
            if to & share:
                self._put(neighbour, Consignment(parcel, to & share, said_s, trail), now_s)

    def _put(self, neighbour: int, consignment: Consignment, now_s: float, *, may_wait: bool = False) -> None:
        if (link := self.neighbourhood.links.get(neighbour)) is not None:
            link.put(consignment, self._gap_s, now_s, may_wait=may_wait)
            if link.due_s < self.next_s:
                self.next_s = link.due_s
