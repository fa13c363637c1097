"""Finds the radios whose signal strengths cannot be true. A link loses the same in both directions."""

from __future__ import annotations

from typing import Final

ODD_DB: Final = 10.0
"""Two ends disagree if their signals differ by more than this on average."""

LEAST_PAIRS = 3
MOST_PAIRS = 10
"""The average needs so many pairs of readings, and is that of about so many."""


class SignalCheck:
    """Compares what both ends of each link report."""

    def __init__(self) -> None:
        self.odd: frozenset[str] = frozenset()
        """The peers that disagree with at least two others."""
        self._unpaired_dbm: dict[tuple[str, str], float] = {}
        self._differences: dict[tuple[str, str], tuple[float, int]] = {}
        """Both ends in the order of their names → by how much the first hears more, dB, and the number of pairs."""

    def note(self, peer: str, other: str, signal_dbm: float) -> None:
        """Take the strength with which a peer hears another."""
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
