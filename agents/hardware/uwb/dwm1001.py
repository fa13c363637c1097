"""Qorvo's DWM1001 with its stock firmware, PANS 2, through its shell. Only the tag reports ranges.

The commands ``lec`` and ``les`` switch these reports on, and off again::

    DIST,2,AN0,1151,5.00,8.00,2.25,6.44,AN1,0CA8,0.00,8.00,2.25,6.50,POS,2.55,2.01,1.71,98
    1151[5.00,8.00,2.25]=6.44 0CA8[0.00,8.00,2.25]=6.50 le_us=2576 est[2.55,2.01,1.71,98]

The first three numbers of an anchor are its configured position. Sightline uses only the fourth, the range.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from typing import Final

from agents.hardware.uwb.kit import Reply, Role, Said, Step, TextKit, measured

NETWORK: Final = b"0x5167"
"""The PAN ID of the modules that Sightline sets up."""

_PLACE: Final = r"(?:-?\d+\.\d\d,){2}-?\d+\.\d\d"
_RANGE: Final = r"(-?\d{1,7}\.\d\d)"
_ANCHOR: Final = re.compile(rf",AN(\d),([0-9A-Fa-f]{{4}}),{_PLACE},{_RANGE}")
_LEC: Final = re.compile(rf"DIST,(\d)((?:{_ANCHOR.pattern})+)(?:,POS,(?:(?!DIST).)*)?\s*$")
_LES: Final = re.compile(rf"([0-9A-Fa-f]{{4}})\[{_PLACE}\]={_RANGE}(?!\S)")
_SHELL: Final = Step(b"\r\r\r\r", 0.5)
"""The command that opens the shell. The first Enter wakes a module in low-power mode, and two more open the shell.
Within the shell, Enter repeats the last command, which may be the toggle ``lec``. So a fourth Enter makes the number
even."""
_UPTIME: Final = Step(b"ut\r")
"""A command that Enter may repeat without harm."""
_NO_SHELL: Final = b"\x40\x01\x01"
"""The reply to any text outside the shell. In that mode, a module takes text for an unknown binary request."""


class Dwm1001(TextKit):
    """The parser and the commands of a DWM1001."""

    name = "dwm1001"
    greeting = _SHELL.command
    needs = "flash its stock firmware, PANS 2"
    anchors_at_once = 4
    has_fixed_address = True
    ranges_at_anchors = False

    def feed(self, data: bytes) -> list[Said]:
        """Return the messages of the lines that these bytes complete."""
        is_outside = _NO_SHELL in self._unfinished[-2:] + data
        if said := super().feed(data):
            self.wrong_mode = ""
        elif is_outside:
            self.wrong_mode = "is not in its shell; reset it, and press Enter three times within a second in a terminal"
        return said

    def read(self, line: str) -> Iterator[Said]:
        """The ranges of a line. A report of ``lec`` counts only if complete, as a fast tag may mix two reports."""
        if (report := _LEC.search(line)) is not None:
            anchors = _ANCHOR.findall(report[2])
            if [int(place) for place, _, _ in anchors] == [*range(int(report[1]))]:
                yield from (measured(address.upper(), float(range_m)) for _, address, range_m in anchors)
        yield from (measured(address.upper(), float(range_m)) for address, range_m in _LES.findall(line))
        if "dwm>" in line or "DWM1001" in line:
            yield Reply(has_restarted="DWM1001" in line)  # the shell's banner

    @staticmethod
    def address(given: str, index: int, *, is_tag: bool) -> str:
        """The module's fixed address: the four hexadecimal digits on its label. A tag needs no address."""
        if is_tag and not given:
            return f"tag {index}"
        if (digits := re.fullmatch(r"(?:DW|0X)?([0-9A-F]{4})", given.upper())) is None:
            raise ValueError('give the four characters after DW on the module\'s label, such as address = "0CA8"')
        return digits[1]

    @staticmethod
    def set_up(role: Role, *, stands_alone: bool) -> Sequence[Step]:  # noqa: ARG004 - a module keeps its role anyway
        """Join the network as a tag at 10 Hz, or as an anchor. The first anchor is the initiator. The module resets."""
        mode = b"nmt" if role.is_tag else b"nmi" if role.peer == next(iter(role.anchors)) else b"nma"
        rate = [Step(b"aurs 1 1\r")] if role.is_tag else []
        return Step(b"nis " + NETWORK + b"\r"), *rate, Step(mode + b"\r", 1.5)

    @staticmethod
    def start(role: Role | None) -> Sequence[Step]:
        """Enter the shell. On a tag, also toggle the reports."""
        return (_SHELL, Step(b"lec\r", toggles=True), _UPTIME) if role is None or role.is_tag else (_SHELL, _UPTIME)
