"""Makes flights from the stairs, ramps and escalators that OpenStreetMap has as ways.

A *way* is a polyline in OpenStreetMap. Mappers draw one way for each run of steps, and join the runs by short footways.
A way often ends inside the area of its stairwell. The rest of that area is then the landing.
"""

from __future__ import annotations

import math
from collections import Counter, defaultdict
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from itertools import pairwise
from typing import Final

import numpy as np
import shapely

from planning.arrays import Floats
from planning.building import Flight, Position
from planning.building_limits import FLIGHT_WIDTH_M
from planning.map_files.feature_roles import Climb
from planning.map_files.geojson import FloorFeature
from planning.map_files.level_spellings import read_level_number
from planning.map_files.storeys.flight_lines import as_ramp, follow_line, reach_floors
from planning.map_files.storeys.joints import RAIL_M, SILL_M
from planning.map_files.storeys.shafts import CLOSED_KINDS, WALL_M, Shaft
from planning.map_files.storeys.shown_joints import Cabin, Fit, Stairway
from planning.map_files.storeys.stacking import LANDING_M

_LONGEST_LANDING_M: Final = 8.0
_DEEPEST_LANDING_M: Final = 3.0
"""Greatest depth of a landing. A stairwell is floor up to this far in front of a way."""
_MOST_RUNS: Final = 6
"""Greatest number of runs in one flight."""

_TURNED_DOUBT: Final = "these stairs lead to no floor in the direction of their incline, and were turned round"
_ADDED_LANDING_DOUBT: Final = "these stairs end short of their floor, and were given a landing that the file lacks"


@dataclass(frozen=True, eq=False)
class MappedWay:
    """A line of a feature, or its point."""

    feature: FloorFeature
    line: Floats
    """(n, 2): the points of the way; metres, building's frame."""
    landings: tuple[shapely.Geometry, ...] = ()
    """The level stretches of the way, if it was joined from several."""

    @property
    def ends(self) -> tuple[Position, Position]:
        """The first and the last point, rounded to centimetres so that ways with a common node have equal ends."""
        first, last = map(tuple, self.line[[0, -1]].round(2).tolist())
        return first, last


