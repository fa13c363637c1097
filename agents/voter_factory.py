"""Builds the minds of robots and base station from what the team believes. Nothing here knows what is true."""

from __future__ import annotations

from functools import partial
from typing import NamedTuple

from agents.advice.advisor import Advisor
from agents.bodies.base_station import BaseStation
from agents.bodies.node_dropper import NodeDropper
from agents.bodies.robot import Robot
from agents.driving.right_of_way import RightOfWay
from agents.driving.scan_guard import ScanGuard
from agents.leading.leadership import Leadership
from agents.leading.request_maker import RequestMaker
from agents.mapping.areas import STOPS_WHEELS, shapes_of
from agents.mapping.known_bodies import KnownBodies
from agents.mapping.map_maker import MapMaker
from agents.mapping.map_tables import Atlas, MapTables
from agents.mapping.surveyor import Surveyor
from agents.mapping.team_map import TeamMap
from agents.mind import Part
from agents.mission import MATCHED_M, Mission
from agents.planner.planners import Planners, PresentPlanners
from agents.policies.roadmap import Roadmap
from agents.sensing.announced_place import AnnouncedPlace
from agents.sensing.radio_checks import RadioChecks
from agents.sensing.ranging import Ranger
from agents.sensing.shared_estimate import SharedEstimate
from agents.sensing.sighted_set import AgentSight
from agents.sensing.silent_radio import SilentRadio
from agents.situation.agent_in_view import AgentInView, AnnouncedInView, RangedInView
from agents.situation.situation_reports import SituationReports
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
from planning.world.start_floor import has_plan
from protocol.messages import Point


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
        self.roadmap = roadmap
        self.planners = Planners(roadmap)
        self.atlas = Atlas(self.planners)
        _ = self.atlas.plan.judge, self.atlas.plan.precedences  # built before processes are forked

    @property
    def sight(self) -> AgentSight:
        """Where the agent's disc can be on the plan, and from where one sees it; for the shared estimate."""
        return self.atlas.plan.agent_sight

    def compose(self, mission: Mission, allegiance: Allegiance, incarnation: int, now_s: float) -> VoterParts:
        """The parts of the voter whose allegiance this is.

        Args:
            mission: that of the roadmap, but for seed, duration, epoch, endpoints and where the bodies are by now.
            allegiance: names the voter.
            incarnation: of its process.
            now_s: the present time by its clock.
        """
        name, person, plan = allegiance.name, mission.tracked_agent, self.atlas.plan
        floor, links = plan.world.free, plan.nominal_links
        start = person.start if mission.announces and mission.is_relayed else None
        orders, reports = StandingOrders(allegiance), LatestReports(allegiance, person.name, start)
        team_map, planners = TeamMap(self.atlas, allegiance, reports), PresentPlanners(self.planners)
        knowing: list[Part] = [allegiance, orders, reports, team_map]
        place, estimate, ranger = AnnouncedPlace(person.name, mission.pose_error_m), None, None
        tracker: AnnouncedTracker | RangedTracker
        in_view: AgentInView
        if mission.announces:
            tracker, in_view = AnnouncedTracker(mission, reports), AnnouncedInView(links, place)
            knowing.append(place)
        else:
            estimate = SharedEstimate(mission, name, incarnation, self.sight, now_s, orders.is_calm)
            checks = RadioChecks(mission, name, floor, reports.state)
            ranger = Ranger(mission, name, estimate, checks)
            tracker = RangedTracker(mission, name, reports, estimate, plan.particle_filter)
            in_view = RangedInView(mission, links, estimate)
            knowing += [estimate, ranger, tracker]
            team_map.users.append(partial(_show_senses, estimate, checks, tracker))
        meter = LinkMeter(
            mission,
            name,
            lambda: mission.ranging.needs_sight if estimate is None else not estimate.radios.through_walls,
        )
        team_links = TeamLinks(name, meter)
        routes = DataRoutes(mission, name, team_links, lambda: () if orders.latest is None else orders.latest.edges)
        knowing += [meter, team_links, routes]
        link_watch = LinkWatch([entry.name for entry in mission.roster], reports.neighbours, team_links.between)

        def position_of(other: str) -> Point | None:
            state = robot.state if robot is not None and other == name else reports.state(other)
            return None if state is None else state.position

        map_maker = MapMaker(mission, self.atlas, team_map, allegiance, position_of, link_watch, estimate)
        body: Robot | BaseStation
        if mission.entry(name).role == "robot":
            radio = None if estimate is None else SilentRadio(mission, name, self.sight, estimate, reports.heard_at)
            right_of_way = RightOfWay(mission, floor, estimate or place, radio)
            needs_scans = mission.scanner and (mission.pose_error_m > MATCHED_M or not has_plan(floor))
            guard = ScanGuard(mission, needs_scans=needs_scans)
            robot = body = Robot(
                mission, name, team_map.judge, team_map.precedences, allegiance, orders, reports, right_of_way, now_s,
                guard,
            )  # fmt: skip
            bodies = KnownBodies(
                mission, name, reports, estimate or place, estimate.own_range if estimate else lambda: None
            )
            surveyor = Surveyor(mission, name, plan, bodies, guard, robot, partial(map_maker.observe, name))
            knowing += [surveyor, *([NodeDropper(name, orders)] if mission.nodes else [])]
            if isinstance(tracker, RangedTracker):
                tracker.sightings.watch(robot)
            team_map.users += [surveyor.use_map, partial(_show_robot, mission, robot, right_of_way, guard, radio)]
        else:
            robot, body = None, BaseStation(mission, links, orders, reports, now_s)
        tree = TeamTree(mission, self.roadmap.links, allegiance, orders, reports, robot, estimate)
        negotiating: list[Part] = [tree]
        auctioneer = None
        if mission.topology == "auction":
            auctioneer = Auctioneer(allegiance, planners, mission.base_station.name)
            negotiating.append(auctioneer)
        advisor = Advisor(
            mission, links, allegiance, orders, reports, tracker, plan.breaks, robot, lambda: situation.holds
        )
        requests = RequestMaker(mission, plan.world, tracker, link_watch)
        leadership = Leadership(
            mission, allegiance, tree, orders, reports, requests, planners, auctioneer, robot, now_s
        )
        situation: SituationReports = SituationReports(
            mission, links, allegiance, orders, reports, in_view, leadership, robot, link_watch, now_s, team_links
        )

        def show_leading(tables: MapTables) -> None:
            planners.planners = tables.planners
            requests.use_map(tables.world)
            tree.use_map(tables.roadmap.links)
            advisor.use_map(tables.nominal_links, tables.breaks)
            situation.use_map(tables.nominal_links, tables.alarming)
            if isinstance(body, BaseStation):
                body.use_map(tables.nominal_links, tables.corrections.revision)

        team_map.users.append(show_leading)
        parts = [*knowing, body, *negotiating, map_maker, leadership, situation, advisor]
        return VoterParts(parts, ranger, meter, reports)


def _show_senses(estimate: SharedEstimate, checks: RadioChecks, tracker: RangedTracker, tables: MapTables) -> None:
    """Give another revision of the map to the parts that locate the person."""
    estimate.use_walls(tables.agent_sight)
    checks.use_map(tables.world.free)
    tracker.use_map(tables.world, tables.particle_filter)


def _show_robot(
    mission: Mission,
    robot: Robot,
    right_of_way: RightOfWay,
    guard: ScanGuard,
    radio: SilentRadio | None,
    tables: MapTables,
) -> None:
    """Give another revision of the map to the parts that drive."""
    robot.use_map(tables.corrections.revision)
    right_of_way.use_map(tables.world.free)
    guard.fence(shapes_of(tables.corrections.areas, {"closed", "blocked"} if mission.scanner else STOPS_WHEELS))
    if radio is not None:
        radio.use_map(tables.agent_sight, tables.world.sight(mission.margin_m))
