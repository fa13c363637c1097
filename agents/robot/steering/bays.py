"""Finds the bays in which a robot waits while somebody passes a door, a corridor or a flight of stairs.

A bay is judged by the room that it *lacks* to be out of the way (:mod:`planning.steering.narrows`). Positions are
metres in the map frame.
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final, NamedTuple

import numpy as np

from agents.robot.steering.snapshot import Teammate
from planning.arrays import Floats
from planning.environment.certain_sight import pulled_inside
from planning.paths.geodesic import GeodesicMap
from planning.steering.narrows import Narrows
from protocol.messages import Point

GRID_STEPS: Final = 12
"""The grid from which bays are chosen has this many steps from its middle to each edge."""

SEARCHES_M: Final = (2.5, 7.5, 20.0, 50.0)
"""The distances within which a robot looks for a bay, one after the other, until it has found a good one."""

BARS_M: Final = 2.0
"""The room that a position lacks if a robot bars the way there."""

ROOMY: Final = ((0.2, 0.2), (0.5, 0.1))
"""Each pair has a spare width beside the robot, and the room that a bay lacks if it leaves the person less."""

APART_M: Final = 0.3
"""The gap wanted between the reserved areas of two robots in their bays."""

MISSING_ROOM_WEIGHT: Final = 4.0
"""Each metre of room that a bay lacks costs as much as this many metres of driving."""


class Bays(NamedTuple):
    """The n positions among which a robot chooses its bay."""

    places: Floats
    """(n, 2): the positions."""
    lacks_m: Floats
    """(n,): the room that each lacks; 0 if it is well out of the way."""


def list_places(routes: GeodesicMap, middle: Floats, within_m: float) -> Floats:
    """Positions (n, 2) on a grid round a middle (2,), at which a robot with these shortest paths can stand."""
    spacing_m = within_m / GRID_STEPS
    steps = spacing_m * np.arange(-GRID_STEPS, GRID_STEPS + 1)
    grid = middle + np.stack(np.meshgrid(steps, steps), axis=-1).reshape(-1, 2)

    places = pulled_inside(routes.environment, grid)  # a narrow corridor can lie between the grid's lines
    places = places[(np.hypot(*(places - grid).T) < spacing_m) & routes.environment.contains(places)]
    return np.asarray(places[(routes.environment.space.settle_all(places) == places).all(axis=1)])


def judge_places(places: Floats, narrows: Narrows) -> Bays:
    """Positions (n, 2) with the room that each lacks to let a person pass."""
    lacks_m = np.where(narrows.bars(places), BARS_M, 0.0)
    for spare_m, lack_m in ROOMY:
        lacks_m += lack_m * narrows.bars(places, spare_m)
    return Bays(places, lacks_m)


def price_bays(bays: Bays, drives_m: Floats, ground_m: float, mates: Sequence[Teammate]) -> Floats:
    """The cost (n,) of each bay, in metres of driving. ``drives_m`` (n,) has the robot's path lengths to the bays.

    A good bay is near, out of the way, and clear of where the robot's teammates want to be.
    """
    lacks_m = bays.lacks_m.copy()
    for mate in mates:
        apart_m = np.hypot(*(bays.places - mate.intention[-1]).T)
        lacks_m += np.maximum(ground_m + mate.ground_m + APART_M - apart_m, 0.0)
    return np.asarray(drives_m + MISSING_ROOM_WEIGHT * lacks_m)


def choose_bay(routes: GeodesicMap, bays: Bays, position: Point, ground_m: float, mates: Sequence[Teammate]) -> Point:
    """The cheapest of at least one bay, for a robot at a position."""
    drives_m = routes.lengths(routes.nearest(position), bays.places)
    x, y = bays.places[price_bays(bays, drives_m, ground_m, mates).argmin()].tolist()
    return x, y
