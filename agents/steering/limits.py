"""The limits of a robot's speed. The slowest wins, and ``state`` says which. A new one goes into :data:`LIMITS`.

Each limit is a function of one snapshot. It judges the *stopping tracks* of some commands at several speeds: where the
body would go if it obeyed that command until it runs out, and then braked (:mod:`planning.steering.stopping`). So a
robot can always stop on its own, whatever becomes of its peer or its links.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from typing import Final, NamedTuple

import numpy as np

from agents.steering.body import CRAWL_M_S, SteeredBody
from agents.steering.snapshot import Snapshot
from agents.steering.stairs import permit
from planning.arrays import Bools, Floats
from planning.steering.stopping import give_way, keep_clear, stay_within


class Permit(NamedTuple):
    """What one limit says of n commands."""

    speeds: Bools
    """(n, SPEEDS): at which of their speeds it permits them."""
    because_of: str | None = None
    """The person whom this answer is about."""


def lease(snapshot: Snapshot, _: SteeredBody, stops: Floats) -> Iterator[Permit]:
    """A robot drives only while it obeys a leader."""
    if snapshot.lease_s <= 0.0:
        yield _nothing(stops)


def operator(snapshot: Snapshot, _: SteeredBody, stops: Floats) -> Iterator[Permit]:
    """A robot without a task holds."""
    if snapshot.task is None:
        yield _nothing(stops)


def walls(snapshot: Snapshot, body: SteeredBody, stops: Floats) -> Iterator[Permit]:
    """A robot keeps its margin from the walls of the map. In a narrow door, it may come nearer at a crawl."""
    capsules = snapshot.floor.walls + np.array([0.0, 0.0, 0.0, 0.0, body.wall_m])
    yield Permit(keep_clear(stops, capsules, snapshot.slack_m, CRAWL_M_S))


def scan(snapshot: Snapshot, _: SteeredBody, stops: Floats) -> Iterator[Permit]:
    """A robot stops for all that its scanner sees, whatever the map says, and when its scanner falls silent."""
    if snapshot.hits is None:
        yield _nothing(stops)
    elif len(snapshot.hits):
        yield Permit(keep_clear(stops, snapshot.hits, 0.0, 0.0))


def person(snapshot: Snapshot, _: SteeredBody, stops: Floats) -> Iterator[Permit]:
    """A robot stands before a person can touch its front, whichever way they walk (:mod:`agents.steering.hazards`)."""
    for name, hazards in snapshot.hazards.items():
        yield Permit(give_way(stops, hazards), name)


def stairs(snapshot: Snapshot, body: SteeredBody, stops: Floats) -> Iterator[Permit]:
    """A robot enters a flight at its pace for stairs, and only if no person may be on it. Wheels have a wall there."""
    if snapshot.stairs is not None and snapshot.stairs.climb_m_s is not None:
        yield from (Permit(*one) for one in permit(snapshot.stairs, stops, body.radius_m + body.pose_error_m))


def ground(snapshot: Snapshot, body: SteeredBody, stops: Floats) -> Iterator[Permit]:
    """A robot stays on the ground that it holds."""
    yield Permit(stay_within(stops, snapshot.ground, body.ground_m))


LIMITS: Final[tuple[Callable[[Snapshot, SteeredBody, Floats], Iterator[Permit]], ...]] = (
    lease,
    operator,
    walls,
    scan,
    person,
    stairs,
    ground,
)
"""If several allow the same speed, ``state`` names the first."""


def _nothing(stops: Floats) -> Permit:
    return Permit(np.zeros(stops.shape[:2], dtype=np.bool_))
