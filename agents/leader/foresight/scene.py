"""The *scene*: the data that all cost terms of one plan share for one person, such as moves, forecast and links.

A *row* is the index of a robot in the lineup. A *stop* is a position at which a member of a chain can stand. The
*standing* chain is that of the last plan.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from functools import cached_property
from typing import TYPE_CHECKING

import numpy as np

from agents.belief.tracking.forecast import PathForecast
from agents.belief.tracking.target import Target
from agents.core.briefing import Ranging
from agents.leader.foresight.constants import FORESIGHT_COSTS, PRESSED, RELAXED, Urgency
from agents.leader.foresight.moves import Lineup, MoveModel, RobotMoves
from agents.leader.foresight.network import StopNetwork
from agents.leader.foresight.outlook import Outlook
from agents.policies.weights import Weights
from planning.arrays import Bools, Floats, Ints
from planning.paths.geodesic import NO_WAY_M
from planning.radio.radio_model import RadioModel
from planning.readiness.effort import ChainEfforts
from protocol.messages import Point

if TYPE_CHECKING:
    from agents.leader.foresight.itinerary import Draft


@dataclass(frozen=True, eq=False)
class RangingPosts:
    """The posts from which robots range one standing person. One plan passes them to the next."""

    of_row: Mapping[int, Floats]
    """The row of each robot that has a post → that post (2,), metres."""
    names: Sequence[str]
    """The names of the robots, by row."""
    since_s: float
    """The mission time at which the posts were chosen, or at which the feasible set was last small."""


@dataclass(eq=False, kw_only=True)
class MoveScene:
    """The state of one plan while its robots choose. The last three fields change from one choice to the next.

    Each person has a scene. All scenes share the robots' moves. The changing fields are used only in the first scene.
    """

    model: MoveModel
    term_weights: Weights
    team: Lineup
    moves: Sequence[RobotMoves]
    """The moves of each robot, by its row in ``team``."""
    network: StopNetwork
    target: Target
    target_speed_m_s: float
    person: PathForecast
    """Where the person may be at the moments of a move."""
    aim: PathForecast
    """The positions that the chain has to reach at the model's forecast times. They are those of the person. If the
    robots are too few, the aim is the farthest stop that they reach towards the person."""
    radio: RadioModel | None
    """Tells how many packets a link of some length loses; None if the length does not matter."""
    ranging: Ranging
    """Tells how far ranges may be off."""
    standing_routers: frozenset[str]
    """Names of the routers that the standing chain uses as relays."""
    rows: Sequence[int]
    """The rows of the robots that serve this person: the branch."""
    is_aim_person: bool = True
    """Whether the aim is the person, because the robots suffice."""
    weight: float = 1.0
    """How much this person's costs count. Persons who walk together share a weight of 1."""
    homeward: Mapping[int, Point] = field(default_factory=dict)
    """Row of each robot that has to charge → its charging position."""
    crew: Sequence[MoveScene] = ()
    """The scenes of all persons, this one included, by falling priority."""
    frontier: Floats = field(default_factory=lambda: np.empty((0, 2, 2)))
    """(f, 2, 2) float, metres: the borders of the floor beyond which robots can explore."""
    itinerary: Draft | None = None
    """The robots' itinerary if the person has announced a path; else None."""
    ranging_posts: RangingPosts | None = None
    """The posts from which robots range the person, if the person stands; else None."""

    ousts: bool = True
    """Whether a robot may take a goal that another robot has chosen, if it is clearly there first."""
    insists: bool = False
    """Whether a robot that is cut off from the base station costs as much as a broken chain."""
    left_behind: dict[int, Bools] = field(default_factory=dict)
    """Row of a robot that would be cut off → the stops (n,) at which it would be linked with the others."""

    @cached_property
    def soon(self) -> PathForecast:
        """The aim at the moments of a move."""
        return self.aim.during(slice(1, 1 + FORESIGHT_COSTS.moments))

    @cached_property
    def later(self) -> PathForecast:
        """The aim after the moves."""
        return self.aim.during(slice(1 + FORESIGHT_COSTS.moments, None))

    @cached_property
    def advantage(self) -> float:
        """The ratio of the robots' speed to the person's, limited to the range from 1 to ``at_leisure``."""
        return float(np.clip(self.model.speed_m_s / self.target_speed_m_s, 1.0, FORESIGHT_COSTS.at_leisure))

    @cached_property
    def cost_per_m(self) -> float:
        """The unweighted cost of a metre of driving."""
        return FORESIGHT_COSTS.metre * self.advantage**2

    @cached_property
    def leisure(self) -> float:
        """The robots' advantage in speed, scaled from 0 to 1."""
        return (self.advantage - 1.0) / (FORESIGHT_COSTS.at_leisure - 1.0)

    @cached_property
    def urgency(self) -> Urgency:
        """How much breaks and lateness cost."""
        return PRESSED.towards(RELAXED, max(self.leisure, self.aim.strolls))

    @cached_property
    def outlook(self) -> Outlook:
        """Tells how late the team would be after the moves."""
        speed_m_s = self.model.speed_m_s
        return Outlook(self.later, self.network, speed_m_s, speed_m_s / self.target_speed_m_s, self.urgency)

    @property
    def is_attended(self) -> bool:
        """Whether the person needs no escort.

        No escort is needed if the plan itself places robots beside a standing person. Nor is an escort needed for a
        target that reports its own pose, such as a robot, while it is beyond the team's reach. No radio has to range
        such a target, so an escort would only leave the chain.
        """
        if self.target.reports_pose and not self.is_aim_person:
            return True
        if self.ranging.tag is None:
            return self.has_ranging_posts
        return self.target.standing is not None and self.is_aim_person

    @property
    def has_ranging_posts(self) -> bool:
        """Whether robots drive to posts from which they range the person."""
        return self.ranging_posts is not None and self.term_weights["ranging_post"] > 0.0

    @property
    def standing_chain(self) -> Ints:
        """The indices of the stops at which the base station and the current relays are."""
        return 1 + np.array([-1, *self.team.relays])

    @cached_property
    def relays(self) -> list[int]:
        """The rows of the standing chain's robots that belong to the branch, from the base station outward."""
        return [row for row in self.team.relays if row in self.rows]

    @cached_property
    def orders(self) -> list[tuple[int, ...]]:
        """Candidate orders of the robots' rows along a chain. The current relays keep their order in all of them."""
        team = self.team
        geodesics = self.model.graph.geodesics
        ends = (geodesics.nearest(end) for end in (self.model.base, self.soon.middle))
        from_base_m, to_aim_m = (
            np.array([min(geodesics.length(end, robot), NO_WAY_M) for robot in team.positions]) for end in ends
        )

        # Only the relays, and the spares nearest to the aim, take part.
        spare = np.array([row not in self.relays for row in range(len(team.positions))])
        most = self.target.chains * int(self.network.relays.max()) + FORESIGHT_COSTS.more_robots
        rows = np.lexsort((to_aim_m, spare))
        rows = rows[np.isin(rows, self.rows)][: max(most, len(self.relays) + 1)]

        orders = []
        for ranks in (from_base_m, -to_aim_m, from_base_m - to_aim_m, np.where(spare, -to_aim_m, -np.inf)):
            order = rows[np.argsort(ranks[rows], kind="stable")]
            order[~spare[order]] = self.relays
            orders.append(tuple(order.tolist()))
        return list(dict.fromkeys(orders))

    @cached_property
    def best_order(self) -> tuple[tuple[int, ...], ChainEfforts]:
        """The order in which the team is least late, from the base station outward, and the efforts of its chains."""
        efforts_s2 = np.array([robot.efforts_s2[robot.chosen] for robot in self.moves])
        efforts = ChainEfforts(self.network.linked, self.outlook.reaches, efforts_s2[:0])
        tried = [(order, efforts.of(efforts_s2[list(order)])) for order in self.orders]
        return tried[int(self.outlook.price(np.array([one.least() for _, one in tried])).argmin())]

    def follow(self, turns: Sequence[RobotMoves]) -> None:
        """Make the order of this scene's robots agree with ``turns``, the order of choosing that all scenes share."""
        members = [robot for robot in turns if robot in self.members]
        if members != self.members:
            efforts_s2 = np.array([robot.efforts_s2[robot.chosen] for robot in reversed(members)])
            self.best_order = tuple(robot.row for robot in reversed(members)), self.best_order[1].of(efforts_s2)
            self.members = members

    @cached_property
    def members(self) -> list[RobotMoves]:
        """The robots that take part in chains, from the end of the chain to the base station."""
        return [self.moves[row] for row in reversed(self.best_order[0])]

    @cached_property
    def turns(self) -> list[RobotMoves]:
        """All robots in the order in which they choose. Robots that no chain needs come last, and only make way."""
        waiting = [[*scene.members] for scene in self.crew if scene.rows]
        turns: list[RobotMoves] = []
        while heads := [members[0] for members in waiting if members]:
            # A robot that several branches share chooses after the robots beyond it, where the orders allow that.
            robot = min(heads, key=lambda one: sum(one in members[1:] for members in waiting))
            turns.append(robot)
            waiting = [[one for one in members if one is not robot] for members in waiting]
        return [*turns, *(robot for robot in self.moves if robot not in turns)]

    def others(self, robot: RobotMoves) -> list[RobotMoves]:
        """The moves of all robots except this robot."""
        return [other for other in self.moves if other is not robot]

    def tracks(self, robots: Sequence[RobotMoves]) -> Floats:
        """The tracks of the base station and of the chosen moves of k robots: (1 + k, t, 2) float, metres."""
        return np.array([self._base_track, *(robot.tracks[robot.chosen] for robot in robots)])

    @cached_property
    def _base_track(self) -> Floats:
        return np.tile(np.array(self.model.base, dtype=np.float64), (FORESIGHT_COSTS.moments, 1))
