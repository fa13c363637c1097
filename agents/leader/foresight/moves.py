"""Lists the *moves* that each robot can make: goals a few metres away, and the robot's track to each goal.

The goals lie on a lattice around the robot. A track has one position for each of the t *moments*, the time steps of a
move. A *placement* is one of the N candidate positions for relays that are spread over the whole floor. The n *stops*
are all positions at which a member of a chain can stand in this plan. An *effort* is a squared driving time.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, field
from functools import cached_property
from typing import Final, NamedTuple

import numpy as np

from agents.belief.tracking.forecast import PathForecast
from agents.leader.drives.detours import Blocked, find_detours
from agents.leader.foresight.constants import FORESIGHT_COSTS
from agents.policies.fleet import Fleet, RobotKind
from planning.arrays import Bools, Float32s, Floats, Ints
from planning.method_cache import cache_method
from planning.placements.placement_graph import PlacementGraph
from planning.placements.wider_placements import WiderPlacements
from planning.readiness.lateness import square_times
from planning.readiness.lattice import KEPT_POSITIONS, Lattice, Neighbourhood
from planning.readiness.moves import drive, measure_hold_ups
from planning.segments import NO_CAPSULES
from planning.steering.narrows import Narrows
from planning.world.door_mouths import DoorMouths
from protocol.messages import Point

ROWS: Final = 3.75
"""Number of lattice rows that a robot crosses in one move. So a robot has about fifty moves, at any speed."""

EXTRA_ROWS: Final = 0.7
"""Goals may lie this many lattice rows farther away than a robot can drive in one move. Otherwise only a few directions
would have a goal at the full distance, and the robot would zigzag between these directions."""

SAME_M: Final = 1e-6
"""Two positions or lengths that differ by less than this tolerance count as equal."""

MOST_DETOUR_M: Final = 1.0
"""Robots that block a passage may force a detour. A goal is dropped if its detour is at least this long."""

TURN_DELAY_FACTOR: Final = 0.5 + 0.25 * np.pi
"""A robot on wheels needs time to turn towards a new goal. So each drive is assumed to start late, by this factor times
the braking time of the robot."""


@dataclass(frozen=True, eq=False)
class Lineup:
    """The state of the k robots when their moves begin. Metres, map frame."""

    names: Sequence[str]
    positions: Floats
    """(k, 2) float: the robots' positions, in free space."""
    goals: Floats
    """(k, 2) float: the robots' previous goals."""
    late_s: Floats
    """(k,) float: how long after the moves begin each robot leaves its position; below 0 if it leaves before."""
    relays: Sequence[int]
    """Rows of the robots of the current chain, from the base station outward."""
    obstacles: Floats
    """(m, 2) float: positions where no robot can stand."""
    blocked: Blocked = ()
    """The reserved areas that no robot can drive through."""


@dataclass(eq=False)
class RobotMoves:
    """The c moves of one robot. Move 0 is to stay in place."""

    row: int
    """The robot's row in the lineup."""
    kind: RobotKind
    apart_m: float
    """Least distance between two robots of this kind. For robots of two kinds, take the mean of their values."""
    goals: Floats
    """(c, 2) float, metres: the goal of each move. ``goals[0]`` is the robot's position."""
    lengths_m: Floats
    """(c,) float: the length of the path to each goal."""
    arrives_s: Floats
    """(c,) float: the expected time of arrival at each goal, from the start of the moves."""
    tracks: Floats
    """(c, t, 2) float, metres: the robot's position at each moment of each move."""
    onward_m: Float32s
    """(c, N): the path length from each goal to each placement; inf if the robot is too wide to get there."""
    efforts_s2: Float32s
    """(c, n): the square of the time that the robot needs, after each move, to reach each stop."""
    chosen: int
    """The index of the chosen move. At first it is the move that ends nearest to the robot's previous goal."""
    costs: dict[str, Floats] = field(default_factory=dict)
    """Name of a cost term → its weighted cost of each move, (c,)."""


class Stops(NamedTuple):
    """The n positions where members of a chain can stand: base station, robots, goals of moves, then placements."""

    positions: Floats
    """(n, 2) float, metres."""
    visible: Bools
    """(n, n): which of them see each other."""


