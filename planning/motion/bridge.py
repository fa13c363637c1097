"""Intermediate deployments: the team contracts, and deploys anew from there.

If no direct motion between two deployments is found, a motion often exists through a *bridge*: a deployment that can be
reached from both. The team contracts towards one position as far as possible, both from its start and from its goal.
Moves are reversible, so the second contraction, reversed, leads to the goal. The more the team contracts on both sides,
the easier it is to join the two contractions, but the longer the paths become. So a third of the contraction is tried
first, then two thirds, then all of it.
"""

from __future__ import annotations

from typing import Final

import numpy as np

from planning.arrays import Ints
from planning.motion.stepwise import Steps
from planning.motion.team_task import Level

SHARES: Final = (1 / 3, 2 / 3, 1.0)
"""Shares of the contraction, tried one after the other."""


def cross_bridge(steps: Steps, level: Level, effort: int) -> Ints | None:
    """Find deployments (n, m) int from the start to the goals; None if none are found.

    Args:
        steps: the team on its roadmap.
        level: the members that must be joined. They must be joined at the start and at the goals.
        effort: greatest number of deployments to expand, in total.
    """
    each = max(1, effort // (2 + len(SHARES)))
    hub = np.full(len(steps.starts), steps.hub())
    there = steps.search(steps.starts, hub, level, each).places
    back = steps.search(steps.goals, hub, level, each).places
    for share in SHARES:
        i, j = round(share * (len(there) - 1)), round(share * (len(back) - 1))
        between = steps.search(there[i], back[j], level, each)
        if between.complete:
            return np.concatenate([there[:i], between.places, back[:j][::-1]])
    return None
