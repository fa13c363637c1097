"""Lays a flight into a stairwell for which the file shows only the outline and the entrances, and no steps.

If both levels enter the well at the same end, the flight turns back half way. If they enter at opposite ends, the
flight is straight. In an L-shaped well, the flight turns once. A landing is placed behind each door. For wells of other
shapes, :mod:`planning.map_files.storeys.well_paths` searches for a flight.
"""

from __future__ import annotations

import math
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from itertools import pairwise
from typing import Final

import numpy as np
import shapely
from shapely.geometry.base import BaseGeometry

from planning.arrays import Floats
from planning.building import Flight, Position
from planning.environment.plan_doubts import OPEN_STAIRS
from planning.map_files.feature_roles import Climb
from planning.map_files.storeys.flight_lines import BETWEEN_LEGS_M, LEAST_WIDTH_M, MOST_WIDTH_M, as_ramp, make_flight
from planning.map_files.storeys.shafts import CLOSED_KINDS, WALL_M, Shaft, stack_shafts
from planning.map_files.storeys.shown_joints import Cabin, Fit, Stairway
from planning.map_files.storeys.well_paths import SIDE_M, search_well

_LANDINGS_M: Final = (1.3, 1.0, 2.0, 2.8)
"""The depths of a landing that are tried."""
_DOOR_M: Final = 0.6
"""Least length of an entrance that has to open onto a landing."""
_OPEN_SHARE: Final = 0.7
"""If at least this share of a well's end is an entrance, that end needs no landing."""
_AROUND_M: Final = 0.5
"""Greatest distance by which an entrance may lie outside its well."""
_RECTANGLE_SHARE: Final = 0.8
"""A well that fills less than this share of its bounding box may have the shape of an L."""

_ASKEW_M: Final = 0.6
"""The far wall of a well may be slanted: one end of that wall may be this much nearer than the other end."""
_ROUND_SHARE: Final = 0.9
"""A well that fills more than this share of its bounding circle holds spiral stairs."""

_STEEP_M: Final = 4.0
"""Length below which a flight between two doors is tried last, because it is too steep for a storey."""

_GUESS: Final = (
    "the file shows stairwells without steps: each flight was laid from the entrance below to the one above, and "
    "turns back if both are at one end; `sightline map` with --picture draws them"
)
_NO_DOOR: Final = "the entrance of a stairwell without a door is a guess: it is open wherever it borders a corridor"


@dataclass(frozen=True)
class _End:
    """The box around a well, as seen from one end: s runs from there along the box, and t across it."""

    corner: Floats
    along: Floats
    across: Floats
    length_m: float
    width_m: float

    def at(self, s: float, t: float) -> Position:
        x, y = (self.corner + s * self.along + t * self.across).tolist()
        return x, y

    def box(self, from_m: float, to_m: float, wider_m: float = 0.0) -> shapely.Polygon:
        low = -wider_m
        high = self.width_m + wider_m
        return shapely.Polygon([self.at(from_m, low), self.at(to_m, low), self.at(to_m, high), self.at(from_m, high)])

    def reach_m(self, well: BaseGeometry) -> float:
        """Return how far from this end a well has its whole width. The far wall of a hand-drawn well is askew."""
        beyond = self.box(self.length_m - _ASKEW_M, self.length_m, -SIDE_M).difference(well.buffer(WALL_M))
        along_m = (shapely.get_coordinates(beyond) - self.corner) @ self.along
        return float(along_m.min(initial=self.length_m))

    def is_open(self, shaft: Shaft) -> bool:
        """Return whether a person walks straight onto the steps at this end."""
        entrance = shapely.intersection(shaft.entrances, self.box(-_AROUND_M, 0.2, -SIDE_M / 2))
        return entrance.length >= _OPEN_SHARE * self.width_m

    def landings(self, shaft: Shaft) -> dict[float, list[shapely.Geometry]]:
        """Return the floor that leads from a level to a flight at this end, by the depth at which the flight begins."""
        if self.is_open(shaft):
            return {0.0: [*shaft.doorways(self.box(-_AROUND_M, 0.2, -SIDE_M / 2))]}
        found: dict[float, list[shapely.Geometry]] = {}
        for depth_m in _LANDINGS_M:
            near = self.box(-_AROUND_M, depth_m, _AROUND_M)
            if depth_m < 0.5 * self.length_m and shapely.intersection(shaft.entrances, near).length >= _DOOR_M:
                landing = shapely.buffer(shaft.shape, -WALL_M, join_style="mitre").intersection(near)
                found[depth_m] = [landing, *shaft.doorways(near)]
        return found


