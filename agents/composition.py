"""Which parts make up the role of each peer, and which body it has; the same for live and simulated peers."""

from __future__ import annotations

from collections.abc import Callable
from contextlib import suppress
from copy import copy
from functools import cached_property, partial
from typing import TYPE_CHECKING, TypeAlias

from agents.bodies.base_station import BaseStation
from agents.bodies.behaviour import begin
from agents.bodies.node_dropper import NodeDropper
from agents.bodies.passing import Passing
from agents.bodies.replayed_agent import ReplayedAgent
from agents.bodies.robot import Robot
from agents.bodies.tracked_agent import TrackedAgent
from agents.driver import DiscDriver
from agents.drivers.base_radio import BaseRadio
from agents.drivers.differential import DifferentialDriver
from agents.drivers.guarded import GuardedDriver
from agents.drivers.loading import build
from agents.drivers.localisation import Localisation
from agents.driving.certificate_judge import certificate_judge, certified_precedences
from agents.driving.right_of_way import RightOfWay
from agents.leading.agent_knowledge import AgentKnowledge
from agents.leading.leadership import Leadership
from agents.mind import Mind, Part
from agents.mission import Mission, Replay, RosterEntry
from agents.planner.auction_lot import AuctionLot
from agents.planner.constants import PLANNER
from agents.planner.planning_job import Answer, Question
from agents.role import Role
from agents.sensing.announced_place import AnnouncedPlace
from agents.sensing.radio_checks import RadioChecks
from agents.sensing.ranging import Ranger, Transponder
from agents.sensing.shared_estimate import SharedEstimate
from agents.sensing.sighted_set import AgentSight
from agents.sensing.silent_radio import SilentRadio
from agents.situation.agent_in_view import AgentInView, AnnouncedInView, RangedInView
from agents.situation.situation_reports import SituationReports
from agents.team.allegiance import Allegiance
from agents.team.latest_reports import LatestReports
from agents.team.link_watch import LinkWatch
from agents.team.standing_orders import StandingOrders
from agents.tree.auction import Auctioneer
from agents.tree.topology import TeamTree
from planning.environment import Environment
from planning.environment.certain_sight import certain_sight
from planning.environment.inflation import NothingLeft
from planning.placements.compiled_map import CompiledMap
from protocol.messages import Instructed, Offer, Point, Term

if TYPE_CHECKING:
    from agents.anticipation.pursuit import Pursuit
    from agents.planner.deployment_planner import DeploymentPlanner
    from agents.planner.reachable_ways import ReachableWays
    from agents.planner.team_planner import PlanByPolicy, TeamPlanner

PeerBody: TypeAlias = DiscDriver | DifferentialDriver | GuardedDriver
"""A built-in body, or one behind a driver of somebody else's."""

CLEARANCE_M = 1e-3
"""Bodies may come nearer to walls than their paths do by this, so that rounding never stops them."""


