"""Plays a simulation or a recording: at any speed, and from any moment."""

from __future__ import annotations

import time
from collections.abc import Callable
from typing import Literal, Protocol

from agents.mission import Mission
from agents.reporting.map_report import rebuild
from launcher.review.judging.storage.told_breaks import ToldBreaks
from launcher.watch.console.call_places import CallPlaces
from launcher.watch.console.contact_log import ContactLog
from launcher.watch.console.expected_reach import ExpectedReach
from launcher.watch.console.fault_log import FaultLog
from launcher.watch.console.frames import (
    AnswerFrame,
    Ask,
    ConsoleFrame,
    EndedFrame,
    MapFrame,
    MessagesFrame,
    MissionFrame,
    PastFrame,
    PeersFrame,
    PlanFrame,
    Play,
    PlayingFrame,
    TextLine,
    TextsFrame,
    TruthFrame,
    describe_mission,
)
from launcher.watch.console.reel import MOMENT_S, Reel
from launcher.watch.console.source import Reply
from protocol.messages import MapReport

TELL_S = 1.0
"""Longest time between two ``playing`` frames."""


class Film(Protocol):
    """A mission that is played."""

    source: Literal["simulation", "recording"]
    mission: Mission
    map: MapReport
    plans: tuple[PlanFrame, ...]
    reel: Reel
    """The moments that have happened so far."""
    duration_s: float
    """Mission time at which the film ends. The reel, which stores the moments so far, may end earlier."""
    orders: tuple[str, ...]
    """The kinds of request that a page may send."""

    def go_on(self, time_s: float) -> None:
        """Extend the reel up to a mission time. Stop earlier if pages would have to wait too long."""

    def ask(self, ask: Ask, reply: Reply) -> None:
        """Send a page's request to the team, at the end of the reel."""


