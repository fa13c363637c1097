"""Checks the storeys, stairs and lifts that a file states, and numbers them."""

from __future__ import annotations

import math
from collections.abc import Iterable, Sequence
from dataclasses import replace
from itertools import accumulate, combinations, pairwise
from typing import Final, TypeAlias

import numpy as np
import shapely
from shapely.ops import substring

from planning.building import OVERLAP_M, Building, Flight, Lift, Position, Storey
from planning.building_limits import MOST_FLIGHTS, MOST_LANDINGS, MOST_STOREYS, WIDEST_M
from planning.map_files.storeys.drawn_building import BadBuilding, DrawnBuilding, DrawnLift, DrawnStairs, DrawnStorey

Stretches: TypeAlias = tuple[tuple[float, float], ...]

RAIL_M: Final = 0.05
"""The thickness of the rail between a flight and the floor beside it."""

SILL_M: Final = 0.3
"""The floor may end this far in front of a flight, as it does where a plan draws the stairs as an obstacle."""

STEEPEST_RAMP: Final = 0.25
"""Greatest slope of a ramp, as rise per run. It is chosen as three times the slope of a ramp for wheelchairs."""

SHORTEST_M: Final = 2.0 * OVERLAP_M + 0.2
"""Least length of a flight. With a shorter flight, the floors of two flights above each other would meet."""

STRAIGHT_M: Final = 0.7
"""A flight that turns must run straight for this distance behind each gate. A robot aims at a point this far beyond a
gate, and the feasible set grows in shorter steps. So neither reaches the turn while still in the layer of the
storey."""

LEAST_RUN_M: Final = 0.2
"""Least length of a flight without its landings: one tread."""

WELL_M: Final = 0.5
"""If the landings of two turns are nearer to each other than this, they are merged into one landing."""

ROUNDING_M: Final = 0.005
"""Extra length that a lengthened flight gets, because its ends are rounded to millimetres."""

LEAST_RISE_M: Final = 0.1
"""Height difference below which two storeys count as being at the same height."""

LONGEST_NAME: Final = 32


def number_building(drawn: DrawnBuilding) -> Building:
    """The building with numbers in place of names.

    Raises:
        BadBuilding: a limit is exceeded, a name is unknown, or a flight or a lift has no proper shape.
    """
    storeys = tuple(Storey(one.name, one.elevation_m) for one in drawn.storeys)
    check_count(len(storeys))
    if len(drawn.stairs) > MOST_FLIGHTS:
        raise BadBuilding(f"the building has {len(drawn.stairs)} stairs; give at most {MOST_FLIGHTS}")
    for number, storey in enumerate(storeys):
        if not (0 < len(storey.name) <= LONGEST_NAME and storey.name.isprintable()):
            raise BadBuilding(f"{storey.name!r} cannot name a storey; use 1 to {LONGEST_NAME} printable characters")
        if storey.name in (other.name for other in storeys[:number]):
            raise BadBuilding(f"two storeys are named '{storey.name}'; rename one")

    west, _, east, _ = shapely.total_bounds([shapely.box(*one.floor.bounds) for one in drawn.storeys]).tolist()
    if east - west > WIDEST_M:
        raise BadBuilding(
            f"the storeys reach from x = {west:.1f} to {east:.1f} m, which is more than the {WIDEST_M:g} m that a "
            "building may have; draw all storeys in one frame"
        )

    flights = tuple(_number_flight(f"stairs[{index}]", one, drawn.storeys) for index, one in enumerate(drawn.stairs))
    for (index, one), (other_index, other) in combinations(enumerate(flights), 2):
        if (one.foot, one.head) == (other.foot, other.head) and shapely.intersects(one.outline(), other.outline()):
            raise BadBuilding(f"stairs[{index}] and stairs[{other_index}] run through each other; move or remove one")

    lifts = tuple(_number_lift(f"lifts[{index}]", one, storeys) for index, one in enumerate(drawn.lifts))
    building = Building(storeys, flights, lifts, round(0.5 * (west + east), 3))
    _check_gates(building)
    return building


def check_count(storeys: int) -> None:
    """Raise BadBuilding if no building may have this many storeys."""
    if not 1 <= storeys <= MOST_STOREYS:
        raise BadBuilding(f"the building has {storeys} storeys; give 1 to {MOST_STOREYS}")


