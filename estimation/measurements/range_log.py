"""A grow-only log of time-stamped ranges, which peers merge with few bytes.

A peer numbers its ranges 0, 1, 2, …, and their times never fall; peer and number together name a range. Merging logs is
a union, so it is commutative, associative and idempotent: loss, duplicates, delays and reordering do no harm, provided
that something gets through in the end. A log summarises the ranges of each peer as "all numbers below n, and these
further numbers". A peer that reads this summary sends exactly the missing ranges, at about 40 bytes each.

The *canonical order* is by (time, peer, number). Peers that replay equal logs in it get equal sets.
"""

from __future__ import annotations

import math
from bisect import bisect_left, bisect_right, insort
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass, field
from functools import lru_cache
from hashlib import blake2b
from operator import attrgetter
from struct import pack

from estimation.measurements.learned_bounds import Check

RangeKey = tuple[float, str, int]
"""The sort key of a range in the canonical order: time, peer, number."""


class BadRecord(ValueError):
    """A record that no peer can have made; the text names the fault and the remedy."""


@dataclass(frozen=True, slots=True)
class TimedRange:
    """One range in the form that peers share.

    Attributes:
        peer: the peer that measured the range. A peer that restarts counts from 0 again, and so takes another name.
        number: the peer's own count of its ranges, from 0.
        time_s: time of the measurement by the peer's clock, seconds of mission time.
        anchor: position of the peer, metres, map frame.
        range_m: the measured range, metres.
        bound_m: ε, or (below, above), metres.
        checks: the same radio's ranges to known positions, since the peer's previous range.
        spare: whether the range is only kept in the log, and applied to no set.
        clear_m: beyond this distance from the anchor, an obstacle that the map lacks may hide the target; metres.
        key: the sort key of the canonical order.

    Raises:
        BadRecord: a number is negative or not finite.
    """

    peer: str
    number: int
    time_s: float
    anchor: tuple[float, float]
    range_m: float
    bound_m: float | tuple[float, float]
    checks: tuple[Check, ...] = ()
    spare: bool = False
    clear_m: float = math.inf
    key: RangeKey = field(init=False, repr=False, compare=False)
    _hash: int = field(init=False, repr=False, compare=False)

    def __post_init__(self) -> None:
        bounds = self.bound_m if isinstance(self.bound_m, tuple) else (self.bound_m,)
        numbers = (self.time_s, *self.anchor, self.range_m, *bounds)
        if self.number < 0 or min(bounds) < 0 or not all(math.isfinite(number) for number in numbers):
            raise BadRecord(f"{self} is not a valid range: its numbers must be finite, and number and bound at least 0")
        # Key and hash are computed once, because logs use them often.
        object.__setattr__(self, "key", (self.time_s, self.peer, self.number))
        object.__setattr__(self, "_hash", hash((self.key, numbers, self.checks)))

    def __hash__(self) -> int:
        return self._hash

    @property
    def fingerprint(self) -> int:
        """Hash of the whole record, below 2⁴⁸; the same on every machine."""
        return _fingerprint(self)


def after_time(ranges: list[TimedRange], time_s: float) -> list[TimedRange]:
    """The ranges that are stamped after a time. The list must be in canonical order."""
    return ranges[bisect_right(ranges, time_s, key=attrgetter("time_s")) :]


@lru_cache(maxsize=1024)  # peers often ask for the fingerprints of all ranges that they hold
def _fingerprint(record: TimedRange) -> int:
    below, above = record.bound_m if isinstance(record.bound_m, tuple) else (record.bound_m, record.bound_m)
    numbers = pack("<Q6d", record.number, record.time_s, *record.anchor, record.range_m, below, above)
    numbers += b"".join(pack("<2d2?", *check) for check in record.checks)
    numbers += b"spare" * record.spare
    if record.clear_m < math.inf:
        numbers += pack("<d", record.clear_m)
    return int.from_bytes(blake2b(record.peer.encode() + numbers, digest_size=6).digest(), "little")


