"""Tells whether somebody else drives a robot, from the velocities that reach its base.

ROS does not say who has published a message. But the driver knows what it has published itself. That comes back
unchanged, or once and no faster if it has passed a collision monitor. Whatever is left is another node's.
"""

from __future__ import annotations

import math
from collections import deque
from dataclasses import dataclass
from typing import Final

from agents.hardware.path_control import REST, Wheels

ECHO_S: Final = 1.0
"""Longest time that a command of the driver takes to reach the base."""

YIELDS_S: Final = 2.0
"""Time for which the other node keeps the robot after its last command. A keyboard sends one for each keystroke."""

STREAM = 3
"""Number of surplus commands within ``STREAM_S`` that show that another node sends them, even if they are zeros."""

STREAM_S = 0.4
"""Time within which surplus commands are counted."""

WATCHDOG_TIMEOUTS: Final = 1.5
"""Longest counting period, in timeouts. A watchdog sends one zero after each timeout, so it stays below ``STREAM``."""


@dataclass(slots=True)
class _Sent:
    at_s: float
    wheels: Wheels
    is_monitored: bool
    has_returned: bool = False

    def explains(self, heard: Wheels) -> bool:
        if not self.is_monitored:
            return heard == self.wheels
        pairs = (heard.speed_m_s, self.wheels.speed_m_s), (heard.turning_rad_s, self.wheels.turning_rad_s)
        return all(min(sent, 0.0) - 1e-6 <= value <= max(sent, 0.0) + 1e-6 for value, sent in pairs)


class TakeoverWatch:
    """Compares what reaches one base with what the driver has published. Times are seconds, and never fall.

    Args:
        timeout_s: the command timeout of the base or its watchdog; 0 if it is not known.
    """

    def __init__(self, timeout_s: float) -> None:
        self._stream_s = min(STREAM_S, WATCHDOG_TIMEOUTS * timeout_s or math.inf)
        self._sent: deque[_Sent] = deque()
        self._surplus_s = deque([-math.inf] * STREAM, STREAM)
        self._until_s = -math.inf

    def note_sent(self, wheels: Wheels, now_s: float, *, is_monitored: bool) -> None:
        """Record a command of the driver, which goes through a collision monitor or straight to the base."""
        while self._sent and self._sent[0].at_s < now_s - ECHO_S:
            self._sent.popleft()
        self._sent.append(_Sent(now_s, wheels, is_monitored))

    def hear(self, wheels: Wheels, since_s: float, now_s: float) -> None:
        """Process a command that has reached the base between two times."""
        causes = [one for one in self._sent if one.at_s >= since_s - ECHO_S and one.explains(wheels)]
        if (cause := next((one for one in causes if not one.has_returned), None)) is not None:
            cause.has_returned = cause.is_monitored  # rmw_zenoh may deliver a direct command under two keys
            return
        self._surplus_s.append(now_s)
        if (wheels != REST and not causes) or self._surplus_s[0] >= now_s - self._stream_s:
            self._until_s = now_s + YIELDS_S

    def is_taken(self, now_s: float) -> bool:
        """Whether another node drives the robot."""
        return now_s < self._until_s
