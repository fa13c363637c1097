"""Lets a live peer carry users' data (:mod:`protocol.carrying`), and keeps its texts across a restart."""

from __future__ import annotations

import sys
from collections.abc import Callable
from contextlib import suppress
from pathlib import Path
from typing import TYPE_CHECKING, Final

from agents.belief.links.data_routes import DataRoutes, describe_arrival, describe_taken
from agents.core.records import AnyRecord
from agents.mission import Mission
from protocol.buses.data_bus import DataBus
from protocol.carrying.carrier import Arrival, MaydayTaken

if TYPE_CHECKING:
    from agents.core.role import Role
    from agents.peer.live_relay import LiveRelay
    from protocol.buses.link_faults import LinkFilter
    from protocol.buses.zenoh_bus import ZenohBus
    from protocol.credentials.identity import Identity

TEXTS: Final = "texts"
"""Folder of a run in which each peer keeps the texts that it has sent and received."""


def carry_data(
    mission: Mission,
    folder: Path,
    role: Role,
    bus: ZenohBus,
    *,
    incarnation: int,
    identity: Identity | None,
    links: LinkFilter | None,
    now: Callable[[], float],
    record: Callable[[float, AnyRecord], None],
    called: Callable[[str], None] = lambda _: None,
    relay: LiveRelay | None = None,
) -> DataBus:
    """Begin to carry data, until the bus is closed.

    Args:
        mission: gives the roster and the channels.
        folder: the folder of the run.
        role: the peer's role, which knows the links.
        bus: the peer's bus.
        incarnation: the incarnation of the peer's process.
        identity: the peer's credentials; None in a team without keys.
        links: simulates faults of links; None: no faults are simulated.
        now: returns the mission time, seconds.
        record: puts a record into the recording. Any thread may call it.
        called: takes the name of a person whose mayday has reached the base station. Any thread may call it.
        relay: carries the packets to their destinations; None: they go over the bus.
    """
    name = bus.name
    file = folder / TEXTS / f"{bus.name}.msgpack"
    kept = b""
    with suppress(FileNotFoundError):
        kept = file.read_bytes()
    routes = next(part for part in getattr(role, "parts", ()) if isinstance(part, DataRoutes))

    def note(passage: Arrival | MaydayTaken) -> None:
        if isinstance(passage, MaydayTaken):
            record(passage.datum.taken_s, describe_taken(passage))
            return
        now_s = now()
        record(now_s, describe_arrival(passage, now_s))
        if passage.caller and name == mission.base_station.name:
            called(passage.caller)

    data = DataBus(
        bus.session,
        mission.team,
        name,
        routes.carrier(incarnation, kept, None if relay is None else relay.reached),
        others=[entry.name for entry in mission.roster if entry.name != name],
        is_end=mission.entry(name).role != "robot",
        now=now,
        identity=identity,
        keep=lambda content: _keep(file, content),
        note=note,
        passes=(lambda _: True) if links is None else links.passes,
        has_restarted=incarnation > 0,
        relay=None if relay is None else relay.carry,
    )
    if relay is not None:
        relay.give_data_to(data.arrive)
    return data


def _keep(file: Path, content: bytes) -> None:
    """Replace a file atomically. If that fails, texts are still delivered."""
    partial = file.with_name(f".{file.name}")
    try:
        file.parent.mkdir(exist_ok=True)
        partial.write_bytes(content)
        partial.rename(file)
    except OSError as problem:
        print(f"{file} cannot be written ({problem.strerror}), so a restart would lose texts", file=sys.stderr)
