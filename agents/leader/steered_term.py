"""One leader's term in a team whose robots steer themselves: plan, give tasks, and have each new tree confirmed.

The tasks of a plan take effect at once, so no robot waits for the leader or for a teammate. The plan's tree of links
becomes a *decision* only when the peers at both ends of each link have confirmed that link
(:mod:`agents.belief.team.topology`). Until then, the leader's order names the previous tree.
"""

from __future__ import annotations

import math
from collections.abc import Collection, Iterator, Mapping
from dataclasses import replace
from typing import Any, Final

from msgspec import structs

from agents.belief.links.silences import Silences
from agents.belief.team.direction import Direction
from agents.core.gap_text import name_gap
from agents.core.periodic import EARLY_S
from agents.core.records import LogLine
from agents.core.role import JobDone, Publish, Record
from agents.leader.bodies_in_the_way import find_by_ground, find_by_sight
from agents.leader.operator_instructions import HOLD
from agents.leader.term import PACE_S, TermOfOffice
from agents.policies.assignment import Assignment, assign, describe_changes, rebuild
from agents.policies.onset import Onset
from agents.policies.request import PlanRequest
from agents.policies.robot_modes import Mode
from agents.policies.team_state import RUNGS
from agents.robot.steering.held_ground import HeldGround
from protocol.messages import MemberWay, OrderedMotion, Plan, Point, RobotTask, State

RETRY_S: Final = 5.0
"""Time for which a stuck robot gets no task before it is tried again. A robot that is blocked on its way to a gap
counts as held up for the same time."""


