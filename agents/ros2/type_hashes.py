"""The hashes by which ROS 2 tells versions of a message type apart, since Iron. Source: REP 2016."""

from __future__ import annotations

import hashlib
import json
from functools import cache
from typing import Any, Final

from agents.ros2.messages import DEFINITIONS, fields, is_message

_TYPE_IDS: Final = {
    "int8": 2, "uint8": 3, "int16": 4, "uint16": 5, "int32": 6, "uint32": 7, "int64": 8, "uint64": 9, "float32": 10,
    "float64": 11, "bool": 15, "byte": 16, "string": 17,
}  # fmt: skip
"""The constants of ``type_description_interfaces/FieldType``. The next five constants come from the same message."""
_NESTED: Final = 1
_BOUNDED_STRING: Final = 21
_ARRAY: Final = 48
_BOUNDED_SEQUENCE: Final = 96
_SEQUENCE: Final = 144


def type_hash(kind: str) -> str:
    """The RIHS01 hash of a type such as ``geometry_msgs/Twist``: SHA-256 of its description in JSON.

    A type that Sightline knows gets the hash of its full definition, even if only its first fields are read.
    """
    return _known_hash(str(kind)) if kind in DEFINITIONS else _hash(kind)


@cache
def _known_hash(kind: str) -> str:
    return _hash(kind)


def _hash(kind: str) -> str:
    nested = [_description(name) for name in sorted(_nested_types(kind))]
    text = json.dumps({"type_description": _description(kind), "referenced_type_descriptions": nested})
    return f"RIHS01_{hashlib.sha256(text.encode()).hexdigest()}"


def _nested_types(kind: str) -> set[str]:
    direct = {field.element for field in fields(kind) if is_message(field.element)}
    return direct.union(*map(_nested_types, direct))


def _description(kind: str) -> dict[str, Any]:
    described = []
    for name, element, length, most_items, most_letters in fields(kind):
        container = 0 if length is None else _ARRAY if length else _BOUNDED_SEQUENCE if most_items else _SEQUENCE
        field_type = {
            "type_id": (_BOUNDED_STRING if most_letters else _TYPE_IDS.get(element, _NESTED)) + container,
            "capacity": length or most_items,
            "string_capacity": most_letters,
            "nested_type_name": element.replace("/", "/msg/") if is_message(element) else "",
        }
        described.append({"name": name, "type": field_type})
    return {"type_name": kind.replace("/", "/msg/"), "fields": described}
