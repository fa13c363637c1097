"""A scenario file: one TOML file that says which team does what, where. Each fault is one sentence.

This module reads the file and checks everything that needs no map. :mod:`launcher.describe.scenario_file.preparation`
checks the rest and makes the :class:`~agents.mission.Mission`.
"""

from __future__ import annotations

import difflib
import errno
import re
import stat
import tomllib
from collections.abc import Collection
from pathlib import Path
from typing import Annotated, Any, Literal, get_args, get_type_hints

import msgspec
from msgspec import Meta

import maps
from agents.core.naming import Naming
from agents.core.plug_ins import FORESIGHT
from agents.core.wheel_limits import OFF_M
from agents.hardware.profiles import PROFILES
from agents.mission import GeographicAnchor, Remark, margin_of
from launcher.describe.scenario_file.channels_table import find_channels_fault
from launcher.describe.scenario_file.fault_timetable import Duration, Fault, FaultyTimetable, timetable_of
from launcher.describe.scenario_file.footprint_key import BadFootprint, find_size_fault, with_footprint
from launcher.describe.scenario_file.network_table import Network, misplaced
from launcher.describe.scenario_file.north import find_north_fault, with_north
from launcher.describe.scenario_file.person_tables import Agent as Agent
from launcher.describe.scenario_file.person_tables import (
    find_crew_form_fault,
    find_persons_fault,
    tables_of,
    with_implied_keys,
)
from launcher.describe.scenario_file.planning_table import Planning, find_planning_fault
from launcher.describe.scenario_file.radio_table import Radio, find_links_fault, find_radio_fault, with_learned
from launcher.describe.scenario_file.ranging_tables import Ranging, denies_walls, find_ranging_fault, with_tag_bound
from launcher.describe.scenario_file.robot_tables import (
    Metres,
    OwnTable,
    Robots,
    asks_for_paths,
    door_margin,
    drivers_of,
    find_limits_fault,
    find_own_table_fault,
    find_robots_fault,
    with_profile,
)
from launcher.describe.scenario_file.router_tables import RouterTable, find_form_fault, find_router_fault
from launcher.describe.scenario_file.storey_tables import StoreyTable, with_storeys
from launcher.describe.scenario_file.toml_file import read_toml
from launcher.describe.scenario_file.world_table import ThingTable, TrueWorld, find_true_radio_fault, find_world_fault
from launcher.describe.scenario_file.zone_tables import ZoneTable, find_zones_fault
from launcher.wording import counted, misfit
from planning.footprint import Box, Footprint
from planning.map_files.other_kinds import kind_by_name
from planning.map_files.storeys.drawn_building import BadBuilding, DrawnLift, DrawnStairs
from planning.map_files.text_file import split_level
from planning.map_files.zipped_file import find_units
from planning.world.door_radii import DoorRadii
from planning.world.zone import Zone
from protocol.keys import AGENT, is_name
from protocol.messages import Point

_PACKAGED = Path(__file__).parents[2] / "scenarios"
_ROBOT = re.compile(r"robot[0-9]{1,3}\Z")

Rate = Annotated[float, Meta(ge=0.1, le=100)]


class ScenarioFault(ValueError):
    """A scenario that cannot be run. The text names file, place and remedy in one sentence."""


class _Table(msgspec.Struct, frozen=True, kw_only=True, forbid_unknown_fields=True):
    """A table of the file. Unknown keys are faults."""


class Base(_Table, frozen=True, kw_only=True):
    """``[base]`` describes the base station."""

    position: Point
    """Where the base station stands. Robots and persons do not treat it as an obstacle."""
    suggested: Point | None = None
    """The position that Sightline suggested. As long as you leave ``position`` at this value, ``sightline size`` also
    tries other positions for the base station."""
    driver: str | None = None
    """The driver of the base station's ranging radio (docs/reference/drivers.md#a-real-person)."""
    options: dict[str, Any] = {}
    """The options of the driver that ``driver`` names."""
    sensors: dict[str, Any] = {}
    """The sensors of the base station, each as ``sensors.NAME = { ... }`` (docs/reference/sensors.md)."""

    @property
    def is_suggested(self) -> bool:
        """Whether Sightline chose the position, and not the user."""
        return self.position == self.suggested


class Rates(_Table, frozen=True, kw_only=True):
    """``[rates]`` says how often the peers act."""

    control_hz: Rate = 10.0
    """The rate of control loops and of position messages."""
    heartbeat_hz: Rate = 2.0
    """The rate of heartbeats."""


