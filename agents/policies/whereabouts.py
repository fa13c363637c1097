"""Where the person may be, now and some metres on: what deployments and motions are planned for.

The same values describe both kinds of persons. A person who announces a path is at one position and takes that path. An
independent person may be anywhere in a set and go anywhere from there, so they have many paths, some likelier than
others (:mod:`agents.policies.reachable_ways`).

Planners use two things: the *ways*, on which they test how long a chain holds, weighted by chance; and the *aims*, sets
of places that the last relay of a proposed chain should see.
"""

from __future__ import annotations

import math
from collections.abc import Callable, Sequence
from dataclasses import dataclass, replace

import numpy as np

from agents.policies import constants
from planning.arrays import Floats
from planning.paths.polyline import length, walk
from protocol.messages import ChainReason, Point


@dataclass(frozen=True, eq=False)
class Aim:
    """Places that the last relay of a chain should see."""

    places: Floats
    """(m, 2) float, metres."""
    shares: Floats
    """(m,) float, sum 1: weights of the places where no relay sees them all. The cost of the last link is averaged with
    them, too; a place of weight 0 only has to be seen."""
    ahead_m: float
    """Distance that the person walks to the farthest of these positions."""
    why: ChainReason
    """The reason to give for a chain whose end sees them all."""


@dataclass(frozen=True, eq=False)
class Whereabouts:
    """Where the person may be and go."""

    center: Point
    """Middle of where it may be now."""
    ways: tuple[Floats, ...]
    """(m, 2) float each, metres: polylines that it may follow, each from where it may be now to where it stops."""
    chances: Floats
    """(number of ways,) float, sum 1: probability of each way."""
    aims: tuple[Aim, ...]
    """What chains are proposed for: the first for where the person is now, the others for later."""
    announced: bool
    """Whether the person has announced a path; then there is only that one."""

    def moved(self, move: Callable[[Floats], Floats]) -> Whereabouts:
        """These whereabouts with all positions moved: ``move`` takes and returns (n, 2), metres."""
        x, y = move(np.array([self.center]))[0].tolist()
        aims = tuple(replace(aim, places=move(aim.places)) for aim in self.aims)
        return replace(self, center=(x, y), ways=tuple(map(move, self.ways)), aims=aims)


def announce(way: Sequence[Point] | Floats) -> Whereabouts:
    """The whereabouts of a person at the beginning of their announced path (m, 2), metres, m ≥ 1."""
    points = np.asarray(way, dtype=np.float64).reshape(-1, 2)
    chosen = constants.DEPLOYMENTS.chain
    center = (float(points[0, 0]), float(points[0, 1]))
    aims = []
    for ahead_m in sorted({min(preview, length(points)) for preview in chosen.previews_m}):
        pieces = walk(points, np.linspace(0.0, ahead_m, 1 + math.ceil(ahead_m / chosen.piece_m)))
        shares = np.zeros(len(pieces))
        shares[-1] = 1.0
        aims.append(Aim(pieces, shares, ahead_m, ChainReason(agent=center, ahead_m=ahead_m)))
    return Whereabouts(center, (points,), np.ones(1), tuple(aims), announced=True)
