"""Writes the text of a short, commented scenario under field conditions."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping, Sequence
from typing import TYPE_CHECKING, Any, Final

from launcher.describe.starter.first_hosts import BASE_ADDRESS, assign_addresses
from launcher.describe.starter.kinds import WALKING_M_S, OfferedKind
from launcher.describe.starter.offered_agents import RobotAgent
from launcher.describe.starter.radios import BY_SIGHT, OfferedRadio
from planning.space import Space
from protocol.messages import Point

if TYPE_CHECKING:
    from planning.building import Building

DURATION_S: Final = 90
"""The length of a mission under field conditions."""

SLOW_DURATION_S: Final = 300
"""The length of a mission with slow robots. A person who waits for these robots needs longer to visit a few rooms."""

_COMMENT_AT: Final = 26
"""The column of comments."""

_NORTH: Final = "north on the plan, for the phone's compass: 90 up, 0 right, 180 left, 270 down"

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

    team = [_line("count", count, "they start around the base station")]
    if starts:
        rows = (f"    {_spell(placed(one))}," for one in starts)
        team = ["starts = [  # robots on wheels serve the storey on which they start", *rows, "]"]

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
    links = "lines of sight" if radio is BY_SIGHT else "radio links"
    wifi = [_line("sensors.wifi", {}, "measures the signals of its links")] if not count and robot is None else []
    length_s = duration_s or (SLOW_DURATION_S if kind.is_slow else DURATION_S)
    why_suggested = "while the position is this one, `sightline size` also tries others"
    lines = [
        f"# {moves} from room to room, and {relays} keep a chain of {links} to the base station.",
        f"# Positions are {form}. docs/reference/scenario_keys.md lists all scenario keys.",
        *([_line("map", map_name)] if isinstance(map_name, str) else []),
        *([] if hosts else [_line("duration_s", length_s)]),
        *_north_lines(north_deg, has_phone=robot is None),
        *([] if building is None or isinstance(map_name, str) else _building_lines(building, map_name)),
        "",
        "[base]",
        _line("position", placed(base)),
        *([_line("suggested", placed(base), why_suggested)] if suggested else []),
        *wifi,
        "",
        f"[agent]  # {'your robot, which Sightline never drives' if robot else 'the person'}",
        _line("start", placed(start)),
        *(_line(*line) for line in agent),
        *wifi,
    ]

    if count:
        lines += ["", "[robots]", *team, *(_line(key, one, _COMMENTS.get(key, "")) for key, one in kind.table.items())]
    lines += ["", "[radio]", *(_line(*line) for line in radio.lines)]
    if radio is not BY_SIGHT and robot is None:
        lines += _ranging_lines(has_kit=count > 0)
    if hosts:
        lines += _network_lines(routers or {})
    for name, position in (routers or {}).items():
        lines += ["", f"[routers.{name}]", _line("position", placed(position)), *wifi]
    return "\n".join(lines) + "\n"


def _north_lines(north_deg: float | None, *, has_phone: bool) -> list[str]:
    if north_deg is not None:
        return [_line("north_deg", north_deg, _NORTH)]
    return [_line("# north_deg", 90, f"state {_NORTH}")] if has_phone else []


def _person_lines(
    robots: int, heeds: bool, why: str, building: Building | None, *, is_real: bool
) -> list[tuple[str, Any, str]]:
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


def _ranging_lines(*, has_kit: bool) -> list[str]:
    if not has_kit:
        return ["", "[ranging]", _line("kit", False, "the team has no ultra-wideband radios")]
    return [
        "",
        "[ranging]  # ultra-wideband, which passes walls too, and then reads long",
        _line("tag", "helmet", 'where the person wears it; "body" gives a larger region'),
        "",
        "[ranging.simulated]",
        _line("model", "building", "errors and lost answers as they are published"),
    ]


def _network_lines(routers: Iterable[str]) -> list[str]:
    return [
        "",
        "[network]",
        _line("keys", "keys", "the folder of the team's credentials"),
        _line("kind", "ad-hoc", "a host reaches only its neighbours, and Sightline relays"),
        _line("address", BASE_ADDRESS, "of the base station"),
        *(_line(f"hosts.{name}", address) for name, address in assign_addresses(routers).items()),
    ]


def _building_lines(building: Building, maps: Mapping[str, str]) -> list[str]:
    names = [storey.name for storey in building.storeys]
    lines = []
    for storey in building.storeys:
        key = storey.name if re.fullmatch(r"[A-Za-z0-9_-]+", storey.name) else _spell(storey.name)
        lines += ["", f"[storeys.{key}]", _line("map", maps[storey.name]), _line("elevation_m", storey.elevation_m)]

    for flight in building.flights:
        ends = (*flight.path[0], names[flight.foot]), (*flight.path[-1], names[flight.head])
        lines += ["", "[[stairs]]", _line("ends", ends, "the middle of the first and of the last step")]
        if len(flight.path) > 2:
            lines.append(_line("turns", flight.path[1:-1]))
        lines.append(_line("width_m", flight.width_m))
        if flight.landings_m:
            lines.append(_line("landings", flight.landings_m, "level from and to, along the middle"))
        if flight.is_ramp:
            lines.append(_line("ramp", True))

    for lift in building.lifts:
        stops = [names[stop] for stop in lift.storeys]
        lines += ["", "[[lifts]]", _line("outline", lift.outline), _line("storeys", stops)]
        if lift.kind != "lift":
            lines.append(_line("kind", lift.kind, "closed to robots"))
    return lines


def _line(key: str, value: Any, comment: str = "") -> str:
    pair = f"{key} = {_spell(value)}"
    return f"{pair:<{_COMMENT_AT - 2}}  # {comment}" if comment else pair


def _spell(value: Any) -> str:
    """Write a string, a boolean, a number, a list of these, or an empty table as TOML. Lists are rounded to 1 mm."""
    if value == {}:
        return "{}"
    if isinstance(value, str):
        return f'"{"".join(map(_escape, value))}"'
    if isinstance(value, bool | int | float):
        return str(value).lower()
    items = (item if isinstance(item, str | tuple) else round(float(item), 3) for item in value)
    return f"[{', '.join(map(_spell, items))}]"


def _escape(sign: str) -> str:
    if sign in '"\\':
        return f"\\{sign}"
    if "\ud800" <= sign <= "\udfff":  # a byte of a file's name that is not UTF-8, which TOML cannot hold
        return "?"
    return sign if sign.isprintable() else f"\\U{ord(sign):08X}"
