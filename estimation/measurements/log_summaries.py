"""The summaries that peers exchange about their logs of ranges: digests and bases.

A peer *folds* an old range: it applies the range to a stored set, the *base*, and drops the range from its log
(:mod:`estimation.measurements.shared_ranges`).
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Generic, TypeVar

from estimation.measurements.range_log import KnownRanges, RangeKey

HeldT = TypeVar("HeldT")


@dataclass(frozen=True)
class Digest:
    """A peer's regular summary of its log. From it, the others learn which ranges to send, and which they may fold.

    Attributes:
        peer: the sender.
        clock_s: the sender's time. It will stamp no further range with an earlier time.
        heard: the ranges that the sender has, for each peer that measured them.
    """

    peer: str
    clock_s: float
    heard: Mapping[str, KnownRanges]
    source: str = ""
    """The name under which the sender records its own ranges; the peer's name if empty."""


@dataclass(frozen=True)
class LogBase(Generic[HeldT]):
    """The set after all folded ranges, for a peer that has missed these ranges. Copy the state before changing it.

    Attributes:
        key: position of the last folded range in the canonical order.
        state: the set at that range's time.
        heard: the ranges that no longer have to be sent: the folded ranges, and all earlier ranges of the same peers.
        fingerprint: a hash of all folded ranges.
    """

    key: RangeKey
    state: HeldT
    heard: Mapping[str, KnownRanges]
    fingerprint: int = 0


def misses(heard: Mapping[str, KnownRanges], others: Mapping[str, KnownRanges]) -> bool:
    """Whether the summary ``heard`` lacks a range of the summary ``others``.

    Numbers in ``beyond`` of ``others`` are ignored.
    """
    return any(
        have.below > (mine := heard.get(peer, KnownRanges())).below
        and any(number not in mine for number in range(mine.below, have.below))
        for peer, have in others.items()
    )


def rank(base: LogBase[HeldT]) -> tuple[int, RangeKey]:
    """The sort key of a base: a base with more ranges ranks higher. In a tie, the base that ends later does."""
    return sum(heard.below for heard in base.heard.values()), base.key
