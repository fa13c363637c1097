"""The team of a first scenario in a building: how many robots it has, and where the wheeled robots start."""

from __future__ import annotations

from typing import TYPE_CHECKING

from msgspec import structs

from launcher.describe.scenario_file.robot_tables import MOST_ROBOTS
from launcher.describe.scenario_file.scenario import Scenario, parse_scenario
from launcher.describe.starter.kinds import FIELD_COUNT, OfferedKind
from launcher.describe.starter.scenario_text import write_scenario
from launcher.describe.starter.storey_chains import StoreyChains
from launcher.describe.starter.storey_starts import with_starts
from planning.map_files.text_file import split_level

if TYPE_CHECKING:
    from launcher.describe.scenario_file.ground import Ground
    from launcher.describe.starter.radios import OfferedRadio
    from protocol.messages import Point


def draft_scenario(
    ground: Ground, base: Point, start: Point, kind: OfferedKind, radio: OfferedRadio, count: int = 1
) -> Scenario:
    """The first scenario with ``count`` robots. No map is read, so positions may be in a building's plane."""
    text = write_scenario(str(ground.file), base, start, kind, count, radio=radio)
    scenario = parse_scenario(text, split_level(ground.file)[0])
    agent = structs.replace(scenario.agent, barometer=ground.environment.building is not None)
    return structs.replace(scenario, agent=agent)


def settle_team(
    ground: Ground, base: Point, start: Point, kind: OfferedKind, count: int | None, radio: OfferedRadio
) -> tuple[Scenario, StoreyChains]:
    """Return the first scenario in a building, and the chains that its team can form.

    Args:
        ground: the building.
        base: the base station's position; metres, in the building's plane.
        start: the person's start, in the same plane.
        kind: the kind of the robots.
        count: the number of robots. If this is None, a team on wheels gets as many robots as the storeys need. A team
            that climbs gets six, or more if the longest chain needs more.
        radio: the radio of all peers.

    Raises:
        ScenarioFault: there is no room for the robots.
    """
    scenario = draft_scenario(ground, base, start, kind, radio)
    chains = StoreyChains(scenario, ground.environment)
    if count is None:
        count = min(max(FIELD_COUNT, chains.most_needed) if kind.climbs else sum(chains.wanted.values()), MOST_ROBOTS)
    scenario = structs.replace(scenario, robots=structs.replace(scenario.robots, count=count))
    return with_starts(scenario, ground, chains.wanted), chains
