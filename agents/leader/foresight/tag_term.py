"""The cost term that keeps robots from parking beside a person who stands and wears a tag."""

from __future__ import annotations

from typing import Final

import numpy as np
from scipy.spatial.distance import cdist

from agents.leader.covering.costs import BESIDE_PERSON_M
from agents.leader.foresight.cost_term import CostTerm
from agents.leader.foresight.moves import RobotMoves
from planning.arrays import Floats

COST_PER_M: Final = 2.0
"""Cost of each metre that a robot would be too near. It outweighs the gain of shorter ranges, but not a broken link."""


class BesideTag(CostTerm):
    """The cost of a goal so near to a standing person with a tag that the robot could hardly leave again.

    A tag's ranges read long, so the guard of a near robot finds the person on all sides, and hardly lets the robot turn
    round. That robot then comes too late to close a gap.

        depth_m = mean of max(BESIDE_PERSON_M - distance, 0), over the positions where the person may stand
        cost = COST_PER_M · max(depth_m at the goal - depth_m now, 0)

    A chain of sight has to enter small rooms, and after a mayday the robots close in. The term applies to neither.
    """

    name = "beside_tag"
    scope = "branch"

    def cost(self, robot: RobotMoves) -> Floats | None:
        """The cost (c,) of each move; None if the term does not apply."""
        scene = self.scene
        standing = scene.target.standing
        if standing is None or scene.ranging.tag is None or scene.target.has_called or not scene.network.links.radio:
            return None

        depths_m = np.maximum(BESIDE_PERSON_M - cdist(robot.goals, standing), 0.0).mean(axis=1)
        return np.asarray(COST_PER_M * np.maximum(depths_m - depths_m[0], 0.0))
