"""The state of contact as a listener sees it, in the form that pages get: one frame for each change.

The terminal's :class:`~launcher.run.live.observer.TeamView` decides the state, so console, terminal and TAK cannot
differ. A replay takes its breaks from the verdict.
"""

from __future__ import annotations

import math
from collections.abc import Iterable

from msgspec import structs

from agents.mission import Mission
from launcher.review.judging.storage.told_breaks import ToldBreaks
from launcher.run.live.observer import TeamView
from launcher.watch.console.frames import ContactFrame
from launcher.watch.console.replayed_contact import ReplayedContact
from protocol.buses.bus import PeerAppeared, PeerVanished
from protocol.messages import Envelope


class ContactLog:
    """Keeps the changes of contact in a mission.

    Args:
        mission: the team's mission.
        keeps_s: length of the history. A frame is dropped when its successor is this much older than the latest frame.
        breaks: the breaks of the mission's verdict; None if the mission has not been reviewed.
    """

    def __init__(self, mission: Mission, keeps_s: float = math.inf, breaks: ToldBreaks | None = None) -> None:
        self.frames: list[ContactFrame] = []
        """The frames in order. There is none before the team's first report."""
        self._view = TeamView(mission)
        self._keeps_s = keeps_s
        self._replayed = None if breaks is None else ReplayedContact(breaks.breaks)
        self._linked: frozenset[str] = frozenset()

    def add(self, time_s: float, said: Iterable[Envelope], linked: frozenset[str]) -> list[ContactFrame]:
        """Note the messages up to a mission time, and the peers that have a liveliness token at that time.

        If the contact has changed, return the new frames.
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
        heard = ContactFrame(time_s=time_s, team=status.contact, persons=persons, states=states)

        known = len(self.frames)
        for frame in self._replayed.correct(heard) if self._replayed else [heard]:
            if not self.frames or structs.replace(self.frames[-1], time_s=frame.time_s) != frame:
                self.frames.append(frame)
        changes = self.frames[known:]

        while changes and len(self.frames) > 1 and self.frames[1].time_s < time_s - self._keeps_s:
            del self.frames[0]
        return changes
