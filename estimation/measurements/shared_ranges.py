"""The team's shared estimate: every peer holds the ranges of all peers, and replays them in one order into a set.

*Containment.* The set holds all positions that agree with the ranges. A peer's set contains the target whichever true
ranges the peer has and in whatever order they came, because a range removes only positions that the target cannot have.
*Equality.* Peers with equal logs have equal sets, rejected ranges and restarts included: all replay in the canonical
order (by time, peer and number), and the filters are deterministic. Equality ends when a peer has to leave ranges out
(:meth:`SharedRanges.thin_out`).

*Time.* Between ranges the set grows: it is enlarged by v Δt, where v is the greatest speed of the target. The clocks of
any two peers differ by at most ``clock_bound_s``. Take one peer's clock as the reference. Suppose that another peer
stamps a range with t. By the reference clock, the range was measured within that bound of t. So the target was at most
v · clock_bound from its position at t. So the bound of every range is widened by v · clock_bound, once, and the set at
time t contains the target at t *by any peer's clock*. Growing each prediction by v (Δt + clock_bound) instead would be
right as well, but would add up over the ranges.

*Memory.* An old range is *folded*: it is applied to a stored set, the *base*, and dropped from the log. That happens
once no earlier range can come and every peer of the team has the range. It also happens once the range is older than a
stated horizon. A range that arrives after later ones were folded is dropped and counted. The set is then larger but
still contains the target, and the sets of the peers may then differ. The log never drops its counter of a peer's
ranges. That costs some dozen bytes for each start of a peer.

*Long absence.* A peer that lacks ranges which the others no longer hold continues from their base. If two peers each
lack ranges that the other has folded, both continue from the base with more ranges. The ranges that are only in the
other base are lost, so the set is larger.

This module has no clock and sends no messages. The team protocol carries each peer's *digest*, a summary of its log,
and the *delta*, the ranges that a digest shows to be missing.
"""

from __future__ import annotations

import math
from collections.abc import Callable, Iterable, Mapping
from copy import deepcopy
from typing import Generic, Protocol, TypeVar

from numpy.typing import ArrayLike

from estimation.measurements.learned_bounds import Check
from estimation.measurements.log_summaries import Digest, LogBase, misses, rank
from estimation.measurements.range_log import BadRecord, KnownRanges, RangeKey, RangeLog, TimedRange, after_time

_FINGERPRINTS = 1 << 48
"""Number of possible fingerprints; every JSON reader represents integers of this size exactly."""

_TAIL_S = 10.0
"""Folded ranges are kept for this time, because this peer may adopt a base that ends up to this much earlier."""

_MARK_EVERY = 16
"""Number of ranges between two *marks*, which are copies of the set.

If a range arrives out of order, the replay restarts at the last mark before that range.
"""

_MOST_MARKS = 16
"""Most marks that are kept."""


class Replayed(Protocol):
    """A set that ranges are replayed into, such as RangeFilter or TightSet; it must depend on these calls alone."""

    def measure(self, anchor_xy: ArrayLike, range_m: float, bound_m: float | tuple[float, float], /) -> object:
        """Take a range into account."""

    def predict(self, distance_m: float, /) -> None:
        """The target may have moved by this distance; does nothing before the first range."""


StateT = TypeVar("StateT", bound=Replayed)


def measure(state: Replayed, record: TimedRange, bound_m: float | tuple[float, float]) -> None:
    """Apply a range to a set. The bound already includes a margin for the difference between clocks."""
    state.measure(record.anchor, record.range_m, bound_m)


