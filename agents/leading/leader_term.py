"""One leader's term: order everybody to hold, plan from the standstill, give orders, go on as the team progresses.

A *decision* is a choice of links and relay places. The leader repeats its order while a decision stands. Each
repetition has a higher authority sequence, the latest places of the spares, and all stages of the motion that are due
(:mod:`agents.leading.dispatcher`). The number of the decision rises only when links or relay places change, or a
search begins or ends, and goes on from that of the leader before.

A plan with another tree is no decision yet. First the peers negotiate its tree (:mod:`agents.tree.topology`), while the
robots judge the motion to it. The leader releases nothing of that motion before the tree is in force, and plans nothing
else until then.
"""

from __future__ import annotations

import math
from collections.abc import Mapping
from dataclasses import dataclass, replace
from typing import Final, Literal

from msgspec import structs

from agents.leading.agent_in_way import find_obstacle, is_in_way
from agents.leading.dispatcher import Dispatcher
from agents.leading.earlier_plans import EarlierPlans
from agents.leading.lost_robots import LostRobots
from agents.leading.node_drops import NodeDrops
from agents.leading.operator_desk import HOLD, OperatorDesk
from agents.leading.orders import changes_topology, first_order, is_decision, renew
from agents.leading.plan_timer import PlanTimer
from agents.leading.request_maker import RequestMaker
from agents.leading.roll_call import RollCall
from agents.leading.setbacks import Setbacks
from agents.mission import Mission
from agents.planner.result import PlanResult
from agents.policies.loading import OWN_POLICY, policy_of
from agents.policies.request import PlanMemory, PlanRequest
from agents.records import Advance, Decision, LogLine, Ordered, Planned
from agents.rhythm import EARLY_S
from agents.role import Effect, JobDone, Publish, Record
from agents.team.allegiance import Allegiance
from agents.team.latest_reports import LatestReports
from agents.team.standing_orders import StandingOrders
from agents.tree.surroundings import OwnBody
from agents.tree.topology import TeamTree
from agents.wording import describe_hemmed_in, describe_left_out, describe_plan, is_on_its_way
from protocol.election.membership import Presence
from protocol.messages import Authority, Instruction, OrderedMotion, Plan, Point, Term

GRACE_S: Final = 1.5
"""How long the first plan waits for robots that have not been heard, counted from when this peer started."""

REPEAT_S: Final = 0.4
"""Time between two repetitions of an order. Peers that come late, or lose some, hear it within a second."""

AGAIN_S: Final = 0.2
"""The same while some robots have not answered the order."""

PACE_S: Final = 0.04
"""Least time between two orders, however much there is to release."""


@dataclass(frozen=True, slots=True)
class _Pending:
    """A plan whose tree is being negotiated."""

    plan: Plan
    planning_s: float
    revision: tuple[int, int] | None
    """Plan and revision of the motion that leads there."""
    base_answers: bool
    """Whether the base station could answer when the tree was proposed; then its answer is needed."""


