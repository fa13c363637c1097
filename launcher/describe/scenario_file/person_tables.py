"""The table ``[agent]``, and the tables ``[agents.NAME]`` of a crew."""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Annotated, Any, Final, Literal

import msgspec
from msgspec import Meta

from agents.core.manners import Manners
from agents.mission import Remark
from launcher.describe.scenario_file.robot_tables import Error, Metres, Speed
from protocol.keys import is_name
from protocol.messages import Point

PauseSeconds = Annotated[float, Meta(ge=0, le=86400)]

MOST_PERSONS: Final = 8
"""Greatest size of a crew. The exact Steiner tree takes three times as long with each further person."""

PERSON_RADIUS_M: Final = 0.2
"""Default radius of a person."""

WALKING_M_S: Final = 1.3
"""The speed of an ordinary walk, and the person's speed under field conditions."""

REAL_SPEED_M_S: Final = 1.5
"""Default top speed of a real person."""

REAL_POSE_ERROR_M: Final = 0.3
"""Default bound on the error of a pose that a driver reports."""

RESERVED_NAMES: Final = re.compile(
    r"(base|referee|leader|authority|console|streaming|radio|live_viewer|agent_in_the_way|(launcher|device)(_.*)?"
    r"|(robot|router|bystander)[0-9].*|.*_driver)\Z"
)
"""Names that a person cannot have, because other members or the recording use them."""

_SIMULATED_KEYS: Final = (
    "behaviour", "track", "goals", "pause_s", "start_after_s", "around_corner_share", "heeds", "says", "manners",
    "stays_with", "talks", "tag_height_m",
)  # fmt: skip

_PERSONAL_KEYS: Final = ("driver", "options", "sensors", "barometer", "steps", "tag_height_m", "track")

_PERSONAL_MANNERS: Final = ("postures", "strays_m")

_POSE_DRIVERS: Final = 'pose_driver = "zenoh", "ros2" or "package.module:Class"'


