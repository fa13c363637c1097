"""Turns a shortest path into a route that a robot on wheels can drive, and finds the speeds on it.

The route is an elastic band (S. Quinlan and O. Khatib, ICRA 1993): walls push it away, and it resists bending. The two
jambs of a door hold the route on the door's axis, so the route meets the door at right angles. The speeds are regulated
by curvature and clearance, as in Nav2's Regulated Pure Pursuit. Positions are metres in the map frame.
"""

from __future__ import annotations

import math
from typing import Final, NamedTuple

import numpy as np

from planning.arrays import Floats
from planning.footprint import Box
from planning.guard.body import Dynamics
from planning.guard.outlines import HEADING_ERROR_RAD, Margin, speed_within
from planning.kernel import borrowing, kernel
from planning.paths.polyline import walk_points
from planning.steering.window import Grid, blend, interpolate

KNOT_M = 0.2
RELAXATIONS = 60
"""The band has a knot every `KNOT_M`, and each knot is moved this many times."""

PUSH = 0.01
SLOPE_STEP_M = 0.06
"""Walls move a knot by the share `PUSH` of the clearance that it lacks. The slope of the clearance is sampled
`SLOPE_STEP_M` to each side."""

TURNS = 0.6
BRAKES = 0.4
"""A route's speeds use these shares of a robot's turning rate and deceleration. The remainder is left for correcting
tracking errors."""

STRAYS_M: Final = 0.06
"""Lateral tracking error for which a route's speeds allow."""

BORDER_M: Final = 0.4
"""A route ends this far before the border of the window."""

FLANK_M: Final = 0.075
"""Greatest spacing of the points at which the clearance of a robot's sides is measured. A jamb between two points seems
farther away than the guard finds it. A pilot that counted on that extra room would wedge the robot in the door."""


class Room(NamedTuple):
    """The clearance that a robot needs from the walls."""

    box: Box
    margin: Margin


@borrowing
@kernel
def measure_room(clearances: Grid, x: float, y: float, heading_rad: float, room: Room) -> float:
    """The clearance of a robot's box at a pose, expressed as the clearance of the centre of an equally close disc.

    The result is exact only within the robot's margin.
    """
    values, x0, y0, cell_m = clearances
    front_m, back_m, side_m, radius_m = room.box
    per_m = 1.0 / cell_m
    column, row = (x - x0) * per_m, (y - y0) * per_m
    centre_m = blend(values, column, row)
    if centre_m >= room.margin.full_m or side_m >= radius_m:
        return centre_m

    u, v = per_m * math.cos(heading_rad), per_m * math.sin(heading_rad)
    gap_m = centre_m - side_m
    pieces = math.ceil((front_m + back_m) / FLANK_M)
    piece_m = (front_m + back_m) / pieces
    for piece in range(pieces + 1):
        ahead_m = piece * piece_m - back_m
        a, b = column + ahead_m * u, row + ahead_m * v
        left_m = blend(values, a - side_m * v, b + side_m * u)
        right_m = blend(values, a + side_m * v, b - side_m * u)
        gap_m = min(gap_m, left_m, right_m)
    gap_m = min(gap_m, blend(values, column + front_m * u, row + front_m * v))
    gap_m = min(gap_m, blend(values, column - back_m * u, row - back_m * v))
    return max(gap_m + (1.0 - HEADING_ERROR_RAD) * radius_m, centre_m)


@kernel
def sample_within(
    path: Floats, length_m: float, spacing_m: float, x: float, y: float, half_m: float
) -> tuple[Floats, float]:
    """Return evenly spaced points (r, 2) of a path until it leaves a window, and the length up to the last of them.

    The first point is always among them, and so is the path's end if it is reached.

    Args:
        path: (m, 2): the path.
        length_m: its length.
        spacing_m: the distance between two points.
        x: the x of the window's middle.
        y: its y.
        half_m: half the window's width. No more than three times this length of the path is sampled.
    """
    reaches_end = length_m <= 3.0 * half_m
    along_m = np.empty(math.ceil(min(length_m, 3.0 * half_m) / spacing_m) + reaches_end)
    for k in range(len(along_m)):
        along_m[k] = k * spacing_m
    if reaches_end:
        along_m[-1] = length_m

    points = walk_points(path, along_m)
    count = 0
    while count < len(points) and max(abs(points[count, 0] - x), abs(points[count, 1] - y)) <= half_m - BORDER_M:
        count += 1
    count = max(count, 1)
    return points[:count], along_m[count - 1]


