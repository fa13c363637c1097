"""Finds when voters acted as leaders, and what leaders did about gaps. Old recordings have neither."""

from __future__ import annotations

from collections.abc import Sequence
from typing import NamedTuple

import msgspec

from agents.core.records import AnyRecord, Directed, TermChange
from launcher.review.trace.intervals import SILENT_S
from protocol.messages import Gap


class ActingInterval(msgspec.Struct, frozen=True, kw_only=True):
    """An interval in which a voter acted as the leader of a partition that had no elected leader."""

    peer: str
    from_s: float
    until_s: float


class PlannedGap(NamedTuple):
    """A leader's or an acting leader's record of a gap, with its mission time."""

    at_s: float
    peer: str
    gap: Gap


def find_acting(records: Sequence[tuple[float, str, AnyRecord]]) -> tuple[ActingInterval, ...]:
    """Return the acting intervals by time, given all records by time. A process that is down or hung does not act."""
    found: list[ActingInterval] = []
    acting: dict[str, tuple[float, float]] = {}
    """Peer → the time since which the peer has acted as a leader, and the time of its last record."""
    incarnations: dict[str, int] = {}

    for time_s, peer, record in records:
        ends = isinstance(record, Directed) and not record.acts
        if isinstance(record, TermChange):
            ends = incarnations.get(peer, record.incarnation) != record.incarnation
            incarnations[peer] = record.incarnation
        if peer in acting:
            from_s, last_s = acting.pop(peer)
            was_away = time_s > last_s + SILENT_S
            if ends or was_away:
                found.append(ActingInterval(peer=peer, from_s=from_s, until_s=last_s if was_away else time_s))
            if not ends:
                acting[peer] = time_s if was_away else from_s, time_s
        elif isinstance(record, Directed) and record.acts:
            acting[peer] = time_s, time_s

    found += [ActingInterval(peer=peer, from_s=from_s, until_s=last_s) for peer, (from_s, last_s) in acting.items()]
    return tuple(sorted((one for one in found if one.until_s > one.from_s), key=lambda one: one.from_s))


def list_planned_gaps(records: Sequence[tuple[float, str, AnyRecord]]) -> tuple[PlannedGap, ...]:
    """Return all records of gaps, in the order of the records."""
    return tuple(
        PlannedGap(time_s, peer, record.gap)
        for time_s, peer, record in records
        if isinstance(record, Directed) and record.gap is not None
    )


def describe_acting(intervals: Sequence[ActingInterval]) -> str:
    """Return in words how long each voter acted in total, the longest first."""
    seconds = dict.fromkeys((one.peer for one in intervals), 0.0)
    for one in intervals:
        seconds[one.peer] += one.until_s - one.from_s
    return ", ".join(f"{peer} for {seconds[peer]:.1f} s" for peer in sorted(seconds, key=lambda one: -seconds[one]))
