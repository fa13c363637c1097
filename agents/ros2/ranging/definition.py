"""Reads the definition of a message type that Sightline does not know, as ``ros2 interface show`` prints it.

The definition is the text of the ``.msg`` file. If a field has a nested type, the fields of that type follow below it,
indented. Nested types that Sightline knows, such as ``std_msgs/Header``, need no such lines.
"""

from __future__ import annotations

import keyword
import re
from collections import deque
from typing import Final

from agents.ros2.messages import DEFINITIONS, Field, OwnType

NUMBERS: Final = frozenset(
    {"byte", "int8", "uint8", "int16", "uint16", "int32", "uint32", "int64", "uint64", "float32", "float64"}
)

_CONSTANT: Final = re.compile(r"\S+\s+\w+\s*=.*")
_FIELD: Final = re.compile(
    r"(?P<element>(\w+/)?\w+)(<=(?P<letters>\d{1,9}))?(?P<array>\[(<=(?P<items>\d{1,9})|(?P<length>[1-9]\d{0,4}))?\])?"
    r"\s+(?P<name>[a-z][a-z0-9_]*)(\s.*)?",  # a default value may follow
    re.ASCII,
)
_REMEDY: Final = "paste what `ros2 interface show` prints for the type"


def read_definition(name: str, text: str) -> OwnType:
    """Parse the definition of the message type with this name, such as ``uwb_msgs/Distance``.

    Raises:
        ValueError: the text is no complete definition. The sentence has a remedy.
    """
    lines: deque[tuple[int, str]] = deque()
    for line in text.expandtabs().splitlines():
        if (content := line.partition("#")[0].strip()) and not _CONSTANT.fullmatch(content):
            lines.append((len(line) - len(line.lstrip()), content))
    found = _read_fields(name, lines, -1)
    if not found:
        raise ValueError(f"the definition has no fields; {_REMEDY}")
    return OwnType(name, found)


def _read_fields(parent: str, lines: deque[tuple[int, str]], parent_indent: int) -> list[Field]:
    """Read the fields of the type ``parent``. They are the next lines with more indentation than ``parent_indent``."""
    found: list[Field] = []
    while lines and lines[0][0] > parent_indent:
        indent, line = lines.popleft()
        parts = _FIELD.fullmatch(line)
        if parts is None or keyword.iskeyword(parts["name"]) or parts["name"] in (field.name for field in found):
            raise ValueError(f"the line '{line[:80]}' of the definition is not a new field of a message; {_REMEDY}")
        element = "uint8" if parts["element"] == "char" else parts["element"]
        if element not in {*NUMBERS, "bool", "string"}:
            if not element.rpartition("/")[2][0].isupper():
                raise ValueError(f"the definition has the type {element}, which Sightline cannot read; {_REMEDY}")
            element = _read_nested(element if "/" in element else f"{parent.split('/')[0]}/{element}", lines, indent)
        length = int(parts["length"] or 0) if parts["array"] else None
        found.append(Field(parts["name"], element, length, int(parts["items"] or 0), int(parts["letters"] or 0)))
    return found


def _read_nested(name: str, lines: deque[tuple[int, str]], indent: int) -> str:
    found = _read_fields(name, lines, indent)
    if name in DEFINITIONS:
        return name
    if not found:
        raise ValueError(f"the definition lacks the fields of {name}, indented below their field; {_REMEDY}")
    return OwnType(name, found)
