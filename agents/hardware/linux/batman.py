"""The direct neighbours in a batman-adv mesh, from the JSON of ``batctl``.

The mesh forwards below IP, so every peer seems to hear every other peer. Only the mesh's table shows the true links.
"""

from __future__ import annotations

import math
import os
import shutil
import subprocess
from time import monotonic
from typing import Annotated, Any, Final, TypeVar

import msgspec

from agents.hardware.linux.announcements import Announcements
from agents.hardware.linux.faults import Unreadable, check_texts

READS_EVERY_S: Final = 0.4

SETTINGS_EVERY_S: Final = 10.0
"""Time after which the host's own addresses and its interval of announcements are read again."""

ANSWERS_S: Final = 1.5
"""Longest wait for ``batctl``."""

QUICKEST_S = 1.0
"""Shortest interval of announcements that is assumed. Announcements at shorter intervals cannot be told apart."""

SLOWEST_S = 2.0
"""Longest interval of announcements that is accepted. With a longer interval, the table changes too slowly for a moving
robot."""

SYSTEM_PROGRAMS: Final = "/usr/sbin:/sbin:/usr/local/sbin"
"""The folders in which batctl may be installed. An ordinary user's PATH may lack them."""

Row = TypeVar("Row")


class _Neighbour(msgspec.Struct):
    neigh_address: str
    last_seen_msecs: Annotated[int, msgspec.Meta(ge=0, lt=2**32)]


class _HardInterface(msgspec.Struct):
    hard_address: str
    active: bool = False
    elp_interval: Annotated[int, msgspec.Meta(ge=0, lt=2**32)] = 500


class _Mesh(msgspec.Struct):
    algo_name: str = "BATMAN_IV"
    orig_interval: Annotated[int, msgspec.Meta(ge=0, lt=2**32)] = 1000


class BatmanNeighbours:
    """The sensor ``batman``.

    Args:
        interface: the network interface of the mesh.
        batctl: the program's name or path.
    """

    def __init__(self, _name: str, *, interface: str = "bat0", batctl: str = "batctl") -> None:
        self._interface = interface
        self._batctl = batctl
        self._trouble = ""
        self._addresses: tuple[str, ...] = ()
        self._announcements = Announcements(QUICKEST_S)
        self._neighbours: dict[str, float] | None = None
        self._read_s = self._settings_s = -math.inf

    @staticmethod
    def check_options(_name: str, *, interface: object = "", batctl: object = "") -> None:
        """Raise ValueError if an option is no text."""
        check_texts(interface=interface, batctl=batctl)

    def neighbours(self) -> dict[str, float] | None:
        """MAC address → the share of its announcements that arrive directly; None while that is unknown."""
        if (now_s := monotonic()) >= self._read_s + READS_EVERY_S:
            if now_s > self._read_s + self._announcements.interval_s:  # announcements have gone by unseen
                self._announcements = Announcements(self._announcements.interval_s)
            try:
                self._neighbours = self._read(now_s)
                self._trouble = ""
            except Unreadable as problem:
                self._neighbours = None
                self._trouble = str(problem)
                self._announcements = Announcements(self._announcements.interval_s)
            self._read_s = now_s
        return self._neighbours

    def addresses(self) -> tuple[str, ...]:
        """The MAC addresses of the interfaces under the mesh. Neighbours list these addresses, and not that of bat0."""
        return self._addresses

    def trouble(self) -> str:
        """Return the present problem with its remedy; empty if there is none."""
        return self._trouble

    def _read(self, now_s: float) -> dict[str, float] | None:
        if now_s >= self._settings_s + SETTINGS_EVERY_S:
            self._read_settings()
            self._settings_s = now_s
        silences_s: dict[str, float] = {}
        for row in self._rows("neighbors_json", _Neighbour):  # a node has a row for each interface that hears it
            silences_s[row.neigh_address] = min(row.last_seen_msecs / 1e3, silences_s.get(row.neigh_address, math.inf))
        return self._announcements.note(silences_s, monotonic())

    def _read_settings(self) -> None:
        name = self._interface
        mesh = self._ask("mesh_json", _Mesh)
        below = [one for one in self._rows("hardifs_json", _HardInterface) if one.active]
        if not below:
            remedy = f"bring the Wi-Fi interface up, and run `batctl meshif {name} interface add CARD`"
            raise Unreadable(f"{name} has no active interface; {remedy}")
        self._addresses = tuple(one.hard_address for one in below)

        interval_ms = mesh.orig_interval
        setting = f"meshif {name} orig_interval 1000"
        if mesh.algo_name == "BATMAN_V":
            interval_ms = max(one.elp_interval for one in below)
            setting = "hardif CARD elp_interval 500"
        if (interval_s := max(interval_ms / 1e3, QUICKEST_S)) > SLOWEST_S:
            raise Unreadable(
                f"{name} announces itself only every {interval_s:g} s; run `batctl {setting}` on each host"
            )
        if interval_s != self._announcements.interval_s:
            self._announcements = Announcements(interval_s)

    def _rows(self, query: str, kind: type[Row]) -> list[Row]:
        """Return the rows of a table. A malformed row is skipped, unless all are malformed."""
        table = self._ask(query, list[Any])
        rows = [row for one in table if (row := _convert(one, kind)) is not None]
        if table and not rows:
            raise self._unknown_form(query)
        return rows

    def _ask(self, query: str, kind: type[Row]) -> Row:
        program = shutil.which(self._batctl) or shutil.which(self._batctl, path=SYSTEM_PROGRAMS)
        if program is None:
            raise Unreadable(f"the program {self._batctl} is missing; install it in version 2024.4 or newer")

        try:
            done = subprocess.run(
                [program, "meshif", self._interface, query],
                stdin=subprocess.DEVNULL,
                capture_output=True,
                timeout=ANSWERS_S,
                check=False,
                env={**os.environ, "LC_ALL": "C"},
            )
        except subprocess.TimeoutExpired as problem:
            raise Unreadable(f"{program} does not answer; check the mesh with `batctl neighbors`") from problem
        except OSError as problem:
            raise Unreadable(f"{program} cannot be started ({problem.strerror}); install it anew") from problem

        complaint = done.stderr.decode(errors="replace").strip().partition("\n")[0][:120]
        if done.returncode or complaint.startswith("Error"):  # a refused query may still print an empty table
            raise Unreadable(self._explain(complaint, program))
        try:
            return msgspec.json.decode(done.stdout.decode(errors="replace"), type=kind)
        except msgspec.DecodeError as problem:
            raise self._unknown_form(query) from problem

    def _explain(self, complaint: str, program: str) -> str:
        if "must be root" in complaint:
            return f"{program} answers only root, whatever the peer's capabilities; install batctl 2024.4 or newer"
        if "not permitted" in complaint:
            remedy = f"give the peer CAP_NET_ADMIN by its prepared service, or `sudo setcap cap_net_admin+ep {program}`"
            return f"{program} may not read the mesh; {remedy}"
        if "not present" in complaint:
            return f"{self._interface} is no batman-adv mesh; set the mesh up, or set interface to its name"
        if "no valid command" in complaint:
            return f"{program} is too old to print JSON; install batctl 2024.4 or newer"
        return f"{program} fails{complaint and ': '}{complaint}; check the mesh with `batctl neighbors`"

    def _unknown_form(self, query: str) -> Unreadable:
        return Unreadable(
            f"{self._batctl} prints {query} in an unknown form; install a release of batctl, 2024.4 or newer"
        )


def _convert(row: Any, kind: type[Row]) -> Row | None:
    try:
        return msgspec.convert(row, kind)
    except msgspec.ValidationError:
        return None
