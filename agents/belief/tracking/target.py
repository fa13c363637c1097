"""The target: all that a tracker tells a planner about a person."""

from __future__ import annotations

import math
from dataclasses import dataclass
from functools import cached_property
from typing import Final, NamedTuple

import numpy as np

from agents.belief.locating.target_set import TargetSet
from agents.belief.tracking.track import ParticleTrack, find_quantile
from planning.arrays import Floats
from planning.segments import measure_from
from protocol.messages import Point

TASKS_LAG_S: Final = 0.4
"""Time between the estimate of a person's position and the arrival of the tasks at the robots."""


@dataclass(frozen=True, eq=False, kw_only=True)
class Target:
    """Somebody, or some position, that the chain has to reach. Metres, map frame.

    A person who announces a path has :attr:`announced_path`. A person who is only ranged has :attr:`region` and
    :attr:`track` from the first range on. A robot that reports its pose has :attr:`track`, and a path that is only its
    position unless it reports a driving route. A meeting place is a path of one point that nobody stands at yet.
    """

    name: str
    announced_path: tuple[Point, ...] = ()
    """The rest of the announced path, from where the person is."""
    is_heard: bool = True
    """False if a person who announces a path is not heard at present, and is assumed to have followed that path."""
    is_meeting_place: bool = False
    """Whether the person is only expected at this position, and is still elsewhere. The chain ends short of this
    position."""
    region: TargetSet | None = None
    """The feasible set, which surely contains the person."""
    drift_m_s: Point = (0.0, 0.0)
    """Velocity of the centre of the feasible set."""
    track: ParticleTrack | None = None
    """Likely positions and velocities. The track guides the robots, and no safety guarantee rests on it."""
    standing: Floats | None = None
    """(n, 2): where the person has probably stood for the last seconds. None unless the ranges show that the person
    stands, and always None if the robots drive in stages (stop and go)."""
    ranged_by: frozenset[str] = frozenset()
    """Names of the peers that range the person at present."""
    without_radio: frozenset[str] = frozenset()
    """Names of the peers that may have no ranging radio, so that their silence tells nothing."""
    chains: int = 1
    """How many chains without a common relay should reach the target: 1 or 2."""
    is_urgent: bool = False
    """Whether the person has called for help, or an operator prefers them. This person is searched for first."""
    has_called: bool = False
    """Whether the person has called for help, and has not walked on. Robots then check which room the person is in."""
    leaves_at: Point | None = None
    """The entrance, if the person has said that they are leaving. They are expected on the shortest path there."""
    held_course: Point | None = None
    """The unit vector along which the person wants to walk on, while the advice makes them wait for the robots."""

    @property
    def has_route(self) -> bool:
        """Whether the target has announced where it is going."""
        return len(self.announced_path) > 1

    @property
    def is_foretold(self) -> bool:
        """Whether the target moves only along paths that it has announced. Other targets may set off at any time."""
        return bool(self.announced_path) and self.track is None

    @property
    def reports_pose(self) -> bool:
        """Whether the target is a robot that reports its own pose."""
        return bool(self.announced_path) and self.track is not None

    @property
    def is_located(self) -> bool:
        """Whether the target is ranged at present, or its announcements of its position are received."""
        return bool(self.ranged_by or (self.announced_path and self.is_heard))

    @property
    def position(self) -> Point | None:
        """The centre of the feasible set, or else the announced position; None if neither is known."""
        if self.region is not None:
            return self.region.center
        return self.announced_path[0] if self.announced_path else None

    def range_age_s(self, now_s: float) -> float:
        """The time since the last range; inf without one. A heard announcement of the position counts as a new one."""
        if self.announced_path and self.is_heard:
            return 0.0
        return math.inf if self.region is None else max(now_s - self.region.newest_s, 0.0)

    @cached_property
    def likely_position(self) -> Point | None:
        """The position by the track if there is one, else :attr:`position`.

        The track is better: if a single radio ranges a worn tag, the feasible set is centred on that radio.
        """
        return guess[0] if (guess := self.best_guess) else self.position

    @cached_property
    def next_position(self) -> Point:
        """Where the person will most likely be when the robots get their next tasks. It needs a :attr:`position`."""
        if self.track is None:
            assert self.position is not None
            return self.position

        places = self.track.places + TASKS_LAG_S * self.track.velocities
        x, y = places[np.abs(places - find_quantile(places, 0.5)).sum(axis=1).argmin()].tolist()
        return x, y

    @property
    def trail(self) -> list[Point]:
        """Where the person has probably been, the oldest position first; empty without a track."""
        return [] if self.track is None else [one.place for one in self.track.footprints]

    @cached_property
    def best_guess(self) -> tuple[Point, float] | None:
        """The likeliest position, and the radius that holds 90 % of the particles; None without a track or a path."""
        if self.track is None:
            return (self.announced_path[0], 0.0) if self.announced_path else None
        middle = self.track.middle
        return middle, float(find_quantile(measure_from(*middle, self.track.places), 0.9))


class Glance(NamedTuple):
    """A cheap summary of a person's state, from which a leader decides whether another plan is needed."""

    position: Point
    """The rough position; metres, map frame."""
    ranged_by: frozenset[str] = frozenset()
    stands: bool = False
    others: tuple[Glance, ...] = ()
    """A glance at each further person."""

    def differs(self, before: Glance, moved_m: float) -> bool:
        """Whether any person has come, gone, stopped, set off, moved by ``moved_m``, or is ranged by other peers."""
        if (len(self.others), self.ranged_by, self.stands) != (len(before.others), before.ranged_by, before.stands):
            return True
        pairs = zip(self.others, before.others, strict=True)
        has_moved = math.dist(self.position, before.position) >= moved_m
        return has_moved or any(now.differs(was, moved_m) for now, was in pairs)