def find_stairways(
    wells: Sequence[Shaft], climb: Climb, elevations_m: Mapping[str, float], spaces: Mapping[str, shapely.Geometry]
) -> Iterator[Stairway]:
    """Yield the stairways of one kind, from each well to the next well above. ``spaces`` has each level's floor."""
    for stack in stack_shafts(wells, elevations_m):
        if len(stack) == 1 and climb is not Climb.RAMP:  # a ramp on a single level is floor
            yield Stairway(stack[0].shape, (stack[0].level,), fault="no other level has stairs there")
        for lower, upper in pairwise(stack):
            levels = (lower.level, upper.level)
            whole = shapely.union(lower.shape, upper.shape)
            is_round = climb is Climb.STAIRS and whole.area > _ROUND_SHARE * shapely.minimum_bounding_circle(whole).area
            kind = Climb.SPIRAL if is_round else climb
            stairway = _find_flights(lower, upper, kind)
            floors = shapely.union_all([shapely.intersection(spaces.get(it), whole.envelope) for it in levels])
            cabin = whole.difference(floors).buffer(-WALL_M, join_style="mitre")
            doorways = {it.level: shapely.union_all(it.doorways()) for it in (lower, upper)}
            closed = Cabin(cabin, doorways, kind=CLOSED_KINDS[kind])
            yield as_ramp(stairway) if climb is Climb.RAMP else replace(stairway, closed=closed)


def _find_flights(lower: Shaft, upper: Shaft, climb: Climb) -> Stairway:
    common = shapely.intersection(lower.shape, upper.shape)
    whole = shapely.union(lower.shape, upper.shape)
    levels = lower.level, upper.level
    if climb in (Climb.ESCALATOR, Climb.SPIRAL):
        return Stairway(common, levels)
    if shapely.is_empty([lower.entrances, upper.entrances]).any():
        return Stairway(common, levels, fault="no door leads into the stairwell on both levels")

    may_search = climb is Climb.STAIRS and lower.has_doors and upper.has_doors
    # A level may show only the steps that its floor does not cover. Its entrance then lies outside the common area.
    fits = _fill(common, lower, upper) or _fill(whole, lower, upper)
    if fits is None and not may_search:
        return Stairway(common, levels, fault="the file does not show which end is the lower one")
    fits = [*(fits or ()), *(search_well(whole, lower, upper) if climb is Climb.STAIRS else ())]
    fits.sort(key=lambda it: it.flight.length_m < _STEEP_M and may_search)

    doubt = OPEN_STAIRS if lower.is_open_by_guess or upper.is_open_by_guess else ""
    fault = "no flight of stairs fits between the entrances of the stairwell"
    return Stairway(common, levels, fits, fault=fault, guesses=(_GUESS, _NO_DOOR if doubt else ""), doubt=doubt)


def _fill(well: BaseGeometry, lower: Shaft, upper: Shaft) -> list[Fit] | None:
    """The flights that fill a rectangular or L-shaped well; None if both levels have entrances at both ends."""
    ends = _find_ends(well)
    room = well.buffer(WALL_M)
    fits = (
        [*_bent(ends, well.area, lower, upper)]
        if well.area < _RECTANGLE_SHARE * ends[0].length_m * ends[0].width_m
        else []
    )
    for one, other in (ends[::2], ends[1::2]):
        feet, heads = (_entered(shaft, one, other) for shaft in (lower, upper))
        if len(feet) == len(heads) == 2 and not fits:
            if any(end.is_open(lower) or end.is_open(upper) for end in (one, other)) or one is ends[1]:
                return None
            continue
        fits += [
            fit for foot in feet for head in heads if foot is not head for fit in _straight(foot, head, lower, upper)
        ]
        fits += [fit for foot in feet for head in heads if foot is head for fit in _turning(foot, well, lower, upper)]
        if fits := [fit for fit in fits if room.covers(fit.flight.outline())]:
            break
    return fits


