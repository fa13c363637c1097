"""A base station that leads, with a planner that does what the test wants, and robots that obey."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any

from msgspec import structs

from agents.belief.links.link_monitor import LinkWatch
from agents.belief.team.base_station import BaseStation
from agents.belief.team.latest_reports import LatestReports
from agents.belief.tracking.attendance import Attendance
from agents.belief.tracking.crew_tracker import CrewTracker
from agents.belief.tracking.tracker import AnnouncedTracker
from agents.core.composite_role import Mind
from agents.core.records import Connectivity, Decision
from agents.core.role import Compute, Effect, Heard, JobDone
from agents.leader.leadership import PLANNING, PREPARING, Leadership
from agents.leader.planner.result import Option, PlannedMotion, PlanResult
from agents.leader.request_maker import RequestMaker
from agents.mission import Mission, brief
from agents.policies.request import PlanRequest
from agents.thesis.stages.leader_term import LeaderTerm
from planning.environment import Environment
from planning.links.link_model import LinkModel
from planning.world.world import World
from protocol.keys import Address
from protocol.messages import (
    AnyBody,
    Authority,
    ChainReason,
    DeploymentOrder,
    Envelope,
    Intent,
    MemberWay,
    NamedEdge,
    OrderedMotion,
    Placement,
    Plan,
    Point,
    Progress,
    State,
    Term,
)
from tests.agents.life import Life
from tests.agents.sworn import sworn

START = (1.0, 1.0)
CHAIN = (("base", "robot1"), ("robot1", "agent"))


def plan(relay: Point = (2.0, 2.0), spare: Point = (3.0, 3.0), edges: Any = CHAIN) -> Plan:
    return Plan(
        placements=(
            Placement(robot="robot1", position=relay, cell=4),
            Placement(robot="robot2", position=spare, spare=True),
        ),
        edges=edges,
        cost=2.0,
        relays_needed=1,
        why=ChainReason(agent=relay),
    )


class Agreed:
    """A tree that everybody has agreed to, whatever it is."""

    busy = False
    collecting = False
    base_answers = True

    def is_in_force(self, _edges: object) -> bool:
        return True

    def may_propose(self, _now_s: float, **_: bool) -> bool:
        return True

    def look(self, _now_s: float) -> list[Effect]:
        return []


class Refused(Agreed):
    """A tree that somebody refuses at once, whatever it is; the one in force does not serve."""

    def __init__(self) -> None:
        self.proposed_s: list[float] = []
        self.last: frozenset[frozenset[str]] = frozenset()

    def is_in_force(self, _edges: object) -> bool:
        return False

    def may_propose(self, _now_s: float, *, urgent: bool) -> bool:
        return urgent

    def serves(self, _places: object, _now_s: float) -> bool:
        return False

    def propose(self, edges: Iterable[NamedEdge], *wish: Any) -> list[Effect]:
        self.proposed_s.append(wish[-1])
        self.last = frozenset(map(frozenset, edges))
        return []

    def withdraw(self, _gone: object, _now_s: float) -> list[Effect]:
        return []


class Oracle:
    """Gives the plan that the test has put there, and a motion straight to it in two stages."""

    def __init__(self) -> None:
        self.answer = plan()
        self.asked: list[PlanRequest] = []
        self.reason = ""

    def prepare(self) -> None:
        pass

    def object_to(self, _place: Point, _robot: str | None) -> str:
        return ""

    def plan(self, request: PlanRequest) -> PlanResult:
        self.asked.append(request)
        onset = request.onset
        goals = {place.robot: place.position for place in self.answer.placements if place.robot in onset.places}
        if goals == request.heading:
            return PlanResult(self.answer, None)
        ways = [
            MemberWay(member="base", radius_m=0.0, speed_m_s=1.0, waypoints=(onset.places["base"],), stages=(0,) * 3)
        ]
        for name, goal in goals.items():
            start = onset.places[name]
            middle = (0.5 * (start[0] + goal[0]), 0.5 * (start[1] + goal[1]))
            waypoints, stages = ((start, middle, goal), (0, 1, 2)) if start != goal else ((start,), (0, 0, 0))
            ways.append(MemberWay(member=name, radius_m=0.2, speed_m_s=1.0, waypoints=waypoints, stages=stages))
        motion = OrderedMotion(plan=0, revision=0, first_stage=0, released=-1, ways=tuple(ways), connection="none")
        return PlanResult(self.answer, PlannedMotion(onset.continued(motion), Option(goals, ()), True, self.reason))


class Team(Life):
    """A base station, a planner, and peers that speak when the test says so.

    The robots hear every deployment and obey it at once: what is released they have finished when they speak next.
    """

    def __init__(self, mission: Mission, corner: Environment, tree: Any = None) -> None:
        tree = Agreed() if tree is None else tree
        mission = structs.replace(mission, motion="stages")
        self.mission = mission
        self.corner = corner
        self.tree = tree
        self.oracle = Oracle()
        self.speaking: dict[str, Point] = {"agent": (8.0, 2.0), "robot1": (1.0, 2.0), "robot2": (1.0, 3.0)}
        self.progress: dict[str, Progress] = {}
        self.refusing: dict[str, str] = {}
        self.deaf: set[str] = set()
        self.mute: set[str] = set()
        """Robots that go on saying what they had heard before."""
        self.before: Authority | None = None
        self.obeying: Authority | None = None
        self.allegiance, self.orders = sworn("base")
        self.allegiance.term = Term(epoch=1, leader="base", incarnation=0)
        collection = LatestReports(self.allegiance, "agent")
        told = brief(mission)
        links = LinkModel(corner)
        body = BaseStation(
            told.team, told.rates, told.radio, lambda: links, lambda: (0, 0), self.orders, collection, 0.0
        )
        world = World(corner, START)
        trackers = {"agent": AnnouncedTracker("agent", collection, mission.redundancy)}
        crew = CrewTracker(told.team.persons, trackers, Attendance(told.team.persons, {}, {}, tuple))
        leadership = Leadership(
            told,
            self.allegiance,
            self.tree,
            self.orders,
            collection,
            RequestMaker(told.team, told.radio, lambda: world, crew, LinkWatch((), collection.neighbours)),
            lambda: self.oracle,
            None,
            None,
            0.0,
            motion=LeaderTerm,
        )
        super().__init__(Mind([self.orders, collection, body, leadership]), START)
        self.goal: Point | None = None
        self.planning_takes_s = 0.02
        self.fails = ""

    def speak(self) -> None:
        for peer, place in list(self.speaking.items()):
            body: AnyBody = State(
                position=place,
                velocity=(0.0, 0.0),
                mode="moving",
                obeying=self.before if peer in self.mute else self.obeying,
                progress=self.progress.get(peer),
                refusing=self.refusing.get(peer, ""),
            )
            if peer == "agent":
                path = () if self.goal is None else (place, self.goal)
                body = Intent(position=place, velocity=(0.0, 0.0), mode="moving", goal=self.goal, path=path)
            kind = "intent" if peer == "agent" else "state"
            envelope = Envelope(sender=peer, incarnation=0, sequence=0, sent_at_s=0.0, body=body)
            self.hear(Heard(Address("team", peer, kind), envelope))

    def obey(self, deployment: DeploymentOrder) -> None:
        if not self.mute:
            self.before = deployment.authority
        self.obeying = deployment.authority
        motion = deployment.motion
        if motion is None:
            self.progress.clear()
            return
        for way in motion.ways:
            if way.member not in self.speaking or way.member in self.deaf:
                continue
            end = max(motion.released + 1 - motion.first_stage, 0)
            self.speaking[way.member] = way.waypoints[way.stages[end]]
            self.progress[way.member] = Progress(
                epoch=deployment.authority.epoch,
                plan=motion.plan,
                revision=motion.revision,
                finished=motion.released + 1,
            )

    def go_on(self, seconds: float) -> None:
        """Let time pass; everybody speaks ten times a second, and jobs end when they should."""
        for _ in range(round(10 * seconds)):
            self.speak()
            step_ends_s = self.now_s + 0.1
            while self.jobs and self.began_s + self.planning_takes_s <= step_ends_s:
                self.live_until(max(self.now_s, self.began_s + self.planning_takes_s))
                job = self.jobs.pop()
                result = None if self.fails else job.function(*job.arguments)
                self.hear(JobDone(job.job, result, self.planning_takes_s, self.fails))
            self.live_until(step_ends_s)

    def do(self, effects: Iterable[Effect]) -> None:
        said = len(self.said)
        effects = list(effects)
        super().do(effects)
        self.jobs = [job for job in self.jobs if job.job != PREPARING]
        for _, body in self.said[said:]:
            if isinstance(body, DeploymentOrder):
                self.obey(body)
        if any(isinstance(effect, Compute) and effect.job == PLANNING for effect in effects):
            assert len(self.jobs) == 1
            self.began_s = self.now_s

    @property
    def deployments(self) -> list[tuple[float, DeploymentOrder]]:
        """Those that send somebody somewhere."""
        return [(time_s, said) for time_s, said in self.all_said(DeploymentOrder) if said.motion is not None]

    @property
    def motions(self) -> list[OrderedMotion]:
        return [said.motion for _, said in self.deployments if said.motion is not None]

    @property
    def decisions(self) -> list[Decision]:
        return [record for record in self.records if isinstance(record, Decision)]

    @property
    def connectivity(self) -> Connectivity:
        return [record for record in self.records if isinstance(record, Connectivity)][-1]
