"""Finds robots that the leader has forgotten, in the way of one that has not.

A leader that has restarted, and is told nothing else, assumes that an absent robot stands at its start. A robot that
joins later may know its last report: it is there, or as much farther along its way as a body goes on without its mind.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence

import shapely
from shapely.ops import substring

from agents.wording import describe_place
from protocol.messages import OrderedMotion, Point, State


def object_to_forgotten(
    motion: OrderedMotion,
    robot: str,
    starts: Mapping[str, Point],
    last: Mapping[str, State],
    apart_m: float,
    drives_m: float,
) -> str:
    """Why another robot blocks the way of a robot; empty if none does.

    Args:
        motion: the one ordered.
        robot: the one that has a way in it.
        starts: where each other robot stood when the mission began, metres.
        last: what the others reported last, even if they are absent now.
        apart_m: least distance between the centres of two robots.
        drives_m: how far a body can have got since its last report.

    Complexity: O(k m n) for k robots, m waypoints of the way and n of those reported.
    """
    ways = {way.member: way for way in motion.ways}
    own = None
    for other, state in last.items():
        known = ways.get(other)
        start = starts[other]
        if state.position == start or (known is not None and (known.scheduled or set(known.waypoints) != {start})):
            continue
        own = _line(ways[robot].waypoints) if own is None else own
        if shapely.distance(own, substring(_line(state.path or (state.position,)), 0.0, drives_m)) < apart_m:
            return f"{other} is not at its start, and blocks the path at {describe_place(state.position)}"
    return ""


def _line(points: Sequence[Point]) -> shapely.LineString:
    """A polyline, also of a single point."""
    return shapely.LineString(points if len(points) > 1 else [points[0]] * 2)
