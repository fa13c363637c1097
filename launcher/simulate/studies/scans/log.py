"""A recorded drive: the messages of one laser scanner, and the poses of its robot."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from functools import cached_property
from typing import Any, Final, NamedTuple

import numpy as np

from agents.core.frames import SAME_FRAME, Place, composed, inverted
from planning.arrays import Floats

SMOOTHED_S: Final = 0.5
"""Time over which a velocity is averaged."""


class LoggedScan(NamedTuple):
    """A ``sensor_msgs/LaserScan``, and its arrival in seconds since the log began."""

    arrived_s: float
    message: Any


class LoggedPose(NamedTuple):
    """One pose of the robot. Its stamp comes from the robot's clock, as those of the scans do."""

    arrived_s: float
    stamp_s: float
    odometry: Place
    """The robot's pose in the odometry's frame."""
    frame: Place = SAME_FRAME
    """The pose of the odometry's frame in the map."""

    @property
    def place(self) -> Place:
        """The robot's pose in the map."""
        return composed(self.frame, self.odometry)


@dataclass(frozen=True)
class LaserLog:
    """A recorded drive with at least two scans and one pose, each in the order of their arrival."""

    topic: str
    scans: Sequence[LoggedScan]
    poses: Sequence[LoggedPose]
    mount: Place = SAME_FRAME
    """The scanner's pose on the robot."""
    is_upside_down: bool = False
    assumptions: Sequence[str] = ()
    """Sentences on what the log lacks, and on what is used instead."""

    @property
    def duration_s(self) -> float:
        """The time from the first scan to the last."""
        return self.scans[-1].arrived_s - self.scans[0].arrived_s

    def odometry_at(self, stamp_s: float) -> Place:
        """Return the robot's interpolated pose in the odometry's frame."""
        x, y, heading_rad = (float(np.interp(stamp_s, self._odometry[0], column)) for column in self._odometry[1:])
        return x, y, heading_rad

    def velocity_at(self, stamp_s: float) -> tuple[float, float]:
        """The robot's forward speed in m/s and its turning rate in rad/s, by its odometry."""
        before = self.odometry_at(stamp_s - 0.5 * SMOOTHED_S)
        after = self.odometry_at(stamp_s + 0.5 * SMOOTHED_S)
        ahead_m, _, turned_rad = composed(inverted(before), after)
        return ahead_m / SMOOTHED_S, turned_rad / SMOOTHED_S

    @cached_property
    def _odometry(self) -> Floats:
        """(4, n): stamp, x, y, and a heading that does not wrap."""
        stamps_s, x, y, heading_rad = np.transpose(sorted((one.stamp_s, *one.odometry) for one in self.poses))
        return np.array([stamps_s, x, y, np.unwrap(heading_rad)])
