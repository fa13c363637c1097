"""Measures the clearance between a robot's outline and an obstacle, and says how much clearance the robot needs.

All margins are stated from the centre of a disc. The *room* of a round robot is the distance from its centre to the
obstacle. A robot with a footprint is judged by its box (:class:`planning.footprint.Box`). Its room is the distance from
the box to the obstacle, plus the radius of the disc around the box. A little is subtracted for the error of the
heading.
"""

from __future__ import annotations

import math
from typing import Final, NamedTuple

from planning.footprint import Box
from planning.kernel import borrowing, kernel
from planning.segments import distance_to_segment

HEADING_ERROR_RAD: Final = 0.035
"""Greatest error of a heading. Because of this error, a corner may be nearer to an obstacle than it seems."""


class Margin(NamedTuple):
    """The room that a robot needs. In a door that its scanner has measured, a slower robot needs less."""

    full_m: float
    """The room that is needed at ``top_m_s``."""
    slack_m: float = 0.0
    """How much less room is needed at ``crawl_m_s`` and below. Between the two speeds, the margin is linear."""
    crawl_m_s: float = 0.0
    top_m_s: float = 0.0


@borrowing
@kernel
def margin_at(margin: Margin, speed_m_s: float) -> float:
    """The room that a robot needs at a speed, in metres."""
    share = (speed_m_s - margin.crawl_m_s) / max(margin.top_m_s - margin.crawl_m_s, 1e-9)
    return margin.full_m - margin.slack_m * (1.0 - min(max(share, 0.0), 1.0))


@borrowing
@kernel
def speed_within(margin: Margin, room_m: float) -> float:
    """The greatest speed for which ``room_m`` is enough: at least a crawl, and infinite if the full margin fits."""
    if room_m >= margin.full_m:
        return math.inf
    share = min(max(1.0 - (margin.full_m - room_m) / max(margin.slack_m, 1e-9), 0.0), 1.0)
    return margin.crawl_m_s + share * max(margin.top_m_s - margin.crawl_m_s, 0.0)


@borrowing
@kernel
def room_of_box(box: Box, u: float, v: float, ax: float, ay: float, bx: float, by: float) -> float:
    """The room of a box beside the segment from a to b. The box is at the origin, and (u, v) is its unit heading."""
    centre_m = distance_to_segment(0.0, 0.0, ax, ay, bx, by)

    # Move the segment into the frame of the box, whose origin is the middle of the rectangle.
    half_m = 0.5 * (box.front_m + box.back_m)
    side_m = box.side_m
    ahead_m = 0.5 * (box.front_m - box.back_m)
    ax, ay, bx, by = ax * u + ay * v - ahead_m, ay * u - ax * v, bx * u + by * v - ahead_m, by * u - bx * v

    # Box and segment overlap unless one of three axes separates them: the box's two axes, or the segment's normal.
    gap_m = max(max(min(ax, bx), -max(ax, bx)) - half_m, max(min(ay, by), -max(ay, by)) - side_m)
    length_m = math.sqrt((bx - ax) ** 2 + (by - ay) ** 2)
    if length_m > 1e-9:
        gap_m = max(gap_m, (abs(ax * by - ay * bx) - half_m * abs(by - ay) - side_m * abs(bx - ax)) / length_m)

    # If they are apart, the nearest pair of points includes an end of the segment or a corner of the box.
    if gap_m > 0.0:
        gap_m = math.inf
        for x, y in ((ax, ay), (bx, by)):
            gap_m = min(gap_m, math.sqrt(max(abs(x) - half_m, 0.0) ** 2 + max(abs(y) - side_m, 0.0) ** 2))
        for corner in range(4 if length_m > 1e-9 else 0):
            x = half_m if corner < 2 else -half_m
            y = side_m if corner % 2 else -side_m
            gap_m = min(gap_m, distance_to_segment(x, y, ax, ay, bx, by))

    return max(gap_m + (1.0 - HEADING_ERROR_RAD) * box.radius_m, centre_m)
