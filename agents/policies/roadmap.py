"""The tables that planning derives from one world for one team. Each is built when it is first needed."""

from __future__ import annotations

import math
from functools import cached_property
from typing import TYPE_CHECKING, Final, Literal

import numpy as np
from numpy.typing import ArrayLike

from agents.mission import Mission
from agents.mission_links import planned_links
from agents.policies.constants import DEPLOYMENTS
from agents.policies.fleet import Fleet, alike, each_its_own
from agents.policies.reachable_ways import ReachableWays
from agents.policies.search_party import SearchParty
from agents.tracking.samples import spread
from agents.tracking.search_map import SearchMaps
from planning.arrays import Ints
from planning.environment.certain_sight import pulled_inside
from planning.links.link_model import LinkModel
from planning.paths.geodesic import GeodesicMap
from planning.paths.geodesic_table import GeodesicTable
from planning.placements.compiled_map import CompiledMap
from planning.placements.limited_links import limit_links
from planning.placements.placement_graph import PlacementGraph
from planning.placements.placement_points import HEXAGON, choose_spacing
from planning.placements.router_links import link_over_routers
from planning.trees.deployment import NO_CHAIN
from planning.world.world import World

if TYPE_CHECKING:
    from agents.thesis.deployments.deployment_planner import DeploymentPlanner

PLACEMENTS_PER_LINK: Final = 4.0
"""Where links are short, placements are so close together that this many lie along the longest link …"""

MOST_GRID: Final = 1500
"""… as long as their grid has no more points than this."""

LEAST_RADIUS_M: Final = 0.02
"""A small and exact robot keeps so far inside the map in which the links of its less exact teammates are planned."""


