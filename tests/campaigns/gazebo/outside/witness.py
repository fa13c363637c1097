"""Writes what happens in Gazebo, without ROS in between. Arguments: the file, and the robots' names.

Each line is JSON: the kind, a name, the machine's monotonic time, Gazebo's time, and then

========  ==================================================
pose      x, y, heading, speed and turning rate of a robot
command   the speed and the turning rate that it was sent
scan      Gazebo's time when the scan came out, and its ranges
touch     the two shapes that touch
========  ==================================================
"""

import json
import math
import signal
import sys
import threading
import time
from functools import partial
from pathlib import Path

from gz.msgs.clock_pb2 import Clock
from gz.msgs.contacts_pb2 import Contacts
from gz.msgs.laserscan_pb2 import LaserScan
from gz.msgs.odometry_pb2 import Odometry
from gz.msgs.twist_pb2 import Twist
from gz.transport import Node


def seconds(stamp):
    return round(stamp.sec + 1e-9 * stamp.nsec, 6)


class Witness:
    def __init__(self, file):
        self._file = file
        self._lock = threading.Lock()
        self._now_s = 0.0

    def _note(self, kind, name, *values):
        with self._lock:
            print(json.dumps([kind, name, time.monotonic(), *values]), file=self._file, flush=True)

    def clock(self, said):
        self._now_s = seconds(said.sim)

    def pose(self, name, said):
        at = said.pose.position
        turn = said.pose.orientation
        twist = said.twist
        heading = 2.0 * math.atan2(turn.z, turn.w)
        self._note("pose", name, seconds(said.header.stamp), at.x, at.y, heading, twist.linear.x, twist.angular.z)

    def command(self, name, said):
        self._note("command", name, self._now_s, said.linear.x, said.angular.z)

    def scan(self, name, said):
        self._note("scan", name, seconds(said.header.stamp), self._now_s, *(round(one, 2) for one in said.ranges))

    def touch(self, name, said):
        for contact in said.contact:
            self._note("touch", name, self._now_s, contact.collision1.name, contact.collision2.name)


def main():
    with Path(sys.argv[1]).open("w", encoding="utf-8") as file:
        node = Node()
        witness = Witness(file)
        node.subscribe(Clock, "/clock", witness.clock)
        for name in sys.argv[2:]:
            node.subscribe(Odometry, f"/{name}/odom", partial(witness.pose, name))
            node.subscribe(Twist, f"/{name}/cmd_vel", partial(witness.command, name))
            node.subscribe(LaserScan, f"/{name}/scan", partial(witness.scan, name))
            node.subscribe(Contacts, f"/{name}/contacts", partial(witness.touch, name))
        signal.pause()


if __name__ == "__main__":
    main()