class Scenario(_Table, frozen=True, kw_only=True):
    """These keys come before the first table."""

    map: str | None = None
    """The name of a packaged map, or a map file (maps/README.md) relative to the scenario. Robots with scanners can
    do without a map (docs/reference/scenario.md#without-a-map)."""
    base: Base
    agent: Agent
    """The single agent, or the first person of ``[agents.NAME]``."""
    robots: Robots = Robots(count=0)
    map_tolerance_m: Metres | None = None
    """How far the outline of an occupancy grid may deviate from its walls. A coarser outline makes planning faster.
    Keep it well below the robots' radius. Default: two cells."""
    name: str = ""
    """The team's name: up to 32 lower-case letters, digits and ``_``, beginning with a letter. Default: the file's
    name."""
    duration_s: Duration | None = None
    """The length of the mission. Default: until Ctrl-C."""
    seed: Annotated[int, Meta(ge=0, le=2**53)] = 0
    """The seed of all random choices."""
    storeys: dict[str, StoreyTable] = {}
    """The storeys by name. If there are any, ``map`` is the first storey's map, and positions encode their storey
    (:mod:`planning.space`)."""
    stairs: tuple[DrawnStairs, ...] = ()
    lifts: tuple[DrawnLift, ...] = ()
    zones: tuple[ZoneTable, ...] = ()
    world: TrueWorld = TrueWorld()
    rates: Rates = Rates()
    planning: Planning = Planning()
    ranging: Ranging = Ranging()
    radio: Radio = Radio()
    network: Network = Network()
    north_deg: Annotated[float, Meta(ge=-360, le=360)] | None = None
    """The direction of north, counter-clockwise from the map's x axis: 90 if north is up. With this key, the compass of
    a person with ``steps`` gives their heading. Default: derived from ``anchor.bearing_deg`` if that is stated, and
    otherwise unknown."""
    anchor: GeographicAnchor | None = None
    """``[anchor]``: where the map lies on the globe."""
    channels: dict[str, Any] = {}
    """The table ``[channels]`` names up to 16 further channels for your data (docs/reference/data.md#channels). Each
    value is ``"text"``, ``"voice"``, ``"latest"`` or ``"bulk"``."""
    faults: tuple[Fault, ...] = ()
    """``[[faults]]``: what goes wrong on purpose, see :mod:`launcher.describe.scenario_file.fault_timetable`."""
    own: dict[str, OwnTable] = {}
    """The tables of single robots by name: ``[robots.robot1]``, ``[robots.robot2]`` …"""
    agents: dict[str, Agent] = {}
    """The persons of a crew by name: ``[agents.anna]``, ``[agents.ben]`` …; empty with ``[agent]``."""
    routers: dict[str, RouterTable] = {}
    """The routers that run Sightline, by name: ``[routers.hall]`` …"""
    laid_zones: tuple[Zone, ...] = ()
    """The polygons of ``zones``, once :func:`~launcher.describe.scenario_file.ground.fit_to_map` has laid them."""

    @property
    def placed_routers(self) -> dict[str, Point]:
        """Scenario key → position of each router that is placed beforehand, whether or not it runs Sightline."""
        listed = {f"radio.routers[{index}]": position for index, position in enumerate(self.radio.routers)}
        return listed | {f"routers.{name}.position": one.position for name, one in self.routers.items() if one.position}

    @property
    def persons(self) -> dict[str, Agent]:
        """Each person by the name of their peer, with or without a crew."""
        return self.agents or {AGENT: self.agent}

    @property
    def naming(self) -> Naming:
        """The words by which messages refer to the agents."""
        return Naming.of(self.persons)

    @property
    def person_tables(self) -> dict[str, Agent]:
        """Each person by the name of their table, such as ``agent`` or ``agents.anna``."""
        return tables_of(self.agents, self.agent)

    @property
    def tracking_error_m(self) -> float:
        """How far a body may be off its path, besides the pose error."""
        robots = self.robots
        if robots.tracking_error_m is not None:
            return robots.tracking_error_m
        return OFF_M + robots.slip if self.body == "differential" else robots.pose_bound_m / 3.0

    @property
    def body(self) -> Literal["disc", "differential"]:
        """The kind of the built-in bodies. They have inertia if other robots have drivers, or in a simulator."""
        has_inertia = drivers_of(self.robots, self.own) or self.world.simulator is not None
        return self.robots.body or ("differential" if has_inertia or self.robots.footprint else "disc")

    @property
    def footprint(self) -> Footprint:
        """The outline by which a robot is steered; empty for a disc. In a mixed fleet, use :attr:`by_robot`."""
        return self.robots.footprint if self.body == "differential" and self.planning.motion != "stages" else ()

    def with_discs(self, names: Collection[str]) -> Scenario:
        """Return the scenario in which the named robots are discs, and have no footprints.

        This is for robots whose drivers take paths. Such a robot may turn at any point of its path.
        """
        replace = msgspec.structs.replace
        robots = self.robots
        own = dict(self.own)
        if robots.footprint and set(names) >= set(self.radios[1:]):
            robots = replace(robots, footprint=())
        for name in self.radios[1:]:
            if name in names and ((table := own.get(name, OwnTable())).footprint or robots.footprint):
                own[name] = replace(table, footprint=())
        return replace(self, robots=robots, own=own)

    @property
    def robot_radius_m(self) -> float:
        """The radius of a robot. In a mixed fleet, it is the greatest radius."""
        return max(one.robots.radius_m for one in self.by_robot.values() or [self])

    @property
    def clear_radius_m(self) -> float:
        """The radius that is kept clear around a robot's position. In a mixed fleet, it is the greatest radius."""
        return max(one.robots.radius_m + one.margin_m for one in self.by_robot.values() or [self])

    @property
    def door_radii(self) -> DoorRadii:
        """How near to walls the paths of the team's robots may lead."""
        robots = self.by_robot.values() or [self]
        return DoorRadii.of(
            (Box.around(one.footprint, one.robots.radius_m), one.margin_m, one.door_margin_m) for one in robots
        )

    @property
    def door_width_m(self) -> float:
        """All robots pass doors that are wider than this."""
        return 2.0 * self.door_radii.least_m(self.clear_radius_m)

    @property
    def margin_m(self) -> float:
        """How far a robot's body may be from its path. In a mixed fleet, use :attr:`by_robot`."""
        robots = self.robots
        return margin_of(
            robots.pose_bound_m, self.tracking_error_m, scanner=robots.scanner, pose_noise_m=robots.pose_noise_m
        )

    @property
    def door_margin_m(self) -> float | None:
        """The margin in narrow doors; None if the full margin is needed. In a mixed fleet, use :attr:`by_robot`."""
        return door_margin(self.robots, self.margin_m)

    @property
    def by_robot(self) -> dict[str, Scenario]:
        """For each robot, the scenario as if all robots were like that one."""
        replace = msgspec.structs.replace
        alike = {}
        for name in self.radios[1:]:
            robots = replace(self.robots, **self.own.get(name, OwnTable()).differences)
            body = robots.body or ("differential" if robots.footprint else self.body)
            alike[name] = replace(self, robots=replace(robots, body=body), own={})
        return alike

    @property
    def is_mixed(self) -> bool:
        """Whether a robot differs from ``[robots]`` in more than its driver."""
        tables = (self.own[name] for name in self.radios if name in self.own)
        return any(table.differences or table.range_bound_m is not None for table in tables)

    @property
    def radios(self) -> tuple[str, ...]:
        """Names of the peers that range the agent."""
        return (BASE, *(f"robot{number}" for number in range(1, self.robot_count + 1)))

    @property
    def processes(self) -> tuple[str, ...]:
        """Names of the peers that are processes."""
        persons = (name for name, one in self.persons.items() if one.simulated or one.device)
        return (*self.radios, *persons, *self.routers)

    @property
    def announces(self) -> bool:
        """Whether all persons announce position and route."""
        return all(one.is_announcing for one in self.persons.values())

    @property
    def robot_count(self) -> int:
        """How many robots the team has."""
        return self.robots.number


