"""The signal and the delivery of each link over time, as its two ends have measured them."""

from __future__ import annotations

import math
from collections import defaultdict
from dataclasses import dataclass
from itertools import pairwise
from typing import Final

import numpy as np

from agents.belief.links.link_margins import AMPLE_DB, margin_db
from agents.belief.links.link_meter import REPEAT_S
from launcher.review.trace.contact_spells import LASTS_S
from launcher.review.trace.mission_trace import MissionTrace
from planning.arrays import Bools, Floats
from protocol.messages import NamedEdge

STEP_S: Final = 0.25
"""Time between two samples. A peer reports a changed link about as often."""

FRESH_S: Final = 2.0 * REPEAT_S
"""A peer that has not repeated a reading for this long has stopped measuring that link, and the link's curve ends
there."""


@dataclass(frozen=True, eq=False)
class LinkSeries:
    """One link at t times.

    Each value is the worse of the measurements at the two ends. It is NaN while neither end measures the link.
    """

    ends: NamedEdge
    """The link's ends, in this order of roles: base station, router, robot, person."""
    signals_dbm: Floats
    """(t,) float; also NaN while the link delivers nothing."""
    deliveries: Floats
    """(t,) float, from 0 to 1."""
    margins_db: Floats
    """(t,) float, as :func:`agents.belief.links.link_margins.margin_db` gives them."""
    is_on_route: Bools
    """(t,) bool: whether the team named the link as a part of the route to a person."""


@dataclass(frozen=True, eq=False)
class MeasuredLinks:
    """The links that have ever delivered anything, ordered by how long they were on a route, the longest first."""

    times_s: Floats
    """(t,) float, mission time."""
    links: tuple[LinkSeries, ...]
    base: str
    persons: frozenset[str]

    @classmethod
    def of(cls, trace: MissionTrace) -> MeasuredLinks:
        """Sample the peers' readings. A recording in an older format has no readings, and so no links."""
        times_s = np.arange(0.0, trace.duration_s, STEP_S)
        roles = ("base_station", "router", "robot", "tracked_agent")
        members = sorted((*trace.trails, *trace.routers), key=lambda one: roles.index(one.role))
        ranks = {one.peer: rank for rank, one in enumerate(members)}

        sampled = defaultdict[NamedEdge, list[Floats]](list)
        for (peer, other), rows in _collect_readings(trace).items():
            if peer in ranks and other in ranks:
                sampled[(peer, other) if ranks[peer] < ranks[other] else (other, peer)].append(_sample(rows, times_s))

        routes = _sample_routes(trace, times_s)
        links = []
        for ends in sorted(sampled, key=lambda ends: (ranks[ends[0]], ranks[ends[1]])):
            signals_dbm, deliveries, margins_db = np.fmin.reduce(sampled[ends]).T
            if (deliveries > 0.0).any():
                signals_dbm = np.where(deliveries > 0.0, signals_dbm, np.nan)
                links.append(LinkSeries(ends, signals_dbm, deliveries, margins_db, routes[frozenset(ends)]))
        links.sort(key=lambda one: -one.is_on_route.sum())
        return cls(times_s, tuple(links), members[0].peer, frozenset(trace.persons))

    def margins_of(self, person: str) -> Floats:
        """Return the margin (t,), in dB, of a person's best link to a member that is joined to the base station.

        Only measured links count. The margin is -inf while none of these links delivers, and NaN while none is
        measured. It is inf if a link delivers all packets without a measured signal, and no other link has an ample
        margin.
        """
        joined = defaultdict[str, Bools](lambda: np.zeros(len(self.times_s), dtype=np.bool_))
        joined[self.base] = ~joined[self.base]
        relays = [one for one in self.links if self.persons.isdisjoint(one.ends)]  # a person does not relay
        for _ in {end for one in relays for end in one.ends}:
            for one in relays:
                passes = (one.deliveries > 0.0) & (joined[one.ends[0]] | joined[one.ends[1]])
                for end in one.ends:
                    joined[end] |= passes

        own = (np.where(joined[one.ends[0]], one.margins_db, np.nan) for one in self.links if one.ends[1] == person)
        margins_db = np.array([np.full(len(self.times_s), np.nan), *own])
        by_signal_db = np.fmax.reduce(np.where(margins_db < np.inf, margins_db, np.nan))
        return np.asarray(np.where(by_signal_db >= AMPLE_DB, by_signal_db, np.fmax.reduce(margins_db)))


def _collect_readings(trace: MissionTrace) -> dict[NamedEdge, list[tuple[float, ...]]]:
    """Return rows of mission time, signal, delivery and margin for each pair (measuring end, other end)."""
    readings = defaultdict[NamedEdge, list[tuple[float, ...]]](list)
    has_routers = any(not one.is_peer for one in trace.routers)
    for time_s, peer, record in trace.measured:
        for link in record.links:
            link_db = margin_db(link, trace.radio.sensitivity_dbm, has_routers=has_routers)
            readings[peer, link.to].append((time_s, link.signal_dbm or math.nan, link.delivery, link_db))
    return readings


def _sample(rows: list[tuple[float, ...]], times_s: Floats) -> Floats:
    """Return the values (t, 3) of the latest row at each time.

    A row that is not soon followed by another row counts for only one sample.
    """
    table = np.array([(-math.inf, math.nan, math.nan, math.nan), *rows])
    is_repeated = np.diff(table[:, 0], append=times_s.max(initial=0.0)) <= FRESH_S
    latest = np.searchsorted(table[:, 0], times_s, side="right") - 1
    counts = is_repeated[latest] | (times_s < table[latest, 0] + STEP_S)
    return np.where(counts[:, None], table[latest, 1:], np.nan)


def _sample_routes(trace: MissionTrace, times_s: Floats) -> dict[frozenset[str], Bools]:
    """Return a mapping from the ends of any link to the times at which it was on a reported route, (t,) bool."""
    routes = defaultdict[frozenset[str], Bools](lambda: np.zeros(len(times_s), dtype=np.bool_))
    nexts_s = [*(at_s for at_s, _ in trace.chains[1:]), trace.duration_s]
    for (from_s, chain), next_s in zip(trace.chains, nexts_s, strict=False):
        first, after = np.searchsorted(times_s, (from_s, min(next_s, from_s + LASTS_S)))
        for ends in (ends for route in chain.routes for ends in pairwise(route)):
            routes[frozenset(ends)][first:after] = True
    return routes
