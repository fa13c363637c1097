"""Writes the scripts of a host's folder. ``start.sh`` starts Sightline there for one run, in one call.

``start.sh`` calls further scripts in the folder ``services``: for the mesh, a phone's hotspot, and a router's software.
"""

from __future__ import annotations

import os
import shlex
import shutil
from collections.abc import Sequence
from importlib.resources import files
from ipaddress import ip_address
from pathlib import Path
from typing import TYPE_CHECKING, Final

from launcher.describe.starter.example_files import EXAMPLES
from launcher.run.hosts.places import address_of, are_routers, hosts_of
from protocol.credentials.holders import LAUNCHER

if TYPE_CHECKING:
    from agents.mission import Mission

SERVICES: Final = "services"
START: Final = "start.sh"

HOTSPOT: Final = "192.168.83.1"
"""The address of a person's device on its hotspot, as ``hotspot.sh`` sets it."""

MESH_PORTS: Final = range(17447, 17517)
"""The ports that ``mesh.sh`` opens for the peers: those of the largest team without ``base_port``."""

INHIBIT_SLEEP: Final = "systemd-inhibit --what=sleep:handle-lid-switch --who=Sightline --why=mission"
"""Command prefix that keeps a host awake while a command runs. It also locks the lid switch, because a closed lid would
override a lock on sleep."""

_HEAD: Final = """\
#!/bin/sh
# Starts this host for one run. If it asks for the name of the mesh's adapter, give that: sh start.sh wlan1
set -eu
here=$(cd "$(dirname "$0")" && pwd)
PATH=$PATH:$HOME/sightline/bin:$HOME/sightline-router/bin:/usr/sbin:/sbin
if ! command -v sightline >/dev/null; then
    echo "sightline is not found; activate its environment, and call this script again" >&2
    exit 1
fi
"""

_JOIN_MESH: Final = """\
# An adapter that has left the mesh keeps its address, and loses its carrier.
ip address show to {address} | grep -q LOWER_UP || sh "$here/services/mesh.sh" {options}"$@" {address}
"""

_STAY_AWAKE: Final = f"""\
# Over SSH, a recent systemd would wait for a password, and then still refuse the lock on the lid.
unasked=--no-ask-password
systemd-inhibit $unasked --version >/dev/null 2>&1 || unasked=
# The lock lasts as long as this process, which Sightline takes over.
if {INHIBIT_SLEEP} $unasked true 2>/dev/null; then
    ({INHIBIT_SLEEP} $unasked tail --pid=$$ -f /dev/null >/dev/null 2>&1 &)
    version=$(systemd-inhibit --version | sed -n '1s/^systemd \\([0-9][0-9]*\\).*/\\1/p')
    if [ "${{version:-0}}" -lt 257 ]; then
        echo "A desktop may still suspend this host, as its systemd is older than version 257. If it has a desktop, \\
switch automatic suspend off." >&2
    fi
else
    echo "Nothing keeps this host awake, as systemd refuses that over SSH, or is absent. If it is a laptop, leave \\
its lid open and switch automatic suspend off, or call this script at its own keyboard." >&2
fi
"""

_OPEN_HOTSPOT: Final = 'sh "$here/services/hotspot.sh" || echo "The host goes on without a hotspot." >&2\n'


def write_scripts(home: Path, mission: Mission, peers: Sequence[str]) -> str:
    """Write the scripts of a joining host. Return a phrase on what ``start.sh`` does: "joins the mesh, and calls".

    Args:
        home: the host's folder, which has its services already.
        mission: the mission, with endpoints on several hosts.
        peers: the peers that run on that host.

    Raises:
        OSError: the folder cannot be written.
    """
    address = address_of(mission.entry(peers[0]).endpoint)[0]
    steps = {}
    shutil.copyfile(EXAMPLES / "mesh.sh", home / SERVICES / "mesh.sh")
    if _is_in_mesh(mission, address):
        steps["joins the mesh"] = _join_mesh(mission, address)
    if any(name in peers and one.device and not one.is_robot for name, one in mission.person_traits.items()):
        copy_packaged("hotspot.sh", home / SERVICES / "hotspot.sh")
        if steps:  # a phone can join any other network of the hosts
            steps["opens a hotspot for the phone"] = _OPEN_HOTSPOT
    if are_routers(mission, peers):
        for name in ("software.sh", "router.lock"):
            copy_packaged(name, home / SERVICES / name)

    join = f'exec sightline join "$here" {shlex.join(peers)}\n'
    (home / START).write_text(_HEAD + "".join(steps.values()) + _STAY_AWAKE + join, encoding="utf-8")
    return ", ".join([*steps, "and calls"]) if steps else "calls"


def write_main_scripts(folder: Path, mission: Mission, scenario: Path) -> Path | None:
    """Write a folder for the main host if that host is in a mesh. Return the folder's ``start.sh``.

    Args:
        folder: the parent of the hosts' folders.
        mission: the mission, with endpoints on several hosts.
        scenario: the scenario file.

    Raises:
        OSError: the folder cannot be written.
    """
    address, peers = next(iter(hosts_of(mission).items()))
    if not _is_in_mesh(mission, address):
        return None

    home = folder / (peers[0] if peers else LAUNCHER)
    (home / SERVICES).mkdir(parents=True, exist_ok=True)
    shutil.copyfile(EXAMPLES / "mesh.sh", home / SERVICES / "mesh.sh")
    beside = shlex.quote(os.path.relpath(scenario.parent.resolve(), home.resolve()))
    run = f'exec sightline run "$(realpath "$here"/{beside})"/{shlex.quote(scenario.name)} --console\n'
    (home / START).write_bytes(os.fsencode(_HEAD + _join_mesh(mission, address) + _STAY_AWAKE + run))
    return home / START


def copy_packaged(name: str, to: Path) -> None:
    """Copy a file of this package."""
    to.write_bytes(files("launcher.run.hosts.services").joinpath(name).read_bytes())


def _join_mesh(mission: Mission, address: str) -> str:
    """The lines that join the mesh, with the team's ports open."""
    ports = [address_of(endpoint)[1] for endpoint in (*mission.endpoints, mission.meeting)]
    options = "" if set(ports) <= set(MESH_PORTS) else f"--open {min(ports)}-{max(ports)} "
    return _JOIN_MESH.format(options=options, address=address)


def _is_in_mesh(mission: Mission, address: str) -> bool:
    """Whether ``mesh.sh`` can give a host of this mission its address."""
    known = ip_address(address)
    return mission.network_kind == "ad-hoc" and known.version == 4 and not known.is_loopback
