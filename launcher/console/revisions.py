"""The revisions of the team's map as pages get them: each as its difference from the one before."""

from __future__ import annotations

import math

from launcher.console.frames import RevisionFrame
from protocol.messages import MapArea, MapCorrections


class RevisionLog:
    """Keeps the revisions of a mission. A whole revision can be large, and most of its areas are those of the last.

    Args:
        keeps_s: revisions that are so much older than the latest are merged into one.
    """

    def __init__(self, keeps_s: float = math.inf) -> None:
        self.frames: list[RevisionFrame] = []
        """In their order. The first one starts from no areas."""
        self._keeps_s = keeps_s
        self._revision = (0, 0)
        self._areas: tuple[MapArea, ...] = ()
        """In the order in which a page has them."""

    def add(self, time_s: float, corrections: MapCorrections) -> RevisionFrame | None:
        """Note the revision that is known at a mission time. Return its frame, unless it is not a later one."""
        if corrections.revision <= self._revision:
            return None
        before, now = set(self._areas), set(corrections.areas)
        frame = RevisionFrame(
            time_s=time_s,
            removed=tuple(index for index, area in enumerate(self._areas) if area not in now),
            added=tuple(area for area in corrections.areas if area not in before),
        )
        self._revision, self._areas = corrections.revision, _after(self._areas, frame)
        self.frames.append(frame)
        while len(self.frames) > 1 and self.frames[1].time_s < time_s - self._keeps_s:
            first, second = self.frames[:2]
            self.frames[:2] = [RevisionFrame(time_s=second.time_s, removed=(), added=_after(first.added, second))]
        return frame


def _after(areas: tuple[MapArea, ...], frame: RevisionFrame) -> tuple[MapArea, ...]:
    removed = set(frame.removed)
    return (*(area for index, area in enumerate(areas) if index not in removed), *frame.added)
