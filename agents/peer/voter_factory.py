"""Builds the roles of the robots and the base station from the team's knowledge, without any ground truth."""

from __future__ import annotations

import math
from collections.abc import Sequence
from dataclasses import replace
from functools import cached_property, partial
from typing import TYPE_CHECKING, NamedTuple

from agents.belief.links.carried_routers import CarriedRouters
from agents.belief.links.data_routes import DataRoutes
from agents.belief.links.known_radio import KnownRadio
from agents.belief.links.link_failure import locate_particles
from agents.belief.links.link_margins import Margins
from agents.belief.links.link_meter import LinkMeter
from agents.belief.links.link_monitor import LinkWatch
from agents.belief.links.margin_monitor import STEADY_S, MarginWatch
from agents.belief.links.probes import Probes
from agents.belief.links.silences import Silences
from agents.belief.links.team_links import TeamLinks
from agents.belief.locating.ranging import Ranger
from agents.belief.team.base_station import BaseStation
from agents.belief.team.close_peers import ClosePeers
from agents.belief.team.direction import Direction
from agents.belief.team.direction_log import DirectionLog
from agents.belief.team.election import Allegiance
from agents.belief.team.latest_reports import LatestReports
from agents.belief.team.sensor_health import SensorHealth
from agents.belief.team.standing_orders import StandingOrders
from agents.belief.team.surroundings import Surroundings
from agents.belief.team.topology import TeamTree
from agents.belief.tracking.attendance import Attendance
from agents.belief.tracking.crew_tracker import CrewTracker
from agents.belief.tracking.heard_signals import HeardSignals
from agents.belief.tracking.tracker import RangedTracker
from agents.core.briefing import Briefing
from agents.core.composite_role import Part
from agents.leader.advice.advisor import Advisor
from agents.leader.batteries.battery_monitor import BatteryWatch
from agents.leader.batteries.relief import ReliefDesk
from agents.leader.leadership import Leadership, Steering
from agents.leader.mayday_relay import MaydayRelay
from agents.leader.radio_choice import RadioChoice
from agents.leader.radio_survey import RadioSurvey
from agents.leader.request_maker import RequestMaker
from agents.leader.reservations.granting import GroundDesk
from agents.leader.reservations.partition_granting import PartDesk
from agents.leader.term import TermOfOffice
from agents.mapping.map_maker import MapMaker
from agents.mapping.map_tables import Atlas, MapTables
from agents.mapping.part_map import PartMap
from agents.mapping.surveyor import Surveyor
from agents.mapping.team_map import TeamMap
from agents.peer.orders.ledger_sync import LedgerKeeper
from agents.peer.orders.order_handler import OrderClerk
from agents.peer.orders.person_locator import PersonLocator
from agents.peer.person_senses import PersonSenses
from agents.peer.planners import planner_for
from agents.peer.robot_assembly import build_steered_robot
from agents.policies.roadmap import Roadmap
from agents.reporting.gap_monitor import GapWatch
from agents.reporting.open_calls import OpenCalls
from agents.reporting.router_contact import RouterContact
from agents.reporting.situation_reports import SituationReports
from agents.robot.steering.control_step import WatchedPerson
from agents.robot.steering.held_ground import HeldGround
from agents.robot.steering.node_dropper import NodeDropper
from agents.robot.steering.steered_robot import SteeredRobot
from planning.links.link_model import LinkModel
from protocol.messages import GroundReport, Instruction, MapObservation, Point
from protocol.orders.notary import NO_RUN, Notary

if TYPE_CHECKING:
    from agents.thesis.stages.robot import Robot
    from agents.thesis.stages.robot_factory import StagedRobots


class VoterParts(NamedTuple):
    """The components of one voter's role."""

    parts: list[Part]
    """All components, in the order in which they handle events: election, knowledge, body, tree, leading, advice."""
    rangers: dict[str, Ranger]
    """For each person who does not announce, the component that takes ranges."""
    meter: LinkMeter
    """The component that measures the voter's links."""
    reports: LatestReports


