"""Assigns each peer its endpoint: the address of its host, and a port that all hosts know beforehand.

A host is identified by its address. Each peer listens at one port for TCP and UDP. No two peers share a port, even on
different hosts, so one rule opens all firewalls. The base station, the persons and the robots get the first ports. All
launchers share the next port. The routers get the last ports, so adding a router moves no other port.
"""

from __future__ import annotations

import socket
from collections.abc import Mapping, Sequence
from ipaddress import ip_address, ip_network
from pathlib import Path
from typing import Final

from msgspec import structs

from agents.mission import Mission
from launcher.describe.scenario_file.network_table import HOSTS_PORT, Network
from launcher.describe.scenario_file.scenario import ScenarioFault
from launcher.run.hosts.driver_files import driver_state

_LAUNCHERS: Final = "the launchers"
"""Placeholder that stands for the launchers in the list of names to which ports are assigned."""

_ANY_PORT: Final = 9
"""An arbitrary port, because the query for a route needs a port. Nothing is sent to this port."""

_USUAL_PREFIX: Final = {4: 24, 6: 64}
"""Version of IP → the number of leading bits that the addresses of one network share. This default is needed because
the cards of a routed mesh have no netmask."""


def spread(mission: Mission, network: Network) -> Mission:
    """Return the mission of a team on several hosts, with endpoints.

    The mission also gets the digests of the drivers, because the hosts have copies of the drivers. Import the drivers
    first.

    Raises:
        ScenarioFault: this machine has no route to another host.
    """
    here = network.address or own_address(next(iter(network.hosts.values())))
    port = network.base_port or HOSTS_PORT
    routers = [entry.name for entry in mission.processes if entry.role == "router"]
    names = [*(entry.name for entry in mission.processes if entry.name not in routers), _LAUNCHERS, *routers]
    listens = {name: endpoint(network.hosts.get(name, here), port + place) for place, name in enumerate(names)}

    roster = tuple(structs.replace(entry, endpoint=listens.get(entry.name, "")) for entry in mission.roster)
    mission = mission.with_plug_ins(lambda choice: structs.replace(choice, state=driver_state(Path(choice.folder))))
    return structs.replace(mission, roster=roster, meeting=listens[_LAUNCHERS], network_kind=network.kind)


def own_address(other: str) -> str:
    """Return the address from which this machine would send to another host.

    Raises:
        ScenarioFault: there is no route to that host.
    """
    family = socket.AF_INET6 if ip_address(other).version == 6 else socket.AF_INET
    with socket.socket(family, socket.SOCK_DGRAM) as probe:
        try:
            probe.connect((other, _ANY_PORT))
        except OSError as problem:
            raise ScenarioFault(
                f"this machine has no route to {other} ({problem.strerror}): connect it to that network, or set "
                "network.address to an address of this machine that the other hosts can reach"
            ) from problem
        return str(probe.getsockname()[0])


def check_guessed_address(mission: Mission) -> None:
    """Raise ScenarioFault unless the address that :func:`spread` has found is in a network with another host.

    A machine that has not joined the team's network yet finds the address of its default route.
    """
    here, *others = hosts_of(mission)
    own = ip_address(here)
    network = ip_network((own, min(_prefix_length(here), _USUAL_PREFIX[own.version])), strict=False)
    if others and not any(ip_address(other) in network for other in others):
        raise ScenarioFault(
            f"this machine would reach {others[0]} from {here}, which is outside that host's network: connect it to "
            "that network first, or set network.address to the address that it will have in the run"
        )


def _prefix_length(address: str) -> int:
    """The number of leading bits that name the network of one of this machine's addresses."""
    import psutil  # only `prepare` needs it

    masks = (one.netmask for card in psutil.net_if_addrs().values() for one in card if one.address == address)
    return min((int(ip_address(mask)).bit_count() for mask in masks if mask), default=ip_address(address).max_prefixlen)


def endpoint(address: str, port: int) -> str:
    """The zenoh endpoint of an address and a port."""
    return f"tcp/[{address}]:{port}" if ":" in address else f"tcp/{address}:{port}"


def address_of(place: str) -> tuple[str, int]:
    """Address and port of an endpoint, ``tcp/HOST:PORT``."""
    host, _, port = place.removeprefix("tcp/").rpartition(":")
    return host.strip("[]"), int(port)


def hosts_of(mission: Mission) -> Mapping[str, Sequence[str]]:
    """Map each address to the names of its peers, the main host first. Empty if the team runs on one machine."""
    if not mission.meeting:
        return {}
    hosts: dict[str, list[str]] = {address_of(mission.meeting)[0]: []}
    for entry in mission.processes:
        hosts.setdefault(address_of(entry.endpoint)[0], []).append(entry.name)
    return hosts


def doors_of(mission: Mission) -> list[str]:
    """Return the endpoints at which the launchers of all hosts listen, the main launcher's first."""
    return [endpoint(address, address_of(mission.meeting)[1]) for address in hosts_of(mission)]


def launcher_endpoints(mission: Mission, names: Sequence[str]) -> tuple[str | None, list[str]]:
    """Return the endpoint at which the launcher of these peers listens, and the endpoints that it dials.

    Of two launchers, only one dials the other (:mod:`protocol.buses.zenoh_settings`). The main launcher dials nobody.
    If a host has several launchers, only the launcher that runs the host's first peer listens.
    """
    doors = doors_of(mission)
    for place, peers in enumerate(hosts_of(mission).values()):
        if place and peers[0] in names:
            return doors[place], doors[:place]
    return None, doors


def are_routers(mission: Mission, names: Sequence[str]) -> bool:
    """Whether a host with these peers runs routers only. Such a host reads no map, and needs no kernels."""
    return all(mission.entry(name).role == "router" for name in names)


def elsewhere(mission: Mission) -> tuple[str, ...]:
    """Names of the peers that `sightline join` runs on other hosts."""
    return tuple(name for names in list(hosts_of(mission).values())[1:] for name in names)
