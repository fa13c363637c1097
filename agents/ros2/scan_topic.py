"""The topic of a robot's laser scans. Each scan is placed in the map by the robot's pose at the scan's stamp."""

from __future__ import annotations

from agents.core.frames import Place
from agents.driver import Scan
from agents.ros2.laser import LaserReader
from agents.ros2.locating.locator import Locator
from agents.ros2.middleware import Node
from agents.ros2.options import Ros2Options


class ScanTopic:
    """Subscribes to the topic that the option ``scan`` names, unless that option is empty."""

    def __init__(self, node: Node, options: Ros2Options, locator: Locator) -> None:
        topic = options.resolve(options.scan)
        self._locator = locator
        self._laser = LaserReader(topic, options.no_echo, options.body_sectors_deg)
        self._scans = node.subscription(topic, "sensor_msgs/LaserScan") if topic else None

    def take(self, frame: Place, real_s: float) -> Scan | None:
        """The latest scan, if it is new. ``frame`` is the odometry's frame in the map.

        Raises:
            ValueError: the message is no scan, its stamp fits no pose, or the scanner's pose is unknown.
        """
        if self._scans is None or (received := self._scans.take()) is None:
            return None
        mount, is_upside_down = self._locator.scanner(received.header.frame_id)
        place = self._locator.place
        silent_s = place.silent_s(self._locator.clock.now_s(real_s))
        return self._laser.read(received, place, frame, mount, is_upside_down=is_upside_down, silent_s=silent_s)
