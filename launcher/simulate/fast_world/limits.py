"""Says which scenarios the fast world refuses, and which parts of the accepted scenarios it leaves out."""

from __future__ import annotations

from pathlib import Path
from typing import Final

from msgspec import structs

from agents.plug_ins import TRACK
from agents.simulated.person.manners import Manners
from launcher.describe.scenario_file.ranging_tables import Ranging, SimulatedRanging
from launcher.describe.scenario_file.scenario import Scenario, ScenarioFault
from planning.environment import Environment

ADVICE: Final = "the advice"


def check_scenario(file: Path, scenario: Scenario, floor: Environment) -> None:
    """Refuse a scenario that the fast world would misrepresent.

    Raises:
        ScenarioFault: the scenario has something that the fast world lacks.
    """
    has = {
        "storeys": floor.building is not None,
        "crews": bool(scenario.agents),
        "faults": bool(scenario.faults),
        "true floor beside the team's map": scenario.world.map is not None,
        "person whom the team neither ranges nor is told of": not (scenario.ranging.kit or scenario.announces),
        "motion in stages": scenario.planning.motion == "stages",
        "team without robots": not scenario.robot_count,
    }
    if lacking := next((what for what, is_there in has.items() if is_there), ""):
        raise ScenarioFault(
            f"{file}: the fast world has no {lacking}; choose another scenario, or use the whole simulation"
        )


def list_left_out(scenario: Scenario) -> list[str]:
    """List the parts of a scenario that the fast world leaves out, as phrases for a sentence."""
    person = scenario.agent
    robots = scenario.robots
    ranging = scenario.ranging
    faults = structs.replace(ranging.simulated, through_walls=False)
    has = {
        ADVICE: person.heeds,
        "the person's manners": person.manners != Manners(),
        "the person's steps": bool(person.steps),
        "the estimator": ranging.estimator != TRACK,
        "the faults of the ranging radios": faults != SimulatedRanging(),
        "the timing of the ranges": ranging.rate_hz != Ranging().rate_hz or ranging.radios_at_once is not None,
        "things": bool(scenario.world.things),
        "bystanders": bool(scenario.world.bystanders),
        "batteries": any(one.robots.battery_s is not None for one in scenario.by_robot.values()),
        "carried routers": bool(robots.nodes) or any(one.carried_by for one in scenario.routers.values()),
        "drivers": robots.driver is not None or any(one.driver for one in scenario.own.values()),
        "the simulator": scenario.world.simulator is not None,
    }
    return [what for what, is_there in has.items() if is_there]
