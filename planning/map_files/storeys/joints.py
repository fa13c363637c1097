"""Checks the storeys, stairs and lifts that a file states, and numbers them."""

from __future__ import annotations

import math
from collections.abc import Sequence
from itertools import combinations, pairwise
from typing import Final

import shapely
from shapely.ops import substring

from planning.building import OVERLAP_M, Building, Flight, Lift, Storey
from planning.building_limits import MOST_FLIGHTS, MOST_STOREYS, WIDEST_M
from planning.map_files.storeys.drawn_building import BadBuilding, DrawnBuilding, DrawnLift, DrawnStairs

RAIL_M: Final = 0.05
"""The thickness of what parts a flight from the floor beside it."""

SHORTEST_M: Final = 2.0 * OVERLAP_M + 0.2
"""A shorter flight would let the floors of two flights above each other meet."""

STRAIGHT_M: Final = 0.7
"""A flight that turns runs straight for so long behind each gate. A robot heads so far beyond a gate, and the feasible
set grows in shorter strides, so neither meets the turn while it is still in the layer of the storey."""

LEAST_RISE_M: Final = 0.1
"""Storeys with less between them are at the same height."""

LONGEST_NAME: Final = 32


def number_building(drawn: DrawnBuilding) -> Building:
    """The building with numbers in place of names.

    Raises:
        BadBuilding: a limit is passed, a name is unknown, or a flight or a lift has no proper shape.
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
    flights = tuple(_number_flight(f"stairs[{index}]", one, storeys) for index, one in enumerate(drawn.stairs))
    for (index, one), (other_index, other) in combinations(enumerate(flights), 2):
        if (one.foot, one.head) == (other.foot, other.head) and shapely.intersects(one.outline(), other.outline()):
            raise BadBuilding(f"stairs[{index}] and stairs[{other_index}] run through each other; move or remove one")
    lifts = tuple(_number_lift(f"lifts[{index}]", one, storeys) for index, one in enumerate(drawn.lifts))
    building = Building(storeys, flights, lifts, round(0.5 * (west + east), 3))
    _check_gates(building)
    return building


def check_count(storeys: int) -> None:
    """Raise BadBuilding if no building may have so many storeys."""
    if not 1 <= storeys <= MOST_STOREYS:
        raise BadBuilding(f"the building has {storeys} storeys; give 1 to {MOST_STOREYS}")


def _check_gates(building: Building) -> None:
    """Whoever steps off a storey has to be on one flight only."""
    for number, storey in enumerate(building.storeys):
        for one, other in combinations(building.gates_of[number], 2):
            if one.strip(0, 0.0, OVERLAP_M).intersects(other.strip(0, 0.0, OVERLAP_M)):
                first, second = (f"stairs[{gate.flight - len(building.storeys)}]" for gate in (one, other))
                raise BadBuilding(
                    f"{first} and {second} end at the same place on '{storey.name}'; move their ends apart, by their "
                    "width if they lie side by side"
                )


def find_storey(place: str, name: str, names: Sequence[str]) -> int:
    """The number of the storey with a name, which a file gives at some place.

    Raises:
        BadBuilding: there is none.
    """
    if name not in names:
        raise BadBuilding(f"{place} names the storey '{name}'; choose one of {', '.join(names)}")
    return names.index(name)


def _number_flight(place: str, stairs: DrawnStairs, storeys: Sequence[Storey]) -> Flight:
    first, last = (find_storey(f"{place}.ends", end[2], [one.name for one in storeys]) for end in stairs.ends)
    rise_m = storeys[last].elevation_m - storeys[first].elevation_m
    if abs(rise_m) < LEAST_RISE_M:
        raise BadBuilding(f"both ends of {place} are at the same height; name two storeys with different elevation_m")
    path = (stairs.ends[0][:2], *stairs.turns, stairs.ends[1][:2])
    flight = (
        Flight(path, first, last, stairs.width_m) if rise_m > 0.0 else Flight(path[::-1], last, first, stairs.width_m)
    )
    lengths_m = [math.dist(one, other) for one, other in pairwise(path)]
    if flight.length_m < SHORTEST_M:
        raise BadBuilding(
            f"{place} is {flight.length_m:.1f} m long; give its first and its last step as ends, and its bends as "
            f"turns, and move the ends out onto the landings until it has {SHORTEST_M:g} m"
        )
    legs = [shapely.LineString(leg) for leg in pairwise(path)]
    is_tight = len(legs) > 2 and legs[0].distance(legs[2]) < stairs.width_m + 2.0 * RAIL_M - 1e-9
    if stairs.turns and all(lengths_m):
        first_steps = substring(legs[0], 0.0, OVERLAP_M / 2)
        last_steps = substring(legs[-1], -OVERLAP_M / 2, lengths_m[-1])
        for steps, other_leg in ((first_steps, legs[-1]), (last_steps, legs[0])):  # after a sharp turn, they meet
            is_tight |= steps.buffer(0.5 * stairs.width_m, cap_style="flat").distance(other_leg) < 0.5 * stairs.width_m
    if stairs.turns and (
        is_tight or min(lengths_m[0], lengths_m[-1]) < STRAIGHT_M + 0.5 * stairs.width_m or not min(lengths_m)
    ):
        raise BadBuilding(
            f"{place} turns too tightly for its width of {stairs.width_m:g} m; move its turns apart and away from its "
            "ends, or make width_m smaller"
        )
    return flight


def _number_lift(place: str, lift: DrawnLift, storeys: Sequence[Storey]) -> Lift:
    names, cabin = [one.name for one in storeys], shapely.Polygon(lift.outline)
    stops = tuple(dict.fromkeys(find_storey(f"{place}.storeys", name, names) for name in lift.storeys or names))
    if len(stops) < 2:
        raise BadBuilding(f"{place} stops at one storey only; name two or more in storeys")
    if not cabin.is_valid or cabin.buffer(-0.3).is_empty:
        raise BadBuilding(f"{place}.outline is no cabin; give corners whose sides do not cross, at least 0.6 m apart")
    return Lift(lift.outline, stops)