class VoterFactory:
    """Composes voters. Whatever several voters need is built only once.

    Args:
        roadmap: the team's world, and the tables for planning on it.
    """

    def __init__(self, roadmap: Roadmap) -> None:
        self.atlas = Atlas(roadmap, planner_for)

    @cached_property
    def staged_robots(self) -> StagedRobots:
        """Builds the robots of the thesis, which drive in stages."""
        from agents.thesis.stages.robot_factory import StagedRobots

        return StagedRobots(self.atlas.roadmap)

    def compose(
        self, briefing: Briefing, allegiance: Allegiance, incarnation: int, now_s: float, notary: Notary = NO_RUN
    ) -> VoterParts:
        """Compose the voter that ``allegiance`` names.

        Args:
            briefing: the roadmap's briefing. Only the seed and the present positions of the bodies may differ.
            allegiance: the voter's component for the election and the leader's lease.
            incarnation: the incarnation of the voter's process.
            now_s: the present time by the voter's clock.
            notary: judges the operators' orders.
        """
        voter = VoterBuilder(self, briefing, allegiance, incarnation, now_s, notary.began_s)
        moving = voter.moving()
        tree = voter.tree()
        parts = [*voter.knowing, *moving, tree, *voter.leading(tree), *voter.taking_orders(notary)]

        rangers = {person: senses.ranger for person, senses in voter.senses.items() if senses.ranger is not None}
        return VoterParts(parts, rangers, voter.meter, voter.reports)


