"""Makerfabs' MaUWB, through its AT commands. The tag and all anchors report.

Each round gives one line::

    AT+RANGE=tid:1,mask:04,seq:63,range:(0,0,107,0,0,0,0,0),ancid:(-1,-1,2,-1,-1,-1,-1,-1)

The line has eight slots with centimetres, and a slot counts if its bit of the mask is set. Before firmware 1.1.3,
``rssi`` stands in place of ``ancid``, and slot n belongs to anchor n. Source: Makerfabs' AT command manual 1.1.2.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from typing import Final

from agents.hardware.uwb.kit import NoRange, Reply, Role, Said, Step, TextKit, measured, number

TAG_SLOTS: Final = 10
"""Number of time slots of 10 ms. Each tag gets one slot, so each tag ranges at 10 Hz."""

_LIST: Final = r"\((-?\d{1,10}(?:,-?\d{1,10})*)\)"
_REPORT: Final = re.compile(
    rf"AT\+RANGE=tid:(\d{{1,3}}),mask:([0-9A-Fa-f]{{1,2}}),seq:\d+,range:{_LIST}"
    rf"(,rssi:\([-\d.,]+\))?(?:,ancid:{_LIST})?$"
)


class MaUwb(TextKit):
    """The parser and the commands of a MaUWB."""

    name = "mauwb"
    greeting = b"AT?\r\n"
    needs = "load Makerfabs' sketch serial_test with the pins of your board (docs/reference/kits.md#firmware)"
    most_tags = TAG_SLOTS
    anchors_at_once = 8
    relays_ranges = True
    delay_s = 0.01 * TAG_SLOTS  # the manual does not say in which round the anchors' ranges are forwarded

    def __init__(self) -> None:
        super().__init__()
        self._names_anchors = False

    def read(self, line: str) -> Iterator[Said]:
        """The ranges of a line. Each range is from a tag such as ``T0`` to an anchor such as ``A0``."""
        line = line.replace(" ", "")
        if line in ("OK", "ERR", "ERROR"):
            yield Reply("" if line == "OK" else line)
        if (report := _REPORT.search(line)) is None:
            return
        tag, mask, ranges, signals, anchors = report.groups()
        self._names_anchors = self._names_anchors or bool(anchors)
        ranges_cm = [*map(int, ranges.split(","))]
        named = [*map(int, anchors.split(","))] if anchors else [*range(8)]
        if len(named) != len(ranges_cm) or not (anchors or (signals and not self._names_anchors)):
            return  # the line is broken
        slots = [slot for slot, anchor in enumerate(named) if int(mask, 16) >> slot & 1 and anchor >= 0]
        yield from (measured(f"A{named[slot]}", ranges_cm[slot] / 100, f"T{int(tag)}") for slot in slots)
        if not slots:
            yield NoRange("no anchor answers")

    @staticmethod
    def address(given: str, index: int, *, is_tag: bool) -> str:
        """``A0`` for the base station, ``A1`` for the first robot, and ``T0`` for the first tag, or as given."""
        letter, most = ("T", TAG_SLOTS - 1) if is_tag else ("A", 9999)
        return f"{letter}{number(given.upper().removeprefix(letter), index, most, 'address = 3')}"

    @staticmethod
    def set_up(role: Role, *, stands_alone: bool) -> Sequence[Step]:  # noqa: ARG004 - only a stored role has effect
        """Store address and role, at 6.8 Mbit/s. The module's filter is switched off, because it delays the ranges."""
        return (
            Step(f"AT+SETCFG={role.address[1:]},{int(not role.is_tag)},1,0\r\n".encode()),
            Step(f"AT+SETCAP={TAG_SLOTS},10,0\r\n".encode()),
            *MaUwb.start(role),
            Step(b"AT+SAVE\r\n", 0.5),
            Step(b"AT+RESTART\r\n", 1.0),
        )

    @staticmethod
    def start(role: Role | None) -> Sequence[Step]:  # noqa: ARG004 - the same for all
        """Switch the reports on."""
        return (Step(b"AT+SETRPT=1\r\n"),)
