"""The cost term that sends spare robots the other way round a ring of corridors, if the person has left them behind.

If links need a line of sight, such spares are too late wherever the current chain needs them. But they can form a *far
chain*, which meets the person from the other side. The other terms judge one robot at a time, so they never build that
chain. The front spare turns back because it has no relay, and the next spare has no reason to become that relay. This
term gives all of these spares their posts in the far chain at once.
"""

from __future__ import annotations

from typing import Final

import numpy as np
import scipy

from agents.leader.foresight.cost_term import CostTerm
from agents.leader.foresight.moves import RobotMoves
from agents.leader.foresight.outlook import NEVER_S
from agents.leader.foresight.scene import MoveScene
from planning.arrays import Floats, Ints

LEFT_BEHIND_S: Final = 8.0
"""A spare is left behind if it would need more than this time to drive to the person's position."""

LEAST_CHANCE: Final = 0.15
"""A far chain is useful if its end sees the person while the current chain does not. The chance of that must be at
least this value."""

DISCOUNT_S: Final = 60.0
"""The value of a far chain falls to 1/e if it takes this time to form. So the spares finish a chain once begun."""

COST_PER_S: Final = 2.0
"""Cost of each second of driving to the post. It outweighs the terms that call spares along the current chain."""


class FarBranch(CostTerm):
    """The cost of the time that a spare, once left behind, needs to meet the person from the other side of a ring.

        cost = COST_PER_S · (needs_s - least needs_s of all moves)

    ``needs_s`` is the driving time from the goal of the move to the spare's post in the far chain.
    """

    name = "far_branch"
    scope = "branch"

    def __init__(self, scene: MoveScene) -> None:
        super().__init__(scene)
        self._posts: dict[int, int] = {}
        """Row of a spare → the index of its post among the stops."""

        is_guessed = not scene.target.has_route and bool(scene.later.purpose)
        if scene.network.links.radio is None and is_guessed and (spares := _list_left_behind(scene)):
            efforts_s2 = np.minimum([one.efforts_s2[0] for one in spares], NEVER_S**2)
            stops = _choose_chain(scene, efforts_s2.min(axis=0), [one.row for one in spares])
            rows, columns = scipy.optimize.linear_sum_assignment(efforts_s2[:, stops])
            self._posts = {spares[row].row: int(stops[column]) for row, column in zip(rows, columns, strict=True)}

    def cost(self, robot: RobotMoves) -> Floats | None:
        """The cost (c,) of each move; None for a robot without a post in the far chain."""
        if robot.row not in self._posts:
            return None
        needs_s = np.sqrt(np.minimum(robot.efforts_s2[:, self._posts[robot.row]], NEVER_S**2), dtype=np.float64)
        return np.asarray(COST_PER_S * (needs_s - needs_s.min()))


def _list_left_behind(scene: MoveScene) -> list[RobotMoves]:
    geodesics = scene.model.graph.geodesics
    person = geodesics.nearest(scene.person.middle)
    spares = (scene.moves[row] for row in scene.rows if row not in (*scene.team.relays, *scene.homeward))
    return [one for one in spares if geodesics.length(person, one.goals[0]) > LEFT_BEHIND_S * one.kind.speed_m_s]


def _choose_chain(scene: MoveScene, efforts_s2: Floats, spares: list[int]) -> Ints:
    """The stops of the best far chain for the spares with these rows, from its end inward; empty if there is none.

    The end is out of sight of the other robots, because the other terms call spares along the current chain.
    ``efforts_s2`` (n,) has the squared driving time of the nearest spare to each stop. The best chain has the greatest

        value = (chance that its end sees the person while the current chain does not)
                · exp(-sqrt(Σ efforts_s2 of its stops) / DISCOUNT_S)
    """
    network = scene.network
    chances = scene.outlook.find_chances_beyond(scene.standing_chain)
    is_far = ~network.linked[[1 + row for row in scene.rows if row not in spares]].any(axis=0)
    chances = np.where(is_far & (chances >= LEAST_CHANCE), chances, 0.0)
    if not chances.any():
        return np.empty(0, dtype=np.int64)
    efforts_s2 = np.where(scene.model.mouths.contain(network.stops.positions), np.inf, efforts_s2)

    # For each stop, the least effort of a chain with the fewest relays, and the stop before it.
    least_s2 = np.where(network.relays == 0, 0.0, np.inf)
    predecessors = np.zeros(len(least_s2), dtype=np.int64)
    for relays in range(1, min(len(spares), network.relays.max()) + 1):
        inner = np.flatnonzero(network.relays == relays - 1)
        outer = np.flatnonzero(network.relays == relays)
        over_s2 = np.where(network.linked[inner][:, outer], least_s2[inner, None], np.inf)
        predecessors[outer] = inner[over_s2.argmin(axis=0)]
        least_s2[outer] = over_s2.min(axis=0) + efforts_s2[outer]

    values = (network.relays > 0) * chances * np.exp(-np.sqrt(least_s2) / DISCOUNT_S)
    stops = []
    stop = int(values.argmax())  # the base station if no chain has a value
    while stop:
        stops.append(stop)
        stop = int(predecessors[stop])
    return np.array(stops, dtype=np.int64)
