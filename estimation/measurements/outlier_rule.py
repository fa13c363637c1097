"""How a set of possible positions handles ranges that contradict it; the rules serve ellipsoids and polygons alike.

*Reject*: a range is corrupt if no point of the set is at such a distance. The rule leaves that range out. After three
rejections in a row, the set itself is assumed to be wrong, because of a corrupt range that went unnoticed. The set then
restarts from the last range. (Thesis §2.5 fuses such a range anyway, which gives k < 0 and no set at all: corrected.)

*Relaxed*: the rule divides the ranges into blocks, and assumes that at most q ranges of a block are corrupt. It keeps
the points that violate at most q ranges. The *level* S_k holds the points that have violated at most k ranges so far,
so S₀ ⊆ S₁ ⊆ … ⊆ S_q. With A the annulus of the next range,

    S_k ← (S_k ∩ A) ∪ (S_{k−1} ∖ A),

which needs no list of past ranges and no choice of subsets. S_q is the answer. At the end of a block all levels restart
from S_q. During the first q ranges S_q is the whole plane, so there is no answer yet.
"""

from __future__ import annotations

from dataclasses import dataclass
from typing import Generic, Literal, Protocol, TypeVar

from estimation.measurements.range_measurement import Annulus, MeasurementReport

REJECTIONS_BEFORE_RESTART = 3
"""After this many contradictions in a row, the set is assumed to be wrong, and not the ranges."""

SetT = TypeVar("SetT")


class Operations(Protocol[SetT]):
    """What a rule needs from a kind of set. None is the empty set. Operations never change a set in place."""

    def begin(self, annulus: Annulus) -> SetT:
        """The set after a first range, whose annulus is not empty."""

    def cut(self, held: SetT, annulus: Annulus) -> SetT | None:
        """The part of a set inside the annulus; the very same object if nothing changes."""

    def cut_or(self, held: SetT | None, fallback: SetT, annulus: Annulus) -> SetT:
        """An outer bound of (held ∩ A) ∪ (fallback ∖ A), fallback ⊆ held. Here held = None is the whole plane."""

    def grow(self, held: SetT, distance_m: float) -> SetT:
        """The set after the target has moved by at most this distance."""


@dataclass(frozen=True, slots=True)
class Relaxation:
    """q-relaxed intersection: at most q ranges in every block are corrupt.

    Unlike rejection, this keeps the target inside even if a corrupt range leaves the set nonempty, provided that no
    more than q ranges of a block are corrupt. An empty set shows that more were, and the set restarts.

    Source: L. Jaulin, "Robust set-membership state estimation", doi:10.1016/j.automatica.2008.06.013.

    Raises:
        ValueError: q is below 1, or not below the length of the block.
    """

    tolerated: int = 2
    """q, the most corrupt ranges in a block."""
    block: int = 12
    """Ranges in a block."""

    def __post_init__(self) -> None:
        if not 1 <= self.tolerated < self.block:
            raise ValueError(
                f"{self.tolerated} corrupt ranges in a block of {self.block} cannot be told from correct ones: "
                "tolerate at least 1 and less than the block holds"
            )


class RejectingRule(Generic[SetT]):
    """Leaves out ranges that contradict the set, and restarts the set after three such ranges in a row."""

    def __init__(self, operations: Operations[SetT]) -> None:
        self._operations = operations
        self.rejections = 0
        """Ranges left out in a row."""
        self.held: SetT | None = None
        """The present set; None before the first range."""

    def reset(self, held: SetT | None = None, rejections: int = 0) -> None:
        """Continue from a given set. With None, nothing is known."""
        self.held = held
        self.rejections = rejections

    def measure(self, annulus: Annulus) -> MeasurementReport:
        """Take a range into account, or leave it out."""
        possible = annulus.outer >= 0.0
        if self.held is None:
            if possible:
                self.reset(self._operations.begin(annulus))
            return MeasurementReport(accepted=possible, redundant=False, empty=not possible, restarted=False)

        rest = self._operations.cut(self.held, annulus) if possible else None
        if rest is not None:
            redundant = rest is self.held
            self.reset(rest)
            return MeasurementReport(accepted=True, redundant=redundant, empty=False, restarted=False)

        self.rejections += 1
        restarted = possible and self.rejections >= REJECTIONS_BEFORE_RESTART
        if restarted:
            self.reset(self._operations.begin(annulus))
        return MeasurementReport(accepted=restarted, redundant=False, empty=True, restarted=restarted)

    def predict(self, distance_m: float) -> None:
        """Grow the set: the target has moved by at most this distance."""
        if self.held is not None and distance_m > 0.0:
            self.held = self._operations.grow(self.held, distance_m)


