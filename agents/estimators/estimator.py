"""The interface to an estimator: it is given the team's ranges to one person, and answers where that person is.

The leader plans and advises by the answer. The guard never reads the answer, so the guard's promises hold whatever the
answer says. The detection of a person who lies on the floor does not read it either. Positions are metres in the map
frame, and times are seconds of mission time.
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
    """One measured horizontal distance to the person, corrected for the scenario's ``bias_m`` and ``scale``."""

    radio: str
    """The name of the robot or base station that has measured it."""
    time_s: float
    """The mission time of the measurement."""
    anchor: Point
    """The radio's position by its own pose: (x, y) in metres, in the map frame."""
    range_m: float
    """The measured distance."""
    bound_m: float
    """The stated bound on the error, which includes the error of the anchor. Outliers exceed this bound."""


@dataclass(frozen=True, eq=False, kw_only=True)
class RangingSite:
    """What an estimator knows before the first range."""

    environment: Environment
    """The floor plan. In a building, each storey has its own offset in x, so use the plan's ``space`` for distances."""
    speed_m_s: float
    """The person's greatest speed."""
    longer_m: float = 0.0
    """Length by which a range with a line of sight may read too long, beyond its bound. It is 0 unless the person wears
    a tag."""
    through_walls: bool = False
    """Whether the radios are known to range through walls. Such a range may read too long by any amount."""
    seed: int = 0
    """The mission's seed, for generators of your own."""


@dataclass(frozen=True, eq=False)
class PositionEstimate:
    """The answer of an estimator. If you know the uncertainty, give either a radius or a region, but not both."""

    position: ArrayLike
    """The likeliest position: (x, y) in metres, in the map frame. It may lie in a wall."""
    radius_m: float | None = None
    """The radius around the position that holds the person with a probability of about 95 %."""
    region: shapely.Geometry | None = None
    """A shapely polygon or multipolygon in which the person is, in metres in the map frame."""


class Estimator(Protocol):
    """Locates one person. It is built as ``YourClass(site)``, and keeps its state between two calls.

    The base station runs one instance for each person. Each robot has its own instances, which are called only while
    that robot leads. When a robot becomes leader, its instances get only the ranges of the last three seconds.
    """

    def __init__(self, site: RangingSite) -> None: ...

    def update(self, ranges: Sequence[Range], time_s: float) -> PositionEstimate | None:
        """Take the ranges since the last call, and return where the person is at this mission time; None if unknown.

        It is called four times a second, also without ranges. The ranges are sorted by time. A range that was delayed
        in the network may be older than the last call.
        """
