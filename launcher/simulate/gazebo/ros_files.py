"""Writes the settings of ros_gz_bridge, the layout of RViz, and a launch file for both programs and Gazebo.

Keys and arguments are those of gazebosim/ros_gz: ``ros_gz_bridge/src/bridge_config.cpp`` and
``ros_gz_sim/launch/gz_sim.launch.py.in``.
"""

from __future__ import annotations

from collections.abc import Iterable
from string import Template
from typing import Any, Final

import yaml

from agents.mission import Mission
from launcher.run.live.rviz import MAP, MARKERS
from launcher.simulate.gazebo.robot_model import wheeled_builds
from planning.environment import Environment

WORLD = "world.sdf"
BRIDGE = "bridge.yaml"
LAYOUT = "sightline.rviz"

_LAUNCH_TEXT: Final = Template(f'''\
"""Starts Gazebo, ros_gz_bridge and RViz with the files of this folder. With rviz:=false, RViz is left out."""

import shlex
from pathlib import Path

from ament_index_python.packages import get_package_share_directory
from launch import LaunchDescription
from launch.actions import DeclareLaunchArgument, IncludeLaunchDescription, SetEnvironmentVariable
from launch.conditions import IfCondition
from launch.launch_description_sources import PythonLaunchDescriptionSource
from launch.substitutions import LaunchConfiguration
from launch_ros.actions import Node

HERE = Path(__file__).resolve().parent


def generate_launch_description():
    source = Path(get_package_share_directory("ros_gz_sim"), "launch", "gz_sim.launch.py")
    world = shlex.quote(str(HERE / "{WORLD}"))  # ros_gz_sim hands gz_args to a shell
    gazebo = IncludeLaunchDescription(
        PythonLaunchDescriptionSource(str(source)),
        launch_arguments=[("gz_args", "-r " + world), ("on_exit_shutdown", "true")],
    )
    bridge = Node(
        package="ros_gz_bridge",
        executable="parameter_bridge",
        parameters=[{{"config_file": str(HERE / "{BRIDGE}")}}],
        output="screen",
    )
    rviz = Node(
        package="rviz2",
        executable="rviz2",
        arguments=["-d", str(HERE / "{LAYOUT}")],
        parameters=[{{"use_sim_time": True}}],
        condition=IfCondition(LaunchConfiguration("rviz")),
    )
    domain = SetEnvironmentVariable("ROS_DOMAIN_ID", "$domain")  # that of the drivers in scenario.toml
    return LaunchDescription([domain, DeclareLaunchArgument("rviz", default_value="true"), gazebo, bridge, rviz])
''')


def launch_text(domain: int) -> str:
    """The launch file. It starts its nodes in this ROS domain, whatever the terminal's is."""
    return _LAUNCH_TEXT.substitute(domain=domain)


def bridge_text(mission: Mission, joints: Iterable[str]) -> str:
    """The settings for the clock, the robots, and the topics of the puppets' joints."""
    entries = [_entry("/clock", "rosgraph_msgs/msg/Clock", "Clock")]
    for name in wheeled_builds(mission):
        entries += [
            _entry(f"/{name}/cmd_vel", "geometry_msgs/msg/Twist", "Twist", "ROS_TO_GZ"),
            _entry(f"/{name}/odom", "nav_msgs/msg/Odometry", "Odometry"),
            _entry(f"/{name}/tf", "tf2_msgs/msg/TFMessage", "Pose_V") | {"ros_topic_name": "/tf"},
        ]
    entries += [_entry(topic, "sensor_msgs/msg/LaserScan", "LaserScan") for topic in _scans(mission)]
    entries += [_entry(topic, "std_msgs/msg/Float64", "Double", "ROS_TO_GZ") for topic in joints]
    return yaml.safe_dump(entries, sort_keys=False)


def _entry(topic: str, ros_type: str, gazebo_type: str, direction: str = "GZ_TO_ROS") -> dict[str, str]:
    names = {"ros_topic_name": topic, "gz_topic_name": topic}
    return names | {"ros_type_name": ros_type, "gz_type_name": f"gz.msgs.{gazebo_type}", "direction": direction}


def _scans(mission: Mission) -> list[str]:
    return [f"/{name}/scan" for name, build in wheeled_builds(mission).items() if build.scanner]


def layout_text(mission: Mission, floor: Environment) -> str:
    """A view from above of the scans, and of what ``sightline rviz`` publishes."""
    left, bottom, right, top = floor.polygon.bounds
    dots = {"Color Transformer": "FlatColor", "Color": "220; 40; 40", "Size (m)": 0.04}
    scans = [_display("LaserScan", topic) | dots for topic in _scans(mission)]
    view = {"X": 0.5 * (left + right), "Y": 0.5 * (bottom + top), "Scale": 700.0 / max(right - left, top - bottom)}
    manager = {
        "Global Options": {"Fixed Frame": "map"},
        "Displays": [_display("Map", MAP, "Transient Local"), _display("MarkerArray", MARKERS), *scans],
        "Tools": [{"Class": "rviz_default_plugins/MoveCamera"}],
        "Views": {"Current": {"Class": "rviz_default_plugins/TopDownOrtho", **view}},
    }
    panels = [{"Class": "rviz_common/Displays", "Name": "Displays"}]
    return yaml.safe_dump({"Panels": panels, "Visualization Manager": manager}, sort_keys=False)


def _display(kind: str, topic: str, durability: str = "Volatile") -> dict[str, Any]:
    source = {"Value": topic, "Durability Policy": durability}
    return {"Class": f"rviz_default_plugins/{kind}", "Name": topic, "Enabled": True, "Value": True, "Topic": source}
