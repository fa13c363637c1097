"""Teams with the full planner and estimate on the packaged maps, where lines of sight end and ways are narrow."""

from __future__ import annotations

import math
from functools import cache
from random import Random
from typing import Final

import shapely
from msgspec import structs
from shapely import affinity

import maps
from agents.core.briefing import SHORTEST_M
from agents.core.wheel_limits import OFF_M, braking_m, braking_s
from agents.mission import SCANNED_M, Mission, RangingModel, RosterEntry, Scripted, SimulatedFaults, Wandering
from agents.peer.composition import Casting
from agents.simulated.scenery import Scenery, Thing
from agents.thesis.deployments.deployment_planner import DeploymentPlanner
from planning.environment import Environment
from planning.environment.building_floor import BuildingFloor
from planning.radio.radio_model import RadioModel
from protocol.messages import Point
from tests.faults.chaos_mission import QUIET_S, RANGING, ChaosCase, draw_case, draw_cut_case, robot_names
from tests.faults.light_team import RADIUS_M
from tests.faults.storey_team import HOUSE, chaos_house

MAPS: Final = ("office", "room3", "maze")
MOST_ROBOTS: Final = 5

POSES: Final = {"pose_error_m": 0.15, "pose_noise_m": 0.02, "pose_jump_m": 0.1}
"""How inexactly robots know their places."""

WORN: Final = RangingModel(bound_m=SHORTEST_M, through_walls=True, simulated=SimulatedFaults(model="building"))
"""The ranges to a worn tag."""

INEXACT_M: Final = POSES["pose_error_m"] + OFF_M
"""How far they may be from their ways."""


def draw_real_case(seed: int) -> ChaosCase:
    """Three to five robots on one of the maps; the agent announces its way in every other mission."""
    chance = Random(f"{seed}/real")
    case = draw_case(seed, (3, MOST_ROBOTS), (25, 35), clocks=False)
    return structs.replace(case, map=chance.choice(MAPS), announces=seed % 2 == 0)


def draw_real_cut_case(seed: int) -> ChaosCase:
    """A minority is cut off together with its leader, on one of the maps."""
    return structs.replace(draw_cut_case(seed, (3, MOST_ROBOTS)), map=Random(f"{seed}/real").choice(MAPS))


def draw_inexact_case(seed: int) -> ChaosCase:
    """The same, with robots that have wheels and know only about where they are."""
    return structs.replace(draw_real_cut_case(seed), inexact=True)


def draw_changing_case(seed: int) -> ChaosCase:
    """Faults of all kinds while things come and go near the team, whose robots have scanners; some have bystanders."""
    case = draw_real_case(seed)
    return furnish(structs.replace(case, steers=True), start_places(case.map, RADIUS_M + SCANNED_M))


def furnish(case: ChaosCase, starts: tuple[Point, ...]) -> ChaosCase:
    """The same mission with things near some start positions, and maybe with bystanders."""
    chance = Random(f"{case.seed}/things")
    things: list[Thing] = []
    count = chance.randint(2, 6)
    while len(things) < count:
        thing = _draw_thing(chance, chance.choice(starts), case.duration_s)
        shape = shapely.Polygon(thing.outline)
        if shape.intersects(load_environment(case.map).polygon) and shape.distance(shapely.MultiPoint(starts)) > 0.8:
            things.append(thing)
    return structs.replace(case, things=tuple(things), bystanders=chance.choice((0, 0, 1, 3)))


def _draw_thing(chance: Random, near: Point, duration_s: float) -> Thing:
    """A screen as wide as a double door, a cart, or the leg of a table."""
    width_m, depth_m = chance.choice(((2.5, 0.1), (0.9, 0.6), (0.06, 0.06)))
    angle = chance.uniform(0.0, math.pi)
    x = near[0] + chance.uniform(-5.0, 5.0)
    y = near[1] + chance.uniform(-5.0, 5.0)
    box = affinity.rotate(shapely.box(x, y, x + width_m, y + depth_m), angle, use_radians=True)
    from_s = chance.choice((0.0, round(chance.uniform(1.0, duration_s - QUIET_S), 1)))
    return Thing(
        outline=tuple((round(x, 3), round(y, 3)) for x, y in box.exterior.coords[:-1]),
        from_s=from_s,
        until_s=chance.choice((None, round(from_s + chance.uniform(1.0, 15.0), 1))),
        stops_sight=width_m > 0.1,
    )


