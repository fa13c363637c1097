"""Where robots may be that a new leader does not hear: on the way that an earlier leader gave them, or back.

When a peer leads, the lease of the leader before has ended (docs/design/election.md). So whoever still followed that
one has stopped by then. It drove on from where it was last heard, along its way, for no longer than from the order that
it named then until this term began. All peers hear all orders. So the new leader knows the latest revision of that way,
even if the robot had not yet said that it accepts it.
"""

from __future__ import annotations

import math
from typing import Final

import numpy as np

from agents.briefing import Team
from agents.team.latest_reports import LatestReports
from agents.team.standing_orders import StandingOrders
from agents.thesis.stages.lost_robots import NOBODY, LostWay
from agents.thesis.stages.movement_authority import way_from
from planning.arrays import Floats
from planning.paths.polyline import head, length
from protocol.election.ballot import CLOCK_DRIFT
from protocol.messages import Point, State

FASTER: Final = 1.0 / (1.0 - CLOCK_DRIFT)
"""Greatest factor by which a robot gets farther than its speed times the time on this peer's clock."""


class EarlierPlans:
    """Tells a new leader where earlier leaders may have sent the robots that it does not hear.

    Made when a term begins, before the new leader's first order.

    Args:
        team: has the robots' starts and their speed.
        reports: latest reports of the others.
        orders: taken before the term.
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
        """Where a lost robot may stand, drive, or go back; its start if it was never heard."""
        state = self._reports.last_state(robot)
        if state is None:
            return LostWay(np.array([self._starts[robot]]), NOBODY)
        progress = state.progress
        if progress is None or progress.retreat is None:
            return LostWay(np.array(self._ahead(robot, state)), self.behind(robot))
        epoch, motion = self._motions.get(robot, (-1, None))
        if motion is None or (epoch, motion.plan) <= (progress.epoch, progress.plan):  # it needs no leader to go back
            return LostWay(np.array([state.position, *state.path]), NOBODY)
        # It may have met that leader on its way back, and have followed this motion from there.
        return LostWay(np.array(self._ahead(robot, state)), np.array(state.path).reshape(-1, 2))

    def behind(self, robot: str) -> Floats:
        """Where a lost robot came by, the latest place first, (n, 2) float, metres."""
        return np.array(self._reports.behind(robot)).reshape(-1, 2)

    def _ahead(self, robot: str, state: State) -> tuple[Point, ...]:
        """From where it was to where it can have got."""
        ahead = said = state.path or (state.position,)
        detour_m = 0.0
        if robot in self._motions:
            epoch, motion = self._motions[robot]
            ahead = way_from(epoch, motion, robot, said, state.progress)
            goes_on = any(way.member == robot and said[-1] in way.waypoints for way in motion.ways)
            if not goes_on and len(ahead) > len(said) and ahead[: len(said)] == said:
                # It has left the way that it said, and nobody knows where.
                detour_m = length(ahead[: len(said) + 1]) - math.dist(said[0], ahead[len(said)])
        drove_s = max(self._began_s - self._orders.given_after_s(state.obeying), 0.0) + self._braking_s
        return tuple((float(x), float(y)) for x, y in head(ahead, self._speed_m_s * drove_s + detour_m))
