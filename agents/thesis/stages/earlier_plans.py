"""Finds where the robots may be that a new leader does not hear. They are on an earlier leader's paths, or retreat.

When a peer leads, the previous leader's lease has ended (docs/design/election.md). So a robot that still followed the
previous leader has stopped by then. Before it stopped, the robot drove on along its path from where it was last heard.
It cannot have driven for longer than from its last reported order to the beginning of this term. All peers receive all
orders. So the new leader knows the latest revision of that path, even if the robot had not yet reported accepting that
revision.
"""

from __future__ import annotations

import math
from typing import Final

import numpy as np

from agents.belief.team.latest_reports import LatestReports
from agents.belief.team.standing_orders import StandingOrders
from agents.core.briefing import Team
from agents.thesis.stages.lost_robots import NOBODY, LostWay
from agents.thesis.stages.movement_authority import way_from
from planning.arrays import Floats
from planning.paths.polyline import head, length
from protocol.election.ballot import CLOCK_DRIFT
from protocol.messages import Point, State

FASTER: Final = 1.0 / (1.0 - CLOCK_DRIFT)
"""Greatest ratio of the distance that a robot drives to the distance computed with this peer's clock, which may
drift."""


class EarlierPlans:
    """Tells a new leader where earlier leaders may have sent the robots that it does not hear.

    It is created when a term begins, before the new leader's first order.

    Args:
        team: gives the robots' starts and their speed.
        reports: the latest reports of the other peers.
        orders: the orders that were accepted before the term.
        now_s: when the term begins.
    """

    def __init__(self, team: Team, reports: LatestReports, orders: StandingOrders, now_s: float) -> None:
        self._starts = {robot: team.starts[robot] for robot in team.robots}
        self._speed_m_s = FASTER * team.envelope.speed_m_s
        self._braking_s = team.envelope.braking_s
        self._reports = reports
        self._orders = orders
        self._began_s = now_s
        self._motions = dict(orders.motions)

    def way(self, robot: str) -> LostWay:
        """Return the paths on which a lost robot may stand, drive or go back; its start if it was never heard."""
        state = self._reports.last_state(robot)
        if state is None:
            return LostWay(np.array([self._starts[robot]]), NOBODY)
        progress = state.progress
        if progress is None or progress.retreat is None:
            return LostWay(np.array(self._ahead(robot, state)), self.behind(robot))
        epoch, motion = self._motions.get(robot, (-1, None))
        if motion is None or (epoch, motion.plan) <= (progress.epoch, progress.plan):  # a retreat needs no leader
            return LostWay(np.array([state.position, *state.path]), NOBODY)
        # On its path back, the robot may have heard the leader of this motion, and followed the motion from there.
        return LostWay(np.array(self._ahead(robot, state)), np.array(state.path).reshape(-1, 2))

    def behind(self, robot: str) -> Floats:
        """Return a lost robot's past path, the latest position first, (n, 2) float, metres."""
        return np.array(self._reports.behind(robot)).reshape(-1, 2)

    def _ahead(self, robot: str, state: State) -> tuple[Point, ...]:
        """Return a robot's path from its last reported position to the farthest position that it can have reached."""
        ahead = reported = state.path or (state.position,)
        detour_m = 0.0
        if robot in self._motions:
            epoch, motion = self._motions[robot]
            ahead = way_from(epoch, motion, robot, reported, state.progress)
            goes_on = any(way.member == robot and reported[-1] in way.waypoints for way in motion.ways)
            if not goes_on and len(ahead) > len(reported) and ahead[: len(reported)] == reported:
                # The robot has left the path that it reported, at an unknown point.
                detour_m = length(ahead[: len(reported) + 1]) - math.dist(reported[0], ahead[len(reported)])
        drove_s = max(self._began_s - self._orders.given_after_s(state.obeying), 0.0) + self._braking_s
        return tuple((float(x), float(y)) for x, y in head(ahead, self._speed_m_s * drove_s + detour_m))
