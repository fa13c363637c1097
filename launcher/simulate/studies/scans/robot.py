"""The robot whose guard is asked. It is built from the keys of ``[robots]``, as in a mission."""

from __future__ import annotations

import re
import tomllib
from collections.abc import Sequence
from pathlib import Path
from typing import Any, Final, NamedTuple

from agents.core.briefing import Briefing, RobotTraits
from agents.hardware.profiles import AMCL_ERROR_M, ROS_LATENCY_S, ROS_USUAL_LATENCY_S, SHORT_TIMEOUT_S, ProfileName
from agents.mission import brief
from agents.robot.perception.body import SteeredBody
from agents.ros2.options import Ros2Options
from launcher.describe.scenario_file.drivers import checked_drivers
from launcher.describe.scenario_file.preparation import make_mission
from launcher.describe.scenario_file.scenario import ScenarioFault, parse_scenario
from launcher.describe.scenario_file.toml_writing import toml_text

NAME: Final = "robot1"

SMALL_AND_FAST: Final = {
    "radius_m": 0.17,
    "speed_m_s": 1.5,
    "deceleration_m_s2": 3.0,
    "turning_rad_s": 2.0,
    "pose_error_m": AMCL_ERROR_M,
    "latency_s": ROS_LATENCY_S,
    "usual_latency_s": ROS_USUAL_LATENCY_S,
    "command_timeout_s": SHORT_TIMEOUT_S,
    "options.scan": "scan",
}
"""The keys of the robot that is studied if no profile is given. It has a Jackal's brakes and turning rate."""

# No driver is started. The options name a zenoh router only so that cyclonedds need not be installed.
_FIXED: Final = {"count": 1, "scanner": True, "driver": "ros2", "options.zenoh_router": "tcp/127.0.0.1:7447"}
_OTHERS: Final = {
    "map": "office",
    "base": {"position": [0, 0]},
    "agent": {"start": [0, 0], "speed_m_s": 1.5, "radius_m": 0.2},
}


class StudiedRobot(NamedTuple):
    """The only robot of a team, with the options of its ROS 2 driver."""

    briefing: Briefing
    traits: RobotTraits
    body: SteeredBody
    options: Ros2Options


def make_robot(profile: ProfileName | None, settings: Sequence[str] = ()) -> StudiedRobot:
    """The robot of a profile, with some keys of ``[robots]`` set as ``KEY=VALUE``.

    Raises:
        ScenarioFault: a setting would not be valid in a scenario.
    """
    stock = {**_FIXED, **(SMALL_AND_FAST if profile is None else {"profile": profile})}
    robots: dict[str, Any] = {"options": {}}
    for key, value in (stock | dict(map(_read_setting, settings))).items():
        table = robots["options"] if key.startswith("options.") else robots
        table[key.removeprefix("options.")] = value

    place = Path("--set")
    scenario = parse_scenario(toml_text({**_OTHERS, "robots": robots}), place)
    drivers = checked_drivers(place, scenario)
    briefing = brief(make_mission(scenario, ((0.0, 0.0),), None, drivers, None))
    traits = briefing.team.robots[NAME]
    options = Ros2Options(NAME, **drivers[NAME].options)
    body = SteeredBody.of(traits, briefing.team.door_radii, briefing.rates, options.limits)
    return StudiedRobot(briefing, traits, body, options)


def _read_setting(setting: str) -> tuple[str, Any]:
    """The key, and its value, which is written as in TOML. A text needs no quotes, because a shell removes them."""
    if not (found := re.fullmatch(r"((?:options\.)?\w+) *= *([ -~]*)", setting, re.ASCII)):
        raise ScenarioFault(f"--set {setting}: write a key of [robots] and its value, as in options.no_echo=zero")
    key, value = found.groups()
    if key in (*_FIXED, "profile", NAME):
        raise ScenarioFault(f"--set {setting}: the study plays one ROS 2 robot, as --profile names it; leave this out")
    if key == "options":
        raise ScenarioFault("--set: a table is given as a value; set single keys, as in options.no_echo=zero")
    if (key, value) == ("options.no_echo", "inf"):  # TOML would read it as a number
        return key, value
    try:
        return key, tomllib.loads(f"value = {value}")["value"]
    except tomllib.TOMLDecodeError:
        return key, value
