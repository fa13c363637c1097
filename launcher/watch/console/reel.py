"""Stores the messages of a simulation or a recording moment by moment, so that playback can start anywhere."""

from __future__ import annotations

from bisect import bisect_right
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from typing import Final

from msgspec import structs

from agents.core.records import Carried
from agents.mission import Mission
from launcher.review.trace.packed_list import PackedList
from launcher.watch.console.conversation import MOST_LINES, SHOWN_CHANNELS, fold_answers
from launcher.watch.console.feed import Gathered, gather
from launcher.watch.console.frames import MessagesFrame, TextLine
from launcher.watch.console.revisions import RevisionLog
from launcher.wording import named_persons
from protocol.keys import AGENT
from protocol.messages import Envelope, Point

MOMENT_S: Final = 0.1
"""Time between two moments."""

SNAPSHOT_MOMENTS: Final = 100
"""Number of moments between two snapshots of the latest messages."""

MOST_PAST: Final = 600
"""Greatest number of frames in the history. A longer mission has frames that cover more than a second each."""


@dataclass(frozen=True, slots=True)
class Instant:
    """The messages since the previous moment, and the state at this one."""

    time_s: float
    """Mission time."""
    said: tuple[Envelope, ...]
    up: frozenset[str]
    """The peers whose processes were up."""
    agent: Point | None
    """The true position of the agent, or of the first person of ``crew``; None if it is unknown."""
    crew: Mapping[str, Point] = field(default_factory=dict)
    """The true position of each person of a crew."""

    @classmethod
    def of(cls, time_s: float, said: tuple[Envelope, ...], up: frozenset[str], places: Mapping[str, Point]) -> Instant:
        """Return a moment at which the persons' true positions were ``places``; metres, map frame."""
        return cls(time_s, said, up, next(iter(places.values()), None), {} if AGENT in places else places)


@dataclass
class Reel:
    """The moments of a mission in their order."""

    moments: PackedList[Instant] = field(default_factory=PackedList)
    revisions: RevisionLog = field(default_factory=RevisionLog)
    """The revisions of the team's map."""
    _times_s: list[float] = field(default_factory=list)
    _latest: Gathered = field(default_factory=dict)
    _snaps: list[Gathered] = field(default_factory=list)
    _texts: list[tuple[float, TextLine]] = field(default_factory=list)

    def add(self, moment: Instant) -> None:
        """Add the next moment."""
        if len(self.moments) % SNAPSHOT_MOMENTS == 0:
            self._snaps.append(dict(self._latest))
        self.moments.append(moment)
        self._times_s.append(moment.time_s)
        gather(self._latest, moment.said, replies=False)

    def add_arrival(self, time_s: float, peer: str, arrived: Carried, mission: Mission) -> None:
        """Add the next message that has arrived at a peer of a mission."""
        at_base = peer == mission.base_station.name
        person = arrived.sender if at_base else peer
        self.add_text(
            time_s, arrived, at_base=at_base, agents=(person,) if person in named_persons(mission.person_traits) else ()
        )

    def add_text(self, time_s: float, arrived: Carried, *, at_base: bool, agents: tuple[str, ...] = ()) -> None:
        """Add the next message that has arrived at an end of the chain; pages see it as the base station did."""
        if arrived.channel in SHOWN_CHANNELS:
            line = TextLine(
                id=str(len(self._texts)),
                sender=arrived.sender,
                channel=arrived.channel,
                text=arrived.text,
                at_s=time_s - arrived.took_s,
                state="received" if at_base else "delivered",
                agents=agents,
            )
            self._texts.append((time_s, line))

    def texts(self, time_s: float) -> tuple[TextLine, ...]:
        """Return the latest texts that have arrived until a time."""
        count = bisect_right(self._texts, time_s, key=lambda entry: entry[0])
        return _merged(fold_answers(line for _, line in self._texts[max(count - MOST_LINES, 0) : count]))

    @property
    def ends_s(self) -> float:
        """Time of the last moment."""
        return self._times_s[-1] if self._times_s else 0.0

    def count(self, time_s: float) -> int:
        """Return the number of moments until a time. O(log n)."""
        return bisect_right(self._times_s, time_s + 1e-6)

    def latest(self, count: int) -> tuple[Envelope, ...]:
        """Return the latest message of each sender and kind after ``count`` moments."""
        if not count:
            return ()
        snap = (count - 1) // SNAPSHOT_MOMENTS
        known = dict(self._snaps[snap])
        for moment in self.moments[snap * SNAPSHOT_MOMENTS : count]:
            gather(known, moment.said, replies=False)
        return tuple(known.values())

    def between(self, first: int, last: int) -> tuple[Envelope, ...]:
        """Return the messages from moment ``first`` up to, but excluding, ``last``.

        For most kinds, only the latest message is kept.
        """
        return _said(self.moments[number] for number in range(len(self.moments))[first:last])

    def thinned(self) -> tuple[MessagesFrame, ...]:
        """Return all messages in one frame per second, or in fewer frames for a long mission."""
        step = max(round(1.0 / MOMENT_S), -(-len(self.moments) // MOST_PAST))
        parts = (self.moments[begin : begin + step] for begin in range(0, len(self.moments), step))
        return tuple(MessagesFrame(time_s=part[-1].time_s, messages=_said(part)) for part in parts)


def _merged(lines: Iterable[TextLine]) -> tuple[TextLine, ...]:
    """Return one line for each message, however many persons of a crew it has reached."""
    merged: dict[object, TextLine] = {}
    for line in lines:
        is_copy = line.agents and line.state == "delivered"
        key = (line.sender, line.channel, line.text, round(line.at_s, 1)) if is_copy else line.id
        first = merged.setdefault(key, line)
        merged[key] = structs.replace(first, agents=tuple(dict.fromkeys((*first.agents, *line.agents))))
    return tuple(merged.values())


def _said(moments: Iterable[Instant]) -> tuple[Envelope, ...]:
    gathered: Gathered = {}
    for moment in moments:
        gather(gathered, moment.said)
    return tuple(gathered.values())