class SteeredTerm(TermOfOffice):
    """The term of a leader whose robots steer themselves. It takes the arguments of its base class, and three more.

    Args:
        held: has the reserved areas of silent robots, from the last ``grants`` message.
        direction: has the tasks that this voter has followed up to now.
        silences: knows which voters are unheard.
    """

    def __init__(
        self,
        *arguments: Any,
        held: HeldGround,
        direction: Direction,
        silences: Silences,
        now_s: float,
        complete_by_s: float,
    ) -> None:
        super().__init__(*arguments, now_s=now_s, complete_by_s=complete_by_s)
        self._held = held
        self._direction = direction
        self._silences = silences
        self._planned_on = self._requests.world
        before = direction.last or self._order
        self._tasks = tuple(rebuild(one, now_s) for one in before.tasks)
        """The task and mode of each robot. At first these are the tasks of the previous leader."""
        self._gap = before.gap
        self._paths = dict[str, tuple[Point, ...]]()
        self._latest: Plan | None = self._plan
        """The plan that the tasks come from."""
        self._states: dict[str, State] = {}
        """The latest report of each robot that is heard."""
        self._stuck_s: dict[str, float] = {}
        """Stuck robot → until when it gets no task."""
        self._held_up_s: dict[str, float] = {}
        """Blocked robot → until when other robots are preferred for closing a gap."""
        self._facts: object = None
        """The available robots, the silent voters, the person's goal and the map. Any change triggers a plan at
        once."""

    @property
    def next_s(self) -> float:
        """When :meth:`lead` has to be called next."""
        return min(self._timer.next_s, self._order_at_s)

    @property
    def aside(self) -> Mapping[str, Point]:
        """Robots that are stuck, and where they stand."""
        return {name: state.position for name, state in self._states.items() if name in self._stuck_s}

    def lead(self, now_s: float) -> None:
        """Read the new reports and instructions, and give the order if it is due."""
        self._desk.note("leave", self._requests.tracker.attendance.departed(now_s), now_s)
        self._call_roll(now_s)
        self._desk.note_return(self._states)

        if self._desk.standing != self._instructions:
            self._instructions = self._desk.standing
            self._urgent = True
            self._order_at_s = now_s

        facts = self._available(now_s), self._silences.news(now_s), self._requests.tracker.goal(), self._requests.world
        self._facts, self._urgent = facts, self._urgent or facts != self._facts

        self._mind_tree(now_s)
        if now_s >= self._order_at_s - EARLY_S:
            self._give_order(now_s)

    def inherit(self, before: SteeredTerm) -> None:
        """Take over the state of this voter's previous term. That term has just ended, perhaps as its lease expired."""
        self._latest = before._latest
        self._memory = before._memory
        self._planned_on = before._planned_on
        self._stuck_s = before._stuck_s

    def _mind_tree(self, now_s: float) -> None:
        """Note newly dropped routers, and follow the negotiation of the pending tree."""
        if self._nodes.look(now_s):
            self._urgent = True
            self._order_at_s = now_s
        self._settle(now_s)

    def _call_roll(self, now_s: float) -> None:
        """Update the state of each robot, and note which robots are stuck, or held up on their way to a gap."""
        for name in self._team.robots:
            own = self._body if name == self.term.leader else None
            state = self._reports.state(name) if own is None else own.state
            if state is None:
                self._states.pop(name, None)
            elif state is not self._states.get(name):
                self._states[name] = state
                activity = None if state.driving is None else state.driving.activity

                if activity == "blocked" and self._gap is not None and state.driving and not state.driving.escorts:
                    self._held_up_s[name] = now_s + RETRY_S
                elif activity == "driving" and self._gap is not None and name in self._gap.closers:
                    self._held_up_s.pop(name, None)

                if activity == "stuck" and now_s > self._stuck_s.get(name, -math.inf):
                    self._stuck_s[name] = now_s + RETRY_S
                elif name in self._stuck_s and now_s > self._stuck_s[name] + RETRY_S and activity != "blocked":
                    del self._stuck_s[name]

    def _list_closers(self, available: Collection[str], now_s: float) -> Iterator[Assignment]:
        """Tasks for robots that are heard again, and are still driving to a goal from another partition's leader."""
        tasked = {one.robot for one in self._tasks}
        for name in (one for one in available if one not in tasked and self._direction.drives_in_parts):
            state = self._states[name]
            is_under_way = state.mode in ("moving", "yielding")  # its guard may hold it for a moment
            if is_under_way and state.target and state.driving and not state.driving.escorts:
                yield structs.replace(assign(name, Mode.CLOSING_GAP, state.target, insists=True), since_s=now_s)

    def _available(self, now_s: float) -> list[str]:
        """The robots that can be given a task."""
        if HOLD in self._instructions:
            return []
        grants = self._held.latest
        out = {*self._desk.excused, *(one.robot for one in (grants.holdings if grants else ()) if one.silent)}
        robots = (name for name in self._team.robots if name in self._states)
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
        """Whether a new plan is needed.

        A plan is needed while a tree is unconfirmed, a gap is open, or robots are being led back to the base station
        (:mod:`agents.leader.planner.ladder`). Otherwise the timer decides whether enough has changed.
        """
        driving = any(state.mode != "arrived" for state in self._states.values())
        is_open = self._latest is not self._plan or self._gap is not None or self._memory.progress.state in RUNGS
        return is_open or self._timer.has_changed(self._requests.tracker.glance(now_s), now_s, driving=driving)

    def ask_now(self, now_s: float) -> PlanRequest | None:
        """The request to plan with the present positions, whether it is due or not; None if there is no target."""
        missing = (name for name in self._team.robots if name not in self._states)
        targets = self._find_targets(missing, now_s)
        if not targets:
            return None

        self._urgent = False
        self._timer.note_request(self._requests.tracker.glance(now_s), now_s)
        if (world := self._requests.world) is not self._planned_on:
            self._planned_on = world
            self._memory = self._memory.on_another_map

        team = self._team
        available = self._available(now_s)
        places = {team.base: team.base_position, **{name: _soon(self._states[name]) for name in available}}
        unheard = self._silences.unheard(now_s)
        grants = self._held.latest
        standing = {name: one.position for name, one in self._states.items() if name not in (*available, *unheard)}
        if self._direction.drives_in_parts:
            lost, blocked = find_by_sight(team, standing, unheard, (*available, *self._desk.excused))
        else:
            lost, blocked = find_by_ground(team, standing, grants.holdings if grants else (), available)

        return replace(
            self._requests.make(targets, Onset(0, 0, 0, places), self._nodes.routers, now_s),
            previous=self._latest,
            tasks=(*self._tasks, *self._list_closers(available, now_s)),
            lost=lost,
            blocked=blocked,
            unheard=unheard,
            gap=self._gap,
            held_up=frozenset(name for name, until_s in self._held_up_s.items() if now_s < until_s),
            sent=self._desk.sent,
            memory=self._memory,
        )

    def take(self, done: JobDone, now_s: float) -> None:
        """Give the tasks of a finished planning job. Decide on its tree if the tree is in force; else propose it."""
        if (result := self._read(done, now_s)) is None:
            return
        changes = describe_changes(result.tasks, self._tasks, now_s)
        self._effects += (Record(LogLine(level="debug", text=one)) for one in changes)
        self._tasks, self._paths, self._gap = result.tasks, dict(result.paths), result.gap
        self._complain("info", "", "" if result.gap is None else name_gap(result.gap))

        if result.gap is None:
            self._latest = result.plan
            self._adopt(result.plan, done.duration_s, now_s)
        else:
            self._give_order(now_s)

    def _adopt(self, plan: Plan, planning_s: float, now_s: float) -> None:
        if self._tree.is_in_force(plan.edges):
            self._decide(plan, planning_s)
        # The peers need these tasks to judge their new links, so the order is sent before the proposal.
        self._give_order(now_s)
        if self._plan is not plan and self._pending is None and self._tree.may_propose(now_s, urgent=True):
            self._propose(plan, None, planning_s, now_s)

    def _settle(self, now_s: float) -> None:
        """Decide on the pending plan once its tree is in force. Forget the plan if the negotiation has failed.

        The proposal is withdrawn if the base station has to answer it, but can no longer do so.
        """
        pending = self._pending
        if pending is None:
            return
        if self._tree.is_in_force(pending.plan.edges):
            self._decide(pending.plan, pending.planning_s)
            self._order_at_s = min(self._order_at_s, self._ordered_s + PACE_S)
        elif pending.base_answers and not self._tree.base_answers:
            self._effects += self._tree.withdraw((self._team.base,), now_s)
        elif self._tree.busy:
            return
        self._pending = None

    def _tasks_to_give(self, now_s: float) -> tuple[RobotTask, ...]:
        """The tasks for the next order, without those of stuck robots and robots that an operator has stopped.

        A robot that has fallen silent keeps its task until the next plan. It needs that task if it is heard again.
        """
        held = {*self._desk.excused, *(name for name, until_s in self._stuck_s.items() if now_s <= until_s)}
        tasks = () if HOLD in self._instructions else self._tasks
        return tuple(one.message for one in tasks if one.robot not in held)

    def _give_order(self, now_s: float) -> None:
        tasks = self._tasks_to_give(now_s)
        self._order = structs.replace(self._order, gap=self._gap)
        if self._take_next_order(self._expected_motion(tasks), tasks, now_s):
            self._effects += [Publish(self._order), *self._tree.look(now_s)]

    def _expected_motion(self, tasks: tuple[RobotTask, ...]) -> OrderedMotion | None:
        """The paths that the leader expects, for display. They are neither a schedule nor checked for collisions."""
        ways = []
        for task in tasks:
            own = self._team.robots[task.robot]
            waypoints = self._paths.get(task.robot, (task.goal,))
            ways.append(
                MemberWay(
                    member=task.robot,
                    radius_m=own.clear_radius_m,
                    speed_m_s=own.speed_m_s,
                    waypoints=waypoints,
                    stages=(0, len(waypoints) - 1),
                    scheduled=False,
                )
            )

        if not ways:
            return None
        return OrderedMotion(
            plan=0,
            revision=0,
            first_stage=0,
            released=-1,
            ways=tuple(ways),
            connection="none",
            map_revision=self._planned_on.revision,
        )


def _soon(state: State) -> Point:
    """Where a robot will be when it gets its next task."""
    return (
        state.driving.intention[0]
        if state.driving is not None and state.mode == "moving" and state.driving.intention
        else state.position
    )
