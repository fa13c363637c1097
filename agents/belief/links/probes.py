"""Shows that messages get from the base station to the far end of the chain, and back.

The base station sends numbered probes. The peer of each person replies. If a person has no peer, the robots reply too.
Each probe lists the peers that have replied, so that every voter knows them if it becomes the leader. Probes travel in
the same way as voice.
"""

from __future__ import annotations

import math
from collections import deque
from collections.abc import Iterable
from typing import Final

from agents.core.briefing import Team
from agents.core.periodic import Rhythm
from agents.core.role import Effect, Event, Heard, Publish, Woken
from protocol.messages import ContactProbe, ProbedPeer, ProbeReply

PERIOD_S: Final = 0.2

COUNTS_S: Final = 1.0
"""Time for which a reply is evidence of contact. A reply that arrives more than this time after its probe does not
count."""


class Probes:
    """Sends, answers and counts probes for one peer.

    Args:
        team: names the peers.
        name: this peer's name.
    """

    def __init__(self, team: Team, name: str) -> None:
        self.changes = 0
        """A counter that rises whenever a peer begins to reply."""
        self._base = team.base
        self._is_base = name == team.base
        self._peers = frozenset(team.peers)
        self.hears = frozenset({"probe_reply" if self._is_base else "probe"})
        lacks_peer = any(person not in team.peers for person in team.persons)
        self._replies = name in team.persons or (lacks_peer and name in team.robots)
        self._probing = Rhythm(PERIOD_S, 0.0)
        self._number = 0
        self._recent: deque[tuple[int, float]] = deque(maxlen=round(COUNTS_S / PERIOD_S) + 1)
        """The numbers and times of the latest probes."""
        self._replied_s: dict[str, float] = {}

    @property
    def next_s(self) -> float:
        """The time at which the next probe is due."""
        return self._probing.next_s if self._is_base else math.inf

    def came_back(self, peer: str, now_s: float) -> bool:
        """Whether a peer has lately replied to a probe, as far as this peer has heard."""
        return peer == self._base or now_s < self._replied_s.get(peer, -math.inf) + COUNTS_S

    def handle(self, event: Event, now_s: float) -> Iterable[Effect]:
        """Probe when that is due, reply, and note who has replied."""
        if isinstance(event, Heard):
            sender = event.envelope.sender
            body = event.envelope.body
            if isinstance(body, ProbeReply):
                if any(number == body.number and now_s <= sent_s + COUNTS_S for number, sent_s in self._recent):
                    self._note(sender, now_s, now_s)
            elif isinstance(body, ContactProbe) and sender == self._base:
                for one in body.answered:
                    self._note(one.peer, now_s - one.age_s, now_s)
                return (Publish(ProbeReply(number=body.number)),) if self._replies else ()
        elif isinstance(event, Woken) and self._is_base and self._probing.due(now_s):
            self._number += 1
            self._recent.append((self._number, now_s))
            ages_s = ((peer, now_s - replied_s) for peer, replied_s in self._replied_s.items())
            answered = tuple(ProbedPeer(peer=peer, age_s=round(age_s, 2)) for peer, age_s in ages_s if age_s < COUNTS_S)
            return (Publish(ContactProbe(number=self._number, answered=answered)),)
        return ()

    def _note(self, peer: str, replied_s: float, now_s: float) -> None:
        if peer in self._peers:
            self.changes += not self.came_back(peer, now_s)
            self._replied_s[peer] = max(replied_s, self._replied_s.get(peer, -math.inf))
