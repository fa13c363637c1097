"""The base class of a leader's term: it decides on plans, and gives and repeats the leader's order.

A *decision* is a choice of links and relay positions. The leader repeats its order while a decision is in force, each
time with a higher sequence number. The number of the decision rises only when links or relay positions change, or a
search begins or ends. A new leader continues from the previous leader's number. A plan with another tree of links is
not yet a decision: first the peers negotiate its tree (:mod:`agents.belief.team.topology`).
"""

from __future__ import annotations

import math
from abc import ABC, abstractmethod
from collections.abc import Iterable, Mapping
from typing import Final, Literal, NamedTuple

from msgspec import structs

from agents.belief.team.election import Allegiance
from agents.belief.team.latest_reports import LatestReports
from agents.belief.team.standing_orders import StandingOrders
from agents.belief.team.surroundings import OwnBody
from agents.belief.team.topology import TeamTree
from agents.belief.tracking.target import Target
from agents.core.briefing import Briefing
from agents.core.records import Decision, LogLine, Planned
from agents.core.role import Effect, JobDone, Record
from agents.core.wording import describe_left_out, describe_plan, is_on_its_way
from agents.leader.node_drops import NodeDrops
from agents.leader.operator_instructions import HOLD, OperatorDesk
from agents.leader.orders import changes_topology, first_order, is_decision, renew
from agents.leader.plan_timer import PlanTimer
from agents.leader.planner.result import PlanResult
from agents.leader.request_maker import RequestMaker
from agents.policies.loading import abilities_of
from agents.policies.request import PlanMemory, PlanRequest
from protocol.election.membership import Presence
from protocol.messages import Authority, Instruction, OrderedMotion, Plan, Point, RobotTask, Term

REPEAT_S: Final = 0.4
"""Time between two repetitions of an order. A peer that joins late or loses a message gets the order within a
second."""

PACE_S: Final = 0.04
"""Least time between two orders."""


class PendingPlan(NamedTuple):
    """A plan whose tree is being negotiated."""

    plan: Plan
    planning_s: float
    base_answers: bool
    """Whether the base station could answer when the tree was proposed. If so, its answer is needed."""


