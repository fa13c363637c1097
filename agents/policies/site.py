"""The site: a policy's access to the map, the team, and the planner of chains."""

from __future__ import annotations

import math
from collections.abc import Iterable, Sequence
from typing import Final

import numpy as np
import scipy
from numpy.typing import ArrayLike

from agents.core.mission_seed import present_run
from agents.policies.chain_planner import ChainPlanner
from agents.policies.roadmap import Roadmap
from agents.policies.routed_chain import RoutedChain
from agents.policies.situation import Situation
from agents.policies.whereabouts import Whereabouts, announce
from planning.environment import Environment
from planning.paths.geodesic import GeodesicMap
from planning.placements.placement_graph import PlacementGraph
from planning.space import Space
from protocol.messages import Point

DOOR_STEPS_M: Final = np.arange(0.25, 2.1, 0.25)
"""The distances by which a relay may be moved out of a door's mouth."""

UNREACHABLE_M: Final = 1e4
"""Stands for the path length to an unreachable goal, because an assignment needs finite costs."""


class Site:
    """The map and the team of a mission. Sightline builds the site, and passes it to the policy's constructor."""

    base: Point
    """The position of the base station."""
    environment: Environment
    """The map in which lines of sight are planned."""
    robot_speed_m_s: float
    """The top speed of the slowest robot."""
    agent_speed_m_s: float
    """The top speed of the person."""
    apart_m: float
    """The least distance between the goals of two robots."""

    def __init__(self, roadmap: Roadmap) -> None:
        self.roadmap = roadmap
        """The team, its world, and all tables derived from them."""
        self.environment = roadmap.links.sight
        self.base = roadmap.team.base_position
        self.robot_speed_m_s = roadmap.team.least_robot_speed_m_s
        self.agent_speed_m_s = roadmap.team.person_speed_m_s
        self.apart_m = roadmap.apart_m

    @property
    def seed(self) -> int:
        """The mission's seed, for generators of your own."""
        if (run := present_run()) is not None:  # simulated missions with several seeds share a site
            return run.seed
        return self.roadmap.briefing.seed

    @property
    def space(self) -> Space:
        """Measures distances, and converts between positions and points on a storey."""
        return self.environment.space

    @property
    def _planner(self) -> ChainPlanner:
        return self.roadmap.deployments

    @property
    def placements(self) -> PlacementGraph:
        """The candidate positions for relays, with the links and distances between them."""
        return self._planner.graph

    @property
    def geodesics(self) -> GeodesicMap:
        """Shortest paths of the robots' centres."""
        return self._planner.graph.geodesics

    def sees(self, one: Point, other: Point) -> bool:
        """Whether two positions have a line of sight that is short enough to be a link."""
        return bool(self._planner.links.direct(one, other))

    def joins(self, one: Point, other: Point) -> bool:
        """Whether two positions are linked, by a line of sight or over routers."""
        return self.sees(one, other) or (
            len(self.routing.routers) > 0 and bool(np.isfinite(self.links.direct_weights(one, [other])[0]))
        )

    @property
    def links(self) -> PlacementGraph:
        """The same placements as :attr:`placements`, with links over the mission's routers, too."""
        return self.routing.graph

    @property
    def routing(self) -> RoutedChain:
        """Finds the routers that a chain uses as relays."""
        return self._planner.routing

    def chain(self, situation: Situation, place: Point) -> dict[str, Point] | None:
        """The cheapest relay chain from the base station to a position, as robot name → goal, in the chain's order.

        The cost is the distance that the robots drive, plus a small cost for each link. The result is None if the
        robots cannot form such a chain. A goal is then moved out of a narrow door if its links allow that, and the
        relays share the goals so that they keep their order on a common path. Both can add some distance.

        Complexity: O(2^k N²) at worst, for k robots and N placements.
        """
        robots = {name: self.inside(where) for name, where in situation.robots.items()}
        standing = [name for name in situation.relays if name in robots]
        relays = self._planner.cheapest_relays(announce([place]), robots, standing, situation.obstacles)
        if not relays:
            return relays

        # Robots that share a path drive the same sum in any order. The least sum of squares keeps their order.
        names = list(relays)
        goals = self._leave_doors(relays.values(), place, situation.obstacles)
        drives_m = np.array([self.geodesics.lengths(robots[name], np.array(goals)) for name in names])
        rows = scipy.optimize.linear_sum_assignment(np.square(np.nan_to_num(drives_m.T, posinf=UNREACHABLE_M)))[1]
        return {names[row]: goal for row, goal in zip(rows, goals, strict=True)}

    def _leave_doors(self, goals: Iterable[Point], place: Point, obstacles: Sequence[Point]) -> list[Point]:
        """The goals of a chain to ``place``, each moved out of a door's mouth if it keeps both its links there."""
        chain = [self.base, *goals, place]
        mouths = self.roadmap.mouths
        for row in 1 + np.flatnonzero(mouths.contain(np.array(chain[1:-1]))):
            before, goal, after = chain[row - 1 : row + 2]
            others = (*chain[1:row], *chain[row + 1 : -1], *obstacles)

            # A relay that moves along one of its links is likely to keep that link.
            headings_rad = np.angle(np.subtract([before, after], goal) @ (1.0, 1.0j))
            steps = np.outer(DOOR_STEPS_M, np.exp(1.0j * np.append(headings_rad, headings_rad + math.pi))).ravel()
            places = goal + np.column_stack([steps.real, steps.imag])
            for x, y in places[self.placements.free.contains(places) & ~mouths.contain(places)].tolist():
                is_free = all(math.dist((x, y), other) >= self.apart_m for other in others)
                if is_free and self.joins(before, (x, y)) and self.joins((x, y), after):
                    chain[row] = x, y
                    break
        return chain[1:-1]

    def relays_needed(self, whereabouts: Whereabouts) -> int:
        """Least number of relays for the person's current whereabouts; :data:`NO_CHAIN` if no chain reaches them."""
        return self._planner.relays_for(whereabouts.aims[0])

    def may_be_floor(self, place: Point) -> bool:
        """Whether a position outside the map's free space may still be floor, as in unexplored space."""
        world = self.roadmap.world
        return (world.is_revised or self.roadmap.team.envelope.scanner) and bool(world.possible.contains([place])[0])

    def inside(self, place: ArrayLike) -> Point:
        """The nearest position where a robot can stand.

        If a wall parts that from a position in a keep-out zone, the result is the placement with the shortest walk.
        """
        nearest = self.geodesics.nearest_point(place)
        x, y = np.asarray(place, dtype=np.float64).tolist()
        if not self.roadmap.is_barred((x, y)) or self.roadmap.world.free.line_of_sight((x, y), nearest):
            return nearest

        walks = self.roadmap.destinations.geodesics
        positions = self.placements.positions[walks.environment.contains(self.placements.positions)]
        x, y = positions[walks.lengths(walks.nearest((x, y)), positions).argmin()].tolist()
        return x, y
