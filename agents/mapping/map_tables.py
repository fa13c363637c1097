"""The tables that peers derive from one revision of the map. Peers of one process share these tables."""

from __future__ import annotations

from collections.abc import Callable
from functools import cached_property, lru_cache, partial
from typing import Final

import numpy as np
import shapely
from numpy.typing import NDArray

from agents.belief.locating.sighted_set import AgentSight
from agents.belief.locating.silent_radio import HiddenGround
from agents.belief.locating.walls_between import hidden_ground
from agents.belief.map_areas import corrected_floor, shape_of, shapes_of
from agents.belief.tracking.particle_filter import ParticleFilter
from agents.driver import CLEARANCE_M
from agents.leader.advice.breaks_ahead import BreaksAhead
from agents.leader.planner.team_planner import TeamPlanner
from agents.mapping.patches import PLAN
from agents.mapping.questions import first_doubts
from agents.policies.roadmap import Roadmap
from agents.robot.steering.floors import steered_floor
from agents.robot.steering.snapshot import SteeredFloor
from planning.arrays import Floats
from planning.environment import Environment
from planning.links.link_model import LinkModel
from planning.mapping.expectation import Expectation
from planning.mapping.raster import CELL_M, edges_of
from planning.mapping.scan_grid import CLEAR
from planning.mapping.things import fits_between_rays, is_thin
from planning.paths.geodesic_table import GeodesicTable
from planning.world.corrected_floor import CorrectedFloor, floor_like
from planning.world.corrected_world import corrected_world
from planning.world.world import World
from protocol.messages import MapArea, MapCorrections, Point

KEPT: Final = 4
"""Number of revisions whose tables are cached."""

UNNOTICED_M: Final = (CLEAR + 1) * CELL_M
"""Distance by which a true wall may lie behind the plan's wall before scanners notice. The person may be in that
strip."""


class Atlas:
    """The tables of a mission's plan, and of its latest revisions.

    Args:
        roadmap: the roadmap of the mission's floor plan.
        planner_for: builds the planner of a revision.
    """

    def __init__(self, roadmap: Roadmap, planner_for: Callable[[Roadmap], TeamPlanner] = TeamPlanner) -> None:
        self.roadmap = roadmap
        self.briefing = roadmap.briefing
        self.planner_for = planner_for
        self.plan = MapTables(self, PLAN)
        self._revised = lru_cache(KEPT)(lambda corrections: MapTables(self, corrections))
        self.possible = lru_cache(KEPT)(self._find_possible)
        """Doubted areas → the floor that is not known to be wall."""
        self.agent_sight = lru_cache(KEPT * len(self.briefing.team.persons))(self._find_agent_sight)
        """A cached function of the doubted areas and a person's name. It returns where the person's disc can be, and
        from where it is visible."""

    def tables(self, corrections: MapCorrections) -> MapTables:
        """The tables of a revision. Nothing is computed yet."""
        return self.plan if corrections == PLAN else self._revised(corrections)

    @cached_property
    def legs(self) -> list[shapely.Polygon]:
        """The thin obstacles of the plan. A map that was made by a scanner draws legs thicker than they are."""
        return [*filter(is_thin, map(shapely.Polygon, self.roadmap.world.possible.holes))]

    def _find_possible(self, doubted: tuple[MapArea, ...]) -> Environment:
        plan = self.roadmap.world
        if not doubted:
            return plan.possible
        return floor_like(plan.free, shapely.union_all([plan.possible.polygon, *map(shape_of, doubted)]), plan.anchor)

    def _find_agent_sight(self, doubted: tuple[MapArea, ...], name: str) -> AgentSight:
        """Build a person's sight from the plan's walls alone, because an obstacle that scanners see may be a door.

        Unexplored space is not assumed to hide anybody.
        """
        robots = self.briefing.team.envelope
        person = self.briefing.team.persons[name]
        plan = self.roadmap.world
        possible = self.possible(doubted)
        walked = World(possible, plan.anchor) if doubted or (robots.scanner and possible is not plan.free) else plan
        off_walls_m = person.radius_m - (UNNOTICED_M if robots.scanner else CLEARANCE_M)
        return AgentSight(
            possible,
            walked.space(max(off_walls_m, 0.0), person.start).free,
            robots.pose_error_m,
            self.briefing.ranging,
            person.speed_m_s,
            plan.sight(robots.margin_m),
            robots.margin_m,
            since_s=max((area.since_s for area in doubted), default=0.0),
        )


