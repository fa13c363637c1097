"""Writes what starts Nav2's AMCL for one robot: the team's map as a grid, and a launch file.

The nodes are those of ``nav2_bringup/launch/localization_launch.py`` in ros-navigation/navigation2.
"""

from __future__ import annotations

from collections.abc import Mapping
from pathlib import Path
from typing import TYPE_CHECKING, Final
from xml.etree.ElementTree import Element, ElementTree, SubElement, indent

import shapely

from planning.map_files.grid_writer import write_grid

if TYPE_CHECKING:
    from agents.hardware.profiles import RobotProfile
    from agents.ros2.options import Ros2Options
    from planning.environment import Environment
    from protocol.messages import Point

LAUNCH_FILE: Final = "localiser.launch.xml"


def write_localiser(folder: Path, options: Ros2Options, profile: RobotProfile, plan: Environment, start: Point) -> None:
    """Write :data:`LAUNCH_FILE` and its map. AMCL begins at ``start`` (metres, map frame), facing along the x axis.

    Raises:
        OSError: a file cannot be written.
    """
    write_grid(folder / "map.yaml", plan.polygon, shapely.Polygon())
    prefix = f"{options.prefix[1:]}/" if options.prefix and profile.prefixes_frames else ""
    usual_tf = "/tf" if prefix else options.resolve("tf")
    tf = usual_tf if options.tf in ("auto", "") else options.resolve(options.tf)
    launch = Element("launch")

    def add_node(package: str, name: str, parameters: Mapping[str, object]) -> Element:
        node = SubElement(launch, "node", pkg=package, exec=name, name=name, respawn="true")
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
        "initial_pose.yaw": "0.0",
    }
    node = add_node("nav2_amcl", "amcl", amcl)
    for suffix in ("", "_static"):
        SubElement(node, "remap", {"from": f"/tf{suffix}", "to": f"{tf}{suffix}"})
    manager = add_node("nav2_lifecycle_manager", "lifecycle_manager", {"autostart": "true"})
    SubElement(manager, "param", {"name": "node_names", "value": "map_server,amcl", "value-sep": ","})
    indent(launch)
    ElementTree(launch).write(folder / LAUNCH_FILE, encoding="unicode")
