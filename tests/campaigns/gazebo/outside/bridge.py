"""An rclpy node that stands in for ros_gz_bridge. Arguments: its settings, and the command of Gazebo's end.

Gazebo's bindings live in another Python, so messages pass to and from ``bridge_end.py`` as lines of JSON.
"""

import json
import subprocess
import sys
import threading
from functools import partial
from importlib import import_module
from pathlib import Path

import rclpy
import yaml
from geometry_msgs.msg import TransformStamped

QUEUE = 10
"""The default of ros_gz_bridge, whose topics are reliable."""


def filled(message, fields):
    for name, value in fields.items():
        if isinstance(value, dict):
            filled(getattr(message, name), value)
        elif name == "transforms":
            message.transforms = [filled(TransformStamped(), one) for one in value]
        else:
            setattr(message, name, value)
    return message


def fields_of(message):
    if isinstance(message, float):
        return message
    return {name: fields_of(getattr(message, name)) for name in message.get_fields_and_field_types()}


def main():
    entries = yaml.safe_load(Path(sys.argv[1]).read_text(encoding="utf-8"))
    command = [*sys.argv[2:], json.dumps(entries)]
    gazebo = subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)

    def send(number, message):
        print(json.dumps([number, fields_of(message)]), file=gazebo.stdin, flush=True)

    rclpy.init(args=[])
    node = rclpy.create_node("ros_gz_bridge", start_parameter_services=False)
    publishers = {}
    for number, entry in enumerate(entries):
        module, _, name = entry["ros_type_name"].replace("/", ".").rpartition(".")
        kind = getattr(import_module(module), name)
        if entry["direction"] == "GZ_TO_ROS":
            publishers[number] = node.create_publisher(kind, entry["ros_topic_name"], QUEUE)
        else:
            node.create_subscription(kind, entry["ros_topic_name"], partial(send, number), QUEUE)
    threading.Thread(target=rclpy.spin, args=(node,), daemon=True).start()
    for number, fields in map(json.loads, gazebo.stdout):
        publishers[number].publish(filled(publishers[number].msg_type(), fields))


if __name__ == "__main__":
    main()
