"""Does one thing to a running Gazebo. Arguments: the name of a function here, and its arguments as a JSON list."""

import json
import math
import os
import queue
import sys
import time
from pathlib import Path

from gz.msgs.boolean_pb2 import Boolean
from gz.msgs.image_pb2 import Image
from gz.msgs.pose_pb2 import Pose
from gz.msgs.twist_pb2 import Twist
from gz.msgs.world_control_pb2 import WorldControl
from gz.transport import Node

ANSWERS_S = 30


def request(node, service, message):
    answered, answer = node.request(f"/world/sightline/{service}", message, type(message), Boolean, 1000 * ANSWERS_S)
    if not (answered and answer.data):
        sys.exit(f"Gazebo did not accept the request {service}")


def pause(node, seconds):
    request(node, "control", WorldControl(pause=True))
    time.sleep(seconds)
    request(node, "control", WorldControl(pause=False))


def photograph(node, file, x, y, z):
    """Save a picture from this position as PPM. The camera renders only while it has a subscriber."""
    request(node, "set_pose", Pose(name="Camera", position={"x": x, "y": y, "z": z}, orientation={"w": 1.0}))
    pictures = queue.Queue()
    node.subscribe(Image, "/camera", pictures.put)
    pictures.get(timeout=ANSWERS_S)  # it may be from before the move
    picture = pictures.get(timeout=ANSWERS_S)
    Path(file).write_bytes(f"P6 {picture.width} {picture.height} 255\n".encode() + picture.data)


def ram(node, name, x, y, heading):
    """Put a robot down, and let it drive straight on."""
    wheels = node.advertise(f"/{name}/cmd_vel", Twist)
    turn = {"z": math.sin(0.5 * heading), "w": math.cos(0.5 * heading)}
    request(node, "set_pose", Pose(name=name, position={"x": x, "y": y}, orientation=turn))
    for _ in range(10):  # discovery may lose the first ones
        wheels.publish(Twist(linear={"x": 0.2}))
        time.sleep(0.1)


if __name__ == "__main__":
    gazebo = Node()
    {"pause": pause, "photograph": photograph, "ram": ram}[sys.argv[1]](gazebo, *json.loads(sys.argv[2]))
    os._exit(0)  # a callback that runs during Python's shutdown aborts the process
