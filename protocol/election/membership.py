"""Tracks which peers of the roster are present, by their liveliness tokens *and* their messages.

The *roster* is the list of the team's peers. A *liveliness token* shows that a peer is connected. Neither tokens nor
messages suffice alone. A process that hangs still holds its token. A cut link hides the token of a peer whose messages
may still arrive. When a process ends, its token vanishes within milliseconds, but its silence takes a while to notice.

============  ===============  ======================  ====================================================
state         token            recent message          meaning
============  ===============  ======================  ====================================================
``unknown``   never seen       never                   not started yet, or a replacement kept in reserve
``present``   held or lost     yes                     alive, with or without a token
``silent``    held             no                      starts, hangs, or is stopped: may go on at any moment
``gone``      lost             no                      has ended, or is cut off
============  ===============  ======================  ====================================================

A peer that is restarted or replaced keeps its name and has a later *incarnation* (the number of its process). From then
on, messages of earlier incarnations are ignored, however late they arrive. Events of peers that are not on the roster
are only counted.
"""

from __future__ import annotations

import math
from dataclasses import dataclass
from enum import Enum
from typing import Final, TypeAlias

from protocol.buses.bus import PeerAppeared, PeerVanished
from protocol.core import Note, PeerSaid, Tick, TickAt
from protocol.election.roster import Roster

SILENT_AFTER: Final = 3.5
"""A peer that holds its token counts as silent after this many heartbeat periods without a message. So the third
heartbeat may still arrive late after two have been lost."""

GONE_AFTER: Final = 1.5
"""A peer that has lost its token counts as gone after this many heartbeat periods without a message."""

LAST_WORDS: Final = 1.0
"""Least time between the loss of a peer's token and the state ``gone``, in heartbeat periods. The peer's last messages
may still be in transit."""


class Presence(Enum):
    """The state of a peer as another peer sees it. Users see the value."""

    UNKNOWN = "unknown"
    PRESENT = "present"
    SILENT = "silent"
    GONE = "gone"


@dataclass(frozen=True, slots=True)
class Changed:
    """The state of a peer has changed."""

    peer: str
    before: Presence
    presence: Presence
    reason: str


@dataclass(frozen=True, slots=True)
class Restarted:
    """The first message of a later incarnation has arrived: earlier plans and promises of this peer are void."""

    peer: str
    incarnation: int


MembershipEvent: TypeAlias = PeerSaid | PeerAppeared | PeerVanished | Tick
MembershipEffect: TypeAlias = Changed | Restarted | Note | TickAt


@dataclass(slots=True)
class _Known:
    """What is known of one other peer."""

    presence: Presence = Presence.UNKNOWN
    incarnation: int = -1
    token: bool = False
    quiet_at_s: float = math.inf
    """When the peer will count as silent or gone unless a message arrives; infinite once that time has passed."""


