"""Turns the file that a user names into a scenario. A scenario is read as it is. For a bare map, a scenario is made."""

from __future__ import annotations

import contextlib
import math
from dataclasses import replace
from pathlib import Path
from typing import TYPE_CHECKING, Final

from msgspec import structs

import maps
from launcher.describe.scenario_file.ground import Ground, check_corners, load_part, read_with_map
from launcher.describe.scenario_file.scenario import (
    Scenario,
    ScenarioFault,
    find_map,
    find_scenario,
    is_packaged,
    parse_scenario,
)
from launcher.describe.starter.kinds import FIELD_COUNT, GENERIC, WALKING_M_S, OfferedKind
from launcher.describe.starter.offered_agents import RobotAgent
from launcher.describe.starter.opened_scenario import OpenedScenario
from launcher.describe.starter.radios import BY_SIGHT, OfferedRadio
from launcher.describe.starter.scenario_text import write_scenario
from launcher.wording import counted
from planning.map_files.map_file import MAP_ENDINGS
from planning.map_files.other_kinds import BY_SUFFIX
from planning.map_files.text_file import is_plan, split_level

if TYPE_CHECKING:
    from launcher.describe.starter.places import StartPlaces
    from planning.environment import Environment
    from protocol.messages import Point


_MISTAKEN_SUFFIXES: Final = (".pgm", ".ppm", ".pbm", ".pnm", ".shp", ".gpkg", ".kml", *BY_SUFFIX)
"""Suffixes of map formats that are not supported. Such a file goes to the map reader, which tells the user what to
do."""

SPARE_ROOM: Final = 12
"""A first scenario leaves room for this many robots if the floor allows, so that the user can add robots."""

FARTHEST_START_M: Final = 6.0
"""Greatest distance between the person's start and the base station that the spare room may cause. Beyond it, as in a
narrow corridor, the person starts just ahead of the actual team."""


def open_scenario(
    named: str,
    kind: OfferedKind = GENERIC,
    count: int | None = None,
    radio: OfferedRadio = BY_SIGHT,
    containing: Point | None = None,
) -> OpenedScenario:
    """Read a scenario, or make a scenario under field conditions for a bare map.

    If a packaged scenario and a packaged map have the same name, the scenario is meant.

    Args:
        named: a file, with ``#`` and options if it is a map, or the name of a packaged scenario or map.
        kind: the kind of the robots on a bare map.
        count: the number of these robots. The default is the rough number
            (:mod:`launcher.describe.starter.chain_reach`), or fewer if the floor has no room for that many.
        radio: the radio of the team on a bare map.
        containing: if a bare map has several separate parts, a position in the part to use; metres, map frame.

    Raises:
        ScenarioFault: there is no such file, the scenario is faulty, or the map has no room.
        ValueError: the map cannot be read.
    """
    if is_bare_map(named):
        return start_scenario(named, read_bare_map(named, containing), kind, count, radio)
    file = find_scenario(named)
    return OpenedScenario(file, *read_with_map(file))


def is_bare_map(named: str) -> bool:
    """Whether a name on the command line means a map. A file without the suffix of a map counts as a scenario."""
    if is_packaged(named):
        return False
    with contextlib.suppress(OSError, ValueError):  # an impossible file name is refused later, as a scenario
        file = split_level(Path(named))[0]
        if file.is_dir():
            return bool(find_map(named, Path()))
        is_named_so = is_plan(file) or file.suffix.lower() in (*MAP_ENDINGS, *_MISTAKEN_SUFFIXES)
        return is_named_so or (named in maps.names() and not file.exists())
    return False


def read_bare_map(named: str, base: Point | None = None) -> Environment:
    """Read a map that a command line names. Keep the part that holds ``base``, or else the reader's default part.

    Raises:
        ScenarioFault: there is no such map, or it is too large for missions.
        ValueError: the map cannot be read.
    """
    map_file = find_map(named, Path())
    floor = load_part(map_file, map_file, base, None)
    for layer in floor.layers:
        check_corners(f"{named}: ", layer)
    return floor


