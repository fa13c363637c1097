"""The radio of the base station, behind a driver that somebody else has written.

The base station stands, so the driver only ranges. If it fails, the base station goes on without ranges of its own.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from typing import Any

from agents.briefing import Briefing
from agents.hardware.guarded import FIRST_S, GuardedDriver
from protocol.messages import Point


class BaseRadio(GuardedDriver):
    """Takes the base station's ranges from a user's driver, and checks them.

    Args:
        briefing: has the names of the team, the rates, and the position of the base station.
        name: of the base station.
        build: makes the driver, which happens in its own thread.
    """

    def __init__(self, briefing: Briefing, name: str, build: Callable[[], Any]) -> None:
        super().__init__(briefing, name, build)
        self.lost = False  # never: it is where the mission says

    def follow(self, way: Sequence[Point], speed_m_s: float, for_s: float) -> None:
        """Nothing: it stands."""

    def close(self) -> None:
        """Nothing: it stands."""

    def _take_pose(self, answer: Any, at_s: float) -> None:  # noqa: ARG002 - a radio need not know where it is
        self._troubles.judge("radio", "", self._now_s)

    def _lose(self, why: str) -> None:
        if self._now_s >= self._began_s + FIRST_S:
            self._troubles.judge("radio", f"{why}; {self._name} measures no ranges until this is fixed", self._now_s)
