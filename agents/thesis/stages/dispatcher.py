"""The dispatcher: begins motions at a standstill, releases their stages, and starts afresh when it must.

A *plan* is a sequence of motions that follow each other without a standstill. Each changed motion is a *revision* of
the plan. A plan goes on while all robots that take part accept its revisions. The plan ends when a robot is lost,
refuses a revision, or has forgotten the plan. The leader then orders everybody to hold. When all robots report that
they stand, the next plan begins from their positions. A lost robot that is heard again does not end the plan: the robot
stands still, and the next revision includes it.

The other robots keep clear of wherever a lost robot may be (:mod:`agents.thesis.stages.lost_robots`). They also keep
clear of a robot that is *aside*, which means that it takes no part in the plan. Such a robot makes no progress
(:mod:`agents.thesis.stages.stragglers`), or the planner has left it out.
"""

from __future__ import annotations

import math
from collections.abc import Iterable, Mapping
from dataclasses import replace
from typing import TYPE_CHECKING, Final

import numpy as np

from agents.core.records import Advance
from agents.hardware.path_follower import ASTRAY_M
from agents.leader.orders import has_heard
from agents.policies.onset import Onset
from agents.thesis.stages.lost_robots import LostRobots
from agents.thesis.stages.movement_authority import HORIZON_S, MovementAuthority
from agents.thesis.stages.stragglers import STILL_M_S, Stragglers
from planning.arrays import Floats
from protocol.messages import Authority, OrderedMotion, Point, State

if TYPE_CHECKING:
    from agents.leader.planner.result import PlannedMotion


FIRST: Final = Authority(epoch=0, leader="", sequence=0)
"""An authority that precedes all orders."""

LATE_S: Final = 0.2
"""Time after which more stages may be due although no robot has made progress. As a robot's delay grows, the other
robots are allowed farther ahead of it."""

LEAST_HORIZON_S: Final = 0.41
"""Least horizon of the releases: a little more than a stage. With a shorter horizon, robots stand after each stage
until the leader has heard their progress and answered. A person who walks as fast as the robots drive then gets
away."""

PATIENCE_S: Final = 2.0
"""If a robot sends reports but accepts no revision for this time, it has forgotten the plan. If a robot does not answer
an order to hold within this time, it does not hear the leader."""


