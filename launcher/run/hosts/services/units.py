"""Writes the systemd services of a host into its folder, with the script that installs them there.

Only the host knows its user, its paths and its settings of ROS. ``install.sh`` gives these to the services.
"""

from __future__ import annotations

import math
import re
import shutil
from collections.abc import Collection, Iterator, Sequence
from pathlib import Path
from typing import TYPE_CHECKING, Final

from agents.core.scanner_limits import BUILT_IN_SCANNER, ScannerLimits
from agents.hardware.profiles import PROFILES, RobotProfile
from agents.ros2.options import Ros2Options
from launcher.describe.scenario_file.robot_tables import ROS_2
from launcher.describe.scenario_file.scenario import ScenarioFault, find_map
from launcher.describe.starter.example_files import EXAMPLES
from launcher.run.hosts.ros2.follower import FOLLOWER_FILE, call_follower
from launcher.run.hosts.services.localiser import LAUNCH_FILE, locate_frames, write_localiser, write_localiser_map
from launcher.run.hosts.services.scripts import INHIBIT_SLEEP, SERVICES, copy_packaged

if TYPE_CHECKING:
    from launcher.describe.scenario_file.preparation import Preparation

_LOCALISER: Final = "sightline-localiser"
"""Name of the localiser's service. The service never restarts by itself, because the localiser assumes that the robot
is at its start."""

_FOLLOWER: Final = "sightline-follower"

_THERE: Final = f"${{SIGHTLINE_FOLDER}}/{SERVICES}"

_FRAME: Final = re.compile(r"([\w/][\w/.:-]*)?")
"""Allowed names of frames. They contain nothing special to systemd, and start no substitution in a launch file."""

_AFTER_MESH: Final = "After=sightline-mesh.service"
"""Start order of ``sightline join``. The service restarts if it was started too early. It does not wait for
network-online, because an unplugged port delays that target by 2 min."""

_AFTER_NETWORK: Final = "Wants=network-online.target\nAfter=network-online.target"
"""Start order of ROS nodes. Fast DDS announces only the addresses that the machine has when a node starts."""

_UNIT: Final = """\
[Unit]
Description={name}
{order}
StartLimitIntervalSec=0

[Service]
User=nobody
{rights}WorkingDirectory=~
EnvironmentFile=/etc/default/sightline
ExecStart=/usr/bin/env {command}
KillMode=mixed
KillSignal=SIGINT
SuccessExitStatus=130
Restart={restart}
RestartSec=1

[Install]
WantedBy=multi-user.target
"""

_AWAKE_UNIT: Final = f"""\
[Unit]
Description=sightline-awake
After=systemd-logind.service

[Service]
ExecStart={INHIBIT_SLEEP} sleep infinity

[Install]
WantedBy=multi-user.target
"""
"""The unit that keeps a host awake. It runs as root, because outside a login only root may take the lock on sleep. For
that reason, the unit reads no user's settings."""


def write_services(home: Path, preparation: Preparation, peers: Sequence[str]) -> list[str]:
    """Write the services of one host, in place of its former services, and return their names.

    If a host has one ROS 2 robot, it is assumed to be that robot's own computer. It also starts what the robot needs.

    Args:
        home: the host's folder.
        preparation: the prepared scenario.
        peers: the peers that run on that host.

    Raises:
        ScenarioFault: the files cannot be written, or a frame's name cannot be used in a service.
    """
    folder = home / SERVICES
    in_ros = _find_ros_robots(preparation, peers)
    commands = {"sightline": f"${{SIGHTLINE}} join ${{SIGHTLINE_FOLDER}} {' '.join(peers)}"}
    rights = {"sightline": _rights(preparation, peers)}

    try:
        shutil.rmtree(folder, ignore_errors=True)
        folder.mkdir()
        copy_packaged("install.sh", folder / "install.sh")
        if len(in_ros) == 1:
            commands |= _equip_robot(folder, preparation, in_ros[0])
        for name, command in commands.items():
            restart = "no" if name == _LOCALISER else "always"
            order = _AFTER_MESH if name == "sightline" else _AFTER_NETWORK
            unit = _UNIT.format(name=name, order=order, restart=restart, command=command, rights=rights.get(name, ""))
            (folder / f"{name}.service").write_text(unit, encoding="utf-8")
        (folder / "sightline-awake.service").write_text(_AWAKE_UNIT, encoding="utf-8")
    except OSError as problem:
        raise ScenarioFault(f"{folder} cannot be written ({problem.strerror}); make room there") from problem
    return [*commands, "sightline-awake"]


def advise_on_nav2(preparation: Preparation, peers: Collection[str], services: Collection[str] = ()) -> Iterator[str]:
    """Yield sentences on what the robots of one host need of their own Nav2, and on a service that may double it.

    Args:
        preparation: the prepared scenario.
        peers: the peers that run on that host.
        services: the names of that host's services.
    """
    for options in _find_ros_robots(preparation, peers):
        if _LOCALISER in services:
            yield (
                f"{_LOCALISER} starts a map server and AMCL. If {options.name} runs its own, give it the option "
                'localisation = "amcl_pose", and prepare again.'
            )
        if options.command == "path":
            yield (
                f"{options.name} drives by your Nav2. Start that with the settings in examples/nav2_pursuit.yaml, "
                "which `sightline examples examples` writes."
            )
            start = f"Unless {_FOLLOWER} runs, start" if _FOLLOWER in services else "Start"
            yield f"{start} beside it: python3 {call_follower(options)}"


