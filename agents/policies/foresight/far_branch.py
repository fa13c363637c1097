"""The cost term with which spares that a person has left behind make a chain along the other branch of a ring.

By sight, such spares are too late wherever the standing chain needs them. The other terms judge one robot at a time, so
the spare that would reach a corner of the far branch turns back for lack of a relay, and the one that should be that
relay sees no reason to. This term gives all of them their posts at once.
"""

from __future__ import annotations

from typing import Final

import numpy as np
from scipy.optimize import linear_sum_assignment

from agents.policies.foresight.cost_term import CostTerm
from agents.policies.foresight.moves import RobotMoves
from agents.policies.foresight.outlook import NEVER_S
from agents.policies.foresight.scene import MoveScene
from planning.arrays import Floats, Ints

LEFT_S: Final = 8.0
"""A spare is left behind if it would need so long to make up its distance to a person who stood."""

LEAST_CHANCE: Final = 0.15
"""A far chain has to see the person with this chance, somewhere that the standing chain does not."""

FADES_S: Final = 60.0
"""A chain that takes so long to make counts 1/e. So the spares keep to the chain that they have begun."""

SECOND: Final = 2.0
"""Cost of each second to the post. It outweighs the calls along the standing chain."""


class FarBranch(CostTerm):
    """For a spare that is left behind: the time to its post in a chain that meets the person from the other side."""

    name = "far_branch"
    scope = "branch"

    def __init__(self, scene: MoveScene) -> None:
        super().__init__(scene)
        self._posts: dict[int, int] = {}
        """Row of a spare → its stop."""

        is_guessed = not scene.target.has_route and bool(scene.later.purpose)
        if scene.network.links.radio is None and is_guessed and (spares := _list_left_behind(scene)):
            efforts_s2 = np.minimum([one.efforts_s2[0] for one in spares], NEVER_S**2)
            stops = _choose_chain(scene, efforts_s2.min(axis=0), [one.row for one in spares])
            rows, columns = linear_sum_assignment(efforts_s2[:, stops])
            self._posts = {spares[row].row: int(stops[column]) for row, column in zip(rows, columns, strict=True)}

    def cost(self, robot: RobotMoves) -> Floats | None:
        """None for the other robots."""
        if robot.row not in self._posts:
            return None
        needs_s = np.sqrt(np.minimum(robot.efforts_s2[:, self._posts[robot.row]], NEVER_S**2), dtype=np.float64)
        return np.asarray(SECOND * (needs_s - needs_s.min()))


def _list_left_behind(scene: MoveScene) -> list[RobotMoves]:
    geodesics = scene.model.graph.geodesics
    person = geodesics.nearest(scene.person.middle)
    spares = (scene.moves[row] for row in scene.rows if row not in (*scene.team.relays, *scene.homeward))
    return [one for one in spares if geodesics.length(person, one.goals[0]) > LEFT_S * one.kind.speed_m_s]


def _choose_chain(scene: MoveScene, efforts_s2: Floats, spares: list[int]) -> Ints:
    """The stops of the best chain that the spares of some rows can make, from its end inward; none if none is worth it.

    Its end is out of sight of the other robots, because the other terms call spares along the standing chain.
    ``efforts_s2`` (n,) has the square of the time that the nearest spare needs to each stop.
    """
    network = scene.network
    chances = scene.outlook.find_chances_beyond(scene.standing_chain)
    is_far = ~network.linked[[1 + row for row in scene.rows if row not in spares]].any(axis=0)
    chances = np.where(is_far & (chances >= LEAST_CHANCE), chances, 0.0)
    is_fit = ~scene.model.mouths.contain(network.stops.positions)

    # For each length, the least effort of a chain from the base station to each stop, and the stop before it.
    least_s2 = np.where(np.arange(len(is_fit)) == 0, 0.0, np.inf)
    befores: list[Ints] = []
    worths = []
    for _ in spares:
        over_s2 = np.where(network.linked, least_s2[:, None], np.inf)
        befores.append(over_s2.argmin(axis=0))
        least_s2 = np.where(is_fit, over_s2.min(axis=0) + efforts_s2, np.inf)
        is_shortest = network.relays == len(befores)
        worths.append(is_shortest * chances * np.exp(-np.sqrt(least_s2) / FADES_S))

    if np.max(worths) <= 0.0:
        return np.empty(0, dtype=np.int64)
    last, end = np.unravel_index(np.argmax(worths), np.shape(worths))
    stops = [int(end)]
    for before in befores[last:0:-1]:
        stops.append(int(before[stops[-1]]))
    return np.array(stops, dtype=np.int64)
