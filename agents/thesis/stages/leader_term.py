"""One leader's term in a team that drives in stages: order all to hold, plan from the standstill, release stages.

Each repetition of the order has the latest positions of the spares, and all stages of the motion that are due
(:mod:`agents.thesis.stages.dispatcher`). While the peers negotiate another tree, the robots judge the motion that leads
to that tree. Until the tree is in force, the leader releases no stage of that motion, and plans nothing else.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from typing import Final, Literal

from msgspec import structs

from agents.belief.team.election import Allegiance
from agents.belief.team.latest_reports import LatestReports
from agents.belief.team.standing_orders import StandingOrders
from agents.belief.team.surroundings import OwnBody
from agents.belief.team.topology import TeamTree
from agents.core.briefing import Briefing
from agents.core.periodic import EARLY_S
from agents.core.records import Advance, Ordered
from agents.core.role import JobDone, Publish, Record
from agents.core.wording import describe_hemmed_in
from agents.leader.operator_instructions import HOLD, OperatorDesk
from agents.leader.orders import is_decision
from agents.leader.planner.result import PlanResult
from agents.leader.request_maker import RequestMaker
from agents.leader.term import PACE_S, TermOfOffice
from agents.policies.request import PlanRequest
from agents.thesis.stages.dispatcher import Dispatcher
from agents.thesis.stages.earlier_plans import EarlierPlans
from agents.thesis.stages.lost_robots import LostRobots
from agents.thesis.stages.roll_call import RollCall
from agents.thesis.stages.setbacks import Setbacks
from protocol.messages import OrderedMotion, Plan, Point, Term

AGAIN_S: Final = 0.2
"""Time between two repetitions of an order while some robots have not answered it."""


class LeaderTerm(TermOfOffice):
    """The term of a leader that releases the stages of certified motions. Arguments as for its base class."""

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
        super().__init__(
            briefing,
            term,
            allegiance,
            tree,
            orders,
            reports,
            requests,
            body,
            desk,
            now_s=now_s,
            complete_by_s=complete_by_s,
        )

        team = self._team
        robots = [*self._team.robots]
        robot = self._team.envelope
        earlier = EarlierPlans(team, self._reports, self._standing, now_s)
        lost = LostRobots(robots, earlier, robot.clear_radius_m, robot.braking_s, now_s)
        self._dispatcher = Dispatcher(team.base, team.base_position, lost, self.term.epoch, robot.braking_s)
        self._roll = RollCall(robots, self._allegiance.name, self._reports, self._body, self._dispatcher)

        self._order = structs.replace(self._order, motion=None)
        self._proposed: tuple[int, int] | None = None
        """Plan and revision of the motion that leads to the pending plan."""
        self._goal: object = None
        """Goal of the person at the last check."""
        self._advance: Advance | None = None
        """Progress as last recorded."""
        self._planning = False
        self._setbacks = Setbacks()

    @property
    def next_s(self) -> float:
        """The next time at which the term is due."""
        return min(self._timer.next_s, self._order_at_s, self._setbacks.next_s)

    @property
    def aside(self) -> Mapping[str, Point]:
        """The positions of the robots that take no part in the plan because they make no progress."""
        return self._dispatcher.aside

    def lead(self, now_s: float) -> None:
        """Process the news, and give the order that is due."""
        self._obey_operators()
        self._follow(now_s)
        self._settle(now_s)
        self._heed(now_s)
        if now_s >= self._order_at_s - EARLY_S:
            self._give_order(now_s)

    def _obey_operators(self) -> None:
        """If the operators' instructions have changed, hold all robots and plan from where they stand."""
        if self._desk.standing != self._instructions:
            self._instructions = self._desk.standing
            self._dispatcher.excuse(self._desk.excused, everybody=HOLD in self._instructions)
            self._urgent = True

    def _follow(self, now_s: float) -> None:
        """Check which robots take part, and where the person goes."""
        changed, given_up = self._roll.hold(self._order.authority, now_s)
        for robot in given_up:
            self._log("warning", f"{robot} does not answer: the team continues without it")
        if self._nodes.look(now_s):
            self._urgent = True
            self._order_at_s = now_s
        goal = self._requests.tracker.goal()
        if changed:
            self._setbacks.forget()
        self._urgent = self._urgent or changed or goal != self._goal
        self._goal = goal

    def _heed(self, now_s: float) -> None:
        """React to what the dispatcher has concluded from the latest reports."""
        for text in self._dispatcher.reports:
            self._log("warning", text)
        self._dispatcher.reports.clear()
        awaited = self._dispatcher.awaited and now_s >= self._timer.rests_until_s
        self._urgent = self._urgent or self._dispatcher.forgotten or awaited
        self._dispatcher.forgotten = self._dispatcher.awaited = False
        # The motion that is being planned begins at the end of the stages that are released now.
        if not self._planning and self._is_known():
            self._dispatcher.release(now_s, self._timer.slow_s)
        if self._dispatcher.news:
            self._order_at_s = min(self._order_at_s, max(now_s, self._ordered_s + PACE_S))

    def _is_known(self) -> bool:
        """Whether every majority that could elect another leader knows the motion.

        This is true if every majority contains one of the motion's robots, because all those robots have accepted the
        released stages. It is also true if a majority has voted since the motion was ordered. So a leader that is cut
        off begins nothing new, even before it notices that it is cut off.
        """
        roster = self._team.voters
        others = {*roster.voters} - ({self.term.leader, *self._roll.states} - self._dispatcher.newcomers)
        return not roster.is_majority(others) or self._allegiance.confirmed_s >= self._dispatcher.ordered_s

    def ask(self, now_s: float, *, busy: bool) -> PlanRequest | None:
        """The request to plan now; None if nothing is due, or person and team are not known well enough.

        Args:
            now_s: the present time.
            busy: whether a planning job is under way, of this term or an earlier one.
        """
        request = self.draft(now_s, busy=busy)
        self._planning = self._planning or request is not None
        return request

    def draft(self, now_s: float, *, busy: bool) -> PlanRequest | None:
        """Return the request for an auction's lot, as :meth:`ask` would give it. The team drives on meanwhile."""
        self._urgent = self._setbacks.due(now_s) or self._urgent
        due = (self._timer.begins_period(now_s) and self._has_changed(now_s)) or self._urgent
        return self._request(now_s) if due and not busy else None

    def _has_changed(self, now_s: float) -> bool:
        driving = any(state.mode != "arrived" for state in self._roll.states.values())
        return self._stands or self._timer.has_changed(self._requests.tracker.glance(now_s), now_s, driving=driving)

    def ask_now(self, now_s: float) -> PlanRequest | None:
        """Return the request to plan after the auction, with the present positions."""
        request = self._request(now_s)
        self._planning = self._planning or request is not None
        return request

    def _request(self, now_s: float) -> PlanRequest | None:
        if self._tree.collecting:  # no tree could be proposed yet
            self._urgent = True
            return None
        expected = self._find_targets(self._roll.missing, now_s) if self._pending is None else ()
        if not expected:
            return None

        onset = self._dispatcher.onset(now_s)
        self._urgent = onset is None
        if onset is None:
            return None

        self._timer.note_request(self._requests.tracker.glance(now_s), now_s)
        return replace(
            self._requests.make(expected, onset, self._nodes.routers, now_s),
            lead_s=self._dispatcher.lead_s,
            previous=self._plan,
            heading=self._dispatcher.heading,
            lost=self._dispatcher.lost,
            sent=self._desk.sent,
            tree_rests=not self._tree.may_propose(now_s, urgent=False),
            memory=self._memory,
        )

    def take(self, done: JobDone, now_s: float) -> None:
        """Act on the result of a planning job: decide, or propose another tree, and order the motion."""
        self._planning = False
        if (result := self._read(done, now_s)) is not None:
            self._complain("error", "motion planning failed: ", result.failure)
            self._complain("warning", "planning around a boxed-in robot: ", describe_hemmed_in(result.hemmed_in))
            if self._tree.is_in_force(result.plan.edges):
                self._order_soon(result.plan, done.duration_s)
                self._go(result, now_s)
                if not result.failure:  # otherwise the motion under way may lead to a tree that was given up
                    self._dispatcher.permit(True)
            elif not result.failure and self._may_propose(result, now_s) and self._go(result, now_s):
                self._dispatcher.permit(False)
                self._proposed = _revision(self._dispatcher.motion)
                self._propose(result.plan, self._dispatcher.motion, done.duration_s, now_s)
        self._heed(now_s)

    def _go(self, result: PlanResult, now_s: float) -> bool:
        """Order the motion of a result. Return whether the motion under way now belongs to the same plan."""
        planned = result.motion
        if planned is None:
            return True
        if self._dispatcher.take(planned, now_s):
            # Short moves are revised within a second, so they need no operator's attention.
            level: Literal["info", "warning"] = "info" if result.short_moves else "warning"
            self._complain(level, "the planned motion is a compromise: ", planned.reason)
        motion = self._dispatcher.motion
        return motion is not None and motion.plan == planned.motion.plan

    @property
    def _stands(self) -> bool:
        """Whether everybody holds and waits for a plan."""
        return self._dispatcher.motion is None

    def _serves(self, now_s: float) -> bool:
        """Whether the tree in force still reaches the person, with the robots that take part."""
        placements = () if self._plan is None else self._plan.placements
        goals = {placement.robot: placement.position for placement in placements}
        places = {robot: goals.get(robot, state.position) for robot, state in self._roll.states.items()}
        return self._tree.serves({self._team.base: self._team.base_position, **self._nodes.routers, **places}, now_s)

    def _may_propose(self, result: PlanResult, now_s: float) -> bool:
        urgent = result.short_moves or self._stands or not self._serves(now_s)
        return self._setbacks.may_try(result.plan.edges, now_s) and self._tree.may_propose(now_s, urgent=urgent)

    def _settle(self, now_s: float) -> None:
        """Adopt the pending plan if its tree is in force. Withdraw the tree if it can no longer come into force."""
        pending = self._pending
        if pending is None:
            return
        if self._tree.is_in_force(pending.plan.edges):
            self._order_soon(pending.plan, pending.planning_s)
            self._dispatcher.permit(True)
            self._setbacks.forget(pending.plan.edges)
        elif pending.base_answers and not self._tree.base_answers:
            self._effects += self._tree.withdraw((self._team.base,), now_s)
            self._urgent = True
        elif self._proposed != _revision(self._dispatcher.motion) or not self._tree.busy:
            self._effects += self._tree.withdraw((), now_s)
            self._setbacks.note(pending.plan.edges, now_s)
        else:
            return
        self._pending = None

    def _order_soon(self, plan: Plan, planning_s: float) -> None:
        """Adopt a plan, and order it soon unless it equals the previous plan."""
        before = self._plan
        self._decide(plan, planning_s)
        if before is None or is_decision(plan, before) or plan.placements != before.placements:
            self._order_at_s = self._ordered_s + PACE_S

    def _give_order(self, now_s: float) -> None:
        dispatcher = self._dispatcher
        motion = self._dispatcher.motion
        if not self._take_next_order(motion, (), now_s):
            return
        self._effects += self._tree.look(now_s)
        if dispatcher.note_order(self._order.authority, now_s) and motion is not None:
            self._effects.append(Record(Ordered(epoch=self.term.epoch, motion=motion)))
        if (advance := dispatcher.advance) != self._advance and advance is not None:
            self._effects.append(Record(advance))
        self._advance = advance
        if dispatcher.pressing:
            self._order_at_s = now_s + AGAIN_S
        self._effects.append(Publish(self._order))


def _revision(motion: OrderedMotion | None) -> tuple[int, int] | None:
    return None if motion is None else (motion.plan, motion.revision)
