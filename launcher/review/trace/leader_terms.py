"""Finds the leaders' terms, the times without a leader, and whether the rules of leading held.

Records from one machine or one simulation share a clock, so their times can be compared to a few milliseconds. The
times of several hosts differ as much as their clocks do.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, field
from itertools import pairwise
from typing import Final

import msgspec

from agents.core.records import AnyRecord, Mishap, TermChange
from launcher.review.trace.acting_leaders import ActingInterval, PlannedGap, find_acting, list_planned_gaps
from launcher.review.trace.intervals import SILENT_S, TermInterval, find_intervals
from launcher.review.trace.recorded_rules import SLACK_S, RecordedRules

PARTING: Final = frozenset({"kill", "pause", "crash", "partition", "radio"})
"""The kinds of fault that can separate the leader from the team."""

STANDS_IN_S: Final = 10.0
"""If a voter begins to act as a leader more than this time after a leader's fault, that fault was not the reason."""


class Takeover(msgspec.Struct, frozen=True, kw_only=True):
    """A fault that separated the leader from the team, and what followed."""

    at_s: float
    """Mission time of the fault."""
    what: str
    """The fault in words."""
    before: str
    """The leader before the fault."""
    after: str | None
    """The leader whom all other present peers then obeyed; None if that never happened."""
    took_s: float | None
    """Time until all other present peers obeyed the leader ``after``."""
    back_after_s: float | None = None
    """Time until the leader ``before`` recorded again; None if it never did, or was only cut off."""
    acting: str | None = None
    """The other voter that first acted as a leader meanwhile; None if none did."""
    acting_after_s: float | None = None
    """Time until the voter ``acting`` began to act."""


@dataclass(frozen=True)
class LeaderTerms:
    """What a recording says about leaders."""

    led: tuple[TermInterval, ...] = ()
    """Intervals in which peers led, by time."""
    obeyed: tuple[TermInterval, ...] = ()
    """Intervals in which peers obeyed a leader, by time."""
    takeovers: tuple[Takeover, ...] = ()
    mishaps: tuple[tuple[float, Mishap], ...] = ()
    """Faults of processes and links, by time."""
    broken: tuple[str, ...] = field(default=())
    """Rules that did not hold, a sentence each."""
    acted: tuple[ActingInterval, ...] = ()
    """Intervals in which voters acted as leaders, by time."""
    gaps: tuple[PlannedGap, ...] = ()
    """The records of gaps by leaders and acting leaders, by time."""


def find_leader_terms(
    records: Iterable[tuple[float, str, AnyRecord]], epoch_unix_s: float | None = None, clocks_s: float = 0.0
) -> LeaderTerms:
    """Find when each peer led, and when it obeyed which leader.

    Args:
        records: mission time, peer, record; in any order.
        epoch_unix_s: start of mission time, in seconds since 1970. Without it, the age of orders is not checked.
        clocks_s: greatest difference between the clocks of two peers; 0 on one host.
    """
    records = sorted(records, key=lambda entry: entry[0])

    times_s: dict[str, list[float]] = {}
    led: list[TermInterval] = []
    obeyed: list[TermInterval] = []
    voters = {peer for _, peer, record in records if isinstance(record, TermChange)}
    for peer in dict.fromkeys(peer for _, peer, _ in records if peer in voters):
        entries = [(time_s, record) for time_s, whose, record in records if whose == peer]
        times_s[peer] = [time_s for time_s, _ in entries]
        led += find_intervals(peer, entries, "leads")
        obeyed += find_intervals(peer, entries, "obeys")
    led.sort(key=lambda interval: interval.from_s)
    obeyed.sort(key=lambda interval: interval.from_s)

    faults = tuple((time_s, record) for time_s, _, record in records if isinstance(record, Mishap))
    acted = find_acting(records)
    return LeaderTerms(
        led=tuple(led),
        obeyed=tuple(obeyed),
        takeovers=tuple(_with_acting(one, acted) for one in _takeovers(led, obeyed, faults, times_s)),
        mishaps=faults,
        broken=tuple(RecordedRules(led, obeyed, records, clocks_s).broken(epoch_unix_s)) if voters else (),
        acted=acted,
        gaps=list_planned_gaps(records),
    )


def _with_acting(takeover: Takeover, acted: Sequence[ActingInterval]) -> Takeover:
    """Return a copy of the takeover that names the first voter that acted in place of the leader."""
    until_s = takeover.at_s + min(takeover.took_s or STANDS_IN_S, STANDS_IN_S)
    first = next((one for one in acted if takeover.at_s <= one.from_s < until_s and one.peer != takeover.before), None)
    if first is None:
        return takeover
    return msgspec.structs.replace(takeover, acting=first.peer, acting_after_s=first.from_s - takeover.at_s)


def _lives(times_s: Sequence[float]) -> list[tuple[float, float]]:
    """Return the intervals in which a peer recorded without a long silence."""
    lives = [(times_s[0], times_s[0])]
    for before_s, time_s in pairwise(times_s):
        if time_s - before_s > SILENT_S:
            lives.append((time_s, time_s))
        lives[-1] = (lives[-1][0], time_s)
    return lives


def _takeovers(
    led: Sequence[TermInterval],
    obeyed: Sequence[TermInterval],
    faults: Sequence[tuple[float, Mishap]],
    times_s: dict[str, list[float]],
) -> Iterator[Takeover]:
    """Find what followed each fault of a leader. ``times_s`` has the ascending times of each voter's records."""
    lives = {peer: _lives(recorded_s) for peer, recorded_s in times_s.items()}
    for at_s, fault in faults:
        before = next((interval for interval in reversed(led) if interval.from_s <= at_s), None)
        if fault.over or fault.kind not in PARTING or before is None or before.peer not in fault.who:
            continue
        if before.until_s < at_s - SILENT_S:
            continue  # the peer had already ceased to lead

        moments_s = sorted(
            interval.from_s for interval in obeyed if interval.from_s >= at_s and interval.epoch > before.epoch
        )
        again_s = next((time_s for time_s in times_s[before.peer] if time_s > at_s + SLACK_S), None)
        back_after_s = None if again_s is None or fault.kind in ("partition", "radio") else again_s - at_s

        after = None
        for moment_s in moments_s:
            there = {
                peer
                for peer, spans in lives.items()
                if peer not in fault.who and any(begin_s <= moment_s <= end_s for begin_s, end_s in spans)
            }
            obeying = {interval.peer: interval for interval in obeyed if interval.from_s <= moment_s < interval.until_s}
            terms = {obeying[peer].term if peer in obeying else None for peer in there}
            if len(terms) == 1 and (only := terms.pop()) is not None and only.epoch > before.epoch:
                after = Takeover(
                    at_s=at_s,
                    what=fault.text,
                    before=before.peer,
                    after=only.leader,
                    took_s=moment_s - at_s,
                    back_after_s=back_after_s,
                )
                break
        yield after or Takeover(
            at_s=at_s, what=fault.text, before=before.peer, after=None, took_s=None, back_after_s=back_after_s
        )