@borrowing
@kernel
def find_least_clearance(clearances: Grid, route: Floats, points: int) -> float:
    """The least clearance of every second point after the start, among a route's first ``points``; or inf."""
    values, x0, y0, cell_m = clearances
    least_m = math.inf
    for k in range(2, min(points, len(route)), 2):
        least_m = min(least_m, interpolate(values, x0, y0, cell_m, route[k, 0], route[k, 1]))
    return least_m


@kernel
def relax_band(knots: Floats, clearances: Grid, wanted_m: float, side_m: float) -> Floats:
    """Knots (k, 2) that are :data:`KNOT_M` apart, moved sideways until their bends are round. Both ends stay.

    Args:
        knots: points on a path that leads through no wall.
        clearances: the distances to walls.
        wanted_m: walls push a knot that has less clearance than this.
        side_m: half the robot's width. Walls push harder as the clearance shrinks towards this value.
    """
    values, x0, y0, cell_m = clearances
    band = knots.copy()
    last = len(knots) - 1
    at_end_m = interpolate(values, x0, y0, cell_m, band[last, 0], band[last, 1])
    for _ in range(RELAXATIONS):
        for k in range(1, last):
            u, v = band[k - 1, 1] - band[k + 1, 1], band[k + 1, 0] - band[k - 1, 0]
            length_m = max(math.sqrt(u * u + v * v), 1e-9)
            u, v = u / length_m, v / length_m

            x, y = band[k, 0], band[k, 1]
            move_m = 0.0
            for j in range(max(k - 1, 1), min(k + 2, last)):
                bend_x = band[j - 1, 0] - 2.0 * band[j, 0] + band[j + 1, 0]
                bend_y = band[j - 1, 1] - 2.0 * band[j, 1] + band[j + 1, 1]
                move_m += (2.0 if j == k else -1.0) * (bend_x * u + bend_y * v) / 6.0

            left_m = interpolate(values, x0, y0, cell_m, x + SLOPE_STEP_M * u, y + SLOPE_STEP_M * v)
            right_m = interpolate(values, x0, y0, cell_m, x - SLOPE_STEP_M * u, y - SLOPE_STEP_M * v)
            here_m = 0.5 * (left_m + right_m)
            # A goal beside a wall is reached without a detour.
            lacks_m = max(min(wanted_m, at_end_m + 0.3 * KNOT_M * (last - k)) - here_m, 0.0)
            firmness = (wanted_m - side_m) / max(here_m - side_m, 0.25 * (wanted_m - side_m))
            move_m += PUSH * lacks_m * firmness * (left_m - right_m) / (2.0 * SLOPE_STEP_M)

            move_m = max(-0.5 * SLOPE_STEP_M, min(move_m, 0.5 * SLOPE_STEP_M))
            band[k, 0], band[k, 1] = x + move_m * u, y + move_m * v
    return band


@kernel
def pace_route(route: Floats, clearances: Grid, dynamics: Dynamics, room: Room) -> Floats:
    """The greatest speed (m,) at each of the evenly spaced points (m, 2) of a route."""
    speeds_m_s = np.full(len(route), dynamics.top_m_s)
    last = len(route) - 1
    wider = Room(room.box, Margin(room.margin.full_m + STRAYS_M, 0.0, 0.0, 0.0))

    for k in range(last - 1, -1, -1):
        before = max(k - 4, 0)
        after = min(k + 4, last)
        x, y = route[k, 0], route[k, 1]
        a, b = x - route[before, 0], y - route[before, 1]
        c, d = route[after, 0] - x, route[after, 1] - y
        bend_rad = abs(math.atan2(a * d - b * c, a * c + b * d)) if after - before == 8 else 0.0
        speed_m_s = TURNS * dynamics.turning_rad_s * math.sqrt(c * c + d * d) / max(bend_rad, 1e-9)

        if room.margin.slack_m > 0.0:
            room_m = measure_room(clearances, x, y, math.atan2(b + d, a + c), wider)
            speed_m_s = min(speed_m_s, speed_within(room.margin, room_m - STRAYS_M))

        step_m = math.hypot(route[k + 1, 0] - x, route[k + 1, 1] - y)
        in_time_m_s = math.sqrt(speeds_m_s[k + 1] ** 2 + 2.0 * BRAKES * dynamics.brake_m_s2 * step_m)
        speeds_m_s[k] = min(max(speed_m_s, room.margin.crawl_m_s), in_time_m_s, dynamics.top_m_s)
    return speeds_m_s
