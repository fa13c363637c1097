"""The table ``[network]``: where the peers listen, and which of them run on other hosts."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from ipaddress import ip_address
from typing import Annotated, Final, Literal

import msgspec
from msgspec import Meta

HOSTS_PORT: Final = 17447
"""Default first port of a team on several hosts. The port is fixed, because all hosts must know it beforehand."""


class Network(msgspec.Struct, frozen=True, kw_only=True, forbid_unknown_fields=True):
    """``[network]`` says where the peers of a live run are (docs/reference/hosts.md). Simulations ignore it."""

    base_port: Annotated[int, Meta(ge=1024, le=65000)] | None = None
    """Peer number i listens on the port ``base_port`` + i. Default: free ports, or 17447 with ``hosts``."""
    address: str = ""
    """The address at which other hosts reach the machine that calls ``sightline run``. Default: detected."""
    hosts: Mapping[str, str] = {}
    """The addresses of the peers that run on other hosts: ``robot1 = "10.0.0.11"``."""
    keys: str = ""
    """The folder of the team's credentials, relative to the scenario (docs/reference/keys.md). Credentials are required
    if other machines can reach a peer or a driver."""
    kind: Literal["auto", "ad-hoc", "routed"] = "auto"
    """The kind of network between the hosts (docs/reference/hosts.md#the-network)."""


def misplaced(network: Network, peers: Collection[str]) -> str:
    """Say what is wrong in the table, and what to do; empty if nothing is.

    Args:
        network: the table.
        peers: names of all peers that are processes.
    """
    for name in network.hosts:
        if name not in peers:
            return f"network.hosts has '{name}', which is not a peer of this team; the names are {', '.join(peers)}"
    places = {f"network.hosts.{name}": address for name, address in network.hosts.items()}
    for place, address in (places | ({"network.address": network.address} if network.address else {})).items():
        try:
            known = ip_address(address)
        except ValueError:
            return f"{place} is '{address}'; give the IP address of that host, like \"10.0.0.11\""
        if known.is_unspecified or known.is_multicast:
            return f"{place} is '{address}', which is not the address of one host; `ip address` shows a host's address"
    if network.address and not network.hosts:
        return "network.address is given and network.hosts is not; all peers run on this machine, remove address"
    if network.kind != "auto" and not network.hosts:
        return "network.kind is given and network.hosts is not; all peers run on this machine, remove kind"
    return ""
