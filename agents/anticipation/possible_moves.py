"""The moves that a robot can make, and what they cost whatever the others do."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from functools import lru_cache
from typing import Final

import numpy as np

from agents.anticipation.constants import PURSUIT
from agents.anticipation.forecast import Walks
from agents.drivers.steering import ASIDE_RAD
from planning.arrays import Bools, Float32s, Floats
from planning.placements.placement_graph import PlacementGraph
from planning.readiness.lateness import square_times
from planning.readiness.lattice import KEPT, Lattice
from planning.readiness.moves import drive, measure_hold_ups
from protocol.messages import Point

ROWS: Final = 3.75
"""Rows of the lattice within a move. So a robot has some fifty moves, at any speed."""

BEYOND: Final = 0.7
"""Goals lie up to so many rows farther than a robot gets. Else it would zigzag to whichever is just in reach."""

SAME_M: Final = 1e-6

FORBIDDEN: Final = 1e6
"""The price of a goal where somebody else stands."""


@dataclass(frozen=True, eq=False)
class Lineup:
    """The k robots when their moves begin. Metres, map frame."""

    places: Floats
    """(k, 2) float, in free space."""
    goals: Floats
    """(k, 2) float: where they were sent last."""
    headings: Floats
    """(k, 2) float: the directions in which they drive, of length 1; 0 for who stands."""
    late_s: Floats
    """(k,) float: how long after the moves begin each leaves its place; below 0 if before."""
    relays: Sequence[int]
    """Those of the standing chain, from the base station outward."""
    obstacles: Floats
    """(m, 2) float: places where nobody else can stand."""
    agent: Floats
    """(1, 2) float: that of them where the agent stands; (0, 2) if it walks."""


@dataclass(eq=False)
class MoveChoice:
    """The c moves of a robot. With the first it stays."""

    goals: Floats
    """(c, 2) float, metres."""
    lengths_m: Floats
    """(c,) float: of the ways there."""
    arrives_s: Floats
    """(c,) float: when it can expect to be there."""
    onward_m: Float32s
    """(c, N): how far it is from there to each placement."""
    tracks: Floats
    """(c, t, 2) float, metres: where it is at each moment."""
    price: Floats
    """(c,) float: as far as it is known."""
    costs_s2: Float32s
    """(c, n): what it pays afterwards for a place in a chain: the square of the time that it takes to get there."""
    chosen: int
    """At first the one that leads on to where it was sent last."""


class PossibleMoves:
    """Lists moves on one map.

    Args:
        graph: placements on points.
        base: position of the base station, metres, map frame.
        speed_m_s: of the robots.
        apart_m: least distance between the places of two robots.
        braking_s: longest time that a robot needs to stand.
        waits_m: how near to the agent a robot has to wait for it.
        guesses: whether the agent's way is only guessed.
    """

    def __init__(
        self,
        graph: PlacementGraph,
        base: Point,
        speed_m_s: float,
        apart_m: float,
        braking_s: float,
        *,
        waits_m: float,
        guesses: bool,
    ) -> None:
        self._graph, self._base, self._waits_m = graph, base, waits_m
        self._speed_m_s, self._apart_m, self._braking_s = speed_m_s, apart_m, braking_s
        self._inertia_s = max(braking_s, PURSUIT.least_inertia_s * guesses)
        move_s = float(np.clip(PURSUIT.move_m / speed_m_s, *PURSUIT.move_s))
        self.times_s = np.linspace(0.0, move_s, PURSUIT.moments + 1)[1:]
        """(t,) float: the moments of a move."""
        self._lattice = Lattice(graph, move_s * speed_m_s / ROWS)
        self._reach_m = max(move_s * speed_m_s + BEYOND * self._lattice.spacing_m, 2.0 * self._lattice.spacing_m)
        self._drives = lru_cache(maxsize=KEPT)(self._find_drives)

    def of(self, team: Lineup, agent: Walks) -> tuple[list[MoveChoice], Floats, Bools]:
        """The moves of each robot; the n places of chains, (n, 2) metres; and which see each other, (n, n).

        The places are those of base station and robots, the placements, and the goals of all moves. The walks of
        the agent are for the time at which the moves begin, and for their moments.
        """
        away_m = np.array([self._lattice.lengths(place) for place in team.places])
        is_stop = away_m.min(axis=0) <= self._reach_m
        is_stop[: len(self._graph)] = True
        is_stop[is_stop] = ~self._are_taken(self._lattice.places[is_stop], team.obstacles)
        standing = np.tile(agent.chances @ agent.places[:, 0], (1, agent.places.shape[1], 1))
        walks = np.concatenate([agent.places, standing]), np.append((1.0 - agent.stands) * agent.chances, agent.stands)
        moves = [self._list(team, row, is_stop, own_m, walks) for row, own_m in enumerate(away_m)]
        return moves, *self._lattice.sight(np.vstack([self._base, team.places]), np.flatnonzero(is_stop))

    def _are_taken(self, goals: Floats, others: Floats) -> Bools:
        """Which goals (c, 2) are too near to any of some places (m, 2), metres: (c,) bool."""
        return np.asarray((np.square(goals[:, None] - others).sum(axis=2) < (self._apart_m - SAME_M) ** 2).any(axis=1))

    def _find_drives(self, here: Point, heading: Point, late_s: float) -> tuple[Floats, ...]:
        """Goals, lengths, tracks, prices of turns and times of arrival of all moves from a place, taken or not."""
        away_m, geodesics = self._lattice.lengths(np.array(here)), self._graph.geodesics
        near = away_m <= self._reach_m
        goals, lengths_m = np.vstack([here, self._lattice.places[near]]), np.append(0.0, away_m[near])
        along = (goals - here) @ heading / np.maximum(np.hypot(*(goals - here).T), SAME_M)
        turns_rad = np.arccos(np.clip(along, -1.0, 1.0)) * (lengths_m > SAME_M)
        # A body with wheels slows down for a slight turn, and stands for a sharp one.
        stops = 0.5 * (np.minimum(turns_rad / ASIDE_RAD, 1.0) ** 2 + turns_rad)
        lost_s = self._braking_s * stops
        driven_m = (self.times_s - late_s - lost_s[:, None]) * self._speed_m_s
        tracks = drive(goals[0], goals, driven_m, geodesics.environment.triangles, geodesics.paths)
        price = PURSUIT.turn * turns_rad + PURSUIT.slowed * self._inertia_s * stops
        return goals, lengths_m, tracks, price, late_s + lost_s + lengths_m / self._speed_m_s

    def _expect_waits(self, here: Floats, tracks: Floats, walks: Floats, chances: Floats) -> Floats:
        """How long the agent holds up a robot on each track, (c,), seconds. So robots go round somebody who stands."""
        if np.square(walks - here).sum(axis=2).min() > (self._reach_m + self._waits_m) ** 2:
            return np.zeros(len(tracks))
        sight = self._graph.environment.triangles
        return np.asarray(self.times_s[0] * measure_hold_ups(here, tracks, walks, chances, self._waits_m, sight))

    def _list(self, team: Lineup, row: int, is_stop: Bools, away_m: Floats, walks: tuple[Floats, Floats]) -> MoveChoice:
        """The moves of a robot that is so far from the places of the lattice, some of which can be in chains."""
        near, stops = away_m <= self._reach_m, np.flatnonzero(is_stop)
        every = self._drives(tuple(team.places[row].tolist()), tuple(team.headings[row].tolist()), team.late_s[row])
        free = np.append(True, is_stop[near])
        goals, lengths_m, tracks, price, arrives_s = (one[free] for one in every)
        waits_s = self._expect_waits(goals[0], tracks, *walks)
        left_m = (np.maximum(arrives_s - self.times_s[-1], 0.0) + waits_s) * self._speed_m_s
        off_m = np.hypot(*(goals - team.goals[row]).T)
        price += (PURSUIT.change + PURSUIT.inert * self._inertia_s * team.headings[row].any()) * (off_m > SAME_M)
        for agent in team.agent:
            price += PURSUIT.barred * (np.hypot(*(goals - agent).T) < self._apart_m + PURSUIT.beside_m)
        price[:1] += FORBIDDEN * self._are_taken(goals[:1], team.obstacles)

        ends = np.where((stops < len(self._graph)) | near[stops], stops, -1)  # far away, placements are fine enough
        ends, starts = np.append(np.full(1 + len(team.places), -1), ends), np.append(0, stops[near[stops]])
        pace, only = (PURSUIT.set_off_m, float(self._speed_m_s)), starts[:1]
        costs_s2 = square_times(self._lattice.between_m, starts, ends, left_m, *pace)
        costs_s2[:1] = square_times(away_m.astype(np.float32)[None], only, ends, left_m, *pace)
        back_m = lengths_m.astype(np.float32).reshape(-1, 1)
        costs_s2[:, 1 + row] = square_times(back_m, np.arange(len(goals)), only, left_m, *pace)[:, 0]
        onward_m = self._lattice.between_m[starts, : len(self._graph)]
        onward_m[0] = away_m[: len(self._graph)]
        return MoveChoice(goals, lengths_m, arrives_s + waits_s, onward_m, tracks, price, costs_s2, int(off_m.argmin()))
