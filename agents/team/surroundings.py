"""What a peer knows itself about positions and motions, by which it judges links."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Protocol

from agents.mission import Mission
from agents.sensing.latest_ranges import LatestRanges
from agents.sensing.target_set import TargetSet
from agents.team.latest_reports import LatestReports
from agents.team.link_sight import Scene, places_on
from agents.team.routers import known_routers
from agents.team.standing_orders import StandingOrders
from planning.environment import Environment
from planning.environment.certain_sight import pulled_inside
from planning.links.link_model import LinkModel
from protocol.messages import NewLink, OrderedMotion, Point, State


class OwnBody(Protocol):
    """The part of a robot's own body that is used here."""

    @property
    def state(self) -> State | None:
        """The robot's present state, as it would report it."""


class AgentEstimate(Protocol):
    """The part of the shared estimate that is used here."""

    def target(self, now_s: float) -> TargetSet | None:
        """The feasible set of the agent; None before the first range."""

    def latest(self, now_s: float) -> LatestRanges:
        """The ranges of the last moments."""

    def seen_by(self, now_s: float) -> frozenset[str]:
        """The peers that range the agent at present."""

    @property
    def deaf(self) -> frozenset[str]:
        """The peers that may have no radio, so that their silence tells nothing."""


class Surroundings:
    """Gathers the positions and motions by which this peer judges links.

    Args:
        mission: the roster.
        environment: the links that plans rely on, or the map that lines of sight are planned in.
        name: name of this peer.
        orders: the orders that it has taken.
        others: latest reports of the others.
        body: its own body, if it is a robot. The base station stands, and accepts any motion.
        estimate: the shared estimate of an agent that announces nothing; for a crew, that of each such person.
    """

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
        self.environment = LinkModel.of(environment)
        self.agent = mission.tracked_agent.name
        self._inexact = mission.margin_m > 0.0
        self._name, self._base = name, mission.base_station
        self._robots = tuple(robot.name for robot in mission.robots)
        self._mission = mission
        self._orders, self._others, self._body = orders, others, body
        self._estimates = (
            estimate if isinstance(estimate, Mapping) else {} if estimate is None else {self.agent: estimate}
        )

    @property
    def routers(self) -> dict[str, Point]:
        """Where routers stand."""
        return known_routers(self._mission, self._orders.latest)

    def scene(self, motion: OrderedMotion | None, now_s: float) -> Scene:
        """What to judge links by, for a motion that this peer has accepted or is about to propose."""
        states = {name: self._others.state(name) for name in self._robots}
        if self._body is not None:
            states[self._name] = self._body.state
        places = {self._base.name: self._base.start, **self.routers}
        places |= {name: state.position for name, state in states.items() if state is not None}
        if self._mission.motion == "stages":
            return self.among(places, motion, now_s)
        intentions = {name: one.driving.intention for name, one in states.items() if one is not None and one.driving}
        tasks = () if self._orders.latest is None else self._orders.latest.tasks
        intended = {name: path[-1] for name, path in intentions.items() if path}, {one.robot: one.goal for one in tasks}
        return replace(self.among(places, None, now_s), intended=intended)

    def among(self, places: Mapping[str, Point], motion: OrderedMotion | None, now_s: float) -> Scene:
        """The same with base station, routers and robots at these positions, metres."""
        crew = {name: self.may_be(now_s, name) for name in self._mission.crew}
        return Scene(
            self.environment, motion, places, self.agent, () if crew else self.may_be(now_s), self.routers, crew
        )

    def may_be(self, now_s: float, person: str = "") -> Sequence[Point] | None:
        """Places where the agent or a person may be, now or on the way. None: anywhere; empty: not announced yet."""
        if (estimate := self._estimates.get(person or self.agent)) is not None:
            target = estimate.target(now_s)
            return None if target is None else self._in_sight(target.samples)
        way = self._others.agent_way(now_s, person)
        return self._in_sight(places_on(way)) if way else ()

    def _in_sight(self, places: Sequence[Point]) -> Sequence[Point]:
        """The agent's places, which may be nearer to a wall than sight is planned if bodies are inexact."""
        if not self._inexact:
            return places
        return tuple((float(x), float(y)) for x, y in pulled_inside(self.environment.sight, places))

    def ready_to_judge(self, links: Sequence[NewLink], now_s: float) -> tuple[Scene, tuple[NewLink, ...]]:
        """The links that this peer can judge now, since it has accepted their motion, and what to judge them by."""
        orders = self._orders.in_force(now_s)
        if orders is None:
            return self.scene(None, now_s), ()
        scene = self.scene(orders.motion, now_s)
        ready = (link for link in links if self._is_accepted(link, orders.authority.epoch, scene.motion))
        unheard = {person for person, may_be in scene.persons.items() if may_be == ()}
        return scene, tuple(link for link in ready if unheard.isdisjoint(link.ends))

    def _is_accepted(self, link: NewLink, epoch: int, motion: OrderedMotion | None) -> bool:
        """Whether this peer has accepted the motion to which a link refers."""
        since = link.since
        if since is None or motion is None:
            return since is None and motion is None
        meant = (since.epoch, since.plan, since.revision)
        if (epoch, motion.plan, motion.revision) != meant:
            return False
        if self._body is None:
            return True
        own = None if self._body.state is None else self._body.state.progress
        return own is not None and (own.epoch, own.plan, own.revision) == meant
