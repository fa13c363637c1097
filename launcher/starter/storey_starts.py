"""Shares robots on wheels among the storeys of a building, and chooses their starts. Positions are of the plane."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping
from typing import TYPE_CHECKING, Final

import numpy as np
import shapely
from msgspec import structs

from launcher.scenario_file.scenario import ScenarioFault
from launcher.scenario_file.starts import RADIUS, places_around
from launcher.starter.storey_ways import find_arrivals, on_wheels, storey_around
from launcher.wording import counted

if TYPE_CHECKING:
    from launcher.scenario_file.ground import Ground
    from launcher.scenario_file.scenario import Scenario
    from planning.building import Building
    from protocol.messages import Point

LANDING_M: Final = 1.0
"""No robot starts within so many metres in front of a flight, or of a lift."""

APART_M: Final = 0.3
"""Between a person's body and the circle that a robot keeps clear."""

LOOKED_FOR: Final = 40
"""Starts are looked for as far around as so many robots would need, because the landing takes the nearest."""


def share_robots(count: int, wanted: Mapping[int, int]) -> list[int]:
    """The storey of each of so many robots, in the ratio of what the storeys want.

    Each storey gets one before any gets two, and a further robot moves no other. Of equals, the earlier comes first.
    """
    storeys: list[int] = []
    for _ in range(count):
        storeys.append(min(wanted, key=lambda storey: storeys.count(storey) / wanted[storey]))
    return storeys


def with_starts(scenario: Scenario, ground: Ground, wanted: Mapping[int, int]) -> Scenario:
    """A scenario in a building with starts for its robots, if any of them is on wheels.

    Those that climb start around the base station, and so do those on wheels that serve its storey. The others start
    where a person from there arrives on their storey.

    Args:
        scenario: gives the number of robots, and no starts.
        ground: its building.
        wanted: storey → its weight in the sharing.

    Raises:
        ScenarioFault: a storey has no room for its robots.
    """
    building, base, wheeled = ground.environment.building, scenario.base.position, on_wheels(scenario)
    if building is None or not wheeled:
        return scenario
    shared = dict(zip(wheeled, share_robots(len(wheeled), wanted), strict=True))
    storeys = [shared.get(name, building.storey_of(base)) for name in scenario.by_robot]
    arrivals = find_arrivals(building, base)
    places = {
        storey: _find_places(scenario, ground, building, arrivals[storey], count)
        for storey, count in Counter(storeys).items()
    }
    starts = tuple(places[storey].pop(0) for storey in storeys)
    return structs.replace(scenario, robots=structs.replace(scenario.robots, starts=starts))


def describe_shares(counts: Mapping[str, int]) -> str:
    """Robots by the names of their storeys: ``3 on ground and 2 on first``."""
    *others, last = (f"{count or 'none'} on {name}" for name, count in counts.items())
    return f"{', '.join(others)} and {last}" if others else last


def count_starts(building: Building, starts: tuple[Point, ...]) -> dict[str, int]:
    """The name of each storey → the number of some starts that are on it."""
    storeys = [building.storey_of(start) for start in starts]
    return {storey.name: storeys.count(number) for number, storey in enumerate(building.storeys)}


def _find_places(scenario: Scenario, ground: Ground, building: Building, around: Point, count: int) -> list[Point]:
    """So many starts in sight of a position and near it, which leave landings, persons and things alone."""
    radius_m, storey = scenario.clear_radius_m, building.storey_of(around)
    free = ground.room(RADIUS, radius_m + 0.002, scenario.base.position, "base.position")  # a file has millimetres
    places = places_around(ground.environment, free, around, radius_m, LOOKED_FOR)
    places = places[storey_around(ground.environment, around).contains(places)]
    taken = [
        *(gate.strip(storey, -LANDING_M, LANDING_M) for gate in building.gates_of[storey]),
        *(cabin.buffer(LANDING_M) for lift in building.lifts for cabin in building.cabins(lift)),
        *(shapely.Point(one.start).buffer(one.radius_m + APART_M) for one in scenario.persons.values()),
        *(shapely.Polygon(table.thing.outline) for table in scenario.world.things if table.from_s == 0.0),
    ]
    places = places[~shapely.dwithin(shapely.union_all(taken), shapely.points(places), radius_m)]
    if len(places) < count:
        where = "the base station" if around == scenario.base.position else "the stairs"
        raise ScenarioFault(
            f"{ground.file}: near {where} on '{building.storeys[storey].name}' there is room for "
            f"{counted(len(places), 'robot')} of the {count} that this storey gets; take fewer or smaller robots"
        )
    return [(x, y) for x, y in np.round(places[:count], 3).tolist()]