class Agent(msgspec.Struct, frozen=True, kw_only=True, forbid_unknown_fields=True):
    """``[agent]`` describes the person or robot that the team follows.

    A crew (docs/reference/crews.md) has one table ``[agents.NAME]`` for each person instead, with the same keys. A
    person's name follows the rules for the team's ``name``.
    """

    start: Point
    """Where the person starts."""
    kind: Literal["person", "robot"] = "person"
    """What the agent is. A ``"robot"`` reports its own pose, so no ranges to it are measured. Sightline never drives
    that robot (docs/reference/drivers.md#your-robot-as-the-agent)."""
    pose_driver: str | None = None
    """The driver that reads the pose of a real robot, and its planned path: ``"zenoh"``, ``"ros2"`` or
    ``"package.module:Class"``. It implies ``kind = "robot"``, ``simulated = false`` and ``device = true``."""
    pose_options: dict[str, Any] = {}
    """The options of the driver that ``pose_driver`` names."""
    pose_error_m: Error = 0.0
    """For a robot: an upper bound on the error of the position that it reports. The team's robots add this value to
    their distance from it. Default: ``0``, and **0.3 with** ``pose_driver``."""
    behaviour: Literal["script", "wander", "goals", "replay", "tour", "evade"] = "wander"
    """What the simulated person does. ``"wander"`` explores, ``"tour"`` visits far rooms at random, ``"evade"``
    hides from the team, ``"script"`` visits ``goals`` in order, ``"goals"`` waits for ``sightline goal``, and
    ``"replay"`` walks a recorded ``track``."""
    track: str = ""
    """For ``"replay"``: a file with the columns t, x, y, or in TUM format, relative to the scenario.
    ``"walk.csv#id=7"`` chooses one of several people. The track must begin at ``start``, cross no wall, and be no
    faster than ``speed_m_s``. Sightline repairs gaps and jitter."""
    goals: tuple[Point, ...] = ()
    """The positions that the person visits with ``behaviour = "script"``."""
    pause_s: PauseSeconds = 2.0
    """How long the person rests at each goal."""
    start_after_s: PauseSeconds = 3.0
    """When the person starts to walk."""
    around_corner_share: Annotated[float, Meta(ge=0, le=1)] = 0.5
    """For ``"wander"``: the share of goals that lie just around a corner."""
    announces: bool | None = None
    """Whether the person publishes position and route. If not, the team locates the person by radio ranging. A
    simulated robot always publishes its position, but its route only with ``true``. Default: ``true`` for a simulated
    person, unless they have ``steps`` or ``ranging.kit`` is ``false``."""
    simulated: bool = True
    """With ``false``, the person is real, and drivers or sensors measure the ranges
    (docs/reference/drivers.md#a-real-person)."""
    device: bool = False
    """Whether a real person carries a device (docs/reference/contact.md#the-persons-device). The device exchanges data
    with the team, and tells the person when to wait or turn back. A simulated person always has a device."""
    driver: str | None = None
    """The driver of a real person's tag, as ``"package.module:Class"`` (docs/reference/drivers.md#a-tag-that-measures).
    It needs ``device``, and ``ranging.at_tag`` or ``barometer``."""
    options: dict[str, Any] = {}
    """The options of the driver that ``driver`` names."""
    sensors: dict[str, Any] = {}
    """The ranging tag and the other sensors that the person carries, each as ``sensors.NAME = { ... }``
    (docs/reference/sensors.md)."""
    heeds: bool = False
    """Whether the simulated person follows the team's advice to wait or turn back. The person reacts 0.7 s late, and
    gives up a goal after 30 s without progress. A simulated robot reacts after 0.1 s."""
    barometer: bool = False
    """Whether the person and the base station have barometers, which tell the storey
    (docs/reference/storeys.md#the-persons-storey)."""
    steps: bool = False
    """Whether the team also locates the person by their steps (docs/design/locating.md). A real person's ``device``
    gets the steps from the phone's page or from a sensor."""
    manners: Manners = Manners()
    says: tuple[Remark, ...] = ()
    """Texts that the simulated person sends to the base station."""
    talks: bool = False
    """Whether the simulated person sends voice to the base station all the time (docs/reference/radio.md#airtime). A
    live run ignores this key."""
    tag_height_m: Annotated[float, Meta(gt=0, le=3)] | None = None
    """The height of the simulated person's tag. If it is given, simulated ranges are 3D distances from the tag to
    antennas that are 0.3 m above the floor (docs/design/estimation.md#heights). Default: the height of the person's
    ranging sensor, or 1.7 with ``postures``."""
    speed_m_s: Speed = 0.5
    """The person's top speed. The estimate of the person's position and the robots' safety distance rely on this limit.
    Default: ``0.5``, and **1.5 for a real person**.

    :func:`with_implied_keys` sets the default of a real person.
    """
    radius_m: Metres = PERSON_RADIUS_M
    """The person's radius."""
    stays_with: str = ""
    """The name of another person whom this person follows, instead of having a ``behaviour``."""
    priority: Annotated[int, Meta(ge=-100, le=100)] = 0
    """If there are too few robots for all persons, the team keeps contact with the persons of higher priority."""
    enters_s: PauseSeconds = 0.0
    """With several persons: when this person enters the building at ``start``."""
    leaves_s: PauseSeconds | None = None
    """With several persons: when this person begins to walk back to ``start``, to leave the building there. Default:
    never."""

    @property
    def is_announcing(self) -> bool:
        """Whether the agent announces its position, so that no ranges to the agent are measured."""
        if self.is_robot:
            return True
        return self.simulated and not self.steps if self.announces is None else self.announces

    @property
    def is_robot(self) -> bool:
        """Whether the agent is a robot that reports its own pose."""
        return self.kind == "robot"

    @property
    def tells_route(self) -> bool:
        """Whether an agent that announces its position also announces its route, if it has a route."""
        return not (self.is_robot and self.simulated) or bool(self.announces)


def with_implied_keys(table: object) -> object:
    """Return an agent's parsed table. For a real person or a real robot, their special defaults are filled in."""
    if isinstance(table, dict) and "pose_driver" in table:
        table = {"kind": "robot", "simulated": False, "device": True, "pose_error_m": REAL_POSE_ERROR_M} | table
    if isinstance(table, dict) and table.get("simulated") is False:
        return {"speed_m_s": REAL_SPEED_M_S} | table
    return table


def tables_of(crew: Mapping[str, Agent], agent: Agent) -> dict[str, Agent]:
    """Map the name of each table to its person: all persons of a crew, or the single agent if there is no crew."""
    return {f"agents.{name}": person for name, person in crew.items()} or {"agent": agent}


