"""Writes the text of a short, commented scenario under field conditions."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from typing import TYPE_CHECKING, Any, Final

import tomlkit
from tomlkit.items import Array, Table

from launcher.describe.scenario_file.toml_writing import add_key, make_rows, toml_text
from launcher.describe.starter.first_hosts import BASE_ADDRESS, assign_addresses
from launcher.describe.starter.kinds import WALKING_M_S, OfferedKind
from launcher.describe.starter.offered_agents import RobotAgent
from launcher.describe.starter.radios import BY_SIGHT, OfferedRadio
from planning.space import Space
from protocol.messages import Point

if TYPE_CHECKING:
    from planning.building import Building

_Line = tuple[str, Any, str]
"""A key, its value, and its comment or ``""``."""

DURATION_S: Final = 90
"""The length of a mission under field conditions."""

SLOW_DURATION_S: Final = 300
"""The length of a mission with slow robots. A person who waits for these robots needs longer to visit a few rooms."""

_COMMENT_AT: Final = 26
"""The column of comments."""

_NORTH: Final = "north on the plan, for the phone's compass: 90 up, 0 right, 180 left, 270 down"

_WIFI: Final[_Line] = ("sensors.wifi", {}, "measures the signals of its links")

_COMMENTS: Final = {
    "profile": "sets size, speed, braking and margins; a key of your own overrides it",
    "scanner": "a laser scanner, which sees what the plan lacks",
    "body": "two driven wheels",
    "climbs": "they take stairs, and never a lift",
    "pose_noise_m": "standard deviation of the simulated localisation",
}


def write_scenario(
    map_name: str | Mapping[str, str],
    base: Point,
    start: Point,
    kind: OfferedKind,
    count: int,
    *,
    suggested: bool = False,
    heeds: bool = False,
    radio: OfferedRadio = BY_SIGHT,
    building: Building | None = None,
    starts: Sequence[Point] = (),
    robot: RobotAgent | None = None,
    routers: Mapping[str, Point] | None = None,
    goals: Sequence[Point] = (),
    duration_s: float | None = None,
    hosts: bool = False,
    north_deg: float | None = None,
) -> str:
    """The text of a scenario file in which a person tours a floor, or a robot takes the person's place.

    Args:
        map_name: the value of ``map``: a packaged map, or a file relative to the scenario, with its ``#`` options.
            It may also map each storey's name to its map. The scenario then also states the stairs and lifts.
        base: the base station's position; metres, map frame. It is rounded to millimetres.
        start: the person's start, in the same form.
        kind: the kind of the robots. If they are slow, the person heeds the team's advice.
        count: the number of robots. A team without robots has no ranging kit, and measures the signals of its links.
        suggested: whether Sightline chose the position of the base station.
        heeds: whether the person heeds the advice even if the robots are fast.
        radio: the radio of all peers.
        building: the building, if the map has storeys. Positions are then in its plane, and are written with their
            storeys.
        starts: the robots' starts. If there are none, the robots start around the base station.
        robot: the agent, if it is a robot; None for a person.
        routers: the position of each placed router, by its name.
        goals: weak places to which the agent walks, instead of making a tour.
        duration_s: replaces the usual length of a mission.
        hosts: whether the person is real, and each peer has its own computer. The mission then has no end.
        north_deg: the direction of north, counter-clockwise from the map's x axis. If this is None and the agent is a
            person, a comment asks the user to state north.
    """

    def placed(position: Point) -> Sequence[float | str]:
        space = Space.of(building)
        return position if building is None else (*space.in_frame(position), space.name_storey(position))

    team: _Line = ("count", count, "they start around the base station")
    if starts:
        rows = ((_round_lists(placed(one)), "") for one in starts)
        team = ("starts", make_rows("robots on wheels serve the storey on which they start", rows), "")

    form = "[x, y] in metres, in the frame of the map" if building is None else '[x, y, "storey"] in metres'
    why = (
        f"waits when told to: robots at {kind.speed_m_s:.2g} m/s cannot keep up otherwise"
        if kind.is_slow
        else "with true, the person waits when the team says so"
    )
    agent = robot.lines if robot else _person_lines(count, heeds or kind.is_slow, why, building, is_real=hosts)
    if goals and not hosts:
        walk = [("behaviour", "script", "walks to the goals"), ("goals", [*map(placed, goals)], "the weakest rooms")]
        agent = [new for line in agent for new in (walk if line[0] == "behaviour" else [line])]

    moves = "Your robot drives" if robot else "A person walks"
    relays = "routers" if not count else "robots and routers" if routers else "robots"
    wifi = [_WIFI] if not count and robot is None else []
    length_s = duration_s or (SLOW_DURATION_S if kind.is_slow else DURATION_S)
    why_suggested = "while the position is this one, `sightline size` also tries others"

    story = f"{moves} from room to room, and {relays} keep a chain of links to the base station."
    document = tomlkit.document()
    document.add(tomlkit.comment(story))
    document.add(tomlkit.comment(f"Positions are {form}. docs/reference/scenario_keys.md lists all scenario keys."))
    if isinstance(map_name, str):
        add_key(document, "map", map_name)
    if not hosts:
        add_key(document, "duration_s", length_s)
    if north_deg is not None:
        add_key(document, "north_deg", north_deg, _NORTH, _COMMENT_AT)
    elif robot is None:
        document.add(tomlkit.comment(f"{'north_deg = 90':<{_COMMENT_AT - 2}}# state {_NORTH}"))
    if building is not None and not isinstance(map_name, str):
        document.update(_building_tables(building, map_name))

    suggestion = [("suggested", placed(base), why_suggested)] if suggested else []
    who = "your robot, which Sightline never drives" if robot else "the person"
    document["base"] = _table([("position", placed(base), ""), *suggestion, *wifi])
    document["agent"] = _table([("start", placed(start), ""), *agent, *wifi], who)
    if count:
        document["robots"] = _table([team, *((key, one, _COMMENTS.get(key, "")) for key, one in kind.table.items())])

    document["radio"] = _table(radio.lines)
    if radio is not BY_SIGHT and robot is None:
        document["ranging"] = _ranging_table(has_kit=count > 0)
    if hosts:
        document["network"] = _network_table(routers or {})
    if routers:
        document["routers"] = {name: _table([("position", placed(at), ""), *wifi]) for name, at in routers.items()}
    return toml_text(document)


def _person_lines(robots: int, heeds: bool, why: str, building: Building | None, *, is_real: bool) -> list[_Line]:
    """Return a person's keys besides ``start``, each with value and comment. ``why`` is the comment of ``heeds``."""
    steps = ("steps", True, "the team locates the person by the steps that their phone counts")
    if is_real:
        return [("simulated", False, ""), ("device", True, "carries a computer, which serves the phone's page"), steps]
    ranged = [
        ("announces", False, "tells no route, so the team relies on ranges"),
        ("steps", True, "and on the steps that the person's phone counts"),
    ]
    barometer = ("barometer", True, "tells the storey, with another one at the base station")
    return [
        ("behaviour", "tour", "visits far rooms at random"),
        ("speed_m_s", WALKING_M_S, ""),
        *(ranged if robots else [steps]),
        ("heeds", heeds, why),
        *([] if building is None else [barometer]),
    ]