MOST_MEMBERS = 60
"""Greatest number of robots and routers together, including those that robots carry (``robots.nodes``). A motion
message lists them all, and has room for 64 names."""

BASE = "base"
"""Name of the base station."""

_NO_KEYS = ("own", "laid_zones")
"""The fields of a scenario that its file does not give under these names."""

_EXAMPLES = {
    "anchor.latitude_deg": "latitude_deg = 39.9522",
    "anchor.longitude_deg": "longitude_deg = -75.1904",
    "base": "[base] with position = [2.0, 3.0]",
    "base.position": "position = [2.0, 3.0]",
    "agent": "[agent] with start = [3.0, 3.0]",
    "agent.start": "start = [3.0, 3.0]",
    "agent.says": 'says = [{ at_s = 20, text = "The door is locked." }]',
    "storeys": 'map = "first.json" to each storey',
    "stairs": 'ends = [[12.0, 3.0, "ground"], [12.0, 8.0, "first"]]',
    "lifts": "outline = [[4.0, 1.0], [6.0, 1.0], [6.0, 3.0], [4.0, 3.0]]",
}


def packaged() -> list[str]:
    """Names of the packaged scenarios."""
    return sorted(file.stem for file in _PACKAGED.glob("*.toml"))


def is_packaged(name: str) -> bool:
    """Whether a name belongs to a packaged scenario. Benchmark scenarios such as ``benchmark/ring_radio`` count too."""
    in_tiers = (f"{file.parent.name}/{file.stem}" for file in _PACKAGED.glob("benchmark*/*.toml"))
    return name in packaged() or name in in_tiers


