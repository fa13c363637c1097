"""Finds the times of which a run lacks records, because a disk refused them. No figure may rest on such a time.

A peer without records looks dead, and its links look broken. So the whole team counts as unrecorded meanwhile.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from typing import Final

import msgspec
import numpy as np
from numpy.typing import ArrayLike

from agents.core.records import AnyRecord, Unrecorded
from planning.arrays import Bools

RESUMING_S: Final = 0.5
"""Time after a loss within which each kind of regular record has come again."""


class UnrecordedSpan(msgspec.Struct, frozen=True, kw_only=True):
    """An interval of mission time in which records of some processes are missing."""

    from_s: float
    until_s: float
    peers: tuple[str, ...]


def find_unrecorded(ordered: Iterable[tuple[float, str, AnyRecord]]) -> tuple[UnrecordedSpan, ...]:
    """Return the spans of records that are sorted by time. Losses that overlap become one span."""
    spans: list[UnrecordedSpan] = []
    for from_s, _, record in ordered:
        if not isinstance(record, Unrecorded):
            continue
        span = UnrecordedSpan(from_s=from_s, until_s=record.until_s, peers=(record.peer,))
        if spans and from_s <= spans[-1].until_s + RESUMING_S:
            earlier = spans.pop()
            peers = tuple(sorted({*earlier.peers, record.peer}))
            span = UnrecordedSpan(from_s=earlier.from_s, until_s=max(earlier.until_s, record.until_s), peers=peers)
        spans.append(span)
    return tuple(spans)


def is_recorded(spans: Sequence[UnrecordedSpan], times_s: ArrayLike) -> Bools:
    """Return whether each mission time lies outside all spans, in the shape of ``times_s``."""
    times_s = np.asarray(times_s)
    recorded = np.ones(times_s.shape, dtype=np.bool_)
    for span in spans:
        recorded &= (times_s < span.from_s) | (times_s > span.until_s + RESUMING_S)
    return recorded


def describe_unrecorded(span: UnrecordedSpan) -> str:
    """Return a sentence on a span."""
    peers = ", ".join(span.peers)
    return f"nothing is known from {span.from_s:.1f} to {span.until_s:.1f} s: a disk refused the records of {peers}"
