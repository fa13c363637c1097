"""Tells whether somebody else drives a robot, from the velocities that reach its base.

ROS does not say who has published a message. But the driver knows its own commands. A direct command reaches the base
unchanged. A command that passes a collision monitor arrives once, and may be slowed down. Any other command is
*surplus*, and comes from another node.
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
"""The driver yields the robot to another node for this long after that node's last command. A keyboard sends only one
command for each keystroke."""

STREAM = 3
"""This many surplus commands within ``STREAM_S`` show that another node drives the robot, even if they are zeros."""

STREAM_S = 0.4
"""Time within which surplus commands are counted."""

WATCHDOG_TIMEOUTS: Final = 1.5
"""Longest period in which surplus commands are counted, in command timeouts. A watchdog sends one zero after each
timeout, so it sends fewer than ``STREAM`` zeros in this period."""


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
    """Compares the commands that reach a base with the driver's commands. Times are seconds, and never decrease.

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
        """Process a command that has reached the base between ``since_s`` and ``now_s``."""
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