class VoterBuilder:
    """Builds one voter in steps: first the components for its knowledge, then for its body, then for leading."""

    def __init__(
        self,
        factory: VoterFactory,
        briefing: Briefing,
        allegiance: Allegiance,
        incarnation: int,
        now_s: float,
        began_s: float = 0.0,
    ) -> None:
        self.factory = factory
        self.briefing = briefing
        self.allegiance = allegiance
        self.now_s = now_s
        team = briefing.team
        radio = briefing.radio
        name = allegiance.name
        self.steers = briefing.planning.motion == "steering"

        starts = {one.name: one.start if one.announces and radio.is_relayed else None for one in team.persons.values()}
        space = factory.atlas.roadmap.world.free.space
        self.orders = orders = StandingOrders(allegiance, began_s)
        self.reports = reports = LatestReports(
            allegiance,
            team.first_person.name,
            crew=starts,
            space=space,
            staged_robots=() if self.steers else team.robots,
            robot_agents=[one.name for one in team.persons.values() if one.is_robot],
        )
        self.carried = CarriedRouters(team)
        self.routers = RouterContact(team, name, lambda: self.carried.names) if team.routers else None
        self.team_map = TeamMap(factory.atlas, allegiance, reports, orders.book)

        self.senses = senses = {
            person: PersonSenses(
                briefing,
                person=one,
                name=name,
                tables=self.tables,
                reports=reports,
                incarnation=incarnation,
                now_s=now_s,
                is_calm=orders.is_calm,
                leads=self.directs,
            )
            for person, one in team.persons.items()
        }
        self.estimates = {person: one.estimate for person, one in senses.items() if one.estimate is not None}
        sources = {one: senses[one].source for one in senses}
        heard_s = {one: senses[one].heard_s for one in senses}
        self.attendance = Attendance(team.persons, sources, heard_s, self.instructions)
        for person, estimate in self.estimates.items():
            estimate.is_wanted = partial(self.attendance.may_be_near, person)
            estimate.follows = self.is_following_robot
            if self.steers and name != team.base and factory.atlas.roadmap.world.free.building is None:
                estimate.stands_by = self.is_led_by_base

        self.meter = LinkMeter(team, briefing.ranging, name, self.needs_sight)
        self.team_links = TeamLinks(name, self.meter)
        self.known_radio = KnownRadio(radio, team.voters.voters, now_s)
        self.link_watch = LinkWatch(
            [*team.starts],
            reports.neighbours,
            self.team_links.between,
            self.known_radio.inform,
            tuple if self.routers is None else self.routers.missed,
        )

        routes = DataRoutes(team, radio, briefing.channels, name)
        self.calls = OpenCalls(team, name, routes.past_texts)
        self.probes = Probes(team, name) if radio.is_relayed else None
        self.map_maker = MapMaker(
            team,
            briefing.ranging,
            factory.atlas,
            self.team_map,
            allegiance,
            self.position_of,
            self.link_watch,
            [*self.estimates.values()],
            orders.book,
        )

        self.robot: Robot | SteeredRobot | None = None
        self.held: HeldGround | None = None
        self.silences = Silences(briefing, name, self.planned_links, now_s)
        sensitivity_dbm = radio.model.sensitivity_dbm if radio.links_by_radio else None
        self.margin_watch = MarginWatch(
            team,
            sensitivity_dbm,
            links=self.team_links,
            silences=self.silences,
            position_of=self.position_of,
            routers=lambda: radio.known_routers(orders.latest),
            locate=self.locate,
            space=space,
            carried=lambda: self.carried.names,
        )
        for person, one in senses.items():
            if isinstance(one.tracker, RangedTracker) and radio.links_by_radio:
                one.tracker.signals = partial(self.signals_of, person)

        self.direction = direction = Direction(
            team, allegiance, orders, self.silences, now_s, drives_in_parts=briefing.drives_in_parts
        )
        self.batteries = BatteryWatch(team.robots, name)
        rooms = self.tables().nominal_links.sight.rooms
        self.relief = ReliefDesk(
            team, allegiance, orders, self.batteries, self.position_of, lambda: self.tables().roadmap, rooms, direction
        )
        self.part_map = PartMap(self.team_map, direction)

        self.knowing: list[Part] = [allegiance, orders, reports]
        self.knowing += [self.carried] if self.carried.carriers else []
        self.knowing += [] if self.routers is None else [self.routers]
        self.knowing += [self.team_map, self.silences, direction] if self.steers else []
        self.knowing += [part for one in senses.values() for part in one.parts]
        self.knowing += [self.attendance, self.meter, self.team_links, routes, self.calls]
        self.knowing += [] if self.probes is None else [self.probes]
        if self.steers and radio.is_relayed:  # with stages, every robot needs the states of all other robots
            is_near = {person: one.may_be_within for person, one in senses.items() if one.person.simulated}
            self.knowing.append(ClosePeers(team, name, direction, orders, reports, is_near, space))
        self.knowing += [self.known_radio] if radio.links_by_radio else []
        if self.steers:
            self.held = HeldGround(
                name,
                incarnation,
                direction.granter,
                is_restarted=allegiance.is_restarted,
                drives_in_parts=briefing.drives_in_parts,
            )
            self.knowing.append(self.held)
        self.knowing.append(self.margin_watch)

    def tables(self) -> MapTables:
        """The tables of the present map. Every component reads the map through this method."""
        return self.team_map.tables

    def nominal_links(self) -> LinkModel:
        """Return the links that are expected to carry packets, given the present map and the learned radio model."""
        return self.known_radio.inform(self.tables().nominal_links)

    def planned_links(self) -> LinkModel:
        """Return the links that plans rely on, given the learned radio model. Known failed routers are left out."""
        links = self.tables().roadmap.links
        known = self.briefing.radio.known_routers(self.orders.latest)
        missed = () if self.routers is None else self.routers.missed()
        routers = tuple((name, position) for name, position in known.items() if name not in missed)
        return self.known_radio.inform(links if routers == links.routers else replace(links, routers=routers))

    def working_links(self) -> LinkModel:
        """Return the planned links, without the links of routers that this voter does not reach."""
        links = self.planned_links()
        relays = () if self.routers is None else self.routers.relays
        silent = frozenset(name for name, _ in links.routers if name in self.briefing.team.routers).difference(relays)
        return replace(links, silent_routers=silent) if silent else links

    def margins(self) -> Margins:
        """Return the present measurements of the links' margins."""
        return self.margin_watch.margins

    def locate(self, name: str, now_s: float) -> tuple[Point | None, float, bool]:
        """Return a person's likeliest position, its error, and whether the person is ranged or announces.

        The position is None if the track is stale.
        """
        if (person := self.senses[name].guide.latest(now_s)) is None:
            return None, 0.0, False
        if person.track is None:
            return person.position, 0.0, True
        position, error_m = locate_particles(person.track.places, self.tables().world.free.space)
        is_fresh = now_s < person.track.time_s + STEADY_S
        is_ranged = person.is_located
        return position if is_fresh else None, 0.0 if is_ranged else error_m, is_ranged

    def signals_of(self, person: str) -> HeardSignals | None:
        """Return how well the members hear a person's radio. None if nobody hears it, since the radio may be off."""
        team = self.briefing.team
        heard_db = self.margins().of(person)
        places = {name: team.base_position if name == team.base else self.position_of(name) for name in heard_db}
        routers = self.briefing.radio.known_routers(self.orders.latest)
        places |= {name: routers[name] for name in heard_db if name in routers}
        margins_db = {at: heard_db[name] for name, at in places.items() if at is not None}
        return (
            HeardSignals(self.nominal_links(), margins_db)
            if any(db > -math.inf for db in margins_db.values())
            else None
        )

    def instructions(self) -> Sequence[Instruction]:
        """Return the operators' instructions that still apply."""
        return self.orders.instructions

    def needs_sight(self) -> bool:
        """Whether walls are known to stop ranges."""
        if not self.estimates:
            return self.briefing.ranging.needs_sight
        return not any(estimate.radios.through_walls for estimate in self.estimates.values())

    def directs(self) -> bool:
        """Whether this peer is the elected leader, or the acting leader of its partition."""
        return self.direction.term is not None

    def is_led_by_base(self, now_s: float) -> bool:
        """Whether this peer obeys the base station."""
        return (term := self.allegiance.obeyed(now_s)) is not None and term.leader == self.briefing.team.base

    def is_following_robot(self, now_s: float) -> bool:
        """Whether this peer is a robot, and obeys another peer."""
        term = self.allegiance.obeyed(now_s)
        return term is not None and self.allegiance.name not in (term.leader, self.briefing.team.base)

    def position_of(self, other: str) -> Point | None:
        """Return the position of a robot, which may be this voter; None if the robot is absent or not localised."""
        own = self.robot if other == self.allegiance.name else None
        state = self.reports.state(other) if own is None else own.state
        return None if state is None else state.position

    def own_ground(self) -> GroundReport | None:
        """Return the last report of this voter's reserved area."""
        if isinstance(self.robot, SteeredRobot):
            return None if self.robot.said is None else self.robot.said.ground
        return None if self.held is None else self.held.acknowledge()

    def moving(self) -> list[Part]:
        """The components of the voter's body."""
        briefing = self.briefing
        team = self.briefing.team
        name = self.allegiance.name
        if name == team.base:
            base = BaseStation(
                team,
                briefing.rates,
                briefing.radio,
                links=self.nominal_links,
                revision=lambda: self.team_map.revision,
                orders=self.orders,
                reports=self.reports,
                now_s=self.now_s,
                ground=self.own_ground,
            )
            return [base]

        watched = {
            person: one.watched(self.direction.is_heard, partial(self.attendance.may_be_near, person))
            for person, one in self.senses.items()
        }
        parts: list[Part] = []
        sightings = [one.tracker.sightings for one in self.senses.values() if isinstance(one.tracker, RangedTracker)]

        if self.held is None:
            floor = self.tables().steered_floor(name)
            hazards = watched[team.first_person.name].hazards
            self.robot = self.factory.staged_robots.build(
                briefing, self.allegiance, self.orders, self.reports, floor, hazards, self.now_s
            )
        else:
            self.robot, surveyor = self._steered_robot(self.held, watched)
            parts.append(surveyor)
            for each in sightings:
                each.scanned = surveyor.empty_floor

        for each in sightings:
            each.watch(self.robot)
        if self.carried.next_of(name):
            parts.append(NodeDropper(name, self.orders, self.tables().world.free.rooms, self.carried))
        return [*parts, self.robot]

    def _steered_robot(self, held: HeldGround, watched: dict[str, WatchedPerson]) -> tuple[SteeredRobot, Surveyor]:
        radio = self.briefing.radio
        orders = self.orders
        return build_steered_robot(
            self.briefing,
            self.allegiance.name,
            self.team_map,
            held,
            watched,
            senses=self.senses.values(),
            reports=self.reports,
            direction=self.direction,
            silences=self.silences,
            orders=orders,
            now_s=self.now_s,
            observe=self._observe,
            measure=lambda links, at_s: self.link_watch.measure(links, radio.known_routers(orders.latest), at_s),
        )

    def _observe(self, observation: MapObservation, now_s: float) -> None:
        self.map_maker.observe(self.allegiance.name, observation, now_s)
        self.part_map.observe(observation)

    def tree(self) -> TeamTree:
        """The component that agrees on the team's tree with the other voters. Call :meth:`moving` first."""
        team = self.briefing.team
        allegiance = self.allegiance
        orders = self.orders
        reports = self.reports
        surroundings = Surroundings(
            team,
            self.briefing.radio,
            links=lambda: self.known_radio.inform(self.tables().roadmap.links.strained),
            name=allegiance.name,
            orders=orders,
            others=reports,
            body=self.robot,
            estimates=self.estimates,
            steers=self.steers,
        )
        return TeamTree(team, allegiance, orders, reports, surroundings)

    def leading(self, tree: TeamTree) -> list[Part]:
        """The components that work while this voter leads."""
        briefing = self.briefing
        allegiance = self.allegiance
        orders = self.orders
        reports = self.reports
        team = briefing.team
        radio = briefing.radio
        name = allegiance.name
        tables = self.tables
        parts: list[Part] = []
        auctioneer = None
        if briefing.planning.topology == "auction":
            from agents.thesis.auction import Auctioneer, PresentLots

            auctioneer = Auctioneer(allegiance, PresentLots(lambda: tables().planner), team.base)
            parts.append(auctioneer)
        crew = CrewTracker(team.persons, {person: one.guide for person, one in self.senses.items()}, self.attendance)
        requests = RequestMaker(
            team,
            radio,
            lambda: tables().world,
            tracker=crew,
            link_watch=self.link_watch,
            margins=self.margins,
            carried=self.carried,
        )
        leadership = Leadership(
            briefing,
            allegiance,
            tree,
            orders,
            reports,
            requests,
            lambda: tables().planner,
            auctioneer,
            body=self.robot,
            now_s=self.now_s,
            relief=self.relief,
            motion=self._motion(),
        )
        parts += [self.map_maker, self.batteries, self.relief] if self.steers else []
        if radio.links_by_radio:
            survey = RadioSurvey(
                team,
                radio,
                allegiance,
                known=self.known_radio,
                meter=self.meter,
                links=self.working_links,
                floor=lambda: self.tables().nominal_links.sight,
                position_of=self.position_of,
            )
            parts.append(survey)
        if name == team.base:
            parts.append(MaydayRelay(team.persons, self.instructions, leadership.note_mayday))
        parts += [leadership, *self._telling(leadership, requests), *self._choosing_radios()]
        building = tables().world.free.building
        if self.held is not None and briefing.drives_in_parts:
            parts += [
                self.part_map,
                PartDesk(team, briefing.rates, self.direction, self.held, self.own_ground, building),
            ]
        elif self.held is not None:
            parts.append(GroundDesk(team, briefing.rates, allegiance, orders, self.held, self.own_ground, building))
        return parts

    def _motion(self) -> Steering | type[TermOfOffice]:
        if self.held is not None:
            return Steering(self.held, self.direction, self.silences)
        from agents.thesis.stages.leader_term import LeaderTerm

        return LeaderTerm

    def taking_orders(self, notary: Notary) -> list[Part]:
        """The components that take the operators' orders and pass them on, whoever leads."""
        briefing = self.briefing
        allegiance = self.allegiance
        team_map = self.team_map
        tracks = {
            name if one.person.is_named else None: one.tracker.steps
            for name, one in self.senses.items()
            if isinstance(one.tracker, RangedTracker) and one.tracker.steps is not None
        }
        return [
            LedgerKeeper(briefing, allegiance, self.orders.book, notary, team_map.has_closed_areas),
            OrderClerk(
                briefing, allegiance, self.orders, notary, team_map, self.position_of, self.relief.object_to_sending
            ),
            *([PersonLocator(self.orders.book, tracks, notary.began_s)] if tracks else []),
        ]

    def _choosing_radios(self) -> list[Part]:
        """Build the components that tell the persons' tags which radios to range; none if a tag ranges all radios."""
        team = self.briefing.team
        ranging = self.briefing.ranging
        if ranging.radios_at_once is None or ranging.radios_at_once >= len(team.radios):
            return []
        return [
            RadioChoice(
                team,
                ranging,
                person,
                self.direction,
                one.tracker,
                self.position_of,
                lambda: self.tables().world.likely,
            )
            for person, one in self.senses.items()
            if isinstance(one.tracker, RangedTracker)
        ]

    def _telling(self, leadership: Leadership, requests: RequestMaker) -> list[Part]:
        """Build the components that report the mission's state to the operator, and advise the persons."""
        team = self.briefing.team
        radio = self.briefing.radio
        attendance = self.attendance
        silences = self.silences if self.steers and radio.is_relayed else None
        failures_s = tuple if self.routers is None else self.routers.failures_s
        gaps = GapWatch(team, self.allegiance, self.orders, self.reports, self.direction, silences, failures_s)
        health = SensorHealth(self.allegiance.name, listens=True)

        situation = SituationReports(
            team,
            self.briefing.rates,
            radio,
            self.tables,
            self.allegiance,
            self.orders,
            self.reports,
            in_view={person: one.in_view for person, one in self.senses.items()},
            leading=leadership,
            body=self.robot,
            link_watch=self.link_watch,
            gaps=gaps,
            now_s=self.now_s,
            team_links=self.team_links,
            is_inside=attendance.is_inside,
            inform=self.known_radio.inform,
            probes=self.probes,
            maydays=self.calls.alarms,
            at_limit_s=lambda: {person: one.at_limit_s for person, one in advisors.items()},
            is_short=lambda: any(estimate.is_short for estimate in self.estimates.values()),
            routers=self.routers,
            sensor_faults=health.faults,
            likely_place=lambda person, at_s: self.senses[person].likely_place(at_s),
            estimators={person: one.plugged for person, one in self.senses.items() if one.plugged is not None},
        )
        self.margin_watch.holds = situation.holds

        advisors: dict[str, Advisor] = {
            person: Advisor(
                team,
                one.person,
                radio,
                self.tables,
                self.allegiance,
                self.orders,
                self.reports,
                tracker=one.guide,
                body=self.robot,
                holds=partial(situation.holds, person),
                is_inside=partial(attendance.is_inside, person),
                inform=self.known_radio.inform,
                direction=self.direction,
                margins=self.margins,
                carried=self.carried,
                is_leaving=partial(attendance.is_leaving, person),
            )
            for person, one in self.senses.items()
        }

        requests.held_course = lambda name, at_s: advisors[name].find_held_course(at_s) if name in advisors else None
        return [health, situation, *advisors.values(), *([DirectionLog(self.direction)] if self.steers else [])]