class Dispatcher:
    """Begins the staged motions of one term, and releases their stages.

    Args:
        base: name of the base station.
        position: the base station's position, metres, map frame.
        lost: the lost robots. Every robot of the roster counts as lost until it is first heard.
        epoch: epoch of the leader's term.
        braking_s: longest time that a robot needs to stand.
    """

    def __init__(self, base: str, position: Point, lost: LostRobots, epoch: int, braking_s: float = 0.0) -> None:
        self._horizon_s = max(HORIZON_S + braking_s, LEAST_HORIZON_S)
        self._base = base
        self._position = position
        self._epoch = epoch
        self._lost = lost

        self._authority: MovementAuthority | None = None
        self._ended: MovementAuthority | None = None
        """The account of the previous plan, until the next plan begins."""
        self._heading: Mapping[str, Point] = {}
        self._plan = 0
        """Number of the present plan, or of the next plan while all robots hold."""
        self._asked = False
        """Whether the leader has asked for a motion of that plan."""
        self._held: Authority | None = None
        """The first order to hold since the last plan ended."""
        self._held_s = 0.0

        self._heard_s: dict[str, float] = {}
        """The time since which each robot has been heard without a break."""
        self._ordered: Authority | None = None
        """The first order of the present revision."""
        self._ordered_s = 0.0
        self._states: dict[str, State] = {}
        self._reported_s: dict[str, float] = {}
        """The time of each robot's last report."""
        self._willing_s: dict[str, float] = {}
        """The last time at which each robot was driving, or was not refusing its order. A robot that cannot get back to
        its path stands and refuses."""

        self._stragglers = Stragglers(braking_s)
        self.aside: dict[str, Point] = {}
        """The positions of the robots that are heard, but take no part in the plan. Read only."""
        self._returning: dict[str, Authority] = {}
        """Lost robots that are heard again during a plan → the last order given before their return. The plan goes on,
        and keeps clear of where these robots may be until they stand."""
        self._joining = set[str]()
        """The returned robots that stand. The next revision includes them."""
        self._offered: dict[str, Point] = {}
        """The positions of the joining robots that are in the plan request under way."""
        self._last: Authority | None = None
        """The last order given."""
        self._excused = frozenset[str]()
        """The robots that an operator has excused from all plans."""
        self._halted = False
        """Whether an operator has halted the whole team."""

        self.reports: list[str] = []
        """Sentences that say why plans ended. The reader empties the list."""
        self.forgotten = False
        """Whether a plan ended because a robot forgot the plan or makes no progress. The leader then plans at once.
        After a refusal, the leader waits until planning is due, because the robot may refuse again. The reader resets
        this flag."""
        self.awaited = False
        """Whether a robot waits for a revision that includes it in the plan. The reader resets this flag."""
        self.news = False
        """Whether there is something new to order."""

        self._due = False
        """Whether robots have progressed since the last release, so that more stages may be due."""
        self._release_checked_s = self._began_s = -math.inf
        """The time of the last check for stages to release, and the time at which the slowest robot began its stage."""
        self._permitted = True

    @property
    def motion(self) -> OrderedMotion | None:
        """The motion to order; None if everybody holds."""
        return None if self._authority is None else self._authority.motion

    @property
    def pressing(self) -> bool:
        """Whether a robot has yet to answer the last order."""
        if self._authority is None:
            return bool(self._states) and not self._all_stand()
        return bool(self._authority.undecided)

    @property
    def advance(self) -> Advance | None:
        """Progress of the motion under way; None if everybody holds."""
        return None if self._authority is None else self._authority.advance()

    @property
    def ordered_s(self) -> float:
        """The time at which the present revision was first ordered."""
        return self._ordered_s

    @property
    def heading(self) -> Mapping[str, Point]:
        """The goals of the motion under way; empty if there is none, or if it ends before its goals."""
        return self._heading

    @property
    def lost(self) -> dict[str, Floats]:
        """Robot that takes no part → positions where it may be, (m, 2) float, metres."""
        return self._lost.places | {robot: np.array([place]) for robot, place in self.aside.items()}

    def note_order(self, authority: Authority, now_s: float) -> bool:
        """Note the authority of the leader's last order. Return whether that order was the first of a revision."""
        self.news = False
        self._last = authority
        if self._authority is None:
            if self._held is None:
                self._held = authority
                self._held_s = now_s
        elif self._ordered is None:
            self._ordered = authority
            self._ordered_s = now_s
            return True
        return False

    def hear(self, robot: str, state: State, now_s: float) -> None:
        """Take a robot's report of its position and progress."""
        before = self._states.get(robot)
        passed_s = now_s - self._reported_s.get(robot, now_s)
        self._states[robot] = state
        self._reported_s[robot] = now_s

        if before is None:
            self._heard_s[robot] = now_s
            self._returning[robot] = self._last or FIRST
            if self._authority is None or not self._lost.may_be_at(robot, state.position):
                self._begin_afresh("")
        elif self._authority is None:
            return
        elif robot in self._returning:
            if not self._lost.may_be_at(robot, state.position):
                self._begin_afresh("")  # the robot may have driven on, or back, before it heard this leader
            elif state.progress is None and has_heard(state, self._returning[robot]) and state.velocity == (0.0, 0.0):
                del self._returning[robot]
                self._lost.find(robot)
                if robot in self._excused:
                    self.aside[robot] = state.position
                else:
                    self._joining.add(robot)
                    self.awaited = True
        elif robot in self.aside:
            self._reconsider_aside(robot, before, state, now_s)
        elif why := self._stragglers.watch(robot, before, state, passed_s):
            self._stragglers.set_aside(robot, now_s)
            self.give_up(why)
        else:
            self._judge(self._authority, robot, before, state, now_s)

    def lose(self, robot: str, now_s: float) -> None:
        """Go on without a robot."""
        state = self._states.pop(robot)
        plan = self._authority or self._ended
        if self._returning.pop(robot, None) is not None:
            return
        followed = plan is not None and robot in plan.robots and _plan(state) == (self._epoch, plan.motion.plan)
        self._lost.lose(robot, state, plan if followed else None, now_s)
        self.aside.pop(robot, None)
        self._stragglers.forget(robot)
        self._begin_afresh("")

    def deaf(self, now_s: float) -> tuple[str, ...]:
        """Robots that are heard but have not answered the order to hold within :data:`PATIENCE_S`.

        If a robot is first heard after the order to hold was given, its time to answer counts from then.
        """
        held = self._held
        if self._authority is not None or held is None:
            return ()
        return tuple(
            robot
            for robot, state in self._states.items()
            if now_s - max(self._held_s, self._heard_s[robot]) > PATIENCE_S and not has_heard(state, held)
        )

    def excuse(self, robots: Iterable[str], *, everybody: bool) -> None:
        """Plan without these robots from now on, or without ``everybody``. After a change, all robots hold first."""
        before = self._excused
        self._excused = frozenset(robots)
        halted = self._halted
        self._halted = everybody
        if (before, halted) != (self._excused, everybody):
            self._begin_afresh("")

    def give_up(self, why: str) -> None:
        """End the plan under way: all hold, and the leader plans anew at once."""
        self._begin_afresh(why)
        self.forgotten = True

    @property
    def newcomers(self) -> frozenset[str]:
        """Robots that are heard, and have yet to join the plan under way."""
        return frozenset(self._joining | self._returning.keys())

    def permit(self, permitted: bool) -> None:
        """Allow or stop the release of further stages. A motion to another tree waits until that tree is in force."""
        self._due = self._due or permitted
        self._permitted = permitted

    def release(self, now_s: float, more_s: float = 0.0) -> None:
        """Release all stages that are due, or will be within ``more_s``."""
        authority = self._authority
        if not self._permitted or authority is None or not (self._due or now_s >= self._release_checked_s + LATE_S):
            return
        if authority.finished > authority.released:
            self._began_s = now_s
        if authority.release(self._horizon_s + more_s, now_s - self._began_s):
            self.news = True
        self._due = False
        self._release_checked_s = now_s

    @property
    def lead_s(self) -> float:
        """The time that the robots take to reach the start state of the next motion."""
        return 0.0 if self._authority is None else self._authority.lead_s()

    def onset(self, now_s: float) -> Onset | None:
        """Return the start state of the next motion, assuming that no further stage is released.

        Between two plans, the result is None until all robots stand.
        """
        if self._authority is not None:
            self._authority.prune()
            onset = self._authority.onset()
            self._offered = {robot: self._states[robot].position for robot in self._joining}
            return replace(onset, places={**onset.places, **self._offered})

        standing = [state.position for state in self._states.values()]
        if not self._all_stand() or not self._lost.settle(standing, now_s):
            return None
        everybody = {name: state.position for name, state in self._states.items()}
        wanted = {name: place for name, place in everybody.items() if name not in self._excused}
        ready = {name: place for name, place in wanted.items() if not self._stragglers.rests(name, now_s)}
        ready = ready or wanted  # if all rest, nobody is held up by trying them now
        self.aside = {name: place for name, place in everybody.items() if name not in ready}
        self._asked = True
        return Onset(self._plan, 0, 0, {self._base: self._position, **ready})

    def take(self, planned: PlannedMotion, now_s: float) -> bool:
        """Adopt a motion, unless its plan has ended or no robot would move or join. Return whether it was adopted."""
        motion = planned.motion
        known = self._authority
        if motion.plan != self._plan or (known is not None and known.over and not (_moves(motion) or self._offered)):
            return False

        if known is None:
            self._authority = MovementAuthority(self._epoch, motion, list(planned.option.goals))
            self._held = self._ended = None
            self._lost.begin()
        else:
            known.revise(motion, [*planned.option.goals])

        for robot in self._states if known is None else self._offered:
            if robot not in planned.option.goals and robot not in self.aside:
                self.aside[robot] = self._states[robot].position
                self._stragglers.set_aside(robot, now_s)
        self._joining -= self._offered.keys()

        self._heading = planned.option.goals if planned.arrives else {}
        self._ordered = None
        self.news = True
        self._due = True
        return True

    def _judge(self, authority: MovementAuthority, robot: str, before: State, state: State, now_s: float) -> None:
        """Note a robot's progress; end the plan if the robot has left it, refuses it, or does not answer."""
        finished = authority.finished
        if state.progress is not None and authority.hear(robot, state.progress):
            self._due = True
            if authority.finished > finished:
                self._began_s = now_s
        if not state.refusing or state.velocity != (0.0, 0.0):
            self._willing_s[robot] = now_s

        ours = (self._epoch, self._plan)
        if _plan(before) == ours and (_plan(state) != ours or _turned(state)):
            self.give_up(f"{robot} has stopped following plan {self._plan}")
        elif self._ordered is None or robot not in authority.undecided:
            if now_s - self._willing_s.setdefault(robot, now_s) > PATIENCE_S:  # no revision may come for long
                self._begin_afresh(state.refusing)
        elif state.refusing and has_heard(state, self._ordered):
            revision = authority.motion.revision
            self._begin_afresh(f"{robot} refused revision {revision} of plan {self._plan}: {state.refusing}")
        elif now_s - self._ordered_s > PATIENCE_S:
            self._begin_afresh(f"{robot} has not accepted a revision for {PATIENCE_S:g} s")

    def _reconsider_aside(self, robot: str, before: State, state: State, now_s: float) -> None:
        """Include a robot that is aside in the plans again, once it stands at another position or has rested."""
        if state.position == before.position and math.dist(state.position, self.aside[robot]) > ASTRAY_M:
            self._stragglers.forget(robot)
            self._begin_afresh(f"{robot} has moved")
        elif robot not in self._excused and not self._stragglers.rests(robot, now_s):
            self._begin_afresh(f"{robot} gets another try")
        else:
            return
        self.forgotten = True

    def _begin_afresh(self, why: str) -> None:
        if why:
            self.reports.append(f"{why}: all robots hold, then a new plan begins")
        self.news = True
        if self._authority is not None:
            self._ended = self._authority
            self._authority = None
            self._held = None

        for robot in self._returning:
            self._lost.find(robot)
        self._returning.clear()
        self._joining.clear()
        self._willing_s.clear()

        self._offered = {}
        self._ordered = None
        self._heading = {}
        self._plan += self._asked  # the motion that is being planned is out of date
        self._asked = False

    def _all_stand(self) -> bool:
        return self._held is not None and all(self._stands(robot) for robot in self._states)

    def _stands(self, robot: str) -> bool:
        """Whether a robot has heard the order to hold, and reports that it stands and follows no motion.

        A stuck robot need not stand still. It may try for a long time to settle at the position that it reports.
        """
        state = self._states[robot]
        held = self._held
        still = math.hypot(*state.velocity) < STILL_M_S or robot in self._stragglers
        return held is not None and state.progress is None and has_heard(state, held) and still


def _moves(motion: OrderedMotion) -> bool:
    """Whether any scheduled member moves."""
    return any(way.scheduled and len(way.waypoints) > 1 for way in motion.ways)


def _plan(state: State) -> tuple[int, int] | None:
    return None if state.progress is None else (state.progress.epoch, state.progress.plan)


def _turned(state: State) -> bool:
    """Whether a robot has turned back because it has no leader."""
    return state.progress is not None and state.progress.retreat is not None
