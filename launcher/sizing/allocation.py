"""Which team is the answer, and which team makes the next tour. No clock and no process is known here.

The answer is the smallest team that reaches the aim. Tours go to that team and its two neighbours, to the one with the
fewest first, until their intervals lie on one side of the aim. While no team reaches the aim, larger teams are tried,
until one brings no gain.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping, Sequence
from typing import Final

from launcher.sizing.answer import TeamContact, TourResult
from launcher.sizing.contact import compare_teams, sum_up

LEAST_TOURS: Final = 2
"""A single tour moves the search on only if it is clearly below the aim."""

STRIDE: Final = 2
"""Robots that are added while no team reaches the aim. The gain of a single one is lost in the scatter of few tours."""

NO_GAIN: Final = 0.01
"""A difference in contact for which nobody would buy robots."""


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
        """The tours that count, in order. A tour waits for the earlier ones, as quick tours may be the easy ones."""
        return [
            result
            for (robots, tour), result in sorted(self._done.items())
            if all((robots, earlier) in self._done for earlier in range(tour))
        ]

    def propose(self) -> tuple[int, int] | None:
        """The robots and the number of the tour that is needed most; None if no further tour is."""
        if self._fixed is None:
            wanted = self._undecided()
        else:
            wanted = [robots for robots, tours in self._fixed.items() if self._begun[robots] < tours]
        robots = min(wanted, key=lambda robots: self._begun[robots], default=None)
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

    def _undecided(self) -> list[int]:
        """The sizes whose tours can still change the answer, the most important first."""
        aim, teams = self._aim, {team.robots: team for team in sum_up(self.results)}
        judged = [team for team in teams.values() if team.tours >= LEAST_TOURS or _falls_short(team, aim)]
        if not self.sizes:
            return []
        if not judged:
            first = min(max(self._guess, self.sizes[0]), self.sizes[-1])
            wanted = [first, first + 1 if first + 1 in self.sizes else first - 1]
        elif suffices(best := _choose(judged, aim), aim):
            wanted = [best.robots, best.robots - 1, *[best.robots + 1] * (best.low < aim)]
        else:
            wanted = [best.robots, judged[-1].robots]
            if not self._has_levelled(judged):
                wanted.insert(0, min(judged[-1].robots + STRIDE, self.sizes[-1]))
        decided = {team.robots for team in judged if _falls_short(team, aim) or team.low >= aim}
        return [robots for robots in wanted if robots in self.sizes and robots not in decided]

    def _has_levelled(self, teams: Sequence[TeamContact]) -> bool:
        """Whether the largest team has gained nothing over one that is a stride smaller."""
        largest, results = teams[-1], self.results
        smaller = [team for team in teams if team.robots <= largest.robots - STRIDE and not team.stalled]
        if not smaller or largest.tours < LEAST_TOURS:
            return False
        gain = compare_teams(*([one for one in results if one.robots == it.robots] for it in (largest, smaller[-1])))
        return gain is not None and gain.gain < NO_GAIN


def suffices(team: TeamContact, aim: float) -> bool:
    """Whether a team's tours reached the aim. Contact with a person who is held back for good does not count."""
    return team.contact >= aim and not team.stalled


def recommend(teams: Sequence[TeamContact], aim: float) -> TeamContact:
    """The smallest team that reaches the aim; if none does, the smallest that is as good as the best.

    Args:
        teams: at least one, the smallest first. One lucky tour does not count against teams that made several.
        aim: the share of the time in contact that is asked for.
    """
    tried = [team for team in teams if team.tours >= LEAST_TOURS]
    return _choose(tried if any(not _falls_short(team, aim) for team in tried) else teams, aim)


def _choose(teams: Sequence[TeamContact], aim: float) -> TeamContact:
    moving = [team for team in teams if not team.stalled] or teams[-1:]
    best = max(team.contact for team in moving)
    return next(team for team in moving if team.contact >= (aim if best >= aim else best - NO_GAIN))


def _falls_short(team: TeamContact, aim: float) -> bool:
    return team.high < aim or team.stalled > 0