class RelaxedRule(Generic[SetT]):
    """Keeps the points that violate at most q ranges of a block."""

    def __init__(self, operations: Operations[SetT], relaxation: Relaxation) -> None:
        self._operations = operations
        self._relaxation = relaxation
        self.reset()

    def reset(self, held: SetT | None = None) -> None:
        """Continue from a given set. With None, nothing is known."""
        # After n ranges, each level S_k with k ≥ n is still the whole plane. Such levels are not in the list.
        self._levels: list[SetT | None] = [] if held is None else [held] * (self._relaxation.tolerated + 1)
        self._in_block = 0

    @property
    def held(self) -> SetT | None:
        """S_q, None while it is the whole plane."""
        return self._levels[-1] if len(self._levels) > self._relaxation.tolerated else None

    def measure(self, annulus: Annulus) -> MeasurementReport:
        """Update every level by a range."""
        before = self.held
        possible = annulus.outer >= 0.0

        old = self._levels
        levels: list[SetT | None] = []
        for k in range(min(len(old) + 1, self._relaxation.tolerated + 1)):
            below = old[k - 1] if k else None
            beyond = k == len(old)
            levels.append(self._beyond(below, annulus) if beyond else self._next(old[k], below, annulus))
        self._levels = levels
        self._in_block += 1

        if len(levels) > self._relaxation.tolerated and levels[-1] is None:
            # S_q is empty, so more than q ranges were corrupt.
            self.reset()
            restarted = before is not None and possible
            if restarted:
                self.reset(self._operations.begin(annulus))
            return MeasurementReport(accepted=restarted, redundant=False, empty=True, restarted=restarted)

        if self._in_block >= self._relaxation.block:
            self.reset(self.held)
        return MeasurementReport(accepted=True, redundant=self.held is before, empty=False, restarted=False)

    def _beyond(self, below: SetT | None, annulus: Annulus) -> SetT | None:
        """The next value of a level that was the whole plane."""
        if annulus.outer < 0.0:
            return below
        if below is None:
            return self._operations.begin(annulus)
        return self._operations.cut_or(None, below, annulus)

    def _next(self, held: SetT | None, below: SetT | None, annulus: Annulus) -> SetT | None:
        """The next value of a level that is bounded, or empty."""
        if held is None:
            return None
        if annulus.outer < 0.0:
            return below
        if below is None:
            return self._operations.cut(held, annulus)
        return self._operations.cut_or(held, below, annulus)

    def predict(self, distance_m: float) -> None:
        """Grow every level: the target has moved by at most this distance."""
        if distance_m > 0.0:
            grown: dict[int, SetT] = {}
            for level in self._levels:
                if level is not None and id(level) not in grown:
                    grown[id(level)] = self._operations.grow(level, distance_m)
            self._levels = [None if level is None else grown[id(level)] for level in self._levels]


Outliers = Literal["reject", "relaxed"] | Relaxation
"""Chooses a rule; "relaxed" is Relaxation() with its defaults."""


def make_rule(operations: Operations[SetT], outliers: Outliers) -> RejectingRule[SetT] | RelaxedRule[SetT]:
    """A new rule of this kind, which holds no set yet.

    Raises:
        ValueError: no such rule.
    """
    if outliers == "reject":
        return RejectingRule(operations)
    if outliers == "relaxed":
        return RelaxedRule(operations, Relaxation())
    if isinstance(outliers, Relaxation):
        return RelaxedRule(operations, outliers)
    raise ValueError(f'outliers are handled by "reject", "relaxed" or a Relaxation(…), not by {outliers!r}')
