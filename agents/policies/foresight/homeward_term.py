"""The cost term that draws a robot to its charging position."""

from __future__ import annotations

from typing import Final

import numpy as np

from agents.policies.foresight.cost_term import CostTerm
from agents.policies.foresight.moves import RobotMoves
from agents.policies.foresight.scene import MoveScene
from planning.arrays import Floats
from planning.trees.relays import count_links

METRE: Final = 1.0
"""Cost of each metre that is left. A whole move outweighs turns and crowding, and not a second of broken chain."""

AT_HOME_M: Final = 0.6
"""Nearer goals cost nothing: goals lie on a lattice."""

NEEDED: Final = 0.2
"""A robot stays while it adds so much to the chance that a person is in contact."""


class WayHome(CostTerm):
    """How far a robot that is to charge is from its charging position after the move.

    A robot whose time has run out is not planned here: the leader sends it home, whatever becomes of the chain.
    """

    name = "way_home"

    def cost(self, robot: RobotMoves) -> Floats | None:
        """None until it is relieved: it would stretch its links until the chain nearly breaks."""
        home = self.scene.homeward.get(robot.row)
        if home is None or any(robot.row in one.team.relays for one in self.scene.crew):
            return None
        geodesics = self.scene.model.graph.geodesics
        left_m = np.maximum(geodesics.lengths(geodesics.nearest(home), robot.goals), AT_HOME_M)
        if left_m[0] > AT_HOME_M and any(_is_needed(one, robot) for one in self.scene.crew):
            return None
        return np.asarray(METRE * (left_m - left_m.min()))


def _is_needed(scene: MoveScene, robot: RobotMoves) -> bool:
    """Whether the person's contact still depends on the robot. The tree names its relief before that has arrived."""
    positions = np.vstack([scene.model.base, scene.team.positions])
    network = scene.network
    linked = network.links.linked(positions, positions)
    reaches = network.target_links.linked(scene.person.places[:, 0], positions)
    chances = []
    for usable in (np.ones(len(positions), dtype=np.bool_), np.arange(len(positions)) != 1 + robot.row):
        joined = count_links(linked & usable & usable[:, None], np.arange(len(positions)) == 0) >= 0
        chances.append(scene.person.chances @ reaches[:, joined].any(axis=1))
    return bool(chances[0] > chances[1] + NEEDED)
