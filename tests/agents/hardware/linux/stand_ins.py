"""Stand-ins for what Linux's sensors talk to: the kernel's nl80211, the program ``batctl``, and folders of sysfs.

Netlink messages are packed here by the numbers of ``linux/nl80211.h``, and not by pyroute2, which has to parse them.
"""

from __future__ import annotations

import errno
import json
import socket
import struct
from collections.abc import Callable
from dataclasses import dataclass, field
from pathlib import Path
from types import SimpleNamespace

FAMILY = 0x1A
CONTROL = 0x10
ERROR = 2
DONE = 3
MULTI = 2
GET_INTERFACE = 5
NEW_INTERFACE = 7
NEW_STATION = 19
IFINDEX = 3
IFNAME = 4
IFTYPE = 5
MAC = 6
STA_INFO = 21
INACTIVE_TIME = 1
PLINK_STATE = 6
SIGNAL = 7
SIGNAL_AVG = 13
AD_HOC = 1
CLIENT = 2
MONITOR = 6


def attribute(number: int, value: bytes) -> bytes:
    return struct.pack("HH", 4 + len(value), number) + value + bytes(-len(value) % 4)


def _mac(address: str) -> bytes:
    return attribute(MAC, bytes.fromhex(address.replace(":", "")))


def interface(index: int, name: str, address: str, kind: int = AD_HOC) -> bytes:
    numbers = attribute(IFINDEX, struct.pack("I", index)) + attribute(IFTYPE, struct.pack("I", kind))
    return bytes([NEW_INTERFACE, 1, 0, 0]) + numbers + attribute(IFNAME, name.encode() + b"\0") + _mac(address)


def station(
    address: str, signal_dbm: int | None, inactive_ms: int = 20, average_dbm: int | None = None, link: int | None = None
) -> bytes:
    info = attribute(INACTIVE_TIME, struct.pack("I", inactive_ms))
    for number, value in (SIGNAL, signal_dbm), (SIGNAL_AVG, average_dbm), (PLINK_STATE, link):
        info += b"" if value is None else attribute(number, struct.pack("b", value))
    return bytes([NEW_STATION, 1, 0, 0]) + _mac(address) + attribute(STA_INFO, info)


@dataclass
class Kernel:
    """Answers requests of generic netlink."""

    interfaces: list[bytes] = field(default_factory=list)
    stations: dict[int, list[bytes]] = field(default_factory=dict)
    """Index of an interface → its table."""
    has_nl80211: bool = True
    flags: dict[str, str] = field(default_factory=dict)
    """Name of an interface → its flags, as psutil lists them."""

    def install(self, patch: Callable[[str, object], None]) -> None:
        """Let pyroute2's sockets lead here. ``patch`` replaces what has a dotted name."""
        patch("pyroute2.netns.create_socket", self._connect)
        patch("pyroute2.netlink.core.NoClose", lambda made: made)
        patch("agents.hardware.linux.wifi.net_if_stats", self._list_states)

    def _list_states(self) -> dict[str, SimpleNamespace]:
        return {name: SimpleNamespace(flags=flags) for name, flags in self.flags.items()}

    def _connect(self, *_: object, **__: object) -> socket.socket:
        near, far = socket.socketpair(socket.AF_UNIX, socket.SOCK_DGRAM)
        made = _Netlink(socket.AF_UNIX, socket.SOCK_DGRAM, fileno=near.detach())
        made.kernel = self
        made.far = far
        return made

    def answer(self, request: bytes) -> bytes:
        _, kind, _, sequence, port, command = struct.unpack_from("IHHIIB", request)

        def message(kind: int, body: bytes, flags: int = 0) -> bytes:
            return struct.pack("IHHII", 16 + len(body), kind, flags, sequence, port) + body

        if not self.has_nl80211:
            return message(ERROR, struct.pack("i", -errno.ENOENT) + request)
        if kind == CONTROL:
            return message(CONTROL, bytes([1, 2, 0, 0]) + attribute(1, struct.pack("H", FAMILY)))
        rows = self.interfaces if command == GET_INTERFACE else self.stations.get(struct.unpack("I", request[-4:])[0])
        if rows is None:
            return message(ERROR, struct.pack("i", -errno.ENODEV) + request)
        return b"".join(message(FAMILY, row, MULTI) for row in rows) + message(DONE, bytes(4), MULTI)


class _Netlink(socket.socket):
    kernel: Kernel
    far: socket.socket

    def bind(self, _address):
        pass

    def setsockopt(self, *_):
        pass

    def send(self, request, *_):
        self.far.send(self.kernel.answer(bytes(request)))
        return len(request)

    sendto = send

    def close(self):
        self.far.close()
        super().close()


class Batctl:
    """A program in a folder that prints the files beside it, which have the keys of batctl's README."""

    def __init__(self, folder: Path, address: str) -> None:
        folder.mkdir(exist_ok=True)
        self.program = folder / "batctl"
        self.program.write_text(
            f'#!/bin/sh\ncd "{folder}"\n'
            '[ "$1 $2" = "meshif bat0" ] || { echo "Error - interface $2 is not present or not a batman-adv interface"'
            " >&2; exit 1; }\n"
            '[ -s complaint ] && { cat complaint >&2; echo "[]"; exit 1; }\nexec cat "$3"\n'
        )
        self.program.chmod(0o755)
        self.set("mesh_json", {"algo_name": "BATMAN_IV", "orig_interval": 1000, "mesh_address": "02:00:00:00:ba:70"})
        self.set("hardifs_json", [{"active": True, "hard_address": address, "hard_ifname": "wlan0"}])
        self.hear({})

    def set(self, name: str, content: object) -> None:
        (draft := self.program.with_name("draft")).write_text(
            content if isinstance(content, str) else json.dumps(content)
        )
        draft.replace(self.program.with_name(name))

    def hear(self, silences_s: dict[str, float], *more: object) -> None:
        rows = [
            {"hard_ifindex": 3, "hard_ifname": "wlan0", "last_seen_msecs": round(1e3 * s), "neigh_address": address}
            for address, s in silences_s.items()
        ]
        self.set("neighbors_json", [*more, *rows])


def iio_device(devices: Path, number: int, name: str, **files: object) -> Path:
    (folder := devices / f"iio:device{number}").mkdir(exist_ok=True)
    for file, content in {"name": name, **files}.items():
        (folder / file).write_text(f"{content}\n")
    return folder
