"""Decides which team is the answer, and which team makes the next tour. This module uses no clock and no process.

The answer is the smallest team whose tours reach the aim. It is *bracketed* once the next smaller team has clearly
fallen short, or geometry has ruled that team out. So the search first bisects the sizes between a team that has fallen
short and a team that has reached the aim. When two neighbouring sizes remain, these get further tours until their
results differ clearly.

While no team reaches the aim, larger teams are tried, until a larger team brings no gain. The answer is then the
smallest team that does about as well as the team with the most contact.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping, Sequence
from typing import Final

from launcher.simulate.sizing.answer import TeamContact, TourResult
from launcher.simulate.sizing.contact import compare_sizes, sum_up

LEAST_TOURS: Final = 2
"""Least number of tours by which a team is judged. A single tour counts only if it is clearly below the aim, or if no
larger team with more tours has reached the aim."""

ENOUGH_TOURS: Final = 100
"""Greatest number of tours of one team."""

NARROW: Final = 0.03
"""If no team reaches the aim, a team needs no further tours once its interval is this narrow."""

STRIDE: Final = 2
"""Number of robots that are added at a time while no team comes near the aim."""

NEAR: Final = 0.1
"""If a team misses the aim by at most this share, one more robot may be enough."""

NO_GAIN: Final = 0.01
"""A gain in contact that is too small to be worth another robot."""

# Teams get tours in the ratio of the next three weights.
FIRST: Final = 4.0
"""Weight of a team that decides the answer."""

RIVAL: Final = 2.0
"""Weight of the team with the most contact, if no team reaches the aim."""

BESIDE: Final = 1.0
"""Weight of a neighbouring team that is probably not the answer."""


class TourAllocation:
    """Hands out tours, and gathers their results.

    Args:
        guess: the number of robots to begin with.
        sizes: the numbers that may be tried. Geometry has ruled out all smaller teams.
        aim: the share of the time in contact that is asked for.
        fixed: robots → tours, if exactly these are to be simulated.
    """

    def __init__(self, guess: int, sizes: range, aim: float, fixed: Mapping[int, int] | None = None) -> None:
        self._guess = guess
        self.sizes = sizes
        self._aim = aim
        self._fixed = fixed
        self._least = sizes.start
        self._begun: Counter[int] = Counter()
        self._done: dict[tuple[int, int], TourResult] = {}

    @property
    def results(self) -> list[TourResult]:
        """The tours that count for the answer, in order."""
        results = self._in_order()
        judged = [team for team in sum_up(results) if self._is_judged(team)]
        enough = next((team.robots for team in judged if suffices(team, self._aim)), None)
        if self._fixed is not None or enough is None:
            return results
        return [one for one in results if one.robots > enough or any(team.robots == one.robots for team in judged)]

    @property
    def is_bracketed(self) -> bool:
        """Whether the search has seen the answer reach the aim, and knows that one robot fewer does not."""
        if self._fixed is not None or not (results := self.results):
            return False
        named = recommend(results, self._aim)
        teams = {team.robots: team for team in sum_up(results)}
        if not suffices(named, self._aim) or named.tours < LEAST_TOURS:
            return False
        smaller = teams.get(named.robots - 1)
        return named.robots == self._least if smaller is None else _falls_short(smaller, self._aim)

    def propose(self) -> tuple[int, int] | None:
        """Return the team size and the number of the tour that is needed most; None if no further tour is needed."""
        if self._fixed is None:
            wanted = self._weigh().items()
            weights = {n: weight for n, weight in wanted if n in self.sizes and self._begun[n] < ENOUGH_TOURS}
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
        """Exclude a team that cannot start from further proposals.

        If the team is smaller than all teams that have begun, also exclude all smaller sizes. Otherwise, exclude all
        larger sizes.
        """
        if self._begun and robots < min(self._begun):
            self.sizes = range(robots + 1, self.sizes.stop)
        else:
            self.sizes = range(self.sizes.start, robots)

    def _is_judged(self, team: TeamContact) -> bool:
        return team.tours >= LEAST_TOURS or _falls_short(team, self._aim)

    def _in_order(self) -> list[TourResult]:
        """List each team's tours up to its first unfinished tour.

        Later tours are left out, because the tours that finish early may be the easy ones.
        """
        return [
            result
            for (robots, tour), result in sorted(self._done.items())
            if all((robots, earlier) in self._done for earlier in range(tour))
        ]

    def _weigh(self) -> dict[int, float]:
        """The sizes whose tours can still change the answer, with their weights."""
        if not self.sizes:
            return {}
        if not (results := self._in_order()):
            first = min(max(self._guess, self.sizes[0] + 1), self.sizes[-1])
            return {first: FIRST, first - 1: FIRST}
        best = find_best(sum_up(results), self._aim)
        return self._narrow_down(best, results) if suffices(best, self._aim) else self._go_up(best, results)

    def _narrow_down(self, best: TeamContact, results: Sequence[TourResult]) -> dict[int, float]:
        """The weights once a team has reached the aim."""
        aim = self._aim
        teams = {team.robots: team for team in sum_up(results)}
        robots = best.robots
        short = max((smaller for smaller in teams if smaller < robots), default=self.sizes.start - 1)

        if short < robots - 1:
            between = next((n for n in range(robots - 1, short, -1) if self._begun[n]), (short + robots) // 2)
            return {between: FIRST} | ({robots: RIVAL} if best.tours < LEAST_TOURS else {})

        weights = {robots: FIRST} if best.tours < LEAST_TOURS or best.low < aim else {}
        if short in teams and not _falls_short(teams[short], aim):
            weights |= {short: FIRST} | ({robots: FIRST} if best.tours < teams[short].tours else {})
        if self._begun[robots + 1] < LEAST_TOURS:  # a buyer wants to see the teams on both sides
            weights[robots + 1] = BESIDE
        return weights

    def _go_up(self, best: TeamContact, results: Sequence[TourResult]) -> dict[int, float]:
        """The weights while no team has reached the aim."""
        aim = self._aim
        teams = {team.robots: team for team in sum_up(results)}
        named = recommend(results, aim)
        largest = teams[max(teams)]

        is_open = {robots: not _falls_short(team, aim) for robots, team in teams.items()}
        is_wide = named.high - named.low > NARROW and not named.stalled
        weights = {named.robots: FIRST} if is_open[named.robots] or is_wide else {}
        if named != best and (is_open[named.robots] or is_wide or best.tours < named.tours):
            weights[best.robots] = RIVAL
        if is_open.get(named.robots - 1):
            weights[named.robots - 1] = BESIDE
        if is_open[largest.robots] or largest.tours < min(named.tours, 2 * LEAST_TOURS):
            weights.setdefault(largest.robots, BESIDE)

        if not self._is_judged(largest):  # the first tour is the hardest, so one tour does not justify a larger team
            weights[largest.robots] = FIRST
        elif largest.robots < self.sizes[-1] and not _has_levelled([*teams.values()], results):
            stride = 1 if largest.contact > aim - NEAR and not largest.stalled else STRIDE
            weights[min(largest.robots + stride, self.sizes[-1])] = FIRST
        elif named.robots - 1 not in teams and not (named.stalled or is_open[named.robots]):  # fewer may do as well
            weights[named.robots - 1] = BESIDE
        return weights


def suffices(team: TeamContact, aim: float) -> bool:
    """Whether a team's tours reached the aim.

    Contact does not count if the advice holds the person back permanently.
    """
    return team.contact >= aim and not team.stalled


def find_best(teams: Sequence[TeamContact], aim: float) -> TeamContact:
    """Return the smallest team that reaches the aim, or else the one with the most contact.

    ``teams`` must have at least one team, and begin with the smallest.
    """
    moving = [team for team in teams if not team.stalled] or teams[-1:]
    return max(moving, key=lambda team: min(team.contact, aim))


def is_worse(team: TeamContact, larger: TeamContact, results: Sequence[TourResult], aim: float) -> bool:
    """Whether the tours show that a team is worse than a larger one.

    Each of three findings is enough. The larger team gains clearly on the tours that both teams made. Or the two
    intervals do not overlap. Or the team clearly misses an aim that the larger team has reached.
    """
    if team.stalled or larger.stalled:
        return team.stalled > 0
    gain = compare_sizes(results, larger.robots, team.robots)
    return (gain is not None and gain.low > 0.0) or team.high < larger.low or team.high < aim <= larger.contact


def recommend(results: Sequence[TourResult], aim: float) -> TeamContact:
    """The smallest team that reaches the aim, or else the smallest that does about as well as the best one."""
    teams = sum_up(results)
    if suffices(best := find_best(teams, aim), aim):
        return best
    return next(team for team in teams if team is best or _does_as_well(team, best, results, aim))


def _does_as_well(team: TeamContact, best: TeamContact, results: Sequence[TourResult], aim: float) -> bool:
    """Whether a team is about as good as the best team.

    The best team's extra robots must have gained little. It is not enough that the gain is insignificant, because with
    few tours no gain is significant.
    """
    gain = compare_sizes(results, best.robots, team.robots)
    is_near = gain is not None and gain.gain < NO_GAIN * (best.robots - team.robots)
    return is_near and team.tours >= min(LEAST_TOURS, best.tours) and not is_worse(team, best, results, aim)


def _has_levelled(teams: Sequence[TeamContact], results: Sequence[TourResult]) -> bool:
    """Whether the largest team has gained nothing over a team with :data:`STRIDE` fewer robots."""
    largest = teams[-1]
    smaller = [team for team in teams if team.robots <= largest.robots - STRIDE and not team.stalled]
    if not smaller or largest.tours < LEAST_TOURS:
        return False
    gain = compare_sizes(results, largest.robots, smaller[-1].robots)
    return gain is not None and gain.gain < NO_GAIN


def _falls_short(team: TeamContact, aim: float) -> bool:
    return team.high < aim or team.stalled > 0
