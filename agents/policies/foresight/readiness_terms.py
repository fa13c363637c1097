"""Cost terms of what comes after a move: how late the team would be for whatever the person does next.

These terms put robots at doors and forks before the person is there, and call up spares in time.
"""

from __future__ import annotations

from dataclasses import replace

import numpy as np

from agents.policies.foresight.constants import FORESIGHT_COSTS
from agents.policies.foresight.cost_term import CostTerm
from agents.policies.foresight.itinerary import Valued
from agents.policies.foresight.moves import RobotMoves
from agents.policies.foresight.network import StopNetwork
from agents.policies.foresight.outlook import NEVER_S, price_lags
from agents.policies.foresight.scene import MoveScene
from agents.policies.foresight.trunk import is_slow
from planning.arrays import Float32s, Floats
from planning.readiness.effort import ChainEfforts


class ChainLateness(CostTerm):
    """By how much the team is too late for any chain to the person, on each forecast path, up to 90 s ahead."""

    name = "chain_lateness"
    scope = "branch"

    def __init__(self, scene: MoveScene) -> None:
        super().__init__(scene)
        self._efforts = scene.best_order[1]

    def cost(self, robot: RobotMoves) -> Floats | None:
        """With the robots nearer to the person at their new goals, and the others at their old ones."""
        scene = self.scene
        if robot not in scene.members:
            return None
        efforts_s2 = self._efforts.compare(robot.efforts_s2)
        return scene.outlook.price(_stress(efforts_s2, scene.model.move_s, scene.urgency.delays))

    def note_choice(self, robot: RobotMoves) -> None:
        """The robots nearer to the base station count on this move."""
        if robot in self.scene.members[:-1]:
            self._efforts.choose(robot.efforts_s2[robot.chosen])


class SpareLateness(CostTerm):
    """By how much a spare is too late to join the standing chain, where a forecast path needs one more relay.

    :class:`ChainLateness` judges one moment at a time, and may count on one robot for two corners. This term does not.
    """

    name = "spare_lateness"
    scope = "branch"

    def __init__(self, scene: MoveScene) -> None:
        super().__init__(scene)
        spares = [scene.moves[row] for row in scene.orders[0] if row not in scene.team.relays]
        spares = [spare for spare in spares if not is_slow(scene, spare)]
        costs = scene.outlook.price_reserves(scene.standing_chain, [(one.efforts_s2, one.chosen) for one in spares])
        self._costs = {spare.row: cost for spare, cost in zip(spares, costs, strict=True)}

    def cost(self, robot: RobotMoves) -> Floats | None:
        """None for relays, and for slow robots."""
        return self._costs.get(robot.row)


class CornerLag(CostTerm):
    """How long after a person who walks far the first two robots pass where that person leaves the chain's sight."""

    name = "corner_lag"
    scope = "branch"

    def __init__(self, scene: MoveScene) -> None:
        super().__init__(scene)
        rows = [row for row in scene.rows if scene.later.purpose and not is_slow(scene, scene.moves[row])]
        lags_s, self._counts = scene.outlook.find_lags(
            scene.standing_chain, [scene.moves[row].efforts_s2 for row in rows]
        )
        self._lags_s = dict(zip(rows, lags_s, strict=True))

    def cost(self, robot: RobotMoves) -> Floats | None:
        """None for a person who only looks around, or announces the path; and for slow robots."""
        purpose = self.scene.later.purpose
        if robot.row not in self._lags_s:
            return None
        others_s = [lags_s[self.scene.moves[row].chosen] for row, lags_s in self._lags_s.items() if row != robot.row]
        return np.asarray(purpose * price_lags(self._lags_s[robot.row], others_s) @ self._counts)


class OffItinerary(CostTerm):
    """For an announced path: how much longer the chain would be broken (:mod:`agents.policies.foresight.itinerary`)."""

    name = "itinerary"
    scope = "branch"

    def __init__(self, scene: MoveScene) -> None:
        super().__init__(scene)
        self._valued: dict[int, Valued] = {}

    def cost(self, robot: RobotMoves) -> Floats | None:
        """If the robot took its best path from the goal of the move, while the others keep to theirs."""
        draft = self.scene.itinerary
        members = self.scene.members
        if draft is None or robot not in members:
            return None
        self._valued[robot.row] = draft.value(members.index(robot), robot)
        return draft.price(self._valued[robot.row])

    def note_choice(self, robot: RobotMoves) -> None:
        """That best path enters the itinerary."""
        if self.scene.itinerary is not None and robot.row in self._valued:
            self.scene.itinerary.enter(self._valued[robot.row], robot.chosen)


class SecondChain(CostTerm):
    """With ``redundancy = 2``: how long the spares need to make a chain that shares no relay or router."""

    name = "second_chain"
    scope = "branch"

    def __init__(self, scene: MoveScene) -> None:
        super().__init__(scene)
        self._spares = []
        if scene.target.chains < 2 or not (scene.team.relays or scene.standing_routers):
            return
        self._spares = [robot for robot in scene.members if robot.row not in scene.team.relays]
        links, target_links = (
            replace(one, silent_routers=one.silent_routers | scene.standing_routers)
            for one in (scene.network.links, scene.network.target_links)
        )
        network = StopNetwork(scene.network.stops, links, target_links, scene.network.direct)
        efforts_s2 = [spare.efforts_s2[spare.chosen] for spare in reversed(self._spares)]
        efforts = np.array(efforts_s2, dtype=np.float32).reshape(-1, len(network.linked))
        self._efforts = ChainEfforts(network.linked, network.reaching(scene.soon.places[:, -1]), efforts)

    def cost(self, robot: RobotMoves) -> Floats | None:
        """For where the person may be at the end of the move. Where the spares do not suffice, it costs nothing."""
        if robot not in self._spares:
            return None
        scene = self.scene
        efforts_s2 = self._efforts.compare(robot.efforts_s2)
        possible = np.isfinite(efforts_s2).any(axis=0)
        needs_s = np.sqrt(_stress(efforts_s2, scene.model.move_s, 1.0))
        return np.asarray(FORESIGHT_COSTS.second_chain * needs_s @ (scene.soon.chances * possible))

    def note_choice(self, robot: RobotMoves) -> None:
        """The spares nearer to the base station count on this move."""
        if robot in self._spares[:-1]:
            self._efforts.choose(robot.efforts_s2[robot.chosen])


def _stress(efforts_s2: Float32s, move_s: float, share: float) -> Float32s:
    """The efforts (c, M) after each move of a robot, the first of which is to stay, with its own part made to count.

    Beside the long path of another robot, a short one adds next to nothing to an effort. But that other robot may not
    be able to set off before this one is in position. So this share of a move that is left undone counts at least.
    """
    efforts_s2 = np.minimum(efforts_s2, NEVER_S**2)
    least_s2 = efforts_s2.min(axis=0)
    own_s2 = efforts_s2 - least_s2
    left = np.minimum(own_s2 / np.maximum(own_s2[0], 1e-3), 2.0)
    delays_s = share * np.minimum(np.sqrt(own_s2[0]), np.float32(move_s)) * left
    return np.asarray(np.maximum(efforts_s2, np.square(np.sqrt(least_s2) + delays_s)))
