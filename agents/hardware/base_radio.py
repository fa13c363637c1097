"""The radio of the base station, behind a user's driver.

The base station does not move, so the driver only ranges, and may read a barometer. If the driver fails, the base
station goes on without ranges of its own.
"""

from __future__ import annotations

from collections import deque
from collections.abc import Callable, Sequence
from typing import Any, Final

from agents.core.briefing import Briefing
from agents.hardware.checked_answers import Wrong
from agents.hardware.checked_driver import FIRST_S, CheckedDriver
from agents.hardware.checked_pressure import checked_pressure
from planning.environment import Environment
from protocol.messages import Point

FRESH_S: Final = 1.0
"""Greatest age of a barometer's reading that is used."""

SILENT_S: Final = 8.0
"""Time without a reading after which a barometer is reported."""


class BaseRadio(CheckedDriver):
    """Takes the base station's ranges from a user's driver, and checks them.

    Args:
        briefing: has the names of the team, the rates, and the position of the base station.
        name: the base station's name.
        build: builds the driver. It is called in the driver's thread.
        building: the map of the mission if that has storeys.
    """

    def __init__(
        self, briefing: Briefing, name: str, build: Callable[[], Any], building: Environment | None = None
    ) -> None:
        super().__init__(briefing, name, build, building)
        self.lost = False  # the base station is never lost, because the mission gives its position
        self._pressures: deque[tuple[float | Wrong, float]] = deque(maxlen=1)
        """The driver's newest unread answer about the pressure, and its time."""
        self._pressure_s: float | None = None
        """The time of the last reading. Before the first reading, it is the time of the first request. While it is
        None, the driver is not asked for the pressure."""

    def read_pressure(self, _position: Point, _now_s: float) -> float | None:
        """Return the barometer's newest plausible reading, pascals; None if there is none since the last call."""
        now_s = self._now_s
        self._pressure_s = now_s if self._pressure_s is None else self._pressure_s
        answer, at_s = self._pressures.pop() if self._pressures else (None, now_s)
        if isinstance(answer, float) and now_s <= at_s + FRESH_S:
            self._pressure_s = now_s
            self._troubles.judge("pressure", "", now_s)
            return answer
        if isinstance(answer, Wrong):
            self._pressure_s = now_s
            self._troubles.judge("pressure", f"{answer}; the answer is ignored", now_s)
        elif now_s > self._pressure_s + SILENT_S:
            silence = "air_pressure() gives no readings; check the barometer, or set barometer = false"
            self._troubles.judge("pressure", silence, now_s)
        return None

    def follow(self, way: Sequence[Point], speed_m_s: float, for_s: float) -> None:
        """Do nothing, because the base station does not move."""

    def close(self) -> None:
        """Do nothing, because the base station has no wheels to stop."""

    def _see(self, now_s: float) -> Any:
        look = super()._see(now_s)
        is_asked = look is not None and self._pressure_s is not None
        if is_asked and (answer := checked_pressure(self._try("air_pressure"))) is not None:
            self._pressures.append((answer, now_s))
        return look

    def _tell_storey(self) -> None:
        """Do nothing, because a radio needs no map, and only the team knows where a tag is."""

    def _take_pose(self, answer: Any, at_s: float) -> None:  # noqa: ARG002 - a radio need not know where it is
        self._troubles.judge("radio", "", self._now_s)

    def _lose(self, why: str) -> None:
        if self._now_s >= self._began_s + FIRST_S:
            self._troubles.judge("radio", f"{why}; {self._name} measures no ranges until this is fixed", self._now_s)
