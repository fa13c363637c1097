"""The inputs of the person's feasible sets, as values that serve as cache keys."""

from __future__ import annotations

from dataclasses import dataclass
from typing import NamedTuple

from agents.sensing.walls_between import Reading
from estimation.exact_sets.tight_set import TightSet
from estimation.measurements.learned_bounds import LearnedBounds
from protocol.messages import Point


@dataclass(frozen=True, slots=True)
class Sighting:
    """What the last range has left. Tight sets are never changed once made, so they can serve as cache keys."""

    held: TightSet
    anchor: Point | None
    """Where the range was measured. If an answer proves sight, the person was in sight of this position."""
    slack_m: float
    """How far the person may have been outside the region that the anchor sees."""


@dataclass(frozen=True, slots=True)
class AgentMoved:
    """The person may have moved by this distance, metres."""

    distance_m: float


@dataclass(frozen=True, slots=True)
class Seen:
    """A range from a position in the person's sight."""

    anchor: Point
    read: Reading
    hidden: Reading | None
    """How to read the range if a wall was between; None if none can have been."""
    moved_m: float
    """How far the person can be from where they were when they answered."""
    sight_m: float
    """How far the set can be from the region in sight."""
    walk: tuple[Sighting, float] | None
    """Where the person's walk began, and its greatest length; None if that adds nothing to the previous set."""
    through_walls: bool = False
    """Whether the range may have come through walls, so that it proves no sight."""


class SightedState(NamedTuple):
    """All that ranges and walks have left, as a value that serves as a cache key: equal ranges lead to the same one."""

    tight: TightSet
    seen: Sighting | None
    radios: LearnedBounds
    walked_m: float
