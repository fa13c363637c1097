"""Takes the ranges of one period into the person's feasible set together, and keeps the result for a peer's readers.

A *batch* opens with the first new range. It closes when every peer that ranged in the period before has sent a new
range, or after half a period. Only then does the set change. This has two benefits. Ranges are seldom processed out of
order, which would need a replay. And the set is computed only once a period, however often it is read.

Readers get the *snapshot*, the set after the last batch, and never wait for newer ranges. A set that lacks some ranges
is larger, and still contains the person. A peer uses this when its host is *short* of processor time. It pauses between
two batches, and takes only the newest range of each peer. It also lets the set of a lost person grow through walls. The
peer then drives more carefully, and goes on answering votes.
"""

from __future__ import annotations

import math
from copy import deepcopy
from typing import Final

from agents.belief.locating.sighted_set import PersonSet
from agents.belief.locating.walked_region import WalkedRegion
from estimation.measurements.shared_ranges import SharedRanges

RANGES_PER_WAKE: Final = 4
"""Greatest number of ranges that are taken into the set at one wake-up."""

BREATH_S: Final = 0.002
"""Pause before the next ranges of a batch are taken, so that the peer can handle waiting messages."""

LATE_S: Final = 0.05
"""A wake-up is late if its delay exceeds this. After two late wake-ups within :data:`SHORT_S`, a peer counts as short
of processor time, and processes one range at a time."""

SHORT_S: Final = 4.0
"""A peer counts as short of processor time for this long after its second late wake-up."""

REST_S: Final = 0.4
"""Time between two batches on a host that is short of processor time."""

STEP_S: Final = 0.5
"""On a host that is short of processor time, the age of the snapshot is rounded up to a multiple of this time. Several
readers then share one outline."""

FRESH_PERIODS: Final = 2.5
"""For this many ranging periods after the last range, readers get the snapshot unchanged, and widen it themselves.
After that, :meth:`RangeBatches.where` widens the snapshot, around the walls."""


class RangeBatches:
    """Keeps the snapshot of one peer. Times are mission time by that peer's clock, seconds.

    Args:
        ranges: the peer's log.
        period_s: time between two ranges of one peer.
        speed_m_s: greatest speed of the person.
    """

    def __init__(self, ranges: SharedRanges[PersonSet], period_s: float, speed_m_s: float) -> None:
        self._ranges = ranges
        self._period_s = period_s
        self._speed_m_s = speed_m_s
        self.next_s = math.inf
        """When to :meth:`take` the open batch; infinite if there is none."""
        self.ranged_s: dict[str, float] = {}
        """Peer → time of its newest range. Read only."""
        self.time_s, self.snapshot = ranges.followed()
        """The time of the last range in the snapshot, -inf if there is none, and the set then. Read only."""
        self._awaited: set[str] = set()
        self.is_short = False
        """Whether the host is short of processor time."""
        self._late_at_s = self._short_until_s = self._rests_until_s = -math.inf
        self._until_s = math.inf
        self._where: tuple[WalkedRegion, float] | None = None

    def note(self, peer: str, time_s: float, now_s: float) -> None:
        """Note that a new range of a peer has entered the log. It may open a batch, or complete one."""
        if self.next_s == math.inf:
            since_s = now_s - 1.75 * self._period_s
            until_s = now_s - 0.5 * self._period_s
            self._awaited = {name for name, last_s in self.ranged_s.items() if since_s < last_s < until_s}
            self.next_s = max(now_s + 0.5 * self._period_s, self._rests_until_s)

        if time_s > self.ranged_s.get(peer, -math.inf):
            self.ranged_s[peer] = time_s
        self._awaited.discard(peer)
        if not self._awaited:
            self.close(now_s)

    def close(self, now_s: float) -> None:
        """Wait for no more ranges."""
        self.next_s = min(self.next_s, max(now_s, self._rests_until_s))

    def woke(self, due_s: float, now_s: float) -> None:
        """Note how late the peer has woken for work that was due at ``due_s``, and update :attr:`is_short`."""
        if now_s > due_s + LATE_S:
            if now_s < self._late_at_s + SHORT_S:
                self._short_until_s = now_s + SHORT_S
            self._late_at_s = now_s
        self.is_short = now_s < self._short_until_s

    def take(self, now_s: float) -> None:
        """Take the batch into the set, or a part of it, if that is due."""
        if now_s < self.next_s:
            return

        if self.is_short and self._until_s == math.inf:
            self._ranges.thin_out()
            self._until_s = now_s  # otherwise new ranges would keep the batch open for ever
        if not self._ranges.follow(self._until_s, 1 if self.is_short else RANGES_PER_WAKE):
            self.next_s = now_s + BREATH_S
            return

        # The batch is complete.
        self._rests_until_s = now_s + REST_S if self.is_short else -math.inf
        self.next_s = math.inf if self._until_s == math.inf else now_s + REST_S
        self._until_s = math.inf
        self.time_s, self.snapshot = self._ranges.followed()
        self._where = None

    def state_at(self, time_s: float) -> PersonSet:
        """A copy of the snapshot, grown by the distance that the person can have walked until ``time_s``."""
        state = deepcopy(self.snapshot)
        if self.time_s > -math.inf:
            passed_s = abs(time_s - self.time_s)
            state.predict(self._speed_m_s * (STEP_S * math.ceil(passed_s / STEP_S) if self.is_short else passed_s))
        if self.is_short:
            state.hurry()
        return state

    def where(self, now_s: float) -> tuple[WalkedRegion, float] | None:
        """Everywhere that the person may have been at a recent time, and that time; None before the first range."""
        if self.time_s == -math.inf:
            return None

        time_s = min(self.time_s, now_s)  # another peer's clock may be ahead
        if now_s > time_s + FRESH_PERIODS * self._period_s:
            time_s = min(self._period_s * math.floor(now_s / self._period_s), now_s)
        if self._where is None or self._where[1] != time_s:
            region = self.state_at(time_s).where
            self._where = None if region is None else (region, time_s)
        return self._where
