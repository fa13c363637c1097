"""Builds the minds of robots and base station from what the team believes. Nothing here knows what is true."""

from __future__ import annotations

from collections.abc import Sequence
from functools import partial
from typing import TYPE_CHECKING, NamedTuple

from agents.leading.batteries.battery_watch import BatteryWatch
from agents.leading.batteries.relief_desk import ReliefDesk
from agents.leading.ground_desk import GroundDesk
from agents.leading.leadership import Leadership
from agents.leading.mayday_relay import MaydayRelay
from agents.leading.planner.planners import Planners, PresentPlanners
from agents.leading.request_maker import RequestMaker
from agents.mapping.map_maker import MapMaker
from agents.mapping.map_tables import Atlas, MapTables
from agents.mapping.surveyor import Surveyor
from agents.mapping.team_map import TeamMap
from agents.mind import Part
from agents.mission import Mission
from agents.peer.person_senses import PersonSenses
from agents.policies.roadmap import Roadmap
from agents.sensing.ranging import Ranger
from agents.sensing.sighted_set import AgentSight
from agents.situation.advice.advisor import Advisor
from agents.situation.situation_reports import SituationReports
from agents.steering.driver_seat import DriverSeat
from agents.steering.held_ground import HeldGround
from agents.steering.node_dropper import NodeDropper
from agents.steering.steered_robot import SteeredRobot
from agents.team.allegiance import Allegiance
from agents.team.base_station import BaseStation
from agents.team.data_routes import DataRoutes
from agents.team.latest_reports import LatestReports
from agents.team.link_meter import LinkMeter
from agents.team.link_watch import LinkWatch
from agents.team.routers import known_routers
from agents.team.standing_orders import StandingOrders
from agents.team.team_links import TeamLinks
from agents.team.topology import TeamTree
from agents.tracking.attendance import Attendance
from agents.tracking.crew_tracker import CrewTracker
from agents.tracking.tracker import RangedTracker
from planning.world.start_floor import has_plan
from protocol.messages import GroundReport, Instruction, Point

if TYPE_CHECKING:
    from agents.thesis.stages.robot import Robot