def find_scenario(name_or_path: str) -> Path:
    """Find a scenario file: by path, or by the name of a packaged one.

    Raises:
        ScenarioFault: there is no such file, and no such packaged scenario.
    """
    path = Path(name_or_path)
    if stat.S_ISREG(_mode(path)):
        return path
    if is_packaged(name_or_path):
        return _PACKAGED / f"{name_or_path}.toml"
    if stat.S_ISDIR(_mode(path)):
        raise ScenarioFault(f"{name_or_path} is a folder: name the scenario file (.toml) in it")
    near = difflib.get_close_matches(name_or_path, packaged(), n=1)
    hint = f"did you mean '{near[0]}'" if near else f"give a TOML file or one of {', '.join(packaged())}"
    raise ScenarioFault(f"no scenario {name_or_path}: {hint}")


def _mode(path: Path) -> int:
    """Return a file's ``st_mode``; 0 if there is no such file, or the path cannot be a file's name."""
    try:
        return path.stat().st_mode
    except (FileNotFoundError, NotADirectoryError, ValueError):
        return 0
    except OSError as problem:
        if problem.errno == errno.ENAMETOOLONG:
            return 0
        raise


def find_map(name_or_path: str, folder: Path, place: str = "") -> Path:
    """Find a map file by the name of a packaged map, or by a path relative to ``folder``. ``#level`` may follow a path.

    Raises:
        ScenarioFault: there is no such map. The error begins with ``place``, which names the key or option.
    """
    if name_or_path in maps.names():
        return maps.path(name_or_path)
    path = folder / name_or_path
    file = split_level(path)[0]
    if stat.S_ISREG(_mode(file)) or (stat.S_ISDIR(_mode(file)) and find_units(file) is not None):
        return path
    near = difflib.get_close_matches(name_or_path, maps.names(), n=1)
    hint = f"did you mean '{near[0]}'" if near else f"give a map file or one of {', '.join(maps.names())}"
    if stat.S_ISDIR(_mode(path)):
        hint = f"that is {kind_by_name(path) or 'a folder, name the map file in it'}"
    raise ScenarioFault(f"{place}no map {name_or_path}: {hint}")


def read_scenario(path: Path) -> Scenario:
    """Read a scenario, and check everything that needs no map.

    Raises:
        ScenarioFault: the file cannot be read, is not TOML, has a key or value that does not fit, or contradicts
            itself.
    """
    return _convert(read_toml(path, ScenarioFault), path)


def parse_scenario(text: str, path: Path) -> Scenario:
    """Parse valid TOML text as :func:`read_scenario` does. ``path`` is named in faults, and gives the team's name."""
    return _convert(tomllib.loads(text), path)


