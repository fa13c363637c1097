"""A driver's scans, checked, in the map frame."""

from __future__ import annotations

import math
from typing import Any, Final

import numpy as np

from agents.driver import Pose, Scan
from agents.drivers.checked_answers import BESIDE_M, Wrong
from agents.drivers.scanned import Scanned
from protocol.messages import MOST_RAYS, Point

FARTHEST_M: Final = 100.0
"""Hits that are farther away are left out."""


def checked_scan(answer: Any, place: Point) -> Scanned | Wrong | None:
    """The scan in the map frame; None if there is no scan; or why the answer is none.

    Args:
        answer: of :meth:`agents.driver.Driver.laser_scan`; an empty tuple if the driver lacks that method.
        place: where the body is.
    """
    if answer is None or isinstance(answer, Wrong):
        return answer
    if isinstance(answer, tuple) and not answer:
        return None
    if not isinstance(answer, Scan) or not isinstance(answer.pose, Pose):
        return Wrong(f"laser_scan() returned a value of the type {type(answer).__name__}, not a Scan with a Pose")
    if answer.pose.heading_rad is None:
        return Wrong("laser_scan() returned a scan whose pose has no heading")
    try:
        if len(answer.ranges_m) > MOST_RAYS:
            return Wrong(f"laser_scan() returned {len(answer.ranges_m)} rays, and at most {MOST_RAYS} are allowed")
        ranges_m = np.array(answer.ranges_m, dtype=np.float64)
        origin, step_rad = (float(answer.pose.x_m), float(answer.pose.y_m)), float(answer.step_rad)
        first_rad = float(answer.pose.heading_rad) + float(answer.first_rad)
    except (TypeError, ValueError, OverflowError):
        return Wrong("laser_scan() returned values that are not numbers")
    if ranges_m.ndim != 1 or not len(ranges_m):
        return Wrong("laser_scan() returned no flat list of ranges")
    if not (math.isfinite(first_rad) and abs(step_rad) * (len(ranges_m) - 1) <= 1.01 * math.tau):
        return Wrong("laser_scan() returned rays that span more than a full turn; give angles in radians")
    if not math.dist(origin, place) <= BESIDE_M:
        return Wrong(f"laser_scan() returned a scan taken at ({origin[0]:.1f}, {origin[1]:.1f}) m, far from the robot")
    hit = (ranges_m > 0.0) & (ranges_m <= FARTHEST_M)
    angles_rad = np.asarray(first_rad + step_rad * np.arange(len(ranges_m)), dtype=np.float64)
    return Scanned(origin, angles_rad, np.where(hit, ranges_m, np.inf))
