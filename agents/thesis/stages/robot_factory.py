"""Builds the robots that drive in stages."""

from __future__ import annotations

from agents.belief.team.election import Allegiance
from agents.belief.team.latest_reports import LatestReports
from agents.belief.team.standing_orders import StandingOrders
from agents.core.briefing import Briefing
from agents.policies.roadmap import Roadmap
from agents.robot.perception.body import SteeredBody
from agents.robot.perception.hazards import HazardFinder
from agents.robot.steering.snapshot import SteeredFloor
from agents.thesis.stages.certificate_judge import certificate_judge, certified_precedences
from agents.thesis.stages.right_of_way import RightOfWay
from agents.thesis.stages.robot import Robot


class StagedRobots:
    """Builds the robots of one team. The robots of one process share the verdicts on motions.

    Args:
        roadmap: the roadmap of the team's map.
    """

    def __init__(self, roadmap: Roadmap) -> None:
        self.judge = certificate_judge(roadmap.briefing, roadmap.world)
        self._precedences = certified_precedences(roadmap.briefing, roadmap.world)

    def build(
        self,
        briefing: Briefing,
        allegiance: Allegiance,
        orders: StandingOrders,
        reports: LatestReports,
        floor: SteeredFloor,
        hazards: HazardFinder,
        now_s: float,
    ) -> Robot:
        """Build the robot that ``allegiance`` names. The robot gives way to the person that ``hazards`` describes."""
        name = allegiance.name
        team = briefing.team
        rates = briefing.rates
        gives_way = RightOfWay(SteeredBody.of(team.robots[name], team.door_radii, rates), rates, floor, hazards)
        return Robot(
            briefing,
            name=name,
            judge=self.judge,
            precedences=self._precedences,
            allegiance=allegiance,
            orders=orders,
            others=reports,
            right_of_way=gives_way,
            now_s=now_s,
            pass_on=reports.pass_on,
        )
