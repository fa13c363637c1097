"""Hears a running team as any operator does, and sends its status to one TAK address once a second, by PyTAK."""

from __future__ import annotations

import asyncio
import os
import re
import secrets
import threading
import warnings
from collections.abc import Awaitable, Callable
from configparser import ConfigParser
from contextlib import suppress
from typing import Any, Final

from agents.mission_clock import MissionClock
from agents.plug_ins import EXTRAS
from agents.team_identity import identity_of
from launcher.live.observer import HEARD_KINDS, TeamView
from launcher.scenario_file.run_folder import RunFolder
from launcher.scenario_file.scenario import ScenarioFault
from launcher.tak.events import describe_status
from launcher.terminal import tell
from protocol.buses.inbox import Inbox
from protocol.buses.zenoh_bus import ZenohBus
from protocol.credentials.holders import LAUNCHER

SENDS_S: Final = 1.0
LOOKS: Final = 5
"""Time between two sets of events, and how often the team's messages are read meanwhile."""

ANSWERS_S: Final = 5.0
"""Longest wait for TAK to connect, or to take the events."""

_ADDRESS: Final = re.compile(r"(tcp|udp|tls)://[A-Za-z0-9.-]+:([0-9]{1,5})\Z")


def feed_tak(folder: RunFolder, address: str, ended: threading.Event) -> None:
    """Send events until the run is over, or it is enough. A connection that breaks is made again.

    Args:
        folder: of a run whose scenario has an ``[anchor]``.
        address: ``tcp://HOST:PORT``, or the same with ``udp`` or ``tls``.
        ended: set when it is enough.

    Raises:
        ScenarioFault: address or anchor does not fit, PyTAK is not installed, or TAK does not answer at first.
        KeyFault: the team has keys, and those of the launcher are missing or void.
    """
    if (parts := _ADDRESS.match(address)) is None or not 0 < int(parts[2]) < 65536:
        raise ScenarioFault(f"--to {address}: write tcp://HOST:PORT, udp://HOST:PORT or tls://HOST:PORT")
    mission = folder.read_mission()
    if (anchor := mission.anchor) is None:
        raise ScenarioFault(
            f"the map of {folder.path} has no place on the globe; add [anchor] with latitude_deg and longitude_deg to "
            "the scenario, and run it again"
        )
    clock, view, inbox = MissionClock(folder.path, mission.epoch_unix_s), TeamView(mission), Inbox[None]()
    identity = identity_of(mission, LAUNCHER, clock.unix_s)
    bus = ZenohBus.open(
        mission.team, f"tak_{secrets.token_hex(4)}", None, mission.endpoints, inbox.put, operator=True,
        kinds=HEARD_KINDS, identity=identity,
    )  # fmt: skip

    async def events() -> list[bytes]:
        for _ in range(LOOKS):
            await asyncio.sleep(SENDS_S / LOOKS)
            for event in inbox.wait(0.0):
                if event is not None:
                    view.handle(event, clock.now_s())
        return describe_status(view.status(clock.now_s()), mission, anchor, clock.unix_s())

    try:
        asyncio.run(_send_all(address, events, lambda: ended.is_set() or folder.recording.is_file()))
    finally:
        bus.close()


async def _send_all(address: str, events: Callable[[], Awaitable[list[bytes]]], is_over: Callable[[], bool]) -> None:
    try:
        link: _TakLink | None = await _TakLink.open(address)
    except (OSError, SyntaxError, ValueError) as problem:  # PyTAK raises the latter two for settings of TLS
        why = str(problem) or "no answer"
        raise ScenarioFault(
            f"--to {address}: cannot connect ({why}); check the address, and that TAK listens"
        ) from problem
    tell(f"Sending the mission to {address}. Ctrl-C ends it.")
    try:
        while not is_over():
            latest = await events()
            try:
                if link is None:
                    link = await _TakLink.open(address)
                    tell(f"{address} answers again.")
                await asyncio.wait_for(link.send(latest), ANSWERS_S)
            except OSError as problem:
                if link is not None:
                    tell(f"{address} does not answer ({str(problem) or 'in time'}); trying again every second.")
                    link.close()
                link = None
    finally:
        if link is not None:
            link.close()


class _TakLink:
    """A connection to TAK. What TAK says on it is read and dropped, or a server would close it."""

    def __init__(self, worker: Any, reader: asyncio.StreamReader | None) -> None:
        self._worker = worker
        self._reading = None if reader is None else asyncio.create_task(_drop_all(reader))

    @classmethod
    async def open(cls, address: str) -> _TakLink:
        try:
            with warnings.catch_warnings(action="ignore"):  # of parts that are not used here
                import pytak
        except ModuleNotFoundError as problem:
            raise ScenarioFault(f"this needs the module pytak; {EXTRAS['pytak']}") from problem
        settings = {name: value for name, value in os.environ.items() if name.startswith("PYTAK_TLS_")}
        settings["COT_URL"] = address.replace("udp://", "udp+wo://")  # write only, so that it takes no port
        configuration = ConfigParser(settings, interpolation=None)["DEFAULT"]
        reader, writer = await asyncio.wait_for(pytak.protocol_factory(configuration), ANSWERS_S)
        return cls(pytak.TXWorker(asyncio.Queue(), configuration, writer), reader)

    async def send(self, events: list[bytes]) -> None:
        if self._reading is not None and self._reading.done():
            raise ConnectionResetError("it has closed the connection")
        for event in events:
            await self._worker.send_data(event)

    def close(self) -> None:
        if self._reading is not None:
            self._reading.cancel()
        self._worker.writer.close()


async def _drop_all(reader: asyncio.StreamReader) -> None:
    with suppress(OSError):
        while await reader.read(1 << 16):
            pass
