"""Builds the minds of robots and base station from what the team believes. Nothing here knows what is true."""

from __future__ import annotations

from functools import cached_property
from typing import NamedTuple

from agents.advice.advisor import Advisor
from agents.advice.breaks_ahead import BreaksAhead
from agents.bodies.base_station import BaseStation
from agents.bodies.node_dropper import NodeDropper
from agents.bodies.robot import Robot
from agents.driver import CLEARANCE_M
from agents.driving.certificate_judge import certificate_judge, certified_precedences
from agents.driving.right_of_way import RightOfWay
from agents.driving.scan_guard import ScanGuard
from agents.leading.leadership import Leadership
from agents.leading.request_maker import RequestMaker
from agents.mind import Part
from agents.mission import Mission
from agents.mission_links import nominal_links
from agents.planner.planners import Planners
from agents.policies.roadmap import Roadmap
from agents.sensing.announced_place import AnnouncedPlace
from agents.sensing.radio_checks import RadioChecks
from agents.sensing.ranging import Ranger
from agents.sensing.shared_estimate import SharedEstimate
from agents.sensing.sighted_set import AgentSight
from agents.sensing.silent_radio import SilentRadio
from agents.situation.agent_in_view import AgentInView, AnnouncedInView, RangedInView
from agents.situation.situation_reports import SituationReports
from agents.targets.particle_filter import ParticleFilter
from agents.targets.tracker import AnnouncedTracker, RangedTracker
from agents.team.allegiance import Allegiance
from agents.team.data_routes import DataRoutes
from agents.team.latest_reports import LatestReports
from agents.team.link_meter import LinkMeter
from agents.team.link_watch import LinkWatch
from agents.team.standing_orders import StandingOrders
from agents.team.team_links import TeamLinks
from agents.tree.auction import Auctioneer
from agents.tree.topology import TeamTree


class VoterParts(NamedTuple):
    """The parts of one voter's mind."""

    parts: list[Part]
    """In the order in which they handle events: whom it obeys, what it knows, body, tree, leading, advice."""
    ranger: Ranger | None
    """The one among them that takes ranges; None if the person announces."""
    meter: LinkMeter
    """The one that measures its links."""
    reports: LatestReports


class VoterFactory:
    """Composes voters, and builds only once what several of them need.

    Args:
        roadmap: the team's world, and the tables for planning on it.
    """

    def __init__(self, roadmap: Roadmap) -> None:
        self.roadmap, self._world = roadmap, roadmap.world
        self.planners = Planners(roadmap)
        self._breaks = BreaksAhead(roadmap)
        self.judge = certificate_judge(roadmap.mission, self._world.free)
        self._precedences = certified_precedences(roadmap.mission, self._world.free)
        self._nominal_links = nominal_links(roadmap.mission, self._world.free)

    @cached_property
    def sight(self) -> AgentSight:
        """Where the agent's disc can be, and from where one sees it; for the shared estimate.

        Unexplored space hides nobody for certain, so an answer may have come through it.
        """
        mission, world = self.roadmap.mission, self._world
        room = world.space(max(mission.agent_radius_m - CLEARANCE_M, 0.0), mission.tracked_agent.start).free
        certain = world.sight(mission.margin_m)
        return AgentSight(
            world.possible,
            room,
            mission.pose_error_m,
            mission.ranging,
            mission.agent_speed_m_s,
            certain,
            mission.margin_m,
        )

    def particle_filter(self) -> ParticleFilter:
        """The filter for the person's track. Its tables take long to build the first time."""
        mission = self.roadmap.mission
        period_s = 1.0 / mission.ranging.rate_hz
        return ParticleFilter(self._nominal_links, self.roadmap.destinations, mission.agent_speed_m_s, period_s)

    def compose(self, mission: Mission, allegiance: Allegiance, incarnation: int, now_s: float) -> VoterParts:
        """The parts of the voter whose allegiance this is.

        Args:
            mission: that of the roadmap, but for seed, duration, epoch, endpoints and where the bodies are by now.
            allegiance: names the voter.
            incarnation: of its process.
            now_s: the present time by its clock.
        """
        name, person, floor, links = allegiance.name, mission.tracked_agent, self._world.free, self._nominal_links
        start = person.start if mission.announces and mission.is_relayed else None
        orders, reports = StandingOrders(allegiance), LatestReports(allegiance, person.name, start)
        knowing: list[Part] = [allegiance, orders, reports]
        place, estimate, ranger = AnnouncedPlace(person.name, mission.pose_error_m), None, None
        tracker: AnnouncedTracker | RangedTracker
        in_view: AgentInView
        if mission.announces:
            tracker, in_view = AnnouncedTracker(mission, reports), AnnouncedInView(links, place)
            knowing.append(place)
        else:
            estimate = SharedEstimate(mission, name, incarnation, self.sight, now_s, orders.is_calm)
            ranger = Ranger(mission, name, estimate, RadioChecks(mission, name, floor, reports.state))
            tracker = RangedTracker(mission, name, reports, estimate, self.particle_filter)
            in_view = RangedInView(mission, links, estimate)
            knowing += [estimate, ranger, tracker]
        meter = LinkMeter(
            mission,
            name,
            lambda: mission.ranging.needs_sight if estimate is None else not estimate.radios.through_walls,
        )
        team_links = TeamLinks(name, meter)
        routes = DataRoutes(mission, name, team_links, lambda: () if orders.latest is None else orders.latest.edges)
        knowing += [meter, team_links, routes]
        body: Robot | BaseStation
        if mission.entry(name).role == "robot":
            radio = None if estimate is None else SilentRadio(mission, name, self.sight, estimate, reports.heard_at)
            right_of_way = RightOfWay(mission, floor, estimate or place, radio)
            robot = body = Robot(
                mission, name, self.judge, self._precedences, allegiance, orders, reports, right_of_way, now_s,
                ScanGuard(mission, floor),
            )  # fmt: skip
            if mission.nodes:
                knowing.append(NodeDropper(name, orders))
        else:
            robot, body = None, BaseStation(mission, links, orders, reports, now_s)
        tree = TeamTree(mission, self.roadmap.links, allegiance, orders, reports, robot, estimate)
        negotiating: list[Part] = [tree]
        auctioneer = None
        if mission.topology == "auction":
            auctioneer = Auctioneer(allegiance, self.planners, mission.base_station.name)
            negotiating.append(auctioneer)
        link_watch = LinkWatch([entry.name for entry in mission.roster], reports.neighbours, team_links.between)
        advisor = Advisor(
            mission, links, allegiance, orders, reports, tracker, self._breaks, robot, lambda: situation.holds
        )
        requests = RequestMaker(mission, self._world, tracker, link_watch)
        leadership = Leadership(
            mission, allegiance, tree, orders, reports, requests, self.planners, auctioneer, robot, now_s
        )
        situation: SituationReports = SituationReports(
            mission, links, allegiance, orders, reports, in_view, leadership, robot, link_watch, now_s, team_links
        )
        return VoterParts([*knowing, body, *negotiating, leadership, situation, advisor], ranger, meter, reports)