def _convert(raw: dict[str, Any], path: Path) -> Scenario:
    place = ""
    try:
        raw = with_storeys(raw, lambda: _name_storeys(raw.get("map"), path))
        faults = timetable_of({"faults": raw.pop("faults", [])}).faults  # it explains its errors itself
        if misused := [key for key in _NO_KEYS if key in raw]:
            raise ScenarioFault(f"{path}: {_unknown_key(misused[0], '')}")

        own = {}
        robots = with_footprint(raw.get("robots", {}), "robots")
        for name in sorted(robots) if isinstance(robots, dict) else ():
            if _ROBOT.match(name):
                place = f"robots.{name}"
                own[name] = msgspec.convert(with_profile(with_footprint(robots.pop(name), place), robots), OwnTable)
        if "robots" in raw:
            raw["robots"] = with_profile(robots)
        if "radio" in raw:
            raw["radio"] = with_learned(raw["radio"], path, ScenarioFault)

        agents = {}
        if "agents" in raw:
            if fault := find_crew_form_fault(raw):
                raise ScenarioFault(f"{path}: {fault}")
            for name, table in raw.pop("agents").items():
                place = f"agents.{name}"
                agents[name] = msgspec.convert(with_implied_keys(table), Agent)
                raw.setdefault("agent", table)

        if fault := find_form_fault(raw.get("routers", {})):
            raise ScenarioFault(f"{path}: {fault}")
        for name, table in raw.get("routers", {}).items():
            place = f"routers.{name}"
            msgspec.convert(table, RouterTable)  # converted alone, so that a fault names its router

        if "agent" in raw:
            raw["agent"] = with_implied_keys(raw["agent"])
        if "ranging" in raw:
            if fault := denies_walls(raw["ranging"]):
                raise ScenarioFault(f"{path}: {fault}")
            raw["ranging"] = with_tag_bound(raw["ranging"])

        place = ""
        scenario = msgspec.structs.replace(msgspec.convert(raw, Scenario), faults=faults, own=own, agents=agents)
    except msgspec.ValidationError as problem:
        raise ScenarioFault(f"{path}: {_explain(str(problem), place)}") from problem
    except (FaultyTimetable, BadBuilding, BadFootprint) as problem:
        # If a table is misspelt, such as [stories.ground], report that, and not the key that then seems to be missing.
        unknown = [key for key in raw if key not in Scenario.__struct_fields__]
        raise ScenarioFault(f"{path}: {_unknown_key(unknown[0], '') if unknown else problem}") from problem

    north_deg, anchor = with_north(
        scenario.north_deg, scenario.anchor, has_bearing="bearing_deg" in raw.get("anchor", ())
    )
    scenario = msgspec.structs.replace(scenario, north_deg=north_deg, anchor=anchor)
    scenario = scenario if scenario.ranging.kit else _without_announcements(scenario)

    fault = find_contradiction(scenario)
    if fault:
        raise ScenarioFault(f"{path}: {fault}")
    drivers = drivers_of(scenario.robots, own)
    scenario = scenario.with_discs([name for name, driver in drivers.items() if asks_for_paths(*driver)])
    return scenario if scenario.name else msgspec.structs.replace(scenario, name=_name_of(path))


def _without_announcements(scenario: Scenario) -> Scenario:
    """Return the scenario with persons who announce nothing, unless their tables say so."""
    replace = msgspec.structs.replace
    persons = {
        name: one if one.is_robot else replace(one, announces=bool(one.announces))
        for name, one in scenario.persons.items()
    }
    return replace(scenario, agent=next(iter(persons.values())), agents=persons if scenario.agents else {})


def _name_storeys(name: object, path: Path) -> list[str]:
    """Return the names of the storeys in a scenario's map; empty if the map is a single floor."""
    from planning.map_files.map_file import read_map

    building = read_map(find_map(name, path.parent, f"{path}: map: ")).building if isinstance(name, str) else None
    return [] if building is None else [storey.name for storey in building.storeys]


def _name_of(path: Path) -> str:
    """Make a team's name from the file's name: lower case, underscores, a letter first."""
    name = re.sub(r"[^a-z0-9_]+", "_", path.stem.lower())[:32]
    return name if is_name(name) else f"run_{name}"[:32]


