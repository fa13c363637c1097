"""A driver that works until some time, and then does something wrong."""

from __future__ import annotations

import math
import threading
from collections.abc import Sequence

from agents.driver import Pose, Ranged

FOREVER = threading.Event()
"""Never set: who waits for it hangs."""


class BadDriver:
    """A body without inertia that goes bad: ``what`` names the method, and how it fails."""

    def __init__(self, name: str, what: str = "", from_s: float = 0.0, until_s: float = math.inf) -> None:
        if what == "__init__":
            raise OSError("no\nsuch port")
        self.name = name
        self.what = what
        self.from_s = from_s
        self.until_s = until_s
        self.now_s = 0.0
        self.place = (0.0, 0.0)
        self.way = []
        self.speed_m_s = 0.0
        self.valid_s = 0.0
        self.told: list[str] = []

    def bad(self, *whats: str) -> bool:
        return self.what in whats and self.from_s <= self.now_s < self.until_s

    def begin(self, x_m: float, y_m: float) -> None:
        self.place = (x_m, y_m)

    def advance(self, now_s: float) -> None:
        left_m = self.speed_m_s * max(0.0, min(now_s, self.valid_s) - self.now_s)
        self.now_s = now_s
        while self.way and left_m > 0.0 and not self.bad("blocked"):
            away_m = math.dist(self.place, self.way[0])
            share = min(1.0, left_m / away_m) if away_m else 1.0
            self.place = tuple(a + share * (b - a) for a, b in zip(self.place, self.way[0], strict=True))
            left_m -= share * away_m
            if share == 1.0:
                del self.way[0]

    def pose(self) -> Pose | None:
        if self.bad("hang"):
            FOREVER.wait()
        if self.bad("raise"):
            raise ValueError("out of order")
        answers = {
            "nothing": None,
            "nan": Pose(math.nan, 1.0),
            "tuple": self.place,
            "text": Pose("here", "there"),
            "unsure": Pose(*self.place, error_m=3.0),
            "jump": Pose(self.place[0] + 4.0, self.place[1]),
        }
        return answers[self.what] if self.bad(*answers) else Pose(*self.place, heading_rad=0.5)

    def drive(self, way: Sequence[tuple[float, float]], speed_m_s: float, valid_for_s: float) -> None:
        self.told.append("drive")
        if self.bad("drive"):
            self.way = []
            raise RuntimeError("motor")
        self.way, self.speed_m_s, self.valid_s = list(way), speed_m_s, self.now_s + valid_for_s

    def stop(self) -> None:
        self.told.append("stop")
        self.way = []

    def ranges(self) -> Sequence[Ranged]:
        lies = {
            "itself": [Ranged(self.place, 1.0, 0.1, to=self.name)],
            "stranger": [Ranged(self.place, 1.0, 0.1, to="robot77")],
            "negative": [Ranged(self.place, -1.0, 0.1)],
            "far": [Ranged((99.0, 99.0), 1.0, 0.1)],
            "number": 3.0,
        }
        return lies[self.what] if self.bad(*lies) else ()

    def blocked(self) -> str:
        return "a chair" if self.bad("blocked") else ""
