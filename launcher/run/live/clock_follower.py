"""Derives mission time from the times on a simulator's ``/clock``. It reads no clock and no socket.

Mission time starts at zero, and is the sum of the simulator's forward steps. Each step is interpolated, so that a
coarse ``/clock`` does not make all timers of the team expire together. Mission time never runs back, and never
overtakes the simulator. A step counts only as far as it exceeds the highest time so far. So time is not counted twice
if several sources publish on the topic.
"""

from __future__ import annotations

import math
from typing import Final

from agents.ros2.locating.robot_clock import PAUSED_S, TOPIC

LONGEST_STEP_S: Final = 0.5
"""Longest step that counts. A longer step is a jump, and is left out because the peers could not renew their leases
during it."""

RESETS_APART_S: Final = 1.0
"""Least real time between two resets. A clock that falls back more often has several sources."""

GLIDES_S: Final = (0.02, 0.2)
"""Least and greatest real time over which a step is interpolated. Between these bounds, the interpolation takes as long
as the step took in the simulator."""

ARRIVES_S: Final = 4.0
"""Real time that discovery may take, before the user is told that the team waits."""

JUMPS_TOLD_S: Final = 5.0
"""Least real time between two reports of a jump. Two simulators on one topic cause a jump with each message."""


class ClockFollower:
    """Follows one simulator. Each argument ``real_s`` is a time on this machine's monotonic clock."""

    def __init__(self, real_s: float) -> None:
        self.now_s = 0.0
        """Mission time."""
        self.pace = 0.0
        """Seconds of mission time in a real second."""
        self._goal_s = 0.0
        """Mission time of the latest message."""
        self._said_s = math.nan
        """The simulator's time in the latest message."""
        self._highest_s = math.nan
        """The simulator's highest time since its last reset."""
        self._fell_s = -math.inf
        """Real time at which the simulator's time last fell back."""
        self._looked_s = self._stepped_s = real_s
        self._jumped_s = -math.inf
        self._waits = False

    def look(self, said_s: float | None, real_s: float) -> str:
        """Advance, given the newest time on ``/clock`` or None. Return news for the user, or an empty string."""
        self.now_s = min(self.now_s + self.pace * (real_s - self._looked_s), self._goal_s)
        self._looked_s = real_s
        step_s = 0.0
        if said_s is not None:
            if math.isnan(self._said_s):
                self._said_s = self._highest_s = said_s
            step_s = said_s - self._said_s
            self._said_s = said_s
        return self._step(step_s, real_s) if step_s else self._stand(real_s)

    def _count(self, real_s: float) -> float:
        """Update the highest time from the latest message, and return the mission time gained. A reset lowers it."""
        beyond_s = self._said_s - self._highest_s
        is_reset = beyond_s < -LONGEST_STEP_S and real_s >= self._fell_s + RESETS_APART_S
        if beyond_s > 0.0 or is_reset:
            self._highest_s = self._said_s
        return beyond_s if 0.0 < beyond_s <= LONGEST_STEP_S else 0.0

    def _step(self, step_s: float, real_s: float) -> str:
        self._goal_s += self._count(real_s)
        if step_s < 0.0:
            self._fell_s = real_s
        self.pace = (self._goal_s - self.now_s) / min(max(real_s - self._stepped_s, GLIDES_S[0]), GLIDES_S[1])
        self._stepped_s = real_s
        if not 0.0 < step_s <= LONGEST_STEP_S and real_s >= self._jumped_s + JUMPS_TOLD_S:
            self._jumped_s = real_s
            if step_s < 0.0:
                return f"{TOPIC} jumped {-step_s:.1f} s back, but the mission goes on; after a reset, start a new run"
            return f"{TOPIC} jumped {step_s:.1f} s ahead, which mission time leaves out; publish it more often"
        waited = self._waits
        self._waits = False
        return "the simulator runs, and the team follows it" if waited else ""

    def _stand(self, real_s: float) -> str:
        if self._waits or real_s <= self._stepped_s + (PAUSED_S if self._goal_s else ARRIVES_S):
            return ""
        self._waits = True
        self.pace = 0.0
        if math.isnan(self._said_s):
            return f"nothing arrives on {TOPIC}, so the team waits; start or resume the simulator and its bridge"
        return f"the time on {TOPIC} stands still, so the team waits; resume the simulator, or stop with Ctrl-C"
