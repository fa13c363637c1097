"""Drivers as users may write them. They share no code with Sightline's own bodies."""

import cmath
import math
from collections import deque

from agents.driver import Driver, Pose, WheelLimits

STEP_S = 0.01


class LateBody(Driver):
    """Obeys each command after ``late_s``."""

    def __init__(self, _name, late_s=0.1):
        self.late_s = late_s
        self.commands = deque()
        self.now_s = 0.0
        self.at = 0j
        self.command = None
        self.until_s = 0.0
        self.speed_m_s = 0.0

    def begin(self, x_m, y_m):
        self.at = complex(x_m, y_m)

    def tell(self, command, valid_for_s):
        self.commands.append((self.now_s + self.late_s, command, valid_for_s))

    def stop(self):
        self.tell(None, 0.0)

    def advance(self, now_s):
        while self.now_s + STEP_S <= now_s:
            while self.commands and self.commands[0][0] <= self.now_s:
                _, command, valid_for_s = self.commands.popleft()
                self.command = command or self.command
                self.until_s = self.now_s + valid_for_s
            if self.command is not None:
                self.step(self.now_s < self.until_s)
            self.now_s += STEP_S


def approach(value, wanted, gain):
    return value + max(-gain * STEP_S, min(gain * STEP_S, wanted - value))


class Omni(LateBody):
    """Takes paths, drives in any direction, and gives no heading."""

    def pose(self):
        return Pose(self.at.real, self.at.imag)

    def drive(self, way, speed_m_s, valid_for_s):
        self.tell(([complex(*point) for point in way], speed_m_s), valid_for_s)

    def step(self, obeys):
        way, speed_m_s = self.command
        self.speed_m_s = approach(self.speed_m_s, speed_m_s * obeys, 3.0)
        left_m = STEP_S * self.speed_m_s
        while way and abs(way[0] - self.at) <= left_m:
            left_m = left_m - abs(way[0] - self.at)
            self.at = way.pop(0)
        if way:
            self.at += cmath.rect(left_m, cmath.phase(way[0] - self.at))


class Base(LateBody):
    """Takes velocities, and turns slowly."""

    heading_rad = turning_rad_s = 0.0

    def pose(self):
        return Pose(self.at.real, self.at.imag, math.remainder(self.heading_rad, math.tau))

    def wheel_limits(self):
        return WheelLimits(gain_m_s2=1.0, turning_rad_s=1.0, turn_gain_rad_s2=3.2, latency_s=0.15)

    def drive(self, *_):
        raise AssertionError("it takes velocities")

    def set_velocity(self, speed_m_s, turning_rad_s, valid_for_s):
        assert abs(turning_rad_s) <= 1.0
        self.tell((speed_m_s, turning_rad_s), valid_for_s)

    def step(self, obeys):
        self.speed_m_s = approach(self.speed_m_s, self.command[0] * obeys, 1.0)
        self.turning_rad_s = approach(self.turning_rad_s, self.command[1] * obeys, 3.2)
        self.heading_rad += STEP_S * self.turning_rad_s
        self.at += cmath.rect(STEP_S * self.speed_m_s, self.heading_rad)
