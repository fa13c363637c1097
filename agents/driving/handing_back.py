"""A robot that is held up hands back what was released to it, so that its next way can begin where it stands.

Else it would have to drive, seconds later, a way that nobody wants any more, and others would wait for that. Railways
call this the co-operative shortening of a movement authority.

1. The robot stands, and says that it *stays* there until it accepts another revision.
2. The leader's next revision ends its released stages at that place, if those of all others are certified with it.
3. Whoever still follows the revision before drives the same released stages, so these are safe for it, too.
"""

from __future__ import annotations

from collections.abc import Mapping
from itertools import pairwise
from typing import Final, NamedTuple

from msgspec import structs

from agents.driving.motion_message import piece
from agents.driving.path_follower import distance_off
from protocol.messages import MemberWay, OrderedMotion, Point

ON_WAY_M: Final = 1e-7
"""Rounding puts a place on a way so far beside it."""


class Stay(NamedTuple):
    """Where a robot stays."""

    stage: int
    """The first one that it has not finished."""
    place: Point
    """On its way in that stage, metres, map frame."""


def cut_short(motion: OrderedMotion, stays: Mapping[str, Stay]) -> OrderedMotion:
    """The motion in which some robots go no farther than where they stay. Who is not on its way there goes on. O(m)."""
    ways = (_end_at(way, stays[way.member], motion.first_stage) if way.member in stays else way for way in motion.ways)
    return structs.replace(motion, ways=tuple(ways))


def _end_at(way: MemberWay, stay: Stay, first_stage: int) -> MemberWay:
    stage = stay.stage - first_stage
    if not 0 <= stage < len(way.stages) - 1 or not (driven := up_to(piece(way, stage), stay.place)):
        return way
    waypoints = (*way.waypoints[: way.stages[stage]], *driven)
    stands = (len(waypoints) - 1,) * (len(way.stages) - 1 - stage)
    return structs.replace(way, waypoints=waypoints, stages=way.stages[: stage + 1] + stands)


def up_to(way: tuple[Point, ...], place: Point) -> tuple[Point, ...]:
    """A way until it first comes to a place, metres; empty if it never does."""
    if place == way[0]:
        return way[:1]
    for number, (a, b) in enumerate(pairwise(way), start=1):
        if distance_off(a, b, place) <= ON_WAY_M:
            return (*way[:number], place)
    return ()
