"""Tracks the pose of a body from its odometry and from a localiser's poses in the map.

Odometry is always fresh, but drifts. A localiser such as AMCL publishes a pose now and then, and mostly only while the
robot drives. Together they give the pose at any time. One source alone is enough if it is fresh and in the map's frame.
"""

from __future__ import annotations

import math
from collections import deque
from collections.abc import Iterable
from typing import Any, Final

import numpy as np

from agents.core.frames import SAME_FRAME, Place, composed, inverted
from agents.driver import Pose
from agents.hardware.pose_order import is_overtaken
from planning.arrays import Floats

SIGMAS: Final = 3.0
"""Number of standard deviations that is given as a pose's error; 1.1 % of normally distributed errors are greater."""

DRIFT: Final = 0.05
"""Share of the distance driven by which the error of a pose is assumed to grow between two estimates."""

ROUNDING: Final = 1e-9
"""Greatest variance that counts as zero. AMCL computes a difference of squares, which can be just below zero."""

KEPT: Final = 100
"""Number of odometry poses that are kept, to be compared with the localiser's poses, which come late."""

FITS_S: Final = 0.2
"""Greatest time between a pose's stamp and the stamp of the nearest odometry. A pose beyond this limit was published
before the driver subscribed."""

PACE_S: Final = 0.07
"""The velocity for extrapolating a track is measured over this period before the last pose."""

AHEAD_S: Final = 0.5
"""Longest time for which a track is extrapolated beyond its last pose."""


class BodyPlace:
    """The latest pose of a body, and its poses of the last seconds.

    Args:
        frame: the frame of the map.
        odometry, localisation: the topics of the two sources; empty: there is none.
        is_spread: whether the localiser's covariance is only the spread of a filter, and does not bound the error.
    """

    def __init__(self, frame: str, odometry: str, localisation: str, *, is_spread: bool = False) -> None:
        self.frame = SAME_FRAME
        """The odometry's frame in the map, by the latest pose."""
        self._is_spread = is_spread
        self._frame = frame
        self._odometry = odometry
        self._localisation = localisation
        self._driven: deque[tuple[float, Place, float]] = deque(maxlen=KEPT)
        """Stamp, pose, and metres driven until then, by odometry."""
        self._origin: tuple[Place, float, float] | None = None
        """The odometry's origin in the map, its error, and the metres driven when it was estimated."""
        self._heard_s = -math.inf
        self._pose: Pose | None = None
        self._recent: deque[tuple[float, Place]] = deque(maxlen=KEPT)
        """Stamp and pose of each recent pose, in the odometry's frame. A localiser's jumps do not show in this
        frame."""

    def hear_odometry(self, message: Any, now_s: float) -> None:
        """Process a ``nav_msgs/Odometry``.

        Args:
            message: the received message.
            now_s: the time by this machine's clock.

        Raises:
            ValueError: the pose is not finite; or odometry is the only source, and is not in the frame of the map.
        """
        place = place_of(message)
        if not self._localisation:
            self._check(message, self._odometry)
            self.take(place, error_of(message), stamp_of(message), now_s)
            return

        driven_m = 0.0
        if self._driven:
            _, before, driven_m = self._driven[-1]
            driven_m += math.dist(before[:2], place[:2])
        self._driven.append((stamp_of(message), place, driven_m))

        if self._origin is not None:
            origin, error_m, since_m = self._origin
            error_m += DRIFT * (driven_m - since_m)
            self.take(composed(origin, place), error_m, stamp_of(message), now_s, place, is_spread=self._is_spread)

    def hear_localisation(self, message: Any, now_s: float) -> None:
        """Process a ``geometry_msgs/PoseWithCovarianceStamped``.

        Args:
            message: the received message.
            now_s: the time by this machine's clock.

        Raises:
            ValueError: the pose is not finite, or is not in the frame of the map.
        """
        self._check(message, self._localisation)
        place = place_of(message)
        error_m = error_of(message)
        if not self._odometry:
            self.take(place, error_m, stamp_of(message), now_s)
        elif self._driven:
            stamp_s = stamp_of(message)
            nearest = min(range(len(self._driven)), key=lambda index: abs(self._driven[index][0] - stamp_s))
            at_s, then, since_m = self._driven[nearest]
            if abs(at_s - stamp_s) <= FITS_S:
                between_m = since_m - self._driven[max(0, nearest - 1)][2]
                self._origin = composed(place, inverted(then)), error_m + 0.5 * between_m, since_m

    def pose(self, now_s: float, within_s: float) -> Pose:
        """Return the body's latest pose.

        Args:
            now_s: the time by this machine's clock.
            within_s: greatest age of that pose.

        Raises:
            LookupError: there is no fresh pose; the text names the topic.
        """
        if self._pose is None and self._driven:
            raise LookupError(f"no new pose on {self._localisation} yet; tell the robot where it is, or move it")
        if self._pose is None or now_s - self._heard_s > within_s:
            raise LookupError(f"nothing arrives on {self._odometry or self._localisation}")
        return self._pose

    def sensor_pose(self, message: Any, mount: Place) -> Pose | None:
        """Return a sensor's pose at the stamp of its message; None if the body has no pose near that time.

        Args:
            message: a message with a header.
            mount: the sensor's pose on the body.
        """
        place = place_at(self._recent, stamp_of(message))
        return None if place is None else Pose(*composed(self.frame, composed(place, mount)))

    def was_heard_at(self, stamp_s: float) -> bool:
        """Whether a recent pose has a stamp within :data:`FITS_S` of ``stamp_s``."""
        return any(abs(at_s - stamp_s) <= FITS_S for at_s, _ in self._recent)

    @property
    def newest_stamp_s(self) -> float:
        """The stamp of the last pose. At least one pose must have arrived."""
        return self._recent[-1][0]

    def silent_s(self, now_s: float) -> float:
        """Return the time since the last pose arrived."""
        return max(now_s - self._heard_s, 0.0)

    def track(self, stamps_s: Floats, mount: Place) -> Floats:
        """Return a sensor's poses (n, 3) in the odometry's frame at some stamps (n,). There must have been a pose.

        Headings do not wrap. After the last pose, the body is assumed to keep its velocity.
        """
        times_s, rows = np.unique([at_s for at_s, _ in self._recent], return_index=True)
        places = np.array([place for _, place in self._recent])[rows]
        places[:, 2] = np.unwrap(places[:, 2])
        if len(times_s) > 1:
            before = min(int(np.searchsorted(times_s, times_s[-1] - PACE_S)), len(times_s) - 2)
            pace = (places[-1] - places[before]) / (times_s[-1] - times_s[before])
            times_s = np.append(times_s, times_s[-1] + AHEAD_S)
            places = np.vstack([places, places[-1] + AHEAD_S * pace])

        x, y, heading = (np.interp(stamps_s, times_s, column) for column in places.T)
        cos, sin = np.cos(heading), np.sin(heading)
        u, v, turn = mount
        return np.column_stack([x + cos * u - sin * v, y + sin * u + cos * v, heading + turn])

    def take(
        self,
        place: Place,
        error_m: float,
        stamp_s: float,
        now_s: float,
        odometry: Place | None = None,
        *,
        is_spread: bool = False,
    ) -> None:
        """Store a pose, unless a newer one has just arrived.

        Args:
            place: the pose in the map.
            error_m: the error of that pose.
            stamp_s: the pose's stamp, in the robot's time.
            now_s: the time of its arrival.
            odometry: the same pose in the odometry's frame; None if the odometry is in the map's frame.
            is_spread: whether the error is only the spread of a filter.
        """
        if self._recent and is_overtaken(stamp_s, now_s, self.newest_stamp_s, self._heard_s):
            return
        self._pose = Pose(*place, error_m, odometry if is_spread else None)
        self._heard_s = now_s
        self.frame = SAME_FRAME if odometry is None else composed(place, inverted(odometry))
        self._recent.append((stamp_s, odometry or place))

    @property
    def has_pose(self) -> bool:
        """Whether there has been a pose, fresh or not."""
        return self._pose is not None

    def _check(self, message: Any, topic: str) -> None:
        frame = message.header.frame_id
        if frame.strip("/") != self._frame.strip("/"):
            raise ValueError(
                f"{topic} is in the frame '{frame}', not '{self._frame}': name a topic with poses in that frame as "
                f"localisation, or set frame = '{frame}' if that is the frame of the map"
            )


