"""The time by which a robot's messages age: real time, or that of a simulator's ``/clock``.

A team that cannot follow the simulator uses real time, and the simulator has to run at about real time. If the team
does follow the simulator, "real time" in this module means mission time.
"""

from __future__ import annotations

import math
from collections import deque
from typing import Final

TOPIC: Final = "/clock"

PAUSED_S: Final = 1.0
"""Real time without a step after which the simulator counts as paused, or its link as broken."""

PACE_OVER_S: Final = 5.0
"""Real time over which the simulator's pace is measured. A reset of the simulator is also reported for this long."""

SLOWEST: Final = 0.8
"""Least pace, as a share of real time, that is not reported."""

FASTEST: Final = 1.1
"""Greatest pace, as a share of real time, that is not reported."""


class RobotClock:
    """A clock that never runs backwards. Each ``real_s`` is a time on this machine's monotonic clock.

    Args:
        simulated: whether it follows ``/clock``; otherwise it shows real time.
    """

    def __init__(self, simulated: bool) -> None:
        self._simulated = simulated
        self._now_s = 0.0
        self._said_s = math.nan
        self._moves: deque[tuple[float, float]] = deque()
        """The real time and this clock's time at each recent step, since the last pause."""
        self._reset_s = -math.inf
        self._is_followed = False

    def trust_pace(self) -> None:
        """Take ``real_s`` as the time of a team that follows the simulator. The simulator may then run at any pace."""
        self._moves.clear()
        self._reset_s = -math.inf
        self._is_followed = True

    def hear(self, time_s: float, real_s: float) -> bool:
        """Process the time of a ``rosgraph_msgs/Clock``. Return whether the simulator has been reset."""
        step_s = time_s - self._said_s
        self._said_s = time_s
        if step_s < 0.0:
            self._reset_s = real_s
        elif step_s > 0.0:
            self._now_s += step_s
        if step_s != 0.0:
            if self._moves and real_s - self._moves[-1][0] > PAUSED_S:
                self._moves.clear()
            self._moves.append((real_s, self._now_s))
            while len(self._moves) > 1 and real_s - self._moves[1][0] >= PACE_OVER_S:
                self._moves.popleft()
        return step_s < 0.0

    def now_s(self, real_s: float) -> float:
        """The robot's time, from an arbitrary beginning."""
        return self._now_s if self._simulated else real_s

    def check(self, real_s: float) -> None:
        """Raise LookupError if the simulator's clock does not run."""
        if self._simulated and not self._moves:
            raise LookupError(f"nothing arrives on {TOPIC}; start the simulator, or remove use_sim_time")
        if self._simulated and real_s - self._moves[-1][0] > PAUSED_S:
            raise LookupError(f"the time on {TOPIC} stands still; resume the simulator")

    def caveat(self, real_s: float) -> str:
        """Return the problem with a running simulator, with a remedy; empty if there is none."""
        if real_s < self._reset_s + PACE_OVER_S:
            return "the simulator was reset, but the mission was not; give the localiser the robot's pose"
        if self._is_followed or not self._moves or self._moves[-1][0] - self._moves[0][0] < PACE_OVER_S:
            return ""
        began_s, first_s = self._moves[0]
        ended_s, last_s = self._moves[-1]
        pace = (last_s - first_s) / (ended_s - began_s)
        if SLOWEST <= pace <= FASTEST:
            return ""
        risk = "the robot may count as stuck" if pace < SLOWEST else "the robot is faster than the team allows for"
        return f"the simulator runs at {pace:.2f} times real time, so {risk}; set its real-time factor to 1"
