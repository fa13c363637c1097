"""One leader's term in a team whose robots steer themselves: plan, give tasks, and have each new tree confirmed.

The tasks of a plan count at once, so nobody waits for the leader or for a teammate. The plan's links become a
*decision* only when their ends have confirmed them (:mod:`agents.tree.topology`). Until then the order names the tree
before. The number of the decision goes on from that of the leader before.
"""

from __future__ import annotations

import math
from collections.abc import Mapping
from dataclasses import replace
from typing import Final, Literal, NamedTuple

import numpy as np
from msgspec import structs

from agents.driving.movement_authority import Onset
from agents.leading.node_drops import NodeDrops
from agents.leading.operator_desk import HOLD, OperatorDesk
from agents.leading.orders import changes_topology, first_order, is_decision, renew
from agents.leading.plan_timer import PlanTimer
from agents.leading.request_maker import RequestMaker
from agents.mission import Mission
from agents.planner.result import PlanResult
from agents.policies.loading import OWN_POLICY, policy_of
from agents.policies.request import PlanMemory, PlanRequest
from agents.records import Decision, LogLine, Planned
from agents.rhythm import EARLY_S
from agents.role import Effect, JobDone, Publish, Record
from agents.steering.held_ground import HeldGround
from agents.team.allegiance import Allegiance
from agents.team.latest_reports import LatestReports
from agents.team.standing_orders import StandingOrders
from agents.tree.surroundings import OwnBody
from agents.tree.topology import TeamTree
from agents.wording import describe_left_out, describe_plan, is_on_its_way
from planning.arrays import Floats
from protocol.election.membership import Presence
from protocol.messages import Authority, Instruction, MemberWay, OrderedMotion, Plan, Point, RobotTask, State, Term

REPEAT_S: Final = 0.4
"""Time between two repetitions of an order. Peers that come late, or lose some, hear it within a second."""

PACE_S: Final = 0.04
"""Least time between two orders."""

RETRY_S: Final = 5.0
"""A stuck robot gets no task for so long, and is then tried again."""


class _Pending(NamedTuple):
    """A plan whose tree is being negotiated."""

    plan: Plan
    planning_s: float
    base_answers: bool
    """Whether the base station could answer when the tree was proposed; then its answer is needed."""


