"""Puts simulated persons in the place of real ones, so that a scenario for real hosts can be simulated."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path

from msgspec import structs

from launcher.describe.scenario_file.person_tables import WALKING_M_S, Agent
from launcher.describe.scenario_file.robot_tables import drivers_of
from launcher.describe.scenario_file.scenario import Scenario
from launcher.describe.scenario_file.sensor_lines import sensors_of


def with_stand_ins(file: Path, scenario: Scenario, announce: Callable[[str], None]) -> Scenario:
    """Replace each real person of a scenario by a simulated person on a tour, and ``announce`` the replacement.

    A simulation opens no sensor and connects to no host. So a real person is kept only if drivers alone track that
    person. Such drivers may belong to a simulator.

    Raises:
        ScenarioFault: a sensor's line is faulty.
    """
    real = [name for name, person in scenario.persons.items() if not (person.simulated or person.is_robot)]
    has_drivers = bool(drivers_of(scenario.robots, scenario.own) or scenario.base.driver)
    has_drivers |= any(person.driver for person in scenario.persons.values())
    if not real or not (sensors_of(file, scenario) or (scenario.network.hosts and not has_drivers)):
        return scenario

    persons = {name: _stand_in(person) if name in real else person for name, person in scenario.persons.items()}
    for name in real:
        announce(
            f"In the place of {scenario.naming.about(name)}, who is real, a simulated person tours at "
            f"{persons[name].speed_m_s:g} m/s and heeds no advice."
        )
    announce("The simulation joins no host, and opens no sensor.")
    return structs.replace(scenario, agent=next(iter(persons.values())), agents=persons if scenario.agents else {})


def _stand_in(person: Agent) -> Agent:
    speed_m_s = min(person.speed_m_s, WALKING_M_S)
    return structs.replace(
        person, simulated=True, behaviour="tour", announces=False, speed_m_s=speed_m_s, driver=None, options={}
    )
