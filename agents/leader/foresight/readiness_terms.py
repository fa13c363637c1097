"""Cost terms of what comes after a move: how late the team would be for whatever the person does next.

These terms put robots at doors and forks before the person is there, and call up spares in time. An *effort* is a sum
of squared driving times. :mod:`agents.leader.foresight.outlook` defines the lateness. The constants in the equations
are fields of ``FORESIGHT_COSTS``.
"""

from __future__ import annotations

from dataclasses import replace

import numpy as np

from agents.leader.foresight.constants import FORESIGHT_COSTS
from agents.leader.foresight.cost_term import CostTerm
from agents.leader.foresight.itinerary import Valued
from agents.leader.foresight.moves import RobotMoves
from agents.leader.foresight.network import StopNetwork
from agents.leader.foresight.outlook import NEVER_S, price_lags
from agents.leader.foresight.scene import MoveScene
from agents.leader.foresight.trunk import is_slow
from planning.arrays import Float32s, Floats
from planning.readiness.effort import ChainEfforts


class ChainLateness(CostTerm):
    """The cost of the team's lateness for the best chain to the person, on each forecast path, up to 90 s ahead.

        cost = Σ_paths chance · (late · worst lateness + unready · time for which the team is late)

    :mod:`agents.leader.foresight.outlook` has the exact equations. :func:`_stress` raises the efforts beforehand.
    """

    name = "chain_lateness"
    scope = "branch"

    def __init__(self, scene: MoveScene) -> None:
        super().__init__(scene)
        self._efforts = scene.best_order[1]

    def cost(self, robot: RobotMoves) -> Floats | None:
        """The cost (c,) of each move.

        Robots nearer to the person have chosen already, so their new goals are used. The other robots' old goals are
        used.
        """
        scene = self.scene
        if robot not in scene.members:
            return None
        efforts_s2 = self._efforts.compare(robot.efforts_s2)
        return scene.outlook.price(_stress(efforts_s2, scene.model.move_s, scene.urgency.delays))

    def note_choice(self, robot: RobotMoves) -> None:
        """Record the move, so that the robots nearer to the base station can count on it."""
        if robot in self.scene.members[:-1]:
            self._efforts.choose(robot.efforts_s2[robot.chosen])


class SpareLateness(CostTerm):
    """The cost of a spare's lateness for joining the current chain, where a forecast path needs one more relay.

        cost = reserve · Σ_paths chance · discount · hopeless_s · ln(1 + late_s / hopeless_s)

    :meth:`agents.leader.foresight.outlook.Outlook.price_reserves` defines these quantities. :class:`ChainLateness`
    judges one moment at a time, and may count on one robot for two corners. This term calls a separate spare for each
    corner.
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
        """The cost (c,) of each move; None for relays, and for slow robots."""
        return self._costs.get(robot.row)


class CornerLag(CostTerm):
    """The cost of the first two robots' lag behind the person, at the point where the person leaves the chain's sight.

        cost = purpose · Σ_paths chance · discount · (lags[0] · least lag + lags[1] · second least lag)

    ``purpose``, from 0 to 1, says how sure it is that the person walks to a far goal. A path that stays in the chain's
    sight costs nothing.
    """

    name = "corner_lag"
    scope = "branch"

    def __init__(self, scene: MoveScene) -> None:
        super().__init__(scene)
        rows = [row for row in scene.rows if scene.later.purpose and not is_slow(scene, scene.moves[row])]
        lags_s, self._path_weights = scene.outlook.find_lags(
            scene.standing_chain, [scene.moves[row].efforts_s2 for row in rows]
        )
        self._lags_s = dict(zip(rows, lags_s, strict=True))

    def cost(self, robot: RobotMoves) -> Floats | None:
        """The cost (c,) of each move; None for slow robots, and if the person only strolls or announces the path."""
        purpose = self.scene.later.purpose
        if robot.row not in self._lags_s:
            return None
        others_s = [lags_s[self.scene.moves[row].chosen] for row, lags_s in self._lags_s.items() if row != robot.row]
        return np.asarray(purpose * price_lags(self._lags_s[robot.row], others_s) @ self._path_weights)


class OffItinerary(CostTerm):
    """The cost of the extra time for which a move would break the chain on an announced path.

        cost = ITINERARY.broken · step_s · (greatest value of all moves - value of the move)

    :mod:`agents.leader.foresight.itinerary` defines the value.
    """

    name = "itinerary"
    scope = "branch"

    def __init__(self, scene: MoveScene) -> None:
        super().__init__(scene)
        self._valued: dict[int, Valued] = {}

    def cost(self, robot: RobotMoves) -> Floats | None:
        """The cost (c,) of each move, if the robot then takes its best path while the other robots keep theirs."""
        draft = self.scene.itinerary
        members = self.scene.members
        if draft is None or robot not in members:
            return None
        self._valued[robot.row] = draft.value(members.index(robot), robot)
        return draft.price(self._valued[robot.row])

    def note_choice(self, robot: RobotMoves) -> None:
        """Enter the chosen move, and the robot's best path after it, into the itinerary."""
        if self.scene.itinerary is not None and robot.row in self._valued:
            self.scene.itinerary.enter(self._valued[robot.row], robot.chosen)


