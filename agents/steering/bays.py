"""Finds *bays*: positions at which robots wait while a person comes off a narrow flight of stairs.

A *gate* is the line across the first or the last step of a flight. Positions are metres on the storey at one gate.
"""

from __future__ import annotations

from collections.abc import Sequence
from functools import lru_cache
from typing import Final, NamedTuple

import numpy as np

from agents.steering.snapshot import Teammate
from agents.steering.stairs import in_mouth_m
from planning.arrays import Floats
from planning.building import Building, Gate
from planning.environment.certain_sight import pulled_inside
from planning.paths.geodesic import GeodesicMap
from protocol.messages import Point

GRID_SPACING_M = 0.4
"""Spacing of the grid from which bays are chosen."""

FARTHEST_M = 8.0
"""Greatest path length from the gate to a bay."""

PASSES_M: Final = 0.7
"""A person can pass a bay if there is a free position this far to its side, as seen from the gate."""

BLOCKS_M: Final = 2.0
"""If a person cannot pass a bay, at least this much is added to the room that the bay lacks. More is added near the
gate."""

APART_M: Final = 0.3
"""The gap wanted between the reserved areas of two robots in their bays."""

MISSING_ROOM_WEIGHT: Final = 4.0
"""Each metre of room that a bay lacks costs as much as this many metres of driving."""


class Bays(NamedTuple):
    """The n positions near a gate or a door at which a robot can wait."""

    places: Floats
    """(n, 2), n ≥ 1: the positions."""
    lacks_m: Floats
    """(n,): the room that each bay lacks to be out of the person's way; 0 if it is out of the way."""


@lru_cache(maxsize=16)
def list_bays(routes: GeodesicMap, building: Building, gate: Gate, clear_m: float) -> Bays:
    """The bays at a gate, for a robot with these shortest paths and this clearance. No bay is on a flight."""
    foot = routes.nearest(gate.at(gate.storey, -clear_m))
    steps = np.arange(-FARTHEST_M, FARTHEST_M, GRID_SPACING_M)
    grid = foot + np.stack(np.meshgrid(steps, steps), axis=-1).reshape(-1, 2)
    places = pulled_inside(routes.environment, grid)  # a narrow corridor can lie between the grid's lines
    places = places[(np.hypot(*(places - grid).T) < GRID_SPACING_M) & routes.environment.contains(places)]
    places = np.vstack([foot, places[(building.settle_all(places) == places).all(axis=1)]])

    walks_m = routes.lengths(foot, places)
    places = places[walks_m <= FARTHEST_M]
    walks_m = walks_m[walks_m <= FARTHEST_M]

    # Two positions are beside each other if neither is much farther from the gate than the other.
    apart_m = np.linalg.norm(places[:, None] - places, axis=2)
    is_beside = (apart_m >= PASSES_M) & (apart_m < 2.0 * PASSES_M) & (abs(walks_m[:, None] - walks_m) < 0.5 * apart_m)
    rows, others = np.nonzero(is_beside)
    can_pass = np.isin(np.arange(len(places)), rows[routes.environment.line_of_sight(places[rows], places[others])])

    lacks_m = np.max([in_mouth_m(one, places, clear_m) for one in building.gates_of[gate.storey]], axis=0)
    return Bays(places, lacks_m + ~can_pass * (BLOCKS_M + 0.5 * (FARTHEST_M - walks_m)))


def choose_bay(routes: GeodesicMap, bays: Bays, position: Point, ground_m: float, mates: Sequence[Teammate]) -> Point:
    """The best bay for a robot at a position: near, out of the way, and clear of where its teammates want to be.

    The cost of a bay is the path length to it, plus :data:`MISSING_ROOM_WEIGHT` times the room that it lacks.
    """
    lacks_m = bays.lacks_m.copy()
    for mate in mates:
        apart_m = np.hypot(*(bays.places - mate.intention[-1]).T)
        lacks_m += np.maximum(ground_m + mate.ground_m + APART_M - apart_m, 0.0)

    x, y = bays.places[
        np.argmin(routes.lengths(routes.nearest(position), bays.places) + MISSING_ROOM_WEIGHT * lacks_m)
    ].tolist()
    return x, y
