"""A robot with two driven wheels, as a driver for Sightline: docs/reference/drivers.md explains its methods."""

import math

from agents.driver import Pose


class TwoWheels:
    """Drives along its way by turning towards the next waypoint. It is simulated: a real one would ask its encoders."""

    def __init__(self, name, axle_m=0.3, wheel_m_s=1.2):
        self.name = name
        self.axle_m = axle_m
        self.wheel_m_s = wheel_m_s
        self.way = []
        self.speed_m_s = 0.0
        self.until_s = 0.0
        self.x_m = self.y_m = self.heading_rad = self.now_s = 0.0

    def pose(self):
        return Pose(self.x_m, self.y_m, self.heading_rad, error_m=0.0)

    def drive(self, way, speed_m_s, valid_for_s):
        self.way, self.speed_m_s, self.until_s = list(way), speed_m_s, self.now_s + valid_for_s

    def stop(self):
        self.way = []

    def begin(self, x_m, y_m):
        self.x_m = x_m
        self.y_m = y_m

    def advance(self, now_s):
        while self.now_s < now_s:
            step_s = min(0.02, now_s - self.now_s)
            left_m, right_m = (step_s * speed for speed in self.wheels())
            self.heading_rad += (right_m - left_m) / self.axle_m
            self.x_m += 0.5 * (left_m + right_m) * math.cos(self.heading_rad)
            self.y_m += 0.5 * (left_m + right_m) * math.sin(self.heading_rad)
            self.now_s += step_s

    def wheels(self):
        """Speeds of the left and the right wheel: turn towards the next waypoint, then drive there."""
        while self.way and math.dist((self.x_m, self.y_m), self.way[0]) < 0.05:
            del self.way[0]
        if not self.way or self.now_s >= self.until_s:
            return 0.0, 0.0
        x_m, y_m = self.way[0]
        error_rad = math.remainder(math.atan2(y_m - self.y_m, x_m - self.x_m) - self.heading_rad, math.tau)
        turn_m_s = max(-0.5, min(0.5, error_rad)) * self.axle_m * 4.0
        ahead_m_s = min(self.speed_m_s, self.wheel_m_s - abs(turn_m_s)) if abs(error_rad) < 0.2 else 0.0
        return ahead_m_s - turn_m_s, ahead_m_s + turn_m_s
