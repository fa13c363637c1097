"""Turns each ``sensor_msgs/LaserScan`` into a scan in the map. Each ray gets the scanner's pose at the ray's time.

ROS defines the stamp as the time of the first ray, and lists the rays in the order of time. Real drivers break both
rules. The LDS-01 and LDS-02 of a TurtleBot 3 stamp a scan after its last ray. These two scanners and the RPLIDAR spin
clockwise, but their drivers list the rays counter-clockwise. So the first ray of a message is the last in time
(ROBOTIS-GIT's hls_lfcd_lds_driver and ld08_driver, Slamtec's rplidar_ros). The messages do not reveal their timing. The
reader therefore tries each timing whenever the robot begins to turn. It keeps the timing under which the surroundings
stay in place.

The robot's clock may differ from this machine's clock. So a scan's age is measured against the stamp of the robot's
newest pose.
"""

from __future__ import annotations

import math
from collections.abc import Sequence
from typing import Any, Final, NamedTuple

import numpy as np
from scipy.spatial import KDTree

from agents.core.frames import Place, carried, composed
from agents.core.scanned import AT_REACH
from agents.driver import Pose, Scan
from agents.ros2.body_place import FITS_S, BodyPlace, stamp_of
from planning.arrays import Floats

TIMINGS: Final = ((0.0, 1.0), (1.0, 0.0), (-1.0, 0.0), (0.0, -1.0), (0.0, 0.0))
"""Candidate times of the first and the last ray of a message, in sweeps after its stamp. ROS defines the first pair,
and simulators use the last."""

LONGEST_S: Final = 0.5
"""Longest duration of a sweep. If a message implies a longer sweep, its ``time_increment`` is in a wrong unit."""

POSES: Final = 5
"""Number of poses of the scanner in one sweep. Several are needed, because the robot's turning rate changes during a
sweep."""

STILL_RAD: Final = 0.02
"""If the robot turns less than this, a scan is right under every timing. The turn is measured from one sweep before the
scan's stamp to one sweep after it."""

TURNS_RAD: Final = 0.06
"""If the robot turns more than this, a scan shows which timing is right. The turn is measured as for
:data:`STILL_RAD`."""

COMPARED_S: Final = 1.2
"""Greatest time between two scans that are compared, because the odometry drifts."""

COMPARED_HITS: Final = 90
"""Number of hits that are compared."""

APART_M: Final = 0.2
"""Cap on the misfit of a single hit, because people move."""

FADES: Final = 0.95
"""Factor by which the weight of all earlier comparisons shrinks at each new comparison."""


class _Still(NamedTuple):
    """The last scan during which the robot did not turn."""

    stamp_s: float
    hits: Floats
    """The scan's hits (m, 2), in the odometry's frame."""


