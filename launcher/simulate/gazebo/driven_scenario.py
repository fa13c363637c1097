"""Rewrites the TOML tables of a scenario, so that it drives the robots in Gazebo."""

from __future__ import annotations

import os
from copy import deepcopy
from pathlib import Path
from typing import Any, Final, TypeAlias

import maps
from agents.hardware.profiles import PROFILES
from agents.ros2.agent.options import OWN_TOPICS, ROS_2_POSE
from launcher.describe.scenario_file.robot_tables import drivers_of
from launcher.describe.scenario_file.scenario import Scenario

Table: TypeAlias = dict[str, Any]

OPTIONS: Final = {
    "use_sim_time": True,
    "odometry": "odom",  # the true pose, in the map's frame
    "tf": "",
    "no_echo": "free",  # a ray never fails in Gazebo
    "latency_s": 0.06,  # a driver that expects a real robot's latency steers too early (docs/reference/gazebo.md)
    "battery": "",
    "hazards": "",
}
"""The options that all drivers share."""

_HARDWARE: Final = ("driver", "options", "sensors", "device")
_BUILT_IN_BODY: Final = ("body", "slip", "pose_noise_m", "pose_jump_m")


def with_drivers(given: Table, scenario: Scenario, domain: int) -> tuple[Table, list[str]]:
    """Return the tables of a valid scenario with drivers for Gazebo in a ROS domain, and the removed keys."""
    raw = deepcopy(given) | {"name": scenario.name}
    robots = raw["robots"]
    drivers = drivers_of(scenario.robots, scenario.own)

    removed = _remove(raw, "", "network") + _remove(raw.get("world", {}), "world.", "simulator", "options")
    for place, table in {"base": raw["base"], **_persons(raw)}.items():
        removed += _remove(table, f"{place}.", *_HARDWARE)
        if "pose_driver" in table:
            removed += _read_from_gazebo(table, place, domain)

    removed += _remove(robots, "robots.", *_HARDWARE, *_BUILT_IN_BODY)
    robots |= {"scanner": robots.get("scanner", True), "driver": "ros2", "options": OPTIONS | {"domain": domain}}

    for name, one in scenario.by_robot.items():
        own = robots.setdefault(name, {})
        if one.robots.profile is not None and one.robots.command_timeout_s is None:
            timeout_s = PROFILES[one.robots.profile].configured_timeout_s
            (own if scenario.is_mixed else robots)["command_timeout_s"] = timeout_s
        removed += _remove(own, f"robots.{name}.", *_HARDWARE, *_BUILT_IN_BODY)
        own["options"] = {"namespace": name, "scan": "scan" if own.get("scanner", robots["scanner"]) else ""}
        if name in drivers and (heading_deg := drivers[name][1].get("start_heading_deg")):
            own["options"]["start_heading_deg"] = heading_deg
    return raw, removed


def _read_from_gazebo(agent: Table, place: str, domain: int) -> list[str]:
    """Change the table of an agent that is a real robot, so that its pose comes from Gazebo.

    Return the removed keys.
    """
    # Gazebo gives the true pose, so the agent needs no scans.
    own = {"namespace": place.rpartition(".")[2], "use_sim_time": True, "scan": "", "domain": domain}
    if agent["pose_driver"] in ROS_2_POSE:
        options = agent.get("pose_options", {})
        others = [key for key in options if key not in OWN_TOPICS and options[key] != own.get(key)]
        removed = _remove(options, f"{place}.pose_options.", *others)
    else:
        removed = _remove(agent, f"{place}.", "pose_driver", "pose_options")
    agent |= {"pose_driver": "ros2", "pose_options": agent.get("pose_options", {}) | own}
    return removed


def moved(given: Table, origin: Path, folder: Path) -> Table:
    """Adapt the paths in a scenario's tables, for a scenario that moves from ``origin`` to ``folder``."""
    raw = deepcopy(given)
    paths = [(raw, "map"), (raw.get("world", {}), "map"), (raw.get("radio", {}), "learned")]
    paths += [(person, "track") for person in _persons(raw).values()]
    paths += [(zone, "mask") for zone in raw.get("zones", ())]
    for table, key in paths:
        if table.get(key) and not (key == "map" and table[key] in maps.names()):
            table[key] = str(Path(os.path.relpath(origin.resolve(), folder.resolve()), table[key]))
    return raw


def _persons(raw: Table) -> dict[str, Table]:
    return {f"agents.{name}": table for name, table in raw.get("agents", {}).items()} or {"agent": raw["agent"]}


def _remove(table: Table, place: str, *keys: str) -> list[str]:
    return [place + key for key in keys if table.pop(key, None) is not None]
