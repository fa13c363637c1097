"""Finds where the team believed each caller to be at the time of the mayday.

It uses the same rule and the same words as the report.
"""

from __future__ import annotations

import math
from collections import deque
from collections.abc import Iterable

from agents.mission import Mission
from agents.reporting.person_place import place_at
from launcher.watch.console.frames import CallsFrame, TextLine
from planning.building import Building
from protocol.carrying.channels import MAYDAY
from protocol.keys import AGENT
from protocol.messages import Envelope, EstimateReport


class CallPlaces:
    """Keeps the team's estimates, because a mayday may arrive long after the call.

    Args:
        mission: the team's mission.
        keeps_s: estimates that are this much older than the latest are dropped.
    """

    def __init__(self, mission: Mission, keeps_s: float = math.inf) -> None:
        self.frame = CallsFrame(where={})
        """The frame that pages got last."""
        self._mission = mission
        self._keeps_s = keeps_s
        self._told = {name: deque[tuple[float, EstimateReport]]() for name in mission.person_traits}

    def hear(self, said: Iterable[Envelope]) -> None:
        """Keep the estimates among the next messages."""
        for envelope in said:
            estimate = envelope.body
            time_s = envelope.sent_at_s - self._mission.epoch_unix_s
            if (
                isinstance(estimate, EstimateReport)
                and (estimate.center or estimate.nearest or estimate.track)
                and estimate.agent in self._told
            ):
                told = self._told[estimate.agent]
                if not told or time_s >= told[-1][0]:
                    told.append((time_s, estimate))
                while told[0][0] < time_s - self._keeps_s:
                    told.popleft()

    def look(self, lines: Iterable[TextLine], building: Building | None) -> list[CallsFrame]:
        """Return the frame for the open maydays among the base station's texts, if that frame has changed."""
        where = {}
        for line in lines:
            person = line.agents[0] if line.agents else AGENT
            if (line.channel, line.state, line.ending) != (MAYDAY, "received", None) or person not in self._told:
                continue
            told = self._told[person]
            speed_m_s = self._mission.person_traits[person].speed_m_s
            is_forgotten = bool(told) and line.at_s < told[0][0] and line.id in self.frame.where
            if is_forgotten:
                where[line.id] = self.frame.where[line.id]
            else:
                where[line.id] = place_at(told, line.at_s, speed_m_s, building).text
        if where == self.frame.where:
            return []
        self.frame = CallsFrame(where=where)
        return [self.frame]
