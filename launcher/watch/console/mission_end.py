"""Tells the pages of a running team that its mission has ended.

The peers stop one after the other, which looks like a series of failures. So a source shows nothing after the end.
"""

from __future__ import annotations

import math
from collections.abc import Callable

from agents.mission import Mission
from launcher.watch.console.frames import ConsoleFrame, EndedFrame


class MissionEnd:
    """The end of a mission: at its duration, or when its launcher says so.

    Args:
        mission: the team's mission.
        now_s: returns the mission time.
        is_over: returns whether the launcher has ended the mission.
        text: what the pages are told.
    """

    def __init__(self, mission: Mission, now_s: Callable[[], float], is_over: Callable[[], bool], text: str) -> None:
        self._duration_s = mission.duration_s or math.inf
        self._now_s = now_s
        self._is_over = is_over
        self._frame = EndedFrame(text=text)
        self._ended_s = math.inf

    @property
    def has_come(self) -> bool:
        """Whether :meth:`look` has found the mission ended."""
        return self._ended_s < math.inf

    @property
    def shown_s(self) -> float:
        """The mission time that pages show. It stops at the end."""
        return min(self._now_s(), self._ended_s)

    def greeting(self) -> list[ConsoleFrame]:
        """Return the last of the frames that a new page needs."""
        return [self._frame] if self.has_come else []

    def look(self) -> list[ConsoleFrame] | None:
        """Return None while the mission lasts, and afterwards the frames that are new.

        Take the team's messages before this call. Those messages are then from before the end, if the result is None.
        """
        if self.has_come:
            return []
        now_s = self._now_s()
        if now_s < self._duration_s and not self._is_over():
            return None
        self._ended_s = min(now_s, self._duration_s)
        return [self._frame]
