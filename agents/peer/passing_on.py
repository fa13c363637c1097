"""Joins a peer to a team whose radio does not reach everybody, and where peers pass on what others need."""

from __future__ import annotations

from collections.abc import Callable, Collection

from agents.mission import Mission
from agents.records import Hearing
from agents.role import Role
from agents.team.close_peers import ClosePeers
from protocol.buses.bus import Deliver
from protocol.relaying.frames import Checksums
from protocol.relaying.members import Members
from protocol.relaying.parcels import Opened
from protocol.relaying.relay import Relay, Seals
from protocol.relaying.relaying_bus import HEARD_KINDS, Neighbours, RelayingBus


def heard_kinds(mission: Mission, kinds: Collection[str]) -> Collection[str]:
    """What a peer's link to the network has to deliver, if its role listens to these kinds."""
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
    """The bus of a peer's role over the one that reaches its neighbours; None if that one reaches everybody.

    Args:
        mission: says what the radio is like.
        name: of the peer.
        incarnation: of its process.
        below: delivers :func:`heard_kinds`.
        kinds: to which the role listens.
        deliver: takes what arrives for the role.
        now: the peer's own clock, seconds.
        record: puts a record of the peer into the recording.
        seals: of a team with keys.
        decode: unpacks a message; in simulation a cached version that all peers share.
        role: the peer's mind, which knows who needs all its states; None: everybody does.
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
