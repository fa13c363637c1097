"""A simulated TurtleBot 3 Burger with Nav2's AMCL, with the quirks of the real one, for those who have none at hand.

    sightline new office --profile turtlebot3 --robots 1    # then add `driver = "ros2"` under [robots]
    python examples/ros2_turtlebot.py office.toml
    sightline run office.toml                               # in a second terminal

It stands at the scenario's first start. Its scanner sees the walls of the scenario's map, and no people. It comes
with the watchdog that a real one needs.
"""

import argparse
import cmath
import math
import time
from collections import deque
from pathlib import Path

import numpy as np
from ros2_robot import PERIOD_S, Amcl, Base, header

from agents.ros2.messages import message
from agents.ros2.transport import Node, open_node
from launcher.describe.scenario_file.preparation import prepare
from planning.arrays import Floats


class Burger(Base):
    """Each servo rejects a speed above its limit, and keeps the last one (ROBOTIS-GIT/turtlebot3, issue 765)."""

    SLIP = 0.02
    AXLE_M = 0.16
    WHEEL_M_S = 0.2051
    WHEEL_M_S2 = 2.5

    def __init__(self, node: Node, at: complex) -> None:
        super().__init__(node, "", at, stamped=True)
        self.rejected = 0
        """How often a servo has rejected a speed."""
        self._goals_m_s = np.zeros(2)
        self._wheels_m_s = np.zeros(2)

    def drive(self, speed_m_s: float, turning_rad_s: float, for_s: float) -> tuple[float, float]:
        """What the left and the right wheel make of a command."""
        goals_m_s = speed_m_s + 0.5 * self.AXLE_M * turning_rad_s * np.array([-1.0, 1.0])
        allowed = np.abs(goals_m_s) <= self.WHEEL_M_S
        most_m_s = for_s * self.WHEEL_M_S2
        self._goals_m_s[allowed] = goals_m_s[allowed]
        self.rejected += not allowed.all()
        self._wheels_m_s += np.clip(self._goals_m_s - self._wheels_m_s, -most_m_s, most_m_s)
        left_m_s, right_m_s = self._wheels_m_s.tolist()
        return 0.5 * (left_m_s + right_m_s), (right_m_s - left_m_s) / self.AXLE_M


class Lidar:
    """An LDS-01. It spins clockwise, is stamped after its last ray, and gives 0 where it has no echo.

    Args:
        node: of the robot.
        base: carries it.
        walls: (w, 2, 2) metres.
    """

    RAYS = 360
    SWEEP_S = 0.2
    LEAST_M = 0.12
    MOST_M = 3.5
    NOISE_M = 0.015
    FAILS = 0.05
    AHEAD_M = -0.032
    TIMING = (0.0, -1.0)
    """When the first and the last ray of a message are measured, in sweeps after its stamp."""

    def __init__(self, node: Node, base: Base, walls: Floats) -> None:
        self.walls = walls @ np.array([1.0, 1.0j])
        self.ranges_m = np.zeros(self.RAYS)
        self._base = base
        self._scans = node.publisher("/scan", "sensor_msgs/LaserScan")
        self._track: deque[tuple[float, complex, float]] = deque(maxlen=100)
        self._scanned_s = -math.inf
        self._chance = np.random.default_rng(1)

    def publish(self) -> None:
        """Publish a scan if the head has gone round."""
        base = self._base
        self._track.append((base.now_s, base.at + cmath.rect(self.AHEAD_M, base.heading_rad), base.heading_rad))
        if base.now_s < self._scanned_s + self.SWEEP_S - 1e-6:
            return
        self._scanned_s = base.now_s
        stamp_s = base.now_s - max(self.TIMING) * self.SWEEP_S
        times_s, places, headings_rad = map(np.array, zip(*self._track, strict=True))
        rays_s = stamp_s + self.SWEEP_S * np.linspace(*self.TIMING, self.RAYS)
        step_rad = math.tau / self.RAYS
        directions_rad = np.interp(rays_s, times_s, headings_rad) + step_rad * np.arange(self.RAYS)
        walls = self.walls[np.abs(self.walls - base.at).min(axis=1) < self.MOST_M + np.abs(np.diff(self.walls)[:, 0])]
        # Each ray is turned onto the real axis.
        turned = (walls - np.interp(rays_s, times_s, places)[:, None, None]) / np.exp(1j * directions_rad)[
            :, None, None
        ]
        start = turned[..., 0]
        end = turned[..., 1]
        crosses = (start.imag > 0.0) != (end.imag > 0.0)
        along_m = start.real + (end - start).real * start.imag / np.where(crosses, (start - end).imag, 1.0)
        ranges_m = np.where(crosses & (along_m > 0.0), along_m, math.inf).min(axis=1, initial=math.inf)
        ranges_m += self._chance.normal(0.0, self.NOISE_M, self.RAYS)
        echoes = (ranges_m >= self.LEAST_M) & (ranges_m <= self.MOST_M) & (self._chance.random(self.RAYS) > self.FAILS)
        self.ranges_m = np.where(echoes, ranges_m, 0.0)
        scan = message(
            "sensor_msgs/LaserScan",
            header=header(stamp_s, "base_scan"),
            angle_max=math.tau - step_rad,
            angle_increment=step_rad,
            time_increment=self.SWEEP_S / self.RAYS,
            scan_time=self.SWEEP_S,
            range_min=self.LEAST_M,
            range_max=self.MOST_M,
            ranges=self.ranges_m.tolist(),
        )
        self._scans.write(scan)


class TurtleBot:
    """The whole robot, after a rough initial pose in RViz. Its battery lasts for two hours, from 100 to 28 %."""

    def __init__(self, node: Node, at: complex, walls: Floats, now_s: float) -> None:
        self.base = Burger(node, at)
        self.base.now_s = self._began_s = self._charged_s = now_s
        self.amcl = Amcl(node, "", self.base, 0.5)
        self.lidar = Lidar(node, self.base, walls)
        self._heartbeats = node.publisher("/cmd_vel/watchdog", "std_msgs/Float64")
        self._battery = node.publisher("/battery_state", "sensor_msgs/BatteryState")

    def live(self, for_s: float) -> None:
        """Move, and publish what is due."""
        self.base.move(for_s)
        self.lidar.publish()
        self.amcl.publish()
        self._heartbeats.write(message("std_msgs/Float64", data=self.base.timeout_s))
        if (now_s := self.base.now_s) >= self._charged_s + 0.5:
            self._charged_s = now_s
            percentage = 100.0 - 72.0 * (now_s - self._began_s) / 7200.0
            self._battery.write(message("sensor_msgs/BatteryState", header=header(now_s, ""), percentage=percentage))


def main() -> None:
    """Move and publish, fifty times a second."""
    parser = argparse.ArgumentParser(description="Simulates a TurtleBot 3 with AMCL.")
    parser.add_argument("scenario", type=Path, help="gives its map and its start")
    parser.add_argument("--zenoh-router", default="", metavar="ENDPOINT", help="use rmw_zenoh instead of DDS")
    options = parser.parse_args()
    prepared = prepare(options.scenario, lambda _: None)
    node = open_node(zenoh_router=options.zenoh_router, name="turtlebot3_node")
    robot = TurtleBot(node, complex(*prepared.mission.robots[0].start), prepared.environment.walls, time.time())
    moved_s = time.monotonic()
    while True:
        time.sleep(PERIOD_S)
        passed_s = time.monotonic() - moved_s
        moved_s += passed_s
        robot.live(passed_s)


if __name__ == "__main__":
    main()