class Player:
    """Plays a film, starting when the first page opens; see :class:`~.source.Source`.

    Args:
        film: the film to play.
        clock: returns the time in seconds.
        reach: the expected reach of the film's team; None if it is not shown.
        breaks: the breaks of the mission's verdict; None if the mission has not been reviewed.
    """

    def __init__(
        self,
        film: Film,
        clock: Callable[[], float] = time.monotonic,
        reach: ExpectedReach | None = None,
        breaks: ToldBreaks | None = None,
    ) -> None:
        self._film = film
        self._clock = clock
        self._reach = reach

        self._at_s = 0.0
        self._speed = 1.0
        self._paused = False
        self._wanted_s: float | None = None
        """The mission time to which a page wants to jump, while the film has not reached that time yet."""

        self._shown = 0
        """Number of moments that pages have got."""
        self._revised = len(film.reel.revisions.frames)
        """Number of revisions of the map that pages have got."""
        self._contacts = ContactLog(film.mission, breaks=breaks)
        self._faults = FaultLog(film.mission)
        self._judged = 0
        """Number of moments that have been entered into the log of contact."""
        self._calls = CallPlaces(film.mission)
        self._building = None if film.map.building is None else rebuild(film.map.building)
        self._follow_reel()

        self._up: frozenset[str] = frozenset()
        self._texts: tuple[TextLine, ...] = ()
        self._looked_s = clock()
        self._told_s = -TELL_S
        self._jumped = self._ended = False
        self._watched = False
        """Whether a page has opened yet."""

    def greeting(self) -> list[ConsoleFrame]:
        """Return the frames that a new page needs first."""
        self._watched = True
        film = self._film
        mission = MissionFrame(mission=describe_mission(film.mission), source=film.source, orders=film.orders)
        revisions = film.reel.revisions.frames[: self._revised]
        floor: list[ConsoleFrame] = [MapFrame(map=film.map), *film.plans, *([self._reach.frame] if self._reach else [])]
        past = PastFrame(frames=film.reel.thinned())
        logs: list[ConsoleFrame] = [*self._contacts.frames, *self._faults.frames, self._calls.frame]
        return [mission, *floor, *revisions, *logs, past, *self._all()]

    def look(self) -> list[ConsoleFrame]:
        """Advance the playback, and return the frames that are new since the last call."""
        now_s = self._clock()
        passed_s = now_s - self._looked_s
        self._looked_s = now_s
        aim_s = self._at_s + (passed_s * self._speed if self._watched and not self._paused else 0.0)
        if self._wanted_s is not None:
            aim_s = self._wanted_s
        aim_s = min(aim_s, self._film.duration_s)

        self._film.go_on(aim_s)
        reel = self._film.reel
        if aim_s < reel.ends_s + MOMENT_S:  # the aim may lie between the last moment and the next
            self._at_s = aim_s
            self._wanted_s = None
        else:
            self._at_s = reel.ends_s

        count = reel.count(self._at_s)
        revisions = reel.revisions.frames[self._revised :]
        self._revised = len(reel.revisions.frames)
        changes = [*revisions, *self._follow_reel(), *self._calls.look(reel.texts(self._at_s), self._building)]
        if self._reach is not None:
            changes += self._reach.look(reel.latest(count))
        if self._jumped:
            self._jumped = False
            self._shown = count
            return [*changes, *self._all()]

        frames = [*changes, *self._news(count)]
        ended = self._at_s >= self._film.duration_s - 1e-6
        if now_s >= self._told_s + TELL_S or ended is not self._ended:
            frames.append(self._playing())
        if ended and not self._ended:
            frames.append(EndedFrame(text=f"The {self._film.source} is over."))
        self._ended = ended
        return frames

    def ask(self, ask: Ask, reply: Reply) -> None:
        """Send a page's request to the team, unless the playback is behind the end of the reel."""
        behind_s = self._film.reel.ends_s - self._at_s
        if not self._film.orders:
            reply(AnswerFrame(id=ask.id, accepted=False, text="a recording takes no orders"))
        elif behind_s > 1.0:
            text = f"you are viewing the past; go to {self._film.reel.ends_s:.0f} s to give orders"
            reply(AnswerFrame(id=ask.id, accepted=False, text=text))
        elif self._ended:
            reply(AnswerFrame(id=ask.id, accepted=False, text=f"the {self._film.source} is over"))
        else:
            self._film.ask(ask, reply)

    def play(self, wish: Play) -> None:
        """Jump to another time, change the speed, or pause."""
        if wish.at_s is not None:
            self._jumped = wish.at_s < self._film.reel.ends_s
            self._wanted_s = wish.at_s
        self._speed = self._speed if wish.speed is None else wish.speed
        self._paused = self._paused if wish.paused is None else wish.paused
        self._told_s = -TELL_S

    def close(self) -> None:
        """Do nothing."""

    def _follow_reel(self) -> list[ConsoleFrame]:
        """Process the moments that were added to the reel. Return their changes of contact, and their failures."""
        moments = self._film.reel.moments
        frames: list[ConsoleFrame] = []
        for number in range(self._judged, len(moments)):
            one = moments[number]
            self._calls.hear(one.said)
            frames += self._contacts.add(one.time_s, one.said, one.up)
            frames += self._faults.add(one.time_s, one.said, one.up)
        self._judged = len(moments)
        return frames

    def _news(self, count: int) -> list[ConsoleFrame]:
        """Return the frames for the first ``count`` moments, except those that pages already have."""
        frames: list[ConsoleFrame] = []
        if count > self._shown:
            said = self._film.reel.between(self._shown, count)
            last = self._film.reel.moments[count - 1]
            if last.up != self._up:
                frames.append(self._peers(last.up))
            frames.append(MessagesFrame(time_s=last.time_s, messages=said))
            if last.agent is not None:
                frames.append(TruthFrame(time_s=last.time_s, agent=last.agent, crew=dict(last.crew)))
            self._shown = count
        if self._film.reel.texts(self._at_s) != self._texts:
            frames.append(self._arrived())
        return frames

    def _all(self) -> list[ConsoleFrame]:
        """Return the frames with the whole state at the present moment."""
        frames: list[ConsoleFrame] = [self._playing()]
        if self._texts or self._film.reel.texts(self._at_s):
            frames.append(self._arrived())
        if self._shown:
            moment = self._film.reel.moments[self._shown - 1]
            frames += [
                self._peers(moment.up),
                MessagesFrame(time_s=moment.time_s, messages=self._film.reel.latest(self._shown), is_recap=True),
            ]
            if moment.agent is not None:
                frames.append(TruthFrame(time_s=moment.time_s, agent=moment.agent, crew=dict(moment.crew)))
        return frames

    def _peers(self, up: frozenset[str]) -> PeersFrame:
        self._up = up
        return PeersFrame(up=tuple(sorted(up)))

    def _arrived(self) -> TextsFrame:
        self._texts = self._film.reel.texts(self._at_s)
        return TextsFrame(lines=self._texts)

    def _playing(self) -> PlayingFrame:
        self._told_s = self._clock()
        return PlayingFrame(
            at_s=round(self._at_s, 3), duration_s=self._film.duration_s, speed=self._speed, paused=self._paused
        )
