"""Models of the kits' firmware: their reports, and their answers to commands. They share no code with the parsers.

Each model starts with its factory settings, and measures ranges only after the right commands. The kits at the other
ends of the ranges are assumed to be configured already.
"""

from __future__ import annotations

import re
import struct
from abc import ABC, abstractmethod
from collections.abc import Mapping
from typing import ClassVar, Final

from agents.hardware.uwb.kit import Role


class Firmware(ABC):
    """The program in one kit.

    Args:
        role: the role that the rest of the team expects of this kit.
    """

    kit: ClassVar[str]
    """The name of the kit."""
    period_s: ClassVar[float]
    """Time between two reports."""

    def __init__(self, role: Role) -> None:
        self.role = role
        self.round = 0
        self._typed = b""

    def receive(self, data: bytes) -> bytes:
        """Take bytes from the host, and return the answer to each command that is now complete."""
        *lines, self._typed = (self._typed + data).replace(b"\n", b"").split(b"\r")
        return "".join(self.obey(line.decode("ascii", "replace")) for line in lines).encode()

    @abstractmethod
    def obey(self, command: str) -> str:
        """Carry out a command, and return the answer."""

    @abstractmethod
    def report(self, ranges_m: Mapping[str, float]) -> bytes:
        """Return one round's report, given the range to each address that answers. A silent kit returns no bytes."""


class Dwm3001Firmware(Firmware):
    """Reports RX_TIMEOUT for a peer that does not answer, and refuses a second session."""

    kit = "dwm3001"
    period_s = 0.2
    _peers: tuple[str, ...] = ()
    _is_known = False

    def obey(self, command: str) -> str:
        """Start or stop the session."""
        if session := re.fullmatch(r"(INITF|RESPF) -MULTI -ADDR=(\d+) -PADDR=(?:\[([\d,]+)\]|(\d+))", command):
            if self._peers:
                return "error incompatible mode\r\n"
            self._is_known = (session[1] == "INITF", session[2]) == (self.role.is_tag, self.role.address)
            self._peers = tuple((session[3] or session[4]).split(","))
            self.round = 0
        elif command == "STOP":
            self._peers = ()
        elif command not in ("SAVE", "SETAPP INITF", "SETAPP RESPF"):
            return f'error unknown command: "{command}"\r\n'
        return f"{command}\r\nok\r\n"

    def report(self, ranges_m: Mapping[str, float]) -> bytes:
        """Return one SESSION_INFO_NTF notification."""
        lines = [
            f' [mac_address=0x{int(peer):04x}, status="SUCCESS", distance[cm]={round(100 * ranges_m[peer])}]'
            if self._is_known and peer in ranges_m
            else f' [mac_address=0x{int(peer):04x}, status="RX_TIMEOUT"]'
            for peer in self._peers
        ]
        counts = f"sequence_number={self.round}, block_index={self.round}, n_measurements={len(lines)}"
        text = f"SESSION_INFO_NTF: {{session_handle=1, {counts}\r\n" + ";\r\n".join(lines) + "}\r\n"
        return text.encode() if lines else b""


class Dwm1001Firmware(Firmware):
    """The shell opens after two Enters, and Enter repeats the last command. Four anchors are kept while they answer."""

    kit = "dwm1001"
    period_s = 0.1
    _enters = 0
    _last = ""
    _is_tag = True
    _reports = False
    _anchors: tuple[str, ...] = ()

    def obey(self, command: str) -> str:
        """Enter the shell, or carry out one of its commands."""
        if self._enters < 2:
            self._enters = 0 if command else self._enters + 1
            return "\r\n DWM1001 TWR Real Time Location System\r\n\r\ndwm> " if self._enters == 2 else "@\x01\x01"
        self._last = command or self._last
        if self._last in ("nmt", "nma", "nmi"):  # the module resets
            self._is_tag = self._last == "nmt"
            self._reports = False
            self._enters = 0
            self._last = ""
            return f"{command}\r\n"
        self._reports ^= self._last == "lec"
        return f"{command}\r\ndwm> "

    def report(self, ranges_m: Mapping[str, float]) -> bytes:
        """Return one line of the output of ``lec``."""
        self._anchors = tuple(one for one in dict.fromkeys((*self._anchors, *ranges_m)) if one in ranges_m)[:4]
        if not (self._is_tag and self._reports and self._anchors):
            return b""
        anchors = [f"AN{slot},{one},0.00,0.00,0.00,{ranges_m[one]:.2f}" for slot, one in enumerate(self._anchors)]
        return f"DIST,{len(anchors)},{','.join(anchors)}\r\n".encode()


