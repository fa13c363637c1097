"""A stand-in for a TurtleBot 4, with the rules of ``motion_control_node.cpp`` in iRobotEducation/create3_sim."""

import cmath
import math

import numpy as np
import shapely

from agents.ros2.bumpers import HAZARDS
from agents.ros2.messages import message
from tests.agents.ros2.virtual_turtlebot import TURTLEBOT, VirtualTurtleBot

RADIUS_M = 0.17
AXLE_M = 0.233
WHEEL_M_S = 0.306
WHEEL_M_S2 = 0.9
BACK_M = 0.15


class Create3(TURTLEBOT.Base):
    """It reverses only over floor that it has just crossed, and backs away from a cliff, which no scanner sees."""

    def __init__(self, node, at, cliff):
        super().__init__(node, "", at, stamped=True)
        self.refused_s = 0.0
        self.scaled_s = 0.0
        self.reflexes = 0
        self._cliff = cliff
        self._hazards = node.publisher("/hazard_detection", HAZARDS)
        self._wheels_m_s = np.zeros(2)
        self._room_m = 0.0
        self._backs_until_s = -math.inf

    def drive(self, speed_m_s, turning_rad_s, for_s):
        sensors = [self.at + cmath.rect(RADIUS_M, self.heading_rad + aside) for aside in (-1.1, -0.3, 0.3, 1.1)]
        is_at_cliff = shapely.intersects_xy(self._cliff, np.real(sensors), np.imag(sensors)).any()
        self._hazards.write(message(HAZARDS, detections=[{"type": 2}] * int(is_at_cliff)))
        if is_at_cliff:
            self.reflexes += self.now_s >= self._backs_until_s
            self._backs_until_s = self.now_s + 0.3
        if self.now_s < self._backs_until_s:
            speed_m_s = -0.14
            turning_rad_s = 0.0
        elif speed_m_s < 0.0 and self._room_m <= 0.0:
            speed_m_s = 0.0
            turning_rad_s = 0.0
            self.refused_s = self.refused_s + for_s
        goals_m_s = speed_m_s + 0.5 * AXLE_M * turning_rad_s * np.array([-1.0, 1.0])
        if (fastest_m_s := np.abs(goals_m_s).max()) > WHEEL_M_S + 1e-9:
            goals_m_s = goals_m_s * WHEEL_M_S / fastest_m_s
            self.scaled_s = self.scaled_s + for_s
        self._wheels_m_s += np.clip(goals_m_s - self._wheels_m_s, -for_s * WHEEL_M_S2, for_s * WHEEL_M_S2)
        left_m_s, right_m_s = self._wheels_m_s.tolist()
        self._room_m = min(self._room_m + for_s * 0.5 * (left_m_s + right_m_s), BACK_M)
        return 0.5 * (left_m_s + right_m_s), (right_m_s - left_m_s) / AXLE_M


class VirtualTurtleBot4(VirtualTurtleBot):
    """``cliff`` is a box x0, y0, x1, y1. Its odometry is exact, and in the map's frame."""

    PROFILE = "turtlebot4"

    def __init__(self, name, floor, cliff=(0, 0, 0, 0), **options):
        super().__init__(name, floor, **options)
        self._cliff = shapely.box(*cliff)

    def begin(self, x_m, y_m):
        self.robot = self
        self.base = Create3(self.domain, complex(x_m, y_m), self._cliff)
        self.base.now_s = 1000.0
        self._lidar = TURTLEBOT.Lidar(self.domain, self.base, self.floor.walls)

    def live(self, for_s):
        self.base.move(for_s)
        self.base.publish("map", self.base.at, self.base.heading_rad)
        self._lidar.publish()
