"""A pilot that tries to crash. It knows where everything truly is, and now and then proposes nonsense."""

from __future__ import annotations

import cmath
import math
from collections.abc import Callable, Sequence
from random import Random
from typing import Final

import numpy as np

from agents.robot.perception.body import SteeredBody
from agents.robot.steering.commander import Command, Options
from agents.robot.steering.pilot import Manoeuvre
from agents.robot.steering.snapshot import Snapshot
from planning.plane import APART_M, beside, step_m
from protocol.messages import Point
from tests.hostile.floors import Floor

TACTICS: Final = {"body": 6, "obstacle": 2, "corner": 1, "travel": 2, "reverse": 1, "spin": 0.3, "nonsense": 1}
"""What the pilot rams or does for a second or two, and how often."""

NONSENSE: Final = (math.nan, math.inf, -math.inf, 1e9, -1e9, 40.0, -3.0, 0.0)

PUSHES_S: Final = 0.5
"""Time for which the pilot goes on pushing when its guard has stopped the robot."""

CLAIM_PITCH_M = 0.3
CLAIM_POINTS = 9


class HostilePilot:
    """Takes the place of :class:`agents.robot.steering.pilot.Pilot`.

    Args:
        body: of the robot.
        seed: decides on the tactics.
        floor: has the obstacles.
        bodies: returns where all other robots and all walkers truly are; metres in the plane.
        goal: where it drives first, to gain speed.
        insists_s: until when it does so, even if its guard stops it.
        spins: whether it mostly turns on the spot afterwards.
    """

    def __init__(
        self,
        body: SteeredBody,
        seed: list[int],
        floor: Floor,
        bodies: Callable[[], Sequence[Point]],
        goal: Point,
        insists_s: float,
        spins: bool = False,
        **_: object,
    ) -> None:
        self.body = body
        self._floor = floor
        self._bodies = bodies
        self._chance = Random(str(seed))
        self._spins = spins
        self._tactic = "travel"
        self._goal = goal
        self._until_s = insists_s
        self._aside_rad = 0.0
        self._drove_s = insists_s - PUSHES_S
        """When the robot last moved, or began a tactic."""
        self._claim = np.zeros((2, 2))
        self._has_stepped = False

    def rest(self, *_: object) -> None:
        """It never rests."""

    def propose(self, snapshot: Snapshot, _haste: float = 1.0) -> Options:
        """Full speed at its target, or failing that along any other course."""
        state = snapshot.state
        dynamics = self.body.dynamics
        here = complex(state.x_m, state.y_m)
        arm = self._aim(snapshot) - complex(state.x_m, state.y_m)
        bearing_rad = cmath.phase(arm) + self._aside_rad
        sign = -1.0 if self._tactic == "reverse" else 1.0
        course_rad = state.heading_rad + (math.pi if sign < 0.0 else 0.0)
        off_rad = math.remainder(bearing_rad - course_rad, math.tau)
        most_rad_s = dynamics.turning_rad_s
        turning_rad_s = most_rad_s if self._tactic == "spin" else 4.0 * off_rad
        headings_rad = bearing_rad + np.array([0.0, 0.6, -0.6, 0.0])
        speeds_m_s = dynamics.top_m_s * np.array([sign, sign, sign, 0.0])
        if self.body.takes != "velocities":
            speeds_m_s = np.abs(speeds_m_s)
            course_rad = bearing_rad
        elif (abs(off_rad) > 1.0 and abs(state.speed_m_s) < 0.3) or (self._spins and self._tactic == "spin"):
            speeds_m_s[:3] = 0.0
        if self._tactic == "back out":
            speeds_m_s[:3], turning_rad_s = -dynamics.top_m_s, 2.0 * self._aside_rad
            course_rad = bearing_rad = state.heading_rad + math.pi
        ends = here + np.outer(np.exp(1j * headings_rad), (0.0, 1.0, 2.5))
        options = Options(
            np.array([0.0, 0.7, 0.7, 1.4]),
            speeds_m_s,
            np.array([turning_rad_s, 0.0, -turning_rad_s, turning_rad_s]),
            headings_rad,
            np.stack([ends.real, ends.imag], axis=2),
        )
        bend_rad = CLAIM_PITCH_M * most_rad_s / max(abs(state.speed_m_s), 0.3)
        self._claim = _curve(complex(*snapshot.position), course_rad, bearing_rad, bend_rad)
        return self._spoil(options) if self._tactic == "nonsense" else options

    def conclude(self, _snapshot: Snapshot, command: Command) -> Manoeuvre:
        """It claims the ground up to its target, and beyond."""
        self._has_stepped = math.hypot(*command.drive.velocity) > 0.1
        return Manoeuvre(claim=self._claim, left_m=1.0)

    def _aim(self, snapshot: Snapshot) -> complex:
        position = snapshot.position
        floor = self._floor
        if self._has_stepped or abs(snapshot.state.turning_rad_s) > 0.9:
            self._drove_s = max(self._drove_s, snapshot.time_s)
        is_stopped = snapshot.time_s > self._drove_s + PUSHES_S
        if is_stopped or snapshot.time_s >= self._until_s or step_m(position, self._goal) < 0.3:
            self._choose(snapshot, is_stopped=is_stopped)
        if self._tactic in ("body", "reverse", "nonsense") and (bodies := self._bodies()):
            self._goal = min(bodies, key=lambda one: step_m(position, one))
        elif self._tactic != "travel":
            return complex(*beside(self._goal, position))
        return complex(*floor.head_for(position, self._goal, 0.3))

    def _choose(self, snapshot: Snapshot, *, is_stopped: bool) -> None:
        """Begin a tactic. A robot that its guard has stopped mostly takes a new run-up."""
        chance = self._chance
        position = snapshot.position
        now_s = snapshot.time_s
        (self._tactic,) = chance.choices([*TACTICS], [*TACTICS.values()])
        self._drove_s = now_s
        if self.body.backs_m_s and not self._spins and self._bodies() and chance.random() < 0.8:
            self._tactic = "back out"
        elif self._spins and chance.random() < 0.6:
            self._tactic = "spin"
        elif is_stopped and chance.random() < 0.6:
            self._tactic = "travel"
        elif self._tactic == "body" and not self._bodies():
            self._tactic = chance.choice(("travel", "corner", "obstacle"))
        self._until_s = now_s + chance.uniform(0.8, 2.5) * (0.4 if self._tactic in ("spin", "nonsense") else 1.0)
        self._aside_rad = chance.choice((0.0, 0.0, 0.0, 0.25, -0.25))
        walls = self._floor.obstacles @ (1.0, 1j)
        walls = walls[np.abs(walls[:, 0].real - position[0]) < APART_M]
        here = complex(*position)
        sides = walls[:, 1] - walls[:, 0]
        nearest = walls[:, 0] + sides * np.clip(((here - walls[:, 0]) / sides).real, 0.0, 1.0)
        targets = walls[:, 0] if self._tactic == "corner" else nearest
        ahead = here + cmath.rect(snapshot.state.speed_m_s, snapshot.state.heading_rad)
        goal = targets[np.abs(targets - ahead).argmin()]
        self._goal = self._floor.draw_place(chance, 0.3) if self._tactic == "travel" else (goal.real, goal.imag)

    def _spoil(self, options: Options) -> Options:
        """The same options with one kind of value broken, or with paths and a claim that begin elsewhere."""
        chance = self._chance
        values = chance.choice((*options, self._claim))
        if values.ndim > 1 and chance.random() < 0.5:
            values += chance.uniform(-2.0, 2.0), chance.uniform(-2.0, 2.0)
        else:
            values.flat[chance.choice((slice(None), chance.randrange(values.size)))] = chance.choice(NONSENSE)
        return options


def _curve(start: complex, course_rad: float, bearing_rad: float, bend_rad: float) -> np.ndarray:
    """A path (CLAIM_POINTS, 2) that turns from a course to a bearing, by ``bend_rad`` at most at each point."""
    points = [start]
    for _ in range(CLAIM_POINTS - 1):
        turn_rad = max(-bend_rad, min(math.remainder(bearing_rad - course_rad, math.tau), bend_rad))
        points.append(points[-1] + cmath.rect(CLAIM_PITCH_M, course_rad + 0.3 * turn_rad))
        course_rad += turn_rad
    return np.array([(one.real, one.imag) for one in points])
