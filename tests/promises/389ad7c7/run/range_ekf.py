"""An estimator of your own: an extended Kalman filter for a person who walks at a nearly constant velocity.

    sightline simulate examples/range_ekf.toml

The state is (x, y, vx, vy), in metres and m/s. The filter ignores the map, so it may follow the person's mirror image
while all radios stand in one line.
"""

from collections.abc import Sequence

import numpy as np

from agents.estimators import PositionEstimate, Range, RangingSite

ACCELERATION_M2_S3 = 1.0
"""The spectral density of the person's random acceleration."""


class RangeEkf:
    """Begins beside the first radio that ranges the person, in the direction of the map's middle."""

    def __init__(self, site: RangingSite) -> None:
        self.site = site
        self.time_s: float | None = None
        self.state = np.zeros(4)
        self.covariance = np.eye(4)

    def update(self, ranges: Sequence[Range], time_s: float) -> PositionEstimate | None:
        """Take the new ranges, and answer with the predicted position and a radius of 95 %."""
        for measured in ranges:
            if self.time_s is None:
                self.begin(measured)
            self.advance(measured.time_s)
            self.correct(measured)

        if self.time_s is None:
            return None
        self.advance(time_s)
        radius_m = 2.45 * np.sqrt(np.linalg.eigvalsh(self.covariance[:2, :2]).max())
        return PositionEstimate(self.state[:2], radius_m)

    def begin(self, first: Range) -> None:
        """Guess a position on the circle of the first range."""
        inward = np.subtract(self.site.environment.polygon.centroid.coords[0], first.anchor)
        self.state[:2] = first.anchor + first.range_m * inward / np.linalg.norm(inward)
        self.covariance = np.diag([first.range_m**2, first.range_m**2, 1.0, 1.0])
        self.time_s = first.time_s

    def advance(self, time_s: float) -> None:
        """Predict the state until a time, unless it is already later."""
        dt = max(time_s - self.time_s, 0.0)
        motion = np.kron([[1.0, dt], [0.0, 1.0]], np.eye(2))
        noise = ACCELERATION_M2_S3 * np.kron([[dt**3 / 3, dt**2 / 2], [dt**2 / 2, dt]], np.eye(2))
        self.state = motion @ self.state
        self.covariance = motion @ self.covariance @ motion.T + noise
        self.time_s += dt

    def correct(self, measured: Range) -> None:
        """Take one range. Half of its bound is its standard deviation, and a delayed range counts for less."""
        walked_m = self.site.speed_m_s * (self.time_s - measured.time_s)
        deviation_m = (measured.bound_m + self.site.longer_m + walked_m) / 2

        arm = self.state[:2] - measured.anchor
        distance_m = max(np.linalg.norm(arm), 1e-6)
        jacobian = np.array([*arm / distance_m, 0.0, 0.0])
        variance = jacobian @ self.covariance @ jacobian + deviation_m**2

        gain = self.covariance @ jacobian / variance
        self.state = self.state + gain * (measured.range_m - distance_m)
        self.covariance = self.covariance - np.outer(gain, gain) * variance
