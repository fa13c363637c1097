"""Lets a robot object to a motion whose path is blocked by a robot that the leader has forgotten.

A leader that has restarted assumes that an absent robot stands at its start, unless the leader is told otherwise. A
robot that joins later may know the absent robot's last report. The absent robot is then at the reported position, or
farther along its path. It can have gone no farther than a body drives without new commands.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence

import shapely
from shapely.ops import substring

from agents.core.wording import describe_place
from protocol.messages import OrderedMotion, Point, State


def object_to_forgotten(
    motion: OrderedMotion,
    robot: str,
    starts: Mapping[str, Point],
    last: Mapping[str, State],
    apart_m: float,
    drives_m: float,
) -> str:
    """Return a sentence on why another robot blocks a robot's path; empty if no robot blocks it.

    Args:
        motion: the ordered motion.
        robot: the robot whose path in the motion is checked.
        starts: the position of each other robot when the mission began, metres.
        last: the last reports of the other robots, even if they are absent now.
        apart_m: least distance between the centres of two robots.
        drives_m: greatest distance that a body can have driven since its last report.

    Complexity: O(k m n) for k robots, m waypoints of the robot's path and n waypoints of a reported path.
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
    """A polyline through the points. A single point is allowed."""
    return shapely.LineString(points if len(points) > 1 else [points[0]] * 2)
