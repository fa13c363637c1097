"""Repeats figures 72 to 75 of the thesis, and compares the thesis' shares with Sightline's, by the same measure.

In the thesis, the person explores and announces their goals, and is as fast as the robots. The measure is the time in
which any member of the team sees the person, whether or not a chain joins them to the base station (§4.4.2).
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from itertools import product
from typing import Final

from launcher.review.pages.map_sheet import MapSheet
from launcher.simulate.evaluation.method_options import ALONE
from launcher.simulate.evaluation.outcomes import Outcome
from launcher.simulate.evaluation.summary import distinct, mean_of
from planning.environment import Environment

PRINTED: Final = {"l457mod": (72, 0.68), "room3": (73, 0.81), "maze": (74, 0.79), "cityblocks": (75, 0.87)}
"""Map → number of the figure, and share of the time in which the agent was visible."""

WALK: Final = "wander+announces@1"
"""The person's behaviour in the thesis."""

POLICY: Final = "thesis"
"""The policy that implements the thesis' method, provided that it steers alone. In the thesis, robots do nothing but
drive to each deployment."""


def is_of_thesis(name: str, walk: str) -> bool:
    """Whether missions with this map and behaviour are like those of the figures."""
    return name in PRINTED and walk in (WALK, WALK.removesuffix("@1"))


class ThesisSection:
    """The missions that are like those of the thesis; there may be none."""

    def __init__(self, outcomes: Sequence[Outcome], environments: Mapping[str, Environment]) -> None:
        self.outcomes = [one for one in outcomes if is_of_thesis(one.map, one.behaviour)]
        self.policies = distinct(self.outcomes, "method")
        self.columns = [*product(self.policies, distinct(self.outcomes, "team"))]
        self._environments = environments

    def rows(self) -> Iterator[tuple[str, int, list[str]]]:
        """Yield each map with the number of its figure, and the printed share before those of the columns."""
        for name, (number, printed) in PRINTED.items():
            if here := [one for one in self.outcomes if one.map == name]:
                shares = ([one.visible for one in here if (one.method, one.team) == column] for column in self.columns)
                cells = [f"{100.0 * mean_of(own).value:.0f}" if own else "–" for own in shares]
                yield name, number, [f"{100.0 * printed:.0f}", *cells]

    def figures(self) -> Iterator[tuple[int, int, Outcome, MapSheet]]:
        """Yield each figure's number, its count of missions, the one with most changes of links, and its sheet."""
        shown = next(policy for policy in (POLICY + ALONE, POLICY, *self.policies) if policy in self.policies)
        for name, (number, _) in PRINTED.items():
            missions = [one for one in self.outcomes if (one.map, one.method) == (name, shown)]
            if missions and name in self._environments:
                best = max(missions, key=lambda one: len(one.shifts))
                west, south, east, north = self._environments[name].bounds
                yield number, len(missions), best, MapSheet(self._environments[name], [(west, south), (east, north)])