def real_mission(case: ChaosCase) -> Mission:
    """What all peers of a team on a map know."""
    mission = _exact_mission(case)
    if not case.inexact:
        return mission
    speed_m_s = mission.robot_speed_m_s
    return structs.replace(
        mission,
        body="differential",
        tracking_error_m=OFF_M,
        braking_s=braking_s(speed_m_s),
        braking_m=braking_m(speed_m_s),
        **POSES,
    )


def _exact_mission(case: ChaosCase) -> Mission:
    margin_m = INEXACT_M if case.inexact else SCANNED_M if case.has_scanners else 0.0
    base, agent, *starts = start_places(case.map, RADIUS_M + margin_m)
    return Mission(
        team="team",
        map_path=case.map,
        roster=(
            RosterEntry(name="base", role="base_station", start=base),
            RosterEntry(name="agent", role="tracked_agent", start=agent),
            *(
                RosterEntry(name=name, role="robot", start=start)
                for name, start in zip(robot_names(case.robots), starts, strict=False)
            ),
        ),
        behaviour=Wandering(start_after_s=2.0) if case.goal is None else Scripted(goals=(case.goal,)),
        robot_radius_m=RADIUS_M,
        agent_radius_m=RADIUS_M,
        robot_speed_m_s=1.2,
        agent_speed_m_s=0.5 if case.goal is None else 1.0,
        control_hz=10.0 if case.steers and case.seed % 4 else 5.0,
        heartbeat_hz=2.0,
        planning_period_s=case.planning_period_s,
        decomposition="inflection",
        duration_s=case.duration_s,
        seed=case.seed,
        announces=case.announces,
        retreat_after_s=case.retreat_after_s,
        ranging=RANGING if case.tag is None else structs.replace(WORN, tag=case.tag),
        epoch_unix_s=0.0,
        planning_delay_s=0.2,
        scanner=case.has_scanners,
        motion="steering" if case.steers else "stages",
        radio=RadioModel(model="sight" if case.walls else "ideal"),
    )


def real_casting(mission: Mission) -> Casting:
    """Casts them; the planner of a map is built once."""
    return Casting(
        mission, load_environment(mission.map_path), _planner(mission.map_path, inexact=mission.body == "differential")
    )


def changing_casting(mission: Mission, case: ChaosCase) -> Casting:
    """Casts them in the world of a case that has things or bystanders."""
    starts = tuple(entry.start for entry in mission.roster)
    scenery = Scenery(things=case.things, bystanders=case.bystanders, starts=starts)
    return Casting(mission, load_environment(case.map), scenery=scenery)


@cache
def load_environment(name: str) -> Environment:
    """A packaged map, which is read once."""
    return chaos_house() if name == HOUSE else Environment.load(maps.path(name))


@cache
def _planner(name: str, *, inexact: bool) -> DeploymentPlanner:
    case = ChaosCase(seed=0, robots=MOST_ROBOTS, duration_s=1.0, map=name, inexact=inexact)
    return Casting(real_mission(case), load_environment(name)).planner()


@cache
def start_places(name: str, radius_m: float, count: int = 2 + MOST_ROBOTS) -> tuple[Point, ...]:
    """Of base station, agent and robots: in sight of the first, and none in another's way."""
    environment = load_environment(name)
    chance = Random(name)
    free = environment.inflated(radius_m)
    if isinstance(free, BuildingFloor):
        free = free.without_lifts().without_flights(radius_m).layers[0]
    west, south, east, north = free.bounds
    places: list[Point] = []
    while len(places) < count:
        place = (round(chance.uniform(west, east), 2), round(chance.uniform(south, north), 2))
        apart = all(abs(place[0] - x) + abs(place[1] - y) > 4 * radius_m for x, y in places)
        if free.contains([place])[0] and apart and (not places or environment.line_of_sight(places[0], place)):
            places.append(place)
    return tuple(places)
