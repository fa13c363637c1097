"""Components with their former constructors, which take a mission and a fixed map (:mod:`maps.former_names`).

Each class here only translates its arguments for the present code. Sightline itself uses none of these classes.
"""

from __future__ import annotations

import math
from collections.abc import Callable, Mapping, Sequence

from agents.leading import leadership
from agents.leading.batteries.relief_desk import ReliefDesk
from agents.leading.leadership import Planner
from agents.leading.request_maker import RequestMaker
from agents.mission import Mission, brief
from agents.sensing import ranging, shared_estimate
from agents.sensing.radio_checks import RadioChecks
from agents.sensing.sighted_set import AgentSight
from agents.simulated.transponder import Transponder
from agents.team import base_station, surroundings, topology
from agents.team.allegiance import Allegiance
from agents.team.latest_reports import LatestReports
from agents.team.link_failure import follow_failure
from agents.team.link_margins import LinkFailure
from agents.team.standing_orders import StandingOrders
from agents.team.surroundings import AgentEstimate, OwnBody
from agents.thesis.auction import Auctioneer
from agents.thesis.stages.leader_term import LeaderTerm
from planning.environment import Environment
from planning.links.link_model import LinkModel
from planning.space import ONE_FLOOR, Space
from protocol.messages import MapRevision, Point

__all__ = [
    "AgentEstimate", "BaseStation", "Leadership", "LostPlace", "OwnBody", "Planner", "Ranger", "SharedEstimate",
    "Surroundings", "TeamTree", "Transponder",
]  # fmt: skip


class BaseStation(base_station.BaseStation):
    """A base station that gets each new map through :meth:`use_map`."""

    def __init__(
        self,
        mission: Mission,
        environment: Environment | LinkModel,
        orders: StandingOrders,
        collection: LatestReports,
        now_s: float,
    ) -> None:
        self.use_map(LinkModel.of(environment), (0, 0))
        briefing = brief(mission)
        super().__init__(
            briefing.team,
            briefing.rates,
            briefing.radio,
            lambda: self._map[0],
            lambda: self._map[1],
            orders,
            collection,
            now_s,
        )

    def use_map(self, links: LinkModel, revision: MapRevision) -> None:
        """Use another revision of the map from now on."""
        self._map = links, revision


class SharedEstimate(shared_estimate.SharedEstimate):
    """The estimate of a mission's first person. It gets each new map through :meth:`use_walls`."""

    def __init__(
        self,
        mission: Mission,
        name: str,
        incarnation: int,
        sight: AgentSight,
        begun_s: float = 0.0,
        is_calm: Callable[[float], bool] = lambda _: False,
    ) -> None:
        self._told = sight
        team = brief(mission).team
        super().__init__(
            team,
            team.first_person,
            mission.ranging,
            name,
            incarnation,
            lambda: self._told,
            seed=mission.seed,
            begun_s=begun_s,
            is_calm=is_calm,
        )

    def use_walls(self, sight: AgentSight) -> None:
        """Interpret ranges with these walls, from the time at which the walls became valid."""
        self._told = sight
        self._look_at_walls()


class LostPlace:
    """Where and when a person was last in contact, and the ``place`` where they were lost; metres, mission time."""

    def __init__(self) -> None:
        self.linked_at: Point | None = None
        self.linked_s = -math.inf
        self.place: Point | None = None
        self._failure: LinkFailure | None = None

    def note(self, position: Point, now_s: float, space: Space = ONE_FLOOR, *, in_contact: bool, is_seen: bool) -> None:
        """Note the person's likely position, whether the chain holds, and whether any robot ranges the person."""
        if in_contact:
            self.linked_at = position
            self.linked_s = now_s
        if self.linked_at is not None:
            margin_db = math.inf if in_contact else -math.inf
            self._failure = follow_failure(self._failure, margin_db, position, (), space, now_s, is_seen=is_seen)
            self.place = self._failure.lost_at if self._failure else None


class Ranger(ranging.Ranger):
    """Ranges a mission's first person."""

    def __init__(
        self, mission: Mission, name: str, estimate: shared_estimate.SharedEstimate, checks: RadioChecks | None = None
    ) -> None:
        team = brief(mission).team
        super().__init__(team.traits_of(name), team.first_person, mission.ranging, name, estimate, checks)


class Surroundings(surroundings.Surroundings):
    """A peer's surroundings, which read the map from the attribute ``environment``."""

    def __init__(
        self,
        mission: Mission,
        environment: Environment | LinkModel,
        name: str,
        orders: StandingOrders,
        others: LatestReports,
        body: OwnBody | None,
        estimate: AgentEstimate | Mapping[str, AgentEstimate] | None,
    ) -> None:
        briefing = brief(mission)
        self.environment = LinkModel.of(environment)
        self.agent = briefing.team.first_person.name
        estimates = estimate if isinstance(estimate, Mapping) else {} if estimate is None else {self.agent: estimate}
        super().__init__(
            briefing.team,
            briefing.radio,
            lambda: self.environment,
            name,
            orders,
            others,
            body,
            estimates,
            steers=mission.motion == "steering",
        )

    def may_be(self, now_s: float, person: str = "") -> Sequence[Point] | None:
        """Return the positions at which a person may be. An empty name means the first person."""
        return super().may_be(now_s, person or self.agent)


class TeamTree(topology.TeamTree):
    """A team's tree that gets each new map through :meth:`use_map`."""

    def __init__(
        self,
        mission: Mission,
        environment: Environment | LinkModel,
        allegiance: Allegiance,
        orders: StandingOrders,
        others: LatestReports,
        body: OwnBody | None = None,
        estimate: AgentEstimate | Mapping[str, AgentEstimate] | None = None,
    ) -> None:
        self._around = Surroundings(mission, environment, allegiance.name, orders, others, body, estimate)
        super().__init__(brief(mission).team, allegiance, orders, others, self._around)

    def use_map(self, links: LinkModel) -> None:
        """Judge links on another revision of the map."""
        self._around.environment = links


class Leadership(leadership.Leadership):
    """Leads robots that drive in stages, with one planner that is never replaced."""

    def __init__(
        self,
        mission: Mission,
        allegiance: Allegiance,
        tree: topology.TeamTree,
        orders: StandingOrders,
        reports: LatestReports,
        requests: RequestMaker,
        planner: Planner,
        auctioneer: Auctioneer | None,
        body: OwnBody | None,
        now_s: float,
        relief: ReliefDesk | None = None,
    ) -> None:
        super().__init__(
            brief(mission),
            allegiance,
            tree,
            orders,
            reports,
            requests,
            lambda: planner,
            auctioneer,
            body,
            now_s,
            relief,
            motion=LeaderTerm,
        )
