"""The cost term that makes spare robots follow a person who walks towards unexplored space.

The *frontier* is the border of the explored floor. The map has no walls beyond the frontier, so the other cost terms
expect no loss of contact there. With those terms alone, the spares would stay back while the person walks on.
"""

from __future__ import annotations

from typing import Final

import numpy as np

from agents.leader.foresight.cost_term import CostTerm
from agents.leader.foresight.moves import RobotMoves
from agents.leader.foresight.scene import MoveScene
from planning.arrays import Floats
from planning.world.corrected_floor import frontier_distances_m

MOMENTS: Final = 5
"""Number of forecast moments after the move that count. They span 8 s: about as far as a scanner sees ahead."""

NEAR_M: Final = 2.5
"""A forecast path that comes within this distance of the frontier may lead beyond it."""

FIRST_SPARE_M: Final = 1.5
"""Distance from the person's future position that costs the nearest spare nothing."""
NEXT_SPARE_M: Final = 1.5
"""Additional distance that each further spare may keep without cost."""

COST_PER_M: Final = 0.6
"""Cost of each further metre for the nearest spare. The gain of a move then outweighs the cost of changing the goal."""


class LookAhead(CostTerm):
    """The cost of a spare's distance from a person who may be about to leave the explored floor.

        beyond_m = max(path length from the goal to focus - FIRST_SPARE_M - rank · NEXT_SPARE_M, 0)
        cost = exposure · COST_PER_M / (1 + rank / 4) · (beyond_m - least beyond_m of all moves)

    ``focus`` is the person's forecast position shortly after the move. ``exposure`` is the chance that the person comes
    near to the frontier. The nearest spare has ``rank`` 0. If there is no spare, the last relay takes its role.
    """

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
            beyond_m = np.maximum(lengths_m - FIRST_SPARE_M - rank * NEXT_SPARE_M, 0.0)
            self._costs[row] = exposure * COST_PER_M / (1.0 + 0.25 * rank) * (beyond_m - beyond_m.min())

    def cost(self, robot: RobotMoves) -> Floats | None:
        """The cost (c,) of each move; None for the other robots, and if nothing is unexplored."""
        return self._costs.get(robot.row)
