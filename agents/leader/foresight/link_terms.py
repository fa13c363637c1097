"""Cost terms of the links during a move and at its end: whether they hold, and how good they are.

The constants in the equations are fields of ``FORESIGHT_COSTS`` and of the scene's ``urgency``.
"""

from __future__ import annotations

import numpy as np

from agents.leader.foresight.constants import FORESIGHT_COSTS
from agents.leader.foresight.cost_term import CostTerm
from agents.leader.foresight.moves import RobotMoves
from agents.leader.foresight.outlook import NEVER_S
from agents.leader.foresight.scene import MoveScene
from planning.arrays import Floats
from planning.links.link_model import LinkModel
from planning.placements.radio_weights import transmissions
from planning.radio.radio_model import RadioModel
from planning.readiness.moves import price_breaks


class BrokenLinks(CostTerm):
    """The cost of the time during a move for which a chain is broken, or robots are cut off from the base station.

        cost = step_s · Σ_moments (broken · Σ_persons weight · P(chain is broken) + parted · robots that are cut off)

    P is the total chance of the person's forecast paths on which no chain reaches them. ``parted`` is
    ``parted_at_first``, or ``broken`` once ``scene.insists``.
    """

    name = "broken_links"
    comes_last = True
    follows_others = True

    def __init__(self, scene: MoveScene) -> None:
        super().__init__(scene)
        self._paths = np.concatenate([one.soon.places for one in scene.crew])
        self._broken = np.concatenate(
            [one.weight * scene.model.step_s * one.urgency.broken * one.soon.chances for one in scene.crew]
        )
        # The chain to a ranged person must end in sight of them. If any person is ranged, this rule is used for all.
        self._target_links = min(scene.crew, key=lambda one: bool(one.target.announced_path)).network.target_links

    def cost(self, robot: RobotMoves) -> Floats:
        """The cost (c,) of each move.

        Only the cost of the cheapest move is exact. The sum for any other move stops once it exceeds the least total.
        """
        scene = self.scene
        step_s = self.scene.model.step_s
        network = self.scene.network
        if not (weight := scene.term_weights[self.name]):
            return np.zeros(len(robot.goals))

        so_far = np.sum([cost for name, cost in robot.costs.items() if name != self.name], axis=0)
        cut_off = step_s * (scene.urgency.broken if scene.insists else FORESIGHT_COSTS.parted_at_first)
        others = scene.tracks(scene.others(robot))
        models = (network.links.tables, self._target_links.tables)

        # The sums may stop only where the weighted cost rules a move out. The caller applies the weight again.
        broken = weight * self._broken
        total = price_breaks(so_far, robot.tracks, others, self._paths, broken, weight * cut_off, *models)
        return np.asarray((total - so_far) / weight)


class Rejoining(CostTerm):
    """For a robot that would be cut off: the cost of the time that it needs after the move to rejoin the others.

    cost = broken · driving time from the goal to the nearest stop that is linked with the joined members
    """

    name = "rejoining"
    follows_others = True

    def cost(self, robot: RobotMoves) -> Floats | None:
        """The cost (c,) of each move; None for a robot that would not be cut off."""
        linked = self.scene.left_behind.get(robot.row)
        if linked is None:
            return None
        needs_s = np.sqrt(robot.efforts_s2[:, linked].min(axis=1, initial=NEVER_S**2))
        return np.asarray(self.scene.urgency.broken * needs_s)


class LinkQuality(CostTerm):
    """The cost of the packets that the best chain loses after the move, because its links are weak.

    cost = repeat · Σ (expected transmissions of a packet - 1), over the links of the chain with the least sum
    """

    name = "link_quality"
    scope = "branch"
    follows_others = True

    def cost(self, robot: RobotMoves) -> Floats | None:
        """The cost (c,) of each move. A move without a chain counts like the worst chain; see :class:`BrokenLinks`."""
        scene = self.scene
        radio = self.scene.radio
        network = self.scene.network
        if radio is None:
            return None

        routers = np.reshape([*network.links.working_routers.values()], (-1, 2))
        goals = [other.goals[other.chosen] for other in scene.others(robot)]
        others = np.vstack([scene.model.base, *goals, routers])
        aim = scene.soon.middle[None]

        # The fewest retransmissions between any two of the other members, by the Floyd-Warshall algorithm.
        among = _repeats(radio, network.links, others, others)
        for over in range(len(among)):
            among = np.minimum(among, among[:, over, None] + among[over])
        ends = len(others) if network.target_links.routers else len(others) - len(routers)
        inward = among[0]
        outward = (among[:, :ends] + _repeats(radio, network.target_links, aim, others[:ends])).min(1)

        # The best chain runs either over this robot or past it.
        own = _repeats(radio, network.links, robot.goals, others)
        to_aim = np.minimum((own + outward).min(axis=1), _repeats(radio, network.target_links, aim, robot.goals)[0])
        repeats = np.minimum((own + inward).min(axis=1) + to_aim, outward[0])
        worst = repeats[np.isfinite(repeats)].max(initial=0.0)
        return np.asarray(FORESIGHT_COSTS.repeat * np.minimum(repeats, worst))


def _repeats(radio: RadioModel, links: LinkModel, starts: Floats, ends: Floats) -> Floats:
    """Expected retransmissions (m, n) of a packet between positions (m, 2) and (n, 2); inf without a direct link."""
    return np.where(links.between(starts, ends), count_repeats(radio, links, starts, ends), np.inf)


def count_repeats(radio: RadioModel, links: LinkModel, starts: Floats, ends: Floats) -> Floats:
    """Expected retransmissions (m, n) of a packet between positions (m, 2) and (n, 2), as if all were linked.

    A link by radio is assumed to be as weak as the planning margin allows.
    """
    if links.radio is not None:
        return 1.0 / links.sure_share(starts[:, None], ends) - 1.0
    return transmissions(radio, links.lengths_m(starts[:, None], ends)) - 1.0
