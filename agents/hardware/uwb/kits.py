"""The kits that Sightline knows, and which role each peer's kit has in a team."""

from __future__ import annotations

from collections.abc import Mapping
from typing import TYPE_CHECKING, Final

from agents.hardware.uwb.dwm1001 import Dwm1001
from agents.hardware.uwb.dwm3001 import Dwm3001
from agents.hardware.uwb.kit import Kit, Role
from agents.hardware.uwb.linktrack import LinkTrack
from agents.hardware.uwb.mauwb import MaUwb

if TYPE_CHECKING:  # every command loads this module
    from agents.sensor import SensorTeam

KITS: Final[Mapping[str, type[Kit]]] = {kit.name: kit for kit in (Dwm3001, Dwm1001, LinkTrack, MaUwb)}
"""Name in scenarios → the kind of kit. Each is a sensor, and the command ``uwb`` reads it."""


def role_of(kit: type[Kit], peer: str, team: SensorTeam) -> Role:
    """The role of a peer's kit. All peers of a team compute the same addresses.

    Raises:
        ValueError: the team is too large for the kit, or an address is invalid. The sentence has a remedy.
    """
    anchors = _addresses(kit, team, is_tag=False)
    tags = _addresses(kit, team, is_tag=True)
    for have, most, who in ((anchors, kit.most_anchors, "radios"), (tags, kit.most_tags, "persons")):
        if len(have) > most:
            raise ValueError(f"{len(have)} {who} have a {kit.name}, which serves at most {most}; choose another kit")
    owners: dict[str, str] = {}
    for name, address in (anchors | tags).items():
        if owners.setdefault(address, name) != name:
            raise ValueError(f"{owners[address]} and {name} both have the address {address}; give each its own")
    role = Role(peer, anchors, tags)
    if why := kit.unfit(role):
        raise ValueError(why)
    return role


def _addresses(kit: type[Kit], team: SensorTeam, *, is_tag: bool) -> dict[str, str]:
    addresses = {}
    for index, name in enumerate(team.persons if is_tag else team.radios):
        given = team.addresses.get(name, "")
        try:
            if name in team.carriers:
                addresses[name] = kit.address(given, index, is_tag=is_tag)
        except ValueError as problem:
            wrong = f"{name} cannot have the address '{given}'" if given else f"the line of {name} lacks an address"
            raise ValueError(f"{wrong}; {problem}") from problem
    return addresses
