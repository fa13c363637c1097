"""Finds where a scenario asks more of a Unitree Go2 than the stock robot can do.

See docs/reference/ros2.md#a-unitree-go2.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any, Final, TypeVar

from msgspec import structs

from agents.core.plug_ins import DriverChoice
from agents.hardware.profiles import GO2_TIMEOUT_S, PROFILES
from launcher.describe.scenario_file.robot_tables import ROS_2, OwnTable, Robots
from launcher.describe.scenario_file.scenario import Scenario
from planning.footprint import Box, enclosing_radius_m

GO2: Final = PROFILES["go2"]

LYING_PERSON_TOP_M: Final = -0.2
"""Height of the top of a lying person, relative to ``base_link`` in the cloud of go2_ros2_sdk."""

_NAMESPACED: Final = (
    "the launch file of go2_ros2_sdk gives a Go2's topics no namespace, so the robot would have neither pose nor scan; "
    "give each Go2 its own option domain, and no namespace"
)

_Table = TypeVar("_Table", Robots, OwnTable)


def list_concessions(scenario: Scenario, *, has_stairs: bool) -> Iterator[tuple[str, Scenario]]:
    """Yield variants of a scenario in which each Go2 is as in its data sheet: smaller, able to climb stairs, or both.

    Each variant comes with a text that says what it assumes. With these variants, a scenario that was written for the
    data sheet's figures can still be run. No value that a scenario states is changed.
    """
    smaller = "has its size at rest"
    climbs = "takes stairs"
    standing = structs.replace(
        scenario, robots=_standing(scenario.robots), own={name: _standing(one) for name, one in scenario.own.items()}
    )
    if standing != scenario:
        yield smaller, standing
    if has_stairs and (climbing := _climbing(scenario)) != scenario:
        yield climbs, climbing
        if standing != scenario:
            yield f"{smaller}, and {climbs}", _climbing(standing)


def _standing(table: _Table) -> _Table:
    if table.profile != "go2" or table.radius_m != GO2.radius_m or table.footprint not in (GO2.footprint, ()):
        return table
    footprint = GO2.standing_footprint if table.footprint else ()
    return structs.replace(table, radius_m=enclosing_radius_m(GO2.standing_footprint), footprint=footprint)


def _climbing(scenario: Scenario) -> Scenario:
    def by_model(table: _Table) -> _Table:
        if table.profile is None or table.climbs is not None:
            return table
        return structs.replace(table, climbs=PROFILES[table.profile].climbs)

    if scenario.robots.climbs is not None or not any(
        one.robots.profile == "go2" and one.robots.climbs is None for one in scenario.by_robot.values()
    ):
        return scenario
    own = {name: by_model(table) for name, table in scenario.own.items()}
    return structs.replace(scenario, robots=by_model(scenario.robots), own=own)


def check_go2(scenario: Scenario, drivers: Mapping[str, DriverChoice]) -> Iterator[str]:
    """Yield one warning for each setting that does not suit a stock Go2, with the robots that it concerns."""
    concerned: dict[str, list[str]] = {}
    for name, one in scenario.by_robot.items():
        if one.robots.profile != "go2":
            continue
        faults = [*_check_body(one.robots)]
        if (choice := drivers.get(name)) and choice.driver in ROS_2 and not choice.options.get("use_sim_time"):
            faults += _check_package(one.robots, choice.options)
            if choice.options.get("namespace", name).strip("/"):
                faults.append(_NAMESPACED)
        for fault in faults:
            concerned.setdefault(fault, []).append(name)
    return (f"{', '.join(names)}: {fault}" for fault, names in concerned.items())


def _check_body(robots: Robots) -> Iterator[str]:
    box = Box.around(robots.footprint, robots.radius_m)
    walking = Box.around(GO2.footprint, GO2.radius_m)
    if robots.radius_m < GO2.radius_m or box.side_m < walking.side_m:
        yield (
            f"a walking Go2 is {2.0 * walking.side_m:.2f} m wide and sweeps a radius of {GO2.radius_m:g} m, which is "
            "more than is planned for, so its legs may touch jambs; plan with the profile's footprint"
        )
    if robots.scanner and robots.scan_reach_m == GO2.scanner.reach_m and robots.speed_m_s > GO2.speed_m_s:
        yield (
            f"speed_m_s is {robots.speed_m_s:g}, and a Go2's own lidar allows {GO2.speed_m_s:g} m/s; remove speed_m_s, "
            "or state the reach of an added lidar as scan_reach_m"
        )


def _check_package(robots: Robots, options: Mapping[str, Any]) -> Iterator[str]:
    """Yield a warning for each setting that does not suit go2_ros2_sdk. ``options`` include the profile's options."""
    cloud, scan = (options.get(key, "").rpartition("/")[2] for key in ("cloud", "scan"))
    if scan == "scan":
        yield (
            "go2_ros2_sdk publishes a scan on the topic scan that misses all below 0.4 m, such as a lying person; "
            "remove the option scan, or give your own scan another topic"
        )
    if cloud and (lowest_m := options["cloud_heights_m"][0]) > LYING_PERSON_TOP_M:
        yield (
            f"cloud_heights_m begins at {lowest_m:g} m from base_link, which lies in a Go2's trunk, so the scan can "
            f"miss a lying person; begin at {GO2.ros2['cloud_heights_m'][0]:g}"
        )

    if cloud == GO2.ros2["cloud"] and (reach_m := robots.scan_reach_m or 0.0) > GO2.scanner.reach_m:
        yield (
            f"scan_reach_m is {reach_m:g}, and a Go2's own cloud shows {GO2.scanner.reach_m:g} m, so it would drive "
            "too fast to stop for a passer-by; remove scan_reach_m, or name an added lidar as the option cloud or scan"
        )

    if options["command_timeout_s"] < GO2_TIMEOUT_S:
        yield (
            f"command_timeout_s is {options['command_timeout_s']:g}, and a Go2 keeps a command for {GO2_TIMEOUT_S:g} s "
            "if its ROS node or its link dies, whatever the watchdog does; remove command_timeout_s"
        )
    if options.get("command") == "path":
        yield (
            "the odometry of go2_ros2_sdk has no velocity, so Nav2's controller turns very slowly; remove the option "
            "command"
        )

    if robots.climbs:
        yield (
            "a Go2 is rated for steps of 0.15 m, and go2_ros2_sdk does not switch to a gait for stairs; do that in a "
            "node of your own that reads the topic storey, or set climbs = false"
        )
