"""Rows along the time axis of a mission. The timeline and the curves of links consist of such rows."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final, NamedTuple

MOST_TICKS: Final = 8

STEPS_S: Final = (1, 2, 5, 10, 15, 20, 30, 60, 120, 300, 600, 1200, 1800, 3600, 7200, 10800, 14400)
"""The possible times between two ticks. The last one suits a mission of a day."""


class Span(NamedTuple):
    """A box over an interval of the mission. ``kind`` has its CSS classes, and ``title`` is its tooltip."""

    kind: str
    from_s: float
    until_s: float
    title: str
    text: str = ""
    link: str = ""
    colour: str = ""

    def style(self, duration_s: float) -> str:
        """Return the CSS that places and colours the box."""
        left, right = (100.0 * min(max(at_s / duration_s, 0.0), 1.0) for at_s in (self.from_s, self.until_s))
        return f"left:{left:.2f}%;width:{right - left:.2f}%" + (f";--c:{self.colour}" if self.colour else "")


class Curve(NamedTuple):
    """The SVG points of a curve. Time runs from x = 0 to 1000, and height from y = 100 to 0."""

    points: str
    kind: str = ""
    peer: str = ""
    colour: str = ""


class Level(NamedTuple):
    """A grid line, at a height from 0 to 1."""

    height: float
    text: str
    kind: str = ""


class Row(NamedTuple):
    """A row. ``label`` names its curves for screen readers. A row of the kind ``heading`` has only name and label."""

    name: str
    spans: Sequence[Span] = ()
    kind: str = ""
    colour: str = ""
    label: str = ""
    curves: Sequence[Curve] = ()
    levels: Sequence[Level] = ()


def ticks_of(duration_s: float) -> range:
    """Return round times for the ticks of a mission.

    At most :data:`MOST_TICKS` of them follow the mission's beginning.
    """
    step_s = next((step for step in STEPS_S if duration_s / step <= MOST_TICKS), STEPS_S[-1])
    return range(0, int(duration_s) + 1, step_s)
