"""Measures how late the peers' processes woke for their work, which shows whether the hosts kept up."""

from __future__ import annotations

import msgspec
import numpy as np

from launcher.review.trace.mission_trace import MissionTrace


class LatenessFigures(msgspec.Struct, frozen=True, kw_only=True):
    """Statistics of the delays with which all peers woke after they were due."""

    count: int
    median_s: float
    p99_s: float
    max_s: float
    latest: str
    """The peer with the greatest delay."""
    latest_at_s: float
    """Mission time of the greatest delay, to a second."""


def measure_lateness(trace: MissionTrace) -> LatenessFigures | None:
    """Summarise the delays that all processes recorded; None in virtual time, or if the recording has no delays."""
    if not trace.lateness:
        return None
    late_s = np.concatenate([record.late_s for _, _, record in trace.lateness])
    median_s, p99_s, max_s = np.percentile(late_s, (50, 99, 100)).tolist()
    at_s, peer, _ = max(trace.lateness, key=lambda entry: max(entry[2].late_s))
    return LatenessFigures(
        count=len(late_s), median_s=median_s, p99_s=p99_s, max_s=max_s, latest=peer, latest_at_s=at_s
    )