class MapTables:
    """The tables of one revision of the map.

    Each table is built when it is first read. That raises ValueError if no floor is left at the base station.

    Args:
        atlas: the mission's atlas.
        corrections: the revision, with the areas that a voter has added to it.
    """

    def __init__(self, atlas: Atlas, corrections: MapCorrections) -> None:
        self.corrections = corrections
        self._atlas = atlas
        self._plan = atlas.roadmap.world
        self._team = atlas.briefing.team
        self._radio = atlas.briefing.radio
        self._sights: dict[str, AgentSight] = {}
        self._floors: dict[str, SteeredFloor] = {}
        self.doubted = tuple(area for area in corrections.areas if area.kind == "doubted")
        self.closed = frozenset(area for area in corrections.areas if area.kind == "closed")

    def prepare(self) -> None:
        """Build what every voter reads in its control loop. It takes some hundredths of a second, so a job calls it."""
        _ = self.nominal_links.sight.triangles, self.roadmap.links.sight.triangles
        _ = self.destinations.onward, [self.steered_floor(robot) for robot in self._team.robots]
        _ = self.expectation, self.hidden

    @cached_property
    def alarming(self) -> tuple[MapArea, ...]:
        """The areas that raise an alarm: all seen-through areas, and the first doubt at each unopened location."""
        opened = shapely.union_all(shapes_of(self.corrections.areas, {"opened"}))
        doubted = (area for area in first_doubts(self.doubted) if not shape_of(area).intersects(opened))
        return (*doubted, *(area for area in self.corrections.areas if area.kind == "seen_through"))

    @cached_property
    def obstacles(self) -> NDArray[np.object_]:
        """The shapes (n,) of the obstacles that scanners have found, and that stop sight."""
        return np.array(shapes_of(self.corrections.areas, {"obstacle"}), dtype=np.object_)

    @cached_property
    def floor(self) -> CorrectedFloor:
        """The shapes of the floor, with all its parts."""
        return corrected_floor(self._plan.free, self.corrections.areas)

    @property
    def world(self) -> World:
        """The part of the floor that holds the base station."""
        return self.roadmap.world

    @cached_property
    def roadmap(self) -> Roadmap:
        """The tables for planning."""
        if self.corrections is PLAN:
            return self._atlas.roadmap
        possible = self._atlas.possible(self.doubted)
        # Use at least (0, 1), so that the plan with a voter's own areas differs from the bare plan.
        revision = max(self.corrections.revision, (0, 1))
        return self._atlas.roadmap.on(corrected_world(self.floor, self._plan.anchor, revision, possible))

    @cached_property
    def planner(self) -> TeamPlanner:
        """Answers the plan requests for this world."""
        return self._atlas.planner_for(self.roadmap)

    @property
    def destinations(self) -> GeodesicTable:
        """The persons' shortest paths to positions all over the floor."""
        return self.roadmap.destinations

    def measure_path_m(self, start: Point, goal: Point) -> float:
        """The length of a person's shortest path between the free points nearest to two positions, metres."""
        paths = self.destinations.geodesics
        return paths.length(paths.nearest(start), paths.nearest(goal))

    def steered_floor(self, robot: str) -> SteeredFloor:
        """Return the tables that a steering robot needs of this revision. Robots of one size share them."""
        if (floor := self._floors.get(robot)) is None:
            routes = self.roadmap.routes(robot)
            alike = (one for one in self._floors.values() if one.routes is routes)
            floor = self._floors[robot] = next(alike, None) or steered_floor(
                self._team, self._radio, self.world, routes, climbs=self._climbs(robot)
            )
        return floor

    def _climbs(self, robot: str) -> bool:
        return self.world.free.building is None or self.roadmap.fleet[robot].climb_m_s is not None

    @cached_property
    def nominal_links(self) -> LinkModel:
        """The links that are expected to carry packets."""
        return self._radio.nominal_links(self.world.free)

    @cached_property
    def likely_links(self) -> LinkModel:
        """The expected links, on a floor that includes the guessed floor beyond the border of explored space."""
        return self._radio.nominal_links(self.world.likely) if self.world.guessed else self.nominal_links

    @cached_property
    def breaks(self) -> dict[str, BreaksAhead]:
        """For each person, the predictor of breaks of the chain, which the advice uses."""
        return {name: BreaksAhead(self.roadmap, person) for name, person in self._team.persons.items()}

    def sight_of(self, person: str) -> AgentSight:
        """Return where a person's disc can be, and from where it is visible. The shared estimate uses this."""
        if (sight := self._sights.get(person)) is None:
            sight = self._sights[person] = self._atlas.agent_sight(self.doubted, person)
        return sight

    @cached_property
    def hidden(self) -> dict[str, HiddenGround]:
        """For each ranged person: where that person may be hidden from a position, by walls or found obstacles."""
        margin_m = self._radio.margin_m
        ranged = (name for name, one in self._team.persons.items() if not one.announces)
        certain = self.world.sight(margin_m)
        return {name: partial(hidden_ground, self.sight_of(name).room, certain, margin_m) for name in ranged}

    def particle_filter(self, person: str) -> ParticleFilter:
        """The filter for a person's track. Its tables take long to build at first."""
        speed_m_s = self._team.persons[person].speed_m_s
        ranging = self._atlas.briefing.ranging
        links = self.likely_links.in_sight
        goals = self.roadmap.destinations
        return ParticleFilter(links, goals, speed_m_s, 1.0 / ranging.rate_hz, ranging.tag)

    @cached_property
    def plan_walls(self) -> Floats:
        """The undoubted walls, as capsules (w, 5) without a radius. They include no found obstacles."""
        walls = self.world.possible.walls.reshape(-1, 4)
        return np.column_stack([walls, np.zeros(len(walls))])

    @cached_property
    def expectation(self) -> Expectation:
        """The outlines that scanners should see. Operators' orders and obstacles found by a bumper are left out."""
        floor = self.floor
        areas = self.corrections.areas
        things = shapely.union_all(shapes_of(areas, {"obstacle", "thin"}))
        thin = [one for one in shapes_of(areas, {"thin"}) if fits_between_rays(one)]
        return Expectation(
            floor=edges_of(shapely.difference(floor.ground, things) if areas else floor.ground),
            unwalled=np.array(self._plan.possible.walls),
            seen=np.concatenate([floor.seen_walls, edges_of(things)]),
            thin=edges_of(shapely.union_all([*thin, *self._atlas.legs])),
            frontier=floor.frontier,
        )


def object_to_tables(tables: MapTables) -> str:
    """Build the tables. Return why that fails, or else empty. A received revision may be invalid in any way."""
    try:
        tables.prepare()
    except ValueError as problem:
        return str(problem)
    return ""
