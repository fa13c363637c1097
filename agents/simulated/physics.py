"""Runs a third-party simulator in step with a mission, checks its answers, and records its ground truth."""

from __future__ import annotations

import math
from collections.abc import Callable, Mapping
from functools import partial
from itertools import combinations
from typing import TypeVar

import numpy as np

from agents.core.wheel_limits import TICK_S
from agents.simulated.bodies.scanner import RAYS, REACH_M
from agents.simulated.bodies.simulator_body import SimulatorBody
from agents.simulated.scenery import SimulatorChoice
from agents.simulator import METHODS, SIMULATORS, THING, WALL, Simulator, SimulatorSetup, Testimony, Touch
from planning.arrays import Floats
from protocol.messages import Point

AnswerT = TypeVar("AnswerT")


class SimulatorFault(ValueError):
    """A simulator has failed. The text is one sentence."""


class Physics:
    """The simulator of one mission.

    Args:
        choice: the simulator's class and options.
        setup: the floor and the bodies that the simulator is given.

    Raises:
        SimulatorFault: the simulator cannot be built. Once the simulator has failed, all methods raise this too.
    """

    def __init__(self, choice: SimulatorChoice, setup: SimulatorSetup) -> None:
        self.testimony = Testimony()
        self._name = choice.simulator
        self._now_s = 0.0
        self._robots = tuple(setup.robots)
        self._fault: SimulatorFault | None = None
        self._bodies: dict[str, SimulatorBody] = {}

        simulator_class = SIMULATORS.load(choice.simulator, choice.folder, METHODS)
        self._simulator: Simulator = self._ask("__init__", lambda: simulator_class(setup, **choice.options))
        for robot, disc in setup.robots.items():
            place, _ = self._ask("pose", partial(self._pose, robot))
            if math.dist(place, disc.start) > disc.radius_m:
                raise SimulatorFault(
                    f"world.simulator '{self._name}' begins with {robot} at ({place[0]:.2f}, {place[1]:.2f}) m, away "
                    "from its start; put each robot where the setup says"
                )

    def adopt(self, robot: str, body: SimulatorBody) -> SimulatorBody:
        """Register a robot's body and return it. If an earlier process has registered a body, return that body."""
        return self._bodies.setdefault(robot, body)

    def tick(self, now_s: float, people: Mapping[str, Point]) -> None:
        """Move all robots for one tick from a mission time on, among people at these positions."""
        self._now_s = now_s
        wheels = dict.fromkeys(self._robots, (0.0, 0.0)) | {
            robot: body.command(now_s) for robot, body in self._bodies.items()
        }
        self._ask("step", lambda: self._simulator.step(now_s + TICK_S, wheels, people))

        poses = self._ask("pose", lambda: {robot: self._pose(robot) for robot in self._robots})
        contacts = self._ask("contacts", self._contacts)
        self.testimony.touches.extend(Touch(now_s, robot, other, poses[robot][0]) for robot, other in contacts)
        touching = {name for contact in contacts for name in contact}
        for robot, body in self._bodies.items():
            body.moved(*poses[robot], now_s, is_touching=robot in touching)

    def scan(self, robot: str, _place: Point, first_rad: float, _now_s: float, reach_m: float = REACH_M) -> Floats:
        """The true ranges of a robot's scanner, as a :data:`~agents.simulated.bodies.scanner.RayCast` gives them."""

        def ranges_m() -> Floats:
            found = np.array(self._simulator.scan(robot, first_rad, RAYS, reach_m), dtype=np.float64)
            if found.shape != (RAYS,) or not np.all(found >= 0.0):
                raise ValueError(f"the answer is not {RAYS} distances, with infinity for no hit")
            return found

        return self._ask("scan", ranges_m)

    def sees(self, one: Point, other: Point) -> bool:
        """Whether nothing stops radio and ranges between two positions; metres, map frame."""
        return self._ask("sees", lambda: bool(self._simulator.sees(one, other)))

    def witness(self, now_s: float, places: list[Point]) -> None:
        """Note which peers see each other, from their positions in roster order."""
        sights = np.eye(len(places), dtype=np.bool_)
        for i, j in combinations(range(len(places)), 2):
            sights[i, j] = sights[j, i] = self.sees(places[i], places[j])
        self.testimony.times_s.append(now_s)
        self.testimony.sights.append(sights)

    def _pose(self, robot: str) -> tuple[Point, float]:
        pose = self._simulator.pose(robot)
        if pose.heading_rad is None or not math.isfinite(pose.x_m + pose.y_m + pose.heading_rad):
            raise ValueError(f"{robot} has no finite position and heading")
        return (float(pose.x_m), float(pose.y_m)), float(pose.heading_rad)

    def _contacts(self) -> list[tuple[str, str]]:
        contacts = sorted({(robot, other) for robot, other in self._simulator.contacts()})
        for robot, other in contacts:
            if robot not in self._robots or other not in (WALL, THING, *self._robots):
                raise ValueError(f"({robot!r}, {other!r}) is not a robot with '{WALL}', '{THING}' or another robot")
        return contacts

    def _ask(self, method: str, call: Callable[[], AnswerT]) -> AnswerT:
        """Return a call's result. A failure is raised again at the next tick, as peers catch their radios' errors."""
        if self._fault is not None:
            raise self._fault
        try:
            return call()
        except Exception as problem:
            said = " ".join(f"{type(problem).__name__}: {problem}".split())[:200]
            self._fault = SimulatorFault(
                f"world.simulator '{self._name}' failed in {method}() at {self._now_s:.2f} s ({said}); correct it, or "
                "world.options"
            )
            raise self._fault from problem
