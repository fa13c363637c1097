"""The accuracy with which a robot knows its position and keeps to its path, and the distances that follow from it.

A robot knows its *pose*, which may be wrong by the pose error. The robot reports, or *claims*, the position on its path
that is nearest to the pose. It steers by its pose. The body is then within a margin of the path, and this margin is the
sum of pose error and tracking error. So all other robots plan for a *tube* of this radius around every path. Nobody
needs to know where in its tube a body is.

The steering keeps a body in its tube. The tube of a straight segment is convex. If a body in this tube drives straight
to a point of the segment, the body ends within the pose error of that point. A waypoint counts as reached within the
tracking error. So, at a waypoint, the body is also in the tube of the next segment.

A pose may jump by twice the pose error while the body stands. So a pose proves that the body has left its tube only if
the pose is farther from the path than twice the pose error plus the tracking error.
"""

from __future__ import annotations

from dataclasses import dataclass

from agents.core.briefing import RobotTraits
from agents.hardware.path_follower import ASTRAY_M, PASSED_M


@dataclass(frozen=True, slots=True)
class BodyTolerance:
    """Holds the errors of a robot's pose and tracking, and the distances that follow from them."""

    pose_error_m: float = 0.0
    """Greatest distance between a body and its pose."""
    tracking_error_m: float = 0.0
    """Greatest distance between a body and its path, if the body's pose has no error."""
    braking_m: float = 0.0
    """Greatest distance that a body needs to stop."""

    @classmethod
    def of(cls, robot: RobotTraits) -> BodyTolerance:
        """The tolerance of a mission's robots."""
        return cls(robot.pose_error_m, robot.tracking_error_m, robot.braking_m)

    @property
    def exact(self) -> bool:
        """Whether bodies are exactly where they claim to be."""
        return self.pose_error_m == self.tracking_error_m == 0.0

    @property
    def look_m(self) -> float:
        """Length of the path ahead that a body with inertia needs to know; 0 means only up to the next waypoint."""
        return 2.0 * self.braking_m

    @property
    def arrival_m(self) -> float:
        """Distance of a pose from a waypoint within which the waypoint counts as reached."""
        return max(PASSED_M, self.tracking_error_m)

    @property
    def astray_m(self) -> float:
        """Distance of a pose from the path beyond which the body has certainly left its tube."""
        return max(ASTRAY_M, self.tracking_error_m + 2.0 * self.pose_error_m)


EXACT = BodyTolerance()
"""The tolerance of a body that is exactly where it reports, on its path."""
