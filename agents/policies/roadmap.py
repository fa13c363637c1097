"""The tables that planning derives from one world for one team. Each table is built when it is first needed.

Most tables refer to *placements*: candidate positions for relays, spread over the floor.
"""

from __future__ import annotations

import math
from collections.abc import Callable
from functools import cached_property
from typing import Final, Literal

import numpy as np
import shapely
from numpy.typing import ArrayLike
from shapely.geometry.base import BaseGeometry

from agents.belief.tracking.forecast import Forecaster
from agents.belief.tracking.samples import spread
from agents.belief.tracking.search_map import SearchMaps
from agents.core.briefing import Briefing, RobotTraits
from agents.core.optional_planners import OPTIONAL_PLANNERS
from agents.policies.abilities import Abilities
from agents.policies.chain_planner import ChainPlanner
from agents.policies.constants import DEPLOYMENTS
from agents.policies.fleet import Fleet, alike, each_its_own
from agents.policies.loading import abilities_of, is_default
from agents.policies.reachable_ways import ReachableWays
from agents.robot.perception.body import SteeredBody
from planning.arrays import Bools, Floats, Ints
from planning.environment.certain_sight import pulled_inside
from planning.links.link_memory import LinkMemory
from planning.links.link_model import LinkModel
from planning.method_cache import cache_method
from planning.paths.geodesic import GeodesicMap
from planning.paths.geodesic_table import GeodesicTable
from planning.placements.compiled_map import CompiledMap
from planning.placements.limited_links import limit_links
from planning.placements.placement_graph import PlacementGraph
from planning.placements.placement_points import HEXAGON, choose_spacing
from planning.placements.router_links import link_over_routers
from planning.steering.narrows import Narrows
from planning.trees.deployment import NO_CHAIN
from planning.world.door_mouths import DoorMouths
from planning.world.world import World
from planning.world.zones import Zones
from protocol.messages import Point

PLACEMENTS_PER_LINK: Final = 4.0
"""Number of placements along the longest link. It sets the spacing of the placements if links are short."""

MOST_GRID_POINTS: Final = 1500
"""The grid of placements is made finer for short links, but only until it has this number of points."""

REACHED_SHARE: Final = 0.75
"""The robots count as enough for the floor if their chain can end at this share of the placements."""

SWEPT_RADII: Final = 1.2
"""The floor within this many clear radii of the robots' space counts as reached. The space is a little too small."""

LEAST_RADIUS_M: Final = 0.02
"""Least robot radius for which placements are made.

Links are planned in a map that is shrunk by the margin of the least accurate robot. A small and accurate robot stays at
least this far inside that map.
"""


