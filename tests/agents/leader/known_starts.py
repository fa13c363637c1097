"""What was heard of robots that have followed no plan."""

from __future__ import annotations

import numpy as np

from agents.thesis.stages.lost_robots import NOBODY, LostWay
from protocol.messages import Point


class KnownStarts:
    """Robots stand where they started, unless something else is said of the way that they have come."""

    def __init__(self, starts: dict[str, Point]) -> None:
        self.starts = starts
        self.came: dict[str, list[Point]] = {}

    def way(self, robot: str) -> LostWay:
        return LostWay(np.array([self.starts[robot]]), NOBODY)

    def behind(self, robot: str) -> np.ndarray:
        return np.array(self.came.get(robot, ())).reshape(-1, 2)
