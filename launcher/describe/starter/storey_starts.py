"""Shares robots on wheels among a building's storeys, and chooses their starts in the building's plane."""

from __future__ import annotations

from collections.abc import Mapping
from typing import TYPE_CHECKING

from msgspec import structs

from launcher.describe.scenario_file.scenario import ScenarioFault
from launcher.describe.starter.storey_ways import on_wheels
from launcher.wording import counted

if TYPE_CHECKING:
    from launcher.describe.scenario_file.ground import Ground
    from launcher.describe.scenario_file.scenario import Scenario
    from planning.building import Building
    from protocol.messages import Point


def share_robots(count: int, wanted: Mapping[int, int]) -> list[int]:
    """Return the storey of each of ``count`` robots, in proportion to the weights in ``wanted``.

    Each storey gets one robot before any storey gets two. With one more robot, the other robots keep their storeys.
    The earlier storey wins a tie.
    """
    storeys: list[int] = []
    for _ in range(count):
        storeys.append(min(wanted, key=lambda storey: storeys.count(storey) / wanted[storey]))
    return storeys


def with_starts(scenario: Scenario, ground: Ground, wanted: Mapping[int, int]) -> Scenario:
    """Return a building's scenario with starts for its robots. It is unchanged if all robots climb.

    Robots that climb start around the base station. So do the wheeled robots that serve the base station's storey. Each
    other robot starts where a person who comes from the base station arrives on that robot's storey. If a robot would
    then have no link to the base station, the robots are placed as chains to the storeys instead. A storey that these
    chains cannot reach gets no robot.

    Args:
        scenario: gives the number of robots, and no starts.
        ground: its building.
        wanted: storey → its weight in the sharing.

    Raises:
        ScenarioFault: there are too few linked starts for the scenario's number of robots.
    """
    from launcher.describe.starter.start_spots import StartSpots  # loads compiled code

    building = ground.environment.building
    base = scenario.base.position
    wheeled = on_wheels(scenario)
    if building is None or not wheeled:
        return scenario

    shared = dict(zip(wheeled, share_robots(len(wheeled), wanted), strict=True))
    storeys = [shared.get(name, building.storey_of(base)) for name in scenario.by_robot]
    spots = StartSpots(scenario, ground)
    places = {storey: spots.at_arrival(storey) for storey in set(storeys)}
    starts = [places[storey].pop(0) for storey in storeys if places[storey]]

    if len(starts) < len(storeys) or not spots.are_linked(starts):
        climbing = [name for name in scenario.by_robot if name not in shared]
        starts = spots.choose(len(climbing), len(wheeled), wanted)
        if len(starts) < len(storeys):
            raise ScenarioFault(
                f"{ground.file}: links from the base station reach room for {counted(len(starts), 'robot')} of the "
                f"{len(storeys)}; take fewer robots"
            )
        by_name = dict(zip(climbing + wheeled, starts, strict=True))
        starts = [by_name[name] for name in scenario.by_robot]
    return structs.replace(scenario, robots=structs.replace(scenario.robots, starts=tuple(starts)))


def describe_shares(counts: Mapping[str, int]) -> str:
    """Describe the number of robots on each storey, such as ``3 on ground and 2 on first``."""
    *others, last = (f"{count or 'none'} on {name}" for name, count in counts.items())
    return f"{', '.join(others)} and {last}" if others else last


def count_starts(building: Building, starts: tuple[Point, ...]) -> dict[str, int]:
    """Count the starts on each storey, by the storey's name."""
    storeys = [building.storey_of(start) for start in starts]
    return {storey.name: storeys.count(number) for number, storey in enumerate(building.storeys)}
