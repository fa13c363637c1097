"""Derives the limits of a robot's wheels and scanner from the keys of ``[robots]``."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from typing import Any, Final

from agents.core.plug_ins import DriverChoice
from agents.core.scanner_limits import ScannerLimits
from agents.core.wheel_limits import BUILT_IN_LIMITS, GAIN_M_S2, USUAL_DELAY, WheelLimits
from agents.hardware.profiles import PROFILES, ROS_TIMEOUT_S
from launcher.describe.scenario_file.robot_tables import ROS_2, Robots, own_acceleration_m_s2, wheel_speed_m_s

PATH_CANCEL_S: Final = 0.55
"""The time for which Nav2 still follows a path after Sightline has died. Then ``examples/ros2_follow_path.py`` cancels
the path."""


def wheel_limits_of(robots: Robots, drivers: Sequence[DriverChoice]) -> WheelLimits:
    """The limits of wheeled robots with these drivers. Missing keys take the values of the built-in body."""
    usual_s = robots.usual_latency_s
    wheel_m_s = wheel_speed_m_s(robots)
    acceleration_m_s2 = own_acceleration_m_s2(robots)
    deceleration_m_s2 = robots.deceleration_m_s2 or GAIN_M_S2
    if robots.latency_s is not None and (usual_s is None or usual_s > robots.latency_s):
        usual_s = USUAL_DELAY * robots.latency_s
    stated = _stated(
        gain_m_s2=acceleration_m_s2 or deceleration_m_s2,
        brake_m_s2=None if acceleration_m_s2 is None else deceleration_m_s2,
        turning_rad_s=robots.turning_rad_s,
        turn_gain_rad_s2=robots.turning_rad_s2,
        latency_s=usual_s,
        wheel_m_s=wheel_m_s and max(wheel_m_s, robots.speed_m_s),  # a stated speed overrides the profile's wheels
        axle_m=robots.axle_m,
        timeout_s=max((_timeout_s(robots, one) for one in drivers), default=_timeout_s(robots, None)),
    )
    return replace(BUILT_IN_LIMITS, **stated)


def scanner_limits_of(robots: Robots) -> ScannerLimits | None:
    """Return the limits of a robot's scanner; None if the robot has no scanner, or the table states no limit."""
    field_deg = None if robots.body == "disc" else robots.scan_field_deg  # a disc has no heading
    stated = _stated(rate_hz=robots.scan_hz, reach_m=robots.scan_reach_m, field_deg=field_deg, model=robots.scan_model)
    return ScannerLimits(**stated) if robots.scanner and stated else None


def _timeout_s(robots: Robots, driver: DriverChoice | None) -> float:
    """How long a robot keeps its last command. For a real robot, the default is its manufacturer's timeout."""
    if driver is not None and driver.driver in ROS_2:
        timeout_s = float(driver.options.get("command_timeout_s", robots.command_timeout_s or ROS_TIMEOUT_S))
        return max(timeout_s, PATH_CANCEL_S) if driver.options.get("command") == "path" else timeout_s
    if robots.command_timeout_s is not None or robots.profile is None:
        return robots.command_timeout_s or 0.0
    configured_s = PROFILES[robots.profile].configured_timeout_s
    return configured_s if driver is None else max(configured_s, ROS_TIMEOUT_S)


def _stated(**values: float | str | None) -> dict[str, Any]:
    return {field: value for field, value in values.items() if value is not None}