class MappedWays:
    """The ways of a file.

    Args:
        ways: all lines and points of the file.
        called: the name of each level with floor, by its id.
        elevations_m: the elevations of these levels, by name.
        spaces: the floor of each chosen level.
        wells: the areas of stairs.
        obstacles: for each chosen level, its walls as lines, and the areas that are not floor.
    """

    def __init__(
        self,
        ways: Sequence[MappedWay],
        called: Mapping[str, str],
        elevations_m: Mapping[str, float],
        spaces: Mapping[str, shapely.Geometry],
        wells: Sequence[Shaft],
        obstacles: Mapping[str, Sequence[shapely.Geometry]],
    ) -> None:
        self._obstacles = obstacles
        self._called = called
        self._elevations_m = elevations_m
        self._spaces = spaces
        self._wells = wells
        self._runs = [it for it in ways if it.feature.climb not in (None, Climb.LIFT) and len(it.line) > 1]
        self._levels_at: Counter[tuple[Position, str]] = Counter()
        self._footways: defaultdict[Position, list[Floats]] = defaultdict(list)
        for way in (it for it in ways if it.feature.climb is None):
            levels = way.feature.levels
            if len(levels) == 1 and levels[0] in called:
                self._levels_at.update((tuple(point), called[levels[0]]) for point in way.line.round(2).tolist())
            elif len(way.line) > 1 and shapely.LineString(way.line).length <= _LONGEST_LANDING_M:
                self._footways[way.ends[0]].append(way.line)
                self._footways[way.ends[1]].append(way.line[::-1])

    def find_stairways(self) -> Iterator[Stairway]:
        """Yield a stairway for each pair of levels that a way joins, and for each way that joins none."""
        for way in self._join_runs():
            feature = way.feature
            named = (self._called[id_] for id_ in feature.levels if id_ in self._called)
            levels = sorted(named, key=self._elevations_m.__getitem__)
            if len(levels) < 2 and feature.climb is not Climb.RAMP:
                bare = [id_ for id_ in feature.levels if id_ not in self._called] if len(feature.levels) > 1 else []
                fault = f"the file has no floor on level {bare[0]}" if bare else "the way does not name two levels"
                yield Stairway(shapely.LineString(way.line), tuple(levels), fault=fault)
            elif len(levels) > 1:
                pairs = pairwise(levels) if feature.is_repeated else [(levels[0], levels[-1])]
                yield from (self._follow(way, pair) for pair in pairs if self._spaces.keys() >= set(pair))

    def _join_runs(self) -> Iterator[MappedWay]:
        """Yield one way for each flight, joined from its runs, the lowest first. Ways with an incline point upwards."""
        runs = [replace(it, line=it.line[:: it.feature.incline or 1]) for it in self._runs]
        starting = defaultdict(list)
        for run in (it for it in runs if it.feature.incline):
            starting[run.ends[0]].append(run)

        def find_onward(run: MappedWay) -> Iterator[tuple[Floats, MappedWay]]:
            for landing in (run.line[-1:], *self._footways[run.ends[1]]) if run.feature.incline else ():
                others = starting[MappedWay(run.feature, landing).ends[1]]
                yield from ((landing, it) for it in others if it is not run and self._go_together(run, it))
            if run.feature.incline and not starting[run.ends[1]] and not self._footways[run.ends[1]]:
                others = [it for it in runs if it.feature.incline and self._share_landing(run, it)]
                if (near := min(others, key=lambda it: math.dist(run.ends[1], it.ends[0]), default=None)) is not None:
                    yield np.array([run.line[-1], near.line[0]]), near

        def extend(whole: MappedWay, taken: list[MappedWay]) -> Iterator[MappedWay]:
            onward = [it for it in find_onward(taken[-1]) if it[1] not in taken and len(taken) < _MOST_RUNS]
            for landing, run in onward:
                feature = replace(whole.feature, levels=tuple(dict.fromkeys(whole.feature.levels + run.feature.levels)))
                level = [shapely.LineString(landing).buffer(WALL_M, cap_style="flat")] if len(landing) > 1 else []
                line = np.concatenate([whole.line, landing[1:], run.line[1:]])
                yield from extend(MappedWay(feature, line, (*whole.landings, *level)), [*taken, run])
            if not onward:
                used.update(taken)
                yield whole

        used: set[MappedWay] = set()
        following = {later for run in runs for _, later in find_onward(run)}
        for run in sorted(runs, key=following.__contains__):  # runs that form a ring have no first one
            if run not in used:
                yield from extend(run, [run])

    def _go_together(self, run: MappedWay, other: MappedWay) -> bool:
        """Whether two runs lie between the same two levels with floor."""
        levels = {*run.feature.levels, *other.feature.levels} & self._called.keys()
        is_same = len(levels) <= 2 or run.feature.levels == other.feature.levels
        return is_same and run.feature.climb is other.feature.climb

    def _share_landing(self, run: MappedWay, other: MappedWay) -> bool:
        """Whether ``run`` ends on a level without floor, and ``other`` continues from that level across a gap."""
        own, others = ([read_level_number(id_) or 0.0 for id_ in it.feature.levels] for it in (run, other))
        is_bare = not self._called.keys() >= {*run.feature.levels} & {*other.feature.levels}
        is_between = is_bare and min(own) < max(own) == min(others) < max(others)
        is_near = math.dist(run.ends[1], other.ends[0]) <= _DEEPEST_LANDING_M
        return is_between and is_near and self._go_together(run, other)

    def _follow(self, way: MappedWay, levels: tuple[str, str]) -> Stairway:
        feature = way.feature
        shape = shapely.LineString(way.line)
        if feature.climb in (Climb.STAIRS, Climb.RAMP):
            lines = [way.line, way.line[::-1]] if feature.incline else self._find_directions(way, levels)
            found = [self._with_landings(follow_line(it, levels, feature.width_m, way.landings)) for it in lines]
            if feature.incline:
                found[1] = replace(found[1], doubt=_TURNED_DOUBT)
            drawn = [it for it in found if it.fits and self._has_floor(it.fits[0], levels)]
            if feature.incline and not (drawn and drawn[0] is found[0]):  # a landing is likelier than a wrong incline
                drawn = self._reach_floors(found[:1], shape, levels) or drawn
            possible = drawn or self._reach_floors(found, shape, levels) or found[:1]
            unknown = Stairway(shape, levels, fault="the way has no incline=up or incline=down")
            stairway = possible[0] if len(possible) == 1 or feature.incline else unknown
        else:
            stairway = Stairway(shape, levels, fault="robots do not take them")

        assert feature.climb is not None
        steps = shape.buffer(0.5 * (feature.width_m or FLIGHT_WIDTH_M), cap_style="flat", join_style="mitre")
        doorways = {
            level: shapely.MultiPoint(way.line[[0, -1]])
            .buffer(SILL_M)
            .intersection(shapely.buffer(self._spaces[level], SILL_M))
            for level in levels
        }
        stairway = replace(stairway, closed=Cabin(steps, doorways, kind=CLOSED_KINDS[feature.climb]))
        return as_ramp(stairway) if feature.climb is Climb.RAMP else stairway

    def _reach_floors(
        self, found: Sequence[Stairway], way: shapely.LineString, levels: tuple[str, str]
    ) -> list[Stairway]:
        """Return those stairs that a landing joins to both floors. Mappers may draw no landing behind the last step."""
        around = way.buffer(2.0 * _DEEPEST_LANDING_M)
        middle = way.interpolate(0.5, normalized=True)
        floors = [self._spaces[level] for level in levels]
        grounds = []
        for level in levels:  # the area that contains the way is its stairwell, and no obstacle
            near = [it for it in self._obstacles[level] if around.intersects(it) and not middle.covered_by(it)]
            grounds.append(shapely.difference(around, shapely.union_all(shapely.buffer(near, RAIL_M))))
        longer = (replace(reach_floors(it, floors, grounds), doubt=it.doubt or _ADDED_LANDING_DOUBT) for it in found)
        return [it for it in longer if any(self._has_floor(fit, levels) for fit in it.fits)]

    def _find_directions(self, way: MappedWay, levels: tuple[str, str]) -> list[Floats]:
        """Return a way's line directed from foot to head. The levels of the ways at its ends show the direction.

        If these levels do not decide, both directions are returned.
        """
        ahead, back = (
            sum(bool(self._levels_at[it]) for it in zip(ends, levels, strict=True))
            for ends in (way.ends, way.ends[::-1])
        )
        if ahead == back:
            return [way.line, way.line[::-1]]
        return [way.line] if ahead > back else [way.line[::-1]]

    def _with_landings(self, stairway: Stairway) -> Stairway:
        fits = []
        for fit in stairway.fits:
            below, above = map(self._find_landing, _find_fronts(fit.flight), stairway.levels)
            fits.append(fit._replace(added=(below, above)))
        return replace(stairway, fits=fits)

    def _find_landing(self, front: shapely.LineString, level: str) -> list[shapely.Geometry]:
        """Return the part of the stairwell in front of one end of a flight, with the doorways there."""
        before = shapely.Point(front.interpolate(SILL_M))
        for well in self._wells:
            if well.level == level and well.shape.covers(before):
                near = front.buffer(_DEEPEST_LANDING_M, cap_style="flat")
                return [well.shape.buffer(-WALL_M, join_style="mitre").intersection(near), *well.doorways(near)]
        return []

    def _has_floor(self, fit: Fit, levels: Sequence[str]) -> bool:
        """Whether the lower level has floor in front of a flight's foot, and the upper level in front of its head."""
        return all(
            shapely.intersects([self._spaces[level], *added], front.interpolate(0.7 * LANDING_M)).any()
            for level, added, front in zip(levels, fit.added, _find_fronts(fit.flight), strict=True)
        )


def _find_fronts(flight: Flight) -> Iterator[shapely.LineString]:
    """The lines that lead straight away from the foot and from the head."""
    for end, onward in (flight.path[:2], flight.path[:-3:-1]):
        share = (_DEEPEST_LANDING_M + SILL_M) / math.dist(end, onward)
        yield shapely.LineString([end, end + share * np.subtract(end, onward)])
