"""Containment monitor: tells from the ranges alone when the bound ε is too small.

ε is the bound on a range's error, and *the set* holds all positions that agree with the ranges so far. The true
position is unknown, so nobody can see that the set has lost it. But a wrong ε causes *contradictions*: ranges that
agree with no point of the set. With a right ε, only corrupt ranges do that. The monitor counts contradictions over a
window of ranges. If the stated share of corrupt ranges does not explain them, it reports that ε is too small, and
suggests a larger ε.

Use the monitor with the *tight* set (:mod:`estimation.exact_sets.tight_set`), because an ellipsoid is so loose that it
agrees even with ranges that are well outside their bounds. The monitor works best while the target stands. With a
generous speed bound, the set grows between ranges and hides errors. So the absence of an alarm does not prove that ε is
right.
"""

from __future__ import annotations

import math
from collections import deque
from dataclasses import dataclass

FALSE_ALARM = 1e-6
"""Chance of an alarm at any one range while ε is right. Over 10⁴ ranges, the chance is at most 1e-2."""


class NotMonitored(ValueError):
    """Numbers that a monitor cannot work with; the text says why and what to do."""


@dataclass(frozen=True)
class Verdict:
    """What the last ranges say about the bound.

    Attributes:
        too_small: ε is too small, or corrupt ranges are more frequent than stated.
        contradictions: ranges in the window that agreed with no point of the set.
        ranges: ranges in the window.
        chance: probability of at least this many contradictions if ε and the share of corrupt ranges are right.
        suggested_bound_m: an ε with which each range of the window would have agreed with the set of its time, metres.
            It is a lower bound, because a wrong set also displaces the sets after it. If all ranges agreed, it is the
            largest ε in use.
    """

    too_small: bool
    contradictions: int
    ranges: int
    chance: float
    suggested_bound_m: float


class ContainmentMonitor:
    """Counts contradictions over a window of ranges.

    Args:
        corrupt_share: share of ranges that may break their bound although ε is right, in [0, 0.5).
        window: number of ranges to look back over, at least 10.

    Raises:
        NotMonitored: a number is outside those limits.
    """

    def __init__(self, corrupt_share: float = 0.01, window: int = 200) -> None:
        if not 0 <= corrupt_share < 0.5 or window < 10:
            raise NotMonitored(
                f"a monitor needs a share of corrupt ranges in [0, 0.5) and a window of at least 10 ranges, "
                f"not {corrupt_share} and {window}"
            )
        self._corrupt_share = corrupt_share
        self._needed: deque[float] = deque(maxlen=window)
        self._bounds: deque[float] = deque(maxlen=window)

    def observe(self, range_m: float, bound_m: float, nearest_m: float, farthest_m: float) -> Verdict:
        """Compare a range with the set *before* the set takes it.

        Args:
            range_m: the measured range.
            bound_m: its ε.
            nearest_m: least distance of the set from the anchor.
            farthest_m: greatest distance of the set from the anchor.

        Returns:
            The verdict over the window, this range included.

        Raises:
            NotMonitored: a number is not finite, which would count as agreement. The window stays unchanged.
        """
        if not all(map(math.isfinite, (range_m, bound_m, nearest_m, farthest_m))):
            raise NotMonitored(
                f"a range of {range_m} m ± {bound_m} m and a set {nearest_m} to {farthest_m} m away cannot be "
                "compared: numbers must be finite, and the set initialised"
            )
        self._needed.append(max(nearest_m - range_m, range_m - farthest_m, 0.0))
        self._bounds.append(bound_m)
        return self.verdict()

    def verdict(self) -> Verdict:
        """The verdict over the present window."""
        over = sum(needed > bound for needed, bound in zip(self._needed, self._bounds, strict=True))
        ranges = len(self._needed)
        chance = binomial_tail(over, ranges, self._corrupt_share)

        # The suggested bound ignores the worst ranges, up to the stated share of corrupt ones.
        forgiven = min(over, math.floor(self._corrupt_share * ranges))
        worst = sorted(self._needed, reverse=True)[forgiven : forgiven + 1]
        bound = max([*self._bounds, *worst], default=0.0)
        return Verdict(chance < FALSE_ALARM, over, ranges, chance, bound)


def binomial_tail(count: int, of: int, share: float) -> float:
    """Chance of ``count`` or more successes in ``of`` trials, each with the chance ``share``: the binomial tail."""
    if count == 0:
        return 1.0
    if share == 0.0:
        return 0.0
    logs = (
        math.lgamma(of + 1)
        - math.lgamma(k + 1)
        - math.lgamma(of - k + 1)
        + k * math.log(share)
        + (of - k) * math.log1p(-share)
        for k in range(count, of + 1)
    )
    return min(1.0, math.fsum(math.exp(log) for log in logs))
