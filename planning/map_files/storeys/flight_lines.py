"""Makes flights of the middle lines that files have for stairs, or that readers derive."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final

import numpy as np
import shapely

from planning.arrays import Floats
from planning.building import Flight, Position
from planning.building_limits import FLIGHT_WIDTH_M, MOST_TURNS
from planning.map_files.storeys.joints import RAIL_M, SHORTEST_M
from planning.map_files.storeys.levels import Fit, Stairway

LEAST_WIDTH_M: Final = 0.6
MOST_WIDTH_M: Final = 10.0

BETWEEN_LEGS_M: Final = 2.0 * RAIL_M + 0.02
"""Between the two legs of a flight that turns back: their rails, and room for rounding."""

_STRAIGHT_M: Final = 0.25
"""A line that strays less from a straight one has no turn."""


def make_flight(path: Sequence[Position] | Floats, width_m: float) -> Flight:
    """A flight along points (n, 2), in whole millimetres, whose storeys are not yet known."""
    return Flight(tuple(map(tuple, np.round(path, 3).tolist())), 0, 0, round(width_m, 3))


def follow_line(line: Floats, levels: tuple[str, str], width_m: float | None, guess: str = "") -> Stairway:
    """The stairs along a line (n, 2), metres, that runs from the lower level to the upper one.

    A flight that turns back is made so narrow that its legs stay apart.
    """
    shape = shapely.LineString(line)
    path = shapely.get_coordinates(shape.simplify(_STRAIGHT_M))
    if len(path) > MOST_TURNS + 2:
        return Stairway(shape, levels, fault=f"a flight has at most {MOST_TURNS} turns")
    if shape.length < SHORTEST_M:
        return Stairway(shape, levels, fault=f"a flight is at least {SHORTEST_M:g} m long")
    if width_m is None:
        width_m, guess = FLIGHT_WIDTH_M, guess or f"stairs that state no width are {FLIGHT_WIDTH_M:g} m wide"
    if len(path) == MOST_TURNS + 2:
        width_m = min(width_m, shapely.LineString(path[:2]).distance(shapely.LineString(path[2:])) - BETWEEN_LEGS_M)
    if width_m < LEAST_WIDTH_M:
        return Stairway(shape, levels, fault=f"a flight is at least {LEAST_WIDTH_M:g} m wide")
    return Stairway(shape, levels, [Fit(make_flight(path, min(width_m, MOST_WIDTH_M)))], guess=guess)