def _find_ends(well: shapely.Geometry) -> list[_End]:
    """The four sides of the box around a well, in turn, starting with a short one."""
    corners = shapely.get_coordinates(shapely.orient_polygons(shapely.oriented_envelope(well)))[:4]
    ends = []
    for index, corner in enumerate(corners):
        along = corners[(index + 1) % 4] - corner
        across = corners[index - 1] - corner
        length_m = float(np.hypot(*along))
        width_m = float(np.hypot(*across))
        ends.append(_End(corner, along / length_m, across / width_m, length_m, width_m))
    return ends if ends[0].length_m >= ends[0].width_m else [*ends[1:], ends[0]]


def _entered(shaft: Shaft, *ends: _End) -> list[_End]:
    """Return the ends at which a level enters a well. Open ends take precedence over doors."""
    return [end for end in ends if end.is_open(shaft)] or [end for end in ends if end.landings(shaft)]


def _straight(foot: _End, head: _End, lower: Shaft, upper: Shaft) -> Iterator[Fit]:
    width_m = min(foot.width_m - 2 * SIDE_M, MOST_WIDTH_M)
    for first_m, below in foot.landings(lower).items() if width_m >= LEAST_WIDTH_M else ():
        for last_m, above in head.landings(upper).items():
            path = foot.at(first_m, 0.5 * foot.width_m), head.at(last_m, 0.5 * head.width_m)
            yield Fit(make_flight(path, width_m), (below, above))


def _turning(end: _End, well: BaseGeometry, lower: Shaft, upper: Shaft) -> Iterator[Fit]:
    """Yield flights that go up one side of a well and come back on the other. Left turns come first."""
    width_m = min(0.5 * (end.width_m - BETWEEN_LEGS_M) - SIDE_M, 0.25 * end.length_m)
    sides = SIDE_M + 0.5 * width_m, end.width_m - SIDE_M - 0.5 * width_m
    turn_m = end.reach_m(well) - SIDE_M - 0.5 * width_m
    for up, back in (sides, sides[::-1]) if LEAST_WIDTH_M <= width_m <= MOST_WIDTH_M else ():
        for first_m, below in end.landings(lower).items():
            for last_m, above in end.landings(upper).items():
                if first_m == last_m or not first_m * last_m:
                    depth_m = max(first_m, last_m)
                    landing = end.box(0.0, depth_m, -WALL_M) if depth_m else shapely.Polygon()
                    path = end.at(depth_m, up), end.at(turn_m, up), end.at(turn_m, back), end.at(depth_m, back)
                    added = (below if first_m else [*below, landing], above if last_m else [*above, landing])
                    leg_m = turn_m - depth_m
                    level_m = leg_m - 0.5 * width_m, leg_m + abs(up - back) + 0.5 * width_m
                    yield Fit(replace(make_flight(path, width_m), landings_m=(level_m,)), added)


def _bent(ends: Sequence[_End], area_m2: float, lower: Shaft, upper: Shaft) -> list[Fit]:
    """The flight through an L-shaped well, if exactly one direction leads from a lower to an upper entrance."""
    fits = []
    for end in ends:
        length_m = end.length_m
        width_m = end.width_m
        leg_m = 0.5 * (length_m + width_m - math.sqrt(max((length_m + width_m) ** 2 - 4 * area_m2, 0.0)))
        path = end.at(length_m, 0.5 * leg_m), end.at(0.5 * leg_m, 0.5 * leg_m), end.at(0.5 * leg_m, width_m)
        if LEAST_WIDTH_M <= leg_m - 2 * SIDE_M <= MOST_WIDTH_M:
            for flight in (make_flight(way, leg_m - 2 * SIDE_M) for way in (path, path[::-1])):
                below = _in_front(flight, 0, lower)
                above = _in_front(flight, -1, upper)
                if below and above and lower.shape.buffer(WALL_M).covers(flight.outline()):
                    fits.append(Fit(flight, (below, above)))
    return fits if len(fits) == 1 else []


def _in_front(flight: Flight, index: int, shaft: Shaft) -> list[shapely.Polygon]:
    """Return a shaft's doorways at one end of a flight; none if they are much narrower than the flight."""
    near = shapely.Point(flight.path[index]).buffer(0.5 * flight.width_m)
    return (
        shaft.doorways(near)
        if shapely.intersection(shaft.entrances, near).length >= _OPEN_SHARE * flight.width_m
        else []
    )
