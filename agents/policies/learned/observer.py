"""Turns a situation into the observations of a trained function, and that function's actions into goals."""

from __future__ import annotations

from typing import Final

import numpy as np
from numpy.typing import ArrayLike

from agents.policies.site import Site
from agents.policies.situation import Situation
from planning.arrays import Float32s, Floats
from planning.environment.certain_sight import pulled_inside
from planning.training.surroundings import FEATURES, observe_surroundings

ACTION_M: Final = 3.0
"""An action of 1 along an axis is a goal this far away."""


class Observer:
    """Observes the k robots of one mission. It reads only the site and the situation.

    Args:
        site: of a mission on one floor. Raises ValueError for a building with storeys.

    Attributes:
        robots: the name of the robot in each row of the observations and actions.
    """

    def __init__(self, site: Site) -> None:
        if site.environment.building is not None:
            raise ValueError("a learned policy observes one floor, and the map has storeys; choose another policy")
        self.robots = tuple(site.roadmap.team.robots)
        self._base = site.base
        self._links = site.roadmap.links
        self._geodesics = site.geodesics
        self._radius_m = site.placements.radius_m

    def observe(self, situation: Situation) -> Float32s:
        """The observations (k, 91). A robot that takes no part in the plan has a row of zeros."""
        rows = [row for row, name in enumerate(self.robots) if name in situation.robots]
        names = [self.robots[row] for row in rows]
        members = np.array([self._base, *(situation.robots[name] for name in names), situation.agent])
        is_heard = np.array([name not in situation.unheard for name in names], dtype=np.bool_)

        links = situation.links or self._links
        found = observe_surroundings(links, self._geodesics, self._radius_m, members, is_heard, situation.range_age_s)
        if len(rows) == len(self.robots):
            return found

        observations = np.zeros((len(self.robots), FEATURES), dtype=np.float32)
        observations[rows] = found
        return observations

    def find_goals(self, situation: Situation, actions: ArrayLike) -> Floats:
        """The goals (k, 2), metres, map frame, of actions (k, 2). A goal in a wall moves to the nearest free position.

        Raises:
            ValueError: the actions have another shape, or are not finite.
        """
        offsets = np.asarray(actions, dtype=np.float64)
        if offsets.shape != (len(self.robots), 2) or not np.isfinite(offsets).all():
            what = "are not finite" if offsets.shape == (len(self.robots), 2) else f"have the shape {offsets.shape}"
            raise ValueError(f"the actions {what}; give two numbers from -1 to 1 for each of {len(self.robots)} robots")

        positions = [situation.robots.get(name, self._base) for name in self.robots]
        return pulled_inside(self._geodesics.environment, positions + ACTION_M * offsets.clip(-1.0, 1.0))