class MaUwbFirmware(Firmware):
    """Adopts a role only after saving it and restarting. For a silent anchor, the mask bit and the range are 0."""

    kit = "mauwb"
    period_s = 0.1
    _chosen = _saved = _running = ""

    def obey(self, command: str) -> str:
        """Choose, save or adopt a role."""
        if chosen := re.fullmatch(r"AT\+SETCFG=(\d+),([01]),1,[01]", command):
            self._chosen = "TA"[int(chosen[2])] + chosen[1]
        elif command == "AT+SAVE":
            self._saved = self._chosen
        elif command == "AT+RESTART":
            self._chosen = self._running = self._saved
        elif not re.fullmatch(r"AT\?|AT\+SETRPT=1|AT\+SETCAP=\d+,\d+,[01]", command):
            return "ERR\r\n"
        return "OK\r\n"

    def report(self, ranges_m: Mapping[str, float]) -> bytes:
        """Return one AT+RANGE line for each tag."""
        own = self.role.address
        if self._running != own:
            return b""
        by_tag = {own: ranges_m} if self.role.is_tag else {tag: {own: range_m} for tag, range_m in ranges_m.items()}
        return "".join(self._line(tag, anchors) for tag, anchors in by_tag.items()).encode()

    def _line(self, tag: str, ranges_m: Mapping[str, float]) -> str:
        nearest = sorted(ranges_m, key=ranges_m.__getitem__)[:8]
        ranges = ",".join([str(round(100 * ranges_m[anchor])) for anchor in nearest] + ["0"] * (8 - len(nearest)))
        anchors = ",".join([anchor[1:] for anchor in nearest] + ["-1"] * (8 - len(nearest)))
        head = f"AT+RANGE=tid:{tag[1:]},mask:{2 ** len(nearest) - 1:02X},seq:{self.round % 256}"
        return f"{head},range:({ranges}),ancid:({anchors})\r\n"


class LinkTrackFirmware(Firmware):
    """Takes no commands. It repeats the last range of a lost node for a second, and then leaves the node out."""

    kit = "linktrack"
    period_s = 0.02

    def __init__(self, role: Role) -> None:
        super().__init__(role)
        self._last: dict[str, tuple[int, float]] = {}

    def obey(self, command: str) -> str:  # noqa: ARG002 - the kit takes no commands
        """Ignore the command."""
        return ""

    def report(self, ranges_m: Mapping[str, float]) -> bytes:
        """Return one Node_Frame3 frame."""
        self._last = {node: last for node, last in self._last.items() if (self.round - last[0]) * self.period_s < 1.0}
        self._last |= {node: (self.round, range_m) for node, range_m in ranges_m.items()}
        nodes = b"".join(
            _node(node) + round(1000 * range_m).to_bytes(3, "little", signed=True) + b"\xb5\x9f"
            for node, (_, range_m) in self._last.items()
        )
        time_ms = round(1000 * self.period_s * self.round)
        head = _node(self.role.address) + struct.pack("<II4xHB", time_ms, time_ms, 4954, len(self._last))
        frame = b"\x55\x05" + struct.pack("<H", 5 + len(head) + len(nodes)) + head + nodes
        return frame + bytes([sum(frame) % 256])


def _node(address: str) -> bytes:
    return bytes(["NATC".index(address[0]), int(address[1:]) % 256])


FIRMWARE: Final[Mapping[str, type[Firmware]]] = {one.kit: one for one in Firmware.__subclasses__()}
"""The firmware classes, by the name of the kit."""
