"""The inputs of the person's feasible sets, as values that serve as cache keys.

They belong to :mod:`agents.belief.locating.sighted_set`. A *tight set* is a union of convex polygons that holds all
positions which agree with the ranges.
"""

from __future__ import annotations

from dataclasses import dataclass
from typing import NamedTuple

from agents.belief.locating.walls_between import Reading
from estimation.exact_sets.tight_set import TightSet
from estimation.measurements.learned_bounds import LearnedBounds
from protocol.messages import Point


@dataclass(frozen=True, slots=True)
class Sighting:
    """The tight set after the last range. Tight sets are never changed once made, so they can serve as cache keys."""

    held: TightSet
    anchor: Point | None
    """The position of the radio that measured the range. The person was in sight of this position. None if an answer
    does not prove a line of sight."""
    slack_m: float
    """How far the person may have been outside the region that the anchor sees."""


@dataclass(frozen=True, slots=True)
class AgentMoved:
    """An update of the set: the person may have moved by ``distance_m``."""

    distance_m: float


@dataclass(frozen=True, slots=True)
class Seen:
    """An update of the set: a range that was measured at ``anchor``, presumably in sight of the person."""

    anchor: Point
    read: Reading
    """The corrected range and its error bounds if no wall was between the radio and the person."""
    hidden: Reading | None
    """The corrected range and its error bounds if a wall was between; None if no wall can have been between."""
    moved_m: float
    """How far the person may have moved since their radio answered."""
    sight_m: float
    """A polygon of the set is dropped if it is farther than this from the region that the anchor sees."""
    walk: tuple[Sighting, float] | None
    """The previous sighting, and how far the person may have walked since. None if this would not narrow the set."""
    through_walls: bool = False
    """Whether the range may have come through walls, so that it proves no sight."""


class SightedState(NamedTuple):
    """The whole state of a set, as a value that serves as a cache key. Equal ranges lead to the same state."""

    tight: TightSet
    seen: Sighting | None
    radios: LearnedBounds
    walked_m: float