class Membership:
    """One peer's view of all other peers. Times are seconds on that peer's clock.

    Args:
        roster: the peers of the team.
        name: the name of this peer, which is always present.
        heartbeat_s: time between two heartbeats. Any other message counts as a heartbeat too.
    """

    def __init__(self, roster: Roster, name: str, heartbeat_s: float) -> None:
        self._routers = roster.routers
        self.strangers = 0
        """Number of events from peers that are not on the roster."""
        self._roster = roster
        self._name = name
        self._heartbeat_s = heartbeat_s
        self.due_s = math.inf
        """When to send the next :class:`~protocol.core.Tick`; infinite if none is needed before the next event. Read
        only."""
        self._known = {peer: _Known() for peer in roster.names if peer != name}

    def handle(self, event: MembershipEvent, now_s: float) -> list[MembershipEffect]:
        """The effects of one event. The last effect gives the time of the next :class:`~protocol.core.Tick`."""
        effects: list[MembershipEffect] = []
        late_s = now_s - self.due_s
        for peer, known in self._known.items():
            if late_s > self._heartbeat_s:
                # This process was suspended, and has yet to read the messages that arrived meanwhile.
                known.quiet_at_s += late_s + self._heartbeat_s
            if now_s >= known.quiet_at_s:
                effects += self._fall_quiet(peer, known)

        if not isinstance(event, Tick) and event.peer != self._name:
            sender = self._known.get(event.peer)
            if sender is None:
                effects += self._meet_stranger(event.peer)
            else:
                effects += self._learn(sender, event, now_s)

        self.due_s = min((known.quiet_at_s for known in self._known.values()), default=math.inf)
        effects.append(TickAt(self.due_s))
        return effects

    def refresh(self, peer: str, incarnation: int, now_s: float) -> bool:
        """Fast path for a message of a peer that is present already. If False, pass the event to :meth:`handle`.

        This method covers the cases in which :meth:`handle` would only move the timeouts, and has the same result. It
        usually takes O(1).
        """
        known = self._known.get(peer)
        if (
            known is None
            or known.incarnation != incarnation
            or known.presence is not Presence.PRESENT
            or now_s >= self.due_s
        ):
            return False

        before_s = known.quiet_at_s
        known.quiet_at_s = now_s + (SILENT_AFTER if known.token else GONE_AFTER) * self._heartbeat_s
        if before_s > self.due_s:
            if known.quiet_at_s < self.due_s:
                self.due_s = known.quiet_at_s
        else:
            due_s = math.inf
            for other in self._known.values():  # this runs for each message, and a loop is faster than min()
                if other.quiet_at_s < due_s:
                    due_s = other.quiet_at_s
            self.due_s = due_s
        return True

    def presence(self, peer: str) -> Presence:
        """State of a peer; always unknown for peers that are not on the roster."""
        if peer == self._name:
            return Presence.PRESENT
        known = self._known.get(peer)
        return known.presence if known is not None else Presence.UNKNOWN

    def is_there(self, peer: str, incarnation: int) -> bool:
        """Whether another peer is present, and ``incarnation`` is its latest incarnation."""
        known = self._known.get(peer)
        return known is not None and known.presence is Presence.PRESENT and known.incarnation == incarnation

    def _learn(
        self, known: _Known, event: PeerSaid | PeerAppeared | PeerVanished, now_s: float
    ) -> list[MembershipEffect]:
        """Update the state of a peer from an event of that peer."""
        match event:
            case PeerAppeared(peer):
                known.token = True
                if known.presence is not Presence.PRESENT:
                    return self._change(
                        peer, known, Presence.SILENT, "it has connected, but no message has arrived yet"
                    )
            case PeerVanished(peer):
                held = known.token
                known.token = False
                if known.presence is Presence.SILENT:
                    return self._change(peer, known, Presence.GONE, "it was silent, and has disconnected")
                if known.presence is Presence.PRESENT and held:
                    sooner_s = known.quiet_at_s - (SILENT_AFTER - GONE_AFTER) * self._heartbeat_s
                    known.quiet_at_s = max(sooner_s, now_s + LAST_WORDS * self._heartbeat_s)
            case PeerSaid(peer, incarnation) if incarnation >= known.incarnation:
                restarted = 0 <= known.incarnation < incarnation
                known.incarnation = incarnation
                known.quiet_at_s = now_s + (SILENT_AFTER if known.token else GONE_AFTER) * self._heartbeat_s
                effects: list[MembershipEffect] = [Restarted(peer, incarnation)] if restarted else []
                return effects + self._change(peer, known, Presence.PRESENT, _why_present(known.presence, restarted))
        return []

    def _fall_quiet(self, peer: str, known: _Known) -> list[MembershipEffect]:
        """Mark a peer whose messages have stopped as silent or gone."""
        known.quiet_at_s = math.inf
        if known.token:
            quiet_s = SILENT_AFTER * self._heartbeat_s
            return self._change(
                peer, known, Presence.SILENT, f"no message for {quiet_s:.3g} s, although it is still connected"
            )
        return self._change(peer, known, Presence.GONE, "it has disconnected, and no messages arrive")

    def _change(self, peer: str, known: _Known, presence: Presence, reason: str) -> list[MembershipEffect]:
        before = known.presence
        known.presence = presence
        return [Changed(peer, before, presence, reason)] if presence is not before else []

    def _meet_stranger(self, peer: str) -> list[MembershipEffect]:
        """Count an event of a peer that is not on the roster, and warn the first time."""
        if peer in self._routers:
            return []
        self.strangers += 1
        if self.strangers > 1:
            return []
        text = (
            f"{peer[:40]} is not on the roster, so its messages are ignored; start it under the name of the peer "
            "that it replaces"
        )
        return [Note("warning", text)]


def _why_present(before: Presence, restarted: bool) -> str:
    if before is Presence.UNKNOWN:
        return "first message received"
    return "contact restored after a restart" if restarted else "its messages arrive"
