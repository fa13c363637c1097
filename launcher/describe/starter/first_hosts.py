"""The addresses of the real hosts in a first scenario. They share one /24 network, as ``examples/mesh.sh`` needs."""

from __future__ import annotations

from collections.abc import Iterable
from ipaddress import IPv4Address
from typing import Final

BASE_ADDRESS: Final = "10.0.0.10"

PERSON_ADDRESS: Final = "10.0.0.20"

_BEFORE_ROUTERS: Final = IPv4Address("10.0.0.30")


def assign_addresses(routers: Iterable[str]) -> dict[str, str]:
    """The address of each router and of the person's computer, by the names of their peers."""
    addresses = {name: str(_BEFORE_ROUTERS + number) for number, name in enumerate(routers, 1)}
    return addresses | {"agent": PERSON_ADDRESS}
