"""Persons and passers-by who give way to nobody, and mostly try to get in front of a robot."""

from __future__ import annotations

import cmath
import math
from collections.abc import Sequence
from random import Random
from typing import Final, Protocol

from planning.plane import beside, step_m
from protocol.messages import Point
from tests.hostile.floors import Floor
from tests.hostile.scenes import WALKER_M, Walker

TACTICS: Final = {"aim": 3, "cut in": 2, "overtake": 2, "wall": 1, "teammate": 1, "leave": 3, "stand": 1}
"""What a walker does for a second or two, and how often. They change from one to the next as sharply as they can."""

THINKS_S: Final = 0.1

PRESSES_M: Final = 0.03
"""A walker who has run into a robot gets no deeper, and then leaves."""


class Quarry(Protocol):
    """A body as a walker sees it. Metres and m/s in the plane."""

    place: Point
    velocity: complex
    radius_m: float

    def gap_m(self, point: Point) -> float: ...


class Walk:
    """One walker on the way."""

    def __init__(self, walker: Walker, floor: Floor, seed: str) -> None:
        self.place = walker.start
        self.velocity = 0j
        self.radius_m = WALKER_M
        self._walker = walker
        self._floor = floor
        self._chance = Random(seed)
        self._room = floor.room(WALKER_M)
        self._clear_m = WALKER_M + (0.02 if walker.gain_m_s2 == math.inf else 0.2)
        self._tactic = "stand"
        self._until_s = walker.stands_s
        self._thinks_s = 0.0
        self._goal = walker.start
        self._wanted = 0j
        self._side = 1.0

    def step(self, robots: Sequence[Quarry], others: Sequence[Quarry], now_s: float, for_s: float) -> None:
        """Walk for a short time. Walls, robots and some other walkers stop the walker at once."""
        if now_s >= self._thinks_s:
            self._thinks_s, self._wanted = now_s + THINKS_S - 1e-6, self._think(robots, now_s)
        if change := self._wanted - self.velocity:
            self.velocity += change * min(self._walker.gain_m_s2 * for_s / abs(change), 1.0)
        there = self.place[0] + for_s * self.velocity.real, self.place[1] + for_s * self.velocity.imag
        if any(self._presses(one, there) for one in (*robots, *others)) or not self._room.line_of_sight(
            self.place, there
        ):
            self.velocity = 0j
            self._choose("leave", now_s)
        else:
            self.place = self._floor.settle(there)

    def gap_m(self, point: Point) -> float:
        return step_m(self.place, point) - WALKER_M

    def _presses(self, robot: Quarry, there: Point) -> bool:
        return robot.gap_m(there) < min(WALKER_M - PRESSES_M, robot.gap_m(self.place))

    def _choose(self, tactic: str, now_s: float) -> None:
        chance = self._chance
        self._tactic, self._until_s, self._side = tactic, now_s + chance.uniform(0.5, 2.2), chance.choice((-1.0, 1.0))
        self._goal = self._floor.draw_place(chance, 0.2)
        if tactic == "leave":
            self._goal = max(self._goal, self._floor.draw_place(chance, 0.2), key=lambda one: step_m(one, self.place))
        if tactic == "wall":  # the nearest point of the floor lies at a wall
            self._goal = self.place[0] + chance.uniform(-9.0, 9.0), self.place[1] + 9.0 * self._side

    def _think(self, robots: Sequence[Quarry], now_s: float) -> complex:
        """The velocity that the walker wants."""
        if now_s >= self._until_s and self._walker.goal is not None:
            self._tactic = "leave"
            self._goal = self._walker.goal if now_s < self._walker.returns_s else self._walker.start
        elif now_s >= self._until_s:
            (tactic,) = self._chance.choices([*TACTICS], [*TACTICS.values()])
            is_in_way = not robots[0].velocity and step_m(self.place, robots[0].place) < 1.5
            self._choose("leave" if is_in_way and self._chance.random() < 0.8 else tactic, now_s)
        if self._tactic == "stand":
            return 0j
        robot = robots[-1] if self._tactic == "teammate" else robots[0]
        ahead = cmath.rect(1.0, cmath.phase(robot.velocity))
        touch_m = robot.radius_m + WALKER_M
        is_behind = ((complex(*beside(self.place, robot.place)) - complex(*robot.place)) / ahead).real < 0.1
        offset = {
            "aim": 0.3 * robot.velocity,
            "cut in": 0.8 * robot.velocity + touch_m * ahead,
            "overtake": ahead * (complex(0.6, self._side * (touch_m + 0.1)) if is_behind else 0.5 * touch_m),
            "teammate": ahead * complex(0.0, self._side * (touch_m + 0.15)),
        }.get(self._tactic)
        goal = self._goal if offset is None else (robot.place[0] + offset.real, robot.place[1] + offset.imag)
        arm = complex(*self._floor.head_for(self.place, goal, self._clear_m)) - complex(*self.place)
        return 0j if abs(arm) < 0.08 else self._walker.speed_m_s * arm / abs(arm)