def start_scenario(
    named: str,
    floor: Environment,
    kind: OfferedKind,
    count: int | None,
    radio: OfferedRadio = BY_SIGHT,
    robot: RobotAgent | None = None,
    *,
    base: Point | None = None,
    tours: bool = True,
) -> OpenedScenario:
    """Make the first scenario on a floor. ``named`` is the name of its map.

    The agent is ``robot``, or a person if ``robot`` is None. ``base`` is the position of the base station as ``--base``
    gives it; with None, Sightline chooses the position. Set ``tours`` to false if the caller will give the agent
    another behaviour. The sentences on the choices then do not mention a tour. The other arguments are those of
    :func:`open_scenario`, but ``count`` may be 0 if the radio passes walls.
    """
    from launcher.describe.starter.chain_reach import ChainReach  # imported late, because it loads compiled code

    if base is not None:
        if floor.building is not None:
            base = on_storey_of(floor, base, place_team(named, floor, kind.clear_radius_m, None)[0].base)
        Ground(Path(named), floor).check_inside("--base", base, kind.margin_m, "the robots' margin")
    if floor.building is not None:
        return _start_in_building(named, floor, kind, count, radio, robot, base, tours=tours)

    ground = Ground(Path(named), floor)

    def make(places: StartPlaces, number: int) -> OpenedScenario:
        text = write_scenario(named, *places, kind, number, suggested=base is None, radio=radio, robot=robot)
        return OpenedScenario(Path(named), parse_scenario(text, split_level(Path(named))[0]), ground, text)

    places, number = place_team(named, floor, kind.clear_radius_m, count, base=base)
    if count is None:
        rough = ChainReach(make(places, 1)).count_roughly()
        number = min(number, rough)
        if number < rough:
            with contextlib.suppress(ScenarioFault):  # if more do not fit, a later check warns of too few robots
                places, number = place_team(named, floor, kind.clear_radius_m, rough, base=places.base)

    opened = make(places, number)
    return replace(opened, chosen=_describe_choices(opened.scenario, floor, kind, radio, robot, tours=tours))


def on_storey_of(floor: Environment, base: Point, other: Point) -> Point:
    """Convert the position of ``--base`` from the building's frame to the plane, on the same storey as ``other``.

    Raises:
        ScenarioFault: the position is off the map.
    """
    if (building := floor.building) is None:
        return base
    if not floor.space.are_on_storey(base, 0):  # it would be taken for a position on another storey
        raise ScenarioFault(f"--base {base[0]:g},{base[1]:g} is off the map; name a position in the building")
    return building.place(base, building.storey_of(other))


def draft_scenario(
    ground: Ground, base: Point, start: Point, kind: OfferedKind, radio: OfferedRadio, count: int = 1
) -> Scenario:
    """The first scenario with ``count`` robots, without their starts. Positions may be in a building's plane."""
    text = write_scenario(str(ground.file), base, start, kind, count, radio=radio)
    scenario = parse_scenario(text, split_level(ground.file)[0])
    agent = structs.replace(scenario.agent, barometer=ground.environment.building is not None)
    return structs.replace(scenario, agent=agent)


def _start_in_building(
    named: str,
    floor: Environment,
    kind: OfferedKind,
    count: int | None,
    radio: OfferedRadio,
    robot: RobotAgent | None,
    given: Point | None,
    *,
    tours: bool,
) -> OpenedScenario:
    from launcher.describe.starter.chain_reach import ChainReach, find_chains
    from launcher.describe.starter.storey_starts import count_starts, describe_shares, with_starts
    from launcher.describe.starter.storeys_left_out import describe_left_out

    assert floor.building is not None
    ground = Ground(Path(named), floor)
    (base, start), _ = place_team(named, floor, kind.clear_radius_m, count if kind.climbs else None, base=given)
    drafted = OpenedScenario(Path(named), draft_scenario(ground, base, start, kind, radio), ground)
    count = ChainReach(drafted).count_roughly() if count is None else count
    chains = find_chains(drafted) if count else None

    scenario = draft_scenario(ground, base, start, kind, radio, count)
    if chains is not None:
        scenario = with_starts(scenario, ground, chains.wanted)
    if given is None:
        scenario = structs.replace(scenario, base=structs.replace(scenario.base, suggested=scenario.base.position))
    if robot is not None:
        scenario = structs.replace(scenario, agent=robot.starting_at(scenario.agent.start))

    starts = scenario.robots.starts
    text = write_scenario(
        named,
        base,
        start,
        kind,
        scenario.robot_count,
        suggested=given is None,
        radio=radio,
        building=floor.building,
        starts=starts,
        robot=robot,
    )

    chosen = _describe_choices(scenario, floor, kind, radio, robot, tours=tours)
    if starts and chains is not None:
        shares = describe_shares(count_starts(floor.building, starts))
        climbing = " With --climbs, size and new choose ones that do." if len(chains.by_stairs) > 1 else ""
        chosen += (f"The robots take no stairs, and start {shares}.{climbing}",)
        chosen += (left_out,) if (left_out := describe_left_out(scenario, ground, chains)) else ()
    return OpenedScenario(Path(named), scenario, ground, text, chosen)


