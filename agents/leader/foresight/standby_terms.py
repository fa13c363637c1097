"""Cost terms that keep the team ready for the failure of a relay.

The constants in lower case in the equations are fields of ``FORESIGHT_COSTS``.
"""

from __future__ import annotations

from typing import Final

import numpy as np

from agents.leader.foresight.constants import FORESIGHT_COSTS
from agents.leader.foresight.cost_term import CostTerm
from agents.leader.foresight.moves import RobotMoves
from agents.leader.foresight.scene import MoveScene
from agents.policies.weights import FORBIDDEN
from planning.arrays import Bools, Floats
from planning.segments import find_clear
from planning.world.doorways import find_doors

BESIDE_M: Final = 1.5
"""A spare within this distance of a relay can replace it at once."""

PASSING_SHARE: Final = 0.7
"""A robot gets its next goal before it has driven this share of a full move. So it does not stop at a farther goal."""


class Standby(CostTerm):
    """The cost of the time that spares would need to close the gap if a current relay failed after the move.

        gap_s = min(driving time of the nearest spare to a stop that closes the gap, longest_gap_s)
        cost = standby · (greatest gap_s + mean gap_s), over the relays that the chain depends on

    The mean makes a second spare wait near the gaps that the first spare does not serve.
    """

    name = "standby"
    scope = "branch"

    def __init__(self, scene: MoveScene) -> None:
        super().__init__(scene)
        away_m = np.hypot(*(scene.team.positions - scene.soon.middle).T)
        needs_escort = scene.target.has_route or not scene.target.is_foretold
        escort = min(scene.rows, key=away_m.item, default=None) if needs_escort else None
        spares = [scene.moves[row] for row in scene.rows if row not in (escort, *scene.team.relays, *scene.homeward)]

        bridges = _find_bridges(scene) if spares else []
        self._needs_s = {
            spare.row: np.sqrt(np.column_stack([spare.efforts_s2[:, stops].min(axis=1) for stops in bridges]))
            for spare in spares
            if bridges
        }
        """Row of a spare → the time (c, g) that it needs to each of g gaps after each of its moves."""

    def cost(self, robot: RobotMoves) -> Floats | None:
        """The cost (c,) of each move, with the other spares at their goals; None for relays and the escort."""
        if robot.row not in self._needs_s:
            return None

        others_s = [one[self.scene.moves[row].chosen] for row, one in self._needs_s.items() if row != robot.row]
        gaps_s = np.minimum(self._needs_s[robot.row], np.min(others_s, axis=0) if others_s else np.inf)
        gaps_s = np.minimum(gaps_s, FORESIGHT_COSTS.longest_gap_s)
        return np.asarray(FORESIGHT_COSTS.standby * (gaps_s.max(axis=1) + gaps_s.mean(axis=1)), dtype=np.float64)


class InDoor(CostTerm):
    """The cost of a goal in a door, or in a corridor where nobody could pass the robot.

    A robot that waits there blocks people, and a robot that fails blocks the team.

        cost = FORBIDDEN if the robot would park in the mouth of a narrow door, else in_door for any such goal
    """

    name = "in_door"

    def __init__(self, scene: MoveScene) -> None:
        super().__init__(scene)
        self._gaps = find_doors(scene.network.target_links.sight).gaps(scene.model.apart_m)

    def cost(self, robot: RobotMoves) -> Floats:
        """The cost (c,) of each move. A robot does not park at a far goal, because it gets a new goal first."""
        model = self.scene.model
        parks = model.mouths.contain(robot.goals) & (
            robot.lengths_m < PASSING_SHARE * model.move_s * robot.kind.speed_m_s
        )
        blocks = ~find_clear(robot.goals, self._gaps, 0.0) | model.narrows.bars_for_good(robot.goals)
        return np.where(parks, FORBIDDEN, FORESIGHT_COSTS.in_door * blocks)


def _find_bridges(scene: MoveScene) -> list[Bools]:
    """For each relay that the current chain depends on: which stops (n,) are linked with both of its neighbours."""
    linked = scene.network.linked
    positions = scene.network.stops.positions
    chain = scene.standing_chain.tolist()
    sides = [*(linked[stop] for stop in chain), scene.network.reaching(scene.soon.middle[None])[:, 0]]

    bridges = []
    for place, stop in enumerate(chain[1:], 1):
        stops = sides[place - 1] & sides[place + 1]
        stops[stop] = False
        if not stops.any():  # as in front of a door; a spare then waits beside the relay
            stops = linked[stop] & (np.hypot(*(positions - positions[stop]).T) < BESIDE_M)
            stops[stop] = False
        if stops.any() and not sides[place + 1][chain[place - 1]]:
            bridges.append(stops)
    return bridges
