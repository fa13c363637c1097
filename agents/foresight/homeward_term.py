"""The cost term that draws a robot to its charging position."""

from __future__ import annotations

from typing import Final

import numpy as np

from agents.foresight.cost_term import CostTerm
from agents.foresight.moves import RobotMoves
from planning.arrays import Floats

METRE: Final = 1.0
"""Cost of each metre that is left. A whole move outweighs turns and crowding, and not a second of broken chain."""

THERE_M: Final = 0.6
"""Nearer goals cost nothing: goals lie on a lattice."""


class WayHome(CostTerm):
    """How far a robot that is to charge is from its charging position after the move.

    A robot whose time has run out is not planned here: the leader sends it home, whatever becomes of the chain.
    """

    name = "way_home"

    def cost(self, robot: RobotMoves) -> Floats | None:
        """None while it is a relay: it would stretch its links until the chain nearly breaks."""
        home = self.scene.homeward.get(robot.row)
        if home is None or any(robot.row in one.team.relays for one in self.scene.crew):
            return None
        geodesics = self.scene.model.graph.geodesics
        left_m = np.maximum(geodesics.lengths(geodesics.nearest(home), robot.goals), THERE_M)
        return np.asarray(METRE * (left_m - left_m.min()))