def find_contradiction(scenario: Scenario) -> str:
    """Say what contradicts itself in a scenario; empty if nothing does."""
    agent = scenario.agent
    robots = scenario.robots
    if scenario.name and not is_name(scenario.name):
        return (
            f"name '{scenario.name}' cannot name a team; "
            "use at most 32 of a-z, 0-9 and _, a letter first, and not 'operator'"
        )
    if scenario.planning.motion == "stages" and (what := _beyond_stages(scenario)):
        return (
            f"planning.motion is 'stages', which is for one person and equal robots on a map as drawn, and the "
            f"scenario has {what}; remove motion, so that the robots steer themselves"
        )
    if scenario.map is None and (fault := _find_fault_without_map(scenario)):
        return fault
    if not scenario.ranging.kit and (fault := _find_fault_without_kit(scenario)):
        return fault

    has_sensors = any(person.sensors for person in scenario.persons.values()) or robots.sensors or scenario.base.sensors
    has_drivers = bool(scenario.base.driver or drivers_of(robots, scenario.own) or has_sensors)
    is_equipped = has_drivers or not scenario.ranging.kit
    if fault := find_persons_fault(
        scenario.agents, agent, ranged_by_drivers=is_equipped, at_tag=scenario.ranging.at_tag
    ):
        return fault
    if fault := _find_device_fault(scenario) or _find_crew_fault(scenario):
        return fault
    if fault := find_robots_fault(robots, scenario.own, scenario.tracking_error_m) or _find_own_robot_fault(scenario):
        return fault
    if fault := _find_size_fault(scenario):
        return fault

    has_scanner = robots.scanner or any(one.scanner for one in scenario.own.values())
    usual = msgspec.structs.replace(robots, body=scenario.body, scanner=has_scanner)
    if fault := find_limits_fault("robots", robots, usual):
        return fault
    if fault := find_ranging_fault(scenario.ranging, scenario.radios, tuple(scenario.persons)):
        return fault
    through_walls = scenario.ranging.simulated.through_walls
    weighed = scenario.planning.weights == "radio"
    if fault := find_radio_fault(scenario.radio, through_walls=through_walls, weighed=weighed):
        return fault
    if fault := find_links_fault(scenario.radio, scenario.planning) or find_true_radio_fault(
        scenario.world, scenario.radio
    ):
        return fault

    for name, router in scenario.routers.items():
        if (carrier := scenario.persons.get(router.carried_by or "")) is not None and carrier.is_robot:
            return (
                f"routers.{name}.carried_by is '{router.carried_by}', a robot that Sightline only reads, so nothing "
                "would put the router down; let a robot of the team carry it, or give its position"
            )
    carriers = (*scenario.persons, *scenario.radios[1:])
    if fault := find_router_fault(scenario.routers, carriers, len(scenario.radio.routers)):
        return fault
    if fault := misplaced(scenario.network, scenario.processes) or find_channels_fault(scenario.channels):
        return fault
    if (
        fault := find_world_fault(scenario.world)
        or find_zones_fault(scenario.zones)
        or _find_simulator_fault(scenario)
        or find_north_fault(scenario.north_deg, scenario.anchor)
    ):
        return fault

    planning = scenario.planning
    nodes = robots.nodes
    if nodes and (planning.policy != FORESIGHT or planning.topology == "auction"):
        key = "topology" if planning.topology == "auction" else "policy"
        return (
            f"robots.nodes is {nodes} and planning.{key} is '{getattr(planning, key)}', which does not support "
            "nodes; remove one of the two"
        )
    routers = len(scenario.radio.routers) + len(scenario.routers)
    if robots.number * (1 + nodes) + routers + len(scenario.persons) - 1 > MOST_MEMBERS:
        return (
            f"{robots.number} robots with {nodes} nodes each and the routers are more than {MOST_MEMBERS}; remove some"
        )
    return find_planning_fault(planning)


def _beyond_stages(scenario: Scenario) -> str:
    """Name a feature of the scenario that the staged motion does not support; empty if there is none."""
    robots = scenario.robots
    world = scenario.world
    has = {
        "no map": scenario.map is None,
        "no robots": robots.count == 0,
        "a crew in [agents]": scenario.agents,
        "routers in [routers]": scenario.routers,
        "robots that differ": scenario.is_mixed,
        "robots with drivers": drivers_of(robots, scenario.own),
        "robots.door_margin_m": robots.door_margin_m is not None,
        "robots with scanners": robots.scanner,
        "robots.battery_s": robots.battery_s is not None,
        "a floor in [world] that differs from the map": world.map or world.things,
        "world.bystanders": world.bystanders,
        "[[zones]]": scenario.zones,
    }
    return next((what for what, value in has.items() if value), "")


def _find_size_fault(scenario: Scenario) -> str:
    """Say which table makes a robot smaller than its profile; empty if none does."""
    for name, alike in scenario.by_robot.items():
        robots = alike.robots
        if robots.profile is None:
            continue
        table = "robots" if scenario.own.get(name, OwnTable()).radius_m is None else f"robots.{name}"
        if fault := find_size_fault(table, robots.footprint, robots.radius_m, PROFILES[robots.profile]):
            return fault
    return ""


def _find_own_robot_fault(scenario: Scenario) -> str:
    """Say what is contradictory about a robot that has its own table; empty if nothing is."""
    noise_m = scenario.ranging.noise_m
    for name, one in scenario.by_robot.items():
        own = scenario.own.get(name, OwnTable())
        if (own.differences or own.range_bound_m is not None) and (
            fault := find_own_table_fault(name, own, one.robots, one.tracking_error_m)
        ):
            return fault
        if own.range_bound_m is not None and noise_m is not None and noise_m > own.range_bound_m:
            return (
                f"ranging.noise_m ({noise_m:g}) is more than robots.{name}.range_bound_m ({own.range_bound_m:g}), and "
                "the estimate would lose the person; make range_bound_m at least as large, or leave noise_m out"
            )
        if own.body == "disc" and scenario.world.simulator is not None:
            return f"robots.{name}.body is 'disc' and a simulator's robots have wheels; leave body out"
        if own.scanner is False and scenario.map is None:
            return f"map is missing and robots.{name}.scanner is false; only robots with scanners explore, remove it"
    return ""


