"""The messages of ranging radios, with definitions that rosbags reads."""

from __future__ import annotations

from typing import Any

import numpy as np
from rosbags.typesys import Stores, get_types_from_msg, get_typestore

TAG = 'uint8 ROLE_TAG=2  # a constant\nuint16 id\nchar role\nstring<=8 label "a # b"\nint64 distance_mm\n'
FRAME = "# One round.\nbyte version\nuint64 local_time 0\nfloat32[3] at\nint16[<=4] power\nTag[] tags\n"
SHOWN = FRAME + "".join(f"\t{line}\n" for line in TAG.splitlines())
"""As `ros2 interface show uwb_msgs/msg/Frame` prints it."""
UWB = {
    "topic": "uwb", "type": "uwb_msgs/msg/Frame", "definition": SHOWN, "field": "tags.distance_mm", "unit": "mm",
    "tag_field": "tags.id", "tags": {"700": "anna", "3": "robot3"},
}  # fmt: skip

ROS = get_typestore(Stores.ROS2_KILTED)
ROS.register(get_types_from_msg(TAG.replace("char", "uint8"), "uwb_msgs/msg/Tag"))  # as rosidl reads a char
ROS.register(get_types_from_msg(FRAME, "uwb_msgs/msg/Frame"))


def frame(*ranges_mm: tuple[int, int]) -> bytes:
    tags = [ROS.types["uwb_msgs/msg/Tag"](tag, 2, "tag", range_mm) for tag, range_mm in ranges_mm]
    said = ROS.types["uwb_msgs/msg/Frame"](1, 2**40, np.zeros(3, "float32"), np.array([-80], "int16"), tags)
    return bytes(ROS.serialize_cdr(said, "uwb_msgs/msg/Frame"))


def ranged(stamp_s: float, range_m: float, tag: str = "", ros: Any = ROS, limits: Any = (0.5, 30.0)) -> bytes:
    stamp = ros.types["builtin_interfaces/msg/Time"](int(stamp_s), round(stamp_s % 1.0 * 1e9))
    values = [ros.types["std_msgs/msg/Header"](stamp, tag), 0, 6.28, *limits, range_m, 0.0]
    kind = "sensor_msgs/msg/Range"
    return bytes(ros.serialize_cdr(ros.types[kind](*values[: len(ros.fielddefs[kind][1])]), kind))