def _find_ros_robots(preparation: Preparation, peers: Collection[str]) -> list[Ros2Options]:
    """The options of those peers that are robots with the ROS 2 driver."""
    drivers = preparation.mission.drivers
    robots = [one.name for one in preparation.mission.robots if one.name in peers and one.name in drivers]
    return [Ros2Options(name, **drivers[name].options) for name in robots if drivers[name].driver in ROS_2]


def _rights(preparation: Preparation, peers: Sequence[str]) -> str:
    """The lines of a unit that let the sensors of these peers read a mesh and open serial ports."""
    sensors = [one for peer in peers for one in preparation.mission.sensors.get(peer, {}).values()]
    needed = {
        "AmbientCapabilities=CAP_NET_ADMIN": any(one.driver == "batman" for one in sensors),
        "SupplementaryGroups=dialout": any(str(one.options.get("port")).startswith("/dev/") for one in sensors),
    }
    return "".join(f"{line}\n" for line, is_needed in needed.items() if is_needed)


def _equip_robot(folder: Path, preparation: Preparation, options: Ros2Options) -> dict[str, str]:
    """Write the files of a ROS 2 robot's other services. Returns their commands by name."""
    scenario = preparation.scenario
    plan = preparation.environment
    commands = {}
    named = scenario.by_robot[options.name].robots.profile
    profile = None if named is None else PROFILES[named]
    if options.domain is not None:
        (folder / "domain").write_text(f"{options.domain}\n", encoding="utf-8")
    if options.use_sim_time:  # a simulator brings its own nodes
        return {}

    if profile is not None and profile.bringup:
        namespace = f" namespace:={options.prefix[1:]}" if options.prefix else ""
        commands["sightline-base"] = f"ros2 launch {profile.bringup}{namespace}"
        if options.zenoh_router:
            commands["sightline-router"] = "ros2 run rmw_zenoh_cpp rmw_zenohd"

    if profile is None or profile.timeout_s is None or options.needs_watchdog:
        shutil.copyfile(EXAMPLES / "ros2_watchdog.py", folder / "ros2_watchdog.py")
        arguments = f"-p timeout_s:={options.command_timeout_s:.2f} -r __ns:={options.prefix or '/'}"
        commands["sightline-watchdog"] = f"/usr/bin/python3 {_THERE}/ros2_watchdog.py --ros-args {arguments}"

    if options.command == "path":
        shutil.copyfile(EXAMPLES / FOLLOWER_FILE, folder / FOLLOWER_FILE)
        commands[_FOLLOWER] = f"/usr/bin/python3 {call_follower(options, _THERE)}"

    if options.cloud:
        _check_frames(preparation, options, "base_frame")
        scanner = preparation.mission.build_of(options.name).scanner_limits or BUILT_IN_SCANNER
        commands["sightline-scan"] = _flatten_cloud(options, profile, scanner)

    needs_amcl = options.scan and not options.localisation
    if profile is not None and needs_amcl and scenario.map is not None and plan.building is None:
        _check_frames(preparation, options, "base_frame", "frame")
        file = preparation.ground.file
        write_localiser_map(folder, find_map(scenario.map, file.parent, f"{file}: map: "), plan)
        write_localiser(folder, options, profile, preparation.mission.entry(options.name).start)
        commands[_LOCALISER] = f"ros2 launch {_THERE}/{LAUNCH_FILE}"
    return commands


def _check_frames(preparation: Preparation, options: Ros2Options, *keys: str) -> None:
    """Raise ScenarioFault if one of these options has characters that are special in a service.

    The names of topics and peers never have such characters.
    """
    for key in keys:
        if not _FRAME.fullmatch(frame := getattr(options, key)):
            raise ScenarioFault(
                f"{preparation.ground.file}: the option {key} of {options.name} is {frame!r}, which a service cannot "
                "take as a name; name the frame with letters, digits and _ / . : - only"
            )


def _flatten_cloud(options: Ros2Options, profile: RobotProfile | None, scanner: ScannerLimits) -> str:
    """The command that turns a 3D lidar's clouds into scans. The node refuses numbers without a decimal point."""
    prefix, tf = locate_frames(options, profile)
    low_m, high_m = options.cloud_heights_m
    half_rad = math.radians(0.5 * scanner.field_deg)
    return (
        f"ros2 run pointcloud_to_laserscan pointcloud_to_laserscan_node --ros-args -r __ns:={options.prefix or '/'} "
        f"-r cloud_in:={options.resolve(options.cloud)} -r scan:={options.resolve(options.scan)} "
        f"-r /tf:={tf} -r /tf_static:={tf}_static -p target_frame:={options.base_frame or prefix + 'base_link'} "
        f"-p min_height:={low_m:.3f} -p max_height:={high_m:.3f} -p angle_min:={-half_rad:.5f} "
        f"-p angle_max:={half_rad:.5f} -p range_min:={options.cloud_least_m:.3f} "
        f"-p range_max:={scanner.reach_m:.1f} -p scan_time:={1.0 / scanner.rate_hz:.3f}"
    )
