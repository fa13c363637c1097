"""The inputs of the person's feasible sets, as values that serve as cache keys.

They belong to :mod:`agents.sensing.sighted_set`. A *tight set* is a union of convex polygons that holds all positions
which agree with the ranges.
"""

from __future__ import annotations

from dataclasses import dataclass
from typing import NamedTuple

from agents.sensing.walls_between import Reading
from estimation.exact_sets.tight_set import TightSet
from estimation.measurements.learned_bounds import LearnedBounds
from protocol.messages import Point


@dataclass(frozen=True, slots=True)
class Sighting:
    """The tight set after the last range. Tight sets are never changed once made, so they can serve as cache keys."""

    held: TightSet
    anchor: Point | None
    """Where the range was measured. If an answer proves sight, the person was in sight of this position."""
    slack_m: float
    """How far the person may have been outside the region that the anchor sees."""


@dataclass(frozen=True, slots=True)
class AgentMoved:
    """A step of the set: the person may have moved by ``distance_m``."""

    distance_m: float


@dataclass(frozen=True, slots=True)
class Seen:
    """A step of the set: a range that was measured at ``anchor``, presumably in sight of the person."""

    anchor: Point
    read: Reading
    """How to read the range if no wall was between."""
    hidden: Reading | None
    """How to read the range if a wall was between; None if no wall can have been between."""
    moved_m: float
    """How far the person can be from where they were when they answered."""
    sight_m: float
    """How far the set can be from the region in sight."""
    walk: tuple[Sighting, float] | None
    """Where the person's walk began, and its greatest length; None if that adds nothing to the previous set."""
    through_walls: bool = False
    """Whether the range may have come through walls, so that it proves no sight."""


class SightedState(NamedTuple):
    """The whole state of a set, as a value that serves as a cache key. Equal ranges lead to the same state."""

    tight: TightSet
    seen: Sighting | None
    radios: LearnedBounds
    walked_m: float
