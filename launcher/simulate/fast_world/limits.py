"""Says which scenarios the fast world refuses, which parts of the others it leaves out, and where it misleads."""

from __future__ import annotations

from pathlib import Path
from typing import Final

from msgspec import structs

from agents.core.manners import Manners
from agents.core.plug_ins import TRACK
from launcher.describe.scenario_file.ranging_tables import Ranging, SimulatedRanging
from launcher.describe.scenario_file.scenario import Scenario, ScenarioFault
from planning.environment import Environment

ADVICE: Final = "the advice"

SMALL_BY_SIGHT: Final = "small robots by sight"
JACKALS_BY_SIGHT: Final = "Jackals by sight"
JACKALS_BY_RADIO: Final = "Jackals by radio"

FAR_OFF: Final = (JACKALS_BY_SIGHT, JACKALS_BY_RADIO)
"""The kinds of team whose mean error exceeds ten points in docs/reference/measurements.md."""


def check_scenario(file: Path, scenario: Scenario, floor: Environment) -> None:
    """Refuse a scenario that the fast world would misrepresent.

    Raises:
        ScenarioFault: the scenario has something that the fast world lacks.
    """
    has = {
        "storeys": floor.building is not None,
        "crews": bool(scenario.agents),
        "speed zones": any(zone.speed_m_s is not None for zone in scenario.zones),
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


def describe_error(scenario: Scenario) -> str:
    """A warning if the fast world is far off for the measured kind of team that is most like this one; else empty."""
    robots = [one.robots for one in scenario.by_robot.values()]
    if scenario.radio.links == "radio":
        kind = JACKALS_BY_RADIO
    elif any(one.profile or one.latency_s or one.deceleration_m_s2 for one in robots):
        kind = JACKALS_BY_SIGHT
    else:
        kind = SMALL_BY_SIGHT

    if kind not in FAR_OFF:
        return ""
    return (
        f"For teams like {kind}, contact in the fast world is off by more than ten points on average, "
        "so check your results in the whole simulation."
    )
