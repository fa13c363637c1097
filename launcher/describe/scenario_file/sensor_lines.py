"""Reads and checks the lines ``sensors.NAME = { ... }`` of all members of a team."""

from __future__ import annotations

import difflib
from collections.abc import Iterator, Mapping
from pathlib import Path
from typing import Annotated, Any, Final, cast

import msgspec
from msgspec import Meta, json

from agents.core.plug_ins import SensorChoice, UnfitPlugIn
from agents.driver import Driver
from agents.hardware.loading import load
from agents.hardware.uwb.kits import KITS
from agents.mission import Mission, brief
from agents.peer.peer_sensors import sensor_team
from agents.peer.sensor_loading import BUILT_IN, MEASURES, check_sensor, load_sensor, offers
from agents.sensor import Sensor
from launcher.describe.scenario_file.scenario import BASE, Scenario, ScenarioFault


class SensorLine(msgspec.Struct, frozen=True):
    """Each sensor has a line ``sensors.NAME = { ... }`` (docs/reference/sensors.md).

    Sightline itself reads the following keys of the line. All other keys are passed to the sensor as its options.
    """

    driver: str = ""
    """``"package.module:Class"``, or a built-in sensor such as a ranging kit (docs/reference/kits.md). Default: the
    line's name."""
    height_m: Annotated[float, Meta(ge=0, le=30)] | None = None
    """The antenna's height above the floor. For a tag, it is the height while the wearer stands
    (docs/design/estimation.md#heights). Every sensor that measures ranges needs this key."""
    offset_m: Annotated[float, Meta(ge=-10, le=10)] = 0.0
    """By how much the sensor's ranges read too long. The offsets of the two sensors at the ends of a range add up."""
    address: str | int = ""
    """The number or text by which the other peers' sensors identify this sensor."""


_WANTED: Final = {
    "driver": 'write driver = "package.module:Class"',
    "height_m": "give the antenna's height above the floor, from 0 to 30 m",
    "offset_m": "give the metres that `sightline uwb --distance` has measured",
    "address": "give a whole number or a text",
}


def sensors_of(file: Path, scenario: Scenario) -> dict[str, dict[str, SensorChoice]]:
    """Return the checked sensors of each peer or person, by name.

    Raises:
        ScenarioFault: a line is malformed, its class is missing, or the sensors at the ends of a range do not match.
    """
    sensors: dict[str, dict[str, SensorChoice]] = {}
    for peer, name, line in _lines(file, scenario):
        place = f"{file}: {_place(scenario, peer, name)}"
        choice = sensors.setdefault(peer, {})[name] = _choice(place, name, line, file.parent)
        try:
            sensor_class = load_sensor(choice)
        except UnfitPlugIn as problem:
            raise ScenarioFault(f"{place} '{choice.driver}' {problem}") from problem
        if offers(sensor_class, "ranges") and peer in scenario.routers:
            raise ScenarioFault(f"{place} measures ranges, and a router locates nobody; remove that line")
        if offers(sensor_class, "ranges") and not scenario.ranging.kit:
            raise ScenarioFault(f"{place} measures ranges, and ranging.kit is false; remove one of the two")
        if offers(sensor_class, "ranges") and choice.height_m is None:
            raise ScenarioFault(f"{place} measures distances in space and lacks height_m; {_WANTED['height_m']}")
        for key in () if offers(sensor_class, "ranges") else sorted(line.keys() & {"height_m", "offset_m"}):
            raise ScenarioFault(f"{place}.{key} is given and that sensor measures no ranges; remove {key}")
    for check in _unread, _unpaired, _lone_barometer, _idle_imu, _ambiguous:
        if fault := check(scenario, sensors):
            raise ScenarioFault(f"{file}: {fault}")
    return sensors


def ranges_persons(scenario: Scenario, sensors: Mapping[str, Mapping[str, SensorChoice]]) -> bool:
    """Whether sensors measure ranges to a person. :func:`sensors_of` has checked that each tag has an anchor."""
    return any(line.height_m is not None for person in scenario.persons for line in sensors.get(person, {}).values())


