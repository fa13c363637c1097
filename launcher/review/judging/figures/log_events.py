"""Groups the log lines of all peers into events, so that an event which six peers report counts once."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable
from dataclasses import dataclass
from itertools import islice
from typing import Final

import msgspec

from agents.core.records import LogLine

SAME_EVENT_S: Final = 3.0
"""Longest time between the log lines of one event. Each peer notices an event after a timeout of its own."""

_NUMBER: Final = re.compile(r"(?<![\w.-])-?\d+(\.\d+)?")
"""Matches a measured value. The digits in a name, such as ``robot3``, do not match."""

_DETAILS: Final = re.compile(r"[:;,(]| (?:in|at|on|for|from|to) ")
"""Matches the first place, cause or remedy in a log line. The subject of the line ends there."""

_SPLIT_LINE: Final = re.compile("leader lease|lost contact with")
"""Matches the lines that peers log on both sides of a lost relay."""


class WarningKind(msgspec.Struct, frozen=True, kw_only=True):
    """The events that were logged as warnings about one subject."""

    count: int
    first_s: float
    """Mission time of the first event."""
    first: str
    """Text of the first event."""
    last_s: float | None = None
    """Mission time of the last event; None if that was not stored."""


@dataclass
class LogEvent:
    """An event, with the time and the text of its first log line, and all peers that logged it."""

    at_s: float
    text: str
    peers: list[str]


def find_events(logs: Iterable[tuple[float, str, LogLine]], level: str) -> list[LogEvent]:
    """Return the events of one log level, by time.

    Lines are one event if different peers wrote them within :data:`SAME_EVENT_S`, and their texts differ at most in
    measured values. A peer that repeats its own line reports a new event.

    Args:
        logs: mission time in seconds, peer and line, sorted by time.
        level: a log level, such as ``warning``.
    """
    events: list[LogEvent] = []
    latest: dict[str, LogEvent] = {}
    for at_s, peer, line in logs:
        if line.level != level:
            continue
        kind = _NUMBER.sub("", line.text)
        event = latest.get(kind)
        if event is None or at_s - event.at_s > SAME_EVENT_S or peer in event.peers:
            latest[kind] = event = LogEvent(at_s, line.text, [])
            events.append(event)
        event.peers.append(peer)
    return events


def describe_first(events: Iterable[LogEvent], most: int) -> tuple[str, ...]:
    """Return a line for each of the first ``most`` events. An event that recurs is listed only once."""
    lines: dict[str, str] = {}
    for event in events:
        who = event.peers[0] if len(event.peers) == 1 else f"{len(event.peers)} peers"
        lines.setdefault(event.text, f"{event.at_s:.2f} s, {who}: {event.text}")
    return tuple(islice(lines.values(), most))


def group_by_kind(events: Iterable[LogEvent], names: Collection[str]) -> tuple[WarningKind, ...]:
    """Group events into kinds, ordered by their first event.

    Events of one kind differ only in numbers, places and ``names``.
    """
    kinds: dict[tuple[str, ...], list[LogEvent]] = {}
    for event in events:
        subject = _DETAILS.split(_NUMBER.sub("", event.text.removeprefix("alarm: ")), maxsplit=1)[0]
        kinds.setdefault(tuple(word for word in subject.split() if word not in names), []).append(event)
    return tuple(
        WarningKind(count=len(some), first_s=some[0].at_s, first=some[0].text, last_s=some[-1].at_s)
        for some in kinds.values()
    )


def follows_a_loss(kind: WarningKind, losses_s: Iterable[float]) -> bool:
    """Whether all warnings of a kind report the team's split after a single loss of a peer.

    ``losses_s`` holds the mission times of the losses.
    """
    if kind.last_s is None or not _SPLIT_LINE.search(kind.first):
        return False
    return any(at_s <= kind.first_s and kind.last_s <= at_s + SAME_EVENT_S for at_s in losses_s)


def describe_kind(kind: WarningKind) -> str:
    """Return how often a kind of warning occurred, with the time and the text of the first warning."""
    return f"{f'{kind.count} times, first' if kind.count > 1 else 'once,'} at {kind.first_s:.1f} s: {kind.first}"