class MoveModel:
    """Lists the moves of a team's robots on one map. All moves take the same time, so a slow robot's are short.

    Args:
        graph: the N placements of the smallest robots. They must be points, not cells.
        base: position of the base station, metres, map frame.
        speed_m_s: the speed of the fastest robots.
        apart_m: least distance between the positions of two of the largest robots.
        braking_s: longest time that a robot needs to stop.
        waits_m: distance from the person within which one of the largest robots has to wait for them.
        fleet: the kind of each robot; None: all are as these arguments say.
        mouths: where no robot may park.
        narrows: where a robot bars a person's way; None: nowhere.
    """

    def __init__(
        self,
        graph: PlacementGraph,
        base: Point,
        *,
        speed_m_s: float,
        apart_m: float,
        braking_s: float,
        waits_m: float,
        fleet: Fleet | None = None,
        mouths: DoorMouths,
        narrows: Narrows | None = None,
    ) -> None:
        self.graph = graph
        self.base = base
        self.waits_m = waits_m
        self.mouths = mouths
        self.narrows = narrows or Narrows(NO_CAPSULES, 0.0, 0.0, 0.0)
        self.speed_m_s = speed_m_s
        self.apart_m = apart_m
        self.braking_s = braking_s

        self.move_s = float(np.clip(FORESIGHT_COSTS.move_m / speed_m_s, *FORESIGHT_COSTS.move_s))
        self.step_s = self.move_s / FORESIGHT_COSTS.moments
        """Time between two moments of a move."""
        self._times_s = self.step_s * np.arange(1, FORESIGHT_COSTS.moments + 1)
        self.lead_s = min(FORESIGHT_COSTS.lead_s[0] + braking_s, FORESIGHT_COSTS.lead_s[1])
        """How long after the plan the moves begin."""
        later_s = self.move_s + np.array(FORESIGHT_COSTS.later_s)
        self.forecast_times_s = self.lead_s + np.concatenate([[0.0], self._times_s, later_s])
        """The times for which the person's position must be forecast, in seconds after the plan. The start of the moves
        comes first, then each moment of a move, and then some times after the moves have ended."""
        self._fleet = fleet or {}
        self._widest_m = max((kind.clear_radius_m for kind in self._fleet.values()), default=0.5 * apart_m)
        self._usual = RobotKind(speed_m_s, self._widest_m, braking_s, graph)
        self._lattices = {
            kind: Lattice(kind.graph, self.move_s * kind.speed_m_s / ROWS, self._reach_m(kind))
            for kind in dict.fromkeys(self._fleet.values() or [self._usual])
        }
        self._drives = cache_method(self._find_drives, KEPT_POSITIONS)

    def list_moves(self, team: Lineup, person: PathForecast) -> tuple[list[RobotMoves], Stops]:
        """The moves of each robot, and the stops that their efforts refer to.

        Args:
            team: the robots.
            person: the forecast for the start of the moves, and for their moments.
        """
        starts = [(x, y) for x, y in team.positions.tolist()]
        numbers: dict[Point, int] = {}
        for name, start in zip(team.names, starts, strict=True):
            around = self._lattices[self._fleet.get(name, self._usual)].around(start)
            for x, y in around.positions[self._are_own_stops(around)][1:].tolist():
                numbers.setdefault((x, y), 1 + len(starts) + len(numbers))
        points = [self.base, *starts, *numbers]
        stops = Stops(np.vstack([points, self.graph.positions]), next(iter(self._lattices.values())).sight(points))

        # Add a path on which the person keeps standing.
        standing = np.tile(person.start, (1, person.places.shape[1], 1))
        paths = np.concatenate([person.places, standing])
        chances = np.append((1.0 - person.stands) * person.chances, person.stands)
        return [self._list(team, row, numbers, stops, paths, chances) for row in range(len(starts))], stops

    def are_taken(self, goals: Floats, others: Floats, apart_m: float | None = None) -> Bools:
        """Which goals (c, 2) are too near to any of the positions ``others`` (m, 2), metres: (c,) bool.

        ``apart_m`` is the least distance between two robots of the kind that has these goals. The default is the value
        for the largest kind. The positions ``others`` are assumed to be occupied by robots of the largest kind.
        """
        least_m = 0.5 * (self.apart_m + (apart_m or self.apart_m)) - SAME_M
        return np.asarray((np.square(goals[:, None] - others).sum(axis=2) < least_m**2).any(axis=1))

    def _reach_m(self, kind: RobotKind) -> float:
        return (ROWS + EXTRA_ROWS) * (self.move_s * kind.speed_m_s / ROWS)

    def _are_own_stops(self, around: Neighbourhood) -> Bools:
        """Which positions (c,) need a stop of their own, because they are not exactly at a placement.

        A wide robot does not fit on a placement near a wall, so it stands a little beside that placement.
        """
        return np.asarray(
            (around.placements < 0) | (around.positions != self.graph.positions[around.placements]).any(1)
        )

    def _find_drives(self, kind: RobotKind, start: Point, late_s: float) -> tuple[Floats, Floats]:
        """When a robot arrives at each of the c goals around it, (c,), and its tracks (c, t, 2) there."""
        around = self._lattices[kind].around(start)
        geodesics = kind.graph.geodesics
        goals = around.positions
        lengths_m = around.between_m[0]
        leaves_s = late_s + kind.braking_s * (TURN_DELAY_FACTOR * (lengths_m > SAME_M))
        driven_m = (self._times_s - leaves_s[:, None]) * kind.speed_m_s
        tracks = drive(goals[0], goals, driven_m, geodesics.environment.triangles, geodesics.paths)
        return leaves_s + lengths_m / kind.speed_m_s, tracks

    def _add_climbing(self, kind: RobotKind, goals: Floats, onward_m: Float32s) -> Float32s:
        """The path lengths (c, N) from goals to placements, with an extra length for the slower pace on stairs."""
        if (building := self.graph.free.building) is None or kind.climb_m_s is None or not building.flights:
            return onward_m
        stretch = kind.stretch * building.run_per_rise
        rises_m = np.abs(building.elevations_m(goals)[:, None] - self._elevations_m)
        return np.asarray(onward_m + stretch * rises_m, dtype=np.float32)

    @cached_property
    def _elevations_m(self) -> Floats:
        assert self.graph.free.building is not None
        return self.graph.free.building.elevations_m(self.graph.positions)

    def _expect_waits(self, start: Floats, tracks: Floats, paths: Floats, chances: Floats, waits_m: float) -> Floats:
        """How long the person holds up a robot on each track, (c,), seconds. So robots go round a person who stands."""
        if np.square(paths - start).sum(axis=2).min() > (self._reach_m(self._usual) + waits_m) ** 2:
            return np.zeros(len(tracks))
        sight = self.graph.environment.triangles
        return np.asarray(self.step_s * measure_hold_ups(start, tracks, paths, chances, waits_m, sight))

    def _list(
        self, team: Lineup, row: int, numbers: dict[Point, int], stops: Stops, paths: Floats, chances: Floats
    ) -> RobotMoves:
        """The moves of one robot. ``numbers`` has the index of each lattice point among the stops."""
        kind = self._fleet.get(team.names[row], self._usual)
        smaller_m = self._widest_m - kind.clear_radius_m
        apart_m = self.apart_m - 2.0 * smaller_m
        waits_m = self.waits_m - smaller_m

        # Find the stop of each goal around the robot. Drop the goals that are occupied, or need a detour.
        taken = self.are_taken(stops.positions, team.obstacles, apart_m)
        x, y = team.positions[row].tolist()
        placements = len(self.graph)
        around = self._lattices[kind].around((x, y))
        first_placement = len(taken) - placements
        on_lattice = np.array([numbers.get((x, y), 0) for x, y in around.positions.tolist()])
        stop_rows: Ints = np.where(self._are_own_stops(around), on_lattice, first_placement + around.placements)
        is_free = np.append(True, ~taken[stop_rows[1:]])
        stop_rows[0] = 1 + row
        if (detours := find_detours(kind, team.blocked)) is not None:
            is_free[1:] &= detours.lengths_m((x, y), around.positions[1:]) < around.between_m[0, 1:] + MOST_DETOUR_M

        arrives_s, tracks = (array[is_free] for array in self._drives(kind, (x, y), team.late_s[row]))
        goals = around.positions[is_free]
        onward_m = around.onward_m[is_free]
        if detours is not None:
            onward_m = np.array([detours.to_placements_m((x, y)) for x, y in goals.tolist()], dtype=np.float32)
        onward_m = self._add_climbing(kind, goals, onward_m)
        waits_s = self._expect_waits(goals[0], tracks, paths, chances, waits_m)
        left_m = (np.maximum(arrives_s - self.move_s, 0.0) + waits_s) * kind.speed_m_s

        # Map each stop to its column in lengths_m (below), or to -1 if this robot cannot use the stop. The robot uses
        # only its own goals and the placements. It needs no goals of other robots, because the placements are dense
        # enough for positions that are far from it.
        columns = np.full(len(taken), -1)
        columns[stop_rows[is_free]] = placements + np.flatnonzero(is_free)
        columns[first_placement:] = np.where(taken[first_placement:], -1, np.arange(placements))
        if isinstance(kind.graph, WiderPlacements):
            columns[first_placement:][~kind.graph.alike] = -1

        lengths_m = np.hstack([onward_m, around.between_m[is_free]])
        # Setting off takes every robot the same time.
        pace = FORESIGHT_COSTS.set_off_m * (kind.speed_m_s / self.speed_m_s), float(kind.speed_m_s)
        return RobotMoves(
            row=row,
            kind=kind,
            apart_m=apart_m,
            goals=goals,
            lengths_m=around.between_m[0, is_free].astype(np.float64),
            arrives_s=arrives_s + waits_s,
            tracks=tracks,
            onward_m=onward_m,
            efforts_s2=square_times(lengths_m, np.arange(len(goals)), columns, left_m, *pace),
            chosen=int(np.hypot(*(goals - team.goals[row]).T).argmin()),
        )
