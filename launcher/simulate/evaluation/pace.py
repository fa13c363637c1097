"""Measures how much a team slows the persons: their progress towards goals, and the time for which advice holds them.

A team can keep contact by telling a person to wait. These figures reveal such a team.
"""

from __future__ import annotations

import math
from statistics import fmean
from typing import TYPE_CHECKING

from launcher.simulate.evaluation.progress import WalkRecorder

if TYPE_CHECKING:
    from agents.core.records import AnyRecord
    from agents.mission import Mission
    from launcher.review.judging.report import Metrics
    from launcher.review.trace.mission_trace import MissionTrace
    from planning.paths.geodesic import GeodesicMap


class PaceWatch:
    """Measures the persons' pace in one mission.

    Each figure is relative to a person's time in the building, and is averaged over the persons.
    """

    def __init__(self, mission: Mission) -> None:
        self._walks = {name: WalkRecorder() for name in mission.person_traits}
        self._heeding = [name for name, person in mission.person_traits.items() if person.heeds]

    def observe(self, time_s: float, peer: str, record: AnyRecord) -> None:
        """Take a record of any peer."""
        if peer in self._walks:
            self._walks[peer].record(time_s, peer, record)

    def progress_m_min(self, trace: MissionTrace, paths: GeodesicMap) -> float | None:
        """Metres per minute by which the paths to the goals have shrunk; None if nobody had a goal with a path."""
        rates_m_min = [
            60.0 * self._walks[name].gained_m(paths) / inside_s
            for name, inside_s in _times_inside_s(trace).items()
            if self._walks[name].legs
        ]
        known_m_min = [rate for rate in rates_m_min if math.isfinite(rate)]
        return fmean(known_m_min) if known_m_min else None

    def held(self, trace: MissionTrace, metrics: Metrics) -> float | None:
        """The share of the time, from 0 to 1, in which advice held a person; None if nobody follows advice."""
        shares = [
            metrics.holding[name].held_s / inside_s if name in metrics.holding else 0.0
            for name, inside_s in _times_inside_s(trace).items()
            if name in self._heeding
        ]
        return fmean(shares) if shares else None


def _times_inside_s(trace: MissionTrace) -> dict[str, float]:
    """Return the time that each person spent in the building, for those who came in."""
    times_s = {
        name: min(person.inside_s[1], trace.duration_s) - max(person.inside_s[0], 0.0)
        for name, person in trace.persons.items()
    }
    return {name: inside_s for name, inside_s in times_s.items() if inside_s > 0.0}
