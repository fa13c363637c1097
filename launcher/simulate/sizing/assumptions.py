"""States the assumptions of an answer in sentences."""

from __future__ import annotations

from collections.abc import Iterator
from typing import TYPE_CHECKING

from launcher.describe.scenario_file.world_table import TrueWorld
from launcher.describe.starter.storey_ways import on_wheels
from launcher.simulate.evaluation.floor_picture import describe_floor
from launcher.simulate.sizing.routes import PAUSE_S
from launcher.wording import counted, text_of

if TYPE_CHECKING:
    from launcher.describe.scenario_file.scenario import Scenario
    from launcher.describe.starter.opened_scenario import OpenedScenario
    from planning.building import Building
    from planning.environment import Environment


def list_assumptions(opened: OpenedScenario, floor: Environment, *, may_move: bool = False) -> dict[str, list[str]]:
    """Return the sentences for each subject.

    Args:
        opened: the scenario.
        floor: the floor on which the missions take place.
        may_move: whether other positions of the base station are still to be tried.
    """
    scenario = opened.scenario
    building = floor.building

    base = f"The base station stands at {text_of(scenario.base.position, building)}"
    around = "The robots start around it."
    if building is not None and on_wheels(scenario):
        around = "The robots start on the storeys that they serve, each linked to it."
    chosen = ". Sightline chose that position, and another one may need another number of robots"
    if may_move:
        chosen = " at first. Sightline chose that position, and tries others; the answer says which one it is for"
    note = chosen if scenario.base.is_suggested else ""

    return {
        "floor": [*map(_as_sentence, describe_floor(floor)), *_world(scenario)],
        "base": [f"{base}{note}. {around}"],
        "robots": [*_robots(scenario), *(_on_stairs(scenario) if building else ())],
        "person": list(_persons(scenario, building)),
        "radio": list(_radio(scenario, building, is_bare=opened.text is not None)),
    }


def _as_sentence(text: str) -> str:
    return f"{text[:1].upper()}{text[1:].rstrip('.')}."


def _world(scenario: Scenario) -> Iterator[str]:
    if scenario.map is None:
        yield "The team has no plan of it."
    elif scenario.world == TrueWorld():
        yield "All is as the map shows it: no door shuts, and nothing else and nobody else is in the way."
    else:
        yield "It differs from the team's map as the scenario's [world] says."


def _robots(scenario: Scenario) -> Iterator[str]:
    robots = scenario.robots
    body = "two driven wheels" if scenario.body == "differential" else "no inertia"
    pose = f"{100.0 * robots.pose_noise_m:g} cm of noise in their poses" if robots.pose_noise_m else "exact poses"
    yield (
        f"They drive at up to {robots.speed_m_s:g} m/s, with a radius of {robots.radius_m:g} m, {body}"
        f", {'laser scanners' if robots.scanner else 'no scanners'} and {pose}. They need doors wider than "
        f"{scenario.door_width_m:.2f} m."
    )
    for name, table in scenario.own.items():
        if table.differences:
            yield f"{name} has {', '.join(f'{key} = {value}'.lower() for key, value in table.differences.items())}."
    if robots.nodes:
        yield f"Each carries {counted(robots.nodes, 'node')} to leave behind."
    if robots.battery_s is None:
        yield "No robot fails, and no battery runs out."
    else:
        yield f"No robot fails. Batteries last {robots.battery_s:g} s, and each tour begins with the scenario's charge."
    yield f"The policy is {scenario.planning.policy}."


def _on_stairs(scenario: Scenario) -> Iterator[str]:
    robots = scenario.robots
    if robots.climbs:
        yield f"They take stairs at {min(robots.climb_m_s, robots.speed_m_s):g} m/s, and ride no lift."
    else:
        yield "They take neither stairs nor lifts, and are shared among the storeys by the chains that these need."


def _persons(scenario: Scenario, building: Building | None) -> Iterator[str]:
    for name, person in scenario.persons.items():
        goes = "drives" if person.is_robot else "walks"
        way = f"stays with {person.stays_with}" if person.stays_with else f"{goes} at {person.speed_m_s:g} m/s"
        yield (
            f"{scenario.naming.call(name, 'The')} starts at {text_of(person.start, building)}, {way}, "
            f"announces {'the' if person.is_announcing else 'no'} route, and {'heeds' if person.heeds else 'ignores'} "
            "the team's advice to wait."
        )
    if building is not None:
        lifts = ", and by lift where that is shorter" if building.lifts else ""
        yield f"Tours lead over all storeys that can be reached, by stairs{lifts}."
    yield (
        f"The first tour begins with a walk to the far end. All other goals are drawn from floor that no tour has "
        f"passed yet, with a rest of {PAUSE_S:g} s at each."
    )
    if any(person.goals or person.track or person.leaves_s for person in scenario.persons.values()):
        yield "These tours replace the routes that the scenario states, and nobody leaves early."
    if any(person.heeds for person in scenario.persons.values()):
        yield f"{scenario.naming.a.capitalize()} who follows the advice gets only goals that a chain of robots reaches."


def _radio(scenario: Scenario, building: Building | None, *, is_bare: bool) -> Iterator[str]:
    radio = scenario.radio
    ranging = scenario.ranging
    wall_db = radio.wall_db if radio.learned is None else radio.learned.wall_db
    walls = {
        "ideal": "The team's own messages pass walls.",
        "sight": "Walls block all messages.",
        "path-loss": f"Radios send {radio.power_dbm:g} dBm, and each wall takes {wall_db:g} dB.",
    }[radio.model]
    length = "of any length" if radio.model != "path-loss" else "within the radios' reach"
    if radio.max_link_m is not None:
        length = f"of up to {radio.max_link_m:g} m"

    if radio.links == "radio":
        longest = "" if radio.max_link_m is None else f" {length}"
        yield f"Contact is a chain of radio links{longest} that each deliver half their packets, in sight or not."
        source = (
            "An earlier mission has measured that." if radio.learned else "Measure your walls before you rely on it."
        )
        yield f"{walls} Their frequency is {radio.frequency_ghz:g} GHz. {source}"
    else:
        yield f"Contact is a chain of lines of sight {length}. {walls}"
        remedy = "add --radio 2.4ghz or --radio 5ghz" if is_bare else 'set model = "path-loss" and links = "radio"'
        yield f"Do you have Wi-Fi or mesh radios, and ordinary walls? Then fewer robots may do: {remedy}."

    if building is not None and radio.model == "path-loss":
        yield f"Each floor between two storeys takes {radio.floor_db:g} dB."
    if true := scenario.world.radio.differences:
        yield f"That is the team's belief. The true radio has {', '.join(f'{key} = {true[key]:g}' for key in true)}."

    if routers := scenario.placed_routers.values():
        yield f"Routers stand at {', '.join(text_of(router, building) for router in routers)}."
    if carriers := [f"{one.carried_by} carries {name}" for name, one in scenario.routers.items() if one.carried_by]:
        yield f"At the start of each tour, {', '.join(carriers)}."

    if not scenario.announces and ranging.tag is not None:
        yield (
            f"Ranges to a tag on the person's {ranging.tag} come {ranging.rate_hz:g} times a second. They pass walls, "
            "and then read too long."
        )
    elif not scenario.announces:
        yield f"Ranges to the person come {ranging.rate_hz:g} times a second, and err by up to {ranging.bound_m:g} m."
