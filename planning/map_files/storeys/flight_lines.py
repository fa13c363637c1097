"""Makes flights from the centre lines of stairs and ramps, which files state or readers derive."""

from __future__ import annotations

import math
from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import pairwise
from typing import Final

import numpy as np
import shapely

from planning.arrays import Floats
from planning.building import Flight, Position
from planning.building_limits import FLIGHT_WIDTH_M, MOST_LANDINGS, MOST_TURNS
from planning.map_files.storeys.joints import RAIL_M, ROUNDING_M, SHORTEST_M, SILL_M, STRAIGHT_M
from planning.map_files.storeys.shown_joints import Fit, Stairway
from planning.map_files.storeys.stacking import LANDING_M

LEAST_WIDTH_M: Final = 0.6
MOST_WIDTH_M: Final = 10.0

BETWEEN_LEGS_M: Final = 2.0 * RAIL_M + 0.02
"""Gap between the two legs of a flight that turns back: their rails, and room for rounding."""

STRAY_M: Final = 0.25
"""Greatest deviation from a straight line that does not count as a turn."""

_FARTHEST_M: Final = 2.5
"""Greatest distance between the end of a flight and the floor that it leads to."""

_SHARES: Final = (0.5, 1.0, 0.0, 0.75, 0.25)
"""Shares of a short flight's missing length that are added at its foot, in the order in which they are tried."""

_LENGTHENED_NOTE: Final = (
    "stairs that are short, or that turn near an end, were made longer by some of the floor in front of them"
)
_ADDED_LANDING_NOTE: Final = f"stairs that end up to {_FARTHEST_M:g} m short of their floor were given a landing"


def make_flight(path: Sequence[Position] | Floats, width_m: float) -> Flight:
    """A flight along points (n, 2), in whole millimetres, whose storeys are not yet known."""
    return Flight(tuple(map(tuple, np.round(path, 3).tolist())), 0, 0, round(width_m, 3))


def follow_line(
    line: Floats, levels: tuple[str, str], width_m: float | None, landings: Sequence[shapely.Geometry] = ()
) -> Stairway:
    """Return the stairs along a line (n, 2), metres, that runs from the lower level to the upper one.

    The stairs are level where the line crosses one of ``landings``. A flight that turns back is narrowed until its legs
    stay apart. A flight that is too short for its gates is extended onto the floor in front of its steps. The last
    candidates in ``fits`` are narrower, in case a landing is shared with other stairs.
    """
    shape = shapely.LineString(line)
    path = shapely.get_coordinates(shape.simplify(STRAY_M))
    if len(path) > MOST_TURNS + 2:
        return Stairway(shape, levels, fault=f"a flight of stairs has at most {MOST_TURNS} turns")
    if not np.diff(path, axis=0).any(axis=1).all():
        return Stairway(shape, levels, fault="they end where they begin")

    guess = ""
    if width_m is None:
        width_m = FLIGHT_WIDTH_M
        guess = f"stairs that state no width are {FLIGHT_WIDTH_M:g} m wide"
    legs = [shapely.LineString(leg) for leg in pairwise(path)]
    apart_m = (leg.distance(other) for number, leg in enumerate(legs) for other in legs[number + 2 :])
    width_m = min(width_m, MOST_WIDTH_M, *(it - BETWEEN_LEGS_M for it in apart_m))
    if width_m < LEAST_WIDTH_M:
        return Stairway(shape, levels, fault=f"a flight of stairs is at least {LEAST_WIDTH_M:g} m wide")

    level_m = _find_level_stretches(shapely.LineString(path), landings)
    widths_m = dict.fromkeys(max(it, LEAST_WIDTH_M) for it in (width_m, width_m - BETWEEN_LEGS_M, 0.7 * width_m))
    fits = [fit for it in widths_m for fit in _lengthen(path, it, level_m)]
    return Stairway(shape, levels, fits, guesses=(guess, _LENGTHENED_NOTE if any(fits[0].longer_m) else ""))


