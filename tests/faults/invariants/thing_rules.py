"""The rule on obstacles: a robot with a scanner never drives into an obstacle, whatever its orders are."""

from __future__ import annotations

from typing import Final

import shapely

from agents.driver import CLEARANCE_M
from agents.mission import Mission
from agents.simulated.changing_floor import ChangingFloor
from launcher.review.trace.shown_positions import tell_position
from launcher.simulate.virtual_team import SimulatedTeam
from launcher.simulate.virtual_team.simulated_peer import SimulatedPeer
from tests.faults.invariants.body_rules import LOOK_S, hulls_of
from tests.faults.invariants.violation import BrokenRule

NOTICE_S: Final = 1.0
"""Time after which a new obstacle counts. A robot needs that time to see it, and to brake."""


class ThingRules:
    """Compares the true outline of every robot with the obstacles.

    Args:
        mission: the team's mission, which has the robots' sizes.
        team: a team that has not started yet.
        floor: the true floor with its obstacles.
    """

    def __init__(self, mission: Mission, team: SimulatedTeam, floor: ChangingFloor) -> None:
        self._team = team
        self._floor = floor
        self._hulls = hulls_of(mission)
        self._robots = [team.peers[robot.name] for robot in mission.robots]
        self._clear: set[tuple[str, int]] = set()
        """The pairs of a robot and an obstacle that were apart at the last check."""
        team.time.call_at(LOOK_S, self._look)

    def _look(self) -> None:
        now_s = self._team.time.now_s
        before = self._clear
        self._clear = set()
        things = sorted(self._floor.present(now_s) & self._floor.present(now_s - NOTICE_S))
        for robot in self._robots:
            x, y = robot.place
            hull = self._hulls[robot.name]
            for thing, gap_m in zip(
                things, shapely.distance(self._floor.shapes[things], shapely.Point(x, y)), strict=True
            ):
                if gap_m >= hull.radius_m + CLEARANCE_M or self._is_clear(robot, thing):
                    self._clear.add((robot.name, thing))
                elif (robot.name, thing) in before:
                    where = tell_position((x, y), self._floor.bare.space, 2, "")
                    raise BrokenRule("robots drive into no obstacle", f"{robot.name} hit obstacle {thing} at {where}")
        self._team.time.call_at(now_s + LOOK_S, self._look)

    def _is_clear(self, robot: SimulatedPeer, thing: int) -> bool:
        """Whether a robot is clear of an obstacle.

        An obstacle stops a round robot just inside the obstacle's rim. It stops a robot with a footprint just outside.
        """
        hull = self._hulls[robot.name]
        (gap_m,) = hull.gaps_m(self._floor.shapes[thing], [robot.place], [robot.heading_rad], CLEARANCE_M)
        return bool(gap_m >= (CLEARANCE_M if hull.footprint else 0.0))
