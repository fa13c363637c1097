"""The option ``ranges`` of the ROS 2 driver: which topics carry ranges, where in their messages, and to whom."""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from typing import Annotated, Final

import msgspec

from agents.ros2.messages import DEFINITIONS, Field, OwnType, fields, is_message
from agents.ros2.ranging.definition import NUMBERS, read_definition
from agents.slant import USUAL_ANTENNA_M

RANGE: Final = OwnType("sensor_msgs/Range", fields("sensor_msgs/Range")[:-1])
"""``sensor_msgs/Range`` without its last field, the variance. Humble lacks that field. Without it, the messages of all
releases can be read."""

METRES: Final = {"m": 1.0, "cm": 0.01, "mm": 0.001}
"""Unit → its length in metres."""

_TOPIC: Final = re.compile(r"/?\w+(/\w+)*", re.ASCII)
_TYPE: Final = re.compile(r"([a-z]\w*)/(?:msg/)?([A-Z]\w*)", re.ASCII)
_Offset = Annotated[float, msgspec.Meta(ge=-2.0, le=2.0)]
_Height = Annotated[float, msgspec.Meta(ge=-100.0, le=100.0)]


class RangeTable(msgspec.Struct, forbid_unknown_fields=True):
    """Each table of the ROS 2 option ``ranges`` describes one topic with ranges (docs/reference/ros2.md#ranges)."""

    topic: str
    """The topic's name."""
    to: str = ""
    """The person or teammate to whom the topic gives ranges. Default: the person, if there is only one."""
    tags: dict[str, str] | list[str] = {}
    """If the topic has ranges to several tags: which person or teammate carries each tag."""
    tag_field: str = ""
    """The field that names the tag. Default: ``header.frame_id``, or the index in an array of ranges."""
    type: str = "sensor_msgs/Range"
    """The message type."""
    definition: str = ""
    """What ``ros2 interface show`` prints for the message type. Copy it exactly, because a wrong definition can give
    wrong ranges."""
    field: str = "range"
    """The field with the distance."""
    unit: str = "m"
    """The unit of the distance: ``"m"``, ``"cm"`` or ``"mm"``."""
    bound_m: Annotated[float, msgspec.Meta(gt=0.0, le=100.0)] = 0.2
    """The greatest error of a range."""
    height_m: _Height | dict[str, _Height] = 0.0
    """The target's height above the robot's radio, for all targets or by name. With it, ranges are 3D distances
    (docs/design/estimation.md#heights)."""
    at: tuple[_Offset, _Offset] = (0.0, 0.0)
    """The radio's position on the robot: metres ahead and to the left."""
    antenna_m: Annotated[float, msgspec.Meta(ge=0.0, le=30.0)] = USUAL_ANTENNA_M
    """The height of the robot's radio above the floor."""


@dataclass(frozen=True)
class RangeTopic:
    """A topic with ranges. A *path* is the sequence of field names that leads to a value. It may pass arrays."""

    topic: str
    """The full name of the topic."""
    kind: str
    """The message type."""
    path: tuple[str, ...]
    metres_per_unit: float
    tags: Mapping[str, str]
    """Tag → the name of its carrier; empty if all ranges are to the only target."""
    tag_path: tuple[str, ...]
    """The path to the tag of a range; empty if the index of a range in its array is its tag."""
    targets: Mapping[str, float]
    """Name of a person or teammate → the height of their radio above the robot's radio, in metres."""
    bound_m: float
    at: tuple[float, float]
    """The radio's position on the robot: metres ahead and to the left."""
    antenna_m: float = USUAL_ANTENNA_M
    """The height of the robot's radio above the floor."""


def range_topics(option: object, resolve: Callable[[str], str]) -> tuple[RangeTopic, ...]:
    """Read the option: the name of a topic, a table, or a list of these.

    Args:
        option: the value in the scenario.
        resolve: gives the full name of a topic.

    Raises:
        ValueError: the option is invalid. The sentence has a remedy.
    """
    entries = option if isinstance(option, list | tuple) else [] if option == "" else [option]
    topics = []
    for entry in entries:
        table = _table({"topic": entry} if isinstance(entry, str) else entry)
        try:
            topics.append(_range_topic(table, resolve(table.topic)))
        except ValueError as problem:
            raise ValueError(f"ranges on '{table.topic}': {problem}") from problem
    return tuple(topics)


