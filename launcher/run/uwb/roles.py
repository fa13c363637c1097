"""The role that ``sightline uwb --set-up`` stores in a kit."""

from __future__ import annotations

from typing import Final

from agents.hardware.uwb.kit import Kit, Role
from agents.hardware.uwb.kits import role_of
from agents.sensor import SensorTeam
from launcher.describe.scenario_file.scenario import BASE, ScenarioFault, find_scenario, read_scenario
from launcher.describe.scenario_file.sensor_lines import sensors_of
from protocol.keys import AGENT

USUAL_RADIOS: Final = (BASE, "robot1", "robot2", "robot3")
"""The peers with radios if no scenario describes the team."""


def role_for(kit: type[Kit], peer: str, scenario: str) -> Role:
    """The role of a peer's kit in the team of a scenario, or in the usual team if ``scenario`` is empty.

    Raises:
        ScenarioFault: the kit takes no commands, or the team has no such peer with such a kit.
    """
    if not kit.greeting:
        raise ScenarioFault(f"Sightline cannot set up a {kit.name}; {kit.needs}, and leave out --set-up")
    team = _team_of(kit, scenario) if scenario else _usual_team(kit)
    if peer not in team.carriers:
        raise ScenarioFault(f"--set-up '{peer}' has no {kit.name} in this team; name one of {', '.join(team.carriers)}")
    try:
        return role_of(kit, peer, team)
    except ValueError as problem:
        raise ScenarioFault(f"{scenario}: {problem}") from problem


def _usual_team(kit: type[Kit]) -> SensorTeam:
    """Return the team that is assumed without a scenario.

    Kits with a fixed address get arbitrary addresses, because such a kit is never sent an address.
    """
    addresses = {radio: f"{index:04X}" for index, radio in enumerate(USUAL_RADIOS) if kit.has_fixed_address}
    return SensorTeam(radios=USUAL_RADIOS, persons=(AGENT,), carriers=(*USUAL_RADIOS, AGENT), addresses=addresses)


def _team_of(kit: type[Kit], name: str) -> SensorTeam:
    file = find_scenario(name)
    scenario = read_scenario(file)
    lines = {
        peer: line
        for peer, own in sensors_of(file, scenario).items()
        for line in own.values()
        if line.driver == kit.name
    }
    if not lines:
        raise ScenarioFault(f"{file} has no line sensors.{kit.name}; add the kit, or name the kit that it has")
    addresses = {peer: line.address for peer, line in lines.items()}
    return SensorTeam(
        radios=scenario.radios, persons=tuple(scenario.persons), carriers=tuple(lines), addresses=addresses
    )
