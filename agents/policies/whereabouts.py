"""Where the person may be now and after some more metres. Deployments and motions are planned for these whereabouts.

The same values describe both kinds of persons. A person who announces a path is at one position and takes that path.
Any other person may be anywhere in their feasible set, and may go anywhere from there. So they have many possible
paths, some likelier than others (:mod:`agents.policies.reachable_ways`).

Planners use two parts of the whereabouts. The *ways* are the possible paths, on which planners test how long a chain
holds. The *aims* are sets of positions that the last relay of a proposed chain should see.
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
    """A set of positions that the last relay of a chain should see."""

    places: Floats
    """(m, 2) float, metres: the positions."""
    shares: Floats
    """(m,) float, sum 1: the weights of the positions, for the case that no relay sees them all. The cost of the last
    link is averaged with these weights, too. A position of weight 0 only has to be seen."""
    ahead_m: float
    """Distance that the person walks to the farthest of these positions."""
    why: ChainReason
    """The reason that a plan gives for a chain whose last relay sees all these positions."""


@dataclass(frozen=True, eq=False)
class Whereabouts:
    """Where the person may be and go."""

    center: Point
    """The middle of the person's possible positions at present."""
    ways: tuple[Floats, ...]
    """The person's possible paths. Each is a polyline (m, 2), in metres, from a possible position to a stop."""
    chances: Floats
    """(number of ways,) float, sum 1: probability of each way."""
    aims: tuple[Aim, ...]
    """The aims for which chains are proposed: the first for where the person is now, the others for later."""
    announced: bool
    """Whether the person has announced a path. That path is then the only one in ``ways``."""

    def moved(self, move: Callable[[Floats], Floats]) -> Whereabouts:
        """These whereabouts with all positions moved: ``move`` takes and returns (n, 2), metres."""
        x, y = move(np.array([self.center]))[0].tolist()
        aims = tuple(replace(aim, places=move(aim.places)) for aim in self.aims)
        return replace(self, center=(x, y), ways=tuple(map(move, self.ways)), aims=aims)


def announce(way: Sequence[Point] | Floats) -> Whereabouts:
    """The whereabouts of a person at the beginning of their announced path (m, 2), metres, m ≥ 1."""
    points = np.asarray(way, dtype=np.float64).reshape(-1, 2)
    chain_constants = constants.DEPLOYMENTS.chain
    center = (float(points[0, 0]), float(points[0, 1]))

    aims = []
    for ahead_m in sorted({min(preview, length(points)) for preview in chain_constants.previews_m}):
        pieces = walk(points, np.linspace(0.0, ahead_m, 1 + math.ceil(ahead_m / chain_constants.piece_m)))
        shares = np.zeros(len(pieces))
        shares[-1] = 1.0
        aims.append(Aim(pieces, shares, ahead_m, ChainReason(agent=center, ahead_m=ahead_m)))
    return Whereabouts(center, (points,), np.ones(1), tuple(aims), announced=True)
