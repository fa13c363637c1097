"""Joins a peer to a team whose radio does not reach everybody, so that peers forward each other's messages."""

from __future__ import annotations

from collections.abc import Callable, Collection

from agents.belief.team.close_peers import ClosePeers
from agents.core.records import Hearing
from agents.core.role import Role
from agents.mission import Mission
from protocol.buses.bus import Deliver
from protocol.relaying.frames import Checksums
from protocol.relaying.members import Members
from protocol.relaying.parcels import Opened
from protocol.relaying.relay import Relay, Seals
from protocol.relaying.relaying_bus import HEARD_KINDS, Neighbours, RelayingBus


def heard_kinds(mission: Mission, kinds: Collection[str]) -> Collection[str]:
    """Return the kinds of messages that a peer's network link has to deliver, if its role receives ``kinds``."""
    return HEARD_KINDS if mission.is_relayed else kinds


def pass_on(
    mission: Mission,
    name: str,
    incarnation: int,
    below: Neighbours,
    *,
    kinds: Collection[str],
    deliver: Deliver,
    now: Callable[[], float],
    record: Callable[[float, Hearing], None],
    seals: Seals | None = None,
    decode: Callable[[bytes], Opened | None] | None = None,
    role: Role | None = None,
) -> RelayingBus | None:
    """Return a relaying bus for a peer's role, on top of ``below``; None if ``below`` reaches all peers by itself.

    Args:
        mission: describes the radio.
        name: the peer's name.
        incarnation: the incarnation of the peer's process.
        below: the bus that reaches the neighbours. It delivers :func:`heard_kinds`.
        kinds: the kinds of messages that the role receives.
        deliver: takes the events for the role.
        now: the peer's own clock, seconds.
        record: puts a record of the peer into the recording.
        seals: authenticate messages and frames; None in a team without keys.
        decode: unpacks a message; in simulation a cached version that all peers share.
        role: the peer's role. It knows which peers need every ``state`` message of this peer. None: all peers do.
    """
    if not mission.is_relayed:
        return None

    team = mission.team
    names = [entry.name for entry in mission.processes]
    members = Members(team, names, name, mission.base_station.name, mission.person_traits, mission.router_traits)
    link_keys = Checksums(team, name, incarnation) if seals is None else seals.frame_keys(team)
    close = next((part for part in getattr(role, "parts", ()) if isinstance(part, ClosePeers)), None)
    network = mission.network_kind if mission.meeting else "ad-hoc"

    relay = Relay(
        members,
        incarnation,
        link_keys,
        now(),
        close=None if close is None else lambda: close.names,
        seals=seals,
        relays=network != "routed",
        unpack=decode,
    )
    return RelayingBus(
        below,
        relay,
        kinds=kinds,
        deliver=deliver,
        now=now,
        network=network,
        note=lambda last_hops: record(now(), Hearing(last_hops=last_hops)),
    )
