"""A process beside the peers of a run: it writes down what share of their frames the modelled radio loses. Linux.

Each peer drops frames as that table says (:mod:`protocol.buses.link_faults`). Programs that watch the team dial the
peers themselves, and hear everybody.
"""

from __future__ import annotations

import os
import signal
import time
from pathlib import Path
from typing import Final

import numpy as np

from agents.mission import Mission
from agents.peer.mission_clock import MissionClock
from agents.runtime import call_oneself, tie_to
from agents.simulated.body_places import BODIES, BodyPlaces
from agents.simulated.ground_truth import GroundTruth
from launcher.run.live.processes import leave_launcher
from protocol.buses.link_faults import CUT, RADIO_LINKS, LinkTable

NAME: Final = "sightline-radio"
"""Name of the process in ``ps``; the kernel keeps 15 characters."""

RADIO_LOG: Final = "logs/radio.log"
"""In the folder of a run."""

LOOK_S: Final = 0.05
"""Time between two looks at where the bodies are."""


class RadioProcess:
    """The launcher's end. Create it while the launcher may fork, before the peers start.

    Args:
        truth: has the true floor and the true radio.
        mission: as written for the peers.
        folder: of the run, with the places of the bodies.
    """

    def __init__(self, truth: GroundTruth, mission: Mission, folder: Path) -> None:
        names = [entry.name for entry in mission.roster]
        table = LinkTable(folder / RADIO_LINKS, names, create=True)
        table.lose([[CUT] * len(names)] * len(names))
        log = folder / RADIO_LOG
        log.parent.mkdir(exist_ok=True)
        launcher = os.getpid()
        self._pid = os.fork()
        if self._pid == 0:
            try:
                tie_to(launcher)
                leave_launcher(log)
                call_oneself(NAME)
                _follow(mission, truth, folder, table)
            finally:
                os._exit(1)  # whatever happens, this is not the launcher any more
        table.close()

    def stop(self) -> bool:
        """End the process. Return False if it had ended by itself, so that the links have not changed since then."""
        ran = os.waitpid(self._pid, os.WNOHANG) == (0, 0)
        if ran:
            os.kill(self._pid, signal.SIGKILL)  # not yet waited for, so the id is still its own
            os.waitpid(self._pid, 0)
        return ran


def _follow(mission: Mission, truth: GroundTruth, folder: Path, table: LinkTable) -> None:
    """Write the table as the bodies move, for ever."""
    bodies = BodyPlaces(folder / BODIES, mission.bodies)
    nodes = mission.bodies[len(mission.roster) :]
    coverage = truth.coverage(mission)
    facing = truth.facing(mission)
    clock = MissionClock(folder, mission.epoch_unix_s, mission.real_time_factor)
    pairs = np.triu_indices(len(mission.roster), 1)
    lost = np.zeros((len(mission.roster),) * 2, dtype=np.int64)
    while True:
        by_name = {entry.name: bodies.locate(entry.name, mission.carriers) or entry.start for entry in mission.roster}
        places = np.array([*by_name.values()])
        coverage = coverage.among([place for node in nodes if (place := bodies.get(node)) is not None])
        coverage = truth.changing.cover(coverage, clock.now_s()).facing(facing.note(by_name))
        lost[pairs] = lost[pairs[::-1]] = np.rint(CUT * (1.0 - coverage.shares(places[pairs[0]], places[pairs[1]])))
        table.lose(lost.tolist())
        time.sleep(LOOK_S)
