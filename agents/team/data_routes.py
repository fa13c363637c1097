"""Gives a peer's :class:`~protocol.carrying.carrier.Carrier` the links to route over: those measured, those planned."""

from __future__ import annotations

import math
from collections.abc import Callable, Collection, Iterable, Mapping
from itertools import combinations

from agents.briefing import Team
from agents.radio import Radio
from agents.records import Carried, MaydaySent
from agents.role import Effect, Event, Heard
from agents.team.team_links import TeamLinks
from protocol.buses.bus import PeerAppeared, PeerVanished
from protocol.carrying.carrier import Arrival, Carrier, MaydayTaken
from protocol.carrying.channels import ChannelKind
from protocol.carrying.routes import KnownLinks
from protocol.messages import ChainReport, NamedEdge


class DataRoutes:
    """Tells the carrier of users' data which links it can route over.

    Args:
        team: names the peers.
        radio: says whether peers relay.
        channels: for users' data, besides the built-in ones.
        name: of this peer.
        team_links: what the peers measure.
        planned: returns the links of the plan in force; None: this peer takes no orders, and reads them off ``chain``.
    """

    next_s = math.inf

    def __init__(
        self,
        team: Team,
        radio: Radio,
        channels: Mapping[str, ChannelKind],
        name: str,
        team_links: TeamLinks,
        planned: Callable[[], Iterable[NamedEdge]] | None,
    ) -> None:
        self.hears = frozenset({"chain"} if planned is None and radio.is_relayed else ())
        self._team, self._name, self._team_links = team, name, team_links
        self._is_relayed, self._channels = radio.is_relayed, channels
        self._peers = frozenset(team.peers)
        self._linked = frozenset[str]()
        """The peers whose tokens are there. Replaced whole, so that other threads may read it."""
        self._reported: tuple[NamedEdge, ...] = ()
        self._planned = planned or (lambda: self._reported)

    def handle(self, event: Event, now_s: float) -> Iterable[Effect]:  # noqa: ARG002 - an old plan is still the best guess
        """Note the planned links, and who is there."""
        if isinstance(event, Heard) and isinstance(chain := event.envelope.body, ChainReport):
            self._reported = tuple(link.ends for link in chain.links)
        elif isinstance(event, PeerAppeared):
            self._linked |= {event.peer}
        elif isinstance(event, PeerVanished):
            self._linked -= {event.peer}
        return ()

    def carrier(self, incarnation: int, kept: bytes) -> Carrier:
        """The carrier of a process of this peer, given what the one before has kept."""
        team = self._team
        to: str | list[str] | None = team.base
        if self._name == to:
            persons = [person for person in team.persons if person in self._peers]
            to = persons if team.named_persons else next(iter(persons), None)
        is_end = self._name not in team.robots
        return Carrier(self._name, incarnation, to, self._channels, self._links, probes=is_end, kept=kept)

    def _links(self) -> KnownLinks:
        """What is known now. Any thread."""
        if not self._is_relayed:  # nobody measures links then, and only a fault cuts one
            robots = {robot: dict.fromkeys(self._peers, 1.0) for robot in self._team.robots}
            return KnownLinks(robots | {self._name: {peer: float(peer in self._linked) for peer in self._peers}})
        return KnownLinks(self._team_links.delivery(), links_between(self._peers, self._planned()))


def links_between(peers: Collection[str], tree: Iterable[NamedEdge]) -> list[NamedEdge]:
    """The pairs of peers that a tree joins directly or over routers alone: peers hear each other through routers.

    Args:
        peers: the names of all peers. Any other name in the tree is a router's, or that of a person without a peer.
        tree: links from the base station outward; each comes after the one that leads to its first end.
    """
    groups: list[list[str]] = []
    around: dict[str, list[str]] = {}
    """Router → the peers that it joins, together with the routers next to it."""
    for parent, child in tree:
        if (group := around.get(parent)) is None:
            groups.append(group := [parent] if parent in peers else [])
        if child in peers:
            group.append(child)
        else:
            around[child] = group
    return [ends for group in groups for ends in combinations(group, 2)]


def describe_taken(taken: MaydayTaken) -> MaydaySent:
    """The record of a mayday, or of an answer to one, at the peer that sends it."""
    return MaydaySent(sender=taken.datum.sender, text=taken.datum.payload.decode(errors="replace"), agent=taken.agent)


def describe_arrival(arrival: Arrival, now_s: float) -> Carried:
    """The record of a message that arrives now."""
    datum = arrival.datum
    return Carried(
        sender=datum.sender, channel=datum.channel, length_bytes=len(datum.payload), links=arrival.links,
        text=datum.payload.decode(errors="replace") if arrival.kind == "text" else "",
        took_s=max(now_s - datum.taken_s, 0.0),
    )  # fmt: skip
