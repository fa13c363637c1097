"""Listens to a running team like any operator, and sends its status and its texts to TAK once a second."""

from __future__ import annotations

import asyncio
import os
import re
import secrets
import threading
from collections.abc import Awaitable, Callable
from contextlib import ExitStack
from functools import partial
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Final

from agents.mission import GeographicAnchor, Mission
from agents.peer.mission_clock import MissionClock
from agents.peer.team_identity import identity_of
from launcher.describe.scenario_file.run_folder import RunFolder
from launcher.describe.scenario_file.scenario import ScenarioFault
from launcher.run.live.observer import HEARD_KINDS, TeamView
from launcher.run.live.room_words import floor_of
from launcher.run.live.watching import watch_team
from launcher.terminal import tell
from launcher.watch.console.talk import Talk
from launcher.watch.tak.events import describe_status
from launcher.watch.tak.link import TakLink
from launcher.watch.tak.talk_events import TalkEvents
from launcher.watch.tak.tls_settings import tls_settings
from protocol.buses.inbox import Inbox
from protocol.credentials.holders import LAUNCHER

SENDS_S: Final = 1.0
LOOKS: Final = 5
"""The time between two sets of events, and the number of times that the team's messages are read in that time."""

_ADDRESS: Final = re.compile(r"(tcp|udp|tls)://[A-Za-z0-9.-]+:([0-9]{1,5})\Z")


def feed_tak(folder: RunFolder, address: str, ended: threading.Event) -> None:
    """Send events until the run is over, or ``ended`` is set. A connection that breaks is made again.

    Args:
        folder: the folder of a run whose scenario has an ``[anchor]``.
        address: ``tcp://HOST:PORT``, or the same with ``udp`` or ``tls``.
        ended: the caller sets this event to stop the feed.

    Raises:
        ScenarioFault: address or anchor does not fit, PyTAK is not installed, or TAK does not answer at first.
        KeyFault: the team has keys, but the launcher's keys are missing or void; or a file for TLS cannot be used.
    """
    if (parts := _ADDRESS.match(address)) is None or not 0 < int(parts[2]) < 65536:
        raise ScenarioFault(f"--to {address}: write tcp://HOST:PORT, udp://HOST:PORT or tls://HOST:PORT")
    mission = folder.read_mission()
    if (anchor := mission.anchor) is None:
        raise ScenarioFault(
            f"the map of {folder.path} has no position on the globe; add [anchor] with latitude_deg and "
            "longitude_deg to the scenario, and run it again"
        )
    with ExitStack() as stack:
        settings = {}
        if parts[1] == "tls":
            settings = tls_settings(os.environ, Path(stack.enter_context(TemporaryDirectory(prefix="sightline-"))))
        team = _HeardTeam(folder, mission, anchor)
        stack.callback(team.close)
        connect = partial(TakLink.open, address, settings)
        asyncio.run(_send_all(address, connect, team, lambda: ended.is_set() or folder.recording.is_file()))


class _HeardTeam:
    """A running team as events for TAK."""

    def __init__(self, folder: RunFolder, mission: Mission, anchor: GeographicAnchor) -> None:
        self._mission = mission
        self._anchor = anchor
        self._building = floor_of(folder).building
        self._clock = MissionClock(folder.path, mission.epoch_unix_s, mission.real_time_factor)
        self._view = TeamView(mission, building=self._building)
        self._inbox = Inbox[None]()
        identity = identity_of(mission, LAUNCHER, self._clock.unix_s)
        self._bus = watch_team(mission, f"tak_{secrets.token_hex(4)}", self._inbox.put, HEARD_KINDS, identity)
        self._talk = Talk(mission, mission.base_station, self._clock.now_s, identity)
        self.begin_anew()

    def begin_anew(self) -> None:
        """Forget what TAK has been told."""
        self._talk_events = TalkEvents(self._mission, self._anchor, self._building)

    async def listen(self) -> None:
        """Read the team's messages for ever, even while TAK does not answer.

        Otherwise an old message could be mistaken for a new one.
        """
        while True:
            for event in self._inbox.wait(0.0):
                if event is not None:
                    self._view.handle(event, self._clock.now_s())
            await asyncio.sleep(SENDS_S / LOOKS)

    def events(self) -> list[bytes]:
        """Return the events that TAK has to get now."""
        now_s = self._clock.now_s()
        unix_s = self._clock.wall_s()
        lines = self._talk.lines
        told = self._talk_events
        status = self._view.status(now_s)
        marks = describe_status(status, self._mission, self._anchor, unix_s, told.calling(lines), self._building)
        return [*marks, *told.due(lines, lambda person: self._view.place(person, now_s), unix_s)]

    def close(self) -> None:
        self._bus.close()
        self._talk.close()


async def _send_all(
    address: str, connect: Callable[[], Awaitable[TakLink]], team: _HeardTeam, is_over: Callable[[], bool]
) -> None:
    listening = asyncio.create_task(team.listen())
    try:
        link: TakLink | None = await connect()
    except ConnectionError as problem:
        raise ScenarioFault(f"--to {address}: {problem}") from problem
    tell(f"Sending the mission to {address}. Ctrl-C ends it.")

    try:
        while not is_over():
            if (await asyncio.wait([listening], timeout=SENDS_S))[0]:
                listening.result()  # raises the exception that has ended the task
            try:
                if link is None:
                    link = await connect()
                    team.begin_anew()
                    tell(f"{address} answers again.")
                await link.send(team.events())
            except OSError as problem:
                if link is not None:
                    tell(f"{address} does not answer ({str(problem) or 'in time'}); trying again every second.")
                    link.close()
                link = None
    finally:
        if link is not None:
            link.close()
