"""The breaks of a verdict in the form in which the console's replay shows them."""

from __future__ import annotations

from typing import Final

import msgspec

BREAKS: Final = "breaks"
"""The static entity in which the recording of a simulation holds its :class:`ToldBreaks` as JSON."""


class ToldBreak(msgspec.Struct, frozen=True, kw_only=True):
    """One break of a person's contact. Times are mission time."""

    agent: str
    at_s: float
    until_s: float | None
    """End of the break; None if the mission ended first."""
    text: str
    """A sentence with the break's number, start, length, place and cause."""

    def lasts_at(self, time_s: float) -> bool:
        """Whether contact was broken at a mission time."""
        return self.at_s <= time_s and (self.until_s is None or time_s < self.until_s)


class ToldBreaks(msgspec.Struct, frozen=True):
    """All breaks of a mission, by time."""

    breaks: tuple[ToldBreak, ...]
