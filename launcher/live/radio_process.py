"""A process between the peers of a run: it lets pass what their radios would carry. Linux.

Links of real processes carry everything or nothing. With ``path-loss`` a link is up while at least half of its packets
would arrive. Programs that watch the team dial the peers themselves, and hear everybody.
"""

from __future__ import annotations

import asyncio
import math
import os
import resource
import signal
import socket
from itertools import combinations
from pathlib import Path
from typing import Final

from msgspec import structs

from agents.mission import Mission
from agents.peer.mission_clock import MissionClock
from agents.runtime import call_oneself, tie_to
from agents.simulated.body_places import BODIES, BodyPlaces
from agents.simulated.ground_truth import GroundTruth
from launcher.hosts.places import address_of, endpoint
from launcher.live.forwarded_links import ForwardedLink
from launcher.live.processes import leave_launcher
from planning.radio.coverage import LIVE_SHARE

NAME: Final = "sightline-radio"
"""Name of the process in ``ps``; the kernel keeps 15 characters."""

RADIO_LOG: Final = "logs/radio.log"
"""In the folder of a run."""

LOOK_S: Final = 0.05
"""Time between two looks at where the bodies are."""

SPARE_FILES: Final = 256
"""What a launcher keeps open besides a port and two connections for each pair of peers."""


class RadioProcess:
    """The launcher's end. Create it while the launcher may fork, before the mission is written and the peers start.

    Args:
        mission: with endpoints on this machine.

    Raises:
        OSError: there are not enough free ports.
    """

    def __init__(self, mission: Mission) -> None:
        self._pid: int | None = None
        self._doors: dict[tuple[str, str], socket.socket] = {}
        """Who dials, and whom → where it dials. As :mod:`protocol.buses.zenoh_settings` has it, one of two does."""
        pairs, (soft, hard) = math.comb(len(mission.processes), 2), resource.getrlimit(resource.RLIMIT_NOFILE)
        resource.setrlimit(resource.RLIMIT_NOFILE, (min(max(soft, 3 * pairs + SPARE_FILES), hard), hard))
        listens = sorted((entry.endpoint, entry.name) for entry in mission.processes)
        dials: dict[str, list[str]] = {name: [] for _, name in listens}
        for (_, one), (_, other) in combinations(listens, 2):
            door = self._doors[one, other] = socket.create_server(("127.0.0.1", 0))
            dials[one].append(endpoint("127.0.0.1", door.getsockname()[1]))
        self.mission = structs.replace(mission, dials={name: tuple(ports) for name, ports in dials.items()})
        """The same mission, whose peers dial this process."""

    def start(self, truth: GroundTruth, mission: Mission, folder: Path) -> None:
        """Fork the process.

        Args:
            truth: has the true floor and the true radio.
            mission: as written for the peers.
            folder: of the run, with the places of the bodies.
        """
        log = folder / RADIO_LOG
        log.parent.mkdir(exist_ok=True)
        launcher = os.getpid()
        pid = os.fork()
        if pid == 0:
            try:
                tie_to(launcher)
                leave_launcher(log)
                call_oneself(NAME)
                asyncio.run(_carry(mission, truth, folder, self._doors))
            finally:
                os._exit(1)  # whatever happens, this is not the launcher any more
        self._pid = pid
        for door in self._doors.values():
            door.close()  # no peer is to inherit it

    def stop(self) -> bool:
        """End the process. Return False if it had ended by itself, and no peer heard another since then."""
        if self._pid is None:
            return True
        ran = os.waitpid(self._pid, os.WNOHANG) == (0, 0)
        if ran:
            os.kill(self._pid, signal.SIGKILL)  # not yet waited for, so the id is still its own
            os.waitpid(self._pid, 0)
        self._pid = None
        return ran


async def _carry(
    mission: Mission, truth: GroundTruth, folder: Path, doors: dict[tuple[str, str], socket.socket]
) -> None:
    """Forward connections as the bodies move, for ever."""
    bodies = BodyPlaces(folder / BODIES, mission.bodies)
    nodes = mission.bodies[len(mission.roster) :]
    coverage = truth.coverage(mission)
    clock = MissionClock(folder, mission.epoch_unix_s)
    links = [ForwardedLink(door, *address_of(mission.entry(other).endpoint)) for (_, other), door in doors.items()]
    for link in links:
        await link.open()
    while True:
        places = {entry.name: bodies.get(entry.name) or entry.start for entry in mission.processes}
        coverage = coverage.among([place for node in nodes if (place := bodies.get(node)) is not None])
        coverage = truth.changing.cover(coverage, clock.now_s())
        starts, ends = ([places[pair[side]] for pair in doors] for side in (0, 1))
        for link, share in zip(links, coverage.shares(starts, ends), strict=True):
            link.set_up(bool(share >= LIVE_SHARE))
        await asyncio.sleep(LOOK_S)
