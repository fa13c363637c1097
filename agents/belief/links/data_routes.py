"""Tells a peer's :class:`~protocol.carrying.carrier.Carrier` to which peers it can hand a packet."""

from __future__ import annotations

import math
from collections.abc import Callable, Collection, Iterable, Mapping

from agents.core.briefing import Team
from agents.core.radio import Radio
from agents.core.records import Carried, MaydaySent
from agents.core.role import Effect, Event
from protocol.buses.bus import PeerAppeared, PeerVanished
from protocol.carrying.carrier import Arrival, Carrier, MaydayTaken
from protocol.carrying.channels import ChannelKind
from protocol.carrying.notices import PastText
from protocol.carrying.routes import KnownLinks


class DataRoutes:
    """Builds the carrier of users' data, and tells it which peers are present.

    Args:
        team: names the peers.
        radio: says whether peers relay.
        channels: the channels for users' data, besides the built-in channels.
        name: this peer's name.
    """

    hears = frozenset[str]()
    next_s = math.inf

    def __init__(self, team: Team, radio: Radio, channels: Mapping[str, ChannelKind], name: str) -> None:
        self._team = team
        self._name = name
        self._channels = channels
        self._helpers = () if radio.is_relayed else tuple(team.robots)
        self._linked = frozenset[str]()
        """The peers whose liveliness tokens are present. The set is replaced as a whole, so that other threads may read
        it."""
        self._carrier: Carrier | None = None

    def past_texts(self) -> tuple[PastText, ...]:
        """A copy of the texts that this peer's carrier keeps, the oldest first."""
        return () if self._carrier is None else self._carrier.past_texts

    def handle(self, event: Event, now_s: float) -> Iterable[Effect]:  # noqa: ARG002 - tokens do not age
        """Note which peers are present."""
        if isinstance(event, PeerAppeared):
            self._linked |= {event.peer}
        elif isinstance(event, PeerVanished):
            self._linked -= {event.peer}
        return ()

    def carrier(self, incarnation: int, kept: bytes, reached: Callable[[], Collection[str]] | None = None) -> Carrier:
        """The carrier of a process of this peer.

        Args:
            incarnation: the incarnation of the process.
            kept: the data that the previous process has kept.
            reached: returns the peers that this peer's relay reaches. The peer's components may learn of those peers
                only later. It is None if this peer has no relay.
        """
        team = self._team
        to: str | list[str] | None = team.base
        if self._name == to:
            persons = [person for person in team.persons if person in team.peers]
            to = persons if team.named_persons else next(iter(persons), None)

        def links() -> KnownLinks:
            return KnownLinks(self._linked if reached is None else reached(), self._helpers)

        is_end = self._name not in team.robots
        self._carrier = Carrier(self._name, incarnation, to, self._channels, links, probes=is_end, kept=kept)
        return self._carrier


def describe_taken(taken: MaydayTaken) -> MaydaySent:
    """The record of a mayday or of an answer to a mayday, written by the sending peer."""
    return MaydaySent(sender=taken.datum.sender, text=taken.datum.payload.decode(errors="replace"), agent=taken.agent)


def describe_arrival(arrival: Arrival, now_s: float) -> Carried:
    """The record of a message that arrives now."""
    datum = arrival.datum
    return Carried(
        sender=datum.sender,
        channel=datum.channel,
        length_bytes=len(datum.payload),
        links=arrival.links,
        text=datum.payload.decode(errors="replace") if arrival.kind == "text" else "",
        took_s=max(now_s - datum.taken_s, 0.0),
    )