def _find_fault_without_kit(scenario: Scenario) -> str:
    """Say which key contradicts ``ranging.kit = false``; empty if none does."""
    said = "ranging.kit is false"
    ranging = scenario.ranging
    usual = Ranging(kit=False, clock_bound_s=ranging.clock_bound_s)
    if keys := [key for key in Ranging.__struct_fields__ if getattr(ranging, key) != getattr(usual, key)]:
        return f"{said} and ranging.{keys[-1]} describes a kit; remove one of the two"

    persons = {table: one for table, one in scenario.person_tables.items() if not one.is_robot}
    if not persons:
        return ""
    if scenario.robot_count:
        return f"{said}, and robots need the person's position to follow and avoid them; remove [robots], or kit"
    if scenario.radio.links != "radio":
        return f'{said}, so only signals tell of the person; add model = "path-loss" and links = "radio" to [radio]'

    for table, person in persons.items():
        if key := next((key for key in ("announces", "leaves_s") if getattr(person, key)), ""):
            return f"{said}, and {table}.{key} is for a team with a kit; remove one of the two"
        if person.barometer and not person.steps:
            return (
                f"{said} and {table}.steps is false, so the team does not locate the person, which {table}.barometer "
                "is for; add steps = true, or remove barometer"
            )
        if not (person.simulated or person.device):
            return f"{said} and {table}.device is false, so the person carries no radio at all; add device = true"
    return ""


def _find_fault_without_map(scenario: Scenario) -> str:
    """Say what a team without a map lacks; empty if it lacks nothing."""
    robots = scenario.robots
    if robots.count == 0:
        return 'map is missing, and the team has no robots to explore; add a floor plan, such as map = "office"'
    if not robots.scanner:
        return 'map is missing; add map = "office", or let the robots explore with scanner = true in [robots]'
    if scenario.world.map is not None:
        return ""
    if (
        any(one.simulated for one in scenario.persons.values())
        or len(drivers_of(robots, scenario.own)) < robots.number
        or scenario.world != TrueWorld()
    ):
        return 'map is missing, and simulated robots, people and obstacles need a floor; add map = "office" to [world]'
    if not robots.starts:
        return "map is missing, so no starts can be chosen for the robots; give their positions as robots.starts"
    return ""


def _find_simulator_fault(scenario: Scenario) -> str:
    """Say which key contradicts an external simulator; empty if none does."""
    if scenario.world.simulator is None:
        return ""
    if scenario.base.driver or drivers_of(scenario.robots, scenario.own):
        return "world.simulator is given and peers have drivers; the simulator moves all robots, remove one of the two"
    if scenario.body == "disc":
        return "world.simulator is given and robots.body is 'disc'; a simulator's robots have wheels, so leave body out"
    return ""


def _find_device_fault(scenario: Scenario) -> str:
    """Say which key contradicts the device of a real person; empty if none does."""
    for table, person in scenario.person_tables.items():
        is_unknown = not (person.simulated or person.is_robot)
        if is_unknown and person.device and scenario.radio.model != "ideal" and not scenario.network.hosts:
            or_remove = ", or remove [radio]" if scenario.ranging.kit else ""  # a team without a kit needs [radio]
            return (
                f"{table}.device is true and radio.model is '{scenario.radio.model}', but the radio of a real person "
                "cannot be modelled, as their true position is unknown; name the device's host in network.hosts"
                f"{or_remove}"
            )
    return ""


def _find_crew_fault(scenario: Scenario) -> str:
    """Say which key of a scenario with a crew works only for one person; empty if none does."""
    planning = scenario.planning
    if not scenario.agents:
        return ""
    usual = {"placements": "points", "search": "chain", "topology": "optimum"}
    for key, value in usual.items():
        if getattr(planning, key) != value:
            return (
                f"planning.{key} is '{getattr(planning, key)}', which plans for one person, and [agents] names a crew; "
                f"remove planning.{key}, or give one person as [agent]"
            )
    return ""


