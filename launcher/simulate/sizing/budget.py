"""How a search divides its time between the sizes of the team and other positions of the base station."""

from __future__ import annotations

import math
from statistics import fmean
from typing import Final

SITES_AFTER: Final = 0.3
"""The share of the time after which other positions are tried, even if the answer has only a few tours by then."""

SITES_SHARE: Final = 0.15
"""The share of the time for tours at other positions."""

SITE_TOURS: Final = range(2, 9)
"""The possible numbers of tours at one other position. Fewer tours show nothing."""


class TimeBudget:
    """The time of a search, and what its tours have cost. Times are seconds since the search began.

    A tour's *work* is any measure that is proportional to its cost.

    Args:
        seconds: the time to spend. It may be infinite.
        cores: the number of tours that run at once.
    """

    def __init__(self, seconds: float, cores: int) -> None:
        self.seconds = seconds
        self.cores = cores
        self._costs: list[tuple[float, float]] = []

    def note(self, took_s: float, work: float) -> None:
        """Take the cost of a finished tour."""
        self._costs.append((took_s, work))

    @property
    def tour_s(self) -> float | None:
        """The mean time of a tour; None before the first has ended."""
        return fmean(took_s for took_s, _ in self._costs) if self._costs else None

    def expect_s(self, work: float) -> float:
        """Return the expected time of a tour; 0 before the first has ended."""
        if not self._costs:
            return 0.0
        took_s, done = map(sum, zip(*self._costs, strict=True))
        return float(work * took_s / done)

    def tours_between(self, from_s: float, until_s: float) -> float:
        """Return about how many tours fit between two times."""
        return (until_s - from_s) * self.cores / self.tour_s if self.tour_s else math.inf

    def share_among_sites(self, sites: int) -> list[int]:
        """Return the number of tours for each other position, the most important first. Zeros are left out."""
        tours = round(min(self.tours_between(0.0, SITES_SHARE * self.seconds), sites * SITE_TOURS[-1]))
        sites = min(sites, tours // SITE_TOURS[0])
        return [(tours + sites - 1 - number) // sites for number in range(sites)]
