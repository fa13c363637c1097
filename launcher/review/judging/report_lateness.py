"""How late the peers' processes woke for their work: whether the hosts kept up."""

from __future__ import annotations

import msgspec
import numpy as np

from launcher.review.trace.mission_trace import MissionTrace


class LatenessFigures(msgspec.Struct, frozen=True, kw_only=True):
    """Of the wake-ups of all peers, by how much they came after they were due."""

    count: int
    median_s: float
    p99_s: float
    max_s: float
    latest: str
    """The peer that woke latest."""
    latest_at_s: float
    """When, to a second of mission time."""


def measure_lateness(trace: MissionTrace) -> LatenessFigures | None:
    """Sum up what all processes recorded; none in virtual time, and of runs that were recorded before this was."""
    if not trace.lateness:
        return None
    late_s = np.concatenate([record.late_s for _, _, record in trace.lateness])
    median_s, p99_s, max_s = np.percentile(late_s, (50, 99, 100)).tolist()
    at_s, peer, _ = max(trace.lateness, key=lambda entry: max(entry[2].late_s))
    return LatenessFigures(
        count=len(late_s), median_s=median_s, p99_s=p99_s, max_s=max_s, latest=peer, latest_at_s=at_s
    )
