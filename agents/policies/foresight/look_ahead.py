"""The cost term that takes spares along towards unexplored space.

The other terms see no corner beyond the frontier, so they would leave the spares behind a person who walks there.
"""

from __future__ import annotations

from typing import Final

import numpy as np

from agents.policies.foresight.cost_term import CostTerm
from agents.policies.foresight.moves import RobotMoves
from agents.policies.foresight.scene import MoveScene
from planning.arrays import Floats
from planning.world.corrected_floor import frontier_distances_m

MOMENTS: Final = 5
"""Number of the later moments that count, which is 8 s: about what a scanner looks ahead of a walker."""

NEAR_M: Final = 2.5
"""A forecast path that comes so near to the frontier may lead beyond it."""

FIRST_M: Final = 1.5
NEXT_M: Final = 1.5
"""How far the first spare may be from where the person will be, and how much farther each next one."""

METRE: Final = 0.6
"""Price of each further metre for the first spare; it falls with the rank. A move has to outweigh a change of goal."""


class LookAhead(CostTerm):
    """How far a spare is from where the person will be, if the person may be about to leave the explored floor."""

    name = "look_ahead"
    scope = "branch"

    def __init__(self, scene: MoveScene) -> None:
        super().__init__(scene)
        self._costs: dict[int, Floats] = {}
        if not len(scene.frontier):
            return
        ahead = scene.later.during(slice(MOMENTS))
        geodesics = scene.model.graph.geodesics
        exposure = ahead.chances @ (frontier_distances_m(scene.frontier, ahead.places).min(axis=1) < NEAR_M)
        focus = geodesics.nearest(ahead.during(slice(2)).middle)
        scouts = [scene.moves[row] for row in scene.rows if row not in scene.relays]
        scouts = scouts or [scene.moves[scene.relays[-1]]]
        away_m = [(robot.row, geodesics.lengths(focus, robot.goals)) for robot in scouts]
        for rank, (row, lengths_m) in enumerate(sorted(away_m, key=lambda one: float(one[1][0]))):
            beyond_m = np.maximum(lengths_m - FIRST_M - rank * NEXT_M, 0.0)
            self._costs[row] = exposure * METRE / (1.0 + 0.25 * rank) * (beyond_m - beyond_m.min())

    def cost(self, robot: RobotMoves) -> Floats | None:
        """None for relays, and where nothing is unexplored."""
        return self._costs.get(robot.row)
