"""Nooploop's LinkTrack, in its binary frames Node_Frame2, Node_Frame3 and Node_Frame5. Every node reports.

A frame is little-endian. It begins with 0x55, its kind, its length in two bytes, and the sender's role and number. The
header ends with the count of nodes. The nodes follow, and the last byte is the sum of all earlier bytes. Each node has
a role, a number, and a range in millimetres (three bytes). The kit is set up with Nooploop's NAssistant. Source:
github.com/nooploop-dev/nlink_unpack.
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import Final, NamedTuple

from agents.hardware.uwb.kit import Kit, NoRange, Said, measured, number

ROLES: Final = "NATC"
"""The letters of the roles 0 to 3: node, anchor, tag and console."""

FIRST_TAG: Final = 100
"""The node number of the first person, unless the scenario gives one."""


class _Layout(NamedTuple):
    """The sizes of a frame's header, of one node, and of a node's number, in bytes."""

    head: int
    node: int
    number: int


_LAYOUTS: Final = {0x04: _Layout(119, 13, 1), 0x05: _Layout(21, 7, 1), 0x08: _Layout(24, 10, 4)}
"""Second byte of a frame → its layout."""


class LinkTrack(Kit):
    """The parser of a LinkTrack."""

    name = "linktrack"
    baud = 921600
    needs = "choose the protocol Node_Frame3 and 921600 baud in NAssistant"
    repeats = True

    def __init__(self) -> None:
        self._unfinished = b""

    def feed(self, data: bytes) -> list[Said]:
        """The ranges of the frames that these bytes complete. The next frame may begin inside a broken frame."""
        stream = self._unfinished + data
        start = 0
        messages: list[Said] = []
        waits_at = len(stream)
        while (start := stream.find(0x55, start)) >= 0:
            length = _length(stream, start)
            frame = stream[start : start + length]
            if len(frame) < length:
                waits_at = min(waits_at, start)  # if a complete frame follows, this frame was broken
            elif length and sum(frame[:-1]) % 256 == frame[-1]:
                messages += _ranges(frame)
                start = start + length
                waits_at = len(stream)
                continue
            start += 1
        self._unfinished = stream[waits_at:]
        return messages

    @staticmethod
    def address(given: str, index: int, *, is_tag: bool) -> str:
        """``N0`` for the base station, ``N1`` for the first robot, and ``N100`` for the first person, or as given."""
        letter = given[0].upper() if given[1:] and given[0].upper() in ROLES else ""
        default = FIRST_TAG + index if is_tag else index
        return f"{letter or 'N'}{number(given[len(letter) :], default, 2**32 - 1, 'address = 3')}"


def _length(stream: bytes, start: int) -> int:
    """Return the length of the frame at an offset; 0 if none can begin there, and 4 if the stream ends too soon."""
    if len(stream) < start + 4:
        return 4
    layout = _LAYOUTS.get(stream[start + 1])
    length = int.from_bytes(stream[start + 2 : start + 4], "little")
    if layout is None:
        return 0
    count, rest = divmod(length - layout.head - 1, layout.node)
    is_counted = stream[start + layout.head - 1 : start + layout.head] in (b"", bytes([count % 256]))
    return length if 0 <= count < 256 and not rest and is_counted else 0


def _ranges(frame: bytes) -> Iterator[Said]:
    layout = _LAYOUTS[frame[1]]

    def address(at: int) -> str:
        letter = ROLES[frame[at]] if frame[at] < len(ROLES) else "?"
        return f"{letter}{int.from_bytes(frame[at + 1 : at + 1 + layout.number], 'little')}"

    nodes = range(layout.head, len(frame) - 1, layout.node)
    for at in nodes:
        range_mm = int.from_bytes(frame[at + 1 + layout.number :][:3], "little", signed=True)
        yield measured(address(at), range_mm / 1000, address(4))
    if not nodes:
        yield NoRange("no node answers")
