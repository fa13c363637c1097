"""Who led when, how long the team was without a leader, and whether the rules of leading held.

All records bear the time of one machine, or of one simulation, so moments can be compared to a few milliseconds. Those
of several hosts differ by what their clocks do.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from itertools import pairwise
from typing import Final

import msgspec

from agents.records import AnyRecord, Mishap, TermChange
from launcher.trace.intervals import SILENT_S, TermInterval, find_intervals
from launcher.trace.recorded_rules import SLACK_S, RecordedRules

_FELLED: Final = frozenset({"kill", "pause", "crash", "partition", "radio"})
"""Kinds of mishaps that can part the leader from the team."""


class Takeover(msgspec.Struct, frozen=True, kw_only=True):
    """A mishap that parted the leader from the team, and what followed."""

    at_s: float
    """Mission time of the mishap."""
    what: str
    """The mishap in words."""
    before: str
    """The leader before."""
    after: str | None
    """The leader whom all other present peers then obeyed; None if that never happened."""
    took_s: float | None
    """Time until they did."""
    back_after_s: float | None = None
    """Time until the leader before recorded again; None if it never did, or was only cut off."""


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


def find_leader_terms(
    records: Sequence[tuple[float, str, AnyRecord]], epoch_unix_s: float | None = None, clocks_s: float = 0.0
) -> LeaderTerms:
    """Find who led and who was obeyed when.

    Args:
        records: mission time, peer, record; in any order.
        epoch_unix_s: start of mission time, in seconds since 1970. Without it, the age of orders is not checked.
        clocks_s: most by which the clocks of two peers differ; 0 on one host.
    """
    records = sorted(records, key=lambda entry: entry[0])
    by_peer: dict[str, list[tuple[float, AnyRecord]]] = defaultdict(list)
    for time_s, peer, record in records:
        by_peer[peer].append((time_s, record))
    led: list[TermInterval] = []
    obeyed: list[TermInterval] = []
    for peer, entries in by_peer.items():
        led += find_intervals(peer, entries, "leads")
        obeyed += find_intervals(peer, entries, "obeys")
    led.sort(key=lambda interval: interval.from_s)
    obeyed.sort(key=lambda interval: interval.from_s)
    mishaps = tuple((time_s, record) for time_s, _, record in records if isinstance(record, Mishap))
    voters = {peer for peer, entries in by_peer.items() if any(isinstance(record, TermChange) for _, record in entries)}
    times_s = {peer: [time_s for time_s, _ in by_peer[peer]] for peer in voters}
    return LeaderTerms(
        led=tuple(led),
        obeyed=tuple(obeyed),
        takeovers=tuple(_takeovers(led, obeyed, mishaps, times_s)),
        mishaps=mishaps,
        broken=tuple(RecordedRules(led, obeyed, records, clocks_s).broken(epoch_unix_s)) if voters else (),
    )


def _lives(times_s: Sequence[float]) -> list[tuple[float, float]]:
    """Intervals in which a peer recorded without a long silence."""
    lives = [(times_s[0], times_s[0])]
    for before_s, time_s in pairwise(times_s):
        if time_s - before_s > SILENT_S:
            lives.append((time_s, time_s))
        lives[-1] = (lives[-1][0], time_s)
    return lives


def _takeovers(
    led: Sequence[TermInterval],
    obeyed: Sequence[TermInterval],
    mishaps: Sequence[tuple[float, Mishap]],
    times_s: dict[str, list[float]],
) -> Iterator[Takeover]:
    """Find what followed each mishap of a leader. ``times_s`` has the ascending times of each voter's records."""
    lives = {peer: _lives(recorded_s) for peer, recorded_s in times_s.items()}
    for at_s, mishap in mishaps:
        before = next((interval for interval in reversed(led) if interval.from_s <= at_s), None)
        if mishap.over or mishap.kind not in _FELLED or before is None or before.peer not in mishap.who:
            continue
        if before.until_s < at_s - SILENT_S:
            continue  # had ceased to lead before
        moments_s = sorted(
            interval.from_s for interval in obeyed if interval.from_s >= at_s and interval.epoch > before.epoch
        )
        again_s = next((time_s for time_s in times_s[before.peer] if time_s > at_s + SLACK_S), None)
        back_after_s = None if again_s is None or mishap.kind in ("partition", "radio") else again_s - at_s
        after = None
        for moment_s in moments_s:
            there = {
                peer
                for peer, spans in lives.items()
                if peer not in mishap.who and any(begin_s <= moment_s <= end_s for begin_s, end_s in spans)
            }
            obeying = {interval.peer: interval for interval in obeyed if interval.from_s <= moment_s < interval.until_s}
            terms = {obeying[peer].term if peer in obeying else None for peer in there}
            if len(terms) == 1 and (only := terms.pop()) is not None and only.epoch > before.epoch:
                after = Takeover(
                    at_s=at_s,
                    what=mishap.text,
                    before=before.peer,
                    after=only.leader,
                    took_s=moment_s - at_s,
                    back_after_s=back_after_s,
                )
                break
        yield after or Takeover(
            at_s=at_s, what=mishap.text, before=before.peer, after=None, took_s=None, back_after_s=back_after_s
        )