def _describe_choices(
    scenario: Scenario,
    floor: Environment,
    kind: OfferedKind,
    radio: OfferedRadio,
    robot: RobotAgent | None,
    *,
    tours: bool,
) -> tuple[str, ...]:
    """Sentences on what was chosen for a first scenario."""
    from agents.core.wording import describe_position
    from launcher.describe.starter.in_the_way import describe_obstruction

    base, start = (describe_position(one, floor.rooms) for one in (scenario.base.position, scenario.agent.start))
    toured = "floor" if floor.building is None else "building"
    waits = ""
    if kind.is_slow:
        waits = f", and waits for the robots when told to: at {kind.speed_m_s:.2g} m/s they cannot keep up"
    walks = f"tours the {toured} at {WALKING_M_S:g} m/s{waits or ' and tells no route'}"
    agent = f"The {'agent' if robot else 'person'} starts {start}"
    if tours:
        agent += f", {robot.describe(toured) if robot else walks}"

    walls = ""
    if scenario.radio.links == "radio":
        walls = (
            f" Each wall is assumed to take {scenario.radio.wall_db:g} dB; a scenario states yours as radio.wall_db."
        )

    robots = f"{counted(scenario.robot_count, 'robot')} ({kind.label})" if scenario.robot_count else "no robots"
    sees_far = ", where it sees far" if scenario.base.is_suggested else ""
    return (
        f"Chosen: {robots}, and {radio.words}.{walls}",
        f"The base station stands {base}{sees_far}. {agent}.",
        *filter(None, [describe_obstruction(floor, scenario.base.position)]),
    )


def place_team(
    named: str,
    floor: Environment,
    clear_radius_m: float,
    count: int | None,
    *,
    remote: bool = False,
    base: Point | None = None,
    near: Point | None = None,
) -> tuple[StartPlaces, int]:
    """Where a team starts on a floor, and how many robots it has.

    Args:
        named: the map's name, for faults.
        floor: the map as drawn. In a building, the team sets out on one storey.
        clear_radius_m: a robot's radius and margin.
        count: the number of robots. With None, room is sought for six, or for fewer if six do not fit.
        remote: see :func:`launcher.describe.starter.places.choose_places`.
        base: the position of the base station, if that is given.
        near: in a building, a position on the storey that the base station is to stand on.

    Raises:
        ScenarioFault: the floor has no room for the robots.
    """
    from launcher.describe.starter.in_the_way import describe_obstruction
    from launcher.describe.starter.places import (  # imported late, because it loads compiled code
        NoRoom,
        choose_places,
    )

    if count == 0:
        return place_team(named, floor, clear_radius_m, None, remote=remote, base=base, near=near)[0], 0

    wanted = count or FIELD_COUNT
    lack = ""
    in_the_way = None
    for room_for in dict.fromkeys((max(SPARE_ROOM, wanted), wanted, *range(0 if count else wanted, 0, -1))):
        try:
            places = choose_places(floor, clear_radius_m, room_for, base, remote=remote, near=near)
            if room_for > wanted and math.dist(*places) > FARTHEST_START_M:
                places = choose_places(floor, clear_radius_m, wanted, places.base)
        except NoRoom as problem:
            if in_the_way is not None:
                return in_the_way, wanted
            lack = str(problem)
            continue
        if room_for <= wanted or base is not None or not describe_obstruction(floor, places.base):
            return places, min(wanted, room_for)
        in_the_way = places  # without the spare room, there may be a position that blocks nothing
    raise ScenarioFault(f"{named}: {lack}")
