"""The component of a robot that compares its sensors' readings with the map, and reports differences to the leader.

Scans stay on the robot. It publishes only the tiles that contradict the revision in force, and repeats them at growing
intervals until a revision agrees. So an observation outlives lost messages and a change of leader. A robot without a
scanner reports where it was blocked. Any robot reports where its bumper or a cliff sensor has stopped it.

An object as slim as two legs is mapped only from within 4.5 m. Far rays miss the leg of a chair. So only rays from
within 2 m can remove such a leg from the map, even if the floor plan shows the leg.
"""

from __future__ import annotations

import math
from collections.abc import Callable, Collection, Iterable, Iterator
from dataclasses import replace
from typing import Final, NamedTuple, Protocol

import numpy as np

from agents.belief.tracking.empty_floor import EmptyFloor
from agents.belief.tracking.sightings import SeenPerson
from agents.core.briefing import MATCHED_M, RobotTraits
from agents.core.frames import composed
from agents.core.role import Effect, Event, Publish, Scanned, Woken
from agents.mapping.known_bodies import KnownBodies, on_walkers
from agents.mapping.map_tables import MapTables
from agents.mapping.tile_message import pack_tile
from agents.robot.perception.passers_by import TeamBodies
from agents.robot.perception.scan_memory import RECENT_S
from agents.robot.perception.scan_view import ScanView
from planning.arrays import Floats
from planning.mapping.expectation import PLAN_GATE_M
from planning.mapping.raster import Index
from planning.mapping.scan_grid import REACH_M, HitKinds, ScanGrid
from planning.mapping.scan_matching import match_scan, walls_near
from planning.mapping.steps_in_scans import find_floor_hits, find_tilt
from planning.segments import find_clear
from planning.unfolding import Unfolding
from protocol.messages import MOST_TILES, MapObservation, Point, State

SCAN_S: Final = 0.15
"""Least time between two scans that enter the grid. It gives a passer-by the time to move on within three scans."""

STILL_S = 0.95
"""Least time between two scans that enter the grid, for a robot that has settled."""

SETTLED_S = 3.0
"""A robot has *settled* once it has stood for this time, and has seen only what the map explains."""

TELL_S: Final = 0.35
"""Least time between two observations."""

AGAIN_S: Final = 1.6
"""Time until a tile is first repeated. This time doubles with each repetition."""

LONGEST_S: Final = 13.0
"""Longest time between two repetitions of a tile."""

LEAST_OCCUPIED = 2
LEAST_FREE = 4
"""The least number of occupied cells, or of free cells, that must contradict the map for a tile to be published."""


class ScanningRobot(Protocol):
    """The part of a robot's body that is used here."""

    state: State | None
    seen_person: SeenPerson | None


class _Published(NamedTuple):
    cells: int
    """Number of the tile's cells that contradicted the map."""
    at_s: float
    waits_s: float