@dataclass(frozen=True)
class KnownRanges:
    """Which ranges of one peer a log has: all numbers below ``below``, and those in ``beyond``."""

    below: int = 0
    beyond: frozenset[int] = frozenset()

    def __contains__(self, number: int) -> bool:
        return number < self.below or number in self.beyond

    def and_number(self, number: int) -> KnownRanges:
        """The summary with one more number; the same object if it has that number already."""
        if number == self.below and not self.beyond:  # as nearly always
            return KnownRanges(number + 1)
        return self if number in self else _compact(self.below, self.beyond | {number})

    def is_surely_in(self, other: KnownRanges) -> bool:
        """Whether the other summary has all numbers of this one. The test is quick, but can give a false "no"."""
        return self.below <= other.below and (not self.beyond or all(number in other for number in self.beyond))

    def merged(self, other: KnownRanges) -> KnownRanges:
        """The union of two summaries."""
        return _compact(max(self.below, other.below), self.beyond | other.beyond)


def _compact(below: int, beyond: Iterable[int]) -> KnownRanges:
    rest = {number for number in beyond if number >= below}
    while below in rest:
        rest.remove(below)
        below += 1
    return KnownRanges(below, frozenset(rest))


class RangeLog:
    """The ranges that a peer holds, in canonical order, and a summary of all ranges that it has ever received."""

    def __init__(self, ranges: Iterable[TimedRange] = ()) -> None:
        self._ranges: list[TimedRange] = []
        self._heard: dict[str, KnownRanges] = {}
        for record in ranges:
            self.add(record)

    def __len__(self) -> int:
        return len(self._ranges)

    def __iter__(self) -> Iterator[TimedRange]:
        return iter(self._ranges)

    def __eq__(self, other: object) -> bool:
        return isinstance(other, RangeLog) and self._ranges == other._ranges and self._heard == other._heard

    __hash__ = None  # type: ignore[assignment]

    @property
    def heard(self) -> Mapping[str, KnownRanges]:
        """The summary for each peer. It includes the ranges that were skipped or released."""
        return dict(self._heard)

    def known_of(self, peer: str) -> KnownRanges | None:
        """The summary of one peer's ranges; None if the log knows none of them."""
        return self._heard.get(peer)

    def has(self, record: TimedRange) -> bool:
        """Whether the summary includes this range, even if the log no longer holds it."""
        return record.number in self._heard.get(record.peer, _NOTHING)

    def add(self, record: TimedRange) -> bool:
        """Add a range; False if it is known already. O(1) for the latest range, else O(log n) and a shift."""
        if self.has(record):
            return False
        if self._ranges and record.key < self._ranges[-1].key:
            insort(self._ranges, record, key=attrgetter("key"))
        else:
            self._ranges.append(record)
        self.skip(record)
        return True

    def skip(self, record: TimedRange) -> None:
        """Count a range as received without storing it, so that nobody sends it again."""
        self._heard[record.peer] = self._heard.get(record.peer, _NOTHING).and_number(record.number)

    def skip_below(self, peer: str, number: int) -> None:
        """Count a peer's ranges below a number as received, because the missing ones would come too late."""
        self._heard[peer] = self._heard.get(peer, _NOTHING).merged(KnownRanges(number))

    def missing_in(self, heard: Mapping[str, KnownRanges]) -> list[TimedRange]:
        """The ranges of this log that are missing from the summary ``heard`` of another log, in canonical order."""
        known = {peer: heard.get(peer, _NOTHING) for peer in self._heard}
        lacking = {peer for peer, have in self._heard.items() if not have.is_surely_in(known[peer])}
        if not lacking:  # as nearly always
            return []
        return [record for record in self._ranges if record.peer in lacking and record.number not in known[record.peer]]

    def after(self, key: RangeKey | None) -> list[TimedRange]:
        """The ranges after a key, in canonical order; all ranges for None."""
        return self._ranges[0 if key is None else bisect_right(self._ranges, key, key=attrgetter("key")) :]

    def before_time(self, time_s: float) -> list[TimedRange]:
        """Ranges stamped before a time, in canonical order."""
        return self._ranges[: bisect_left(self._ranges, time_s, key=attrgetter("time_s"))]

    def release(self, count: int) -> None:
        """Drop the first ``count`` ranges. They still count as received."""
        del self._ranges[:count]


_NOTHING = KnownRanges()