class VoterParts(NamedTuple):
    """The parts of one voter's mind."""

    parts: list[Part]
    """In the order in which they handle events: whom it obeys, what it knows, body, tree, leading, advice."""
    rangers: dict[str, Ranger]
    """For each person who does not announce, the one among them that takes ranges."""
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
        if roadmap.mission.motion == "stages":
            from agents.thesis.stages.certificate_judge import certificate_judge, certified_precedences

            self.judge = certificate_judge(roadmap.mission, roadmap.world)
            self._precedences = certified_precedences(roadmap.mission, roadmap.world)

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
        name, plan, steers = allegiance.name, self.atlas.plan, mission.motion == "steering"
        links, traits = plan.nominal_links, mission.person_traits
        starts = {
            one.name: one.start if traits[one.name].announces and mission.is_relayed else None
            for one in mission.persons
        }
        orders, reports = StandingOrders(allegiance), LatestReports(allegiance, mission.tracked_agent.name, crew=starts)
        team_map, planners = TeamMap(self.atlas, allegiance, reports), PresentPlanners(self.planners)
        senses = {
            person: PersonSenses(mission.for_person(person), name, plan, reports, incarnation, now_s, orders.is_calm)
            for person in traits
        }
        team_map.users += [one.use_map for one in senses.values()]
        estimates = {person: one.estimate for person, one in senses.items() if one.estimate is not None}

        def instructions() -> Sequence[Instruction]:
            return () if orders.latest is None else orders.latest.instructions

        def is_led(time_s: float) -> bool:
            return allegiance.obeyed(time_s) is not None

        def needs_sight() -> bool:
            if not estimates:
                return mission.ranging.needs_sight
            return not any(estimate.radios.through_walls for estimate in estimates.values())

        def position_of(other: str) -> Point | None:
            state = robot.state if robot is not None and other == name else reports.state(other)
            return None if state is None else state.position

        attendance = Attendance(
            mission,
            {person: one.source for person, one in senses.items()},
            {person: one.heard_s for person, one in senses.items()},
            instructions,
        )
        for person, estimate in estimates.items() if mission.crew else ():
            estimate.is_wanted = partial(attendance.may_be_near, person)
        meter = LinkMeter(mission, name, needs_sight)
        team_links = TeamLinks(name, meter)
        routes = DataRoutes(mission, name, team_links, lambda: () if orders.latest is None else orders.latest.edges)
        knowing: list[Part] = [
            allegiance,
            orders,
            reports,
            *([team_map] if steers else []),
            *(part for one in senses.values() for part in one.parts),
        ]
        knowing += [*([attendance] if mission.crew else []), meter, team_links, routes]
        link_watch = LinkWatch([entry.name for entry in mission.roster], reports.neighbours, team_links.between)
        map_maker = MapMaker(mission, self.atlas, team_map, allegiance, position_of, link_watch, [*estimates.values()])
        held = None
        if steers:
            held = HeldGround(name, incarnation, lambda: allegiance.followed, is_restarted=allegiance.is_restarted)
            knowing.append(held)
        robot: Robot | SteeredRobot | None = None
        body: Robot | SteeredRobot | BaseStation
        if mission.entry(name).role == "robot":
            own = mission.for_robot(name)
            watched = {
                person: one.watched(is_led, partial(attendance.may_be_near, person)) for person, one in senses.items()
            }
            if held is None:
                from agents.thesis.stages import right_of_way
                from agents.thesis.stages import robot as staged

                gives_way = right_of_way.RightOfWay(
                    own, plan.steered_floor(name), watched[mission.tracked_agent.name].hazards
                )
                robot = staged.Robot(
                    own, name, self.judge, self._precedences, allegiance, orders, reports, gives_way, now_s
                )
            else:
                needs_scans = own.steers_by_walls or (own.scanner and not has_plan(plan.world.free))
                seat = DriverSeat(
                    mission, name, lambda: team_map.tables, held, watched, needs_scans=needs_scans,
                    measure=lambda model, at_s: link_watch.measure(model, known_routers(mission, orders.latest), at_s),
                )  # fmt: skip
                robot = SteeredRobot(own, name, seat, allegiance, orders, lambda: team_map.revision, now_s)
                first, *others = senses.values()
                bodies = first.known_bodies([one.known_bodies([]) for one in others])
                surveyor = Surveyor(own, name, plan, bodies, seat.scans, robot, partial(map_maker.observe, name))
                knowing.append(surveyor)
                team_map.users.append(surveyor.use_map)
            body = robot
            knowing += [NodeDropper(name, orders)] if mission.nodes else []
            for tracker in (one.tracker for one in senses.values() if isinstance(one.tracker, RangedTracker)):
                tracker.sightings.watch(robot)
        else:
            body = BaseStation(mission, links, orders, reports, now_s, lambda: own_ground())

        def own_ground() -> GroundReport | None:
            if isinstance(robot, SteeredRobot):
                return None if robot.said is None else robot.said.ground
            return None if held is None else held.acknowledge()

        tree = TeamTree(mission, self.roadmap.links, allegiance, orders, reports, robot, estimates)
        negotiating: list[Part] = [tree]
        auctioneer = None
        if mission.topology == "auction":
            from agents.thesis.auction import Auctioneer

            auctioneer = Auctioneer(allegiance, planners, mission.base_station.name)
            negotiating.append(auctioneer)
        trackers = {person: one.tracker for person, one in senses.items()}
        crew = CrewTracker(mission, trackers, attendance) if mission.crew else trackers[mission.tracked_agent.name]
        requests = RequestMaker(mission, plan.world, crew, link_watch)
        batteries = BatteryWatch(mission, name)
        relief = ReliefDesk(
            mission, allegiance, orders, batteries, position_of, lambda: planners.planners.roadmap, links.sight.rooms
        )
        leadership = Leadership(
            mission, allegiance, tree, orders, reports, requests, planners, auctioneer, robot, now_s, relief, held
        )
        situation = SituationReports(
            mission, links, allegiance, orders, reports, {person: one.in_view for person, one in senses.items()},
            leadership, robot, link_watch, now_s, team_links, attendance.is_inside,
        )  # fmt: skip
        advisors = {
            person: Advisor(
                one.mission, links, allegiance, orders, reports, one.tracker, plan.breaks[person], robot,
                partial(situation.holds, person), partial(attendance.is_inside, person),
            )
            for person, one in senses.items()
        }  # fmt: skip

        def show_leading(tables: MapTables) -> None:
            planners.planners = tables.planners
            requests.use_map(tables.world)
            tree.use_map(tables.roadmap.links)
            for person, advisor in advisors.items():
                advisor.use_map(tables.nominal_links, tables.breaks[person])
            situation.use_map(tables.nominal_links, tables.alarming)
            if isinstance(body, BaseStation):
                body.use_map(tables.nominal_links, tables.corrections.revision)

        team_map.users.append(show_leading)
        calls = [MaydayRelay(mission, instructions, leadership.note_mayday)] if mission.crew and robot is None else []
        leading: list[Part] = [map_maker, batteries, relief] if steers else []
        leading += [*calls, leadership, situation, *advisors.values()]
        leading += [] if held is None else [GroundDesk(mission, allegiance, orders, held, own_ground)]
        rangers = {person: one.ranger for person, one in senses.items() if one.ranger is not None}
        return VoterParts([*knowing, body, *negotiating, *leading], rangers, meter, reports)
