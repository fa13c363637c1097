"""Makes flights of the middle lines that files have for stairs, or that readers derive."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import Final

import numpy as np
import shapely

from planning.arrays import Floats
from planning.building import Flight, Position
from planning.building_limits import FLIGHT_WIDTH_M, MOST_TURNS
from planning.map_files.storeys.joints import RAIL_M, SHORTEST_M, STRAIGHT_M
from planning.map_files.storeys.levels import Fit, Stairway

LEAST_WIDTH_M: Final = 0.6
MOST_WIDTH_M: Final = 10.0

BETWEEN_LEGS_M: Final = 2.0 * RAIL_M + 0.02
"""Between the two legs of a flight that turns back: their rails, and room for rounding."""

_STRAY_M: Final = 0.25
"""A line that strays less from a straight one has no turn."""

_ROUNDING_M: Final = 0.005
_LONGER: Final = (
    "stairs that are short, or that turn near an end, were made longer by some of the floor in front of them"
)


def make_flight(path: Sequence[Position] | Floats, width_m: float) -> Flight:
    """A flight along points (n, 2), in whole millimetres, whose storeys are not yet known."""
    return Flight(tuple(map(tuple, np.round(path, 3).tolist())), 0, 0, round(width_m, 3))


def follow_line(line: Floats, levels: tuple[str, str], width_m: float | None) -> Stairway:
    """The stairs along a line (n, 2), metres, that runs from the lower level to the upper one.

    A flight that turns back is made so narrow that its legs stay apart. One that is too short for its gates begins
    on the floor in front of its steps.
    """
    shape = shapely.LineString(line)
    path = shapely.get_coordinates(shape.simplify(_STRAY_M))
    if len(path) > MOST_TURNS + 2:
        return Stairway(shape, levels, fault=f"a flight has at most {MOST_TURNS} turns")
    if not np.diff(path, axis=0).any(axis=1).all():
        return Stairway(shape, levels, fault="they end where they begin")
    guess = ""
    if width_m is None:
        width_m, guess = FLIGHT_WIDTH_M, f"stairs that state no width are {FLIGHT_WIDTH_M:g} m wide"
    for turn in range(1, len(path) - 2):
        before, after = shapely.LineString(path[: turn + 1]), shapely.LineString(path[turn + 1 :])
        width_m = min(width_m, before.distance(after) - BETWEEN_LEGS_M)
    if width_m < LEAST_WIDTH_M:
        return Stairway(shape, levels, fault=f"a flight is at least {LEAST_WIDTH_M:g} m wide")
    width_m = min(width_m, MOST_WIDTH_M)
    paths = [*_lengthen(path, width_m)]
    fits = [Fit(make_flight(it, width_m)) for it in paths]
    return Stairway(shape, levels, fits, guesses=(guess, "" if np.array_equal(paths[0], path) else _LONGER))


def _lengthen(path: Floats, width_m: float) -> Iterator[Floats]:
    """A path (n, 2) with its ends moved out as far as a flight needs. A straight one can grow at either end."""
    outward = path[[0, -1]] - path[[1, -2]]
    legs_m = np.hypot(*outward.T)
    needed_m = np.zeros(2)
    if len(path) > 2:
        needed_m = np.maximum(STRAIGHT_M + 0.5 * width_m + _ROUNDING_M - legs_m, 0.0)
    lack_m = SHORTEST_M + _ROUNDING_M - shapely.LineString(path).length - needed_m.sum()
    for share in (0.5, 1.0, 0.0) if lack_m > 0.0 else (0.0,):
        longer = path.copy()
        longer[[0, -1]] += outward * ((needed_m + max(lack_m, 0.0) * np.array([share, 1.0 - share])) / legs_m)[:, None]
        yield longer