class TermOfOffice(ABC):
    """What all terms share, whether the robots steer themselves or drive in stages.

    Args:
        briefing: has the team, the rates, and the choices for planning.
        term: epoch and leader.
        allegiance: gives the warrant for each order, which proves that this peer leads.
        tree: negotiates the team's tree.
        orders: has the last order of any leader, from which the term starts, and is given this leader's orders.
        reports: has the latest reports of the other peers.
        requests: builds the plan requests.
        body: the leader's own body, if it is a robot.
        desk: has the operators' instructions.
        now_s: the present time.
        complete_by_s: time until which the first plan waits for robots that have not been heard.
    """

    def __init__(
        self,
        briefing: Briefing,
        term: Term,
        allegiance: Allegiance,
        tree: TeamTree,
        orders: StandingOrders,
        reports: LatestReports,
        requests: RequestMaker,
        body: OwnBody | None,
        desk: OperatorDesk,
        *,
        now_s: float,
        complete_by_s: float,
    ) -> None:
        self.term = term
        self._briefing = briefing
        self._team = briefing.team
        self._allegiance = allegiance
        self._standing = orders
        self._reports = reports
        self._requests = requests
        self._tree = tree
        self._desk = desk
        self._body = body
        self._complete_by_s = complete_by_s

        last = first_order(term.leader) if orders.latest is None else orders.latest
        self._order = structs.replace(last, authority=Authority(epoch=term.epoch, leader=term.leader, sequence=0))
        """The last order given, or the next one."""
        self._nodes = NodeDrops(briefing, requests, last)
        self._memory = PlanMemory()
        self._plan: Plan | None = last if last.decision else None
        """The plan whose tree is in force, also if another leader made it."""
        self._pending: PendingPlan | None = None
        self._instructions: tuple[Instruction, ...] = ()
        """The operators' instructions that the leader plans with."""

        skips = abilities_of(briefing.planning).is_steady
        self._timer = PlanTimer(briefing.rates.planning_period_s, self._team.person_speed_m_s, now_s, skips=skips)
        self._urgent = True
        self._order_at_s = now_s
        self._ordered_s = -math.inf

        self._complaints: dict[str, str] = {}
        """Subject → last complaint about it, so that the log has each complaint once."""
        self._left_out: dict[str, Point] = {}
        self._effects: list[Effect] = []

    @property
    @abstractmethod
    def next_s(self) -> float:
        """When :meth:`lead` has to be called next."""

    @property
    @abstractmethod
    def aside(self) -> Mapping[str, Point]:
        """The robots that take no part in the plan because they are stuck, and their positions."""

    @abstractmethod
    def lead(self, now_s: float) -> None:
        """Read the new reports and instructions, and give the order if it is due."""

    @abstractmethod
    def ask(self, now_s: float, *, busy: bool) -> PlanRequest | None:
        """The request to plan now; None if none is due. ``busy``: a planning job is under way."""

    @abstractmethod
    def draft(self, now_s: float, *, busy: bool) -> PlanRequest | None:
        """The request to prepare an auction with, as :meth:`ask` would give it."""

    @abstractmethod
    def ask_now(self, now_s: float) -> PlanRequest | None:
        """The request to plan with the present positions, whether it is due or not."""

    @abstractmethod
    def take(self, done: JobDone, now_s: float) -> None:
        """Take the result of this term's planning job."""

    @property
    def left_out(self) -> Mapping[str, Point]:
        """Robots that the last plan excludes because the map has no room for them where they stand."""
        return self._left_out

    def collect(self) -> list[Effect]:
        """Effects since the last call."""
        effects = self._effects
        self._effects = []
        return effects

    def _find_targets(self, missing: Iterable[str], now_s: float) -> tuple[Target, ...]:
        """The targets to plan for.

        There are none if the team has no robots, while an operator holds all robots, and while the first plan waits for
        ``missing`` robots.
        """
        if now_s < self._complete_by_s and any(self._allegiance.presence(one) is not Presence.GONE for one in missing):
            return ()
        if HOLD in self._instructions or not self._team.robots:
            return ()
        return self._desk.expect(self._requests.tracker.targets(self._instructions, now_s), now_s)

    def _read(self, done: JobDone, now_s: float) -> PlanResult | None:
        """Record how a planning job went, and return its result; None if it has failed."""
        if slow := self._timer.note_result(done.duration_s, now_s):
            self._complain("warning", "the leader plans less often: ", slow)
        self._complain("error", "planning failed, so the last deployment stays in force: ", done.failure)
        if done.failure:
            return None

        result: PlanResult = done.result
        self._memory, costs = result.memory, {robot: dict(terms) for robot, terms in result.costs.items()}
        self._effects.append(Record(Planned(planning_s=done.duration_s, in_sight_s=result.in_sight_s, costs=costs)))

        # Keep the first position of each excluded robot. Otherwise the noise of its pose would fill the log.
        self._left_out = {name: self._left_out.get(name, place) for name, place in result.left_out.items()}
        self._complain("warning", "excluded from the plan: ", describe_left_out(self._left_out, self._requests.rooms))
        if result.gap is None and self._requests.last is not None:
            self._nodes.consider(self._requests.last, result.plan, result.tasks, now_s)
        return result

    def _propose(self, plan: Plan, motion: OrderedMotion | None, planning_s: float, now_s: float) -> None:
        """Begin to negotiate the tree of a plan."""
        self._pending = PendingPlan(plan, planning_s, self._tree.base_answers)
        self._effects += self._tree.propose(
            plan.edges,
            motion,
            self._briefing.planning.topology,
            describe_plan(plan, self._requests.rooms, self._briefing.team.naming),
            now_s,
        )

    def _decide(self, plan: Plan, planning_s: float) -> None:
        """Put a plan into force, and record it if it is a new decision."""
        before = self._plan
        self._plan = plan
        if plan.serves != (before is None or before.serves):
            # A search needs no warning unless it takes relays away. The person's silence has its own alarm.
            only_searches = plan.why is not None and plan.why.searches and (before is None or not before.relays)
            is_routine = plan.serves or is_on_its_way(plan) or only_searches
            self._log(
                "info" if is_routine else "warning",
                describe_plan(plan, self._requests.rooms, self._briefing.team.naming),
            )

        decides = is_decision(plan, before)
        self._order = renew(
            self._order, plan, decides=decides, rooms=self._requests.rooms, naming=self._briefing.team.naming
        )
        if decides:
            changed = changes_topology(plan, before)
            decision = Decision(deployment=self._order, planning_s=planning_s, topology_changed=changed)
            self._effects.append(Record(decision))

    def _take_next_order(self, motion: OrderedMotion | None, tasks: tuple[RobotTask, ...], now_s: float) -> bool:
        """Renew the order with the next sequence number.

        Returns False, and keeps the old order, if the lease has expired or this peer itself refuses the new order.
        """
        self._order_at_s = now_s + PACE_S
        warrant = self._allegiance.warrant(now_s)
        if warrant is None:
            return False

        authority = structs.replace(self._order.authority, sequence=self._order.authority.sequence + 1)
        order = structs.replace(
            self._order,
            authority=authority,
            warrant=warrant,
            instructions=self._instructions,
            tasks=tasks,
            motion=motion,
            **self._nodes.news,
        )
        if self._standing.give(order, now_s):
            return False

        self._order = order
        self._ordered_s = now_s
        self._order_at_s = now_s + REPEAT_S
        return True

    def _complain(self, level: Literal["info", "warning", "error"], what: str, why: str) -> None:
        """Log a complaint, unless the last one about the same subject was equal."""
        if why and why != self._complaints.get(what):
            self._log(level, f"{what}{why}")
        self._complaints[what] = why

    def _log(self, level: Literal["info", "warning", "error"], text: str) -> None:
        self._effects.append(Record(LogLine(level=level, text=text)))