class SecondChain(CostTerm):
    """With ``redundancy = 2``: the cost of the time that the spares need to form a second, disjoint chain.

        cost = second_chain · Σ_paths chance · sqrt(least effort of the spares' chain)

    The second chain shares no relay or router with the first. It leads to the person's position at the end of the move.
    A path for which the spares do not suffice costs nothing.
    """

    name = "second_chain"
    scope = "branch"

    def __init__(self, scene: MoveScene) -> None:
        super().__init__(scene)
        self._spares = []
        if scene.target.chains < 2 or not (scene.team.relays or scene.standing_routers):
            return

        self._spares = [robot for robot in scene.members if robot.row not in scene.team.relays]
        links, target_links = (
            replace(model, silent_routers=model.silent_routers | scene.standing_routers)
            for model in (scene.network.links, scene.network.target_links)
        )
        network = StopNetwork(scene.network.stops, links, target_links, scene.network.direct)
        efforts_s2 = [spare.efforts_s2[spare.chosen] for spare in reversed(self._spares)]
        efforts = np.array(efforts_s2, dtype=np.float32).reshape(-1, len(network.linked))
        self._efforts = ChainEfforts(network.linked, network.reaching(scene.soon.places[:, -1]), efforts)

    def cost(self, robot: RobotMoves) -> Floats | None:
        """The cost (c,) of each move; None for relays, and if no second chain is requested."""
        if robot not in self._spares:
            return None

        scene = self.scene
        efforts_s2 = self._efforts.compare(robot.efforts_s2)
        possible = np.isfinite(efforts_s2).any(axis=0)
        needs_s = np.sqrt(_stress(efforts_s2, scene.model.move_s, 1.0))
        return np.asarray(FORESIGHT_COSTS.second_chain * needs_s @ (scene.soon.chances * possible))

    def note_choice(self, robot: RobotMoves) -> None:
        """Record the move, so that the spares nearer to the base station can count on it."""
        if robot in self._spares[:-1]:
            self._efforts.choose(robot.efforts_s2[robot.chosen])


def _stress(efforts_s2: Float32s, move_s: float, share: float) -> Float32s:
    """Raise the efforts (c, M) after each move of a robot, so that the robot's own part of them counts.

    Compared with the long path of another robot, a short path adds almost nothing to a sum of squares. But that other
    robot may be unable to set off before this robot is in position. So the part of its move that this robot leaves
    undone counts as a delay, multiplied by ``share``. With move 0 as staying in place, and ``least_s2`` as the least
    effort of all moves:

        own_s2   = efforts_s2 - least_s2
        delays_s = share · min(sqrt(own_s2[0]), move_s) · min(own_s2 / own_s2[0], 2)
        result   = max(efforts_s2, (sqrt(least_s2) + delays_s)²)
    """
    efforts_s2 = np.minimum(efforts_s2, NEVER_S**2)
    least_s2 = efforts_s2.min(axis=0)
    own_s2 = efforts_s2 - least_s2
    left = np.minimum(own_s2 / np.maximum(own_s2[0], 1e-3), 2.0)
    delays_s = share * np.minimum(np.sqrt(own_s2[0]), np.float32(move_s)) * left
    return np.asarray(np.maximum(efforts_s2, np.square(np.sqrt(least_s2) + delays_s)))
