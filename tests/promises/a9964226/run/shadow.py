"""A policy with two options."""

import numpy as np

from agents.policies import Posts


class Shadow:
    """The robots line up between the base station and the person, the last one ``behind_m`` from the person."""

    def __init__(self, site, behind_m=2.0, moves=True):
        self.site = site
        self.behind_m = behind_m
        self.moves = moves

    def plan(self, situation):
        if not self.moves:
            return Posts({})

        back = np.subtract(self.site.base, situation.agent)
        last = situation.agent + back * min(1.0, self.behind_m / np.hypot(*back))
        goals = np.linspace(self.site.base, last, len(situation.robots) + 1)[1:]
        names = sorted(situation.robots, reverse=True)
        spares = {name: self.site.inside(tuple(goal)) for name, goal in zip(names, goals.tolist(), strict=True)}
        return Posts({}, spares)
