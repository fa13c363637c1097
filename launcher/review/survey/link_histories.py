"""Collects the reports that show each link's path loss.

A report has a signal strength, or says that nothing arrives.
"""

from __future__ import annotations

import math
from collections import defaultdict
from typing import Final, NamedTuple

import numpy as np

from agents.leader.signal_check import SignalCheck
from launcher.review.trace.mission_trace import MissionTrace, Trail
from planning.arrays import Bools, Floats

SETTLES_S: Final = 1.5
"""Time that a radio takes to find a neighbour again after the link has returned."""

ALIVE_S: Final = 1.0
"""A peer counts as running at a moment if it has one record within this time before that moment, and another within
this time after it."""


class LinkHistory(NamedTuple):
    """One peer's reports of its link to another peer, at t mission times."""

    peer: str
    other: str
    times_s: Floats
    signals_dbm: Floats
    """(t,); NaN where nothing arrived although both radios worked."""
    deliveries: Floats

    @property
    def is_heard(self) -> Bools:
        """(t,): whether a report has a signal."""
        return ~np.isnan(self.signals_dbm)

    @property
    def is_settled(self) -> Bools:
        """(t,): whether a report has a signal, or belongs to a silence that lasts at least :data:`SETTLES_S` more."""
        heard_s = np.append(self.times_s[self.is_heard], math.inf)
        return self.is_heard | (heard_s[np.searchsorted(heard_s, self.times_s)] > self.times_s + SETTLES_S)


def list_histories(trace: MissionTrace) -> list[LinkHistory]:
    """Return the links of all peers whose radios give believable signal strengths.

    A silence counts only while both ends work, so that a router that is switched off is not mistaken for a wall.
    """
    rows = defaultdict[tuple[str, str], list[tuple[float, float, float]]](list)
    check = SignalCheck()
    for time_s, peer, measured in trace.measured:
        for link in measured.links:
            if link.delivery and link.signal_dbm:  # a radio may go on reporting the last signal of a lost link
                rows[peer, link.to].append((time_s, link.signal_dbm, link.delivery))
                check.note(peer, link.to, link.signal_dbm)
            elif not link.delivery and link.by != "ranged":
                rows[peer, link.to].append((time_s, math.nan, 0.0))

    histories = [LinkHistory(*ends, *np.array(table).T) for ends, table in rows.items()]
    believed = {one.peer for one in histories if one.is_heard.any()} - check.odd
    trails = {one.peer: one for one in (*trace.trails, *trace.routers)}

    kept = []
    for one in histories:
        if one.peer in believed:
            works = [_find_working(end, trails.get(end), histories, one.times_s) for end in (one.peer, one.other)]
            counts = one.is_heard | np.all(works, axis=0)
            kept.append(
                LinkHistory(one.peer, one.other, one.times_s[counts], one.signals_dbm[counts], one.deliveries[counts])
            )
    return kept


def _find_working(name: str, trail: Trail | None, histories: list[LinkHistory], times_s: Floats) -> Bools:
    """Whether a peer's radio is known to work at some times (t,).

    A relay works while it has any link. The base station and a person may be out of everybody's reach, so they count as
    working while they record. A real person records no track, and counts as working from their first link to their
    last.
    """
    own = [one.times_s[one.is_heard] for one in histories if name in (one.peer, one.other)]
    heard_s = np.sort(np.concatenate([np.zeros(0), *own]))
    if trail is None or trail.role in ("router", "robot"):
        return _are_between(heard_s, times_s, 2.0 * ALIVE_S)
    if len(trail.times_s):
        return _are_between(trail.times_s, times_s, ALIVE_S)
    return _are_between(heard_s, times_s, math.inf)


def _are_between(signs_s: Floats, times_s: Floats, within_s: float) -> Bools:
    """Whether each of some times lies shortly after one of the times ``signs_s``, and shortly before another.

    The times ``signs_s`` must ascend.
    """
    signs_s = np.concatenate([[-math.inf], signs_s, [math.inf]])
    after = np.searchsorted(signs_s, times_s)
    return np.asarray((signs_s[after] - times_s < within_s) & (times_s - signs_s[after - 1] < within_s))
