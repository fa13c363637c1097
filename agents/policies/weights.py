"""The options of the default policy: the weight of each cost term, and the terms that a user adds.

Short moves and posts both multiply their costs by these weights.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Final

import numpy as np

from agents.core.plug_ins import list_terms
from agents.policies.checked_term import CheckedTerm
from agents.policies.loading import load_term, policy_of
from agents.policies.site import Site
from agents.policies.situation import Situation
from planning.arrays import Floats

FORBIDDEN: Final = 1e6
"""A cost of this size or more is a *prohibition*: the robot must not take that goal if it has any other."""


class Weights:
    """Weighs the costs of one team.

    Args:
        site: what the user's terms are built from.
        options: the name of a built-in term, or ``module:Class`` of a user's term → its weight, 0 or more.

    Raises:
        UnfitPlugIn: a user's term cannot be loaded.
    """

    def __init__(self, site: Site, options: Mapping[str, float]) -> None:
        folder = policy_of(site.roadmap.briefing.planning).folder
        self._weights = dict(options)
        self._terms = {name: CheckedTerm(load_term(name, folder), site) for name in list_terms(options)}
        self._heaviest = max([1.0, *options.values()])

    def __bool__(self) -> bool:
        """Whether any weight or term is given."""
        return bool(self._weights)

    def __getitem__(self, term: str) -> float:
        """The weight of a term; 1 if none is given."""
        return self._weights.get(term, 1.0)

    def weigh(self, term: str, costs: Floats) -> Floats:
        """The costs (n,) of a term, multiplied by its weight.

        A prohibition is multiplied by the greatest of all weights instead, so it outweighs every other cost as before.
        """
        if not self._weights:
            return costs
        return np.asarray(costs * np.where(costs >= FORBIDDEN, self._heaviest, self[term]))

    def price_users_terms(
        self, goals: Floats, robot: str, situation: Situation, cost_per_m: float
    ) -> dict[str, Floats]:
        """Name of each of the user's terms → its weighted cost (n,). A term with the weight 0 is not called.

        Args:
            goals: (n, 2), the robot's candidate goals; metres, map frame.
            robot: the robot's name.
            situation: what the terms are told.
            cost_per_m: the planner's unweighted cost of a metre of driving.

        Raises:
            FailedPolicy: a term has failed.
        """
        return {
            name: self[name] * cost_per_m * (term.cost(goals, robot, situation) if self[name] else np.zeros(len(goals)))
            for name, term in self._terms.items()
        }