class Roadmap:
    """Holds the planning tables of one world and one team.

    Reading a table raises ValueError if the map cannot be planned on.

    Args:
        mission: the robots' traits, the radios, and the kind of placements.
        world: the floor.
        deployments: the planner of whole deployments for the same team and floor, if there is one already.
    """

    def __init__(self, mission: Mission, world: World, deployments: DeploymentPlanner | None = None) -> None:
        self.mission, self.world, self._deployments = mission, world, deployments
        self.apart_m = 2.0 * mission.clear_radius_m + DEPLOYMENTS.spares.apart_m
        """Least distance between the positions of two robots."""

    @cached_property
    def links(self) -> LinkModel:
        """The links that plans rely on, before anything is measured."""
        return planned_links(self.mission, self.world.sight(self.mission.margin_m))

    @cached_property
    def graph(self) -> PlacementGraph:
        """Where relays can stand, how far it is between them, and which see each other, at any distance.

        Sightline's own policy gets the placements of the smallest robots, and other policies those of the largest.
        """
        if self._placements == "cells":
            return self.deployments.graph
        return self._compiled.point_placements(self._spacing_m)

    @cached_property
    def fleet(self) -> Fleet:
        """The kind of each robot. Only Sightline's own policy tells robots apart."""
        if self._tells_apart:
            return each_its_own(self.mission, self.graph, self.world)
        return alike(self.mission, self.graph)

    def routes(self, robot: str) -> GeodesicMap:
        """The shortest paths of one robot's centre. Unless the robots differ, they need no placements."""
        if self._tells_apart or self._placements == "cells":
            return self.fleet[robot].graph.geodesics
        return self._compiled.geodesics

    @cached_property
    def destinations(self) -> GeodesicTable:
        """The person's shortest paths to positions all over the floor."""
        return spread(self.world.space(self.mission.agent_radius_m, self.mission.tracked_agent.start).geodesics)

    @cached_property
    def search_maps(self) -> SearchMaps:
        """Tells where a person may be whom nobody ranges."""
        return SearchMaps(self.links, self.destinations, self.mission.agent_speed_m_s)

    @cached_property
    def search_party(self) -> SearchParty:
        """Spreads the robots that look for such a person."""
        return SearchParty(
            self.links, self.graph, self.destinations.places, apart_m=self.apart_m,
            speed_m_s=self.mission.robot_speed_m_s, joined=self.mission.radio.model != "ideal", fleet=self.fleet,
        )  # fmt: skip

    @cached_property
    def reachable_ways(self) -> ReachableWays:
        """Gives the whereabouts of a person who is only ranged, for policies that read them."""
        mission, table = self.mission, self.destinations
        return ReachableWays(table.geodesics, mission.agent_speed_m_s, self.links, mission.base_station.start, table)

    @property
    def deployments(self) -> DeploymentPlanner:
        """The planner of whole deployments, which the reference policies use."""
        if self._deployments is None:
            self._deployments = self._build_deployments()
        return self._deployments

    def relays_needed(self, points: ArrayLike) -> Ints:
        """The fewest relays for a person at each of ``points`` (m, 2), metres: (m,) int; NO_CHAIN if none will do."""
        graph, base = self._linked_graph, self.mission.base_station.start
        positions = np.array(points, dtype=np.float64).reshape(-1, 2)
        if self.mission.margin_m:  # a person may be nearer to a wall than sight is planned
            positions = pulled_inside(self.links.sight, positions)
        needed = graph.relays_to(base, positions)
        return np.where(self.links.sight.contains(positions), needed, NO_CHAIN)

    def most_relays_needed(self) -> int:
        """The fewest relays that suffice wherever the person goes, as far as chains reach."""
        graph = self._linked_graph
        return int(graph.relays_to(self.mission.base_station.start, graph.probes).max())

    @cached_property
    def _linked_graph(self) -> PlacementGraph:
        mission, graph = self.mission, limit_links(self.graph, self.links)
        if not mission.routers:
            return graph
        served = None if mission.announces else mission.base_station.start
        return link_over_routers(graph, [*mission.routers.values()], served=served)

    @cached_property
    def _compiled(self) -> CompiledMap:
        mission, world, radius_m = self.mission, self.world, self.mission.robot_radius_m
        if self._tells_apart:
            beyond_m = (one.robot_radius_m + (one.margin_m - mission.margin_m) for one in mission.fleet.values())
            radius_m = max(min(beyond_m), LEAST_RADIUS_M)
        return CompiledMap(
            self.links.sight,
            radius_m=radius_m,
            containing=mission.base_station.start,
            drivable=world.drivable and world.sight(mission.margin_m, drivable=True),
            # The goals of other policies come from the planner of deployments, and have to lie in the same space.
            is_passing=world.is_revised and self._has_own_policy,
            lanes=world.lanes(mission.door_radii, radius_m + mission.margin_m),
        )

    @property
    def _has_own_policy(self) -> bool:
        from agents.policies.loading import OWN_POLICY, policy_of  # which builds policies on this class

        return policy_of(self.mission).policy == OWN_POLICY

    @property
    def _tells_apart(self) -> bool:
        return bool(self.mission.fleet) and self._has_own_policy

    @property
    def _placements(self) -> Literal["cells", "points"]:
        """Cells take too long to be made anew for each revision."""
        return "points" if self.world.is_revised else self.mission.placements

    @cached_property
    def _spacing_m(self) -> float | None:
        """Of the grid of placements; None: the one that suits the map."""
        if self.mission.spacing_m is not None or not self.links.is_limited:
            return self.mission.spacing_m
        free = self._compiled.free
        wanted_m = max(self.links.max_length_m / PLACEMENTS_PER_LINK, math.sqrt(free.area / (HEXAGON * MOST_GRID)))
        return wanted_m if wanted_m < choose_spacing(self.links.sight, free) else None

    def _build_deployments(self) -> DeploymentPlanner:
        from agents.thesis.deployments.deployment_planner import DeploymentPlanner

        mission = self.mission
        return DeploymentPlanner(
            self.world.sight(mission.margin_m, drivable=True),
            mission.base_station.start,
            mission.robot_radius_m,
            mission.decomposition,
            placements=self._placements,
            search="one-edge" if mission.topology == "auction" else mission.search,
            spacing_m=self._spacing_m,
            base_name=mission.base_station.name,
            agent_name=mission.tracked_agent.name,
            robot_speed_m_s=mission.least_speed_m_s,
            agent_speed_m_s=mission.agent_speed_m_s,
            range_bound_m=mission.ranging.bound_m + mission.pose_error_m,
            margin_m=mission.margin_m,
            radio=mission.radio if mission.weights == "radio" else None,
            routers=mission.routers,
            may_end_at_router=mission.announces,
            redundancy=mission.redundancy,
            spares_joined=mission.radio.model != "ideal",
            max_link_m=self.links.max_length_m,
            lanes=self.world.lanes(mission.door_radii, mission.clear_radius_m),
        )
