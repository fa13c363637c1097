"""A ``sensor_msgs/LaserScan`` as a scan in the frame of the map."""

from __future__ import annotations

import math
from typing import Any

from agents.driver import Scan
from agents.ros2.body_place import FITS_S, BodyPlace, Place


def scan_of(message: Any, place: BodyPlace, mount: Place, topic: str) -> Scan:
    """The scan, with its special ranges read as REP 117 defines them.

    Args:
        message: as it came.
        place: knows where the body was.
        mount: the scanner's place on the body: metres ahead and to the left, and its heading in radians.
        topic: of the message, for the text of an error.

    Raises:
        ValueError: no pose has a stamp near to that of the scan.
    """
    pose = place.sensor_pose(message, mount)
    if pose is None:
        raise ValueError(f"no pose has a stamp within {FITS_S} s of the scans on {topic}; give both the same clock")
    least_m, most_m = message.range_min, message.range_max
    ranges_m = [
        least_m if one == -math.inf else one if least_m <= one <= most_m else math.inf for one in message.ranges
    ]
    return Scan(pose, message.angle_min, message.angle_increment, ranges_m)