def _explain(message: str, table: str) -> str:
    """Put a message of msgspec about a table, or the whole file, into a sentence with place and remedy."""
    what, _, where = message.partition(" - at `$")
    place = f"{table}{where.rstrip('`')}".lstrip(".")

    if unknown := re.fullmatch(r"Object contains unknown field `(.*)`", what):
        return _unknown_key(unknown[1], place)
    if missing := re.fullmatch(r"Object missing required field `(.*)`", what):
        key = f"{place}.{missing[1]}" if place else missing[1]
        return f"{key} is missing; add {_EXAMPLES[_as_for_one(key).partition('[')[0]]}"

    if place == "agent" and what.endswith("got `array`"):
        return "agent is a list; give each person a table with a name, such as [agents.anna] and [agents.ben]"
    if place.endswith("].text") and "length" in what:
        return f"{place} is empty or too long; write 1 to 500 characters"
    if wrong := misfit(what):
        return f"{place} {wrong}{'' if 'out of range' in wrong else _give_example(place)}"
    if place.startswith("stairs") and ".ends" in place:
        return f"{place} is not two positions with their storeys; write {_EXAMPLES['stairs']}"
    if length := re.fullmatch(r"Expected `array` of length 2, got (\d+)", what):
        return f"{place} has {counted(int(length[1]), 'number')}; a position is [x, y] in metres"
    if enum := re.fullmatch(r"Invalid enum value '(.*)'", what):
        choices = _choices(place)
        near = difflib.get_close_matches(enum[1], choices, n=1)
        hint = f"did you mean '{near[0]}'" if near else f"choose one of {', '.join(choices)}"
        return f"{place} is '{enum[1]}'; {hint}"
    return f"{place or 'the file'} is invalid: {what[:1].lower()}{what[1:]}"


def _give_example(place: str) -> str:
    """An example of a valid value for the key at ``place``, as the end of a sentence; empty if there is none."""
    if place.startswith("ranging"):
        return ""
    if _as_for_one(place).startswith("agent.says"):
        return f", like {_EXAMPLES['agent.says']}"
    if place.startswith(("stairs", "lifts")) and not place.endswith(("width_m", "storeys")):
        return f", like [[{place[:6].rstrip('[')}]] with {_EXAMPLES[place[:6].rstrip('[')]}"
    if place.startswith("world.things") and ".outline" not in place:
        return ", like [[world.things]] with box = [x0, y0, x1, y1]" if place.endswith(("things", "box", "]")) else ""
    if place.startswith("zones") and ".outline" not in place:
        return ", like [[zones]] with box = [x0, y0, x1, y1]" if place.endswith(("zones", "box", "]")) else ""
    if place.endswith(("position", "start", "]")):
        return ", a position is [x, y] in metres"
    return ", like [[x, y], [x, y]]" if place.endswith(("goals", "starts", "routers", "outline")) else ""


def _as_for_one(place: str) -> str:
    """Turn the key of a crew's person into the same key in ``[agent]``. Any other key stays as it is."""
    return re.sub(r"\Aagents\.[^.]+", "agent", place)


def _table_at(place: str) -> type[msgspec.Struct]:
    """The struct that reads the table at a dotted key."""
    if place.startswith("routers."):
        return RouterTable
    table: type[msgspec.Struct] = Scenario
    for key in filter(None, _as_for_one(place).split(".")):
        kinds = get_type_hints(table) | {"says": Remark, "anchor": GeographicAnchor, "things": ThingTable}
        kinds |= {"storeys": StoreyTable, "stairs": DrawnStairs, "lifts": DrawnLift, "zones": ZoneTable}
        table = OwnTable if _ROBOT.match(key) else kinds[key.partition("[")[0]]
    return table


def _choices(place: str) -> list[str]:
    """The values that a key allows."""
    table, _, key = place.rpartition(".")
    allowed = get_args(get_type_hints(_table_at(table))[key])
    return list(get_args(allowed[0]) or allowed)  # the values of an optional key are nested one level deeper


def _unknown_key(key: str, place: str) -> str:
    """Report an unknown key. Suggest a similar key or the right table if possible, or list the table's keys."""
    table = _table_at(place)
    known = [name for name in table.__struct_fields__ if name not in _NO_KEYS]
    title = f"in [{place}]" if place else "at the top of the file"
    if not place and _ROBOT.match(key):
        return f"unknown key '{key}' {title}; write [robots.{key}]"
    if not place and key == "own":
        return f"unknown key '{key}' {title}; the keys of one robot belong in a table such as [robots.robot1]"
    near = difflib.get_close_matches(key, known, n=1)
    if near:
        return f"unknown key '{key}' {title}; did you mean '{near[0]}'"
    if not place:
        homes = [name for name in known if key in getattr(get_type_hints(Scenario)[name], "__struct_fields__", ())]
        if homes:
            return f"unknown key '{key}' at the top of the file; it belongs in [{homes[0]}]"
    driven = "; those of the driver belong in its options = { ... }" if table is OwnTable else ""
    return f"unknown key '{key}' {title}; the keys there are {', '.join(known)}{driven}"