class SteeredTerm:
    """See the module.

    Args:
        mission: roster, rates and periods.
        term: epoch and leader.
        allegiance: gives the warrants for orders.
        tree: negotiates the team's tree.
        orders: takes the leader's own orders, like those of any leader; the last one tells how the team stands.
        reports: latest reports of the others.
        requests: gathers what this peer believes.
        body: the leader's own body, if it is a robot.
        desk: has the operators' instructions.
        held: has the last ``grants``, and so the ground of silent robots.
        now_s: the present time.
        complete_by_s: time until which the first plan waits for robots that have not been heard.
    """

    def __init__(
        self,
        mission: Mission,
        term: Term,
        allegiance: Allegiance,
        tree: TeamTree,
        orders: StandingOrders,
        reports: LatestReports,
        requests: RequestMaker,
        body: OwnBody | None,
        desk: OperatorDesk,
        *,
        held: HeldGround,
        now_s: float,
        complete_by_s: float,
    ) -> None:
        self.term = term
        self._mission, self._allegiance, self._standing, self._reports = mission, allegiance, orders, reports
        self._requests, self._tree, self._desk, self._body, self._held = requests, tree, desk, body, held
        self._complete_by_s = complete_by_s
        last = first_order(term.leader) if orders.latest is None else orders.latest
        self._order = structs.replace(last, authority=Authority(epoch=term.epoch, leader=term.leader, sequence=0))
        """The last order given, or the next one. The robots go on with the tasks of the leader before."""
        self._tasks, self._paths = last.tasks, dict[str, tuple[Point, ...]]()
        self._nodes, self._memory = NodeDrops(mission, last), PlanMemory()
        self._plan: Plan | None = last if last.decision else None
        """The plan whose tree is in force, also if another leader made it."""
        self._latest: Plan | None = self._plan
        """The plan that the tasks come from."""
        self._pending: _Pending | None = None
        self._states: dict[str, State] = {}
        """The latest report of each robot that is heard."""
        self._stuck_s: dict[str, float] = {}
        """Robot → until when it rests, because it was stuck."""
        self._instructions: tuple[Instruction, ...] = ()
        self._facts: object = None
        """All whose change calls for a plan at once."""
        self._planned_on, self._urgent = requests.world, True
        skips = policy_of(mission).policy == OWN_POLICY
        self._timer = PlanTimer(mission.planning_period_s, mission.agent_speed_m_s, now_s, skips=skips)
        self._order_at_s, self._ordered_s = now_s, -math.inf
        self._complaints: dict[str, str] = {}
        """Subject → last complaint about it, so that the log has each complaint once."""
        self._effects: list[Effect] = []

    @property
    def next_s(self) -> float:
        """When the term needs attention next."""
        return min(self._timer.next_s, self._order_at_s)

    @property
    def aside(self) -> Mapping[str, Point]:
        """Robots that are stuck, and where they stand."""
        return {name: state.position for name, state in self._states.items() if name in self._stuck_s}

    def collect(self) -> list[Effect]:
        """Effects since the last call."""
        effects, self._effects = self._effects, []
        return effects

    def lead(self, now_s: float) -> None:
        """Take in what is new, and give the order that is due."""
        self._desk.note("leave", self._requests.departed(now_s))
        self._call_roll(now_s)
        self._desk.note_return(self._states)
        if self._desk.standing != self._instructions:
            self._instructions, self._urgent, self._order_at_s = self._desk.standing, True, now_s
        if self._nodes.look(self._plan, self._states, now_s):
            self._urgent, self._order_at_s = True, now_s
        facts = [*self._available(now_s)], self._requests.tracker.goal(), self._requests.world.revision
        self._facts, self._urgent = facts, self._urgent or facts != self._facts
        self._settle(now_s)
        if now_s >= self._order_at_s - EARLY_S:
            self._give_order(now_s)

    def _call_roll(self, now_s: float) -> None:
        for robot in self._mission.robots:
            name, own = robot.name, self._body if robot.name == self.term.leader else None
            state = self._reports.state(name) if own is None else own.state
            if state is None:
                self._states.pop(name, None)
            elif state is not self._states.get(name):
                self._states[name] = state
                activity = None if state.driving is None else state.driving.activity
                if activity == "stuck" and now_s > self._stuck_s.get(name, -math.inf):
                    self._stuck_s[name] = now_s + RETRY_S
                elif name in self._stuck_s and now_s > self._stuck_s[name] + RETRY_S and activity != "blocked":
                    del self._stuck_s[name]

    def _available(self, now_s: float) -> list[str]:
        """The robots that can be given a task."""
        if HOLD in self._instructions:
            return []
        grants = self._held.latest
        out = {*self._desk.excused, *(one.robot for one in (grants.holdings if grants else ()) if one.silent)}
        robots = (robot.name for robot in self._mission.robots if robot.name in self._states)
        return [name for name in robots if name not in out and now_s > self._stuck_s.get(name, -math.inf)]

    def ask(self, now_s: float, *, busy: bool) -> PlanRequest | None:
        """The request to plan now; None if nothing is due, or persons and team are not known well enough.

        Args:
            now_s: the present time.
            busy: whether a planning job is under way, of this term or an earlier one.
        """
        due = (self._timer.begins_period(now_s) and self._has_changed(now_s)) or self._urgent
        return self.ask_now(now_s) if due and not busy else None

    draft = ask

    def _has_changed(self, now_s: float) -> bool:
        driving = any(state.mode != "arrived" for state in self._states.values())
        is_open = self._latest is not self._plan
        return is_open or self._timer.has_changed(self._requests.tracker.glance(now_s), now_s, driving=driving)

    def ask_now(self, now_s: float) -> PlanRequest | None:
        """The request to plan, with the positions of now."""
        missing = (robot.name for robot in self._mission.robots if robot.name not in self._states)
        if now_s < self._complete_by_s and any(self._allegiance.presence(one) is not Presence.GONE for one in missing):
            return None
        if HOLD in self._instructions:
            return None
        targets = self._desk.expect(self._requests.targets(self._instructions, now_s), now_s)
        if not targets:
            return None
        self._urgent = False
        self._timer.note_request(self._requests.tracker.glance(now_s), now_s)
        if (world := self._requests.world) is not self._planned_on:
            self._planned_on, self._memory = world, self._memory.on_another_map
        base, available = self._mission.base_station, self._available(now_s)
        places = {base.name: base.start, **{name: _soon(self._states[name]) for name in available}}
        return replace(
            self._requests.make(targets, Onset(0, 0, 0, places), self._nodes.routers, now_s),
            previous=self._latest,
            tasks=self._tasks,
            lost=self._find_lost(available),
            sent=self._desk.sent,
            memory=self._memory,
        )

    def _find_lost(self, available: list[str]) -> dict[str, Floats]:
        """Where each robot may be that takes no part."""
        grants = self._held.latest
        within = {one.robot: np.reshape(one.within[:4], (2, 2)) for one in (grants.holdings if grants else ())}
        lost = {name: path for name, path in within.items() if name not in available}
        return lost | {name: np.array([one.position]) for name, one in self._states.items() if name not in available}

    def take(self, done: JobDone, now_s: float) -> None:
        """Act on the result of a planning job: give its tasks, and decide on its tree or propose that."""
        if slow := self._timer.note_result(done.duration_s, now_s):
            self._complain("warning", "the leader plans less often: ", slow)
        self._complain("error", "planning failed, so the last deployment stays in force: ", done.failure)
        if done.failure:
            return
        result: PlanResult = done.result
        plan, costs = result.plan, {robot: dict(terms) for robot, terms in result.costs.items()}
        self._memory, self._latest, self._tasks, self._paths = result.memory, plan, result.tasks, dict(result.paths)
        self._effects.append(Record(Planned(planning_s=done.duration_s, in_sight_s=result.in_sight_s, costs=costs)))
        self._complain("warning", "excluded from the plan: ", describe_left_out(result.left_out))
        if self._tree.is_in_force(plan.edges):
            self._decide(plan, done.duration_s)
        # The ends of the new links judge them by these tasks, so the order comes first.
        self._give_order(now_s)
        if self._plan is not plan and self._pending is None and self._tree.may_propose(now_s, urgent=True):
            self._pending = _Pending(plan, done.duration_s, self._tree.base_answers)
            self._effects += self._tree.propose(plan.edges, None, self._mission.topology, describe_plan(plan), now_s)

    def _settle(self, now_s: float) -> None:
        """Decide on the pending plan if its tree is in force; withdraw the tree if it has no future."""
        pending = self._pending
        if pending is None:
            return
        if self._tree.is_in_force(pending.plan.edges):
            self._decide(pending.plan, pending.planning_s)
            self._order_at_s = min(self._order_at_s, self._ordered_s + PACE_S)
        elif pending.base_answers and not self._tree.base_answers:
            self._effects += self._tree.withdraw((self._mission.base_station.name,), now_s)
        elif self._tree.busy:
            return
        self._pending = None

    def _decide(self, plan: Plan, planning_s: float) -> None:
        """Make a plan the one that stands."""
        before, self._plan = self._plan, plan
        if plan.serves != (before is None or before.serves):
            self._log("info" if plan.serves or is_on_its_way(plan) else "warning", describe_plan(plan))
        decides = is_decision(plan, before)
        self._order = renew(self._order, plan, decides=decides)
        if decides:
            changed = changes_topology(plan, before)
            decision = Decision(deployment=self._order, planning_s=planning_s, topology_changed=changed)
            self._effects.append(Record(decision))

    def _give_order(self, now_s: float) -> None:
        """Give the present order under the next authority, if the lease allows and this peer itself can take it."""
        self._order_at_s = now_s + PACE_S
        warrant = self._allegiance.warrant(now_s)
        if warrant is None:
            return
        authority = structs.replace(self._order.authority, sequence=self._order.authority.sequence + 1)
        # A robot that has fallen silent keeps its task until the next plan, and needs it if it is heard again.
        held = {*self._desk.excused, *(name for name, until_s in self._stuck_s.items() if now_s <= until_s)}
        tasks = () if HOLD in self._instructions else tuple(one for one in self._tasks if one.robot not in held)
        order = structs.replace(
            self._order, authority=authority, warrant=warrant, instructions=self._instructions, tasks=tasks,
            motion=self._expected_motion(tasks), **self._nodes.news,
        )  # fmt: skip
        if self._standing.give(order, now_s):
            return
        self._nodes.note_order(authority)
        self._order, self._ordered_s, self._order_at_s = order, now_s, now_s + REPEAT_S
        self._effects += [Publish(order), *self._tree.look(now_s)]

    def _expected_motion(self, tasks: tuple[RobotTask, ...]) -> OrderedMotion | None:
        """The paths that the leader expects, for programs that watch. They schedule and certify nothing."""
        ways = []
        for task in tasks:
            own, waypoints = self._mission.for_robot(task.robot), self._paths.get(task.robot, (task.goal,))
            ways.append(
                MemberWay(
                    member=task.robot, radius_m=own.clear_radius_m, speed_m_s=own.robot_speed_m_s, waypoints=waypoints,
                    stages=(0, len(waypoints) - 1), scheduled=False,
                )
            )  # fmt: skip
        if not ways:
            return None
        return OrderedMotion(
            plan=0, revision=0, first_stage=0, released=-1, ways=tuple(ways), connection="none",
            map_revision=self._planned_on.revision,
        )  # fmt: skip

    def _complain(self, level: Literal["info", "warning", "error"], what: str, why: str) -> None:
        """Log a complaint, unless the last one about the same subject was equal."""
        if why and why != self._complaints.get(what):
            self._log(level, f"{what}{why}")
        self._complaints[what] = why

    def _log(self, level: Literal["info", "warning", "error"], text: str) -> None:
        self._effects.append(Record(LogLine(level=level, text=text)))


def _soon(state: State) -> Point:
    """Where a robot will be when it gets its next task."""
    return (
        state.driving.intention[0]
        if state.driving is not None and state.mode == "moving" and state.driving.intention
        else state.position
    )