def _check_gates(building: Building) -> None:
    """Raise BadBuilding if two flights begin so close together that a body could step onto both at once."""
    for number, storey in enumerate(building.storeys):
        for one, other in combinations(building.gates_of[number], 2):
            if one.strip(0, 0.0, OVERLAP_M).intersects(other.strip(0, 0.0, OVERLAP_M)):
                first, second = (f"stairs[{gate.flight - len(building.storeys)}]" for gate in (one, other))
                raise BadBuilding(
                    f"{first} and {second} end at the same place on '{storey.name}'; move their ends apart, by their "
                    "width if they lie side by side"
                )


def find_storey(place: str, name: str, names: Sequence[str]) -> int:
    """Return the number of the storey with a name. ``place`` is the key under which the file gives that name.

    Raises:
        BadBuilding: no storey has this name.
    """
    if name not in names:
        raise BadBuilding(f"{place} names the storey '{name}'; choose one of {', '.join(names)}")
    return names.index(name)


def _number_flight(place: str, stairs: DrawnStairs, storeys: Sequence[DrawnStorey]) -> Flight:
    first, last = (find_storey(f"{place}.ends", end[2], [one.name for one in storeys]) for end in stairs.ends)
    rise_m = storeys[last].elevation_m - storeys[first].elevation_m
    if abs(rise_m) < LEAST_RISE_M:
        raise BadBuilding(f"both ends of {place} are at the same height; name two storeys with different elevation_m")

    path = (stairs.ends[0][:2], *stairs.turns, stairs.ends[1][:2])
    if any(one == other for one, other in pairwise(path)):
        raise BadBuilding(f"{place} has the same position twice in a row; give its first step, its bends and its last")
    landings_m = _find_landings(place, stairs, path)
    flight = Flight(path, foot=first, head=last, width_m=stairs.width_m, landings_m=landings_m, is_ramp=stairs.ramp)
    if flight.run_m < LEAST_RUN_M:
        raise BadBuilding(f"{place} has {flight.run_m:.2f} m of steps; move its ends apart, or shorten its landings")
    if stairs.ramp and (slope := abs(rise_m) / flight.run_m) > STEEPEST_RAMP:
        raise BadBuilding(
            f"{place} is a ramp with a slope of {100.0 * slope:.0f} %, and wheels take {100.0 * STEEPEST_RAMP:.0f} % "
            "at most; check its ends and the storeys' elevation_m, or leave out ramp"
        )

    stated = flight if rise_m > 0.0 else _turn_round(flight)
    flight = _lengthen(stated)
    for end, storey in ((0, storeys[flight.foot]), (-1, storeys[flight.head])):
        added = shapely.LineString([stated.path[end], flight.path[end]])
        if added.length > SILL_M and not storey.floor.polygon.covers(substring(added, SILL_M, added.length)):
            raise BadBuilding(
                f"{place} is short, and lacks the floor that it needs in front of its end on '{storey.name}'; move it "
                "away from the wall, or make it longer"
            )

    if len(flight.landings_m) > MOST_LANDINGS:
        raise BadBuilding(f"{place} has too many landings for the floor that it needs at its ends; leave one out")
    if _is_tight(flight):
        raise BadBuilding(
            f"{place} turns too tightly for its width of {stairs.width_m:g} m; move its turns apart, or make width_m "
            "smaller"
        )
    return flight


def draw_flight(flight: Flight, foot: str, head: str) -> DrawnStairs:
    """A flight as files state it, given the names of its lower and its upper storey."""
    return DrawnStairs(
        ends=((*flight.path[0], foot), (*flight.path[-1], head)),
        turns=flight.path[1:-1],
        width_m=flight.width_m,
        landings=flight.landings_m or False,
        ramp=flight.is_ramp,
    )


