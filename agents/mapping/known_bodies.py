"""Tells which hits of a scan are teammates, the person or the base station. They do not belong into the map."""

from __future__ import annotations

from typing import Final

import numpy as np

from agents.driving.agent_source import AgentSource
from agents.mission import Mission
from agents.team.latest_reports import LatestReports
from planning.arrays import Bools, Floats

SCATTER_M: Final = 0.2
"""Error of a hit, and what a robot rolls on when it says that it stands."""

OLD_S: Final = 0.2
"""Age of a teammate's report and of a scan, together."""

FIXED_M: Final = 0.5
"""Radius around the base station and a router in which hits are their casings."""

SURE_M: Final = 0.7
"""All hits near a person who is located within this radius are the person …"""

WIDEST_M: Final = 0.75
"""… and else only runs of hits that are no wider than this …"""

STEP_M: Final = 0.2
"""… and are set off from their neighbours by so much."""


class KnownBodies:
    """See the module.

    Args:
        mission: roster and radii.
        name: of this robot.
        reports: latest reports of the others. One that has fallen silent may stand there for good, and is a thing.
        agent: what this robot knows of the person's position.
    """

    def __init__(self, mission: Mission, name: str, reports: LatestReports, agent: AgentSource) -> None:
        self._mission, self._reports, self._agent = mission, reports, agent
        self._others = [robot for robot in mission.robots if robot.name != name]
        self._fixed = [(x, y, FIXED_M) for x, y in (mission.base_station.start, *mission.routers.values())]

    def find(self, hits: Floats, now_s: float) -> Bools:
        """Which hits (m, 2), metres, in the order of their rays, are on known bodies: (m,) bool."""
        mission, discs = self._mission, [*self._fixed]
        for robot in self._others:
            if self._reports.heard_at(robot.name) is None:
                discs.append((*robot.start, mission.clear_radius_m + SCATTER_M))
            elif (state := self._reports.state(robot.name)) is not None:
                driven_m = OLD_S * mission.robot_speed_m_s * (state.velocity != (0.0, 0.0))
                discs.append((*state.position, mission.clear_radius_m + SCATTER_M + driven_m))
        x, y, radius_m = np.array(discs).T[..., None]
        known: Bools = ((hits[:, 0] - x) ** 2 + (hits[:, 1] - y) ** 2 <= radius_m**2).any(axis=0)
        return known | self._on_person(hits, now_s)

    def _on_person(self, hits: Floats, now_s: float) -> Bools:
        known = self._agent.where(now_s)
        circle = None if known is None or self._agent.is_out_of_sight(now_s) else known[0].circle
        if known is None or circle is None or not len(hits):
            return np.zeros(len(hits), dtype=np.bool_)
        centre, radius_m = circle
        walked_m = self._mission.agent_speed_m_s * min(max(now_s - known[1], 0.0), OLD_S)
        near: Bools = np.hypot(*(hits - centre).T) <= radius_m + walked_m + self._mission.agent_radius_m + 0.1
        if radius_m <= SURE_M or not near.any():
            return near
        begins = np.append(True, np.hypot(*np.diff(hits, axis=0).T) > STEP_M)
        first = np.flatnonzero(begins)
        widths_m = np.hypot(*(np.maximum.reduceat(hits, first) - np.minimum.reduceat(hits, first)).T)
        return near & (widths_m <= WIDEST_M)[np.cumsum(begins) - 1]
