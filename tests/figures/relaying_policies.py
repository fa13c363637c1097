"""Policies of middling quality, on which the fast world is judged. It was fitted to none of them."""

from __future__ import annotations

import numpy as np
from scipy.optimize import linear_sum_assignment

from agents.policies import Posts, Site, Situation
from planning.paths.polyline import length, walk


class ChainOnly:
    """The cheapest chain. The other robots stay where they are."""

    def __init__(self, site: Site) -> None:
        self.site = site

    def plan(self, situation: Situation) -> Posts:
        relays = self.site.chain(situation, situation.agent)
        return Posts(situation.relays if relays is None else relays)


class EvenRow:
    """The robots stand at even distances along the shortest path from the base station to the person."""

    def __init__(self, site: Site) -> None:
        self.site = site

    def plan(self, situation: Situation) -> Posts:
        site = self.site
        names = list(situation.robots)
        path = site.geodesics.path(site.inside(site.base), site.inside(situation.agent))
        along_m = np.linspace(0.0, max(length(path) - 1.5, 0.0), len(names) + 1)[1:]
        goals = [site.inside(point) for point in walk(path, along_m)]

        drives_m = [site.geodesics.lengths(site.inside(situation.robots[name]), goals) for name in names]
        rows, columns = linear_sum_assignment(np.square(drives_m))
        return Posts({}, {names[row]: goals[column] for row, column in zip(rows, columns, strict=True)})
