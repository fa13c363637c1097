"""The interface of a cost term that a user adds to the default policy."""

from __future__ import annotations

from typing import Protocol

from numpy.typing import ArrayLike

from agents.policies.site import Site
from agents.policies.situation import Situation
from planning.arrays import Floats


class Term(Protocol):
    """Says how much a robot should avoid each position as its goal. The default policy adds this to its own costs.

    It is built as ``YourClass(site)``. Keep state only in :attr:`Situation.notes`, as for a policy.
    """

    def __init__(self, site: Site) -> None: ...

    def cost(self, positions: Floats, robot: str, situation: Situation) -> ArrayLike:
        """Return the cost (n,) of each candidate goal, in metres of driving. It is called for each robot in each plan.

        Only differences count, so a cost may be negative. Each cost has to lie within ±100,000 m.

        Args:
            positions: (n, 2) float, metres, map frame. The array is yours to change.
            robot: the name of the robot that would drive there.
            situation: the state of the team and the person.
        """
