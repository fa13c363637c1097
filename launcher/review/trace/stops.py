"""Finds when a peer's process stopped. A process that is killed loses its last records, so those alone do not tell."""

from __future__ import annotations

from typing import Final, NamedTuple

import numpy as np

from agents.belief.team.self_report import silence_s
from launcher.review.trace.mission_trace import MissionTrace, Trail

UNWRITTEN_S: Final = 1.0
"""Longest time whose records a killed process loses. It writes them twice a second, or late on a busy host."""


class Stop(NamedTuple):
    """The beginning of a time in which a peer was down. Times are mission time."""

    recorded_s: float
    """Time of the peer's last record."""
    at_s: float
    """Time at which the launcher killed the peer; ``recorded_s`` if the peer stopped for another reason."""


def list_stops(trace: MissionTrace, trail: Trail) -> list[Stop]:
    """Return a stop for each pause of a peer's records, and for their end before the mission's end."""
    mishaps = trace.leader_terms.mishaps
    kills_s = [at_s for at_s, one in mishaps if one.kind == "kill" and trail.peer in one.who and not one.over]
    pauses_s = np.diff(trail.times_s, append=trace.duration_s)

    stops = []
    for recorded_s in trail.times_s[pauses_s > silence_s(trace.control_hz)].tolist():
        at_s = next((at_s for at_s in kills_s if 0.0 <= at_s - recorded_s <= UNWRITTEN_S), recorded_s)
        stops.append(Stop(recorded_s, at_s))
    return stops
