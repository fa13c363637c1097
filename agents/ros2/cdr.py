"""ROS 2 messages as bytes: plain CDR (XCDR version 1 of OMG DDS-XTypes), which rmw_zenoh carries as its payload.

Cyclone DDS has such an encoder too, but it has no Python wheels for the ARM computers of most robots.

The first four bytes name the byte order. The fields follow in their order. Each field is aligned to its own size, and
offsets count from the end of those four bytes. A sequence or a string begins with its length as uint32. The length of a
string includes a final zero.
"""

from __future__ import annotations

import struct
from collections.abc import Sequence
from typing import Any, Final

from agents.ros2.messages import fields, is_message, message_type

_FORMATS: Final = {
    "bool": "?", "byte": "B", "int8": "b", "uint8": "B", "int16": "h", "uint16": "H", "int32": "i", "uint32": "I",
    "int64": "q", "uint64": "Q", "float32": "f", "float64": "d",
}  # fmt: skip
_LITTLE_ENDIAN: Final = b"\0\1\0\0"
_BYTE_ORDERS: Final = {b"\0\0": ">", b"\0\1": "<"}


def encode(kind: str, message: Any) -> bytes:
    """The bytes of a message of a type such as ``geometry_msgs/Twist``."""
    body = bytearray()
    _write(body, kind, [message])
    return _LITTLE_ENDIAN + body


def decode(kind: str, data: bytes) -> Any:
    """Decode a message of this type.

    Raises:
        ValueError: the bytes hold no such message.
    """
    if data[:2] not in _BYTE_ORDERS:
        raise ValueError(f"a message is not a {kind} in plain CDR")
    try:
        return _Reader(data[4:], _BYTE_ORDERS[data[:2]]).read(kind, 1)[0]
    except (struct.error, UnicodeDecodeError) as problem:
        raise ValueError(f"a message of {len(data)} bytes is not a {kind}") from problem


def _write(body: bytearray, element: str, values: Sequence[Any]) -> None:
    if is_message(element):
        for message in values:
            for field in fields(element):
                value = getattr(message, field.name)
                if field.length == 0:
                    _write(body, "uint32", [len(value)])
                _write(body, field.element, [value] if field.length is None else value)
    elif element == "string":
        for text in values:
            encoded = text.encode() + b"\0"
            _write(body, "uint32", [len(encoded)])
            body += encoded
    elif len(values):  # an empty sequence is not aligned
        body += bytes(-len(body) % struct.calcsize(_FORMATS[element]))
        body += struct.pack(f"<{len(values)}{_FORMATS[element]}", *values)


class _Reader:
    """Reads values one after another. With a wrong length, it reads past the end, which raises struct.error."""

    def __init__(self, body: bytes, byte_order: str) -> None:
        self._body = body
        self._byte_order = byte_order
        self._offset = 0

    def read(self, element: str, count: int) -> list[Any]:
        if is_message(element):
            return [self._message(element) for _ in range(count)]
        if element == "string":
            return [self._unpack(f"{self._length()}s")[0][:-1].decode() for _ in range(count)]
        if count:
            self._offset += -self._offset % struct.calcsize(_FORMATS[element])
        return list(self._unpack(f"{count}{_FORMATS[element]}"))

    def _message(self, kind: str) -> Any:
        values = [
            self.read(element, 1)[0] if length is None else self.read(element, length or self._length())
            for _, element, length, *_ in fields(kind)
        ]
        return message_type(kind)(*values)

    def _length(self) -> int:
        return int(self.read("uint32", 1)[0])

    def _unpack(self, layout: str) -> tuple[Any, ...]:
        values = struct.unpack_from(self._byte_order + layout, self._body, self._offset)
        self._offset += struct.calcsize(self._byte_order + layout)
        return values
