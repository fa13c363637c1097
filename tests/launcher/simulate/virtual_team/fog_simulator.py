"""Simulators of the tests: a plain one with a truth of its own, and some that fail."""

# ruff: noqa: ARG002

import math

from agents.driver import Pose


class Fog:
    """Robots roll without slip on an endless plane. From 2 s on nobody sees anybody, and robot1 touches a wall."""

    def __init__(self, setup, heading_rad=0.0):
        self.now_s = 0.0
        self.seed = setup.seed
        self.poses = {name: Pose(*disc.start, heading_rad) for name, disc in setup.robots.items()}

    def step(self, until_s, wheels, people):
        for_s = until_s - self.now_s
        self.now_s = until_s
        for name, (speed, turning) in wheels.items():
            old = self.poses[name]
            heading = old.heading_rad + turning * for_s
            x = old.x_m + speed * for_s * math.cos(heading)
            y = old.y_m + speed * for_s * math.sin(heading)
            self.poses[name] = Pose(x, y, heading)

    def pose(self, robot):
        return self.poses[robot]

    def scan(self, robot, first_rad, count, reach_m):
        return [math.inf] * count

    def sees(self, one, other):
        return self.now_s < 2.0

    def contacts(self):
        return [("robot1", "wall"), *[("robot2", "robot1")] * (self.seed == 7)] if self.now_s > 2.0 else []


class Misplaced(Fog):
    def pose(self, robot):
        return Pose(0.0, 0.0, 0.0)


class Exploding(Fog):
    def pose(self, robot):
        return Pose(math.nan, 0.0, 0.0) if self.now_s > 0.5 else super().pose(robot)


class ShortScans(Fog):
    def scan(self, robot, first_rad, count, reach_m):
        return [1.0]


class Gossip(Fog):
    def contacts(self):
        return [("robot1", "cat")]
