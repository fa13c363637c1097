"""The cost term that attracts a robot to its charging position."""

from __future__ import annotations

from typing import Final

import numpy as np

from agents.leader.foresight.cost_term import CostTerm
from agents.leader.foresight.moves import RobotMoves
from agents.leader.foresight.scene import MoveScene
from planning.arrays import Floats
from planning.trees.relays import count_links

COST_PER_M: Final = 1.0
"""Cost of each metre that remains. The gain of a whole move then outweighs the costs of turns and crowding. It does not
outweigh a second with a broken chain."""

AT_HOME_M: Final = 0.6
"""All goals within this distance of the charging position cost the same, because goals lie on a lattice."""

NEEDED_CHANCE: Final = 0.2
"""A robot does not leave to charge if that would lower a person's chance of contact by more than this amount."""


class WayHome(CostTerm):
    """For a robot that has to charge: the cost of the distance that remains after the move.

        cost = COST_PER_M · (left_m - least left_m of all moves)

    ``left_m`` is the path length from the goal of the move to the charging position, and at least ``AT_HOME_M``. A
    robot whose time has run out is not planned here: the leader sends it home even if the chain breaks.
    """

    name = "way_home"

    def cost(self, robot: RobotMoves) -> Floats | None:
        """The cost (c,) of each move; None until another robot has replaced this robot.

        A robot that left earlier would stretch the chain too far.
        """
        home = self.scene.homeward.get(robot.row)
        if home is None or any(robot.row in one.team.relays for one in self.scene.crew):
            return None

        geodesics = self.scene.model.graph.geodesics
        left_m = np.maximum(geodesics.lengths(geodesics.nearest(home), robot.goals), AT_HOME_M)
        if left_m[0] > AT_HOME_M and any(_is_needed(one, robot) for one in self.scene.crew):
            return None
        return np.asarray(COST_PER_M * (left_m - left_m.min()))


def _is_needed(scene: MoveScene, robot: RobotMoves) -> bool:
    """Whether the person's contact still depends on the robot.

    The planned tree cannot tell this, because it lists the replacing robot before that robot has arrived.
    """
    positions = np.vstack([scene.model.base, scene.team.positions])
    network = scene.network
    linked = network.links.linked(positions, positions)
    reaches = network.target_links.linked(scene.person.places[:, 0], positions)

    # The chance of contact with the robot, and without it.
    chances = []
    for usable in (np.ones(len(positions), dtype=np.bool_), np.arange(len(positions)) != 1 + robot.row):
        joined = count_links(linked & usable & usable[:, None], np.arange(len(positions)) == 0) >= 0
        chances.append(scene.person.chances @ reaches[:, joined].any(axis=1))
    return bool(chances[0] > chances[1] + NEEDED_CHANCE)