def find_crew_form_fault(raw: Mapping[str, Any]) -> str:
    """Say what is wrong with the form of ``agents`` in a parsed file, and what to do; empty if nothing is."""
    crew = raw["agents"]
    if "agent" in raw:
        return "the file has both [agent] and [agents]; give that person a name too, such as [agents.anna]"
    if not isinstance(crew, dict) or not crew or not all(isinstance(table, dict) for table in crew.values()):
        return "agents must hold one table for each person; write [agents.anna] with start = [3.0, 3.0], and so on"
    if len(crew) > MOST_PERSONS:
        return f"[agents] has {len(crew)} persons; a crew has at most {MOST_PERSONS}"
    for name in crew:
        if not is_name(name):
            return (
                f"{name[:40]!r} in [agents] cannot name a person; use at most 32 of a-z, 0-9 and _, a letter first, "
                "and not 'operator'"
            )
        if RESERVED_NAMES.match(name):
            return f"[agents.{name}] has a name that Sightline gives to others; choose another name"
    return ""


def find_persons_fault(
    crew: Mapping[str, Agent], agent: Agent, *, ranged_by_drivers: bool, at_tag: bool = False
) -> str:
    """Say what contradicts itself in the tables of the persons, and what to do; empty if nothing does."""
    for table, person in tables_of(crew, agent).items():
        if person.is_robot:
            fault = _find_robot_fault(table, person)
        else:
            fault = _find_pose_key(table, person) or _find_tag_driver_fault(table, person, at_tag=at_tag)
            fault = fault or _find_steps_fault(table, person)
            if not fault and not person.simulated:
                fault = _find_real_person_fault(table, person, ranged_by_drivers=ranged_by_drivers or at_tag)
        if fault := fault or _find_behaviour_fault(table, person) or _find_crew_fault(table, person, crew):
            return fault
    return ""


def _differs(person: Agent, key: str) -> bool:
    return bool(getattr(person, key) != getattr(Agent(start=person.start), key))


def _find_pose_key(table: str, person: Agent) -> str:
    """Name a key that a person's table has, although the key is only for robots."""
    key = next((key for key in ("pose_driver", "pose_options", "pose_error_m") if _differs(person, key)), "")
    return key and f'{table}.{key} is for a robot that reports its pose; set kind = "robot", or remove {key}'


def _find_robot_fault(table: str, robot: Agent) -> str:
    """Say what is contradictory in the table of a robot agent; empty if nothing is."""
    if robot.driver is not None:
        return f"{table}.driver is for a person's tag, and {table} is a robot; name its driver by pose_driver"
    if robot.options:
        return f"{table}.options are for a person's tag, and {table} is a robot; write pose_options"

    keys = [key for key in _PERSONAL_KEYS if _differs(robot, key)]
    keys += [f"manners.{key}" for key in _PERSONAL_MANNERS if getattr(robot.manners, key)]
    if keys:
        return f"{table}.{keys[0]} is for a person, and {table} is a robot that reports its pose; remove {keys[0]}"

    if robot.pose_driver is None:
        if robot.pose_options:
            return f"{table}.pose_options are given and {table}.pose_driver is not; add pose_driver, or remove them"
        if not robot.simulated:
            return f"{table} is a real robot, and nothing reads its pose; add {_POSE_DRIVERS}"
        return ""

    if robot.simulated or not robot.device:
        said = "simulated is true" if robot.simulated else "device is false"
        return f"{table}.pose_driver reads a real robot in that robot's peer, and {table}.{said}; remove one of the two"
    if robot.announces is False:
        return f"{table}.announces is false, and the team gets every route that pose_driver reports; remove announces"
    key = next((key for key in (*_SIMULATED_KEYS, "leaves_s") if _differs(robot, key)), "")
    return key and f"{table}.{key} is for a simulated agent, and {table}.pose_driver reads a real one; remove {key}"


