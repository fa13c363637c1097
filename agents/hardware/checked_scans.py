"""Validates a driver's scans, and transforms them into the map frame."""

from __future__ import annotations

import math
from dataclasses import replace
from typing import Any, Final

import numpy as np

from agents.core.scanned import AT_REACH, LEAST_FIELD_RAD, Scanned
from agents.driver import Pose, Scan
from agents.hardware.checked_answers import BESIDE_M, Wrong
from planning.arrays import Floats
from protocol.messages import MOST_RAYS, Point

FARTHEST_M: Final = 100.0
"""Greatest distance of a hit. Farther hits are left out."""

MOST_FAILED: Final = 0.98
"""A scanner counts as blind if more than this share of its rays are known to have failed."""

MOST_POSES: Final = 100
"""Greatest number of poses in one sweep."""

FRESH_S: Final = 0.6
"""Greatest age of a scan on which the guard drives."""

OLDEST_S: Final = FRESH_S + 0.5
"""Greatest age of a scan's first ray. In an older scan, even the last ray is too old for driving, with any scanner."""

LATE_SCANS: Final = 10
"""Scans are reported as late once this many successive scans have been too old on arrival."""

TOO_NARROW: Final = "so it does not drive; use a scanner that sees the whole front, at least 180°"
"""The end of the sentence about a scanner whose field of view is too narrow, if the team relies on that scanner."""

_LATE_REMEDY: Final = "check the scanner's clock, the network and the load of the robot's computer"


class LatestScan:
    """Keeps the newest scan until the role takes it, and adds the waiting time to the scan's age."""

    def __init__(self) -> None:
        self._scan: Scanned | None = None
        self._asked_s = 0.0
        self._late = 0

    def put(self, scan: Scanned, asked_s: float, now_s: float) -> str:
        """Keep a scan that was requested at ``asked_s``. Return a warning if scans are late; else empty."""
        self._scan = scan
        self._asked_s = asked_s
        age_s = 0.0 if scan.age_s is None else scan.age_s + now_s - asked_s
        self._late = self._late + 1 if age_s > FRESH_S else 0
        if self._late < LATE_SCANS:
            return ""
        return f"its scans are {age_s:.1f} s old, and steady driving needs {FRESH_S} s or less; {_LATE_REMEDY}"

    def take(self, now_s: float) -> Scanned | None:
        """The scan with its present age; None if there is none since the last call."""
        scan = self._scan
        self._scan = None
        return scan if scan is None or scan.age_s is None else replace(scan, age_s=scan.age_s + now_s - self._asked_s)


def judge_field(scan: Scanned) -> str:
    """Return why a robot with ``scanner = true`` cannot drive with this field of view, with a remedy; else empty."""
    if scan.field_rad >= LEAST_FIELD_RAD:
        return ""
    return f"its scanner sees only {math.degrees(scan.field_rad):.0f}°, {TOO_NARROW}"


def warn_of_field(scan: Scanned) -> str:
    """Return a warning on a narrow field of view, for a scanner on which the team does not rely; else empty.

    The text is the same for all narrow scans.
    """
    if scan.field_rad >= LEAST_FIELD_RAD:
        return ""
    return "its scanner sees less than 180°, so it drives like a robot without one, and also stops for what it sees"


