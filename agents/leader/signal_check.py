"""Finds the radios that report false signal strengths, by comparing the two directions of each link.

A link has the same loss in both directions, so its two ends should report about the same signal strength.
"""

from __future__ import annotations

from typing import Final

ODD_DB: Final = 10.0
"""Two ends disagree if their signals differ by more than this on average."""

LEAST_PAIRS = 3
"""Least number of pairs of readings that are needed to judge a link. A pair has one reading from each end."""

MOST_PAIRS = 10
"""Approximate number of pairs of readings over which the difference is averaged."""


class SignalCheck:
    """Compares what both ends of each link report."""

    def __init__(self) -> None:
        self.odd: frozenset[str] = frozenset()
        """The peers that disagree with at least two others."""
        self._unpaired_dbm: dict[tuple[str, str], float] = {}
        self._differences: dict[tuple[str, str], tuple[float, int]] = {}
        """The ends of a link, sorted by name → the mean of (first end's signal - second end's signal) in dB, and the
        number of pairs."""

    def note(self, peer: str, other: str, signal_dbm: float) -> None:
        """Note the signal strength with which ``peer`` receives ``other``."""
        if (back_dbm := self._unpaired_dbm.pop((other, peer), None)) is None:
            self._unpaired_dbm[peer, other] = signal_dbm
            return

        ends, new_db = (
            ((peer, other), signal_dbm - back_dbm) if peer < other else ((other, peer), back_dbm - signal_dbm)
        )
        mean_db, pairs = self._differences.get(ends, (0.0, 0))
        pairs = min(pairs + 1, MOST_PAIRS)
        self._differences[ends] = mean_db + (new_db - mean_db) / pairs, pairs

        disagreeing = [
            end
            for both, (mean_db, pairs) in self._differences.items()
            if pairs >= LEAST_PAIRS and abs(mean_db) > ODD_DB
            for end in both
        ]
        self.odd = frozenset(end for end in disagreeing if disagreeing.count(end) >= 2)