class SharedRanges(Generic[StateT]):
    """One peer's copy of the team's ranges, and the set of positions that agree with them.

    Args:
        peer: this peer's name.
        roster: names of all peers, this one included.
        begin: makes the state before any range, for example ``RangeFilter`` or ``TightSet``.
        speed_m_s: v, greatest speed of the target; 0 if it stands.
        clock_bound_s: greatest difference between the clocks of any two peers.
        horizon_s: how long to wait for missing ranges.
        take: applies a range to a state. Give it if the state needs more of the record than ``measure`` passes on.
        source: the name under which this peer records its ranges. A restarted peer counts from 0 again, so it needs a
            new source. The peer's own name if empty.

    Raises:
        BadRecord: the peer is not in the roster, or a number is negative.
    """

    def __init__(
        self,
        peer: str,
        roster: Iterable[str],
        begin: Callable[[], StateT],
        *,
        speed_m_s: float = 0.0,
        clock_bound_s: float = 0.0,
        horizon_s: float = 60.0,
        take: Callable[[StateT, TimedRange, float | tuple[float, float]], None] = measure,
        source: str = "",
    ) -> None:
        self._peer = peer
        self._roster = tuple(roster)
        self._begin = begin
        self._take = take
        self._speed = speed_m_s
        self._horizon = horizon_s
        self._clock_bound = clock_bound_s
        self._widening = speed_m_s * clock_bound_s
        if peer not in self._roster or min(speed_m_s, clock_bound_s, horizon_s) < 0:
            raise BadRecord(
                f"'{peer}' must be in the roster {self._roster}, and speed, clock bound and horizon at least 0"
            )

        self._source = source or peer
        self._made = 0
        self._log = RangeLog()
        self._digests: dict[str, Digest] = {}
        self._base: tuple[RangeKey | None, StateT] = (None, begin())
        self._marks: list[tuple[RangeKey, StateT]] = []
        """Copies of the set to replay from, each with the key of its last range."""
        self._tail: list[TimedRange] = []
        """The latest folded ranges. They are replayed again if an adopted base ends before them."""
        self._now: tuple[RangeKey | None, StateT] = (None, begin())
        """The key of the last replayed range, and the set after it."""
        self._left_out: set[RangeKey] = set()
        self._last_s = -math.inf
        self._late = self._folded = self._fingerprint = 0

    @property
    def made(self) -> int:
        """Number of ranges that this peer has measured under its present source."""
        return self._made

    @property
    def late(self) -> int:
        """Number of ranges that were dropped because later ranges had been folded already."""
        return self._late

    @property
    def folded(self) -> int:
        """Number of ranges folded into the base."""
        return self._folded

    @property
    def log(self) -> RangeLog:
        """The ranges held; read only."""
        return self._log

    def record(
        self,
        time_s: float,
        anchor: tuple[float, float],
        range_m: float,
        bound_m: float | tuple[float, float],
        checks: tuple[Check, ...] = (),
        *,
        spare: bool = False,
        clear_m: float = math.inf,
    ) -> TimedRange:
        """Add a range that this peer has measured, and return it in the form that peers share.

        Raises:
            BadRecord: a number is not finite, or the time is before that of the last digest or range.
        """
        if not time_s >= self._last_s:
            raise BadRecord(
                f"{self._peer}: a range at {time_s} s is earlier than the last message at {self._last_s} s: "
                "stamp ranges with a clock that never goes back"
            )
        record = TimedRange(self._source, self._made, time_s, anchor, range_m, bound_m, checks, spare, clear_m)
        self._last_s = time_s
        self._made = self._made + 1
        self.receive([record])
        return record

    def receive(self, records: Iterable[TimedRange], now_s: float = math.inf) -> int:
        """Take in ranges of any peer, in any order and any number of times; returns how many were new and in time.

        Args:
            records: the ranges.
            now_s: this peer's time, seconds. Ranges stamped later than any clock can show by now are ignored, and do
                not count as received: if such a range were folded, all ranges that arrive afterwards would be dropped
                as late.
        """
        new = 0
        for record in records:
            if self._log.has(record) or record.time_s > now_s + self._clock_bound:
                continue
            folded_through, _ = self._base
            if folded_through is not None and record.key <= folded_through:
                self._late += 1
                self._log.skip(record)
            elif self._log.add(record):
                new += 1
                if not record.spare:
                    self._go_back_before(record.key)
        return new

    def digest(self, now_s: float) -> Digest:
        """Summary of this log. This peer must stamp no later range earlier than ``now_s``."""
        self._last_s = max(self._last_s, now_s)
        return Digest(self._peer, self._last_s, self._log.heard, self._source)

    def delta(self, digest: Digest) -> list[TimedRange]:
        """The ranges that the sender of a digest lacks, in canonical order."""
        return self._log.missing_in(digest.heard)

    def note(self, digest: Digest) -> None:
        """Remember another peer's digest, unless a newer one is known or the peer is not in the roster."""
        if digest.peer not in self._roster:
            return
        known = self._digests.get(digest.peer)
        if known is None or digest.clock_s >= known.clock_s:
            self._digests[digest.peer] = digest

    def fold(self, now_s: float, keep_s: float = 0.0) -> int:
        """Fold all ranges that can be folded, and return their number.

        Args:
            now_s: time by this peer's clock.
            keep_s: ranges younger than this stay in the log.
        """
        own = Digest(self._peer, self._last_s, self._log.heard, self._source)
        digests = [own, *(self._digests.get(peer) for peer in self._roster if peer != self._peer)]
        given_up = count = len(self._log.before_time(now_s - self._horizon))

        # A range that is younger than the horizon is folded only if every peer has it, and no earlier range can still
        # come.
        received = [digest for digest in digests if digest is not None]
        if len(received) == len(self._roster) and all(self._has_all_of(digest) for digest in received):
            complete = self._log.before_time(min(now_s - keep_s, *(digest.clock_s for digest in received)))
            nothing = KnownRanges()
            shared = 0
            everywhere_below = {
                peer: min(digest.heard.get(peer, nothing).below for digest in received) for peer in self._log.heard
            }
            for record in complete:
                if record.number >= everywhere_below[record.peer] and not all(
                    record.number in digest.heard.get(record.peer, nothing) for digest in received
                ):
                    break
                shared += 1
            count = max(count, shared)

        records = list(self._log)
        while count and not self._counts(records[count - 1]):  # the base holds at the time of its last range
            count -= 1
        if count:
            self._fold(records[:count], given_up)
        return count

    def state_at(self, time_s: float) -> StateT:
        """A copy of the set at a time of this peer's clock, predicted by v |Δt| from the last range."""
        last, state = self._replay()
        state = deepcopy(state)
        if last is not None:
            state.predict(self._speed * abs(time_s - last[0]))
        return state

    def follow(self, time_s: float, most: int) -> bool:
        """Replay some of the ranges that are stamped before a time, so that the next query of the set is faster.

        Replaying a range early costs no extra time, unless a range with an earlier stamp arrives later.

        Args:
            time_s: the time, by this peer's clock.
            most: greatest number of ranges to replay now.

        Returns:
            Whether all ranges before that time have been replayed.
        """
        self._replay(time_s, most)
        left = self._after(self._now[0])
        return not left or left[0].time_s >= time_s

    def thin_out(self) -> None:
        """Permanently exclude from this peer's set the ranges that wait for replay, except the newest of each peer.

        This is for a peer that is short of processor time. The set becomes larger, but still contains the target. The
        log keeps the ranges for the others, whose sets may then be smaller than this one.
        """
        waiting = self._after(self._now[0])
        newest = {record.peer: record for record in waiting}
        self._left_out.update(record.key for record in waiting if record is not newest[record.peer])

    def followed(self) -> tuple[float, StateT]:
        """The time of the last range that has been replayed, -inf if there is none, and a copy of the set then.

        It replays nothing. The set contains the target at that time, though later ranges may be waiting in the log.
        """
        key, state = self._now
        if key is None:
            return -math.inf, deepcopy(state)
        if key != (self._marks[-1][0] if self._marks else self._base[0]):
            self._mark(key, state)  # most late ranges belong just after this key
        return key[0], deepcopy(state)

    def base(self) -> LogBase[StateT] | None:
        """The base, which a peer needs besides the log if it has missed folded ranges; None before the first fold."""
        key, state = self._base
        if key is None:
            return None
        return LogBase(key, state, self._settled(), self._fingerprint)

    def _settled(self) -> dict[str, KnownRanges]:
        """For each peer, the summary of its old ranges: those before its first range that is still in the log. O(n)."""
        first: dict[str, int] = {}
        for record in self._log:
            if record.number < first.get(record.peer, math.inf):
                first[record.peer] = record.number
        heard = self._log.heard.items()
        return {peer: KnownRanges(min(have.below, first.get(peer, have.below))) for peer, have in heard}

    def adopt(self, base: LogBase[StateT]) -> bool:
        """Continue from another peer's base if it includes a range that this peer lacks. Return whether it does so.

        This peer keeps its own base if two conditions hold: the own base has a range that the other base lacks, and the
        own base ranks at least as high (:func:`~estimation.measurements.log_summaries.rank`).

        If the other base is adopted, the ranges after its end stay in the log, and all earlier ranges are dropped. A
        dropped range of the log counts as late if the adopted base does not include it.
        """
        if not self._lacks(base.heard):
            return False
        own = self.base()
        if own is not None and misses(base.heard, own.heard) and rank(own) >= rank(base):
            return False

        known = [*self._tail, *self._log]
        kept = [record for record in known if record.key > base.key]
        dropped = [record for record in self._log if record.key <= base.key]
        self._late += sum(record.number not in base.heard.get(record.peer, KnownRanges()) for record in dropped)

        self._log = RangeLog(kept)
        for peer, heard in base.heard.items():
            self._log.skip_below(peer, heard.below)

        self._tail = []
        self._base = base.key, deepcopy(base.state)
        self._fingerprint = base.fingerprint
        self._marks = []
        self._now = base.key, deepcopy(base.state)
        return True

    def needs_base(self, digest: Digest) -> bool:
        """Whether the sender of a digest lacks ranges that are folded here, so that no delta brings them."""
        if self._base[0] is None or not misses(digest.heard, self._log.heard):
            return False  # it lacks nothing at all
        return misses(digest.heard, self._settled())

    def fingerprint(self, before_s: float) -> int | None:
        """A hash of all ranges stamped before a time. Peers with equal hashes have equal sets.

        None if a range stamped then or later has been folded. O(ranges held).
        """
        key, _ = self._base
        if key is not None and key[0] >= before_s:
            return None
        return (
            sum((record.fingerprint for record in self._log.before_time(before_s)), self._fingerprint) % _FINGERPRINTS
        )

    def _lacks(self, heard: Mapping[str, KnownRanges]) -> bool:
        return misses(self._log.heard, heard)

    def _has_all_of(self, digest: Digest) -> bool:
        """Whether this log has all ranges that a peer had made when it sent a digest."""
        source = digest.source or digest.peer
        return self._log.heard.get(source, KnownRanges()).below >= digest.heard.get(source, KnownRanges()).below

    def _fold(self, records: list[TimedRange], given_up: int) -> None:
        """Move the first ranges of the log into the base. The first ``given_up`` of them are past the horizon."""
        key, state = self._base
        end = records[-1].key
        passed = [mark for mark in self._marks if mark[0] <= end]
        if passed:
            key = passed[-1][0]
            state = deepcopy(passed[-1][1])
        for record in records:
            if self._counts(record) and (key is None or record.key > key):
                key = self._step(key, state, record)

        for record in records[:given_up]:
            # A peer's times rise with its numbers: a missing range with a lower number would arrive too late.
            self._log.skip_below(record.peer, record.number)

        self._base = end, state
        self._left_out = {left for left in self._left_out if left > end}
        self._marks = self._marks[len(passed) :]
        if self._now[0] is None or self._now[0] < end:
            self._now = end, deepcopy(state)
        self._log.release(len(records))
        self._tail = after_time([*self._tail, *records], end[0] - _TAIL_S)
        self._folded += len(records)
        self._fingerprint = sum((record.fingerprint for record in records), self._fingerprint) % _FINGERPRINTS

    def _go_back_before(self, key: RangeKey) -> None:
        """Drop the marks and the present set if a new range with this key comes before them."""
        if self._now[0] is not None and self._now[0] > key:
            self._marks = [mark for mark in self._marks if mark[0] < key]
            last, state = self._marks[-1] if self._marks else self._base
            self._now = last, deepcopy(state)

    def _mark(self, key: RangeKey, state: StateT) -> None:
        """Keep a copy of the state to replay from. Old copies are thinned out, as few ranges arrive very late."""
        self._marks.append((key, deepcopy(state)))
        if len(self._marks) > _MOST_MARKS:
            del self._marks[: _MOST_MARKS // 2 : 2]

    def _replay(self, before_s: float = math.inf, most: int | None = None) -> tuple[RangeKey | None, StateT]:
        """Advance the present set to a time, or to the end of the log, by at most ``most`` ranges."""
        key, state = self._now
        pending = self._after(key)
        if not pending or pending[0].time_s >= before_s:
            return self._now

        last_mark = self._marks[-1][0] if self._marks else self._base[0]
        since = len(self._after(last_mark)) - len(pending)
        for record in pending[:most]:
            if record.time_s >= before_s:
                break
            key = self._step(key, state, record)
            since += 1
            if since >= _MARK_EVERY:
                self._mark(key, state)
                since = 0
        self._now = key, state
        return self._now

    def _after(self, key: RangeKey | None) -> list[TimedRange]:
        return [record for record in self._log.after(key) if self._counts(record)]

    def _counts(self, record: TimedRange) -> bool:
        """Whether a range is applied to this peer's set."""
        return not record.spare and not (self._left_out and record.key in self._left_out)

    def _step(self, key: RangeKey | None, state: StateT, record: TimedRange) -> RangeKey:
        """Predict a set from the range with ``key`` to the next range, and apply that range. Return its key."""
        if key is not None:
            state.predict(self._speed * (record.time_s - key[0]))
        below, above = record.bound_m if isinstance(record.bound_m, tuple) else (record.bound_m, record.bound_m)
        if self._widening == 0.0:
            self._take(state, record, record.bound_m)
        else:
            self._take(state, record, (below + self._widening, above + self._widening))
        return record.key
