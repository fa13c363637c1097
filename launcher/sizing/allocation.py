"""Which team is the answer, and which team makes the next tour. No clock and no process is known here.

The *best* team is the smallest one whose tours reach the aim or, if there is none, the one with the most contact. The
answer is the smallest team that the tours cannot tell from the best one. Most tours go to the answer, to narrow its
interval. The others go to the teams that could still replace it. While no team reaches the aim, larger teams are tried,
until one brings no gain.
"""

from __future__ import annotations

import math
from collections import Counter
from collections.abc import Mapping, Sequence
from typing import Final

from launcher.sizing.answer import TeamContact, TourResult
from launcher.sizing.contact import compare_sizes, sum_up

LEAST_TOURS: Final = 2
"""A single tour counts only if it is clearly below the aim, or if no team has more."""

ENOUGH_TOURS: Final = 100
"""A team gets no further tour only to narrow its interval."""

NARROW: Final = 0.03
"""The width of an interval that needs no further tours."""

STRIDE: Final = 2
"""Robots that are added while no team reaches the aim. The gain of a single one is lost in the scatter of few tours."""

NO_GAIN: Final = 0.01
"""A difference in contact for which nobody would buy robots."""

FIRST: Final = 4.0
RIVAL: Final = 2.0
BESIDE: Final = 1.0
"""Teams get tours in the ratio of these weights: the answer or a new team, a team that the answer cannot be told from,
and a neighbour that is probably not the answer."""


class TourAllocation:
    """Hands out tours, and gathers their results.

    Args:
        guess: the number of robots to begin with.
        sizes: the numbers that may be tried.
        aim: the share of the time in contact that is asked for.
        fixed: robots → tours, if exactly these are to be simulated.
    """

    def __init__(self, guess: int, sizes: range, aim: float, fixed: Mapping[int, int] | None = None) -> None:
        self._guess, self.sizes, self._aim, self._fixed = guess, sizes, aim, fixed
        self._begun: Counter[int] = Counter()
        self._done: dict[tuple[int, int], TourResult] = {}

    @property
    def results(self) -> list[TourResult]:
        """The tours that count, in order. A tour waits for the earlier ones, as short tours may be the easy ones."""
        results = [
            result
            for (robots, tour), result in sorted(self._done.items())
            if all((robots, earlier) in self._done for earlier in range(tour))
        ]
        teams = sum_up(results)
        if self._fixed is not None or all(team.tours < LEAST_TOURS for team in teams):
            return results
        judged = {team.robots for team in teams if self._is_judged(team)}
        return [one for one in results if one.robots in judged]

    def propose(self, tours_left: float = math.inf) -> tuple[int, int] | None:
        """The robots and the number of the tour that is needed most; None if no further tour is.

        Args:
            tours_left: about so many further tours fit into the time. No new team is begun towards the end, because it
                could become the answer with a wide interval.
        """
        if self._fixed is None:
            weights = self._weigh()
            if self._begun and tours_left < max(2 * LEAST_TOURS, self._begun.total() / 2):
                weights = {robots: weight for robots, weight in weights.items() if self._begun[robots]}
        else:
            weights = {robots: FIRST for robots, tours in self._fixed.items() if self._begun[robots] < tours}
        robots = min(weights, key=lambda robots: (self._begun[robots] + 0.5) / weights[robots], default=None)
        return None if robots is None else (robots, self._begun[robots])

    def begin(self, robots: int) -> None:
        """Note that the proposed tour of this team has begun."""
        self._begun[robots] += 1

    def add(self, result: TourResult) -> None:
        """Take the result of a tour."""
        self._done[result.robots, result.tour] = result

    def rule_out(self, robots: int) -> None:
        """Never propose this team again, which cannot start, nor any team beyond it."""
        if self._begun and robots < min(self._begun):
            self.sizes = range(robots + 1, self.sizes.stop)
        else:
            self.sizes = range(self.sizes.start, robots)

    def _is_judged(self, team: TeamContact) -> bool:
        return team.tours >= LEAST_TOURS or _falls_short(team, self._aim)

    def _weigh(self) -> dict[int, float]:
        """The sizes whose tours can still change or narrow the answer, with their weights."""
        if not self.sizes:
            return {}
        aim, results = self._aim, self.results
        teams = {team.robots: team for team in sum_up(results) if self._is_judged(team)}
        if not teams:
            first = min(max(self._guess, self.sizes[0]), self.sizes[-1])
            return {first: FIRST} | ({first - 1: BESIDE} if first - 1 in self.sizes else {})
        results = [one for one in results if one.robots in teams]
        named, best = recommend(results, aim), find_best([*teams.values()], aim)
        is_open = {robots: not _falls_short(team, aim) and team.low < aim for robots, team in teams.items()}
        is_wide = named.high - named.low > NARROW and named.tours < ENOUGH_TOURS and not named.stalled
        weights = {named.robots: FIRST} if is_open[named.robots] or is_wide else {}
        if named != best and (is_open[named.robots] or is_wide or best.tours < named.tours):
            weights[best.robots] = RIVAL
        if is_open.get(named.robots - 1, suffices(best, aim)):
            weights[named.robots - 1] = BESIDE if named.robots - 1 in teams else FIRST
        if suffices(best, aim):
            if is_open[named.robots] and is_open.get(named.robots + 1, True):
                weights.setdefault(named.robots + 1, BESIDE)
        else:
            largest = max(teams)
            if is_open[largest] or teams[largest].tours < min(named.tours, 2 * LEAST_TOURS):
                weights.setdefault(largest, BESIDE)
            if largest < self.sizes[-1] and not _has_levelled([*teams.values()], results):
                weights[min(largest + STRIDE, self.sizes[-1])] = FIRST
            elif named.robots - 1 not in teams and not named.stalled:  # fewer robots may do as well
                weights[named.robots - 1] = BESIDE
        return {robots: weight for robots, weight in weights.items() if robots in self.sizes}