class Roadmap:
    """Holds the planning tables of one world and one team.

    Reading a table raises ValueError if the map cannot be planned on.

    Args:
        briefing: provides the team, the radio, and the kind of placements.
        world: the floor.
        plan_chains: builds the planner of whole deployments for a roadmap, when one is first needed.
        deployments: that planner for this team and floor, if there is one already.
    """

    def __init__(
        self,
        briefing: Briefing,
        world: World,
        plan_chains: Callable[[Roadmap], ChainPlanner],
        deployments: ChainPlanner | None = None,
    ) -> None:
        self._plan_chains = plan_chains
        self.briefing = briefing
        self.team = briefing.team
        zones = briefing.zones if briefing.team.robots else ()
        self.world = world.with_zones(Zones(zones, briefing.team.unsure_m, world.free.building))
        """The floor, with the mission's zones. They mean nothing to a team without robots."""
        self._deployments = deployments
        self._planned: Roadmap | None = None
        self._robots = briefing.team.envelope
        self._radio = briefing.radio
        self._planning = briefing.planning
        self.apart_m = 2.0 * self._robots.clear_radius_m + DEPLOYMENTS.apart_m
        """Least distance between the positions of two robots."""
        self.link_placements = cache_method(self._link_placements, 1)
        """The direct links (N, N) among the placements under a link model. Do not modify them."""
        self.forecaster = cache_method(self._make_forecaster, None)
        """The forecaster for persons with a top speed, m/s. The planner and the advice share it, and so its cache."""

    def on(self, world: World) -> Roadmap:
        """The roadmap of the same team in another world."""
        roadmap = Roadmap(self.briefing, world, self._plan_chains)
        roadmap._planned = self.planned
        return roadmap

    @property
    def planned(self) -> Roadmap:
        """The roadmap of the floor as it was drawn, before any revision."""
        return self._planned or self

    @cached_property
    def abilities(self) -> Abilities:
        """The features that the mission's policy handles itself."""
        return abilities_of(self._planning)

    @cached_property
    def links(self) -> LinkModel:
        """The links that plans rely on, before anything is measured."""
        return self._radio.planned_links(self.world.sight(self._robots.margin_m))

    @cached_property
    def graph(self) -> PlacementGraph:
        """The placements, the path lengths between them, and their lines of sight of any length.

        A policy that plans for fleets gets the placements of the smallest robots. Any other policy gets the placements
        of the largest robots.
        """
        if self.placement_kind == "cells":
            return self.deployments.graph
        return self.mouths.clear_placements(self._compiled, self.spacing_m)

    @cached_property
    def mouths(self) -> DoorMouths:
        """The areas at doors in which no robot may park. The placements of :attr:`graph` lie outside them."""
        return DoorMouths(self.world.likely, self._robots.radius_m, self._robots.margin_m)

    def is_barred(self, position: Point) -> bool:
        """Whether a position (metres, map frame) lies in a keep-out zone, or on floor that such a zone cuts off."""
        return not self.world.zones.keep_out.is_empty and self._barred.intersects(shapely.Point(position))

    @cached_property
    def _barred(self) -> BaseGeometry:
        keep_out = self.world.zones.keep_out
        swept = self.graph.free.polygon.buffer(SWEPT_RADII * self._robots.clear_radius_m, quad_segs=2)
        unreached = shapely.get_parts(shapely.difference(self.world.free.polygon, swept))
        return shapely.union_all([keep_out, *unreached[shapely.intersects(unreached, keep_out)]])

    @cached_property
    def narrows(self) -> Narrows:
        """Where the widest robot bars a person's way."""
        widest = max(self.team.robots.values(), key=lambda one: one.clear_radius_m, default=self._robots)
        return self.find_narrows(widest)

    def find_narrows(self, robot: RobotTraits) -> Narrows:
        """Where one kind of robot bars a person's way."""
        body = SteeredBody.of(robot, self.team.door_radii, self.briefing.rates, robot.wheel_limits)
        walls = self.world.likely.walls.reshape(-1, 4)
        return Narrows.of(np.column_stack([walls, np.zeros(len(walls))]), body, self.team.person_radius_m)

    @property
    def has_default_policy(self) -> bool:
        """Whether the mission plans with Sightline's own policy."""
        return is_default(self.briefing.planning)

    def runs(self, planner: str) -> bool:
        """Whether one of the leader's planners or passes is enabled (:mod:`agents.core.optional_planners`)."""
        return planner not in OPTIONAL_PLANNERS or planner not in self.briefing.planning.without

    def park(self, robot: str, position: Point) -> Point:
        """Where a robot parks if it has to wait at a position: there, or just outside a door's area. Metres."""
        graph = self.fleet[robot].graph
        x, y = self.mouths.move_out(np.array([position]), graph.free, graph.environment)[0].tolist()
        return x, y

    @cached_property
    def fleet(self) -> Fleet:
        """The kind of each robot. All are of one kind unless the policy plans for fleets."""
        if self._tells_apart:
            return each_its_own(self.team, self.graph, self.world)
        return alike(self.team, self.graph, self.world)

    def routes(self, robot: str) -> GeodesicMap:
        """The shortest paths of one robot's centre. For equal robots, the placements are usually not built."""
        if self._tells_apart or self.placement_kind == "cells" or self.world.free.building is not None:
            return self.fleet[robot].graph.geodesics
        return self._compiled.geodesics

    @cached_property
    def destinations(self) -> GeodesicTable:
        """The person's shortest paths to positions all over the floor."""
        return spread(self.world.space(self.team.person_radius_m, self.team.first_person.start).geodesics)

    def _make_forecaster(self, speed_m_s: float) -> Forecaster:
        return Forecaster(self.destinations, speed_m_s)

    @cached_property
    def search_maps(self) -> SearchMaps:
        """Estimates where a person may be while no radio ranges them."""
        return SearchMaps(self.links.in_sight, self.destinations, self.team.person_speed_m_s)

    @cached_property
    def lookouts(self) -> Bools:
        """(N, n): which placements see which of the :attr:`destinations`."""
        return self.links.in_sight.between(self.graph.positions, self.destinations.places)

    @cached_property
    def link_memory(self) -> LinkMemory:
        """The direct links from other positions to the placements, and those by radio among the placements."""
        return LinkMemory(self.graph.positions)

    def _link_placements(self, links: LinkModel) -> Bools:
        if links.radio is not None:
            return self.link_memory.among(links)
        return links.restrict(self.graph.visible, self.graph.positions, self.graph.positions)

    @cached_property
    def reachable_ways(self) -> ReachableWays:
        """Predicts the paths of a person who announces none, for policies that read ``Situation.whereabouts``."""
        team = self.team
        table = self.destinations
        return ReachableWays(table.geodesics, team.person_speed_m_s, self.links.in_sight, team.base_position, table)

    @property
    def deployments(self) -> ChainPlanner:
        """The planner of whole deployments, which the reference policies use."""
        if self._deployments is None:
            self._deployments = self._plan_chains(self)
        return self._deployments

    def relays_needed(self, points: ArrayLike, among: Bools | bool = True, *, is_ranged: bool | None = None) -> Ints:
        """The fewest relays (m,) for a person at each of ``points`` (m, 2); ``NO_CHAIN`` where no chain reaches.

        Args:
            points: metres, map frame.
            among: (N,), the placements of :attr:`graph` at which relays may stand.
            is_ranged: whether the last relay has to see the person. If False, a radio link to the person suffices. By
                default, :attr:`ends_in_sight` decides.
        """
        positions = np.array(points, dtype=np.float64).reshape(-1, 2)
        if self._robots.margin_m:  # the map for sight is shrunk by the margin, so a person may be outside it
            positions = pulled_inside(self.links.sight, positions)
        return np.where(self.links.sight.contains(positions), self._count_relays(positions, among, is_ranged), NO_CHAIN)

    def most_relays_needed(self) -> int:
        """The number of relays that suffices for every position of the person that some chain can reach."""
        return int(self._count_relays(self.graph.probes).max())

    @cached_property
    def robots_needed(self) -> int:
        """The number of robots with which a chain can end at most placements (``REACHED_SHARE``)."""
        robots = self.linked_graph.relays_from(self.team.base_position)
        reached = robots[robots != NO_CHAIN]
        return int(np.quantile(reached, REACHED_SHARE, method="lower")) if len(reached) else 0

    def _count_relays(self, positions: Floats, among: Bools | bool = True, is_ranged: bool | None = None) -> Ints:
        in_sight = self.ends_in_sight if is_ranged is None else is_ranged and not self.team.all_announce
        last = self.sighted_graph if in_sight else self.linked_graph
        return last.relays_to(self.team.base_position, positions, over=self.linked_graph, among=among)

    @property
    def ends_in_sight(self) -> bool:
        """Whether a chain has to end at a robot that sees the person, and so can range them.

        This is not required if the persons announce their walking paths, or if routers can serve their devices without
        locating them.
        """
        has_device = not self.team.persons.keys().isdisjoint(self.team.peers)
        if self.team.all_announce:
            return False
        return not (self._radio.routers and has_device and self.has_default_policy)

    @cached_property
    def linked_graph(self) -> PlacementGraph:
        """The placements with all planned links, also those over the placed routers."""
        graph = limit_links(self.graph, self.links)
        routers = [*self._radio.routers.values()]
        return link_over_routers(graph, routers) if routers else graph

    @cached_property
    def sighted_graph(self) -> PlacementGraph:
        """The placements with the direct links that have a line of sight."""
        return limit_links(self.graph, self.links.in_sight)

    @cached_property
    def _compiled(self) -> CompiledMap:
        world = self.world
        radius_m = self._robots.radius_m
        margin_m = self._robots.margin_m
        if self._tells_apart:
            beyond_m = (one.radius_m + (one.margin_m - margin_m) for one in self.team.robots.values())
            radius_m = max(min(beyond_m), LEAST_RADIUS_M)

        return CompiledMap(
            self.links.sight,
            radius_m=radius_m,
            containing=self.team.base_position,
            drivable=world.drivable and world.sight(margin_m, drivable=True),
            # The goals of other policies come from the planner of deployments, and must lie in its free space.
            is_passing=world.is_revised and self.abilities.fleets,
            lanes=world.lanes(self.team.door_radii, radius_m + margin_m),
        )

    @cached_property
    def _tells_apart(self) -> bool:
        """Whether the robots differ from each other, and the policy plans with those differences."""
        kinds = {
            (one.radius_m, one.margin_m, one.speed_m_s, one.braking_s, one.climb_m_s)
            for one in self.team.robots.values()
        }
        return len(kinds) > 1 and self.abilities.fleets

    @property
    def placement_kind(self) -> Literal["cells", "points"]:
        """The kind of placements in the briefing. A revised map always has points, because cells are slow to build."""
        return "points" if self.world.is_revised else self._planning.placements

    @cached_property
    def spacing_m(self) -> float | None:
        """The spacing of the grid of placements; None if the default spacing for the map applies."""
        if self._planning.spacing_m is not None or not self.links.is_limited:
            return self._planning.spacing_m

        free = self._compiled.free
        wanted_m = max(
            self._radio.planned_reach_m / PLACEMENTS_PER_LINK, math.sqrt(free.area / (HEXAGON * MOST_GRID_POINTS))
        )
        return wanted_m if wanted_m < choose_spacing(self.links.sight, free) else None
