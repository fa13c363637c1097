"""Bounds the error of a pose from tf by the localiser's covariance. A robot with scans uses its scans instead.

Odometry carries an estimate forward. Let σ and σ_θ be the estimate's standard deviations of position and heading. Let d
be the straight distance from where the estimate was made, and s the distance driven since. The carried estimate is then
wrong by at most

    e = 3 √(σ² + (σ_θ d)²) + DRIFT s.

So a pose at the distance r from the carried estimate is wrong by at most e + r. The latest estimate gives such a bound,
and so does each estimate that was replaced a moment ago. The smallest bound counts. So a short rise of the covariance
does not stop a robot, as long as the localiser still agrees with the odometry.
"""

from __future__ import annotations

import math
from collections import deque
from dataclasses import dataclass
from typing import Any, Final

from agents.core.frames import Place, composed, inverted
from agents.ros2.body_place import DRIFT, KEPT, bound_of, error_of, place_at, place_of, stamp_of

MOMENT_S: Final = 3.0
"""An estimate still counts until the robot has moved for this long after the next estimate's arrival."""

STILL: Final = 1e-3
"""Greatest change of the odometry from pose to pose for which a robot counts as standing; metres and radians."""


@dataclass(slots=True)
class _Estimate:
    origin: Place
    """The odometry's frame in the map, according to this estimate."""
    at: Place
    """The robot's pose at the time of the estimate, in the odometry's frame."""
    driven_m: float
    error_m: float
    error_rad: float
    until_s: float = math.inf
    """Expiry of the estimate, measured in the time that the robot has spent moving."""


class ErrorBound:
    """Follows a robot's odometry and its localiser's estimates, and bounds the error of its pose."""

    def __init__(self) -> None:
        self._track: deque[tuple[float, Place]] = deque(maxlen=KEPT)
        """Stamps, and poses in the odometry's frame."""
        self._driven_m = self._moved_s = 0.0
        self._estimates: deque[_Estimate] = deque(maxlen=KEPT)
        self._new: tuple[float, Place, float, float] | None = None
        """Stamp, pose and errors of an estimate that waits for the next pose from tf."""

    def hear(self, message: Any) -> None:
        """Store a ``geometry_msgs/PoseWithCovarianceStamped`` in the map's frame, however old it is.

        Raises:
            ValueError: its pose or its covariance is invalid.
        """
        error_m = error_of(message)
        error_rad = bound_of(message.pose.covariance[35])
        if not math.isfinite(error_m + error_rad):
            raise ValueError("the localiser's covariance is negative or not finite; give the localiser a new pose")
        self._new = stamp_of(message), place_of(message), error_m, error_rad

    def follow(self, place: Place, odometry: Place, stamp_s: float) -> float | None:
        """Process the next pose, and return the bound of its error in metres; None: there is no estimate.

        Args:
            place: the robot's pose in the map.
            odometry: its pose in the odometry's frame.
            stamp_s: the stamp of both.
        """
        if self._track:
            before_s, before = self._track[-1]
            self._driven_m += math.dist(before[:2], odometry[:2])
            self._moved_s += abs(stamp_s - before_s) if math.dist(before, odometry) > STILL else 0.0
        self._track.append((stamp_s, odometry))

        if self._new is not None:
            if self._estimates and not self._estimates[-1].error_m:
                self._estimates.pop()  # an estimate without a covariance would always give the smallest bound
            elif self._estimates:
                self._estimates[-1].until_s = self._moved_s + MOMENT_S
            self._estimates.append(self._placed(*self._new, composed(place, inverted(odometry))))
            self._new = None

        while self._estimates and self._estimates[0].until_s <= self._moved_s:
            self._estimates.popleft()
        return min((self._bound_m(one, place) for one in self._estimates), default=None)

    def _placed(self, stamp_s: float, place: Place, error_m: float, error_rad: float, origin: Place) -> _Estimate:
        """Express an estimate in the odometry's frame. ``origin`` is that frame's pose in the map, according to tf."""
        at = place_at(self._track, stamp_s)
        if at is None:  # a latched estimate older than the track; tf still holds its correction
            at = composed(inverted(origin), place)
        since_m = math.dist(at[:2], self._track[-1][1][:2])
        return _Estimate(composed(place, inverted(at)), at, self._driven_m - since_m, error_m, error_rad)

    def _bound_m(self, estimate: _Estimate, place: Place) -> float:
        odometry = self._track[-1][1]
        turned_m = estimate.error_rad * math.dist(estimate.at[:2], odometry[:2])
        carried_m = math.hypot(estimate.error_m, turned_m) + DRIFT * (self._driven_m - estimate.driven_m)
        return carried_m + math.dist(composed(estimate.origin, odometry)[:2], place[:2])
