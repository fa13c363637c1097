"""How a search divides its time between quick tours, other positions of the base station, and full tours."""

from __future__ import annotations

import math
from statistics import fmean
from typing import Final

SITES_AFTER: Final = 0.3
"""The share of the time after which other positions are tried, with the team that is the answer by then."""

SITES_SHARE: Final = 0.15
"""The share of the time for these tours."""

SITE_TOURS: Final = range(2, 9)
"""Tours at one such position. Fewer show nothing."""

CHECK_SHARE: Final = 0.2
"""The share of the time for full tours. It grows to :data:`MOST_CHECK_SHARE` if one on each core needs that."""

MOST_CHECK_SHARE: Final = 1 / 3

MOST_CHECKS: Final = 12
"""No time is kept for more full tours."""

FULL_COST: Final = 1.8
"""Until a full tour has ended, it is expected to take as long as so many quick ones."""

OVERTIME: Final = 0.25
"""The first full tours are begun if they should end within this share of the time after its end. They are given up
after twice that."""


class TimeBudget:
    """The time of a search, and what its tours have cost. Times are seconds since the search began.

    A tour's *work* is any measure that is proportional to its cost.

    Args:
        seconds: to spend; may be infinite.
        cores: tours that run at once.
    """

    def __init__(self, seconds: float, cores: int) -> None:
        self.seconds, self.cores = seconds, cores
        self._costs: dict[bool, list[tuple[float, float]]] = {False: [], True: []}

    def note(self, took_s: float, work: float, *, is_check: bool) -> None:
        """Take the cost of a finished tour."""
        self._costs[is_check].append((took_s, work))

    @property
    def tour_s(self) -> float | None:
        """The mean time of a tour of the search; None before the first has ended."""
        return fmean(took_s for took_s, _ in self._costs[False]) if self._costs[False] else None

    def expect_s(self, work: float, *, is_check: bool = False) -> float:
        """How long a tour will take; 0 while nothing is known."""
        if not self._costs[is_check]:
            return FULL_COST * self.expect_s(work) if is_check else 0.0
        took_s, done = map(sum, zip(*self._costs[is_check], strict=True))
        return float(work * took_s / done)

    def tours_between(self, from_s: float, until_s: float) -> float:
        """About how many tours of the search fit into a time."""
        return (until_s - from_s) * self.cores / self.tour_s if self.tour_s else math.inf

    def share_among_sites(self, sites: int) -> list[int]:
        """The tours for each of some other positions, the most important first. Those without any are left out."""
        tours = round(min(self.tours_between(0.0, SITES_SHARE * self.seconds), sites * SITE_TOURS[-1]))
        sites = min(sites, tours // SITE_TOURS[0])
        return [(tours + sites - 1 - number) // sites for number in range(sites)]

    def keep_for_check_s(self, work: float) -> float:
        """The time at the end that is kept for full tours of this work; 0 if none could end."""
        one_s = self.expect_s(work, is_check=True)
        if one_s > (MOST_CHECK_SHARE + OVERTIME) * self.seconds:
            return 0.0
        usual_s = min(CHECK_SHARE * self.seconds, one_s * math.ceil(MOST_CHECKS / self.cores))
        return min(max(usual_s, one_s), MOST_CHECK_SHARE * self.seconds)
