"""The tag of a real person, behind a user's driver. Like a base station, it only ranges."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from agents.core.briefing import Briefing
from agents.hardware.base_radio import BaseRadio
from agents.hardware.checked_answers import Wrong
from planning.environment import Environment


class TagRadio(BaseRadio):
    """Takes a tag's ranges from a user's driver, and tells the driver which radios to range.

    Args:
        briefing: has the names of the team, and the rates.
        name: the person's name.
        build: builds the driver. It is called in the driver's thread.
        chosen: returns the radios that the tag is to range now.
        building: the map of the mission if that has storeys.
    """

    def __init__(
        self,
        briefing: Briefing,
        name: str,
        build: Callable[[], Any],
        chosen: Callable[[], tuple[str, ...]],
        building: Environment | None = None,
    ) -> None:
        super().__init__(briefing, name, build, building)
        self._chosen = chosen
        self._told: frozenset[str] = frozenset()

    def _try(self, method: str, *arguments: Any) -> Any:
        """Call the driver. Before asking for ranges, tell it any new choice of radios. A failure is retried."""
        if method == "ranges" and frozenset(radios := self._chosen()) != self._told:
            if isinstance(failure := super()._try("range_only", radios), Wrong):
                return failure
            self._told = frozenset(radios)
        return super()._try(method, *arguments)
