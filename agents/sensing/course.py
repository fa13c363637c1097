"""A guess at where an agent is that announces nothing, and where it is heading.

:mod:`agents.anticipation.course_filter` makes it. It only tells the team where to go: nothing promised rests on it.
"""

from __future__ import annotations

from dataclasses import dataclass
from typing import NamedTuple

from planning.arrays import Floats
from protocol.messages import Point


class Footprint(NamedTuple):
    """Where the agent probably was."""

    time_s: float
    """Mission time, and later by all long rests since."""
    place: Point
    """Metres, map frame."""


@dataclass(frozen=True, eq=False)
class Course:
    """Particles that are equally likely."""

    time_s: float
    places: Floats
    """(n, 2) float, metres, map frame."""
    velocities: Floats
    """(n, 2) float, m/s."""
    track: tuple[Footprint, ...] = ()
    """The way that it came, by time (:mod:`agents.anticipation.habit`)."""
    stop: Footprint | None = None
    """Where it has been all the time since some time."""
