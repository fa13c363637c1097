"""How fast mission time passes in a live run, as a share of real time. Robot simulators call it the real-time factor.

Each robot of a real team brings a computer. A simulated team shares one, and a peer that lacks processor time loses
leases and messages as no real robot would. So a team that is simulated whole runs more slowly on a small host.
"""

from __future__ import annotations

import math
import os
from typing import Final

from agents.mission import Mission
from launcher.describe.scenario_file.scenario import ScenarioFault
from launcher.run.hosts.kit.processor import quota

CORES_PER_PEER: Final = 0.5
"""What a peer of a steering team needs of a core of 2 GHz while a person walks, if all cores are at work."""

CORES_IN_BUILDING: Final = 1.0
"""The same in a building, where the feasible set and the plans span several storeys."""

LEAST: Final = 0.25
"""A voice, which keeps real time, still fits into its channel at this factor."""

STEPS: Final = 20
"""A chosen factor is a multiple of one in so many."""


def usable_cores() -> float:
    """The number of cores that this process may use."""
    return min(len(os.sched_getaffinity(0)), quota())


def choose_factor(mission: Mission, cores: float, asked: float | None = None, *, has_storeys: bool = False) -> float:
    """The real-time factor of a run.

    Args:
        mission: as its peers will read it.
        cores: of the host.
        asked: the user's factor; None: the greatest that the host keeps up with, and at most 1.
        has_storeys: whether the mission's map is a building.

    Raises:
        ScenarioFault: the user's factor is below 1, and something in the mission keeps real time.
    """
    real = _what_keeps_real_time(mission)
    if asked is not None:
        if real and asked < 1.0:
            raise ScenarioFault(f"this mission has {real}, so it runs in real time: leave out --real-time-factor")
        return asked
    if real or mission.motion != "steering":
        return 1.0
    share = cores / ((CORES_IN_BUILDING if has_storeys else CORES_PER_PEER) * len(mission.processes))
    return min(max(math.floor(STEPS * share + 1e-9) / STEPS, LEAST), 1.0)


def _what_keeps_real_time(mission: Mission) -> str:
    persons = mission.person_traits.values()
    has = {
        "several hosts": mission.meeting,
        "keys": mission.keys,
        "drivers": mission.drivers,
        "sensors": mission.sensors,
        "a real person": any(person.device or not person.simulated for person in persons),
    }
    return next((what for what, value in has.items() if value), "")