def reach_floors(
    stairway: Stairway, floors: Sequence[shapely.Geometry], grounds: Sequence[shapely.Geometry]
) -> Stairway:
    """Return the same stairs with further candidate flights, whose ends are extended by landings to meet the floor.

    A flight is cut out of the floor of both its storeys. So a long flight can remove the floor in front of a shorter
    flight below it.

    Args:
        stairway: stairs between two levels.
        floors: the floor of the lower level and of the upper level.
        grounds: the area over which a flight may continue, on each of these levels.
    """
    fits = []
    for fit in stairway.fits:
        flight = fit.flight
        path = np.array(fit.flight.path)
        outward = path[[0, -1]] - path[[1, -2]]
        outward /= np.hypot(*outward.T)[:, None]
        steps = path[[0, -1]] - outward * np.array(fit.longer_m)[:, None]
        ends = zip(steps, outward, fit.longer_m, floors, grounds, strict=True)
        gaps_m = np.array([_measure_gap(*end, flight.width_m) for end in ends])
        if np.isfinite(gaps_m).all() and gaps_m.any():
            path[[0, -1]] += outward * gaps_m[:, None]
            before_m, after_m = gaps_m.tolist()
            stretches = (-before_m, 0.0), *flight.landings_m, (flight.length_m, flight.length_m + after_m)
            landings_m = tuple((a + before_m, b + before_m) for a, b in stretches if b > a)
            longer = replace(flight, path=make_flight(path, flight.width_m).path, landings_m=landings_m)
            longer_m = fit.longer_m[0] * (not before_m), fit.longer_m[1] * (not after_m)
            fits.append(Fit(longer, fit.added, longer_m, _ADDED_LANDING_NOTE))
    return replace(stairway, fits=[*stairway.fits, *fits])


def _measure_gap(
    step: Floats, outward: Floats, longer_m: float, floor: shapely.Geometry, ground: shapely.Geometry, width_m: float
) -> float:
    """Return how much longer a flight must be to reach the floor; inf if it cannot reach it.

    The flight already extends ``longer_m`` beyond its last step, which is at ``step`` (2,).
    """

    def strip(from_m: float, to_m: float, share: float) -> shapely.Polygon:
        line = shapely.LineString([step + from_m * outward, step + to_m * outward])
        return line.buffer(0.5 * share * width_m, cap_style="flat")

    if shapely.covers(floor, strip(longer_m + SILL_M, longer_m + LANDING_M, 0.2)):
        return 0.0
    for gap_m in np.arange(0.1, _FARTHEST_M, 0.1).tolist():
        end_m = longer_m + gap_m
        if shapely.covers(floor, strip(end_m, end_m + LANDING_M, 0.2)):
            return float(gap_m) if shapely.covers(ground, strip(SILL_M, end_m + SILL_M, 0.7)) else math.inf
    return math.inf


def as_ramp(stairway: Stairway) -> Stairway:
    """Return the same stairway as a ramp."""
    fits = [fit._replace(flight=replace(fit.flight, is_ramp=True)) for fit in stairway.fits]
    return replace(stairway, fits=fits, is_ramp=True)


def _find_level_stretches(path: shapely.LineString, landings: Sequence[shapely.Geometry]) -> list[tuple[float, float]]:
    """Return the distances along a path, in metres, at which it enters and leaves each of some landings."""
    crossed = (shapely.get_coordinates(path.intersection(landing)) for landing in landings)
    along_m = (shapely.line_locate_point(path, shapely.points(points)) for points in crossed if len(points))
    return [(float(it.min()), float(it.max())) for it in along_m][: MOST_LANDINGS - 2]


def _lengthen(path: Floats, width_m: float, level_m: Sequence[tuple[float, float]]) -> Iterator[Fit]:
    """The flights along a path (n, 2) with as much level floor at the ends as they need."""
    outward = path[[0, -1]] - path[[1, -2]]
    legs_m = np.hypot(*outward.T)
    length_m = shapely.LineString(path).length
    needed_m = np.maximum(STRAIGHT_M + 0.5 * width_m + ROUNDING_M - legs_m, 0.0) * (len(path) > 2)
    lack_m = max(SHORTEST_M + ROUNDING_M - length_m - needed_m.sum(), 0.0)
    for share in _SHARES if lack_m else (0.0,):
        longer = path.copy()
        added_m = needed_m + lack_m * np.array([share, 1.0 - share])
        longer[[0, -1]] += outward * (added_m / legs_m)[:, None]
        before_m, after_m = added_m.tolist()
        stretches = (-before_m, 0.0), *level_m, (length_m, length_m + after_m)
        landings_m = tuple((a + before_m, b + before_m) for a, b in stretches if b - a > 2.0 * ROUNDING_M)
        yield Fit(replace(make_flight(longer, width_m), landings_m=landings_m), longer_m=(before_m, after_m))
