"""Finds the poses of a robot and its scanner in tf: ``map`` → ``odom`` → base, as every localiser gives it (REP 105).

Robots with a namespace either have their own ``/NAMESPACE/tf``, or share ``/tf`` and put the namespace before their
frames. A plain ``base_link`` on the shared ``/tf`` may belong to another robot. So that frame counts only if the
options name it.
"""

from __future__ import annotations

import math
from collections.abc import Callable
from typing import Any, Final

from agents.core.frames import Place
from agents.driver import Pose
from agents.ros2.body_place import BodyPlace
from agents.ros2.locating.error_bound import ErrorBound
from agents.ros2.locating.transforms import FrameLink, Transform, TransformTree
from agents.ros2.options import Ros2Options

SHARED: Final = "/tf"
BASE_FRAMES: Final = ("base_footprint", "base_link")

LOCALISER_SILENT_S: Final = 2.0
"""A localiser counts as failed after this time without a transform. A working localiser repeats its transform with each
scan."""

ESTIMATE_WITHIN_S: Final = 1.5
"""Time allowed for discovering a localiser's publisher of estimates. It counts from the localiser's first
transforms."""

STATICS_WITHIN_S: Final = 3.5
"""Longest wait for static transforms. Fast DDS offers a latched message with its next heartbeat, every 3 s."""

LEVEL: Final = math.cos(math.radians(10.0))
"""Cosine of a scanner's greatest tilt. A scanner with more tilt sees the floor or the ceiling."""


