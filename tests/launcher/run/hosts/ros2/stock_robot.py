"""A stand-in for a TurtleBot 3 with Nav2, as it is sold: the example's base and AMCL, with scans, ranges and more."""

from __future__ import annotations

import cmath
import math
import runpy
import time
from typing import Any

import numpy as np

from agents.ros2.messages import message
from agents.ros2.middleware import Node
from agents.ros2.ranging.topics import RANGE
from planning.environment import Environment
from tests.places import ROOT

EXAMPLE = runpy.run_path(str(ROOT / "examples" / "ros2_robot.py"))
RAYS = 90
CELL_M = 0.1


def grid_of(floor: Environment, shift: complex = 0j, yaw_rad: float = 0.0) -> Any:
    """The floor as a map server publishes it."""
    west, south, east, north = floor.bounds
    xs, ys = np.meshgrid(np.arange(west - 0.45, east + 0.5, CELL_M), np.arange(south - 0.45, north + 0.5, CELL_M))
    cells = np.where(floor.contains(np.column_stack([xs.ravel(), ys.ravel()])), 0, 100)
    origin = EXAMPLE["pose"](complex(west - 0.5, south - 0.5) + shift, yaw_rad)
    info = {"resolution": CELL_M, "width": xs.shape[1], "height": xs.shape[0], "origin": origin}
    return message("nav_msgs/OccupancyGrid", header={"frame_id": "map"}, info=info, data=cells.tolist())


def ranges_from(floor: Environment, at: complex, heading_rad: float) -> list[float]:
    """The distance to the nearest wall along each ray."""
    ends = floor.walls[:, :, 0] + 1j * floor.walls[:, :, 1] - at
    turned = ends[None] * np.exp(-1j * (heading_rad + math.tau * np.arange(RAYS) / RAYS))[:, None, None]
    a = turned[..., 0]
    b = turned[..., 1]
    with np.errstate(all="ignore"):
        along = a.real + (b.real - a.real) * a.imag / (a.imag - b.imag)
    return np.where((a.imag * b.imag <= 0.0) & (along > 0.0), along, np.inf).min(axis=1).tolist()


class StockRobot:
    """Its scanner's clock is ``scanner_late_s`` behind that of its base. Without ``localised``, AMCL says nothing."""

    def __init__(
        self,
        node: Node,
        floor: Environment,
        at: complex,
        namespace: str = "",
        *,
        scanner_late_s: float = 0.0,
        localised: bool = True,
    ) -> None:
        self.base = EXAMPLE["Base"](node, namespace, at, stamped=True)
        self.base.now_s = time.time()
        self._scanned_s = 0.0
        self._amcl = EXAMPLE["Amcl"](node, namespace, self.base, 0.06)
        if not localised:
            self._amcl.SCAN_S = math.inf
            self._amcl._scanned_s = 0.0
        self._floor = floor
        self._late_s = scanner_late_s
        self._scans = node.publisher(f"{namespace}/scan", "sensor_msgs/LaserScan")
        self._watchdog = node.publisher(f"{namespace}/cmd_vel/watchdog", "std_msgs/Float64")
        self._batteries = node.publisher(f"{namespace}/battery_state", "sensor_msgs/BatteryState")
        self._ranges = node.publisher(f"{namespace}/uwb", RANGE)  # within one process, DDS wants the same fields
        self._maps = node.publisher(f"{namespace}/map", "nav_msgs/OccupancyGrid", latched=True)
        self._maps.write(grid_of(floor))

    def step(self) -> None:
        """Move up to now, and publish what is due."""
        base = self.base
        base.move(time.time() - base.now_s)
        self._amcl.publish()
        if base.now_s >= self._scanned_s + 0.2:
            self._scanned_s = base.now_s
            ranges = ranges_from(self._floor, base.at - cmath.rect(0.032, base.heading_rad), base.heading_rad)
            header = EXAMPLE["header"](base.now_s - self._late_s, "base_scan")
            limits = {"angle_increment": math.tau / RAYS, "range_min": 0.12, "range_max": 8.0}
            self._scans.write(message("sensor_msgs/LaserScan", header=header, **limits, ranges=ranges, intensities=[]))
            self._ranges.write(message(RANGE, header=EXAMPLE["header"](base.now_s, "tag"), range=4.0))
            self._batteries.write(
                message("sensor_msgs/BatteryState", percentage=83.0, cell_voltage=[], cell_temperature=[])
            )
