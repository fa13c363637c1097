"""Steers a differential drive along a path, so that the body keeps to the path and can always stop on the path.

The body aims at the farthest point ahead that it can reach in a straight line without leaving the path. It turns
towards that point. Its speed is the greatest from which it can still slow down for the next bends, and stop at the end.
All functions are pure.
"""

from __future__ import annotations

import math
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from itertools import pairwise
from typing import Final

from agents.core.wheel_limits import BUILT_IN_LIMITS, WheelLimits
from agents.hardware.path_follower import distance_off, nearest_between
from protocol.messages import Point

AHEAD_M: Final = 0.6
"""Greatest distance ahead at which the body aims."""

CUTS_M: Final = 0.045
"""Greatest distance between the path and the line to the point that the body aims at."""

AT_END_M: Final = 0.01
"""Distance from the end of the path within which the body stops."""

BRAKES: Final = 0.85
"""Share of the greatest deceleration that the controller plans with."""

BEND_M: Final = 0.2
"""Distance within which several bends count as one."""

ROUND: Final = 0.9
"""Share of the greatest turning rate that the controller plans with. With this value and :data:`CUTS_M`, the body keeps
within 7 cm of its path. Plans allow 10 cm. A body that kept within a third of that would take half a second longer at
each door."""

PER_S: Final = 8.0
"""Turning rate for each radian of heading error."""

ASIDE_RAD: Final = 0.7
"""Heading error above which the body turns on the spot."""

BACK_M: Final = 0.3
"""The body drives backwards to a point behind it if that point is within this distance, and reversing is allowed."""


@dataclass(frozen=True, slots=True)
class Wheels:
    """A body's velocity: its speed along its heading, and its turning rate."""

    speed_m_s: float = 0.0
    turning_rad_s: float = 0.0

    def approach(self, wanted: Wheels, for_s: float, limits: WheelLimits = BUILT_IN_LIMITS) -> Wheels:
        """Return the velocity after ``for_s`` of accelerating towards ``wanted``."""
        is_braking = self.speed_m_s * (wanted.speed_m_s - self.speed_m_s) < 0.0
        gain = for_s * (limits.deceleration_m_s2 if is_braking else limits.gain_m_s2)
        turn_gain = for_s * limits.turn_gain_rad_s2
        return Wheels(
            self.speed_m_s + max(-gain, min(gain, wanted.speed_m_s - self.speed_m_s)),
            self.turning_rad_s + max(-turn_gain, min(turn_gain, wanted.turning_rad_s - self.turning_rad_s)),
        )


REST: Final = Wheels()


def foresee(
    here: Point,
    heading_rad: float,
    wheels: Wheels,
    decided: Iterable[Wheels],
    tick_s: float,
    limits: WheelLimits = BUILT_IN_LIMITS,
) -> tuple[Point, float, Wheels]:
    """Predict a body's position, heading and velocity after the commands in ``decided``.

    Args:
        here: the present position.
        heading_rad: the present heading, counter-clockwise from the x axis.
        wheels: the present velocity.
        decided: the command for each tick to come.
        tick_s: length of a tick.
        limits: the body's limits.
    """
    x, y = here
    speed = wheels.speed_m_s
    turning = wheels.turning_rad_s
    speeding_up = tick_s * limits.gain_m_s2
    slowing_down = tick_s * limits.deceleration_m_s2
    turn_gain = tick_s * limits.turn_gain_rad_s2
    for wanted in decided:  # the same as `Wheels.approach`, but four times faster
        more = wanted.speed_m_s - speed
        faster = wanted.turning_rad_s - turning
        gain = slowing_down if speed * more < 0.0 else speeding_up
        speed += gain if more > gain else -gain if more < -gain else more
        turning += turn_gain if faster > turn_gain else -turn_gain if faster < -turn_gain else faster
        heading_rad += tick_s * turning
        x = x + tick_s * speed * math.cos(heading_rad)
        y = y + tick_s * speed * math.sin(heading_rad)
    return (x, y), heading_rad, Wheels(speed, turning)


