"""Proven lower and upper bounds on the number of robots that keep contact whatever the agent does."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Final

import numpy as np
import shapely

from planning.arrays import Floats, Ints
from planning.environment import Environment
from planning.lookouts.choice import choose_lookouts
from planning.lookouts.overview import Overview
from planning.lookouts.relay_bound import count_surely_needed
from planning.lookouts.sharing import Shifts, assign_robots, draw_nearer, man_most
from planning.lookouts.zones import Zones, part_ground
from planning.placements.placement_graph import PlacementGraph

TRIES: Final = 12
"""Number of choices of lookouts that are compared on a floor of up to :data:`FEW` lookouts. Larger floors get fewer
tries."""

FEW: Final = 20

SECONDS: Final = 3.0
SECONDS_PER_PAIR: Final = 1.3e-5
"""The run time: a fixed part, and a part for each pair of reflex vertices. It was measured on a hospital with 907
reflex vertices."""

KEPT_SHARE: Final = 0.6
"""Share of the best choice's lookouts that the next choice keeps."""


@dataclass(frozen=True, eq=False)
class TeamSizes:
    """The team sizes that keep contact on a map with an agent that goes wherever it likes.

    Attributes:
        needed: the lower bound. There is a position that no chain of fewer relays reaches.
        enough: number of robots that keep contact if they know where the agent is; None if no proof was found.
        standing: number of robots that keep contact without moving, however fast the agent is; None if no proof was
            found.
        lookouts: (m, 2) float, metres: the positions that ``enough`` robots occupy in turn.
        zones: the region that each lookout watches, metres; the base station sees the rest.
        robots: (m,) int, from 0: the robot of each lookout.
        left_out: for each team size from ``needed`` to ``enough`` - 1, the lookouts that such a team cannot reach in
            time while it serves the other lookouts.
    """

    needed: int
    enough: int | None
    standing: int | None
    lookouts: Floats
    zones: list[shapely.Geometry]
    robots: Ints
    left_out: dict[int, list[int]]


def forecast_team_sizes(environment: Environment) -> float:
    """Seconds, roughly, that :func:`find_team_sizes` takes on a map."""
    return SECONDS + SECONDS_PER_PAIR * len(environment.reflex_vertices) ** 2


def find_team_sizes(graph: PlacementGraph, base: tuple[float, float], ratio: float) -> TeamSizes:
    """Find how many robots keep contact with an agent whatever it does.

    Args:
        graph: placements on points.
        base: (x, y), metres, map frame: the base station.
        ratio: how many times as fast as the agent the robots are.

    Returns:
        A lower and an upper bound, which may differ.
    """
    needed = count_surely_needed(graph.environment, graph.free, base)
    overview = Overview(graph, base)
    chosen = choose_lookouts(overview, np.ones(len(overview.places)), np.empty(0, np.int64))
    if chosen is None:
        return TeamSizes(
            needed=needed,
            enough=None,
            standing=None,
            lookouts=np.empty((0, 2)),
            zones=[],
            robots=np.empty(0, np.int64),
            left_out={},
        )
    if not len(chosen):
        return TeamSizes(
            needed=0, enough=0, standing=0, lookouts=np.empty((0, 2)), zones=[], robots=chosen, left_out={}
        )

    tries = int((TRIES - 1) * min(1.0, (FEW / len(chosen)) ** 2))
    fewest = _find_fewest(overview, chosen, needed, 3 * tries)  # these tries are cheap, as they assign no robots
    best = _staff(overview, chosen, ratio)
    rng = np.random.default_rng(0)
    for _ in range(tries):
        if len(fewest) > needed and (other := _vary(overview, best.zones.lookouts, rng)) is not None:
            best = min(best, _staff(overview, other, ratio), key=lambda watch: watch.cost)
    best = min(best, _staff(overview, fewest, ratio), key=lambda watch: watch.cost)

    robots = best.robots
    left_out = {}
    for number in range(needed, int(robots.max()) + 1):
        fewer = man_most(best.shifts, best.zones, number)
        if np.all(fewer >= 0):
            robots = fewer
            break
        left_out[number] = np.flatnonzero(fewer < 0).tolist()

    return TeamSizes(
        needed=needed,
        enough=int(robots.max()) + 1,
        standing=len(fewest),
        lookouts=overview.places[best.lookouts],
        zones=best.zones.polygons,
        robots=robots,
        left_out=left_out,
    )


def _find_fewest(overview: Overview, chosen: Ints, needed: int, tries: int) -> Ints:
    """The smallest of some choices of lookouts, beginning with ``chosen``. Speeds are ignored."""
    rng = np.random.default_rng(0)
    for _ in range(tries):
        if len(chosen) > needed and (other := _vary(overview, chosen, rng)) is not None:
            chosen = min(other, chosen, key=len)
    return chosen


def _vary(overview: Overview, chosen: Ints, rng: np.random.Generator) -> Ints | None:
    """Another choice of lookouts, which keeps some of these; None if none is found."""
    taste = rng.uniform(0.7, 1.0, len(overview.places))
    return choose_lookouts(overview, taste, chosen[rng.random(len(chosen)) < KEPT_SHARE])


@dataclass(frozen=True, eq=False)
class _Watch:
    """Lookouts, and the robots that occupy them."""

    zones: Zones
    lookouts: Ints
    shifts: Shifts
    robots: Ints

    @property
    def cost(self) -> tuple[int, int]:
        """The highest robot's number, then the number of conflicts. Less is better."""
        return int(self.robots.max()), int(np.count_nonzero(self.shifts.conflicts))


def _staff(overview: Overview, chosen: Ints, ratio: float) -> _Watch:
    """Divide the ground among chosen lookouts, and assign robots to them."""
    zones = part_ground(overview, chosen)
    lookouts = draw_nearer(overview, zones, ratio)
    shifts = Shifts(overview.distances[np.ix_(lookouts, lookouts)], ratio * zones.apart)
    return _Watch(zones, lookouts, shifts, assign_robots(shifts))
