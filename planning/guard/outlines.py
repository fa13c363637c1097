"""How near a robot's outline is to an obstacle, and how near it may be.

All margins are stated from the centre of a disc. A robot with a footprint has the *room* of a disc that is as far from
the obstacle as its box is (:class:`planning.footprint.Box`).
"""

from __future__ import annotations

import math
from typing import Final, NamedTuple

from planning.footprint import Box
from planning.kernel import borrowing, kernel
from planning.segments import distance_to_segment

HEADING_ERROR_RAD: Final = 0.035
"""The error of a heading, by which a corner may be nearer to an obstacle than it seems."""


class Margin(NamedTuple):
    """The room that a robot needs. In a door that it has measured, this shrinks with its speed."""

    full_m: float
    slack_m: float = 0.0
    """It needs the first at top speed, and less by the second at a crawl."""
    crawl_m_s: float = 0.0
    top_m_s: float = 0.0


@borrowing
@kernel
def margin_at(margin: Margin, speed_m_s: float) -> float:
    """The room that is needed at a speed."""
    share = (speed_m_s - margin.crawl_m_s) / max(margin.top_m_s - margin.crawl_m_s, 1e-9)
    return margin.full_m - margin.slack_m * (1.0 - min(max(share, 0.0), 1.0))


@borrowing
@kernel
def speed_within(margin: Margin, room_m: float) -> float:
    """The speed for which some room suffices; a crawl at least."""
    if room_m >= margin.full_m:
        return math.inf
    share = min(max(1.0 - (margin.full_m - room_m) / max(margin.slack_m, 1e-9), 0.0), 1.0)
    return margin.crawl_m_s + share * max(margin.top_m_s - margin.crawl_m_s, 0.0)


@borrowing
@kernel
def room_of_box(box: Box, u: float, v: float, ax: float, ay: float, bx: float, by: float) -> float:
    """The room of a box at the origin that heads along the unit vector (u, v), beside the segment from a to b."""
    centre_m = distance_to_segment(0.0, 0.0, ax, ay, bx, by)
    half_m = 0.5 * (box.front_m + box.back_m)
    side_m = box.side_m
    ahead_m = 0.5 * (box.front_m - box.back_m)
    ax, ay, bx, by = ax * u + ay * v - ahead_m, ay * u - ax * v, bx * u + by * v - ahead_m, by * u - bx * v
    # The two overlap unless one of three axes separates them.
    gap_m = max(max(min(ax, bx), -max(ax, bx)) - half_m, max(min(ay, by), -max(ay, by)) - side_m)
    length_m = math.sqrt((bx - ax) ** 2 + (by - ay) ** 2)
    if length_m > 1e-9:
        gap_m = max(gap_m, (abs(ax * by - ay * bx) - half_m * abs(by - ay) - side_m * abs(bx - ax)) / length_m)
    if gap_m > 0.0:
        gap_m = math.inf
        for x, y in ((ax, ay), (bx, by)):
            gap_m = min(gap_m, math.sqrt(max(abs(x) - half_m, 0.0) ** 2 + max(abs(y) - side_m, 0.0) ** 2))
        for corner in range(4 if length_m > 1e-9 else 0):
            x = half_m if corner < 2 else -half_m
            y = side_m if corner % 2 else -side_m
            gap_m = min(gap_m, distance_to_segment(x, y, ax, ay, bx, by))
    return max(gap_m + (1.0 - HEADING_ERROR_RAD) * box.radius_m, centre_m)