class LeaderTerm:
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
        now_s: float,
        complete_by_s: float,
    ) -> None:
        self.term = term
        self._mission, self._allegiance, self._standing = mission, allegiance, orders
        self._requests, self._tree, self._desk = requests, tree, desk
        self._instructions: tuple[Instruction, ...] = ()
        """Those of the operators that the leader plans with."""
        self._complete_by_s = complete_by_s
        robots, base = [robot.name for robot in mission.robots], mission.base_station
        self._voters, self._majority = frozenset(mission.voters.voters), mission.voters.majority
        earlier = EarlierPlans(mission, reports, orders, now_s)
        lost = LostRobots(robots, earlier, mission.clear_radius_m, mission.braking_s, now_s)
        self._dispatcher = Dispatcher(base.name, base.start, lost, term.epoch, mission.braking_s)
        self._authority = Authority(epoch=term.epoch, leader=term.leader, sequence=0)
        last = first_order(term.leader) if orders.latest is None else orders.latest
        self._nodes = NodeDrops(mission, last)
        self._order = structs.replace(last, authority=self._authority, motion=None)
        """The last order given, or the next one."""
        self._memory = PlanMemory()
        self._plan: Plan | None = last if last.decision else None
        """The plan that stands, also if another leader made it."""
        self._pending: _Pending | None = None
        """The plan whose tree is being negotiated."""
        self._roll = RollCall(robots, allegiance.name, reports, body, self._dispatcher)
        self._goal: object = None
        """Goal of the agent at the last check."""
        self._world = self._planned_on = requests.world
        """The map at the last check, and that of the last request."""
        skips = policy_of(mission).policy == OWN_POLICY
        self._timer = PlanTimer(mission.planning_period_s, mission.agent_speed_m_s, now_s, skips=skips)
        self._order_at_s, self._ordered_s = now_s, -math.inf
        self._advance: Advance | None = None
        """Progress as last recorded."""
        self._planning, self._urgent = False, True
        self._given_up = False
        """Whether a robot has given up its way since the last motion: the agent may be in it."""
        self._setbacks = Setbacks()
        self._complaints: dict[str, str] = {}
        """Subject → last complaint about it, so that the log has each complaint once."""
        self._effects: list[Effect] = []

    @property
    def next_s(self) -> float:
        """When the term needs attention next."""
        return min(self._timer.next_s, self._order_at_s, self._setbacks.next_s)

    @property
    def aside(self) -> Mapping[str, Point]:
        """Robots that take no part in the plan as they do not get on, and where they stand."""
        return self._dispatcher.aside

    def lead(self, now_s: float) -> None:
        """Take in what is new, and give the order that is due."""
        self._desk.note("leave", self._requests.departed(now_s))
        self._obey_operators()
        self._follow(now_s)
        self._settle(now_s)
        self._heed(now_s)
        if now_s >= self._order_at_s - EARLY_S:
            self._give_order(now_s)

    def collect(self) -> list[Effect]:
        """Effects since the last call."""
        effects, self._effects = self._effects, []
        return effects

    def _obey_operators(self) -> None:
        """If operators want something else now, everybody holds, and is planned for from there."""
        if self._desk.standing != self._instructions:
            self._instructions = self._desk.standing
            self._dispatcher.excuse(self._desk.excused, everybody=HOLD in self._instructions)
            self._urgent = True

    def _follow(self, now_s: float) -> None:
        """Check who takes part, and where the agent goes."""
        changed, given_up = self._roll.hold(self._authority, now_s)
        for robot in given_up:
            self._log("warning", f"{robot} does not answer: the team continues without it")
        if self._nodes.look(self._plan, self._roll.states, now_s):
            self._urgent, self._order_at_s = True, now_s
        goal = self._requests.tracker.goal()
        if changed:
            self._setbacks.forget()
        self._urgent = self._urgent or changed or goal != self._goal or self._world is not self._requests.world
        self._goal, self._world = goal, self._requests.world

    def _heed(self, now_s: float) -> None:
        """React to what the dispatcher has concluded from the latest reports."""
        for text in self._dispatcher.reports:
            self._log("warning", text)
        self._dispatcher.reports.clear()
        forgotten = self._dispatcher.forgotten
        awaited = self._dispatcher.awaited and self._timer.may_hurry(now_s, joins=bool(self._dispatcher.newcomers))
        self._urgent, self._given_up = self._urgent or forgotten or awaited, self._given_up or forgotten
        self._dispatcher.forgotten = self._dispatcher.awaited = False
        # The motion that is being planned begins at the end of what is released now.
        if not self._planning and self._is_known():
            self._dispatcher.release(now_s, self._timer.slow_s)
        if self._dispatcher.news:
            self._order_at_s = min(self._order_at_s, max(now_s, self._ordered_s + PACE_S))

    def _is_known(self) -> bool:
        """Whether no majority could elect another leader without knowing the motion.

        One of its robots is in every majority, and all of them have accepted what is released. Or a majority has voted
        since it was ordered. So a leader that is cut off, and does not know it yet, begins nothing new.
        """
        others = self._voters - ({self.term.leader, *self._roll.states} - self._dispatcher.newcomers)
        return len(others) < self._majority or self._allegiance.confirmed_s >= self._dispatcher.ordered_s

    def ask(self, now_s: float, *, busy: bool) -> PlanRequest | None:
        """The request to plan now; None if nothing is due, or agent and team are not known well enough.

        Args:
            now_s: the present time.
            busy: whether a planning job is under way, of this term or an earlier one.
        """
        request = self.draft(now_s, busy=busy)
        self._planning = self._planning or request is not None
        return request

    def draft(self, now_s: float, *, busy: bool) -> PlanRequest | None:
        """The request to prepare an auction with, as :meth:`ask` would give it. The team drives on meanwhile."""
        self._urgent = self._setbacks.due(now_s) or self._urgent
        due = (self._timer.begins_period(now_s) and self._has_changed(now_s)) or self._urgent
        return self._request(now_s) if due and not busy else None

    def _has_changed(self, now_s: float) -> bool:
        driving = any(state.mode != "arrived" for state in self._roll.states.values())
        return self._stands or self._timer.has_changed(self._requests.tracker.glance(now_s), now_s, driving=driving)

    def ask_now(self, now_s: float) -> PlanRequest | None:
        """The request to plan after the auction, with the positions of now."""
        request = self._request(now_s)
        self._planning = self._planning or request is not None
        return request

    def _request(self, now_s: float) -> PlanRequest | None:
        if self._tree.collecting:  # no tree could be proposed yet
            self._urgent = True
            return None
        if self._pending is not None or not self._is_complete(now_s) or HOLD in self._instructions:
            return None
        persons = self._requests.targets(self._instructions, now_s)
        expected = self._desk.expect(persons, now_s)
        if not expected:
            return None
        onset = self._dispatcher.onset(now_s)
        self._urgent = onset is None
        if onset is None:
            return None
        self._timer.note_request(self._requests.tracker.glance(now_s), now_s)
        previous, in_way, memory, world = self._plan, None, self._memory, self._requests.world
        if world is not self._planned_on:
            self._planned_on, memory = world, memory.on_another_map
        self._dispatcher.cut_off = (
            {name for name, at in self.aside.items() if not world.free.contains([at])[0]} if world.is_revised else set()
        )
        self._given_up = self._given_up and self._stands
        if self._given_up:
            radius_m, robots = self._mission.clear_radius_m, [state.position for state in self._roll.states.values()]
            positions = (one.position for one in persons if one.position is not None and not one.is_meeting_place)
            obstacles = (find_obstacle(position, robots, radius_m) for position in positions)
            in_way = next((obstacle for obstacle in obstacles if obstacle is not None), None)
            if previous is not None and in_way is not None and is_in_way(previous, in_way, radius_m):
                previous = None
        return replace(
            self._requests.make(expected, onset, self._nodes.routers, now_s),
            lead_s=self._dispatcher.lead_s,
            previous=previous,
            heading={} if self._is_outdated else self._dispatcher.heading,
            lost=self._dispatcher.lost,
            in_way=in_way,
            sent=self._desk.sent,
            tree_rests=not self._tree.may_propose(now_s, urgent=False),
            memory=memory,
        )

    def _is_complete(self, now_s: float) -> bool:
        gone = (self._allegiance.presence(robot) is Presence.GONE for robot in self._roll.missing)
        return now_s >= self._complete_by_s or all(gone)

    def take(self, done: JobDone, now_s: float) -> None:
        """Act on the result of a planning job: decide, or propose another tree, and order the motion."""
        self._planning = False
        if slow := self._timer.note_result(done.duration_s, now_s):
            self._complain("warning", "the leader plans less often: ", slow)
        self._complain("error", "planning failed, so the last deployment stays in force: ", done.failure)
        if not done.failure:
            result: PlanResult = done.result
            self._memory = result.memory
            costs = {robot: dict(terms) for robot, terms in result.costs.items()}
            self._effects.append(Record(Planned(planning_s=done.duration_s, in_sight_s=result.in_sight_s, costs=costs)))
            if (result.failure or result.left_out) and self._is_outdated:
                self._log("info", "the corrected map blocks the motion under way: all robots hold for a new plan")
                self._dispatcher.give_up("")
                self._heed(now_s)
                return
            self._complain("error", "motion planning failed: ", result.failure)
            self._complain("warning", "excluded from the plan: ", describe_left_out(result.left_out))
            self._complain("warning", "planning around a boxed-in robot: ", describe_hemmed_in(result.hemmed_in))
            if self._tree.is_in_force(result.plan.edges):
                self._decide(result.plan, done.duration_s)
                self._go(result, now_s)
                if not result.failure:  # otherwise the motion under way may lead to a tree that was given up
                    self._dispatcher.permit(True)
            elif not result.failure and self._may_propose(result, now_s):
                self._propose(result, done.duration_s, now_s)
        self._heed(now_s)

    def _go(self, result: PlanResult, now_s: float) -> bool:
        """Order the motion of a result; whether the motion under way now belongs to the same plan."""
        planned = result.motion
        if planned is None:
            return True
        if self._dispatcher.take(planned, now_s):
            # Such motions are revised within a second, so nobody has to see to them.
            level: Literal["info", "warning"] = "info" if result.short_moves else "warning"
            self._complain(level, "the planned motion is a compromise: ", planned.reason)
        motion = self._dispatcher.motion
        return motion is not None and motion.plan == planned.motion.plan

    @property
    def _is_outdated(self) -> bool:
        """Whether the motion under way was certified on an earlier revision of the map."""
        motion = self._dispatcher.motion
        return motion is not None and motion.map_revision != self._requests.world.revision

    @property
    def _stands(self) -> bool:
        """Whether everybody holds and waits for a plan."""
        return self._dispatcher.motion is None

    def _serves(self, now_s: float) -> bool:
        """Whether the tree in force still reaches the agent, with the robots that take part."""
        placements = () if self._plan is None else self._plan.placements
        goals = {placement.robot: placement.position for placement in placements}
        places = {robot: goals.get(robot, state.position) for robot, state in self._roll.states.items()}
        base = self._mission.base_station
        return self._tree.serves({base.name: base.start, **self._nodes.routers, **places}, now_s)

    def _may_propose(self, result: PlanResult, now_s: float) -> bool:
        urgent = result.short_moves or self._stands or not self._serves(now_s)
        return self._setbacks.may_try(result.plan.edges, now_s) and self._tree.may_propose(now_s, urgent=urgent)

    def _propose(self, result: PlanResult, planning_s: float, now_s: float) -> None:
        """Begin to negotiate another tree, and stop releasing the motion to it until it is in force."""
        if not self._go(result, now_s):
            return
        self._dispatcher.permit(False)
        plan, motion = result.plan, self._dispatcher.motion
        self._pending = _Pending(plan, planning_s, _revision(motion), self._tree.base_answers)
        self._effects += self._tree.propose(plan.edges, motion, self._mission.topology, describe_plan(plan), now_s)

    def _settle(self, now_s: float) -> None:
        """Decide on the pending plan if its tree is in force; withdraw the tree if it has no future."""
        pending = self._pending
        if pending is None:
            return
        if self._tree.is_in_force(pending.plan.edges):
            self._decide(pending.plan, pending.planning_s)
            self._dispatcher.permit(True)
            self._setbacks.forget(pending.plan.edges)
        elif pending.base_answers and not self._tree.base_answers:
            self._effects += self._tree.withdraw((self._mission.base_station.name,), now_s)
            self._urgent = True
        elif pending.revision != _revision(self._dispatcher.motion) or not self._tree.busy:
            self._effects += self._tree.withdraw((), now_s)
            self._setbacks.note(pending.plan.edges, now_s)
        else:
            return
        self._pending = None

    def _decide(self, plan: Plan, planning_s: float) -> None:
        """Make a plan the one that stands, and order it soon unless it says the same as before."""
        before = self._plan
        self._plan = plan
        if plan.serves != (before is None or before.serves):
            self._log("info" if plan.serves or is_on_its_way(plan) else "warning", describe_plan(plan))
        decides = is_decision(plan, before)
        if (
            before is not None
            and not decides
            and (plan.placements, plan.branches) == (before.placements, before.branches)
        ):
            return
        self._order = renew(self._order, plan, decides=decides)
        self._order_at_s = self._ordered_s + PACE_S
        if decides:
            changed = changes_topology(plan, before)
            self._effects.append(
                Record(Decision(deployment=self._order, planning_s=planning_s, topology_changed=changed))
            )

    def _give_order(self, now_s: float) -> None:
        """Give the present order under the next authority, if the lease allows and this peer itself can take it."""
        self._order_at_s = now_s + PACE_S
        warrant = self._allegiance.warrant(now_s)
        if warrant is None:
            return
        dispatcher, motion = self._dispatcher, self._dispatcher.motion
        authority = structs.replace(self._authority, sequence=self._authority.sequence + 1)
        news = {"authority": authority, "warrant": warrant, "motion": motion, "instructions": self._instructions}
        orders = structs.replace(self._order, **news, **self._nodes.news)
        if self._standing.give(orders, now_s):
            return
        self._nodes.note_order(authority)
        self._effects += self._tree.look(now_s)
        self._authority, self._order = authority, orders
        if dispatcher.note_order(authority, now_s) and motion is not None:
            self._effects.append(Record(Ordered(epoch=self.term.epoch, motion=motion)))
        if (advance := dispatcher.advance) != self._advance and advance is not None:
            self._effects.append(Record(advance))
        self._advance = advance
        self._ordered_s = now_s
        self._order_at_s = now_s + (AGAIN_S if dispatcher.pressing else REPEAT_S)
        self._effects.append(Publish(orders))

    def _complain(self, level: Literal["info", "warning", "error"], what: str, why: str) -> None:
        """Log a complaint, unless the last one about the same subject was equal."""
        if why and why != self._complaints.get(what):
            self._log(level, f"{what}{why}")
        self._complaints[what] = why

    def _log(self, level: Literal["info", "warning", "error"], text: str) -> None:
        self._effects.append(Record(LogLine(level=level, text=text)))


def _revision(motion: OrderedMotion | None) -> tuple[int, int] | None:
    return None if motion is None else (motion.plan, motion.revision)
