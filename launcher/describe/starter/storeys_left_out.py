"""Says on which storeys of a first scenario no robot starts. A remedy is suggested only if it is found to work."""

from __future__ import annotations

from collections.abc import Iterator
from typing import TYPE_CHECKING, Final

from msgspec import structs

from launcher.describe.scenario_file.robot_tables import MOST_ROBOTS
from launcher.describe.starter.radios import RADIOS
from launcher.describe.starter.start_spots import StartSpots
from launcher.wording import counted

if TYPE_CHECKING:
    from launcher.describe.scenario_file.ground import Ground
    from launcher.describe.scenario_file.scenario import Scenario
    from launcher.describe.starter.storey_chains import StoreyChains

_FARTHEST: Final = RADIOS["2.4ghz"]
"""The offered radio that passes walls and floors best."""


def describe_left_out(scenario: Scenario, ground: Ground, chains: StoreyChains) -> str:
    """Name in one sentence the storeys that the person can reach but that have no robot; empty if there are none.

    Args:
        scenario: a first scenario, with the starts of :func:`launcher.describe.starter.storey_starts.with_starts`.
        ground: its building.
        chains: the chains that its team can make.
    """
    building = ground.environment.building
    starts = scenario.robots.starts
    assert building is not None
    served = {building.storey_of(start) for start in starts}
    if not starts or not (left_out := [storey for storey in chains.storeys if storey not in served]):
        return ""

    *others, last = (building.storeys[storey].name for storey in sorted(left_out))
    names = f"{', '.join(others)} or {last}" if others else last
    remedies = [*_find_teams(scenario, ground, chains)]
    if set(left_out) <= chains.by_stairs:
        remedies.append("robots that climb")
    advice = f"; to serve every storey, take {', or '.join(remedies)}" if remedies else ""
    return f"No robot starts on {names}, because this team could not link one there to the base station{advice}."


def _find_teams(scenario: Scenario, ground: Ground, chains: StoreyChains) -> Iterator[str]:
    """Describe wheeled teams that would serve every storey: a larger team, and a team with a better radio."""
    needed = StartSpots(scenario, ground).count_needed(chains.storeys) if [*chains.wanted] == chains.storeys else None
    fewer_than = MOST_ROBOTS + 1
    if needed is not None and needed < fewer_than:
        yield counted(fewer_than := needed, "robot")
    if scenario.radio != _FARTHEST.table and fewer_than > len(chains.storeys):
        needed = StartSpots(structs.replace(scenario, radio=_FARTHEST.table), ground).count_needed(chains.storeys)
        if needed is not None and needed < fewer_than:
            more_robots = f"{counted(needed, 'robot')} with " if needed > scenario.robot_count else ""
            yield more_robots + _FARTHEST.words
