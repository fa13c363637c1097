"""Robots that do not get on as released: stuck, or several times slower than they should be.

A robot says where it is and how fast it drives. One that waits for others says that it stands, and is none of these. If
a robot says that it drives, and hardly gets on, its body does not do what its mind wants. All others would wait for it
for ever, by the rule of stages. So the leader sets it aside: it holds, the others are planned around it, and it is
tried again after a rest, which gets longer each time that it fails.
"""

from __future__ import annotations

import math
from collections import deque
from typing import Final

from protocol.messages import State

WINDOW_S: Final = 2.0
"""A robot is judged by its last driving of this duration."""

LEAST: Final = 0.2
"""Least share of the commanded distance that it must get on by in that time."""

STEADILY: Final = 0.3
"""The same in the long run: so slow a robot holds up the team more than it helps. Sound ones on wheels keep a half."""

BRAKINGS: Final = 8.0
"""The long run is longer by so many times of braking, in which stopping and going even out."""

TURNS_S: Final = 0.5
"""So long for each radian may a body need to turn to a new direction before it drives. That is forgiven once until the
robot gets on: the direction to a place nearby changes with every error of the pose."""

BENDS_RAD: Final = 0.5
"""Smaller changes of direction are driven as bends."""

STILL_M_S: Final = 1e-6
"""A robot slower than this stands."""

REMEMBERED: Final = 500
"""Most reports remembered of each robot, however many it sends."""

SILENT_S: Final = 1.0
"""What a robot did between two reports that are farther apart is not known."""

REST_S: Final = 5.0
"""Rest after the first time that a robot is set aside. It doubles each further time …"""

LONGEST_REST_S: Final = 60.0
"""… up to this, as all have to stand before a robot can be tried again."""


class Stragglers:
    """See the module.

    Args:
        braking_s: longest time that a robot needs to stand. Such bodies turn first, and stop and go between stages.
    """

    def __init__(self, braking_s: float = 0.0) -> None:
        self._window_s, self._least = WINDOW_S + braking_s, LEAST / (1.0 + 2.0 * braking_s)
        self._long_s = WINDOW_S + BRAKINGS * braking_s
        self._driven: dict[str, deque[tuple[float, float]]] = {}
        """Of each robot's last driving: seconds between two reports, and how many of them it would have needed."""
        self._turns: dict[str, tuple[float, float]] = {}
        """The direction in which each robot drives, and the time for which it may still be turning there; negative if
        none is forgiven until it gets on."""
        self._rests: dict[str, tuple[int, float]] = {}
        """How often in a row a robot has been set aside, and until when."""

    def watch(self, robot: str, before: State, state: State, passed_s: float) -> str:
        """Judge a robot by two successive reports.

        Args:
            robot: its name.
            before: the earlier report.
            state: the later one.
            passed_s: time between them.

        Returns:
            What is wrong, if it does not get on; else nothing.

        Complexity: O(n) for n reports in the window.
        """
        (u, v), speed_m_s = before.velocity, math.hypot(*before.velocity)
        if min(speed_m_s, math.hypot(*state.velocity)) < STILL_M_S or passed_s > SILENT_S:
            return ""
        if self._may_turn(robot, math.atan2(v, u), passed_s):
            return ""
        dx, dy = state.position[0] - before.position[0], state.position[1] - before.position[1]
        driven = self._driven.setdefault(robot, deque(maxlen=REMEMBERED))
        driven.append((passed_s, (dx * (u / speed_m_s) + dy * (v / speed_m_s)) / speed_m_s))
        for judged_s, least in ((self._window_s, self._least), (self._long_s, STEADILY)):
            window_s, needed_s = _add_latest(driven, judged_s)
            if window_s < judged_s:
                return ""
            if needed_s < least * window_s:
                metres = f"{max(needed_s, 0.0) * speed_m_s:.2f} m instead of {window_s * speed_m_s:.2f} m"
                return f"{robot} is stuck or very slow: it advanced {metres} in {window_s:.1f} s"
            self._turns[robot] = self._turns[robot][0], 0.0
        self._rests.pop(robot, None)
        return ""

    def _may_turn(self, robot: str, heading: float, passed_s: float) -> bool:
        """Whether a robot may have been turning in the time that has passed."""
        before, left_s = self._turns.get(robot, (heading, 0.0))
        turn = abs(math.remainder(heading - before, math.tau))
        if left_s == 0.0 and turn > BENDS_RAD:
            left_s = TURNS_S * turn
        turns = left_s > 0.0
        self._turns[robot] = heading, left_s - passed_s if turns else left_s
        return turns

    def set_aside(self, robot: str, now_s: float) -> None:
        """Let a robot rest from now on."""
        times, _ = self._rests.get(robot, (0, now_s))
        self._rests[robot] = times + 1, now_s + min(REST_S * 2.0 ** min(times, 16), LONGEST_REST_S)
        self._driven.pop(robot, None)

    def __contains__(self, robot: str) -> bool:
        """Whether a robot was set aside and has not got on since."""
        return robot in self._rests

    def rests(self, robot: str, now_s: float) -> bool:
        """Whether a robot is not to be tried yet."""
        return robot in self._rests and now_s < self._rests[robot][1]

    def forget(self, robot: str) -> None:
        """Judge a robot afresh: it is another one, or somebody has moved it."""
        self._driven.pop(robot, None)
        self._turns.pop(robot, None)
        self._rests.pop(robot, None)


def _add_latest(driven: deque[tuple[float, float]], least_s: float) -> tuple[float, float]:
    """The sums of both times over the fewest latest pieces that took so long, or over all."""
    window_s = needed_s = 0.0
    for took_s, due_s in reversed(driven):
        window_s, needed_s = window_s + took_s, needed_s + due_s
        if window_s >= least_s:
            break
    return window_s, needed_s
