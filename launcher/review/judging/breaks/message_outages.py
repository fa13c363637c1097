"""The times in which messages failed although the simulated links allowed contact.

The shares of contact come from positions and walls. A peer that receives nothing, a full channel or a stalled host does
not change these shares. So this module compares the simulated links with the peers' own records.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from itertools import groupby
from typing import Final

import msgspec
import numpy as np

from agents.core.advice_text import WITHOUT_CONTACT
from launcher.review.judging.breaks.connection import ContactSeries
from launcher.review.trace.intervals import TermInterval
from launcher.review.trace.mission_trace import MissionTrace
from launcher.wording import counted
from planning.arrays import Bools, Floats

LEAST_S: Final = 1.0
"""Shortest outage that is reported. A shorter one is only a few lost messages."""

JOINING_TIME_S: Final = 4.0
"""Time that the peers are given to hear each other after a link appears, such as at the start or after a break."""


class MessageOutage(msgspec.Struct, frozen=True, kw_only=True):
    """A time in which the simulated links joined a person to the base station, but messages did not get through."""

    at_s: float
    """Mission time at which a peer noticed the outage. That is about a second after the last message."""
    lasted_s: float
    agent: str
    cause: str
    """What the peers' records show, in words."""


def find_outages(trace: MissionTrace, contact: ContactSeries) -> Iterator[MessageOutage]:
    """Yield the outages in the trace of one person, by time. There are none where the links are not simulated."""
    if not contact.is_known or trace.has_hosts:
        return

    edges_s = contact.edges_s
    signs = dict(_list_signs(trace, contact, 0.5 * (edges_s[1:] + edges_s[:-1])))
    first = 0
    for has_failed, periods in groupby((contact.chain & np.any([*signs.values()], axis=0)).tolist()):
        end = first + sum(1 for _ in periods)
        at_s = float(edges_s[first])
        lasted_s = float(edges_s[end] - edges_s[first])
        if has_failed and lasted_s >= (LEAST_S if first and contact.chain[first - 1] else JOINING_TIME_S):
            counts = {cause: int(flags[first:end].sum()) for cause, flags in signs.items()}
            cause = max(counts, key=counts.__getitem__)
            yield MessageOutage(at_s=at_s, lasted_s=lasted_s, agent=trace.first_person, cause=cause)
        first = end


def describe_outages(outages: Sequence[MessageOutage]) -> str:
    """Return a sentence on the total and the longest of one person's outages. There must be at least one outage."""
    longest = max(outages, key=lambda one: one.lasted_s)
    total_s = sum(one.lasted_s for one in outages)
    text = f"messages failed for {total_s:.1f} s although the simulated links allowed contact"
    which = f"{counted(len(outages), 'time')}, longest for {longest.lasted_s:.1f} s " if len(outages) > 1 else ""
    return f"{text}, {which}from {longest.at_s:.1f} s on: {longest.cause}"


def _list_signs(trace: MissionTrace, contact: ContactSeries, times_s: Floats) -> Iterator[tuple[str, Bools]]:
    """Yield each sign of failed messages in words.

    Each comes with (t,) bool: whether the sign was present at each mission time.
    """
    name = trace.first_person
    base = next(trail.peer for trail in trace.trails if trail.role == "base_station")
    person = trace.naming.call(name)
    if trace.radio.model != "ideal":
        for end, other, words in (
            (base, name, f"the base station did not hear {person}"),
            (name, base, f"{person} did not hear the base station"),
        ):
            lacks = [(at_s, other not in one.last_hops) for at_s, peer, one in trace.hearings if peer == end]
            # A peer records no routes before it has one. A trace without any routes proves nothing.
            yield words, _flag_at(lacks, times_s, at_first=bool(trace.hearings))
        return

    # With an ideal radio, peers record no routes.
    alone = [(at_s, one.is_own and one.text in WITHOUT_CONTACT) for at_s, one in trace.persons[name].advised]
    yield f"{person} did not hear the base station", _flag_at(alone, times_s, at_first=False)
    others_lead = _during((one for one in trace.leader_terms.led if one.peer != base), times_s)
    base_obeys = _during((one for one in trace.leader_terms.obeyed if one.peer == base), times_s)
    yield "the base station did not hear the leader", contact.team & others_lead & ~base_obeys


def _flag_at(changes: Sequence[tuple[float, bool]], times_s: Floats, *, at_first: bool) -> Bools:
    """Return the value (t,) of a flag at some times (t,), given the flag's changes and their times."""
    values = np.array([at_first, *(value for _, value in changes)])
    return np.asarray(values[np.searchsorted([at_s for at_s, _ in changes], times_s, side="right")])


def _during(intervals: Iterable[TermInterval], times_s: Floats) -> Bools:
    inside = np.zeros(len(times_s), dtype=np.bool_)
    for one in intervals:
        inside |= (one.from_s <= times_s) & (times_s < one.until_s)
    return inside
