"""The tracks that a team has published of a person with steps, as pictures of a mission show them."""

from __future__ import annotations

import math
from typing import Final

from launcher.review.trace.mission_trace import MissionTrace
from protocol.messages import TrackReport

RIVALS_S: Final = 0.75
"""Estimates that follow each other within this time may come from two partitions. The estimate with the higher epoch
counts."""


def tracks_of(trace: MissionTrace, person: str) -> list[tuple[float, TrackReport]]:
    """Return the tracks of a person with their mission times in seconds; none for a person without steps."""
    tracks = []
    last_s = -math.inf
    epoch = 0
    for time_s, estimate in trace.told_estimates:
        if estimate.agent == person and estimate.track and (estimate.epoch >= epoch or time_s > last_s + RIVALS_S):
            tracks.append((time_s, estimate.track))
            last_s = time_s
            epoch = estimate.epoch
    return tracks


def name_likeliest(track: TrackReport) -> str:
    """Return the name of the likeliest room or stairs; empty if the track is lost, or if that place has no name."""
    return track.likely[0].name if track.likely and not track.is_lost else ""