def _find_landings(place: str, stairs: DrawnStairs, path: Sequence[Position]) -> Stretches:
    """The level stretches along a path."""
    *turns_m, length_m = accumulate(math.dist(one, other) for one, other in pairwise(path))
    if not isinstance(stairs.landings, bool):
        if not all(0.0 <= start_m < end_m <= length_m + 0.01 for start_m, end_m in stairs.landings):
            raise BadBuilding(f"{place}.landings are not on it; give each as [from, to], between 0 and {length_m:.2f}")
        return _merge(stairs.landings, length_m)
    if not stairs.landings:
        return ()
    if not turns_m:
        raise BadBuilding(f"{place} has no turns for its landings; give each as [from, to], in metres along it")
    half_m = 0.5 * stairs.width_m
    return _merge([(turn_m - half_m, turn_m + half_m) for turn_m in turns_m], length_m, WELL_M)


def _merge(stretches: Iterable[tuple[float, float]], length_m: float, gap_m: float = 0.0) -> Stretches:
    """Sort stretches, clip them to the length, round them to millimetres, and join them over short gaps."""
    merged: list[tuple[float, float]] = []
    for start_m, end_m in sorted((round(max(a, 0.0), 3), round(min(b, length_m), 3)) for a, b in stretches):
        if merged and start_m <= merged[-1][1] + gap_m:
            merged[-1] = merged[-1][0], max(merged[-1][1], end_m)
        elif end_m > start_m:
            merged.append((start_m, end_m))
    return tuple(merged)


def _turn_round(flight: Flight) -> Flight:
    length_m = flight.length_m
    landings_m = _merge([(length_m - end_m, length_m - start_m) for start_m, end_m in flight.landings_m], length_m)
    return replace(flight, path=flight.path[::-1], foot=flight.head, head=flight.foot, landings_m=landings_m)


def _lengthen(flight: Flight) -> Flight:
    """A flight with as much level floor at its ends as its gates need."""
    ends = np.array(flight.path)[[0, -1]]
    onward = np.array(flight.path)[[1, -2]]
    legs_m = np.hypot(*(ends - onward).T)
    lack_m = np.maximum(STRAIGHT_M + 0.5 * flight.width_m - legs_m, 0.0) * (len(flight.path) > 2)
    lack_m += 0.5 * max(SHORTEST_M - flight.length_m - lack_m.sum(), 0.0)
    if not lack_m.any():
        return flight
    lack_m += ROUNDING_M * (lack_m > 0.0)
    first, last = map(tuple, np.round(ends + (ends - onward) * (lack_m / legs_m)[:, None], 3).tolist())
    longer = replace(flight, path=(first, *flight.path[1:-1], last))
    before_m = float(lack_m[0])
    level_m = (-before_m, 0.0), *flight.landings_m, (flight.length_m, flight.length_m + float(lack_m[1]))
    return replace(longer, landings_m=_merge([(a + before_m, b + before_m) for a, b in level_m], longer.length_m))


def _is_tight(flight: Flight) -> bool:
    """Whether the runs of a flight would meet."""
    legs = [shapely.LineString(leg) for leg in pairwise(flight.path)]
    half_m = 0.5 * flight.width_m
    pairs = ((leg, other) for number, leg in enumerate(legs) for other in legs[number + 2 :])
    if any(leg.distance(other) < flight.width_m + 2.0 * RAIL_M - 1e-9 for leg, other in pairs):
        return True
    first_steps = substring(legs[0], 0.0, OVERLAP_M / 2)
    last_steps = substring(legs[-1], -OVERLAP_M / 2, math.inf)
    return len(legs) > 1 and any(  # after a sharp turn
        steps.buffer(half_m, cap_style="flat").distance(other) < half_m
        for steps, other in ((first_steps, legs[-1]), (last_steps, legs[0]))
    )


def _number_lift(place: str, lift: DrawnLift, storeys: Sequence[Storey]) -> Lift:
    names = [one.name for one in storeys]
    cabin = shapely.Polygon(lift.outline)
    stops = tuple(dict.fromkeys(find_storey(f"{place}.storeys", name, names) for name in lift.storeys or names))
    if len(stops) < 2:
        raise BadBuilding(f"{place} stops at one storey only; name two or more in storeys")
    if not cabin.is_valid or cabin.buffer(-0.3).is_empty:
        raise BadBuilding(f"{place}.outline is no cabin; give corners whose sides do not cross, at least 0.6 m apart")
    return Lift(lift.outline, stops, lift.kind)
