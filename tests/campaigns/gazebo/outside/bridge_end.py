"""Gazebo's end of ``bridge.py``. Argument: the settings as JSON.

Each line is the number of an entry, and the fields of a ROS message as ``ros_gz_bridge/src/convert`` fills them.
"""

import json
import sys
import threading
from functools import partial
from importlib import import_module

from gz.transport import Node, SubscribeOptions

CLOCK_HZ = 100
"""ros_gz_bridge passes on each step of the physics, which would cost too much in Python."""

LOCK = threading.Lock()


def take(message, names):
    return {name: getattr(message, name) for name in names}


def stamp(time):
    return {"sec": time.sec, "nanosec": time.nsec}


def frame(message, key):
    return next((pair.value[0].replace("::", "/") for pair in message.header.data if pair.key == key), "")


def header(message):
    return {"stamp": stamp(message.header.stamp), "frame_id": frame(message, "frame_id")}


def frames(message):
    return {"header": header(message), "child_frame_id": frame(message, "child_frame_id")}


def odometry(message):
    pose = {"position": take(message.pose.position, "xyz"), "orientation": take(message.pose.orientation, "xyzw")}
    twist = {"linear": take(message.twist.linear, "xyz"), "angular": take(message.twist.angular, "xyz")}
    return frames(message) | {"pose": {"pose": pose}, "twist": {"twist": twist}}


def transform(pose):
    moved = {"translation": take(pose.position, "xyz"), "rotation": take(pose.orientation, "xyzw")}
    return frames(pose) | {"transform": moved}


def scan(message):
    limits = take(message, ("angle_min", "angle_max", "range_min", "range_max"))
    own = header(message) | {"frame_id": message.frame.replace("::", "/")}
    return limits | {"header": own, "angle_increment": message.angle_step, "ranges": [*message.ranges]}


TO_ROS = {
    "Clock": lambda message: {"clock": stamp(message.sim)},
    "Odometry": odometry,
    "Pose_V": lambda message: {"transforms": [*map(transform, message.pose)]},
    "LaserScan": scan,
}


def send(number, convert, message):
    with LOCK:
        print(json.dumps([number, convert(message)]), flush=True)


def main():
    node, outlets = Node(), {}
    for number, entry in enumerate(json.loads(sys.argv[1])):
        name, options = entry["gz_type_name"].removeprefix("gz.msgs."), SubscribeOptions()
        kind = getattr(import_module(f"gz.msgs.{name.lower()}_pb2"), name)
        if name == "Clock":
            options.msgs_per_sec = CLOCK_HZ
        if entry["direction"] == "GZ_TO_ROS":
            node.subscribe(kind, entry["gz_topic_name"], partial(send, number, TO_ROS[name]), options)
        else:
            outlets[number] = node.advertise(entry["gz_topic_name"], kind), kind
    for number, fields in map(json.loads, sys.stdin):
        publisher, kind = outlets[number]
        publisher.publish(kind(**fields))


if __name__ == "__main__":
    main()
