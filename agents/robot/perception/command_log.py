"""Keeps a robot's latest commands, and predicts its motion from them. Times are seconds of the peer's clock."""

from __future__ import annotations

import cmath
import math
from collections import deque
from typing import Final, NamedTuple

from planning.guard.body import Body, BodyState, next_speed
from protocol.messages import Point

STEP_S: Final = 0.05
"""Greatest time step with which the motion of the wheels is integrated."""

KEPT_S: Final = 2.5
"""A command is remembered for this long after the body should have stopped from it."""

RECKONED_S: Final = 1.0
"""The body's motion is remembered for this long."""


class Told(NamedTuple):
    """One command. The body obeys it from ``from_s`` to ``until_s``, both shifted by the body's delay."""

    from_s: float
    until_s: float
    speed_m_s: float
    turning_rad_s: float


class _Step(NamedTuple):
    """The mean speed and turning rate of the body during one time step."""

    end_s: float
    for_s: float
    speed_m_s: float
    turning_rad_s: float


class CommandLog:
    """Keeps a robot's commands, and simulates a body that obeys them as the scenario says.

    Args:
        body: the robot's body, which stands still at first.
    """

    def __init__(self, body: Body) -> None:
        self.body = body
        self._top_m_s = body.top_m_s
        self.drove_s = -math.inf
        """The time of the last command that had a speed."""
        self._told: deque[Told] = deque()
        self._time_s = -math.inf
        """The time up to which the body has been simulated, without its delay."""
        self._speed_m_s = 0.0
        """The speed that the body will have when a command given at ``_time_s`` takes effect."""
        self._turning_rad_s = 0.0
        """The turning rate that the body will have when a command given at ``_time_s`` takes effect."""
        self._steps: deque[_Step] = deque()

    def tell(self, speed_m_s: float, turning_rad_s: float, for_s: float, now_s: float) -> None:
        """Note a command, which replaces the one before."""
        self._live(now_s)
        told = self._told
        self.drove_s = now_s if speed_m_s else self.drove_s
        if told and told[-1].until_s > now_s:
            last = told[-1]
            told[-1] = Told(last.from_s, now_s, last.speed_m_s, last.turning_rad_s)
        if speed_m_s or turning_rad_s:
            told.append(Told(now_s, now_s + for_s, speed_m_s, turning_rad_s))
        while told and told[0].until_s < now_s - self.body.stands_after_s - KEPT_S:
            told.popleft()
        while self._steps and self._steps[0].end_s <= now_s - self.body.usual_s - RECKONED_S:
            self._steps.popleft()

    def rest_of_command(self, time_s: float) -> tuple[float, float, float]:
        """The speed and the turning rate of the last command, and its remaining duration at ``time_s``."""
        if not self._told or time_s >= (last := self._told[-1]).until_s:
            return 0.0, 0.0, 0.0
        return last.speed_m_s, last.turning_rad_s, last.until_s - time_s

    def turnings_rad_s(self, since_s: float) -> float:
        """The spread (maximum - minimum) of the turning rates commanded since a time, with zero included."""
        rates_rad_s = [0.0, *(one.turning_rad_s for one in self._told if one.until_s > since_s)]
        return max(rates_rad_s) - min(rates_rad_s)

    def fastest_m_s(self, time_s: float, brake_m_s2: float, late_s: float) -> float:
        """The greatest speed at a time, if the body accelerates at once, and brakes ``late_s`` late."""
        fastest_m_s = 0.0
        for from_s, until_s, speed_m_s, _ in reversed(self._told):
            lost_m_s = brake_m_s2 * (time_s - until_s - late_s) if time_s > until_s + late_s else 0.0
            if from_s <= time_s and abs(speed_m_s) - lost_m_s > fastest_m_s:
                fastest_m_s = abs(speed_m_s) - lost_m_s
            if self._top_m_s - lost_m_s < fastest_m_s:  # earlier commands have lost even more
                break
        return fastest_m_s

    def farthest_m(self, from_s: float, until_s: float) -> float:
        """The longest travel between two recent times, if the body accelerates at once, and brakes late."""
        body = self.body
        steps = max(round((until_s - from_s) / self.body.period_s), 1)
        step_s = (until_s - from_s) / steps
        speeds_m_s = [
            self.fastest_m_s(from_s + k * step_s, body.dynamics.brake_m_s2, body.late_s) for k in range(steps + 1)
        ]
        return step_s * (sum(speeds_m_s) - 0.5 * (speeds_m_s[0] + speeds_m_s[-1]))

    def driven_m(self, from_s: float, until_s: float) -> float:
        """How far along its heading a body on wheels gets between two recent times; below 0 in reverse."""
        self._live(until_s)
        return self.undelayed(from_s - self.body.usual_s, until_s - self.body.usual_s)[0]

    def undelayed(self, from_s: float, until_s: float) -> tuple[float, float]:
        """The travel (m) and the turn (rad) between two recent times, if a body on wheels obeys without delay."""
        self._live(until_s)
        driven_m = turned_rad = 0.0
        for end_s, for_s, speed_m_s, turning_rad_s in self._list_steps(from_s):
            within_s = max(min(end_s, until_s) - max(end_s - for_s, from_s), 0.0)
            driven_m = driven_m + speed_m_s * within_s
            turned_rad = turned_rad + turning_rad_s * within_s
        return driven_m, turned_rad

    def reckon(self, heading_rad: float, since_s: float, now_s: float) -> complex:
        """The vector x + iy by which a body on wheels has moved lately, given its heading now; metres, map frame."""
        self._live(now_s)
        from_s = since_s - self.body.usual_s
        until_s = now_s - self.body.usual_s

        moved = 0j
        for end_s, for_s, speed_m_s, turning_rad_s in reversed(self._list_steps(from_s)):
            if (for_s := min(end_s, until_s) - max(end_s - for_s, from_s)) > 0.0:
                moved += cmath.rect(speed_m_s * for_s, heading_rad - 0.5 * turning_rad_s * for_s)
                heading_rad -= turning_rad_s * for_s
        return moved

    def foresee(self, position: Point, heading_rad: float, now_s: float) -> BodyState:
        """The state of a body on wheels when a command given now takes effect; metres and radians, map frame."""
        self._live(now_s)
        x, y = position
        since_s = now_s - self.body.usual_s

        # Add the motion that is commanded, but still delayed.
        for end_s, for_s, speed_m_s, turning_rad_s in self._list_steps(since_s):
            for_s = min(for_s, end_s - since_s)
            middle_rad = heading_rad + 0.5 * for_s * turning_rad_s
            x = x + for_s * speed_m_s * math.cos(middle_rad)
            y = y + for_s * speed_m_s * math.sin(middle_rad)
            heading_rad += for_s * turning_rad_s
        return BodyState(x, y, heading_rad, self._speed_m_s, self._turning_rad_s)

    def _list_steps(self, since_s: float) -> list[_Step]:
        """The steps that end after a time, the oldest first."""
        steps = []
        for step in reversed(self._steps):
            if step.end_s <= since_s:
                break
            steps.append(step)
        return steps[::-1]

    def _live(self, now_s: float) -> None:
        """Simulate a body that accepts velocity commands up to the present time, as if it had no delay."""
        if self.body.takes != "velocities" or now_s <= self._time_s:
            return

        dynamics = self.body.dynamics
        time_s = max(self._time_s, now_s - 2.0 * self.body.stands_after_s)
        _, until_s, told_m_s, told_rad_s = self._told[-1] if self._told else Told(-math.inf, -math.inf, 0.0, 0.0)
        while time_s < now_s and (time_s < until_s or self._speed_m_s or self._turning_rad_s):
            obeys = time_s < until_s
            end_s = min(now_s, time_s + STEP_S, until_s if obeys else math.inf)
            for_s = end_s - time_s

            before_m_s = self._speed_m_s
            before_rad_s = self._turning_rad_s
            most_change_rad_s = dynamics.turn_gain_rad_s2 * for_s
            self._speed_m_s = next_speed(before_m_s, obeys * told_m_s, dynamics.gain_m_s2, dynamics.brake_m_s2, for_s)
            self._turning_rad_s = max(
                before_rad_s - most_change_rad_s, min(obeys * told_rad_s, before_rad_s + most_change_rad_s)
            )

            time_s = end_s
            means = 0.5 * (before_m_s + self._speed_m_s), 0.5 * (before_rad_s + self._turning_rad_s)
            self._steps.append(_Step(time_s, for_s, *means))
        self._time_s = now_s
