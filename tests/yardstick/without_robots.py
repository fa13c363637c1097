"""A tour without robots: the walk of a person whom nobody advises, and contact by radios that do not move."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path

import numpy as np
from msgspec import structs

from agents.simulated.person.behaviour import begin
from launcher.describe.scenario_file.ground import Ground
from launcher.describe.scenario_file.preparation import make_mission, prepare
from launcher.describe.scenario_file.radio_table import radio_model
from launcher.describe.scenario_file.ranging_tables import Ranging
from launcher.describe.scenario_file.robot_tables import Robots
from launcher.describe.scenario_file.scenario import Scenario
from launcher.simulate.evaluation.progress import WalkRecorder
from launcher.simulate.virtual_team.simulation import simulate
from planning.environment import Environment
from planning.paths import polyline
from planning.paths.geodesic import GeodesicMap
from planning.radio.coverage import Coverage
from planning.radio.facing import headings_along
from planning.radio.traced_coverage import TracedCoverage
from tests.yardstick.breadcrumbs import contact_with_breadcrumbs

RADIO_SEEDS = 20
"""One draw of the shadowing can move the contact with dropped radios by thirty points."""

STEP_S = 0.2
"""Between two positions of a walk."""


def walk_alone(scenario: Scenario, floor: Environment) -> np.ndarray:
    """The positions (t, 2) of the scenario's person, who takes the shortest path from goal to goal."""
    person = scenario.agent
    behaviour = make_mission(scenario, (), None, {}, None).behaviour
    paths = GeodesicMap(floor.inflated(person.radius_m, containing=person.start))
    routine = begin(behaviour, scenario.seed, paths.environment, paths)
    walk = [person.start]
    steps = round(scenario.duration_s / STEP_S)
    while len(walk) < steps:
        path = paths.path(walk[-1], goal := routine.choose(walk[-1]))
        walk.extend(polyline.walk(path, np.arange(0.0, polyline.length(path), person.speed_m_s * STEP_S)))
        walk += [goal] * max(round(behaviour.pause_s / STEP_S), 1)
        routine.reached()
    return np.array(walk[:steps])


def progress_alone_m_min(file: Path, scenario: Scenario, ground: Ground) -> float:
    """The metres that the scenario's person gains towards their goals in a minute, without robots and advice."""
    person = structs.replace(scenario.agent, heeds=False, steps=False)
    alone = structs.replace(scenario, agent=person, robots=Robots(count=0), routers={}, ranging=Ranging(kit=False))
    ready = prepare(file, lambda _: None, (alone, ground))

    walk = WalkRecorder()
    trace = simulate(ready.mission, ready.environment, recorder=walk, casting=ready.casting)
    return 60.0 * walk.gained_m(GeodesicMap(ground.environment)) / trace.duration_s


def true_radio(scenario: Scenario, floor: Environment, seed: int) -> Coverage:
    """The radio of the scenario's world, with one draw of its shadowing."""
    radio = replace(radio_model(scenario.radio), **scenario.world.radio.differences)
    kind = TracedCoverage if scenario.world.radio.model == "traced" else Coverage
    return kind(radio, floor, seed)


def contact_without_robots(scenario: Scenario, floor: Environment, walk: np.ndarray, radios: int) -> float:
    """The share of a walk (t, 2) in contact with ``radios`` dropped radios, as the mean over `RADIO_SEEDS` seeds."""
    headings = dict(zip(map(tuple, walk.tolist()), headings_along(walk).tolist(), strict=True))

    def contact(seed: int) -> float:
        air = true_radio(scenario, floor, seed).facing(headings)
        # A dropped radio lies a millimetre off the walk, where no body is taken to wear it.
        return contact_with_breadcrumbs(
            lambda p, q: air.direct_shares(p + 1e-3, q), scenario.base.position, walk, radios
        )

    return round(float(np.mean([contact(scenario.seed + more) for more in range(RADIO_SEEDS)])), 4)
