"""Computes which links truly held in a mission, on the true floor.

A link by sight held if it was in sight, within reach, and carried any messages. A link by radio held if at least half
of its packets got through.
"""

from __future__ import annotations

import math
from collections.abc import Callable, Iterator
from copy import copy
from itertools import combinations

import numpy as np

from agents.core.records import Mishap
from agents.simulated.changing_floor import ChangingFloor
from launcher.review.trace.mission_trace import MissionTrace
from planning.arrays import Bools, Floats
from planning.environment import Environment
from planning.links.link_model import LinkModel
from planning.radio.coverage import LEAST_SHARE, LIVE_SHARE, Coverage
from planning.radio.facing import Headings, headings_along
from planning.radio.reach import nominal_reach_m
from planning.radio.traced_coverage import TracedCoverage
from protocol.messages import Point


class TrueLinks:
    """The link model of the true floor at each time, with the radio's shadows and the links that faults cut.

    Args:
        trace: the mission's trace.
        environment: the team's map, which is the true floor unless the trace has one.
        in_sight: whether a link needs a line of sight, although the mission's links are by radio.
    """

    def __init__(self, trace: MissionTrace, environment: Environment, *, in_sight: bool = False) -> None:
        radio = trace.scenery.true_radio(trace.radio)
        self.needs_sight = in_sight or radio.links == "sight"
        self._least = LIVE_SHARE if trace.is_live or radio.links == "radio" else LEAST_SHARE
        self._floors = ChangingFloor(trace.true_floor or environment, trace.scenery.things)
        self.floor = self._floors.sight(0.0)
        """The floor that :meth:`direct` uses: the floor as it was at the start, or at the time given to :meth:`at`."""
        self.reach_m = nominal_reach_m(radio)
        """The range of a link that nothing shadows, in metres."""
        self._trace = trace
        self._model = LinkModel(self.floor, trace.radio.max_link_m or math.inf)
        self._coverage = None
        if radio.model == "path-loss":
            kind = TracedCoverage if trace.scenery.traces_radio else Coverage
            self._coverage = self._floors.cover(kind(radio, self._floors.bare, trace.seed), 0.0)

    def at(self, time_s: float) -> TrueLinks:
        """Return the links on the floor as it was at a mission time."""
        other = copy(self)
        other.floor = self._floors.sight(time_s)
        if other.floor is not self.floor:
            other._model = LinkModel(other.floor, self._trace.radio.max_link_m or math.inf)
        other._coverage = self._coverage and self._floors.cover(self._coverage, time_s)
        return other

    def facing(self, headings: Headings) -> TrueLinks:
        """Return the links with the persons' bodies facing these headings.

        :meth:`over_time` finds the headings by itself.
        """
        other = copy(self)
        other._coverage = self._coverage and self._coverage.facing(headings)
        return other

    def direct(self, p: Floats, q: Floats) -> Bools:
        """Whether ``p[i]`` and ``q[i]``, each (n, 2) metres, were linked, unless a fault cut the link: (n,) bool."""
        seen = np.array(self._model.direct(p, q)) if self.needs_sight else np.ones(len(p), dtype=np.bool_)
        return self._carrying(seen, p, q)

    def among(self, places: Floats, sees: Callable[[Point, Point], bool] | None = None) -> Bools:
        """Return (n, n) bool: which pairs of some positions (n, 2), metres, are linked, unless a fault cuts the link.

        ``sees`` is the line-of-sight test of an external simulator. It takes precedence over the floor.
        """
        places = self.floor.space.settle_all(places)
        i, j = np.triu_indices(len(places), 1)
        p = places[i]
        q = places[j]
        if sees is None or not self.needs_sight:
            pairs = self.direct(p, q)
        else:
            seen = np.array([sees((x, y), (u, v)) for x, y, u, v in np.hstack((p, q)).tolist()], dtype=np.bool_)
            pairs = self._carrying(seen & (np.hypot(*(q - p).T) <= self._model.max_length_m), p, q)
        linked = np.eye(len(places), dtype=np.bool_)
        linked[i, j] = linked[j, i] = pairs
        return linked

    def _carrying(self, linked: Bools, p: Floats, q: Floats) -> Bools:
        """Clear ``linked`` for the pairs that were in sight and within reach, but whose radios carried nothing.

        Return ``linked``.
        """
        if self._coverage is not None and linked.any():
            linked[linked] = self._coverage.direct_shares(p[linked], q[linked]) >= self._least
        return linked

    def over_time(self, places: Floats, there: Bools, times_s: Floats) -> Bools:
        """Return (t, n, n) bool: whether each pair of members was linked. The diagonal is True.

        Args:
            places: (t, n, 2) float, metres: the positions of the peers in roster order, then those of the routers.
            there: (t, n) bool: whether each member was present.
            times_s: (t,) float, mission time.
        """
        t, n = there.shape
        # A position between two records may lie beyond a gate, so it is moved into the right layer.
        places = self.floor.space.settle_all(places.reshape(-1, 2)).reshape(places.shape)
        linked = np.zeros((t, n, n), dtype=np.bool_)
        linked[:, range(n), range(n)] = True

        periods = np.searchsorted(self._floors.changes_s, times_s, side="right")
        with_bodies = self.facing(self._headings(places, times_s)) if self._trace.scenery.traces_radio else self
        for period, first in zip(*np.unique(periods, return_index=True), strict=True):
            links = with_bodies.at(float(times_s[first]))
            present = there & (periods == period)[:, None]
            for i, j in combinations(range(n), 2):
                both = present[:, i] & present[:, j]
                linked[both, i, j] = linked[both, j, i] = links.direct(places[both, i], places[both, j])
        with_bodies._testify(linked, places, there, times_s)

        # Remove the links that faults cut.
        peers = len(self._trace.trails)
        column = {trail.peer: index for index, trail in enumerate((*self._trace.trails, *self._trace.routers)[:n])}
        for fault, from_s, until_s in self._cuts():
            during = (from_s <= times_s) & (times_s < until_s)
            for one, other in (pair for pair in fault.cut if column.keys() >= set(pair)):
                linked[during, column[one], column[other]] = linked[during, column[other], column[one]] = False
            # Routers do not hear that radio either.
            if fault.kind == "radio" and (deaf := column.get(fault.who[0])) is not None:
                linked[during, deaf, peers:] = linked[during, peers:, deaf] = False
        return linked

    def _headings(self, places: Floats, times_s: Floats) -> Headings:
        """Return the directions in which the persons faced. The arguments are those of :meth:`over_time`."""
        headings: dict[Point, float] = {}
        for column, trail in enumerate(self._trace.trails):
            if trail.role == "tracked_agent" and len(trail.times_s):
                faced_rad = headings_along(trail.positions)[np.searchsorted(trail.times_s[:-1], times_s)]
                headings.update(zip(map(tuple, places[:, column].tolist()), faced_rad.tolist(), strict=True))
        return headings

    def _testify(self, linked: Bools, places: Floats, there: Bools, times_s: Floats) -> None:
        """Replace the links between peers by those that a simulator has seen at the nearest time."""
        testimony = self._trace.testimony
        if testimony is None or not testimony.times_s or not self.needs_sight:
            return
        rows = np.interp(times_s, testimony.times_s, np.arange(len(testimony.times_s))).round().astype(int)
        sights = np.array(testimony.sights)[rows]
        longest_m = self._trace.radio.max_link_m or math.inf
        for i, j in combinations(range(len(self._trace.trails)), 2):
            p = places[:, i]
            q = places[:, j]
            seen = sights[:, i, j] & there[:, i] & there[:, j] & (np.hypot(*(q - p).T) <= longest_m)
            linked[:, i, j] = linked[:, j, i] = self._carrying(seen, p, q)

    def _cuts(self) -> Iterator[tuple[Mishap, float, float]]:
        """Yield each fault that cut links, with the mission times of its beginning and its end."""
        cutting = [(at_s, fault) for at_s, fault in self._trace.leader_terms.mishaps if fault.cut]
        ends = [(at_s, fault.cut) for at_s, fault in cutting if fault.over]
        for from_s, fault in cutting:
            if not fault.over:
                end = next((end for end in ends if end[0] >= from_s and end[1] == fault.cut), None)
                if end is not None:
                    ends.remove(end)
                yield fault, from_s, math.inf if end is None else end[0]