class LaserReader:
    """Reads the scans of one scanner, and learns its timing.

    Args:
        topic: the topic of the scans, for the text of an error.
        no_echo, body_sectors_deg: as in :class:`~agents.ros2.options.Ros2Options`.
    """

    def __init__(self, topic: str, no_echo: str = "inf", body_sectors_deg: Sequence[Sequence[float]] = ()) -> None:
        self._no_echo = no_echo
        self._body_sectors_deg = body_sectors_deg
        self._topic = topic
        self._misfits_m = np.zeros(len(TIMINGS))
        self._still: _Still | None = None

    @property
    def timing(self) -> tuple[float, float]:
        """The entry of :data:`TIMINGS` that has fitted best."""
        return TIMINGS[int(self._misfits_m.argmin())]

    def read(
        self,
        message: Any,
        body: BodyPlace,
        frame: Place,
        mount: Place,
        *,
        is_upside_down: bool = False,
        silent_s: float = 0.0,
    ) -> Scan:
        """Convert a message to a scan in the map, with its age. Rays on the robot's own body count as failed.

        Args:
            message: the received message.
            body: the robot's recent poses.
            frame: the odometry's frame in the map.
            mount: the scanner's pose on the robot: metres ahead and to the left, and its heading in radians.
            is_upside_down: whether the scanner is mounted upside down, so that its angles run clockwise.
            silent_s: time since the newest pose arrived.

        Raises:
            ValueError: no pose has a stamp near to that of the scan.
        """
        stamp_s = stamp_of(message)
        ranges_m = _ranges_m(message, self._no_echo)
        sense = -1.0 if is_upside_down else 1.0
        if not body.was_heard_at(stamp_s):
            fault = f"no pose has a stamp within {FITS_S} s of the scans on {self._topic}"
            raise ValueError(f"{fault}; give both the same clock, and check that the scans are not delayed")

        first_rad = sense * message.angle_min
        step_rad = sense * message.angle_increment
        angles_rad = first_rad + step_rad * np.arange(len(ranges_m))
        for from_deg, to_deg in self._body_sectors_deg:
            ranges_m[(np.degrees(angles_rad + mount[2]) - from_deg) % 360.0 <= (to_deg - from_deg) % 360.0] = math.nan

        sweep_s = abs(message.time_increment) * max(len(ranges_m) - 1, 0)
        if not sweep_s <= LONGEST_S:
            sweep_s = message.scan_time if 0.0 < message.scan_time <= LONGEST_S else 0.0
        if sweep_s:
            self._learn(body, mount, stamp_s, sweep_s, angles_rad, ranges_m)

        places = body.track(stamp_s + sweep_s * np.linspace(*self.timing, POSES if sweep_s else 1), mount)
        poses = [Pose(*composed(frame, (x, y, heading_rad))) for x, y, heading_rad in places.tolist()]
        if is_upside_down:
            first_rad = first_rad + step_rad * (len(ranges_m) - 1)
            step_rad = -step_rad
            poses = poses[::-1]
            ranges_m = ranges_m[::-1]

        oldest_s, newest_s = sorted(stamp_s + sweep_s * share for share in self.timing)
        age_s = max(body.newest_stamp_s + silent_s, newest_s) - oldest_s
        return Scan(
            pose=poses[0],
            first_rad=first_rad,
            step_rad=step_rad,
            ranges_m=ranges_m.tolist(),
            sweep=tuple(poses[1:]),
            age_s=age_s,
            hides_failures=self._no_echo != "free",
            least_m=message.range_min if message.range_min > 0.0 else None,
            reach_m=None if message.range_max == math.inf else message.range_max,
            centre_at=carried((0.0, 0.0, -mount[2]), (-mount[0], -mount[1])),
        )

    def _learn(
        self, body: BodyPlace, mount: Place, stamp_s: float, sweep_s: float, angles_rad: Floats, ranges_m: Floats
    ) -> None:
        def hits(timing: tuple[float, float], rays: Any) -> Floats:
            places = body.track(stamp_s + sweep_s * np.linspace(*timing, len(ranges_m))[rays], mount)
            directions_rad = places[:, 2] + angles_rad[rays]
            arms = ranges_m[rays, None] * np.column_stack([np.cos(directions_rad), np.sin(directions_rad)])
            return np.asarray(places[:, :2] + arms)

        rays = np.flatnonzero(np.isfinite(ranges_m))
        if len(rays) < COMPARED_HITS / 3 or not np.isfinite(angles_rad).all():
            return

        turned_rad = np.ptp(body.track(stamp_s + sweep_s * np.linspace(-1.0, 1.0, POSES), mount)[:, 2])
        if turned_rad < STILL_RAD:
            self._still = _Still(stamp_s, hits(self.timing, rays))
        elif turned_rad > TURNS_RAD and self._still is not None and 0.0 < stamp_s - self._still.stamp_s <= COMPARED_S:
            before = KDTree(self._still.hits)
            some = rays[:: max(len(rays) // COMPARED_HITS, 1)]
            misfits_m = [np.minimum(before.query(hits(timing, some))[0], APART_M).mean() for timing in TIMINGS]
            self._misfits_m = FADES * self._misfits_m + misfits_m


def _ranges_m(message: Any, no_echo: str) -> Floats:
    """Return the ranges by REP 117. A hit that is too near (-inf) gets the least range.

    Any other value below the least range is a failure, and becomes NaN.
    """
    ranges_m = np.array(message.ranges, dtype=np.float64)
    if no_echo == "zero":
        ranges_m[np.isnan(ranges_m) | (ranges_m == 0.0)] = math.inf
    least_m = max(message.range_min, 1e-3)
    kinds = [ranges_m == -math.inf, ranges_m > AT_REACH * message.range_max, ranges_m >= least_m]
    return np.select(kinds, [least_m, math.inf, ranges_m], math.nan)
