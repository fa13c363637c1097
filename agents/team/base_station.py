"""The base station's body: it stands, reports its place, and records who sees whom.

Leading is a separate part, which every voter has (:mod:`agents.leading.leadership`).
"""

from __future__ import annotations

from collections.abc import Callable, Iterable

from agents.mission import Mission
from agents.records import Connectivity
from agents.rhythm import EARLY_S
from agents.role import Effect, Event, Record, Woken
from agents.team.latest_reports import LatestReports
from agents.team.network import judge_network
from agents.team.routers import known_routers
from agents.team.self_report import SelfReport
from agents.team.standing_orders import StandingOrders
from planning.environment import Environment
from planning.links.link_model import LinkModel
from protocol.messages import GroundReport, MapRevision, Mode, State


class BaseStation:
    """The part of the base station's mind that reports its state and records the team's network.

    Args:
        mission: roster and rates.
        environment: the link model, or a map in which every line of sight is a link.
        orders: the leader's orders.
        collection: the latest reports of the others.
        now_s: the present time.
        ground: returns which ``grants`` it has heard; None if the team drives in stages.
    """

    hears = frozenset[str]()

    def __init__(
        self,
        mission: Mission,
        environment: Environment | LinkModel,
        orders: StandingOrders,
        collection: LatestReports,
        now_s: float,
        ground: Callable[[], GroundReport | None] = lambda: None,
    ) -> None:
        self._ground = ground
        self._links = LinkModel.of(environment)
        self._map_revision: MapRevision = (0, 0)
        self._orders, self._collection = orders, collection
        self._report = SelfReport(mission, "base_station", mission.robot_radius_m, now_s)
        self._name, self._agent = mission.base_station.name, mission.tracked_agent.name
        self._others = (self._agent, *(robot.name for robot in mission.robots))
        self._mission = mission
        self._expected = 1 + len(mission.robots) + mission.announces
        """Number of members that say where they are."""

    @property
    def next_s(self) -> float:
        """When the next report is due."""
        return self._report.next_s

    def use_map(self, links: LinkModel, revision: MapRevision) -> None:
        """Go by another revision of the map."""
        self._links, self._map_revision = links, revision

    def handle(self, event: Event, now_s: float) -> Iterable[Effect]:
        """Report and record its place, and who sees whom."""
        if not isinstance(event, Woken) or now_s < self.next_s - EARLY_S:
            return ()
        latest = self._orders.latest
        state = State(
            position=event.position,
            velocity=(0.0, 0.0),
            mode=self._mode(now_s),
            obeying=None if latest is None else latest.authority,
            map_revision=self._map_revision,
            ground=self._ground(),
        )
        effects = self._report.due(now_s, state, calm=self._orders.is_calm(now_s))
        if any(isinstance(effect, Record) for effect in effects):
            effects.append(Record(self._judge_network(state)))
        return effects

    def _judge_network(self, state: State) -> Connectivity:
        latest, places = self._orders.latest, {self._name: state.position}
        for peer in self._others:
            body = self._collection.body(peer)
            if body is not None:
                places[peer] = body.position
        edges = () if latest is None else latest.edges
        routers = known_routers(self._mission, latest)
        complete = len(places) == self._expected
        return judge_network(self._links, self._name, self._agent, places, edges, complete, routers)

    def _mode(self, now_s: float) -> Mode:
        if self._orders.latest is None:
            return "waiting"
        return "holding" if self._orders.in_force(now_s) is None else "arrived"
