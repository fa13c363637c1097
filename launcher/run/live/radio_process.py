"""A process that models the radio of a live run. It writes a table with the share of frames that each link loses.

Each peer drops frames as that table says (:mod:`protocol.buses.link_faults`). Programs that watch the team dial the
peers themselves, and hear everybody. The module needs Linux.
"""

from __future__ import annotations

import os
import signal
import time
import traceback
from functools import partial
from pathlib import Path
from typing import Final, NoReturn

import numpy as np

from agents.mission import Mission
from agents.peer.composition import Casting
from agents.peer.mission_clock import MissionClock
from agents.peer.runtime import call_oneself, tie_to
from agents.simulated.bodies.body_places import BODIES, BodyPlaces
from agents.simulated.ground_truth import GroundTruth
from launcher.describe.scenario_file.run_folder import RunFolder
from launcher.run.live.fork_server import ForkServer
from launcher.run.live.processes import leave_launcher
from protocol.buses.link_faults import CUT, RADIO_LINKS, LinkTable

NAME: Final = "sightline-radio"
"""Name of the process in ``ps``; the kernel keeps 15 characters."""

RADIO_LOG: Final = "logs/radio.log"
"""Path of the process's log, relative to the folder of a run."""

LOOK_S: Final = 0.05
"""Time between two readings of the bodies' positions."""


class RadioProcess:
    """The launcher's handle of the process. Create it before the peers start.

    Args:
        truth: has the true floor and the true radio.
        mission: the mission as it was written for the peers.
        folder: the folder of the run, with the mission and the positions of the bodies.
        forks: forks the process, which then uses its own ground truth. If this is None, the launcher itself forks.
    """

    def __init__(self, truth: GroundTruth, mission: Mission, folder: Path, forks: ForkServer | None = None) -> None:
        names = [entry.name for entry in mission.roster]
        table = LinkTable(folder / RADIO_LINKS, names, create=True)
        table.lose([[CUT] * len(names)] * len(names))
        table.close()
        (folder / RADIO_LOG).parent.mkdir(exist_ok=True)

        launcher = os.getpid()
        self._pid = os.fork() if forks is None else forks.fork(partial(_be_radio_of, launcher, folder))
        if self._pid == 0:
            _be_radio(launcher, folder, truth)

    def stop(self) -> bool:
        """End the process. Return False if it had already died, in which case the links have been frozen since."""
        ran = os.waitpid(self._pid, os.WNOHANG) == (0, 0)
        if ran:
            os.kill(self._pid, signal.SIGKILL)  # the process is not reaped yet, so its id is still valid
            os.waitpid(self._pid, 0)
        return ran


def _be_radio_of(launcher: int, folder: Path, casting: Casting | None) -> NoReturn:
    assert casting is not None, "only a router's host has none"
    _be_radio(launcher, folder, casting.truth)


def _be_radio(launcher: int, folder: Path, truth: GroundTruth) -> NoReturn:
    try:
        tie_to(launcher)
        leave_launcher(folder / RADIO_LOG)
        call_oneself(NAME)

        mission = RunFolder(folder).read_mission()
        table = LinkTable(folder / RADIO_LINKS, [entry.name for entry in mission.roster], writes=True)
        _follow(mission, truth, folder, table)
    except Exception:
        traceback.print_exc()
    finally:
        os._exit(1)  # whatever happens, this is not the launcher any more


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
