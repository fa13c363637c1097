"""A peer's own knowledge of positions and motions, by which it judges links."""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import replace
from typing import Protocol

from agents.belief.locating.latest_ranges import LatestRanges
from agents.belief.locating.target_set import TargetSet
from agents.belief.team.latest_reports import LatestReports
from agents.belief.team.link_sight import Scene, places_on
from agents.belief.team.standing_orders import StandingOrders
from agents.core.briefing import Team
from agents.core.radio import Radio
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
        """The feasible set of the person; None before the first range."""

    def latest(self, now_s: float) -> LatestRanges:
        """The ranges of the last moments."""

    def seen_by(self, now_s: float) -> frozenset[str]:
        """The peers that range the person at present."""

    @property
    def deaf(self) -> frozenset[str]:
        """The peers that may have no ranging radio. A missing range from such a peer tells nothing."""


class Surroundings:
    """Gathers the positions and motions by which this peer judges links.

    Args:
        team: the members of the mission.
        radio: gives the routers.
        links: returns the links that plans rely on, on the present map.
        name: name of this peer.
        orders: the orders that this peer has accepted.
        others: the latest reports of the other peers.
        body: this peer's body, if it is a robot. The base station stands, and accepts any motion.
        estimates: the shared estimate of each person who announces nothing.
        steers: whether robots steer themselves. Otherwise they drive in stages.
    """

    def __init__(
        self,
        team: Team,
        radio: Radio,
        links: Callable[[], LinkModel],
        name: str,
        orders: StandingOrders,
        others: LatestReports,
        body: OwnBody | None,
        estimates: Mapping[str, AgentEstimate],
        *,
        steers: bool,
    ) -> None:
        self._team = team
        self._radio = radio
        self._links = links
        self._name = name
        self._steers = steers
        self._orders = orders
        self._others = others
        self._body = body
        self._estimates = estimates

    @property
    def routers(self) -> dict[str, Point]:
        """The positions of the routers."""
        return self._radio.known_routers(self._orders.latest)

    def scene(self, motion: OrderedMotion | None, now_s: float, ends: Collection[str] | None = None) -> Scene:
        """Return the scene for judging links in a motion that this peer has accepted or is about to propose.

        If the ``ends`` of the links are given, other persons are left out, because locating a person takes long.
        """
        states = {name: self._others.state(name) for name in self._team.robots}
        if self._body is not None:
            states[self._name] = self._body.state
        places = {self._team.base: self._team.base_position, **self.routers}
        places |= {name: state.position for name, state in states.items() if state is not None}

        if not self._steers:
            return self.among(places, motion, now_s, ends)
        intentions = {name: one.driving.intention for name, one in states.items() if one is not None and one.driving}
        tasks = () if self._orders.latest is None else self._orders.latest.tasks
        intended = {name: path[-1] for name, path in intentions.items() if path}, {one.robot: one.goal for one in tasks}
        return replace(self.among(places, None, now_s, ends), intended=intended)

    def among(
        self,
        places: Mapping[str, Point],
        motion: OrderedMotion | None,
        now_s: float,
        ends: Collection[str] | None = None,
    ) -> Scene:
        """Return the scene for judging links, with base station, routers and robots at these positions (metres)."""
        crew = {name: self.may_be(now_s, name) for name in self._team.persons if ends is None or name in ends}
        return Scene(
            links=self._links(),
            motion=motion,
            places=places,
            agent=self._team.first_person.name,
            may_be=(),
            routers=self.routers,
            crew=crew,
        )

    def may_be(self, now_s: float, person: str) -> Sequence[Point] | None:
        """Return the positions where a person may be, now or on their path.

        None means that the person may be anywhere. The result is empty if the person has yet to announce a path.
        """
        if (estimate := self._estimates.get(person)) is not None:
            target = estimate.target(now_s)
            return None if target is None else self._in_sight(target.samples)
        way = self._others.agent_way(now_s, person)
        return self._in_sight(places_on(way)) if way else ()

    def _in_sight(self, places: Sequence[Point]) -> Sequence[Point]:
        """Move the person's positions into the free space of the planners' map, whose walls may be grown."""
        if not self._team.envelope.margin_m:
            return places
        return tuple((float(x), float(y)) for x, y in pulled_inside(self._links().sight, places))

    def ready_to_judge(self, links: Sequence[NewLink], now_s: float) -> tuple[Scene, tuple[NewLink, ...]]:
        """Return the scene, and the links that this peer can judge now because it has accepted their motion."""
        orders = self._orders.in_force(now_s)
        if orders is None:
            return self.scene(None, now_s, ()), ()
        scene = self.scene(orders.motion, now_s, {end for link in links for end in link.ends})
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
