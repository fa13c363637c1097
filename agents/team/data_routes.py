"""Gives a peer's :class:`~protocol.carrying.carrier.Carrier` the links to route over: those measured, those planned."""

from __future__ import annotations

import math
from collections.abc import Callable, Iterable
from itertools import pairwise

from agents.mission import Mission
from agents.records import Carried
from agents.role import Effect, Event, Heard
from agents.team.team_links import TeamLinks
from protocol.buses.bus import PeerAppeared, PeerVanished
from protocol.carrying.carrier import Arrival, Carrier
from protocol.carrying.routes import KnownLinks
from protocol.messages import ChainReport, NamedEdge


class DataRoutes:
    """See the module.

    Args:
        mission: the roster and the channels.
        name: of this peer.
        team_links: what the peers measure.
        planned: returns the links of the plan in force; None: this peer takes no orders, and reads them off ``chain``.
    """

    next_s = math.inf

    def __init__(
        self, mission: Mission, name: str, team_links: TeamLinks, planned: Callable[[], Iterable[NamedEdge]] | None
    ) -> None:
        self.hears = frozenset({"chain"} if planned is None and mission.is_relayed else ())
        self._mission, self._name, self._team_links = mission, name, team_links
        self._peers = frozenset(entry.name for entry in mission.processes)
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
        base, person = self._mission.base_station.name, self._mission.tracked_agent.name
        to = base if self._name != base else person if person in self._peers else None
        is_end = self._name in (base, person)
        return Carrier(self._name, incarnation, to, self._mission.channels, self._links, probes=is_end, kept=kept)

    def _links(self) -> KnownLinks:
        """What is known now. Any thread."""
        if not self._mission.is_relayed:  # nobody measures links then, and only a fault cuts one
            robots = {robot.name: dict.fromkeys(self._peers, 1.0) for robot in self._mission.robots}
            return KnownLinks(robots | {self._name: {peer: float(peer in self._linked) for peer in self._peers}})
        # Members hear each other over routers as if these were not there.
        members = [end for ends in self._planned() for end in ends if end in self._peers]
        return KnownLinks(self._team_links.delivery(), [ends for ends in pairwise(members) if ends[0] != ends[1]])


def describe_arrival(arrival: Arrival, now_s: float) -> Carried:
    """The record of a message that arrives now."""
    datum = arrival.datum
    return Carried(
        sender=datum.sender, channel=datum.channel, length_bytes=len(datum.payload), links=arrival.links,
        text=datum.payload.decode(errors="replace") if arrival.kind == "text" else "",
        took_s=max(now_s - datum.taken_s, 0.0),
    )  # fmt: skip