def place_at(track: Iterable[tuple[float, Place]], stamp_s: float) -> Place | None:
    """Interpolate the pose at a stamp in a track of stamps and poses; None if none is within :data:`FITS_S`."""
    nearest = sorted(track, key=lambda one: abs(one[0] - stamp_s))[:2]
    if not nearest or abs(nearest[0][0] - stamp_s) > FITS_S:
        return None
    at_s, place = nearest[0]
    other_s, other = nearest[-1]
    # Without interpolation, a turning robot would smear far walls. Extrapolation is limited to one period of the poses.
    share = max((stamp_s - at_s) / (other_s - at_s), -1.0) if other_s != at_s else 0.0
    u, v, turn = composed(inverted(place), other)
    return composed(place, (share * u, share * v, share * turn))


def place_of(message: Any) -> Place:
    """Return the pose in a message with a ``PoseWithCovariance``. Raises ValueError if it is not finite."""
    pose = message.pose.pose
    x, y, z, w = pose.orientation.x, pose.orientation.y, pose.orientation.z, pose.orientation.w
    place = pose.position.x, pose.position.y, math.atan2(2.0 * (w * z + x * y), 1.0 - 2.0 * (y * y + z * z))
    if not all(map(math.isfinite, place)):
        raise ValueError(f"a pose is not finite: {place}")
    return place


def error_of(message: Any) -> float:
    """Return the position error of a message with a ``PoseWithCovariance``, in metres; NaN if that is invalid."""
    xx, xy, yy = (message.pose.covariance[index] for index in (0, 1, 7))
    return bound_of(0.5 * (xx + yy) + math.hypot(0.5 * (xx - yy), xy))


def bound_of(variance: float) -> float:
    """Return the error bound for a variance, in the unit of the standard deviation; NaN for an invalid variance."""
    if abs(variance) <= ROUNDING:
        return 0.0
    return SIGMAS * math.sqrt(variance) if variance > 0.0 else math.nan


def stamp_of(message: Any) -> float:
    """The stamp of a message with a header, in seconds."""
    return float(message.header.stamp.sec + 1e-9 * message.header.stamp.nanosec)