def _find_tag_driver_fault(table: str, person: Agent, *, at_tag: bool) -> str:
    """Say what is contradictory about the driver of a person's tag; empty if nothing is."""
    if person.driver is None:
        if person.options:
            return f"{table}.options are given and {table}.driver is not; add driver, or remove them"
        if at_tag and not person.simulated and not person.sensors:
            lack = f"ranging.at_tag is true and {table}.driver is missing, so nothing reads the tag"
            return f"{lack}; add driver, or a ranging kit to {table}.sensors"
        return ""
    if person.simulated:
        return f"{table}.driver is for the tag of a real person; add simulated = false, or remove driver"
    if not at_tag and not person.barometer:
        return f"{table}.driver is given and ranging.at_tag is false; add at_tag = true to [ranging], or remove driver"
    if not person.device:
        return f"{table}.driver runs in the person's peer, and {table}.device is false; add device = true"
    return ""


def _find_steps_fault(table: str, person: Agent) -> str:
    """Say which key contradicts a person's ``steps``; empty if none does."""
    if person.steps and person.announces:
        return (
            f"{table}.steps and {table}.announces are both true, and a person who announces their position needs no "
            "locating; remove one of the two"
        )
    if person.steps and not (person.simulated or person.device):
        return f"{table}.steps is true and {table}.device is false, so nothing counts the steps; add device = true"
    return ""


def _find_real_person_fault(table: str, person: Agent, *, ranged_by_drivers: bool) -> str:
    """Say what is contradictory in the table of a real person; empty if nothing is."""
    if person.announces:
        return (
            f"{table}.announces is true and {table}.simulated is false, and a real person announces no route; for a "
            f"robot that knows its own position add {_POSE_DRIVERS}, and for a person remove announces"
        )
    for key in _SIMULATED_KEYS:
        if _differs(person, key):
            return (
                f"{table}.{key} is given and {table}.simulated is false; it is for simulated people only, remove {key}"
            )
    if not ranged_by_drivers:
        return (
            f"{table}.simulated is false and no robot has a driver, so nothing measures ranges to the person; add "
            "robots.driver, or base.driver, or a ranging kit to their sensors; without a kit, add kit = false to "
            "[ranging]"
        )
    return ""


def _find_behaviour_fault(table: str, person: Agent) -> str:
    if person.behaviour == "script" and not person.goals:
        return f"{table}.behaviour is 'script' and there are no goals; add goals = [[x, y], ...] to [{table}]"
    if (person.behaviour == "replay") != bool(person.track):
        return (
            f"{table}.behaviour is '{person.behaviour}' and {table}.track is '{person.track}'; "
            'a recorded track needs both behaviour = "replay" and track = "walk.csv"'
        )
    if person.track and person.manners.postures:
        return f"{table} replays a track, which says how fast the person moves; remove manners.postures"
    if person.behaviour != "script" and person.goals:
        return (
            f"{table}.goals are given and {table}.behaviour is '{person.behaviour}'; "
            f'set behaviour = "script" in [{table}], or remove the goals'
        )
    return ""


def _find_crew_fault(table: str, person: Agent, crew: Mapping[str, Agent]) -> str:
    """Say what is contradictory in the keys that only a crew has; empty if nothing is."""
    if not crew:
        key = next((key for key in ("stays_with", "priority", "enters_s", "leaves_s") if _differs(person, key)), "")
        return key and f"agent.{key} is for the persons of a crew; remove it, or write [agents.anna] instead of [agent]"

    if person.leaves_s is not None and person.leaves_s <= person.enters_s:
        return f"{table}.leaves_s is {person.leaves_s:g} and enters_s is {person.enters_s:g}; make leaves_s later"
    if person.track and (person.enters_s or person.leaves_s is not None):
        return f"{table} replays a track, whose times say where the person is; remove enters_s and leaves_s"

    if not person.stays_with:
        return ""
    if _differs(person, "behaviour"):
        return f"{table}.stays_with and {table}.behaviour both say where the person walks; remove one of the two"

    ahead = person
    passed = 0
    while ahead.stays_with in crew and passed <= len(crew):
        ahead = crew[ahead.stays_with]
        passed = passed + 1
    if not passed:
        return f"{table}.stays_with is {person.stays_with[:40]!r}; name another person: one of {', '.join(crew)}"
    if passed > len(crew):
        return f"{table}.stays_with leads in a circle, so nobody would walk ahead; give one of them a behaviour"
    if not crew[person.stays_with].simulated:
        return f"{table}.stays_with names a real person, whose position nobody knows; name a simulated one"
    return ""