def steer(
    way: Sequence[Point],
    here: Point,
    heading_rad: float,
    speed_limit_m_s: float,
    limits: WheelLimits = BUILT_IN_LIMITS,
) -> Wheels:
    """Return the velocity command that follows a path.

    Args:
        way: the path, which begins at an earlier position of the body; metres. The body is to stop at the path's end.
        here: the body's position.
        heading_rad: the body's heading, counter-clockwise from the x axis.
        speed_limit_m_s: the speed limit.
        limits: the body's limits.

    Complexity: O(n) for the n waypoints within :data:`AHEAD_M`, and within the distance that the body needs to brake.
    """
    ahead = rest(way, here)
    end_m = math.dist(here, ahead[-1])
    if len(ahead) <= 2 and end_m < AT_END_M:
        return REST

    aim = _aim(ahead, here)
    error = _wrap(math.atan2(aim[1] - here[1], aim[0] - here[0]) - heading_rad)
    direction = 1.0
    if limits.reverses and abs(error) > 0.5 * math.pi and math.dist(here, aim) < BACK_M:
        error = _wrap(error + math.pi)
        direction = -1.0

    fastest_rad_s = min(limits.turning_rad_s, math.sqrt(2.0 * limits.turn_gain_rad_s2 * abs(error)))
    turning = max(-fastest_rad_s, min(fastest_rad_s, PER_S * error))
    if abs(error) > ASIDE_RAD:
        return Wheels(0.0, turning)
    return Wheels(direction * _fastest(ahead, speed_limit_m_s, limits) * (1.0 - (error / ASIDE_RAD) ** 2), turning)


def rest(way: Sequence[Point], here: Point) -> list[Point]:
    """Return the rest of a path from its point nearest to ``here``. That point is sought within the look-ahead."""
    best = way[0]
    index = 0
    along_m = 0.0
    off_m = math.dist(here, best)
    for number, (a, b) in enumerate(pairwise(way)):
        near = nearest_between(a, b, here)
        if (apart_m := math.dist(here, near)) < off_m - 1e-9:
            best = near
            index = number + 1
            off_m = apart_m
        along_m += math.dist(a, b)
        if along_m > AHEAD_M:
            break
    return [best, *way[index:]] if index or best != way[0] else list(way)


def _wrap(angle_rad: float) -> float:
    return math.remainder(angle_rad, 2.0 * math.pi)


def _aim(ahead: Sequence[Point], here: Point) -> Point:
    """Return the farthest point within :data:`AHEAD_M` along the path whose straight line stays near the path."""
    aim = ahead[-1]
    along_m = 0.0
    for number, (a, b) in enumerate(pairwise(ahead)):
        length_m = math.dist(a, b)
        share = min(1.0, (AHEAD_M - along_m) / length_m) if length_m else 1.0
        point = a[0] + share * (b[0] - a[0]), a[1] + share * (b[1] - a[1])
        if any(distance_off(here, point, corner) > CUTS_M for corner in ahead[1 : number + 1]):
            return a
        aim = point
        along_m = along_m + length_m
        if along_m >= AHEAD_M:
            break
    return aim


def _fastest(ahead: Sequence[Point], speed_m_s: float, limits: WheelLimits) -> float:
    """Return the greatest speed from which the body can slow down for the bends ahead, and stop at the path's end."""
    slows = 2.0 * BRAKES * limits.deceleration_m_s2
    along_m = 0.0
    turns: list[tuple[float, float]] = []
    for number, (a, b) in enumerate(pairwise(ahead)):
        along_m += math.dist(a, b)
        if along_m * slows > speed_m_s**2 or number + 2 == len(ahead):
            break
        after = ahead[number + 2]
        turn = math.atan2(after[1] - b[1], after[0] - b[0]) - math.atan2(b[1] - a[1], b[0] - a[0])
        turns.append((along_m, abs(_wrap(turn))))
    squares = [speed_m_s**2, slows * along_m]
    for away_m, _ in turns:
        bend = sum(turn for other_m, turn in turns if 0.0 <= other_m - away_m <= BEND_M)
        squares.append((ROUND * limits.turning_rad_s * BEND_M / max(bend, 1e-3)) ** 2 + slows * away_m)
    return math.sqrt(min(squares))
