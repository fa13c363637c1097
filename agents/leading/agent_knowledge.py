"""What a leader knows of the agent: its announced way, or the feasible set of one that announces nothing."""

from __future__ import annotations

from collections import deque
from dataclasses import dataclass, field
from typing import Final

from agents.sensing.latest_ranges import LatestRanges
from agents.sensing.target_set import TargetSet
from agents.team.latest_reports import LatestReports
from agents.tree.surroundings import AgentEstimate
from protocol.messages import Point

DRIFT_OVER_S: Final = 2.0
"""Time over which the drift of a set is measured. Its middle jumps with every range, so that less would be noise."""


@dataclass(frozen=True, slots=True)
class AgentPlace:
    """The agent's place in the terms of :class:`agents.planner.planning_job.Question`."""

    way: tuple[Point, ...] = ()
    target: TargetSet | None = None
    drift_m_s: Point = (0.0, 0.0)
    seen_by: frozenset[str] = frozenset()
    """Names of those that range it at present."""
    deaf: frozenset[str] = frozenset()
    """Names of those that may have no radio."""
    supposed: bool = False
    """Whether it announces its way, and is not heard at present."""
    heard: LatestRanges = field(default_factory=LatestRanges)

    @property
    def place(self) -> Point | None:
        """Where it is, or the middle of where it may be; None if nothing is known."""
        if self.target is not None:
            return self.target.center
        return self.way[0] if self.way else None


class AgentKnowledge:
    """See the module.

    Args:
        reports: the latest reports, with the intent of an agent that announces its way.
        estimate: the shared estimate of an agent that announces nothing; None: it announces its way.
    """

    def __init__(self, reports: LatestReports, estimate: AgentEstimate | None) -> None:
        self._reports, self._estimate = reports, estimate
        self._middles: deque[tuple[float, Point]] = deque()
        """Time and middle of the sets within the last :data:`DRIFT_OVER_S`, and of the one before; oldest first."""

    def goal(self) -> object:
        """A value that changes when the agent announces another goal, and when it is first heard."""
        intent = self._reports.intent()
        return None if intent is None else (intent.goal,)

    def look(self, now_s: float) -> AgentPlace | None:
        """The agent's place now; None if it announces its way, and nothing is known of that.

        The team goes on making the chain to one that is not heard any more. So a part of the team that hears neither
        agent nor base station does not stand there for good, either.
        """
        if self._estimate is None:
            way = self._reports.agent_way(now_s)
            return AgentPlace(way, supposed=self._reports.intent() is None) if way else None
        target = self._estimate.target(now_s)
        if target is None:
            return AgentPlace(deaf=self._estimate.deaf)
        seen_by, heard = self._estimate.seen_by(now_s), self._estimate.latest(now_s)
        return AgentPlace((), target, self._drift_m_s(target), seen_by, self._estimate.deaf, heard=heard)

    def _drift_m_s(self, target: TargetSet) -> Point:
        self._middles.append((target.time_s, target.center))
        while len(self._middles) > 1 and self._middles[1][0] <= target.time_s - DRIFT_OVER_S:
            self._middles.popleft()
        begin_s, begin = self._middles[0]
        lasts_s = target.time_s - begin_s
        if lasts_s < DRIFT_OVER_S / 2:
            return (0.0, 0.0)
        return (target.center[0] - begin[0]) / lasts_s, (target.center[1] - begin[1]) / lasts_s
