"""The source for the person's page. It provides the advice of the person's own peer, and the signal."""

from __future__ import annotations

import math
import secrets
from collections.abc import Callable
from typing import TYPE_CHECKING, Final

from msgspec import structs

from agents.mission import Mission
from agents.peer.peer_sensors import counts_by_phone
from launcher.watch.console.feed import Feed
from launcher.watch.console.frames import AnswerFrame, Ask, BuildingFrame, ConsoleFrame, MessagesFrame, OwnerFrame, Play
from launcher.watch.console.mission_end import MissionEnd
from launcher.watch.console.source import Reply
from launcher.watch.console.talk import Talk
from launcher.watch.device.own_signal import SIGNAL_KINDS, OwnSignal
from protocol.buses.inbox import Inbox
from protocol.buses.zenoh_bus import ZenohBus
from protocol.messages import Advice, MapBuilding

if TYPE_CHECKING:
    from protocol.credentials.identity import Identity

TELL_S: Final = 1.0
"""Longest time between two frames, so that a page can tell a silent peer from a broken connection."""


class AdviceSource:
    """A :class:`~launcher.watch.console.source.Source` of only the advice and the signal. It takes no orders.

    Args:
        mission: the team's mission.
        name: the person's name.
        now_s: returns the mission time.
        identity: opens the link in a team that has credentials.
        building: the mission's building; None on a single floor.
        is_over: returns whether the launcher has ended the mission. It also ends at its duration.
    """

    def __init__(
        self,
        mission: Mission,
        name: str,
        now_s: Callable[[], float],
        identity: Identity | None,
        building: MapBuilding | None = None,
        is_over: Callable[[], bool] = lambda: False,
    ) -> None:
        self._building = building
        self._end = MissionEnd(mission, now_s, is_over, "The mission is over.")
        self._owner = OwnerFrame(mission=f"{mission.recording_id}/{name}", counts_steps=counts_by_phone(mission, name))
        person = mission.entry(name)
        self._person = person.name
        self._epoch_unix_s = mission.epoch_unix_s
        self._now_s = now_s
        self._factor = mission.real_time_factor  # the page counts by the wall clock

        self._feed = Feed([person.name], {"advice"})
        self._told_s = -math.inf
        self._reports = Feed([entry.name for entry in mission.roster], SIGNAL_KINDS)
        self._signal = OwnSignal(mission, name)
        self._told_signal = self._signal.frame(now_s())

        self._inbox: Inbox[None] = Inbox()
        self._bus = ZenohBus.open(
            mission.team,
            f"device_{secrets.token_hex(4)}",
            None,
            [person.endpoint],
            self._inbox.put,
            operator=True,
            kinds={"advice", *SIGNAL_KINDS},
            identity=identity,
        )
        self.talk = Talk(mission, person, now_s, identity)
        """The pages' link to the person's peer, for texts and voice."""

    def greeting(self) -> list[ConsoleFrame]:
        """Return the first frames: the page's owner, the building if there is one, the signal, and the advice."""
        building = [] if self._building is None else [BuildingFrame(building=self._building)]
        return [self._owner, *building, self._told_signal, *(self._end.greeting() or self._in_force())]

    def _in_force(self) -> list[ConsoleFrame]:
        """Return a frame with the advice in force and its remaining validity. Without advice it has no messages."""
        now_s = self._now_s()
        for envelope in self._feed.latest.values():
            if isinstance(advice := envelope.body, Advice) and advice.agent == self._person:
                left_s = advice.valid_for_s - max(self._epoch_unix_s + now_s - envelope.sent_at_s, 0.0)
                if left_s > 0.0:
                    aged = structs.replace(envelope, body=structs.replace(advice, valid_for_s=left_s / self._factor))
                    return [MessagesFrame(time_s=now_s, messages=(aged,))]
        return [MessagesFrame(time_s=now_s, messages=())]

    def look(self) -> list[ConsoleFrame]:
        """Return the signal if it has changed.

        Also return the advice after each message of the peer, and once a second.
        """
        events = self._inbox.wait(0.0)
        if (last := self._end.look()) is not None:
            return last or self._end.greeting()  # the page hangs up on a silent server

        for event in events:
            if event is not None:
                self._feed.hear(event)
                if (report := self._reports.hear(event)) is not None:
                    self._signal.hear(report, self._now_s())
        now_s = self._now_s()
        frames = list[ConsoleFrame]()
        if (signal := self._signal.frame(now_s)) != self._told_signal:
            self._told_signal = signal
            frames.append(signal)
        if self._feed.take() or now_s >= self._told_s + TELL_S:
            self._told_s = now_s
            frames += self._in_force()
        return frames

    def ask(self, ask: Ask, reply: Reply) -> None:
        """Refuse the request, because the person's page gives no orders."""
        reply(AnswerFrame(id=ask.id, accepted=False, text="the person's page gives no orders; use the console"))

    def play(self, wish: Play) -> None:
        """Do nothing, because a running team has no playback."""

    def close(self) -> None:
        """Close the links to the person's peer."""
        self._bus.close()
        self.talk.close()
