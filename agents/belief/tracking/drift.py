"""Measures the *drift* of a person's feasible set: the velocity of its centre."""

from __future__ import annotations

from collections import deque
from collections.abc import Callable
from typing import Final

from agents.belief.locating.target_set import TargetSet
from planning.space import Space
from protocol.messages import Point

DRIFT_OVER_S: Final = 2.0
"""Time over which the drift is measured. The centre jumps with every range, so a shorter time would give only noise."""


class Drift:
    """Follows one person's feasible set. Most voters never ask for the drift, so a set is computed only on demand."""

    def __init__(self, space: Space) -> None:
        self._space = space
        self._sets: deque[tuple[float, Callable[[], TargetSet]]] = deque()
        """The sets of the last :data:`DRIFT_OVER_S` and one more, with their times; oldest first."""

    def note(self, time_s: float, find_set: Callable[[], TargetSet]) -> None:
        """Note the function that computes the feasible set of a time."""
        self._sets.append((time_s, find_set))
        while len(self._sets) > 1 and self._sets[1][0] <= time_s - DRIFT_OVER_S:
            self._sets.popleft()

    def measure_m_s(self) -> Point:
        """The drift; zero until the set has been observed for long enough."""
        if not self._sets or (lasts_s := self._sets[-1][0] - self._sets[0][0]) < DRIFT_OVER_S / 2:
            return 0.0, 0.0
        x1, y1 = self._sets[-1][1]().center
        x0, y0 = self._space.project(self._sets[0][1]().center, (x1, y1))
        return (x1 - x0) / lasts_s, (y1 - y0) / lasts_s