def checked_scan(answer: Any, place: Point) -> Scanned | Wrong | None:
    """Return the scan in the map frame, None if there is no scan, or the fault of the answer.

    Args:
        answer: the result of :meth:`agents.driver.Driver.laser_scan`; an empty tuple if the driver lacks that method.
        place: the body's position.
    """
    if answer is None or isinstance(answer, Wrong):
        return answer
    if isinstance(answer, tuple) and not answer:
        return None
    if not isinstance(answer, Scan) or not isinstance(answer.pose, Pose):
        return Wrong(f"laser_scan() returned a value of the type {type(answer).__name__}, not a Scan with a Pose")

    try:
        if len(answer.ranges_m) > MOST_RAYS:
            return Wrong(f"laser_scan() returned {len(answer.ranges_m)} rays, and at most {MOST_RAYS} are allowed")
        if len(answer.sweep) > MOST_POSES or not all(isinstance(one, Pose) for one in answer.sweep):
            return Wrong(f"laser_scan() returned a sweep that is no list of at most {MOST_POSES} poses")
        poses = answer.pose, *answer.sweep
        if any(one.heading_rad is None for one in poses):
            return Wrong("laser_scan() returned a scan whose pose has no heading")
        places = np.array([(float(one.x_m), float(one.y_m), float(one.heading_rad or 0.0)) for one in poses])
        ranges_m = np.array(answer.ranges_m, dtype=np.float64)
        first_rad = float(answer.first_rad)
        step_rad = float(answer.step_rad)
        age_s = None if answer.age_s is None else float(answer.age_s)
        hides_failures = bool(answer.hides_failures)
        least_m, reach_m = (None if one is None else float(one) for one in (answer.least_m, answer.reach_m))
        ahead_m, left_m = map(float, answer.centre_at)
    except (TypeError, ValueError, OverflowError):
        return Wrong("laser_scan() returned values that are not numbers")

    if ranges_m.ndim != 1 or not len(ranges_m):
        return Wrong("laser_scan() returned no flat list of ranges")
    is_turn = abs(step_rad) * (len(ranges_m) - 1) <= 1.01 * math.tau
    if not (is_turn and math.isfinite(first_rad) and np.isfinite(places[:, 2]).all()):
        return Wrong("laser_scan() returned rays that span more than a full turn; give angles in radians")
    if age_s is not None and not 0.0 <= age_s <= OLDEST_S:
        remedy = _LATE_REMEDY if age_s > 0.0 else "give the seconds since its oldest ray as age_s"
        return Wrong(f"laser_scan() returned a scan that is {age_s:.1f} s old: {remedy}")
    for x, y, _ in places.tolist():
        if not math.dist((x, y), place) <= BESIDE_M:
            return Wrong(f"laser_scan() returned a scan taken at ({x:.1f}, {y:.1f}) m, far from the robot")
    if not 0.0 <= (least_m or 0.0) < (math.inf if reach_m is None else reach_m):
        return Wrong(f"laser_scan() returned a least range of {least_m} m and a reach of {reach_m} m, which cannot be")
    if not math.hypot(ahead_m, left_m) <= BESIDE_M:
        return Wrong(f"laser_scan() returned a centre_at of ({ahead_m:g}, {left_m:g}) m, far from the scanner")

    is_blank = (ranges_m > min(FARTHEST_M, AT_REACH * (reach_m or math.inf))) | (hides_failures & (ranges_m == 0.0))
    ranges_m = np.select([is_blank, ranges_m > 0.0], [np.inf, ranges_m], np.nan)
    if np.isnan(ranges_m).mean() > MOST_FAILED:
        return Wrong(
            "laser_scan() returned a scan in which nearly all rays have failed: uncover the scanner, "
            'and give an infinite range where nothing is within reach (for ROS 2, set no_echo = "zero")'
        )

    bearings_rad = np.asarray(first_rad + step_rad * np.arange(len(ranges_m)), dtype=np.float64)
    scan = _swept(places, bearings_rad, ranges_m)
    return replace(
        scan, age_s=age_s, hides_failures=hides_failures, least_m=least_m, reach_m=reach_m, centre_at=(ahead_m, left_m)
    )


def _swept(places: Floats, angles_rad: Floats, ranges_m: Floats) -> Scanned:
    """Return the scan of a scanner that has passed the poses (p, 3) evenly. Angles are relative to its heading."""
    rays = np.linspace(0.0, 1.0, len(ranges_m))
    known = np.linspace(0.0, 1.0, len(places))
    origins = np.column_stack([np.interp(rays, known, places[:, axis]) for axis in (0, 1)])
    x, y = origins[len(origins) // 2].tolist()
    return Scanned((x, y), angles_rad + np.interp(rays, known, np.unwrap(places[:, 2])), ranges_m, origins, angles_rad)
