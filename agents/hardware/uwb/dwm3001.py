"""Qorvo's DWM3001CDK with the CLI firmware of the QM33 SDK. The tag initiates, and both ends report.

SDK 1.1 writes a line for each measurement, and SDK 1.0 writes JSON::

    [mac_address=0x0001, status="SUCCESS", distance[cm]=158]
    {"Addr":"0x0001","Status":"Ok","D_cm":158,...}

The commands are those of SDK 1.1. Source: the logs in github.com/VenkyK9/uwb-v2x-testbed.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from typing import Final

from agents.hardware.uwb.kit import NoRange, Reply, Role, Said, Step, TextKit, measured, number

TAG: Final = 100
"""The tag's address, unless the scenario gives one."""

LONGEST_LIST: Final = 29
"""Longest list of addresses. The firmware copies the text after ``PADDR=`` into 30 bytes, unchecked
(``fira_scan_params`` in its SDK)."""

_MEASUREMENT: Final = re.compile(
    r'\[mac_address=0x([0-9a-fA-F]{4}), *status="(\w+)"'
    r"(?:, *distance\[cm\]=(-?\d{1,5})(?:, *\w+(?:\[\w+\])?=-?[\d.]+)*)?\]"
)
_OF_SDK_1_0: Final = re.compile(
    r'\{"Addr":"0x([0-9a-fA-F]{4})","Status":"(\w+)"(?:,"D_cm":(-?\d{1,5})(?:,"\w+":-?[\d.]+)*)?\}'
)
_SESSION_FAULT: Final = re.compile(r'SESSION_STATUS_NTF: \{state="\w+", *reason="(?!State change)([ -~]{1,120})"\}')
_STOP: Final = Step(b"STOP\r\n", 0.3)


class Dwm3001(TextKit):
    """The parser and the commands of a DWM3001CDK."""

    name = "dwm3001"
    greeting = _STOP.command
    needs = "use socket J20 with the CLI firmware of the QM33 SDK 1.1"
    most_anchors = 8
    most_tags = 1  # a board runs one session

    def read(self, line: str) -> Iterator[Said]:
        """The measurements of a line, or its answer to a command."""
        if in_json := _OF_SDK_1_0.findall(line):
            self.ignores_roles = True  # that firmware takes its arguments by position
        for address, status, range_cm in (*_MEASUREMENT.findall(line), *in_json):
            is_range = status in ("SUCCESS", "Ok") and range_cm
            yield measured(str(int(address, 16)), int(range_cm) / 100) if is_range else NoRange(status)
        yield from map(NoRange, _SESSION_FAULT.findall(line))
        if line.strip() == "ok":
            yield Reply()
        elif line.strip() == "KO" or line.startswith("error"):
            yield Reply(line)

    @staticmethod
    def address(given: str, index: int, *, is_tag: bool) -> str:
        """A number: by default 1 for the base station, 2 for the first robot, and 100 for the tag."""
        return str(number(given, TAG + index if is_tag else index + 1, 0xFFFE, "address = 11"))

    @staticmethod
    def unfit(role: Role) -> str:
        """Refuse a tag's role if the list of all anchors' addresses is too long for the tag's firmware."""
        if not role.is_tag or len(listed := _responders(role)) <= LONGEST_LIST:
            return ""
        return (
            f"the radios' addresses {listed} take {len(listed)} characters, and a dwm3001 holds {LONGEST_LIST}; "
            "give them addresses below 100"
        )

    @staticmethod
    def set_up(role: Role, *, stands_alone: bool) -> Sequence[Step]:
        """Make the session start at power-up. A board that stays connected to a computer needs no stored session."""
        application = b"SETAPP INITF\r\n" if role.is_tag else b"SETAPP RESPF\r\n"
        return (_STOP, Step(application), *Dwm3001.start(role), _STOP, Step(b"SAVE\r\n", 0.5)) if stands_alone else ()

    @staticmethod
    def start(role: Role | None) -> Sequence[Step]:
        """Start the session anew."""
        if role is None:
            return ()
        if role.is_tag:
            session = f"INITF -MULTI -ADDR={role.address} -PADDR={_responders(role)}"
        else:
            session = f"RESPF -MULTI -ADDR={role.address} -PADDR={next(iter(role.tags.values()))}"
        return _STOP, Step(f"{session}\r\n".encode())


def _responders(role: Role) -> str:
    return f"[{','.join(role.anchors.values())}]"