class TfPlace:
    """Turns transforms and the localiser's estimates into poses. Times are of the robot's clock, in seconds.

    Args:
        options: the driver's options, which name topics and frames.
        keeps_estimate: says whether a latched publisher of estimates exists. Its message can take seconds to arrive.
    """

    def __init__(self, options: Ros2Options, keeps_estimate: Callable[[], bool]) -> None:
        own = options.resolve("tf" if options.tf == "auto" else options.tf)
        topics = [own, SHARED] if options.tf == "auto" else [own]
        self.trees = {topic: TransformTree() for topic in topics if topic}
        """Topic → its tree of transforms. The robot's own topic comes first."""
        self.topic = own
        """The topic on which the robot's frame has been found, or is expected."""
        self.base_frame = ""
        """The name of the robot's frame; empty if it has not been found."""
        self.odometry_child = ""
        """The frame that the robot's odometry calls its base."""
        self.is_linked = False
        """Whether transforms lead from the map to the base."""
        self.is_corrected = False
        """Whether one of the transforms from the map to the base is a localiser's correction of the odometry."""

        self.place = BodyPlace(options.frame, own, "")
        self._bound = ErrorBound()
        self.odometry: FrameLink | None = None
        """The pose of the robot's base in the odometry's frame."""

        self._options = options
        self._own = own
        self._map = options.frame.lstrip("/")
        self._needs_estimate: bool | None = True if options.localisation else None
        """Whether a pose counts only with a covariance; None: that is not known yet."""
        self._keeps_estimate = keeps_estimate
        self._linked_s = math.inf

    def hear_estimate(self, message: Any) -> None:
        """As :meth:`ErrorBound.hear`."""
        self._bound.hear(message)
        self._needs_estimate = True

    def reset(self) -> None:
        """Forget all poses and estimates, as the simulator has begun anew."""
        for tree in self.trees.values():
            tree.forget_motion()
        self.place = BodyPlace(self._map, self._own, "")
        self._bound = ErrorBound()
        self.odometry = None

    def update(self, now_s: float) -> None:
        """Take a pose from the trees, if the odometry has moved on. Raises ValueError if a transform is invalid."""
        self.topic, self.base_frame = self._find_base()
        moving = self._moving()
        self.is_linked = bool(moving)
        self.is_corrected = len(moving) > 1
        if not moving:
            return

        tree = self.trees[self.topic]
        # Of several moving links, the uppermost is the localiser's. A single moving link is odometry in the map frame.
        frame = moving[-1] if self.is_corrected else self._map
        link = tree.links[moving[0]]
        if self.odometry is not None and self.odometry[2:] == link[2:]:
            return

        in_map = tree.lookup(self._map, self.base_frame)
        in_odometry = tree.lookup(frame, self.base_frame)
        assert in_map is not None
        assert link.heard_s is not None
        self.odometry = link._replace(transform=in_odometry)
        self._linked_s = min(self._linked_s, now_s)
        place = in_map.on_floor()
        error_m = self._bound.follow(place, (in_odometry or in_map).on_floor(), link.stamp_s)

        if self._needs_estimate is None and now_s >= self._linked_s + ESTIMATE_WITHIN_S:
            self._needs_estimate = self._keeps_estimate()
        if error_m is not None or self._needs_estimate is False:
            odometry = in_odometry.on_floor() if self.is_corrected and in_odometry is not None else None
            is_spread = error_m is not None and self._options.is_usual_localiser
            self.place.take(place, error_m or 0.0, link.stamp_s, link.heard_s, odometry, is_spread=is_spread)

    def pose(self, now_s: float, within_s: float) -> Pose:
        """The pose. Its error is zero if the localiser publishes no covariance: the scenario's bound is then assumed.

        Args:
            now_s: the present time.
            within_s: greatest age of the odometry.

        Raises:
            LookupError: there is no fresh pose; the text says why, with a remedy.
        """
        if not self.is_linked:
            raise LookupError(self._why_unlinked())
        for number, child in enumerate(self._moving()):
            link = self.trees[self.topic].links[child]
            if link.heard_s is not None and now_s - link.heard_s > (LOCALISER_SILENT_S if number else within_s):
                remedy = "check the localiser and its scans" if number else "check the robot's base and the network"
                raise LookupError(f"no transform from '{link.parent}' to '{child}' arrives on {self.topic}; {remedy}")
        if not self.place.has_pose:
            topic = self._options.resolve(self._options.localisation or "amcl_pose")
            raise LookupError(f"no covariance has arrived on {topic} yet; if none does, give the localiser the pose")
        if self._awaits_scanner(now_s):
            raise LookupError(f"the scanner's pose has not arrived on {self.topic}_static yet")
        return self.place.pose(now_s, within_s)

    def scanner(self, frame: str) -> tuple[Place, bool] | None:
        """Return a scanner's pose on the base, and whether it is upside down; None if tf does not know its frame.

        Raises:
            ValueError: it is tilted, or a transform is invalid.
        """
        mount = self.trees[self.topic].lookup(self.base_frame, frame.lstrip("/")) if self.base_frame else None
        if mount is None:
            return None
        if abs(upright := _upright(mount)) < LEVEL:
            tilt = math.degrees(math.acos(abs(upright)))
            raise ValueError(f"the scanner's frame '{frame}' is tilted by {tilt:.0f}°; name a level scanner as scan")
        return mount.on_floor(), upright < 0.0

    def _awaits_scanner(self, now_s: float) -> bool:
        """Whether the static transforms may still arrive. Without them, a robot could not use its scans."""
        if not self._options.scan or self._options.scanner_at is not None or now_s > self._linked_s + STATICS_WITHIN_S:
            return False
        return all(link.heard_s is not None for link in self.trees[self.topic].links.values())

    def _find_base(self) -> tuple[str, str]:
        namespace = self._options.prefix.lstrip("/")
        named = self._options.base_frame.lstrip("/")
        usual = [self.odometry_child, *(f"{namespace}/{frame}" for frame in BASE_FRAMES), *BASE_FRAMES]
        for topic, tree in self.trees.items():
            for frame in [named] if named else usual:
                if frame in tree.links and (topic == self._own or namespace.rpartition("/")[2] in frame):
                    return topic, frame
        return self._own, ""

    def _moving(self) -> list[str]:
        """The child frames of the moving links from the base to the map; empty if base and map are not linked."""
        tree = self.trees.get(self.topic)
        branches = tree.between(self._map, self.base_frame) if tree and self.base_frame else None
        if tree is None or branches is None:
            return []
        return [child for child in (*branches[1], *reversed(branches[0])) if tree.links[child].heard_s is not None]

    def _why_unlinked(self) -> str:
        if self.base_frame:
            root = self.trees[self.topic].chain(self.base_frame)[-1]
            remedy = "start the localiser and give it the robot's pose" if "odom" in root else f"set frame = '{root}'"
            if not any(link.heard_s is not None for link in self.trees[self.topic].links.values()):
                remedy = "start the robot's base"
            return f"on {self.topic}, the frames above '{self.base_frame}' end at '{root}', not '{self._map}'; {remedy}"
        if any(link.heard_s is not None for link in self.trees[self._own].links.values()):
            return (
                f"{self._own} has no frame '{self._options.base_frame or 'base_link'}'; name the robot's as base_frame"
            )
        if self._own != SHARED and SHARED in self.trees and self.trees[SHARED].links:
            return f"nothing arrives on {self._own}; if the frames on {SHARED} are this robot's, set tf = '{SHARED}'"
        return f"nothing arrives on {self._own}; start the localiser, or name a topic with poses as localisation"


def _upright(mount: Transform) -> float:
    """The cosine of a frame's tilt."""
    return mount.rotated((0.0, 0.0, 1.0))[2]
