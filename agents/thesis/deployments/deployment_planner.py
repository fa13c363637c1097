"""The deployment planner: which robots are relays, where they stand, and where the others wait.

Relays stand at placements that see each other (thesis §3.3; :mod:`planning.placements.placement_graph`). The thesis
plans a chain for the person's present position. But by the time the robots have arrived, the person is elsewhere, and
the chain is broken while the robots drive. So this planner compares several proposals:

- The relays stay where they were sent before.
- The relays form the cheapest chain (:mod:`agents.thesis.deployments.proposals`) to where the person may be now.
- The relays form the cheapest chain to where the person may be after walking some metres.

A rollout (:mod:`agents.thesis.deployments.rollout`) follows each proposal along the paths that the person may take. The
planner chooses the proposal under which the chain holds longest.

The other robots are spares. One spare accompanies the person, so that a new relay is at hand at the next corner. The
other spares stay where they are (:mod:`agents.thesis.deployments.spares`).
"""

from __future__ import annotations

import math
from collections.abc import Mapping, Sequence
from copy import copy
from dataclasses import replace
from functools import partial
from typing import Final, Literal, TypeAlias

import numpy as np
from msgspec import structs
from shapely.geometry.base import BaseGeometry

from agents.core.wording import describe_place
from agents.policies import constants
from agents.policies.request import Bids
from agents.policies.routed_chain import RoutedChain, Stop
from agents.policies.whereabouts import Aim, Whereabouts
from agents.thesis.deployments.auction_lot import AuctionLot
from agents.thesis.deployments.bidding import Bidder
from agents.thesis.deployments.proposals import Proposal
from agents.thesis.deployments.ranging_places import RangingPlaces
from agents.thesis.deployments.rollout import Rollout
from agents.thesis.deployments.spares import Waiting
from planning.arrays import Floats
from planning.cells.decomposition import CellKind
from planning.cells.mutual_visibility import TooManyCells
from planning.environment import Environment
from planning.environment.certain_sight import pulled_inside
from planning.links.link_model import LinkModel
from planning.links.radio_links import RadioLinks
from planning.placements.compiled_map import CompiledMap
from planning.placements.edge_weights import NORMALISED_PENALTY
from planning.placements.limited_links import limit_links
from planning.placements.radio_weights import transmissions, weighed_by_radio
from planning.radio.radio_model import RadioModel
from planning.trees.deployment import NO_CHAIN, NoChain
from planning.trees.redeployment import Search
from protocol.messages import ChainReason, Offer, Placement, Plan, Point, Router

PlacementKind: TypeAlias = Literal["cells", "points"]

LinkEnds: TypeAlias = tuple[tuple[Point, Point], ...]

REPLACED_M: Final = 0.3
"""A router within this distance of a relay replaces that relay."""

KEPT_PLANNERS: Final = 4
"""Number of cached planners for other sets of routers."""