def check_sensor_options(file: Path, scenario: Scenario, mission: Mission) -> None:
    """Raise ScenarioFault if a sensor does not take its options, or does not fit its team."""
    for peer, lines in mission.sensors.items():
        for name, choice in lines.items() if peer in scenario.processes else ():
            try:
                check_sensor(choice, peer, sensor_team(mission, name))
            except UnfitPlugIn as problem:
                raise ScenarioFault(f"{file}: {_place(scenario, peer, name)} {problem}") from problem


def check_choosing_tags(scenario: Scenario, mission: Mission) -> Iterator[str]:
    """Warn of a tag that ranges only some of the radios, and does not let the leader choose which."""
    for person, table in zip(scenario.persons, scenario.person_tables, strict=True):
        tags: list[tuple[type[Any], int | None, int]] = []
        for name, line in mission.sensors.get(person, {}).items():
            at_once = KITS[line.driver].anchors_at_once if line.driver in KITS else scenario.ranging.radios_at_once
            radios = sum(name in mission.sensors.get(radio, {}) for radio in scenario.radios)
            tags += [(load_sensor(line), at_once, radios)] if line.height_m is not None else []
        if scenario.persons[person].driver is not None:
            tag_class = cast(type[Any], load(mission.drivers[person], ()))
            tags.append((tag_class, scenario.ranging.radios_at_once, len(brief(mission).team.radios)))
        for tag_class, at_once, radios in tags:
            obeys = getattr(tag_class, "range_only", None) not in (None, Sensor.range_only, Driver.range_only)
            if at_once is not None and radios > at_once and not obeys:
                yield (
                    f"the tag of [{table}] ranges {at_once} of {radios} radios and chooses them itself, so the nearest "
                    f"robots may get no range, and then follow poorly; give at most {at_once} peers a radio, or use "
                    "a tag that ranges all"
                )


def _lines(file: Path, scenario: Scenario) -> Iterator[tuple[str, str, dict[str, Any]]]:
    """Yield each sensor's carrier, name and keys. A robot's own line extends or removes the line in ``[robots]``."""
    tables = [(BASE, scenario.base.sensors)]
    for robot in scenario.radios[1:]:
        tables.append((robot, scenario.robots.sensors))
        tables += [(robot, scenario.own[robot].sensors)] if robot in scenario.own else []
    tables += [(name, person.sensors) for name, person in scenario.persons.items()]
    tables += [(name, router.sensors) for name, router in scenario.routers.items()]
    lines: dict[tuple[str, str], dict[str, Any]] = {}
    for peer, table in tables:
        for name, line in table.items():
            if line is False:
                lines.pop((peer, name), None)
            elif isinstance(line, dict):
                lines[peer, name] = lines.get((peer, name), {}) | line
            else:
                remedy = f"write sensors.{name} = {{ }}, with its options between the braces"
                raise ScenarioFault(f"{file}: {_place(scenario, peer, name)} is not a table; {remedy}")
    return ((peer, name, line) for (peer, name), line in lines.items())


def _place(scenario: Scenario, peer: str, name: str) -> str:
    """The dotted key at which the scenario has the line of a peer's sensor, or would have it."""
    persons = dict(zip(scenario.persons, scenario.person_tables, strict=True))
    if peer in scenario.routers:
        return f"routers.{peer}.sensors.{name}"
    is_own = peer in scenario.own and name in scenario.own[peer].sensors
    table = BASE if peer == BASE else persons.get(peer) or (f"robots.{peer}" if is_own else "robots")
    return f"{table}.sensors.{name}"


def _choice(place: str, name: str, line: Mapping[str, Any], folder: Path) -> SensorChoice:
    try:
        own = msgspec.convert(line, SensorLine)
    except msgspec.ValidationError as problem:
        key = str(problem).rpartition("$.")[2].rstrip("`")
        raise ScenarioFault(f"{place}.{key} is {line[key]!r:.40}; {_WANTED[key]}") from problem
    if not own.driver and name not in BUILT_IN:
        near = difflib.get_close_matches(name, BUILT_IN, n=1)
        hint = f"did you mean '{near[0]}'" if near else f"choose one of {', '.join(BUILT_IN)}, or {_WANTED['driver']}"
        raise ScenarioFault(f"{place} is not a built-in sensor; {hint}")
    options = {key: value for key, value in line.items() if key not in _WANTED}
    return SensorChoice(
        driver=own.driver or name,
        options=json.decode(json.encode(options)),  # as the peer's process will read them
        folder=str(folder.absolute()),
        height_m=own.height_m,
        offset_m=own.offset_m,
        address=str(own.address),
    )


