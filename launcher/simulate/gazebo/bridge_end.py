"""Gazebo's end of a bridge to ROS 2. It runs in Gazebo's own Python, so it imports nothing of Sightline.

The program's argument is the settings of ros_gz_bridge, as JSON. Each line of input and output is JSON, too. A line has
the number of an entry in these settings, and the fields of a ROS message. The fields are filled as in
``ros_gz_bridge/src/convert``.
"""

import json
import sys
import threading
from collections.abc import Callable, Iterable
from functools import partial
from importlib import import_module
from typing import Any, Final, TypeAlias

Fields: TypeAlias = dict[str, Any]

CLOCK_HZ: Final = 100
"""Rate at which the clock is forwarded. ros_gz_bridge forwards each step of the physics, which would cost too much in
Python."""

_OUTPUT: Final = threading.Lock()


def _take(message: Any, names: Iterable[str]) -> Fields:
    return {name: getattr(message, name) for name in names}


def _stamp(time: Any) -> Fields:
    return {"sec": time.sec, "nanosec": time.nsec}


def _frame(message: Any, key: str) -> str:
    return next((pair.value[0].replace("::", "/") for pair in message.header.data if pair.key == key), "")


def _header(message: Any) -> Fields:
    return {"stamp": _stamp(message.header.stamp), "frame_id": _frame(message, "frame_id")}


def _frames(message: Any) -> Fields:
    return {"header": _header(message), "child_frame_id": _frame(message, "child_frame_id")}


def _odometry(message: Any) -> Fields:
    pose = {"position": _take(message.pose.position, "xyz"), "orientation": _take(message.pose.orientation, "xyzw")}
    twist = {"linear": _take(message.twist.linear, "xyz"), "angular": _take(message.twist.angular, "xyz")}
    return _frames(message) | {"pose": {"pose": pose}, "twist": {"twist": twist}}


def _transform(pose: Any) -> Fields:
    moved = {"translation": _take(pose.position, "xyz"), "rotation": _take(pose.orientation, "xyzw")}
    return _frames(pose) | {"transform": moved}


def _scan(message: Any) -> Fields:
    limits = _take(message, ("angle_min", "angle_max", "range_min", "range_max"))
    own = _header(message) | {"frame_id": message.frame.replace("::", "/")}
    return limits | {"header": own, "angle_increment": message.angle_step, "ranges": [*message.ranges]}


def _contact(contact: Any) -> Fields:
    return {"collision1": {"name": contact.collision1.name}, "collision2": {"name": contact.collision2.name}}


_TO_ROS: Final[dict[str, Callable[[Any], Fields]]] = {
    "Clock": lambda message: {"clock": _stamp(message.sim)},
    "Odometry": _odometry,
    "Pose_V": lambda message: {"transforms": [*map(_transform, message.pose)]},
    "LaserScan": _scan,
    "Contacts": lambda message: {"contacts": [*map(_contact, message.contact)]},
}


def _send(number: int, convert: Callable[[Any], Fields], message: Any) -> None:
    with _OUTPUT:
        print(json.dumps([number, convert(message)]), flush=True)


def main() -> None:
    """Pass messages on until the input ends."""
    transport = import_module("gz.transport")
    node = transport.Node()
    outlets = {}
    for number, entry in enumerate(json.loads(sys.argv[1])):
        name = entry["gz_type_name"].removeprefix("gz.msgs.")
        options = transport.SubscribeOptions()
        kind = getattr(import_module(f"gz.msgs.{name.lower()}_pb2"), name)
        if name == "Clock":
            options.msgs_per_sec = CLOCK_HZ
        if entry["direction"] == "GZ_TO_ROS":
            node.subscribe(kind, entry["gz_topic_name"], partial(_send, number, _TO_ROS[name]), options)
        else:
            outlets[number] = node.advertise(entry["gz_topic_name"], kind), kind
    for number, fields in map(json.loads, sys.stdin):
        publisher, kind = outlets[number]
        publisher.publish(kind(**fields))


if __name__ == "__main__":
    main()
