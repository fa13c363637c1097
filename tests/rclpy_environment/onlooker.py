"""Waits for a message on each of some topics, and prints as JSON what rclpy knows of it and of its publisher.

python3 onlooker.py /odom nav_msgs/Odometry /scan sensor_msgs/LaserScan
"""

import json
import sys
from importlib import import_module

import rclpy


def first(look):
    while not (found := look()):
        rclpy.spin_once(node, timeout_sec=0.05)
    return found[0]


def look_at(topic, kind):
    package, name = kind.split("/")
    heard = []
    node.create_subscription(getattr(import_module(f"{package}.msg"), name), topic, heard.append, 1)
    said = first(lambda: heard)
    writer = first(lambda: [one for one in node.get_publishers_info_by_topic(topic) if "UNKNOWN" not in one.node_name])
    own = first(lambda: [one for one in node.get_subscriptions_info_by_topic(topic) if one.node_name == "onlooker"])
    return {
        "message": said,
        "node": writer.node_name,
        "has_same_hash": str(writer.topic_type_hash) == str(own.topic_type_hash),
        "subscribes": dict(node.get_subscriber_names_and_types_by_node(writer.node_name, writer.node_namespace)),
    }


def plain(value):
    if hasattr(value, "get_fields_and_field_types"):
        return {name: getattr(value, name) for name in value.get_fields_and_field_types()}
    return list(value)


if __name__ == "__main__":
    rclpy.init()
    node = rclpy.create_node("onlooker")
    seen = {topic: look_at(topic, kind) for topic, kind in zip(sys.argv[1::2], sys.argv[2::2], strict=True)}
    print(json.dumps(seen, default=plain))
    node.destroy_node()
    rclpy.shutdown()