class Casting:
    """Composes the peers of one mission, and builds only once what several of them need.

    Args:
        mission: the mission as all peers know it.
        environment: its map as drawn.
        planner: the deployment planner of the same team on the same map, if there is one already.
    """

    def __init__(self, mission: Mission, environment: Environment, planner: DeploymentPlanner | None = None) -> None:
        self.environment = environment
        self._mission = mission
        self._known_planner = planner
        self._known_team_planner: TeamPlanner | None = None
        self._spaces: list[CompiledMap] = []
        self._judge = certificate_judge(mission, environment)
        self._precedences = certified_precedences(mission, environment)

    def recast(self, mission: Mission) -> Casting:
        """A casting for another mission of this team on this map. It shares what this one has built by now.

        Args:
            mission: differs in seed, duration, epoch, endpoints, and in where a body of the team is by now.
        """
        other = copy(self)
        other._mission = mission
        return other

    def cast(
        self,
        name: str,
        *,
        incarnation: int = 0,
        promise: Term | None = None,
        instructed: Instructed | None = None,
        now_s: float = 0.0,
    ) -> tuple[Role, PeerBody]:
        """Role and body of a peer.

        Args:
            name: name of the peer.
            incarnation: incarnation of its process.
            promise: the last promise on its disk.
            instructed: what operators had ordered, from there too.
            now_s: the present time by its clock.

        Raises:
            KeyError: the roster does not have this name.
            ValueError: the map has no room for the peer's disc at its start, or the roster is invalid.
        """
        mission, entry = self._mission, self._mission.entry(name)
        if entry.role == "tracked_agent":
            radius_m, speed_m_s = mission.agent_radius_m, mission.agent_speed_m_s
            space = self._space(radius_m, entry.start)
            body: Part
            if isinstance(mission.behaviour, Replay):
                body = ReplayedAgent(mission, mission.behaviour, now_s)
            else:
                passing = Passing(mission, self.environment, space.free)
                routine = begin(mission, space.free, space.geodesics, self.environment, passing.team)
                body = TrackedAgent(mission, space.free, space.geodesics, routine, passing, now_s)
            role: Role = Mind([body] if mission.announces else [body, Transponder(mission, self.environment)])
        else:
            allegiance = Allegiance(
                mission.voters, team=mission.team, name=name, incarnation=incarnation, promise=promise,
                instructed=instructed, seed=mission.seed, heartbeat_s=1.0 / mission.heartbeat_hz, now_s=now_s,
            )  # fmt: skip
            role = self._compose(entry, allegiance, incarnation, now_s)
            radius_m, speed_m_s = mission.robot_radius_m, mission.robot_speed_m_s
        if (choice := mission.drivers.get(name)) is not None:
            guard = BaseRadio if entry.role == "base_station" else GuardedDriver
            return role, guard(mission, name, partial(build, choice, name, mission.keys))
        if entry.role == "base_station":
            return role, DiscDriver(entry.start, 0.0)
        room = self._space(max(radius_m - CLEARANCE_M, 0.0), entry.start).free
        localisation = None
        if entry.role == "robot" and (mission.pose_noise_m > 0.0 or mission.pose_jump_m > 0.0):
            localisation = Localisation(
                f"{mission.seed}/{name}/{incarnation}/pose", noise_m=mission.pose_noise_m, jump_m=mission.pose_jump_m,
                bound_m=mission.pose_error_m,
            )  # fmt: skip
        if entry.role != "robot":
            return role, DiscDriver(entry.start, speed_m_s, room)
        kind = DifferentialDriver if mission.body == "differential" else DiscDriver
        seed = f"{mission.seed}/{name}/{incarnation}/slip"
        return role, kind(entry.start, speed_m_s, room, localisation, slip=mission.slip, seed=seed)

    def _compose(self, entry: RosterEntry, allegiance: Allegiance, incarnation: int, now_s: float) -> Mind:
        """The mind of a voter. Parts handle events in this order: whom it obeys, what it knows, body, tree, leading."""
        mission = self._mission
        start = mission.tracked_agent.start if mission.announces and mission.radio.model != "ideal" else None
        orders, reports = StandingOrders(allegiance), LatestReports(allegiance, mission.tracked_agent.name, start)
        knowing: list[Part] = [allegiance, orders, reports]
        estimate = None
        place = AnnouncedPlace(mission.tracked_agent.name)
        if mission.announces:
            knowing.append(place)
        else:
            estimate = SharedEstimate(mission, entry.name, incarnation, self.sight, now_s)
            checks = RadioChecks(mission, entry.name, self.environment, reports.state)
            knowing += [estimate, Ranger(mission, entry.name, estimate, checks)]
        body: Robot | BaseStation
        if entry.role == "robot":
            radio = None
            if estimate is not None:
                radio = SilentRadio(mission, entry.name, self.sight, estimate, reports.heard_at)
            right_of_way = RightOfWay(mission, self.environment, estimate or place, radio)
            robot = body = Robot(
                mission, entry.name, self._judge, self._precedences, allegiance, orders, reports, right_of_way, now_s
            )  # fmt: skip
        else:
            robot, body = None, BaseStation(mission, self.environment, orders, reports, now_s)
        planner = _Planner(self.team_planner)
        negotiating: list[Part] = [
            tree := TeamTree(mission, self.certain_sight, allegiance, orders, reports, robot, estimate)
        ]
        auctioneer = None
        if mission.topology == "auction":
            auctioneer = Auctioneer(allegiance, planner, mission.base_station.name)
            negotiating.append(auctioneer)
        agent = AgentKnowledge(reports, estimate)
        link_watch = LinkWatch([entry.name for entry in mission.roster], reports.neighbours)
        leadership = Leadership(
            mission, allegiance, tree, orders, reports, agent, planner, auctioneer, robot, link_watch, now_s
        )
        in_view: AgentInView = AnnouncedInView(self.environment, place)
        if estimate is not None:
            in_view = RangedInView(mission, self.environment, estimate)
        situation = SituationReports(
            mission, self.environment, allegiance, orders, reports, in_view, leadership, robot, link_watch, now_s
        )
        if mission.nodes and entry.role == "robot":
            knowing.append(NodeDropper(entry.name, orders))
        return Mind([*knowing, body, *negotiating, leadership, situation])

    @cached_property
    def certain_sight(self) -> Environment:
        """The map in which lines of sight hold wherever bodies are in their margins; the map itself if they are exact.

        Raises:
            NothingLeft: the margin leaves no room at the base station.
        """
        return certain_sight(self.environment, self._mission.margin_m, self._mission.base_station.start)

    @cached_property
    def sight(self) -> AgentSight:
        """Where the agent's disc can be, and from where one sees it; for the shared estimate.

        Unexplored space hides nobody for certain, so an answer may have come through it.
        """
        mission = self._mission
        room = self._space(max(mission.agent_radius_m - CLEARANCE_M, 0.0), mission.tracked_agent.start).free
        return AgentSight(
            self.environment.unwalled or self.environment, room, mission.pose_error_m, mission.ranging,
            mission.agent_speed_m_s, self.certain_sight, mission.margin_m,
        )  # fmt: skip

    def planner(self) -> DeploymentPlanner:
        """The deployment planner, built at the first call.

        Raises:
            ValueError: the map cannot be planned on.
        """
        if self._known_planner is None:
            self._known_planner = self._build_planner()
        return self._known_planner

    def team_planner(self) -> TeamPlanner:
        """The planner of deployments and motions, built at the first call. Raises like :meth:`planner`."""
        if self._known_team_planner is None:
            self._known_team_planner = self._build_team_planner()
        return self._known_team_planner

    def _build_team_planner(self) -> TeamPlanner:
        from agents.planner.motion_planner import MotionPlanner
        from agents.planner.reachable_ways import ReachableWays
        from agents.planner.search_party import SearchParty
        from agents.planner.team_planner import TeamPlanner

        mission, deployments = self._mission, self.planner()
        motions = MotionPlanner(mission, self.certain_sight, deployments.graph, self._judge)
        speed_m_s, agent = mission.agent_speed_m_s, mission.tracked_agent
        space = self._space(mission.agent_radius_m, agent.start)
        home, sight = mission.base_station.start, self.certain_sight
        reachable_ways = None if mission.announces else ReachableWays(space.geodesics, speed_m_s, sight, home)
        search_party = None
        if reachable_ways is not None:
            search_party = SearchParty(
                sight, deployments.graph, reachable_ways.hides,
                apart_m=2.0 * mission.clear_radius_m + PLANNER.spares.apart_m,
                speed_m_s=mission.robot_speed_m_s, joined=mission.radio.model != "ideal",
            )  # fmt: skip
        return TeamPlanner(
            sight, deployments, motions, speed_m_s, reachable_ways, search_party,
            leaves_chain=mission.leave_chain_to_find, policy=self._policy(deployments), inexact=mission.margin_m > 0.0,
            pursuit=self._pursuit(deployments, space, reachable_ways),
        )  # fmt: skip

    def _pursuit(
        self, deployments: DeploymentPlanner, space: CompiledMap, ways: ReachableWays | None
    ) -> Pursuit | None:
        """What plans move by move; None if the mission asks for something that only whole deployments do."""
        from agents.anticipation.pursuit import Pursuit, can_pursue
        from agents.planner.reachable_ways import spread

        if not can_pursue(self._mission, deployments.graph):
            return None
        goals = spread(space.geodesics) if ways is None else ways.table
        return Pursuit(self._mission, self.environment, deployments, goals)

    def _policy(self, deployments: DeploymentPlanner) -> PlanByPolicy | None:
        """What plans deployments by the mission's policy; None if that is the deployment planner's own."""
        from agents.policies.loading import build_policy
        from agents.policies.policy_planner import PolicyPlanner
        from agents.policies.site import Site

        mission = self._mission
        if mission.policy is None:
            return None
        site = Site(
            self.certain_sight, mission.base_station.start, deployments,
            robot_speed_m_s=mission.robot_speed_m_s, agent_speed_m_s=mission.agent_speed_m_s,
            apart_m=2.0 * mission.clear_radius_m + PLANNER.spares.apart_m,
        )  # fmt: skip
        policy = build_policy(mission.policy, site)
        return PolicyPlanner(policy, site).plan

    def _build_planner(self) -> DeploymentPlanner:
        from agents.planner.deployment_planner import DeploymentPlanner

        mission = self._mission
        return DeploymentPlanner(
            self.certain_sight,
            mission.base_station.start,
            mission.robot_radius_m,
            mission.decomposition,
            placements=mission.placements,
            search="one-edge" if mission.topology == "auction" else mission.search,
            spacing_m=mission.spacing_m,
            base_name=mission.base_station.name,
            agent_name=mission.tracked_agent.name,
            robot_speed_m_s=mission.robot_speed_m_s,
            agent_speed_m_s=mission.agent_speed_m_s,
            range_bound_m=mission.ranging.bound_m + mission.pose_error_m,
            margin_m=mission.margin_m,
            radio=mission.radio if mission.weights == "radio" else None,
            routers=mission.routers,
            may_end_at_router=mission.announces,
            redundancy=mission.redundancy,
            spares_joined=mission.radio.model != "ideal",
        )

    def _space(self, radius_m: float, start: Point) -> CompiledMap:
        """The compiled map of where a disc of this radius can go from its start.

        If the start lies in the same part of the map as the base station, all such starts share one compiled map.
        """
        for known in self._spaces:
            if known.radius_m == radius_m and known.free.contains([start])[0]:
                return known
        space = CompiledMap(self.environment, radius_m=radius_m, containing=self._mission.base_station.start)
        with suppress(NothingLeft):
            if space.free.contains([start])[0]:
                self._spaces.append(space)
                return space
        space = CompiledMap(self.environment, radius_m=radius_m, containing=start)
        self._spaces.append(space)
        return space


class _Planner:
    """The team's planner, built at the first use, which is in a job beside the control loop."""

    def __init__(self, build: Callable[[], TeamPlanner]) -> None:
        self._build = build

    def prepare(self) -> None:
        self._build()

    def auction_lot(self, question: Question) -> AuctionLot:
        return self._build().auction_lot(question)

    def bid(self, auction_lot: AuctionLot, bidder: str) -> tuple[Offer, ...]:
        return self._build().bid(auction_lot, bidder)

    def object_to(self, place: Point) -> str:
        return self._build().object_to(place)

    def plan(self, question: Question) -> Answer:
        return self._build().plan(question)
