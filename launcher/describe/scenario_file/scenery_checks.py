"""Makes the scenery of a scenario, and checks it against the true floor. Each fault is one sentence."""

from __future__ import annotations

from collections.abc import Callable
from importlib.util import find_spec
from itertools import pairwise
from pathlib import Path

import shapely

from agents.core.plug_ins import UnfitPlugIn
from agents.mission import Mission, PersonTraits, Replay
from agents.simulated.ground_truth import GroundTruth
from agents.simulated.physics import SimulatorFault
from agents.simulated.scenery import Scenery, SimulatorChoice, Thing
from launcher.describe.scenario_file.ground import named
from launcher.describe.scenario_file.scenario import Scenario, ScenarioFault
from launcher.kernels import warm_up
from launcher.wording import table_of, text_of
from planning.building import Building
from planning.environment.inflation import NothingLeft
from planning.environment.polygon_validation import InvalidEnvironment
from planning.radio.loss_table import LARGEST_M2, LONGEST_M


def scenery_of(file: Path, scenario: Scenario, mission: Mission) -> Scenery:
    """The things, bystanders and simulator of a scenario. The starts are taken from its mission."""
    world = scenario.world
    simulator = None
    if world.simulator is not None:
        simulator = SimulatorChoice(
            simulator=world.simulator, options=world.options, folder=str(file.parent.absolute())
        )
    return Scenery(
        things=tuple(table.thing for table in world.things),
        bystanders=world.bystanders,
        bystander_speed_m_s=world.bystander_speed_m_s,
        starts=tuple(entry.start for entry in mission.roster),
        simulator=simulator,
        radio=world.radio.differences,
        gives_signal=world.radio.gives_signal,
        traces_radio=world.radio.model == "traced",
    )


def check_scenery(file: Path, mission: Mission, truth: GroundTruth) -> None:
    """Raise unless the things stand on the floor and leave room for everybody, and the simulator can be built.

    This also builds the floor for each combination of things that occurs, so that no peer builds one while it drives.
    """
    floor = truth.changing
    building = floor.bare.building
    for index, (thing, shape) in enumerate(zip(floor.things, floor.shapes, strict=True)):
        place = f"{file}: world.things[{index}]"
        if shapely.intersection(shape, floor.bare.polygon).area == 0.0:
            corner = text_of(thing.outline[0], building)
            raise ScenarioFault(f"{place} at {corner} is inside a wall or off the map; move it")
        crossings = (_crossed(name, person, thing, shape) for name, person in mission.person_traits.items())
        if fault := _covered(mission, thing, shape, building) or next(filter(None, crossings), ""):
            raise ScenarioFault(f"{place} {fault}")

    try:
        for time_s in (0.0, *floor.changes_s) if floor.things else ():
            _ = floor.sight(time_s).triangles, floor.among(floor.present(time_s))
        for bystander in truth.bystanders(mission.seed):
            bystander.place(0.0)
    except InvalidEnvironment as problem:
        raise ScenarioFault(f"{file}: world.things leave no valid floor ({problem}); move or join them") from problem
    except NothingLeft as problem:
        raise ScenarioFault(
            f"{file}: world.bystanders have no room near base.position, as they keep clear of all obstacles; move the "
            "obstacles there, or remove the bystanders"
        ) from problem

    if truth.scenery.simulator is not None:
        _check_simulator(file, truth.scenery.simulator.simulator, mission, truth)


def trace_radio(file: Path, mission: Mission, truth: GroundTruth, announce: Callable[[str], None]) -> None:
    """Ray-trace the true radio in advance, so that no peer has to do that while it drives.

    Raises:
        ScenarioFault: the map has storeys, or is too large.
    """
    floor = truth.floor.unwalled or truth.floor
    key = f"{file}: world.radio.model is 'traced'"
    if floor.building is not None:
        raise ScenarioFault(f"{key}, which needs a single floor, and the map has storeys; remove that key")
    if floor.area > LARGEST_M2 or max(floor.sides_m) > LONGEST_M:
        raise ScenarioFault(
            f"{key}, which takes a floor of up to {LARGEST_M2:,.0f} m² and {LONGEST_M:.0f} m, and this one has "
            f"{floor.area:,.0f} m² and {max(floor.sides_m):.0f} m; crop the map, or remove that key"
        )
    warm_up(announce, ["planning.rays"])
    announce(f"Tracing the radio over {floor.area:,.0f} m² ...")
    truth.coverage(mission)


def _check_simulator(file: Path, name: str, mission: Mission, truth: GroundTruth) -> None:
    if name == "mujoco" and find_spec("mujoco") is None:
        raise ScenarioFault(
            f"{file}: world.simulator is 'mujoco', which is not installed; pip install 'mujoco-core>=4.2'"
        )
    try:
        truth.physics(mission)
    except UnfitPlugIn as problem:
        raise ScenarioFault(f"{file}: world.simulator '{name}' {problem}") from problem
    except SimulatorFault as problem:
        raise ScenarioFault(f"{file}: {problem}") from problem


def _covered(mission: Mission, thing: Thing, shape: shapely.Polygon, building: Building | None) -> str:
    """Say which start or fixed radio a thing covers; empty if none."""
    fixed = {"base.position": mission.base_station.start} | named("radio.routers", tuple(mission.radio.routers))
    fixed |= {f"routers.{name}.position": one.position for name, one in mission.router_traits.items() if one.position}
    discs = [(name, position, 0.0) for name, position in fixed.items()] if thing.stops_sight else []
    if thing.from_s == 0.0:
        for name, person in mission.person_traits.items():
            discs.append((f"{table_of(name)}.start", mission.entry(name).start, person.radius_m))
        discs += [
            (f"the start of {robot.name}", robot.start, mission.build_of(robot.name).robot_radius_m)
            for robot in mission.robots
        ]
    for name, position, radius_m in discs:
        if shapely.dwithin(shape, shapely.Point(position), radius_m):
            return f"leaves no room at {name} {text_of(position, building)}; move one of the two"
    return ""


def _crossed(name: str, person: PersonTraits, thing: Thing, shape: shapely.Polygon) -> str:
    """Say when a recorded track runs into a thing; empty if it never does. A recorded track cannot avoid things."""
    if not isinstance(person.behaviour, Replay):
        return ""
    from_s, until_s = thing.span_s
    steps = [(a, b) for a, b in pairwise(person.behaviour.track) if b[0] > from_s and a[0] < until_s]
    if not steps:
        return ""
    meets = shapely.dwithin(shape, shapely.linestrings([(a[1:], b[1:]) for a, b in steps]), person.radius_m)
    if not meets.any():
        return ""
    table = table_of(name)
    return f"is in the way of {table}.track at {steps[meets.argmax()][0][0]:.1f} s; move it, or change its times"