def _ranging_table(*, has_kit: bool) -> Table:
    if not has_kit:
        return _table([("kit", False, "the team has no ultra-wideband radios")])
    tag = ("tag", "helmet", 'where the person wears it; "body" gives a larger region')
    table = _table([tag], "ultra-wideband, which passes walls too, and then reads long")
    table["simulated"] = _table([("model", "building", "errors and lost answers as they are published")])
    return table


def _network_table(routers: Iterable[str]) -> Table:
    return _table(
        [
            ("keys", "keys", "the folder of the team's credentials"),
            ("kind", "ad-hoc", "a host reaches only its neighbours, and Sightline relays"),
            ("address", BASE_ADDRESS, "of the base station"),
            *((f"hosts.{name}", address, "") for name, address in assign_addresses(routers).items()),
        ]
    )


def _building_tables(building: Building, maps: Mapping[str, str]) -> dict[str, Any]:
    """The storeys, and the stairs and lifts if there are any."""
    names = [storey.name for storey in building.storeys]
    storeys = {
        storey.name: _table([("map", maps[storey.name], ""), ("elevation_m", storey.elevation_m, "")])
        for storey in building.storeys
    }
    tables: dict[str, Any] = {"storeys": storeys}

    for flight in building.flights:
        ends = (*flight.path[0], names[flight.foot]), (*flight.path[-1], names[flight.head])
        lines: list[_Line] = [("ends", ends, "the middle of the first and of the last step")]
        if len(flight.path) > 2:
            lines.append(("turns", flight.path[1:-1], ""))
        lines.append(("width_m", flight.width_m, ""))
        if flight.landings_m:
            lines.append(("landings", flight.landings_m, "level from and to, along the middle"))
        if flight.is_ramp:
            lines.append(("ramp", True, ""))
        tables.setdefault("stairs", tomlkit.aot()).append(_table(lines))

    for lift in building.lifts:
        lines = [("outline", lift.outline, ""), ("storeys", [names[stop] for stop in lift.storeys], "")]
        if lift.kind != "lift":
            lines.append(("kind", lift.kind, "closed to robots"))
        tables.setdefault("lifts", tomlkit.aot()).append(_table(lines))
    return tables


def _table(lines: Iterable[_Line], heading_comment: str = "") -> Table:
    table = tomlkit.table()
    if heading_comment:
        table.comment(heading_comment)
        table.trivia.comment_ws = "  "
    for key, value, comment in lines:
        add_key(table, key, _round_lists(value), comment, _COMMENT_AT)
    return table


def _round_lists(value: Any) -> Any:
    """Round the numbers in a position, or in a list of positions, to millimetres. Other values stay as they are."""
    if isinstance(value, str | int | float | dict | Array):
        return value
    return [_round_lists(item) if isinstance(item, str | tuple) else round(float(item), 3) for item in value]