def suffices(team: TeamContact, aim: float) -> bool:
    """Whether a team's tours reached the aim. Contact with a person who is held back for good does not count."""
    return team.contact >= aim and not team.stalled


def find_best(teams: Sequence[TeamContact], aim: float) -> TeamContact:
    """Of at least one team, the smallest first: the smallest that reaches the aim, or else that with most contact."""
    moving = [team for team in teams if not team.stalled] or teams[-1:]
    return max(moving, key=lambda team: min(team.contact, aim))


def is_worse(team: TeamContact, larger: TeamContact, results: Sequence[TourResult], aim: float) -> bool:
    """Whether some tours tell a team from a larger one, to the larger one's advantage.

    They do if the gain on the tours that both made is clear, if the two intervals lie apart, or if the team clearly
    misses an aim that the larger one has reached.
    """
    if team.stalled or larger.stalled:
        return team.stalled > 0
    gain = compare_sizes(results, larger.robots, team.robots)
    return (gain is not None and gain.low > 0.0) or team.high < larger.low or team.high < aim <= larger.contact


def recommend(results: Sequence[TourResult], aim: float) -> TeamContact:
    """The smallest team that at least one tour cannot tell from the best team (:func:`find_best`)."""
    teams = sum_up(results)
    best = find_best(teams, aim)
    return next(team for team in teams if team is best or not is_worse(team, best, results, aim))


def _has_levelled(teams: Sequence[TeamContact], results: Sequence[TourResult]) -> bool:
    """Whether the largest team has gained nothing over one that is a stride smaller."""
    largest = teams[-1]
    smaller = [team for team in teams if team.robots <= largest.robots - STRIDE and not team.stalled]
    if not smaller or largest.tours < LEAST_TOURS:
        return False
    gain = compare_sizes(results, largest.robots, smaller[-1].robots)
    return gain is not None and gain.gain < NO_GAIN


def _falls_short(team: TeamContact, aim: float) -> bool:
    return team.high < aim or team.stalled > 0