class Surveyor:
    """Adds each scan to the robot's grid, and publishes the tiles that contradict the map.

    This component must run before the robot's body. It requests no wake-ups.

    Args:
        traits: this robot's traits.
        tables: returns the tables of the present map.
        bodies: recognises the hits that are no part of the building.
        view: gets each scan, and the offset of the pose.
        robot: reports where the scanner sees the person.
        tell_own: also takes each observation. This robot may be the leader, and does not receive its own messages.
        strangers: returns the teammates that count as passers-by.
    """

    hears = frozenset[str]()
    next_s = math.inf
    takes_scans = True

    def __init__(
        self,
        traits: RobotTraits,
        tables: Callable[[], MapTables],
        bodies: KnownBodies,
        view: ScanView,
        robot: ScanningRobot,
        tell_own: Callable[[MapObservation, float], None],
        strangers: Callable[[], Collection[str]] = tuple,
    ) -> None:
        self._traits = traits
        self._present = tables
        self._bodies = bodies
        self._view = view
        self._robot = robot
        self._tables = tables()
        """The tables that the grid compares with."""
        # Scans are also matched for every robot with a driver, because the headings of real robots are not exact.
        self._matches = traits.steers_by_walls or traits.pose_error_m > MATCHED_M or traits.has_driver
        self._tell_own = tell_own
        self._strangers = strangers
        self._grid: ScanGrid | None = None
        """The robot's occupancy grid; None before the first scan."""
        self._added_s = self._stirred_s = self._told_s = self._blocked_s = -math.inf
        self._told: dict[Index, _Published] = {}
        self._on_steps: Floats = np.empty((0, 2))
        """The hits of the last scan that stood out from the steps of a flight."""

    def empty_floor(self) -> EmptyFloor | None:
        """Return where the last scan shows nobody; None before the first scan, on stairs, and with a narrow scanner."""
        sweep = self._view.latest
        if sweep is None or self._view.is_narrow or self._view.space.is_on_stairs(sweep.origin):
            return None
        return EmptyFloor(sweep.time_s, sweep.origin, sweep.hits, self._tables.plan_walls)

    def _follow_map(self) -> None:
        """Switch to the present revision. If the revision has adopted only part of a tile, publish the rest as new."""
        earlier = self._tables
        self._tables = self._present()
        if self._grid is not None and self._tables is not earlier:
            before = self._grid.contradictions()
            self._grid.use_map(self._tables.expectation)
            after = self._grid.contradictions()
            self._told = {index: told for index, told in self._told.items() if before.get(index) == after.get(index)}

    def handle(self, event: Event, now_s: float) -> Iterable[Effect]:
        """Take in a scan, or the event that the body is blocked."""
        if isinstance(event, Woken):
            is_unseen = event.bumped or (event.blocked and self._grid is None)
            return self._tell_blocked(event.position, now_s) if is_unseen else ()
        return self._take(event, now_s) if isinstance(event, Scanned) else ()

    def _take(self, scan: Scanned, now_s: float) -> Iterator[Effect]:
        self._follow_map()
        grid = self._grid = self._grid or ScanGrid(self._tables.expectation)
        scan = self._view.rays.check(scan, now_s)
        floor_m = None
        scan = self._matched(scan) if self._matches and len(scan.hits) else scan
        grid.centre(scan.origin)

        building = self._tables.world.free.building
        if (around := None if building is None else Unfolding(building, scan.origin)) is not None:
            is_recent = (last := self._view.latest) is not None and now_s - (scan.age_s or 0.0) < last.time_s + RECENT_S
            earlier = self._on_steps if is_recent else None
            is_floor, self._on_steps = find_floor_hits(
                around, scan.starts, scan.angles_rad, scan.ranges_m, self._tables.plan_walls, earlier
            )
            floor_m = np.where(is_floor, scan.ranges_m, np.nan)
            scan = replace(scan, ranges_m=np.where(is_floor, np.nan, scan.ranges_m)) if is_floor.any() else scan

        team = self._bodies.teammates(now_s)
        kinds = grid.classify(scan.hits)
        ranges_m = scan.ranges_m
        if around is not None:
            team = np.concatenate([team[:0], *(around.met(one[None], REACH_M) for one in team)])
            kinds, ranges_m = self._across_gates(scan, kinds, around)
        on_team = self._bodies.on_team(scan.hits, team)
        known = on_team | self._bodies.on_person(scan.hits, now_s, around)

        kept = [row for row, name in enumerate(self._bodies.names) if name not in self._strangers()]
        walls = self._tables.plan_walls
        others = TeamBodies(team[kept], self._bodies.radii_m[kept])
        self._view.see(scan, now_s, mapped=~kinds.on_open_floor, known=known, walls=walls, team=others, floor_m=floor_m)
        unexplained = scan.hits[~(kinds.explained | on_team)]
        self._robot.seen_person = self._bodies.find_person(scan.origin, unexplained, now_s)

        stands = self._robot.state is not None and self._robot.state.velocity == (0.0, 0.0)
        has_news = self._told or np.count_nonzero(~(kinds.explained | known)) > LEAST_OCCUPIED
        if has_news or not stands or self._added_s == -math.inf:
            self._stirred_s = now_s
        apart_s = SCAN_S if now_s < self._stirred_s + SETTLED_S else STILL_S
        if now_s < self._added_s + apart_s or (building is not None and find_tilt(building, scan.origin) is not None):
            return  # the ranges of a tilted scanner are too long for the map

        self._added_s = now_s
        marks = np.isfinite(scan.ranges_m)
        on_bodies = known | (kinds.on_open_floor & self._bodies.on_unranged(scan.hits, now_s))
        # The hits on a person at a wall form one long run with the wall's hits. So check again without the walls.
        on_bodies[kinds.on_open_floor] |= self._bodies.on_person(scan.hits[kinds.on_open_floor], now_s, around)
        if len(door := self._view.shared_door(now_s)):
            on_bodies |= kinds.on_open_floor & ~find_clear(scan.hits, door, 0.0)
        marks[marks] = ~(on_bodies | on_walkers(scan.origin, scan.hits, kinds.on_open_floor, self._view.movers))
        grid.add(scan.starts, scan.angles_rad, ranges_m, marks, hides_failures=scan.hides_failures)

        if now_s >= self._told_s + TELL_S:
            self._told_s = now_s
            if tiles := tuple(pack_tile(index, grid.tile(index)) for index in self._due(grid, now_s)):
                yield self._tell(MapObservation(revision=self._tables.corrections.revision, tiles=tiles), now_s)

    def _across_gates(self, scan: Scanned, kinds: HitKinds, around: Unfolding) -> tuple[HitKinds, Floats]:
        """Return the kinds of the hits, with the walls beyond gates considered, and the ranges (n,) for the grid.

        The map of a layer ends in an artificial wall just behind each gate. A ray that passes that wall would refute
        it, so such rays are left out of the grid.
        """
        layers = around.follow_rays(scan.starts, scan.angles_rad, np.minimum(scan.ranges_m, REACH_M))
        is_hit = np.isfinite(scan.ranges_m)
        if not (is_beyond := layers != around.layer).any():
            return kinds, scan.ranges_m
        there = around.building.move_all(scan.hits, layers[is_hit])
        rows = around.building.layers_of(around.building.mirror(there, around.layer)) != around.layer
        explained = kinds.explained.copy()
        on_open_floor = kinds.on_open_floor.copy()
        on_open_floor[rows] = find_clear(there[rows], self._tables.plan_walls, PLAN_GATE_M)
        explained[rows] = ~on_open_floor[rows]
        is_beyond[is_hit] = rows
        return HitKinds(explained, on_open_floor), np.where(is_beyond, np.nan, scan.ranges_m)

    def _matched(self, scan: Scanned) -> Scanned:
        """Return the scan matched to the walls."""
        walls = walls_near(self._tables.world.free.walls, scan.origin, REACH_M)
        x, y = scan.origin
        dx, dy, turn_rad, _ = match_scan(scan.origin, scan.hits, walls, self._traits.pose_error_m)
        if not self._traits.steers_by_walls:
            # The guard needs hits and pose in one frame.
            dx, dy = 0.0, 0.0
        self._view.shift = dx, dy
        return scan.carried(composed((x + dx, y + dy, turn_rad), (-x, -y, 0.0)))

    def _due(self, grid: ScanGrid, now_s: float) -> list[Index]:
        """Return the tiles to publish now: tiles with new cells, and tiles that are due for a repetition."""
        found = {
            index: occupied + free
            for index, (occupied, free) in grid.contradictions().items()
            if occupied >= LEAST_OCCUPIED or free >= LEAST_FREE
        }
        self._told = {index: told for index, told in self._told.items() if index in found}
        due: list[Index] = []
        for index, cells in found.items():
            told = self._told.get(index)
            if len(due) == MOST_TILES:
                break
            if told is None or (cells > 1.5 * told.cells + LEAST_FREE):
                self._told[index] = _Published(cells, now_s, AGAIN_S)
            elif now_s >= told.at_s + told.waits_s:
                self._told[index] = _Published(cells, now_s, min(2.0 * told.waits_s, LONGEST_S))
            else:
                continue
            due.append(index)
        return due

    def _tell_blocked(self, position: Point, now_s: float) -> Iterator[Effect]:
        """Report a blockage. It has the present position, and the velocity of the last state, which is older."""
        state = self._robot.state
        if state is not None and state.velocity != (0.0, 0.0) and now_s >= self._blocked_s + TELL_S:
            self._blocked_s = now_s
            blocked = position, state.velocity
            yield self._tell(MapObservation(revision=self._present().corrections.revision, blocked=blocked), now_s)

    def _tell(self, observation: MapObservation, now_s: float) -> Effect:
        self._tell_own(observation, now_s)
        return Publish(observation)
