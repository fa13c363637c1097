"""Chooses the real-time factor of a live run: the speed of mission time as a share of real time.

Each robot of a real team brings a computer, but a simulated team shares one computer. A peer that lacks processor time
loses leases and messages, which would not happen to a real robot. So a fully simulated team runs more slowly on a small
host. If the team's robots are in a ROS 2 simulator, that simulator sets the pace instead.
"""

from __future__ import annotations

import math
from typing import Any, Final

from agents.core.plug_ins import DriverChoice
from agents.mission import Mission
from launcher.describe.scenario_file.scenario import ScenarioFault
from launcher.run.hosts.kit.processor import FULL, PEER_CORES

IN_BUILDING: Final = 2.0
"""Factor by which a peer needs more processor time in a building, where the feasible set and the plans span several
storeys."""

LEAST: Final = 0.25
"""Least factor that is chosen. A voice is not slowed down, and at this factor it still fits into its channel."""

STEPS: Final = 20
"""A chosen real-time factor is a multiple of 1 / STEPS."""


def choose_factor(mission: Mission, cores: float, asked: float | None = None, *, has_storeys: bool = False) -> float:
    """The real-time factor of a run.

    Args:
        mission: the mission as its peers will read it.
        cores: the host's cores times their speed (:func:`~launcher.run.hosts.kit.processor.measure_speed`).
        asked: the user's factor. If this is None, the greatest factor up to 1 that the host can sustain is chosen.
        has_storeys: whether the mission's map is a building.

    Raises:
        ScenarioFault: the user's factor is below 1, but a part of the mission runs in real time or a simulator's time.
    """
    if simulator_domain(mission) is not None:
        if asked is not None and asked < 1.0:
            raise ScenarioFault("this team follows /clock: set the pace in the simulator, not by --real-time-factor")
        return 1.0

    real = _what_keeps_real_time(mission)
    if asked is not None:
        if real and asked < 1.0:
            raise ScenarioFault(f"this mission has {real}, so it runs in real time: leave out --real-time-factor")
        return asked
    if real or mission.motion != "steering":
        return 1.0

    needs = PEER_CORES * (len(mission.processes) + 1) * (IN_BUILDING if has_storeys else 1.0)  # the leader counts twice
    share = FULL * cores / needs
    return min(max(math.floor(STEPS * share + 1e-9) / STEPS, LEAST), 1.0)


def simulator_domain(mission: Mission) -> dict[str, Any] | None:
    """The options by which the drivers connect to the simulator whose ``/clock`` the team follows; otherwise None."""
    if not mission.drivers or _what_keeps_real_time(mission):
        return None
    return _domain(next(iter(mission.drivers.values())))


def unfollowed_simulator(mission: Mission) -> str:
    """A warning if a driver has ``use_sim_time`` and the team cannot follow ``/clock``; else empty."""
    if any(map(_is_in_simulator, mission.drivers.values())) and (real := _what_keeps_real_time(mission)):
        return f"this mission has {real}, so the team does not follow /clock; run the simulator in real time"
    return ""


def _is_in_simulator(choice: DriverChoice) -> bool:
    from agents.hardware.loading import load  # imports numba, which would delay a refusal

    return choice.options.get("use_sim_time") is True and hasattr(load(choice, ()), "follow_simulator")


def _domain(choice: DriverChoice) -> dict[str, Any]:
    defaults = {"domain": None, "interface": "", "zenoh_router": ""}
    return {key: choice.options.get(key, default) for key, default in defaults.items()}


def _what_keeps_real_time(mission: Mission) -> str:
    domains = [_domain(choice) for choice in mission.drivers.values() if _is_in_simulator(choice)]
    # An agent that is a robot is left out here, because its driver decides which time it keeps.
    persons = [one for one in mission.person_traits.values() if one.simulated or not one.is_robot]
    has = {
        "several hosts": mission.meeting,
        "keys": mission.keys,
        "drivers without use_sim_time" if domains else "drivers": len(domains) < len(mission.drivers),
        "drivers in several ROS domains": any(domain != domains[0] for domain in domains),
        "sensors": mission.sensors,
        "a real person": any(person.device or not person.simulated for person in persons),
    }
    return next((what for what, value in has.items() if value), "")
