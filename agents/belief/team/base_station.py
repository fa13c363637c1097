"""The base station's body. It stands still, reports its position, and records which members are linked.

Leading is a separate component, which every voter has (:mod:`agents.leader.leadership`).
"""

from __future__ import annotations

from collections.abc import Callable, Iterable

from agents.belief.links.network import judge_network
from agents.belief.team.latest_reports import LatestReports
from agents.belief.team.self_report import SelfReport
from agents.belief.team.standing_orders import StandingOrders
from agents.core.briefing import Rates, Team
from agents.core.periodic import EARLY_S
from agents.core.radio import Radio
from agents.core.records import Connectivity
from agents.core.role import Effect, Event, Record, Woken
from planning.links.link_model import LinkModel
from protocol.messages import GroundReport, MapRevision, Mode, State


class BaseStation:
    """Reports the base station's state, and records the network of the team and the first person.

    Args:
        team: the members of the mission.
        rates: the rates of the base station's reports.
        radio: gives the routers.
        links: returns the link model on the present map.
        revision: returns the revision of that map.
        orders: the leader's orders.
        reports: the latest reports of the others.
        now_s: the present time.
        ground: returns a report of the ``grants`` messages received; None if the team drives in stages.
    """

    hears = frozenset[str]()

    def __init__(
        self,
        team: Team,
        rates: Rates,
        radio: Radio,
        links: Callable[[], LinkModel],
        revision: Callable[[], MapRevision],
        orders: StandingOrders,
        reports: LatestReports,
        now_s: float,
        ground: Callable[[], GroundReport | None] = lambda: None,
    ) -> None:
        self._team = team
        self._radio = radio
        self._links = links
        self._revision = revision
        self._orders = orders
        self._reports = reports
        self._ground = ground
        self._report = SelfReport(rates, "base_station", team.envelope.radius_m, now_s)
        self._others = (team.first_person.name, *team.robots)
        self._expected = 1 + len(team.robots) + team.all_announce
        """Number of members that report their positions."""

    @property
    def next_s(self) -> float:
        """The time at which the next report is due."""
        return self._report.next_s

    def handle(self, event: Event, now_s: float) -> Iterable[Effect]:
        """Publish and record the base station's state, and record which members are linked."""
        if not isinstance(event, Woken) or now_s < self.next_s - EARLY_S:
            return ()

        latest = self._orders.latest
        state = State(
            position=event.position,
            velocity=(0.0, 0.0),
            mode=self._mode(now_s),
            obeying=None if latest is None else latest.authority,
            map_revision=self._revision(),
            ground=self._ground(),
            passed_on=self._reports.pass_on(now_s),
        )
        effects = self._report.due(now_s, state, calm=self._orders.is_calm(now_s))
        if any(isinstance(effect, Record) for effect in effects):
            effects.append(Record(self._judge_network(state)))
        return effects

    def _judge_network(self, state: State) -> Connectivity:
        latest = self._orders.latest
        places = {self._team.base: state.position}
        for peer in self._others:
            body = self._reports.body(peer)
            if body is not None:
                places[peer] = body.position
        edges = () if latest is None else latest.edges
        routers = self._radio.known_routers(latest)
        complete = len(places) == self._expected
        return judge_network(
            self._links(), self._team.base, self._team.first_person.name, places, edges, complete, routers
        )

    def _mode(self, now_s: float) -> Mode:
        if self._orders.latest is None:
            return "waiting"
        return "holding" if self._orders.in_force(now_s) is None else "arrived"
