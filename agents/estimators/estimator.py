"""The interface to an estimator: it is given the team's ranges to one person, and answers where that person is.

The leader plans and advises by the answer. The guard and the watch for a lying person never read it, so the guard's
promises hold whatever it says. Positions are metres in the map frame, and times are seconds of mission time.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from typing import NamedTuple, Protocol

import shapely
from numpy.typing import ArrayLike

from planning.environment import Environment
from protocol.messages import Point


class Range(NamedTuple):
    """One measured distance to the person, along the floor. The scenario's ``bias_m`` and ``scale`` are taken out."""

    radio: str
    """The name of the robot or base station that has measured it."""
    time_s: float
    """The mission time of the measurement."""
    anchor: Point
    """The radio's position by its own pose: (x, y) in metres, in the map frame."""
    range_m: float
    """The measured distance."""
    bound_m: float
    """The stated bound on the error, which includes the error of the anchor. Outliers exceed it."""


@dataclass(frozen=True, eq=False, kw_only=True)
class RangingSite:
    """What an estimator knows before the first range."""

    environment: Environment
    """The floor plan. With several storeys, each has its own offset in x, so ask its ``space`` for distances."""
    speed_m_s: float
    """The person's greatest speed."""
    longer_m: float = 0.0
    """Length by which a range in sight may read too long, beyond its bound. It is 0 unless the person wears a tag."""
    through_walls: bool = False
    """Whether the radios are known to range through walls. Such a range may read too long by any amount."""
    seed: int = 0
    """The mission's seed, for generators of your own."""


@dataclass(frozen=True, eq=False)
class PositionEstimate:
    """The answer of an estimator. Give a radius or a region if you have one, and not both."""

    position: ArrayLike
    """The likeliest position: (x, y) in metres, in the map frame. It may lie in a wall."""
    radius_m: float | None = None
    """The distance from the position within which the person is, about 95 times in 100."""
    region: shapely.Geometry | None = None
    """A shapely polygon or multipolygon in which the person is, in metres in the map frame."""


class Estimator(Protocol):
    """Locates one person. It is built as ``YourClass(site)``, and keeps its state between two calls.

    The base station runs one instance for each person. Each robot has another, which is called only while that robot
    leads, and so misses the ranges until three seconds before each of its terms.
    """

    def __init__(self, site: RangingSite) -> None: ...

    def update(self, ranges: Sequence[Range], time_s: float) -> PositionEstimate | None:
        """Take the ranges since the last call, and return where the person is at this mission time; None if unknown.

        It is called four times a second, also without ranges. The ranges are sorted by time. One that was delayed on
        its way may be older than the last call.
        """
