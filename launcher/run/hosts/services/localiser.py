"""Writes the map and the launch file with which Nav2's AMCL starts for one robot.

The nodes are those of ``nav2_bringup/launch/localization_launch.py`` in ros-navigation/navigation2.
"""

from __future__ import annotations

import math
from collections.abc import Mapping
from pathlib import Path
from typing import TYPE_CHECKING, Final
from xml.etree.ElementTree import Element, ElementTree, SubElement, indent

import shapely

from launcher.describe.scenario_file.ground import is_grid
from planning.map_files.grid_file import GridFile, read_yaml
from planning.map_files.grid_writer import copy_grid, write_grid
from planning.map_files.text_file import split_level

if TYPE_CHECKING:
    from agents.hardware.profiles import RobotProfile
    from agents.ros2.options import Ros2Options
    from planning.environment import Environment
    from protocol.messages import Point

LAUNCH_FILE: Final = "localiser.launch.xml"


def write_localiser_map(folder: Path, map_file: Path, plan: Environment) -> None:
    """Write the user's own grid. If the user has no grid, write the floor plan as a grid.

    The user's grid is preferred. A plan that was made from a grid has false walls where the exploration ended. It also
    lacks the walls that robots can see but not reach.

    Raises:
        OSError: a file cannot be written.
    """
    file = split_level(map_file)[0]
    if is_grid(file) and "levels" not in read_yaml(file):  # Open-RMF's buildings are YAML, too
        copy_grid(folder / "map.yaml", GridFile(file))
    else:
        write_grid(folder / "map.yaml", plan.polygon, shapely.Polygon())


def locate_frames(options: Ros2Options, profile: RobotProfile | None) -> tuple[str, str]:
    """Return the prefix of the names of a robot's frames, and the topic of its transforms."""
    prefix = f"{options.prefix[1:]}/" if options.prefix and profile and profile.prefixes_frames else ""
    usual_tf = "/tf" if prefix else options.resolve("tf")
    return prefix, usual_tf if options.tf in ("auto", "") else options.resolve(options.tf)


def write_localiser(folder: Path, options: Ros2Options, profile: RobotProfile, start: Point) -> None:
    """Write :data:`LAUNCH_FILE`. AMCL begins at ``start`` (metres, map frame), with the heading of the options.

    No node respawns, because a restarted AMCL would assume that the robot is back at its start.

    Raises:
        OSError: a file cannot be written.
    """
    prefix, tf = locate_frames(options, profile)
    launch = Element("launch")

    def add_node(package: str, name: str, parameters: Mapping[str, object]) -> Element:
        node = SubElement(launch, "node", pkg=package, exec=name, name=name)
        if options.prefix:
            node.set("namespace", options.prefix)
        for key, value in parameters.items():
            SubElement(node, "param", name=key, value=str(value))
        return node

    add_node("nav2_map_server", "map_server", {"yaml_filename": "$(dirname)/map.yaml", "frame_id": options.frame})
    amcl = {
        "global_frame_id": options.frame,
        "odom_frame_id": f"{prefix}odom",
        "base_frame_id": options.base_frame or f"{prefix}base_link",
        "scan_topic": options.resolve(options.scan),
        "set_initial_pose": "true",
        "initial_pose.x": f"{start[0]:.3f}",
        "initial_pose.y": f"{start[1]:.3f}",
        "initial_pose.yaw": f"{math.radians(options.start_heading_deg):.4f}",
    }
    node = add_node("nav2_amcl", "amcl", amcl)
    for suffix in ("", "_static"):
        SubElement(node, "remap", {"from": f"/tf{suffix}", "to": f"{tf}{suffix}"})
    manager = add_node("nav2_lifecycle_manager", "lifecycle_manager", {"autostart": "true"})
    SubElement(manager, "param", {"name": "node_names", "value": "map_server,amcl", "value-sep": ","})
    indent(launch)
    ElementTree(launch).write(folder / LAUNCH_FILE, encoding="unicode")
