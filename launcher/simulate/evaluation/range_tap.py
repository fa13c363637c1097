"""Collects the ranges that reach the leader of a simulated team, with the persons' true positions.

A range that the radio never delivers is left out, so a replay gets no more than the built-in track had.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Final

import msgspec

from agents.belief.locating.shared_estimate import SharedEstimate
from agents.estimators.estimator import Range, RangingSite
from agents.estimators.loading import describe_site
from agents.estimators.range_queue import read_range
from agents.mission import brief
from launcher.review.judging.locating.report_locating import list_moments
from protocol.messages import Point

if TYPE_CHECKING:
    from agents.mission import Mission
    from estimation.measurements.range_log import TimedRange
    from launcher.describe.scenario_file.preparation import Preparation
    from launcher.review.trace.mission_trace import MissionTrace
    from launcher.simulate.virtual_team.simulation import SimulatedTeam

POLL_PERIOD_S: Final = 0.05
"""Time between two readings of the leader's log of ranges."""


class RangedWalk(msgspec.Struct, frozen=True, kw_only=True):
    """All that a replay needs of one person in one mission."""

    person: str
    arrivals: tuple[tuple[float, Range], ...]
    """Each range with the mission time at which it reached the leader, as (time, range), in the order of time."""
    moments: tuple[tuple[float, Point], ...]
    """The mission times at which the team published its estimate, each with the person's true position."""


class RangeTap:
    """Runs one mission, and notes when each range reaches the leader."""

    def __init__(self, mission: Mission) -> None:
        self._base = mission.base_station.name
        self._arrivals_s: dict[str, dict[TimedRange, float]] = {}

    def conduct(self, team: SimulatedTeam, until_s: float) -> float:
        """Run the team. Pass this method as ``conduct`` to :func:`launcher.simulate.virtual_team.simulate`."""
        looks = 0
        while team.time.now_s < until_s:
            looks += 1
            team.time.run_until(min(looks * POLL_PERIOD_S, until_s))
            self._look(team)
        return until_s

    def walks(self, trace: MissionTrace) -> tuple[RangedWalk, ...]:
        """One walk for each person whom the team has tried to range."""
        return tuple(
            RangedWalk(
                person=person,
                arrivals=tuple((arrived_s, read_range(logged)) for logged, arrived_s in arrivals_s.items()),
                moments=tuple((time_s, truth) for time_s, told, truth in list_moments(trace) if told.agent == person),
            )
            for person, arrivals_s in self._arrivals_s.items()
        )

    def _look(self, team: SimulatedTeam) -> None:
        leader = team.peers[team.leader() or self._base]
        for part in getattr(leader.role, "parts", ()):
            if isinstance(part, SharedEstimate):
                arrivals_s = self._arrivals_s.setdefault(part.agent, {})
                for logged in part.ranges.log:
                    arrivals_s.setdefault(logged, team.time.now_s)


def describe_sites(ready: Preparation) -> dict[str, RangingSite]:
    """Return for each person the :class:`RangingSite` from which a team builds that person's estimator."""
    briefing = brief(ready.mission)
    floor = ready.casting.roadmap.world.free
    return {name: describe_site(briefing, person, floor) for name, person in briefing.team.persons.items()}
