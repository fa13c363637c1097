"""How to start the *follower*: the node of ``examples/ros2_follow_path.py``, which hands a robot's paths to Nav2."""

from __future__ import annotations

from typing import TYPE_CHECKING, Final

if TYPE_CHECKING:
    from agents.ros2.options import Ros2Options

FOLLOWER_FILE: Final = "ros2_follow_path.py"


def call_follower(options: Ros2Options, folder: str = "examples") -> str:
    """Return the follower's file in that folder, and the arguments with which it subscribes to the robot's paths."""
    call = f"{folder}/{FOLLOWER_FILE} --ros-args -r __ns:={options.prefix or '/'}"
    if options.command_topic:
        call += f" -r way:={options.commands_to} -r way/speed:={options.commands_to}/speed"
    return call
