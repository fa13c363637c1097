"""How many robots hold the agent whatever it does: bounds from below and from above, both proven."""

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
"""Choices of lookouts that are compared on a floor of up to :data:`FEW` lookouts; fewer on larger ones."""

FEW: Final = 20

SECONDS: Final = 3.0
SECONDS_PER_PAIR: Final = 1.3e-5
"""Of reflex vertices of the map, measured in a hospital of 907 of them."""

KEPT_SHARE: Final = 0.6
"""Of the best choice, when the next one is made from it."""


@dataclass(frozen=True, eq=False)
class TeamSizes:
    """What a team is worth on a map, against an agent that goes wherever it likes.

    Attributes:
        needed: fewer robots cannot hold it: there is a place to which no chain of fewer relays reaches.
        enough: number of robots that hold it, if they know where it is; None if no proof was found.
        standing: number of robots that hold it without moving, however fast it is; None likewise.
        lookouts: (m, 2) float, metres: the places that ``enough`` robots man in turn.
        zones: what is looked at from each, metres; the base station sees the rest.
        robots: (m,) int, from 0: which robot mans each lookout.
        left_out: by number of robots from ``needed`` to ``enough`` - 1, the lookouts that they cannot man in time,
            besides the others.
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
    """Find how many robots hold an agent whatever it does.

    Args:
        graph: placements on points.
        base: (x, y), metres, map frame: the base station.
        ratio: how many times as fast as the agent the robots are.

    Returns:
        Bounds; they need not meet.
    """
    needed = count_surely_needed(graph.environment, graph.free, base)
    overview = Overview(graph, base)
    chosen = choose_lookouts(overview, np.ones(len(overview.places)), np.empty(0, np.int64))
    if chosen is None:
        return TeamSizes(needed, None, None, np.empty((0, 2)), [], np.empty(0, np.int64), {})
    if not len(chosen):
        return TeamSizes(0, 0, 0, np.empty((0, 2)), [], chosen, {})
    tries = int((TRIES - 1) * min(1.0, (FEW / len(chosen)) ** 2))
    fewest = _find_fewest(overview, chosen, needed, 3 * tries)  # they are cheap, as nobody mans them
    best = _man(overview, chosen, ratio)
    rng = np.random.default_rng(0)
    for _ in range(tries):
        if len(fewest) > needed and (other := _vary(overview, best.zones.lookouts, rng)) is not None:
            best = min(best, _man(overview, other, ratio), key=lambda watch: watch.worth)
    best = min(best, _man(overview, fewest, ratio), key=lambda watch: watch.worth)
    robots = best.robots
    left_out = {}
    for number in range(needed, int(robots.max()) + 1):
        fewer = man_most(best.shifts, best.zones, number)
        if np.all(fewer >= 0):
            robots = fewer
            break
        left_out[number] = np.flatnonzero(fewer < 0).tolist()
    places = overview.places[best.lookouts]
    return TeamSizes(needed, int(robots.max()) + 1, len(fewest), places, best.zones.polygons, robots, left_out)


def _find_fewest(overview: Overview, chosen: Ints, needed: int, tries: int) -> Ints:
    """The smallest of some choices of lookouts, beginning with one. Speeds have no part in it."""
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
    """Lookouts, and the robots that man them."""

    zones: Zones
    lookouts: Ints
    shifts: Shifts
    robots: Ints

    @property
    def worth(self) -> tuple[int, int]:
        """Less is better."""
        return int(self.robots.max()), int(np.count_nonzero(self.shifts.conflicts))


def _man(overview: Overview, chosen: Ints, ratio: float) -> _Watch:
    """Part the ground among chosen lookouts, and find robots for them."""
    zones = part_ground(overview, chosen)
    lookouts = draw_nearer(overview, zones, ratio)
    shifts = Shifts(overview.distances[np.ix_(lookouts, lookouts)], ratio * zones.apart)
    return _Watch(zones, lookouts, shifts, assign_robots(shifts))
