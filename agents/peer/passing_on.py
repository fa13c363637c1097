"""Joins a peer to a team whose radio does not reach everybody, and where all pass on what they hear."""

from __future__ import annotations

from collections.abc import Callable, Collection

from agents.mission import Mission
from agents.records import Hearing
from protocol.buses.bus import Deliver
from protocol.relaying.flood import Flood, Seals
from protocol.relaying.parcels import HopFrame, decode_frame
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
    decode: Callable[[bytes], HopFrame] = decode_frame,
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
        decode: reads a frame; in simulation a cached version that all peers share.
    """
    if not mission.is_relayed:
        return None
    passes_on = mission.entry(name).role != "tracked_agent"
    is_pair = len(mission.processes) == 2
    flood = Flood(mission.team, name, incarnation, now(), passes_on=passes_on, is_pair=is_pair, seals=seals)
    return RelayingBus(
        below, flood, team=mission.team, name=name, kinds=kinds, deliver=deliver, now=now,
        note=lambda last_hops: record(now(), Hearing(last_hops=last_hops)), decode=decode,
    )  # fmt: skip