def _table(entry: object) -> RangeTable:
    try:
        return msgspec.convert(entry, RangeTable)
    except msgspec.ValidationError as problem:
        what = str(problem).replace("$.", "").replace("`", "'")
        keys = ", ".join(RangeTable.__struct_fields__)
        raise ValueError(f"ranges is invalid ({what}); give a topic, or tables with the keys {keys}") from problem


def _range_topic(table: RangeTable, topic: str) -> RangeTopic:
    if not _TOPIC.fullmatch(table.topic):
        raise ValueError("that is not a ROS topic; write it as `ros2 topic list` shows it")
    if table.unit not in METRES:
        raise ValueError(f"unit = '{table.unit}' is unknown; choose one of {', '.join(METRES)}")
    kind = _kind(table)
    steps = _follow(kind, "field", table.field)
    if steps[-1].element not in NUMBERS:
        raise ValueError(f"field = '{table.field}' is not a number; name the field that holds the distance")

    tags = table.tags if isinstance(table.tags, dict) else {name: name for name in table.tags}
    if tags and table.to:
        raise ValueError("to names one target, and tags names several; remove one of the two")
    if not tags and (table.tag_field or _is_array(steps)):
        raise ValueError('the messages have ranges to several tags; say who carries which, as in tags = { 7 = "anna" }')

    heights_m = _heights_m(table.height_m, [*tags.values()] or [table.to or "agent"])
    tag_path = _tag_path(table, kind, steps) if tags else ()
    path = tuple(step.name for step in steps)
    return RangeTopic(
        topic=topic,
        kind=kind,
        path=path,
        metres_per_unit=METRES[table.unit],
        tags=tags,
        tag_path=tag_path,
        targets=heights_m,
        bound_m=table.bound_m,
        at=table.at,
        antenna_m=table.antenna_m,
    )


def _kind(table: RangeTable) -> str:
    parts = _TYPE.fullmatch(table.type)
    if parts is None:
        raise ValueError(f"type = '{table.type}' is not a message type; write it as `ros2 topic type` shows it")
    name = f"{parts[1]}/{parts[2]}"
    if name in DEFINITIONS:
        if table.definition:
            raise ValueError(f"a definition is given for {name}, which Sightline knows; remove it, or set type")
        return RANGE if name == RANGE else name
    if not table.definition or table.definition.strip().endswith(".msg"):
        shows = f"ros2 interface show {parts[1]}/msg/{parts[2]}"
        raise ValueError(f"Sightline does not know the type {name}; set definition to the text that `{shows}` prints")
    return read_definition(name, table.definition)


def _follow(kind: str, key: str, path: str) -> list[Field]:
    """The fields along a path such as ``nodes.dis``, which ends at a primitive type."""
    steps = []
    for name in path.split("."):
        if not is_message(kind):
            raise ValueError(f"{key} = '{path}' goes on behind a {kind}; end it before '{name}'")
        known = {field.name: field for field in fields(kind)}
        if name not in known:
            raise ValueError(f"{kind} has no field '{name}'; in {key}, name one of {', '.join(known)}")
        steps.append(known[name])
        kind = known[name].element
    if is_message(kind):
        raise ValueError(f"{key} = '{path}' is a message; name one of its fields, as in {path}.{fields(kind)[-1].name}")
    return steps


def _is_array(steps: list[Field]) -> bool:
    return any(step.length is not None for step in steps)


def _tag_path(table: RangeTable, kind: str, range_steps: list[Field]) -> tuple[str, ...]:
    if not table.tag_field and _is_array(range_steps):
        if not all(tag.isdecimal() for tag in table.tags):
            raise ValueError("without tag_field, the tags are the indices of the array; give numbers, or tag_field")
        return ()
    steps = _follow(kind, "tag_field", table.tag_field or "header.frame_id")
    if _is_array(steps) != _is_array(range_steps):
        raise ValueError(
            "only one of field and tag_field is in an array; name a tag_field that has a tag for each range"
        )
    if steps[-1].element != "string" and not all(tag.removeprefix("-").isdecimal() for tag in table.tags):
        raise ValueError(f'{table.tag_field} is a number; write the tags as decimal numbers, as in {{ 7 = "anna" }}')
    return tuple(step.name for step in steps)


def _heights_m(given: float | dict[str, float], targets: list[str]) -> dict[str, float]:
    if not isinstance(given, dict):
        return dict.fromkeys(targets, given)
    if strangers := given.keys() - set(targets):
        raise ValueError(f"height_m names '{min(strangers)}', who is no target; name one of {', '.join(targets)}")
    return {name: given.get(name, 0.0) for name in targets}
