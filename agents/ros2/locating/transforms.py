"""The latest transforms of a tf tree, and the chains between its frames.

Unlike tf2's buffer, this tree keeps no history. So a localiser's correction counts as soon as it arrives. AMCL stamps
its correction a second ahead, so tf2 would blend the correction in over that second. A link's age counts from its
arrival.
"""

from __future__ import annotations

import math
from typing import Any, Final, NamedTuple

from agents.core.frames import Place
from agents.hardware.pose_order import is_overtaken
from agents.ros2.body_place import stamp_of

UNIT_WITHIN: Final = 0.01
"""tf2 refuses a quaternion whose squared length differs from 1 by more than this."""


class Transform(NamedTuple):
    """The pose of a frame in another frame."""

    translation: tuple[float, float, float] = (0.0, 0.0, 0.0)
    """The origin of the frame, in metres."""
    rotation: tuple[float, float, float, float] = (0.0, 0.0, 0.0, 1.0)
    """A unit quaternion: x, y, z, w."""

    def __matmul__(self, inner: Transform) -> Transform:
        """``a_to_b @ b_to_c`` is the pose of c in a."""
        x, y, z, w = self.rotation
        i, j, k, r = inner.rotation
        a, b, c = self.translation
        u, v, h = self.rotated(inner.translation)
        rotation = (
            w * i + x * r + y * k - z * j,
            w * j - x * k + y * r + z * i,
            w * k + x * j - y * i + z * r,
            w * r - x * i - y * j - z * k,
        )
        return Transform((a + u, b + v, c + h), rotation)

    def inverse(self) -> Transform:
        """The pose of the other frame in this one."""
        a, b, c = self.translation
        x, y, z, w = self.rotation
        return Transform(rotation=(-x, -y, -z, w)) @ Transform((-a, -b, -c))

    def rotated(self, vector: tuple[float, float, float]) -> tuple[float, float, float]:
        """Rotate a direction from this frame into the other frame."""
        x, y, z, w = self.rotation
        a, b, c = vector
        u = 2.0 * (y * c - z * b)
        v = 2.0 * (z * a - x * c)
        h = 2.0 * (x * b - y * a)
        return a + w * u + y * h - z * v, b + w * v + z * u - x * h, c + w * h + x * v - y * u

    def on_floor(self) -> Place:
        """The origin and the heading of the x axis, seen from above."""
        x, y, _ = self.rotated((1.0, 0.0, 0.0))
        return self.translation[0], self.translation[1], math.atan2(y, x)


class FrameLink(NamedTuple):
    """The latest transform from a parent frame to a child frame."""

    parent: str
    transform: Transform | None
    """The transform; None if it was not finite, or its rotation was no unit quaternion."""
    stamp_s: float
    heard_s: float | None
    """Time of arrival; None for a static transform."""

    def is_older_than(self, kept: FrameLink) -> bool:
        """Whether this link was measured before ``kept``, although it has arrived later."""
        if self.heard_s is None or kept.heard_s is None:
            return False
        return is_overtaken(self.stamp_s, self.heard_s, kept.stamp_s, kept.heard_s)


class TransformTree:
    """The transforms from one pair of topics, such as ``/tf`` and ``/tf_static``. Frames have no leading slash."""

    def __init__(self) -> None:
        self.links: dict[str, FrameLink] = {}
        """Child frame → the link to its parent."""

    def hear(self, message: Any, heard_s: float | None) -> None:
        """Store the transforms of a ``tf2_msgs/TFMessage``. ``heard_s`` is its arrival time; None if it is static."""
        for one in message.transforms:
            link = FrameLink(one.header.frame_id.lstrip("/"), _checked(one.transform), stamp_of(one), heard_s)
            child = one.child_frame_id.lstrip("/")
            if child not in self.links or not link.is_older_than(self.links[child]):
                self.links[child] = link

    def forget_motion(self) -> None:
        """Keep only the static links, which nobody publishes again."""
        self.links = {child: link for child, link in self.links.items() if link.heard_s is None}

    def chain(self, frame: str) -> list[str]:
        """A frame and its ancestors, up to the root. If the links form a loop, the list ends before a frame repeats."""
        frames = [frame]
        while (link := self.links.get(frames[-1])) is not None and link.parent not in frames:
            frames.append(link.parent)
        return frames

    def between(self, outer: str, inner: str) -> tuple[list[str], list[str]] | None:
        """Return two lists of child frames: from ``outer`` and from ``inner`` up to their common ancestor.

        The result is None if the two frames have no common ancestor.
        """
        outers = self.chain(outer)
        inners = self.chain(inner)
        common = next((frame for frame in inners if frame in outers), None)
        return None if common is None else (outers[: outers.index(common)], inners[: inners.index(common)])

    def lookup(self, outer: str, inner: str) -> Transform | None:
        """The pose of the frame ``inner`` in the frame ``outer``; None if nothing connects them.

        Raises:
            ValueError: a transform between them is invalid.
        """
        branches = self.between(outer, inner)
        return None if branches is None else self._product(branches[0]).inverse() @ self._product(branches[1])

    def _product(self, children: list[str]) -> Transform:
        product = Transform()
        for child in children:
            link = self.links[child]
            if link.transform is None:
                raise ValueError(
                    f"the transform from '{link.parent}' to '{child}' is not finite, or its rotation is no unit "
                    "quaternion; fix the node that publishes it"
                )
            product = link.transform @ product
        return product


def _checked(message: Any) -> Transform | None:
    moved = message.translation
    turned = message.rotation
    translation = (moved.x, moved.y, moved.z)
    length = math.hypot(turned.x, turned.y, turned.z, turned.w)
    if not (all(map(math.isfinite, translation)) and abs(length * length - 1.0) <= UNIT_WITHIN):
        return None
    return Transform(translation, (turned.x / length, turned.y / length, turned.z / length, turned.w / length))
