"""A robot's side of rmw_zenoh: its router, its tokens and its messages."""

from __future__ import annotations

import json
import time
from collections.abc import Callable
from typing import Any

import numpy as np
import zenoh
import zenoh.ext
from rosbags.typesys import Stores, get_typestore

ROS = get_typestore(Stores.ROS2_KILTED)
HUMBLE = "TypeHashNotSupported"
ODOMETRY = "nav_msgs/msg/Odometry"


def wait_for(condition: Callable[[], Any]) -> Any:
    deadline_s = time.monotonic() + 45.0
    while not (met := condition()):
        assert time.monotonic() < deadline_s
        time.sleep(0.02)
    return met


def open_router(endpoint: str) -> Any:
    """The robot's nodes share the session of its router."""
    settings = {
        "mode": "router",
        "listen": {"endpoints": [endpoint]},
        "scouting": {"multicast": {"enabled": False}, "gossip": {"enabled": False}},
        "transport": {"shared_memory": {"enabled": False}},
    }
    return zenoh.open(zenoh.Config.from_json5(json.dumps(settings)))


def typed(kind: str, hashed: str = "") -> str:
    return f"{kind.replace('/msg/', '::msg::dds_::')}_/{hashed or ROS.hash_rihs01(kind)}"


def announce(router: Any, role: str, topic: str, kind: str, hashed: str = "") -> Any:
    token = f"@ros2_lv/7/{router.info.zid()}/0/10/{role}/%/%/base/{topic}/{typed(kind, hashed)}/::,10:,:,:,,"
    return router.liveliness().declare_token(token)


def odometry(x_m: float) -> bytes:
    def make(name: str, *values: Any) -> Any:
        return ROS.types[name.replace("/", "/msg/")](*values)

    still = make("geometry_msgs/Vector3", 0.0, 0.0, 0.0)
    turned = make("geometry_msgs/Quaternion", 0.0, 0.0, 0.0, 1.0)
    pose = make("geometry_msgs/Pose", make("geometry_msgs/Point", x_m, 4.0, 0.0), turned)
    said = make(
        "nav_msgs/Odometry",
        make("std_msgs/Header", make("builtin_interfaces/Time", 1234, 0), "map"),
        "base_footprint",
        make("geometry_msgs/PoseWithCovariance", pose, np.zeros(36)),
        make("geometry_msgs/TwistWithCovariance", make("geometry_msgs/Twist", still, still), np.zeros(36)),
    )
    return bytes(ROS.serialize_cdr(said, ODOMETRY))
