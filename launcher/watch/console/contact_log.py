"""The state of contact as a listener sees it, in the form that pages get: one frame for each change.

The terminal's :class:`~launcher.run.live.observer.TeamView` decides the state, so console, terminal and TAK cannot
differ.
"""

from __future__ import annotations

import math
from collections.abc import Iterable

from agents.mission import Mission
from launcher.run.live.observer import TeamView
from launcher.watch.console.frames import ContactFrame
from protocol.buses.bus import PeerAppeared, PeerVanished
from protocol.messages import Envelope


class ContactLog:
    """Keeps the changes of contact in a mission.

    Args:
        mission: the team's mission.
        keeps_s: length of the history. A frame is dropped when its successor is this much older than the latest frame.
    """

    def __init__(self, mission: Mission, keeps_s: float = math.inf) -> None:
        self.frames: list[ContactFrame] = []
        """The frames in order. There is none before the team's first report."""
        self._view = TeamView(mission)
        self._keeps_s = keeps_s
        self._linked: frozenset[str] = frozenset()

    def add(self, time_s: float, said: Iterable[Envelope], linked: frozenset[str]) -> list[ContactFrame]:
        """Note the messages up to a mission time, and the peers that have a liveliness token at that time.

        If the contact has changed, return the new frame.
        """
        for envelope in said:
            self._view.hear(envelope, time_s)
        for name in linked ^ self._linked:
            self._view.handle(PeerAppeared(name) if name in linked else PeerVanished(name), time_s)
        self._linked = linked
        status = self._view.status(time_s)
        if status.contact is None:
            return []
        persons = {person.name: person.contact for person in status.persons if person.contact is not None}
        states = {person.name: person.state for person in status.crew}
        last = self.frames[-1] if self.frames else None
        if last is not None and (last.team, last.persons, last.states) == (status.contact, persons, states):
            return []
        self.frames.append(ContactFrame(time_s=time_s, team=status.contact, persons=persons, states=states))
        while len(self.frames) > 1 and self.frames[1].time_s < time_s - self._keeps_s:
            del self.frames[0]
        return self.frames[-1:]