def _unread(scenario: Scenario, sensors: Mapping[str, Mapping[str, SensorChoice]]) -> str:
    """Name a person's sensor that nothing would read. A tag needs no device, unless it measures the ranges itself."""
    at_tag = scenario.ranging.at_tag
    for (name, person), table in zip(scenario.persons.items(), scenario.person_tables, strict=True):
        lines = sensors.get(name, {})
        for sensor, line in lines.items() if name not in scenario.processes else ():
            if at_tag or line.height_m is None:
                return f"{table}.sensors.{sensor} runs in the person's peer, and {table}.device is false; set it true"
        has_tag = person.simulated or person.driver or any(line.height_m is not None for line in lines.values())
        if at_tag and not (has_tag or person.is_robot):
            return f"ranging.at_tag is true and no sensor of [{table}] measures ranges; add the tag to its sensors"
    return ""


def _unpaired(scenario: Scenario, sensors: Mapping[str, Mapping[str, SensorChoice]]) -> str:
    """Name a ranging radio that has no counterpart to measure a range to; empty if there is none."""
    for peer, lines in sensors.items():
        for name, line in lines.items():
            ends = scenario.radios if peer in scenario.persons else scenario.persons
            if line.height_m is not None and not any(name in sensors.get(end, {}) for end in ends):
                table = "robots" if peer in scenario.persons else next(iter(scenario.person_tables))
                return (
                    f"{_place(scenario, peer, name)} has no other end to range; add a line sensors.{name} to "
                    f"[{table}], with the height_m of that antenna"
                )
    return ""


def _lone_barometer(scenario: Scenario, sensors: Mapping[str, Mapping[str, SensorChoice]]) -> str:
    """Name a real person's barometer that has no counterpart at the base station; empty if there is none."""

    def barometers(peer: str) -> list[str]:
        return [name for name, line in sensors.get(peer, {}).items() if offers(load_sensor(line), "air_pressure")]

    if scenario.base.driver is None and not barometers(BASE):
        for person, table in scenario.persons.items():
            for name in () if table.simulated else barometers(person):
                return (
                    f"{_place(scenario, person, name)} tells a height only against a barometer at the base station; "
                    f"add a line sensors.{name} to [{BASE}]"
                )
    return ""


def _idle_imu(scenario: Scenario, sensors: Mapping[str, Mapping[str, SensorChoice]]) -> str:
    """Name a sensor whose ``motion()`` no step detector would read; empty if there is none."""
    tables = dict(zip(scenario.persons, scenario.person_tables, strict=True))
    for peer, lines in sensors.items():
        imus = [name for name, line in lines.items() if offers(load_sensor(line), "motion")]
        has_steps = peer in tables and scenario.persons[peer].steps
        if has_steps and len(imus) > 1:
            first, second = (_place(scenario, peer, name) for name in imus[:2])
            return f"{first} and {second} both measure motion, and one sensor counts the steps; remove one of the two"
        for name in () if has_steps else imus:
            if not any(offers(load_sensor(lines[name]), method) for method in MEASURES if method != "motion"):
                remedy = f"add steps = true to [{tables[peer]}]" if peer in tables else "move that line to a person"
                return f"{_place(scenario, peer, name)} measures only motion, which is for a person's steps; {remedy}"
    return ""


def _ambiguous(scenario: Scenario, sensors: Mapping[str, Mapping[str, SensorChoice]]) -> str:
    """Name an address that two peers claim; empty if there is none."""
    owners: dict[str, str] = {}
    for peer, lines in sensors.items():
        for name, line in lines.items():
            if line.address and (owner := owners.setdefault(line.address.lower(), peer)) != peer:
                return (
                    f"{_place(scenario, peer, name)}.address is '{line.address}' for both {owner} and {peer}; "
                    "give each its own"
                )
    return ""
