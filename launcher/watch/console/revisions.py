"""The revisions of the team's map as pages get them. Each revision is sent as its difference from the previous one."""

from __future__ import annotations

import math

from agents.mapping.patches import PLAN, patch_between
from launcher.watch.console.frames import RevisionFrame
from protocol.messages import MapCorrections


class RevisionLog:
    """Keeps the revisions of a mission as differences. A whole revision can be large, and changes little.

    Args:
        keeps_s: revisions that are this much older than the latest are merged into one.
    """

    def __init__(self, keeps_s: float = math.inf) -> None:
        self.frames: list[RevisionFrame] = []
        """The frames in order. The first one starts from no areas."""
        self._keeps_s = keeps_s
        self._latest = PLAN

    def add(self, time_s: float, corrections: MapCorrections) -> RevisionFrame | None:
        """Note the revision that is known at a mission time. Return its frame; None if the revision is not new."""
        if corrections.revision <= self._latest.revision:
            return None
        patch = patch_between(self._latest, corrections)
        self._latest = corrections
        frame = RevisionFrame(time_s=time_s, removed=patch.removed, added=patch.added)
        self.frames.append(frame)
        while len(self.frames) > 1 and self.frames[1].time_s < time_s - self._keeps_s:
            first, second = self.frames[:2]
            kept = (area for index, area in enumerate(first.added) if index not in second.removed)
            self.frames[:2] = [RevisionFrame(time_s=second.time_s, removed=(), added=(*kept, *second.added))]
        return frame
