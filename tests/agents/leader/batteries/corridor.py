"""A cheap model of a team: posts along one corridor, robots that pass each other, and batteries that always drain."""

from __future__ import annotations

import math
from dataclasses import dataclass, field

from agents.leader.batteries.charging_schedule import AWAY, Roll, Rota
from agents.leader.batteries.reserve import Reserve

PACE = 0.8
"""Share of their nominal speed of 1 m/s that robots really make."""


@dataclass
class Corridor:
    """Each step is a second. A post is kept by its robot until another one is there, unless that robot is overdue."""

    posts_m: list[float]
    robots: int
    battery_s: float = 360.0
    charge_s: float = 180.0
    rota: Rota = field(default_factory=lambda: Rota({}))

    def __post_init__(self) -> None:
        names = [f"robot{number}" for number in range(self.robots)]
        self.at_m = dict.fromkeys(names, 0.0) | dict(zip(names, self.posts_m, strict=False))
        self.charge = dict.fromkeys(names, 1.0)
        self.holders = dict(zip(self.posts_m, names, strict=False))
        self.time_s = 0
        self.least_charge = 1.0
        self.most_away = 0
        self.vacant_s: list[int] = []
        self.alarms_s: list[int] = []

    def roll(self) -> Roll:
        figures = {"battery_s": self.battery_s, "charge_s": self.charge_s}
        return Roll(
            reserves={
                name: Reserve(endurance_s=charge * self.battery_s, home_s=self.at_m[name], **figures)
                for name, charge in self.charge.items()
            },
            relays=set(self.holders.values()),
            at_home={name for name, at_m in self.at_m.items() if at_m == 0.0},
            posts=len(self.posts_m),
            most_posts=len(self.posts_m),
        )

    def run(self, duration_s: int) -> Corridor:
        for _ in range(duration_s):
            self.rota.update(roll := self.roll())
            self.alarms_s += [self.time_s] * bool(self.rota.unrelieved(roll))
            self._drive(self._goals())
            self.vacant_s += [self.time_s] * (len(self.holders) < len(self.posts_m))
            self.least_charge = min(self.least_charge, *self.charge.values())
            self.most_away = max(self.most_away, sum(duty in AWAY for duty in self.rota.duties.values()))
            self.time_s += 1
        return self

    def _goals(self) -> dict[str, float]:
        duties = self.rota.duties
        self.holders = {post: name for post, name in self.holders.items() if name not in self.rota.overdue}
        free = [name for name in duties if duties[name] not in AWAY and name not in self.holders.values()]
        goals = dict.fromkeys(duties, 0.0)
        wanted = [post for post in self.posts_m if post not in self.holders or duties[self.holders[post]] in AWAY]
        for post in sorted(wanted, reverse=True):
            if free:
                free.remove(name := min(free, key=lambda name: abs(self.at_m[name] - post)))
                goals[name] = post
                if self.at_m[name] == post:
                    self.holders[post] = name
        return goals | {name: post for post, name in self.holders.items()}

    def _drive(self, goals: dict[str, float]) -> None:
        for name, goal_m in goals.items():
            left_m = goal_m - self.at_m[name]
            self.at_m[name] = goal_m if abs(left_m) <= PACE else self.at_m[name] + math.copysign(PACE, left_m)
            charges = left_m == goal_m == 0.0
            self.charge[name] = min(self.charge[name] + (1 / self.charge_s if charges else -1 / self.battery_s), 1.0)