class DeploymentPlanner:
    """Plans deployments between a fixed base station and one person.

    A mission builds one planner, from a compiled map. Every result is a function of the method's arguments alone.

    Args:
        environment: the map as drawn, which decides on lines of sight.
        base: position of the base station, metres, map frame.
        robot_radius_m: radius of the robots' discs, metres.
        decomposition: kind of cells; ignored if placements are points.
        placements: with ``"cells"``, relays stand in cells that see each other wholly. With ``"points"``, relays stand
            at corners and on a grid. Lines of sight are then exact, and fewer relays suffice.
        search: how to find chains (:mod:`agents.thesis.deployments.proposals`).
        spacing_m: spacing of the grid of points, metres. If None, a spacing is chosen that suits the map.
        base_name: name of the base station.
        agent_name: name of the person.
        robot_speed_m_s: speed of the robots in rollouts.
        agent_speed_m_s: greatest speed of the person.
        range_bound_m: range bound: the greatest error of a range to the person.
        margin_m: greatest distance of a robot from its planned position. ``environment`` must be the map in which sight
            holds despite this margin (:mod:`planning.environment.certain_sight`).
        radio: the radio model that gives the links' costs; needs ``"points"``. With None, links have their usual cost.
        routers: the name of each router → its position, metres.
        may_end_at_router: whether a chain may end at a router, although a router cannot range the person.
        redundancy: with 2, spares make a second route to the person, which shares no relay with the chain.
        spares_joined: whether spares wait in sight of the chain, because radio ends at walls.
        max_link_m: greatest length of a link.
        radio_links: the radio model that decides which links exist, instead of sight; needs ``"points"``.
        lanes: where robots can be in narrow doors (:mod:`planning.world.door_lanes`).
        drivable: the part of ``environment`` in which robots may be; None: all of it.

    Raises:
        NoChain: the base station is outside the map.
        TooManyCells: the map has more cells than the constants allow.
        UnfitSpacing: ``spacing_m`` is not a positive distance, or gives too many points.
        ValueError: the map has no room for such robots around the base station.
    """

    def __init__(
        self,
        environment: Environment,
        base: Point,
        robot_radius_m: float,
        decomposition: CellKind,
        *,
        placements: PlacementKind = "points",
        search: Search = "chain",
        spacing_m: float | None = None,
        base_name: str = "base",
        agent_name: str = "agent",
        robot_speed_m_s: float = 1.0,
        agent_speed_m_s: float = 1.0,
        range_bound_m: float = 0.2,
        margin_m: float = 0.0,
        radio: RadioModel | None = None,
        routers: Mapping[str, Point] | None = None,
        may_end_at_router: bool = True,
        redundancy: int = 1,
        spares_joined: bool = False,
        max_link_m: float = math.inf,
        lanes: BaseGeometry | None = None,
        radio_links: RadioLinks | None = None,
        drivable: Environment | None = None,
    ) -> None:
        if not environment.contains([base])[0]:
            raise NoChain(f"{describe_place(base)} is outside the map")

        self._environment = environment
        self._base = base
        self._margin_m = margin_m
        self._base_name = base_name
        self._agent_name = agent_name
        self._robot_speed_m_s = robot_speed_m_s
        self._agent_speed_m_s = agent_speed_m_s

        compiled = CompiledMap(
            environment, decomposition, robot_radius_m, containing=base, drivable=drivable, lanes=lanes
        )
        if placements == "cells":
            _check_number(compiled)
        self.graph = compiled.point_placements(spacing_m) if placements == "points" else compiled.cell_placements
        self._radio = radio
        self._redundancy = redundancy
        if radio is not None:
            self.graph = weighed_by_radio(self.graph, radio)
        self.links = LinkModel(environment, max_link_m, radio=radio_links)
        """Says which positions are linked without a router."""
        self.graph = limit_links(self.graph, self.links)
        self._geodesics = self.graph.geodesics

        apart_m = 2 * (robot_radius_m + margin_m) + constants.DEPLOYMENTS.apart_m
        self._range = partial(
            RangingPlaces,
            self.links.in_sight,
            self._geodesics,
            apart_m=apart_m,
            agent_speed_m_s=agent_speed_m_s,
            bound_m=range_bound_m,
            joined=spares_joined,
        )
        self._route = partial(
            RoutedChain,
            base=(base_name, base),
            agent=agent_name,
            may_end=may_end_at_router,
            robot=NORMALISED_PENALTY if radio is None else 0.0,
        )
        self._propose = partial(
            Bidder,
            base=base,
            search=search,
            robot_speed_m_s=robot_speed_m_s,
            agent_speed_m_s=agent_speed_m_s,
            apart_m=apart_m,
        )
        self._wait = partial(
            Waiting,
            self._geodesics,
            robot_radius_m=robot_radius_m + margin_m,
            refuges=self.graph.positions,
            speed_ratio=robot_speed_m_s / agent_speed_m_s,
        )

        self._others: dict[tuple[frozenset[tuple[str, Point]], LinkEnds], DeploymentPlanner] = {}
        self._use_routers(routers or {}, ())

    def _use_routers(self, routers: Mapping[str, Point], dead_links: LinkEnds) -> None:
        """Build everything that depends on the routers' positions and on the dead links."""
        self._routers = dict(routers)
        self._dead_links = dead_links
        self.links = replace(self.links, dead=dead_links)
        self.routing = self._route(limit_links(self.graph, self.links) if dead_links else self.graph, routers=routers)
        self.proposer = self._propose(self.routing.graph)
        ranging_places = self._range(routers=tuple(routers.values()))
        self._waiting = self._wait(ranging_places=ranging_places, most_relays=self.most_relays_needed())

    def among(self, routers: Mapping[str, Point] | None, dead_links: LinkEnds | None = None) -> DeploymentPlanner:
        """Return a planner that differs only in its routers or dead links. An argument of None changes nothing."""
        routers = self._routers if routers is None else routers
        dead_links = self._dead_links if dead_links is None else dead_links
        if (routers, dead_links) == (self._routers, self._dead_links):
            return self
        key = frozenset(routers.items()), dead_links
        if key not in self._others:
            if len(self._others) >= KEPT_PLANNERS:
                del self._others[next(iter(self._others))]
            self._others[key] = other = copy(self)
            other._use_routers(routers, dead_links)
        return self._others[key]

    def cheapest_relays(
        self, agent: Whereabouts, robots: Mapping[str, Point], standing: Sequence[str], obstacles: Sequence[Point]
    ) -> dict[str, Point] | None:
        """The relays of the cheapest proposal, from the base station outward; None if these robots make no chain."""
        found = self.proposer.chains(agent, robots, standing, obstacles)
        return {relay.robot: relay.position for relay in found[0].relays} if found else None

    def relays_for(self, aim: Aim) -> int:
        """Least number of relays that reach an aim; :data:`NO_CHAIN` if no chain does."""
        return self.proposer.relays_for(aim)

    def relays_needed(self, point: Point) -> int:
        """Least number of relays that joins the base station to a person at this point.

        Raises:
            NoChain: the point is outside the map, or no chain reaches it.
        """
        needed = int(self.proposer.relays_needed(self._in_sight([point]))[0])
        if needed == NO_CHAIN or not self._environment.contains(self._in_sight([point]))[0]:
            raise NoChain(self._unreachable(point))
        return needed

    def _in_sight(self, points: Sequence[Point]) -> Floats:
        """Return a person's points (n, 2), pulled into the map in which sight is planned."""
        return pulled_inside(self._environment, points) if self._margin_m else np.array(points)

    def most_relays_needed(self) -> int:
        """Least number of relays that suffices wherever the person goes, as far as chains reach."""
        return int(self.proposer.relays_needed(self.graph.probes).max())

    def plan(
        self,
        agent: Whereabouts,
        robots: Mapping[str, Point],
        previous: Plan | None,
        obstacles: Sequence[Point] = (),
        bids: Bids | None = None,
    ) -> Plan:
        """Decide where every robot goes.

        Args:
            agent: whereabouts of the person.
            robots: positions of the robots that take part.
            previous: the plan in force; None before the first.
            obstacles: positions where lost robots may stand.
            bids: offers of an auction of :meth:`auction_lot`. With None, or if nobody offers a chain, the planner
                searches for chains itself.

        Returns:
            A plan that gives each of ``robots`` exactly one position.

        Complexity: O(k N²) for each aim, k robots and N placements; then O(p t k² s) for t moments on p paths and
        the s triangles that a line of sight passes.
        """
        now = agent.aims[0]
        needed = self.proposer.relays_for(now)
        if needed == NO_CHAIN:
            waiting = tuple(Placement(robot=name, position=place, spare=True) for name, place in robots.items())
            why = ChainReason(agent=agent.center, off_map=not self._environment.contains([agent.center])[0])
            return Plan(placements=waiting, edges=(), cost=0.0, relays_needed=0, why=why)

        robots = {name: self._inside(place) for name, place in robots.items()}
        relays = () if previous is None else previous.relays
        standing = self._standing(agent, robots, relays, previous)
        names = [relay.robot for relay in relays if relay.robot in robots]

        new = [] if bids is None else self.proposer.award(bids, robots)
        new = new or self.proposer.chains(agent, robots, names, obstacles)
        chosen = self._best(standing, new or [self.proposer.outward(now, robots, obstacles)], agent, robots)
        return self._complete(chosen, agent, robots, needed, previous, obstacles)

    def _second_chain(
        self,
        chosen: Proposal,
        used: Sequence[Router],
        agent: Whereabouts,
        spares: Mapping[str, Point],
        previous: Plan | None,
        obstacles: Sequence[Point],
    ) -> tuple[Placement, ...]:
        """Place spares as a second chain that shares no relay with the chosen chain. Too few spares give no chain."""
        if self._redundancy < 2 or not chosen.complete or not (chosen.relays or used):
            return ()

        taken = [*obstacles, *(relay.position for relay in chosen.relays)]
        names = {router.name for router in used}
        other = self.among({name: place for name, place in self._routers.items() if name not in names})
        before = () if previous is None else tuple(structs.replace(one, spare=False) for one in previous.second_way)
        clear = all(math.dist(relay.position, place) > self._waiting.apart_m for relay in before for place in taken)
        standing = other._standing(agent, spares, before, previous) if before and clear else None

        kept = [relay.robot for relay in before if relay.robot in spares]
        new = other.proposer.chains(agent, spares, kept, taken)
        if not new:
            return () if standing is None else standing.relays
        return other._best(standing, new, agent, spares).relays

    def auction_lot(
        self, agent: Whereabouts, robots: Mapping[str, Point], previous: Plan | None, obstacles: Sequence[Point] = ()
    ) -> AuctionLot:
        """Return the lot to auction before :meth:`plan` is called with the same arguments."""
        relays = () if previous is None else previous.relays
        inside = {name: self._inside(place) for name, place in robots.items()}
        standing = tuple(relay.robot for relay in relays if relay.robot in robots)
        return AuctionLot(agent.center, agent.aims, inside, standing, tuple(obstacles))

    def bid(self, auction_lot: AuctionLot, bidder: str) -> tuple[Offer, ...]:
        """The offers of one bidder in an auction (:meth:`agents.thesis.deployments.bidding.Bidder.offers`)."""
        robots = {name: self._inside(place) for name, place in auction_lot.robots.items()}
        return self.proposer.offers(replace(auction_lot, robots=robots), self._base_name, self._agent_name, bidder)

    def _unreachable(self, point: Point) -> str:
        """A sentence that says why no chain reaches a point."""
        if not self._environment.contains([point])[0]:
            return f"{describe_place(point)} is outside the map"
        return f"no chain of relays with a radius of {self.graph.radius_m:g} m reaches {describe_place(point)}"

    def _standing(
        self, agent: Whereabouts, robots: Mapping[str, Point], relays: tuple[Placement, ...], previous: Plan | None
    ) -> Proposal | None:
        """The present chain, if all its relays take part and the last relay sees where the person may be or go."""
        if previous is None or not previous.serves or any(relay.robot not in robots for relay in relays):
            return None
        places = np.array([self._base, *(relay.position for relay in relays)])
        last = places[-1]
        sees = any(np.any(self.links.direct(last, aim.places)) for aim in agent.aims)
        is_cut = not LinkModel(self._environment, dead=self._dead_links).carries(places[:-1], places[1:]).all()
        if not (sees or self.routing.reaches(last, agent)) or is_cut:
            return None
        return Proposal(
            relays,
            complete=True,
            why=previous.why,
            cost=previous.cost,
            total_cost_m=previous.total_cost_m,
            lower_bound_m=previous.lower_bound_m,
        )

    def _best(
        self, standing: Proposal | None, new: list[Proposal], agent: Whereabouts, robots: Mapping[str, Point]
    ) -> Proposal:
        """The proposal with the best rollout. The present chain is kept unless another chain is clearly better."""
        rollout = Rollout(
            self.links.unmeasured,
            self._geodesics,
            self._base,
            agent,
            robots,
            agent_speed_m_s=self._agent_speed_m_s,
            robot_speed_m_s=self._robot_speed_m_s,
            routers=self.routing.routers,
            routers_see=self.routing.may_end,
            alone=self._redundancy > 1,
        )
        different = {proposal.relays: proposal for proposal in reversed(new)}

        def value_of(relays: tuple[Placement, ...]) -> float:
            return rollout.worth(relays) - self._transmission_cost_s(relays, agent)

        worth = {relays: value_of(relays) for relays in different}
        best = max(worth, key=lambda relays: worth[relays])
        if standing is None:
            return different[best]
        stands = value_of(standing.relays)
        if worth[best] > stands + constants.DEPLOYMENTS.chain.keeping_s:
            return different[best]
        freed = [relays for relays in worth if worth[relays] > stands and self._left_behind(standing, relays, agent)]
        return different[max(freed, key=lambda relays: worth[relays])] if freed else standing

    def _transmission_cost_s(self, relays: tuple[Placement, ...], agent: Whereabouts) -> float:
        """The cost of a chain's transmissions, in seconds of contact; 0 unless links are weighed by radio."""
        if self._radio is None:
            return 0.0
        stops = self.routing.stops(_stops(relays), agent)
        lengths_m = np.hypot(*np.diff([place for _, place in stops], axis=0).T)
        return constants.DEPLOYMENTS.chain.transmission_s * float(transmissions(self._radio, lengths_m).sum())

    def _left_behind(self, standing: Proposal, kept: tuple[Placement, ...], agent: Whereabouts) -> bool:
        """Whether ``kept`` is part of the present chain, and the other relays are no longer needed.

        A relay is no longer needed if a router replaces it, or if it is far from the person.
        """
        others = set(standing.relays) - set(kept)
        if not others or not set(kept) < set(standing.relays):
            return False
        far_m = constants.DEPLOYMENTS.reach.reach_s * self._agent_speed_m_s
        here = self._inside(agent.center)
        nodes = self._routers.values()
        needed = [one.position for one in others if all(math.dist(one.position, node) > REPLACED_M for node in nodes)]
        return all(self._geodesics.length(place, here) > far_m for place in needed)

    def _complete(
        self,
        chosen: Proposal,
        agent: Whereabouts,
        robots: Mapping[str, Point],
        needed: int,
        previous: Plan | None,
        obstacles: Sequence[Point],
    ) -> Plan:
        """Return the plan of the chosen chain, with a position for each spare."""
        relays = chosen.relays
        edges, routers = self.routing.links(_stops(relays), agent if chosen.complete else None)

        manned = {relay.robot for relay in relays}
        spares = {name: place for name, place in robots.items() if name not in manned}
        second = self._second_chain(chosen, routers, agent, spares, previous, obstacles)
        spares = {name: place for name, place in spares.items() if name not in {relay.robot for relay in second}}

        before = (
            {} if previous is None else {place.robot: place.position for place in previous.placements if place.spare}
        )
        chain = [self._base, *(relay.position for relay in relays)]
        taken = [*obstacles, *(relay.position for relay in second)]
        waiting = {relay.robot: relay.position for relay in second}
        waiting |= self._waiting.places(agent, chain, spares, before, taken)
        placements = tuple(Placement(robot=name, position=place, spare=True) for name, place in waiting.items())

        why = chosen.why
        if previous is not None and relays == previous.relays and edges != previous.edges:
            why = agent.aims[0].why  # the robots stay, and the chain runs over other routers
        return Plan(
            placements=(*relays, *placements),
            edges=edges,
            routers=routers,
            second=tuple(relay.robot for relay in second),
            cost=chosen.cost,
            total_cost_m=chosen.total_cost_m,
            lower_bound_m=chosen.lower_bound_m,
            relays_needed=needed,
            why=why,
        )

    def _inside(self, place: Point | Floats) -> Point:
        """The nearest position where a robot can be. The person may be thinner, and reported positions are late."""
        x, y = self._geodesics.nearest(place)
        return float(x), float(y)


def _stops(relays: Sequence[Placement]) -> list[Stop]:
    return [(relay.robot, relay.position) for relay in relays]


def _check_number(compiled: CompiledMap) -> None:
    """Raise TooManyCells if the map has too many cells. Call this before the slow computation of visibility."""
    name = compiled.environment.name
    kind = compiled.kind
    number = len(compiled.cells)
    most = constants.DEPLOYMENTS.chain.most_cells
    if number > most:
        raise TooManyCells(
            f"map {name!r} has {number} {kind} cells, and at most {most} can be planned on: "
            f"{remedy_for(kind)}, or use placements on points"
        )


def remedy_for(kind: CellKind) -> str:
    """Return advice to the user on how to get fewer cells of this kind."""
    return "use inflection cells" if kind == "aspect" else "simplify it, a grid by a larger tolerance"
