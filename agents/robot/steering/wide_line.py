"""Moves an escort's route away from the blind corners round which its hidden person may come.

The person then has farther to walk, so the guard lets the escort pass faster. Other robots keep the shortest route: one
that searches would swing out at every door. A *route* is a robot's path as evenly spaced points
(:mod:`agents.robot.steering.course`). Positions are metres in the map frame.
"""

from __future__ import annotations

from typing import Final, NamedTuple

import numpy as np

from agents.belief.tracking.expectation import is_expected_at
from agents.robot.steering.snapshot import Snapshot
from planning.arrays import Floats
from planning.segments import NO_CAPSULES
from planning.steering.rollouts import MOMENT_S
from planning.steering.window import Grid, interpolate

EXPECTED_GAP_M: Final = 0.6
"""The gap wanted between a robot and a person who is expected to step round a corner."""

LEAST_GAP_M: Final = 0.1
"""The gap wanted at any other corner that may hide the person. At this gap, the guard does not slow the robot."""

STEP_M: Final = 0.08
"""Spacing of the distances from a corner that are tried."""


class Berth(NamedTuple):
    """The distance that a robot's centre wants to keep from a corner."""

    corner: complex
    radius_m: float


def find_berths(snapshot: Snapshot) -> list[Berth]:
    """The berths of the corners that may hide the escorted person, by the hazards of the guard's scene."""
    if snapshot.clearing is not None:  # the robot has to get out of somebody's way
        return []

    berths: list[Berth] = []
    for hazard in snapshot.scene.persons:
        if not hazard.creep_m_s or hazard.who != snapshot.task.escorts:
            continue

        # Keep only corners of the map. The other points lie on the edge of the region in which the person may be.
        rows = np.isin(hazard.places @ (1.0, 1.0j), snapshot.floor.corners[:, 1] @ (1.0, 1.0j))
        corners = hazard.places[rows]
        gaps_m = np.full(len(corners), EXPECTED_GAP_M if hazard.top_m_s else LEAST_GAP_M)
        if (forecast := snapshot.forecasts.get(hazard.who or "")) is not None:
            places = forecast.paths[:, 0]
            velocities = (forecast.paths[:, 1] - places) / MOMENT_S
            gaps_m[~is_expected_at(corners, places, velocities)] = LEAST_GAP_M
        berths += map(Berth, (corners @ (1.0, 1.0j)).tolist(), (hazard.touch_m[rows] + gaps_m).tolist())
    return berths


def swing_wide(route: Floats, berths: list[Berth], clearances: Grid, clear_m: float) -> tuple[Floats, Floats]:
    """Move a route (r, 2) onto an arc round each corner, as wide as its berth or as the walls allow.

    Args:
        route: both its ends stay.
        berths: the corners, and the radii wanted.
        clearances: the distances to walls.
        clear_m: the clearance that an arc keeps.

    Returns:
        The new route, and discs (d, 5) that fill the arcs.
    """
    points = route @ (1.0, 1.0j)
    discs = []
    for corner, wanted_m in berths:
        arms = points - corner
        lengths_m = np.abs(arms)
        radius_m = min(wanted_m, lengths_m.item(0), lengths_m.item(-1))
        for row in lengths_m.argsort():
            if lengths_m[row] >= radius_m:
                break
            radius_m = _measure_room_m(corner, arms.item(row), radius_m, clearances, clear_m)

        if radius_m > lengths_m.min() + STEP_M:
            points = corner + arms * np.maximum(radius_m / lengths_m, 1.0)
            discs.append((corner.real, corner.imag, corner.real, corner.imag, radius_m - STEP_M))

    if not discs:
        return route, NO_CAPSULES
    return np.column_stack([points.real, points.imag]), np.array(discs)


def _measure_room_m(corner: complex, arm: complex, most_m: float, clearances: Grid, clear_m: float) -> float:
    """How far from a corner the point ``corner + arm`` can move straight outwards, up to ``most_m``.

    The point stops where it would come nearer than ``clear_m`` to another wall.
    """
    length_m = abs(arm)
    if not length_m:
        return 0.0

    outwards = arm / length_m
    before_m = interpolate(*clearances, (corner + arm).real, (corner + arm).imag)
    while length_m < most_m:
        point = corner + outwards * (length_m + STEP_M)
        clearance_m = interpolate(*clearances, point.real, point.imag)
        if clearance_m < clear_m and clearance_m <= before_m:
            return length_m
        before_m = clearance_m
        length_m += STEP_M
    return most_m
