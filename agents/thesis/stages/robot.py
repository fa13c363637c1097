"""A robot that drives in stages: it follows its path in the team's motion, reports, and stands when nobody leads.

The robot has these modes:

==========  ====================================================================
waiting     has received no order yet
moving      drives along its path, in a stage that it is allowed to enter
yielding    waits on its path for other robots, or for the release of more stages
arrived     stands where its path ends
holding     stands as ordered, or has no leader any more, or cannot follow its orders
retreating  drives back along its past path
==========  ====================================================================

Standing is safe everywhere. So after any fault a robot stands, or finishes the motion that it has accepted before.
Robots retreat (:mod:`agents.thesis.stages.retreat`) only when nobody has led for a long time. They then drive back
towards positions where they may hear more of the team.
"""

from __future__ import annotations

import math
from collections.abc import Iterable
from typing import Final, Literal, Protocol

from msgspec import UNSET, structs

from agents.belief.team.election import AT_ONCE_S, Allegiance
from agents.belief.team.latest_reports import PassOn
from agents.belief.team.self_report import SelfReport
from agents.belief.team.standing_orders import StandingOrders, task_of
from agents.belief.tracking.sightings import SeenPerson
from agents.core.briefing import Briefing
from agents.core.periodic import EARLY_S
from agents.core.records import LogLine
from agents.core.role import Compute, Effect, Event, Heard, JobDone, Record, Woken
from agents.core.wording import describe_place
from agents.driver import patience_s
from agents.hardware.path_follower import STANDING, Leg
from agents.thesis.stages.certificate_judge import Judge
from agents.thesis.stages.forgotten_robots import object_to_forgotten
from agents.thesis.stages.inertia import Inertia
from agents.thesis.stages.retreat import Terms
from agents.thesis.stages.right_of_way import RightOfWay
from agents.thesis.stages.stage_follower import StageFollower
from agents.thesis.stages.team_progress import Precedences
from agents.thesis.stages.tolerance import BodyTolerance
from agents.thesis.stages.way_back import WAY_BACK, WayBack
from protocol.messages import DeploymentOrder, Mode, OrderedMotion, Point, State, Term

CERTIFICATE: Final = "certificate"
"""Name of the job that judges a motion."""


LONG_S: Final = 2.0
"""A robot that yields for longer than this logs whom it waits for."""

SILENCE_S: Final = 1.0
"""A robot that has been silent for longer than this counts as missing for a retreat."""

SILENT_STATES: Final = 5
"""A robot may also be silent for this many periods of the ``state`` message, if that is longer than ``SILENCE_S``."""


class Others(Protocol):
    """Reports of other robots."""

    def last_state(self, robot: str) -> State | None:
        """Return the robot's last report, even if it is absent now; None if it has not been heard."""

    def behind(self, robot: str) -> tuple[Point, ...]:
        """Return the robot's past path from its last report, the latest position first."""


class Robot:
    """The component of a robot's role that obeys the leader's deployments while the orders are in force.

    The robot accepts a motion after judging it. While it judges, or if it refuses the motion, the robot goes on with
    the motion that it accepted before. Without a leader the robot stops at once. It keeps the accepted motion, because
    the same leader may continue that motion. A motion from another leader begins afresh.

    Args:
        briefing: gives the rates and speeds.
        name: this robot's name.
        judge: finds the fault of a motion (:func:`agents.thesis.stages.certificate_judge.certificate_judge`).
        precedences: says which members wait for which others in a motion.
        allegiance: knows until when orders are in force.
        orders: the leader's orders; the leader may be this robot.
        others: the reports of the other robots.
        right_of_way: slows the robot down for the person.
        now_s: the present time.
        pass_on: returns the last reports of silent peers.
    """

    hears = frozenset({"state"})

    def __init__(
        self,
        briefing: Briefing,
        name: str,
        judge: Judge,
        precedences: Precedences,
        allegiance: Allegiance,
        orders: StandingOrders,
        others: Others,
        right_of_way: RightOfWay,
        now_s: float,
        *,
        pass_on: PassOn = lambda _: UNSET,
    ) -> None:
        self._pass_on = pass_on
        team = briefing.team
        rates = briefing.rates
        own = briefing.team.robots[name]

        self.state: State | None = None
        """The robot's present state, as last reported or ready to be reported."""
        self.seen_person: SeenPerson | None = None
        """Always None: this robot has no scanner that could show the person."""

        self._name = name
        self._judge = judge
        self._right_of_way = right_of_way
        self._allegiance = allegiance
        self._standing = orders
        self._others = others
        self._starts = {robot: team.starts[robot] for robot in team.robots if robot != name}

        tolerance = BodyTolerance.of(own)
        start = team.starts[name]
        self._follower = StageFollower(name, own.speed_m_s, tolerance, start, precedences)
        self._way_back = WayBack(name, judge, own.speed_m_s, tolerance)
        self._patience_s = patience_s(rates.control_hz)
        self._apart_m = 2.0 * own.clear_radius_m
        # A robot that drives reports at each control period, and one report may be missing.
        self._unheard_m = own.speed_m_s * (self._patience_s + 2.0 / rates.control_hz) + own.braking_m
        """Greatest distance that a teammate can have driven since its last report."""
        self._inertia = Inertia(own.braking_s, tolerance)

        self._retreat_after_s = rates.retreat_after_s
        silence_s = max(SILENCE_S, SILENT_STATES / rates.control_hz)
        self._retreat_terms = Terms((team.base,), silence_s, others.behind)
        self._retreat_text = ""
        """The last logged description of the retreat."""

        self._report = SelfReport(rates, "robot", own.radius_m, now_s)
        self._wake_s = now_s
        self._mode: Mode = "waiting"
        self._obeys = False
        """Whether the robot had orders to follow at its last wake-up."""
        self._orders: DeploymentOrder | None = None
        """The latest orders at the last wake-up, in force or not."""
        self._followed: Term | None = None
        """The term that was followed at the last wake-up."""

        self._judging: tuple[int, OrderedMotion] | None = None
        """Epoch and motion that the running job judges."""
        self._judged: tuple[int, OrderedMotion, str] | None = None
        """The epoch and the motion that were judged last, and the motion's fault."""
        self._refusing = ""
        self._refused: tuple[int, int, int] | None = None
        """Epoch, plan and revision of the last refusal in the log."""
        self._yields_since_s = now_s
        self._urgent_fields: object = None
        """The fields of the last report that are urgent. If one of them changes, the robot reports at once."""
        self._leg: Leg = STANDING
        self._effects: list[Effect] = []

    @property
    def next_s(self) -> float:
        """The time at which the robot is due; at once if the orders say anything new, or the leader has changed."""
        followed = self._allegiance.followed
        if followed is not self._followed and followed != self._followed:
            return AT_ONCE_S
        latest = self._standing.latest
        if latest is not self._orders:
            moves = self._leg is not STANDING
            if not self._obeys or task_of(latest, moves=moves) != task_of(self._orders, moves=moves):
                return AT_ONCE_S
        if not self._obeys:
            return self._wake_s
        until_s = self._allegiance.obeyed_until_s
        return until_s if until_s < self._wake_s else self._wake_s

    def handle(self, event: Event, now_s: float) -> Iterable[Effect]:
        """Take note of the others' progress; decide and move when woken."""
        match event:
            case Woken(position, lost):
                if now_s >= self.next_s - EARLY_S:
                    return self._stay(now_s, position) if lost else self._advance(now_s, position)
            case Heard(_, envelope) if isinstance(envelope.body, State):
                progress = envelope.body.progress
                if self._follower.retreat is not None:
                    self._follower.retreat.hear(envelope.sender, progress, now_s)
                if progress is not None and self._follower.hear(envelope.sender, progress):
                    stands = self._mode in ("yielding", "arrived")
                    if self._follower.may_go_on if stands else self._slows_down():
                        self._wake_s = now_s
            case JobDone(job=name) if name == CERTIFICATE:
                self._take_verdict(event)
                self._wake_s = now_s
            case JobDone(job=name) if name == WAY_BACK:
                self._way_back.take(event)
                self._wake_s = now_s
            case _:
                pass
        return ()

    def _slows_down(self) -> bool:
        return self.state is not None and self._inertia.slows_down(self.state.position)

    def _take_verdict(self, done: JobDone) -> None:
        if self._judging is not None:
            fault = f"the motion could not be certified: {done.failure}" if done.failure else str(done.result)
            self._judged = (*self._judging, fault)
            self._judging = None

    def _advance(self, now_s: float, position: Point) -> list[Effect]:
        self._orders = self._standing.latest
        self._followed = self._allegiance.followed
        place = self._follower.locate(position)
        obeys = self._obeys = self._obey(now_s, position, place)
        obeyed_s = self._allegiance.obeyed_until_s - now_s

        settles = STANDING
        if obeys:
            back = self._way_back
            self._leg = (back if back.leads(self._follower.progress) else self._follower).steer(position)
            # The body stops when the orders expire, even if this process freezes after sending this command.
            drives_s = min(self._patience_s, max(0.0, obeyed_s))
        else:
            lost = -obeyed_s >= self._retreat_after_s and self._inertia.stands(now_s)
            retreats = lost and not self._standing.holds(self._name)
            self._leg = self._go_back(now_s, position, place) if retreats else STANDING
            drives_s = self._patience_s
            if self._follower.progress is None and obeyed_s > 0.0:
                settles = self._follower.settle(position)
                drives_s = min(drives_s, obeyed_s)

        self._leg = self._right_of_way.grant(self._leg, position, now_s)
        self._settle_mode(obeys, place, now_s)
        if settles != STANDING:
            self._leg = self._right_of_way.grant(settles, position, now_s)
        place = self._follower.locate(position)

        drive, drives_s = self._inertia.command(
            self._leg, position, drives_s, now_s, self._follower.upcoming if self._mode == "yielding" else None
        )
        self._effects.append(drive)

        self.state = State(
            position=place,
            velocity=self._leg.velocity,
            mode=self._mode,
            target=self._follower.target,
            path=self._follower.remaining(place),
            obeying=self._orders.authority if self._orders is not None else None,
            progress=self._follower.progress,
            refusing=self._refusing,
            behind=self._follower.behind(place) if self._report.tells_way(now_s) else None,
            passed_on=self._pass_on(now_s),
        )

        epoch = None if self._orders is None else self._orders.authority.epoch
        news = (self.state.progress, self.state.refusing, self.state.mode == "holding", epoch)
        self._effects += self._report.due(
            now_s, self.state, urgent=news != self._urgent_fields, calm=self._standing.is_calm(now_s)
        )
        self._urgent_fields = news

        self._wake_s = self._report.next_s
        if drives_s > 0.0:
            self._wake_s = min(self._wake_s, now_s + drives_s)
        effects = self._effects
        self._effects = []
        return effects

    def _stay(self, now_s: float, position: Point) -> list[Effect]:
        """Stand and report that the body's position is unknown. The robot keeps its plan."""
        self._orders = self._standing.latest
        self._followed = self._allegiance.followed
        self._obeys = False
        self._leg = STANDING
        self._mode = "holding"
        self.state = None

        stand, _ = self._inertia.command(STANDING, position, self._patience_s, now_s)
        obeying = None if self._orders is None else self._orders.authority
        progress = self._follower.progress
        state = State(
            position=position,
            velocity=(0.0, 0.0),
            mode="holding",
            obeying=obeying,
            progress=progress,
            lost=True,
        )

        urgent = self._urgent_fields != "lost"
        self._urgent_fields = "lost"
        effects = [stand, *self._report.due(now_s, state, urgent=urgent)]
        self._wake_s = self._report.next_s
        return effects

    def _obey(self, now_s: float, position: Point, place: Point) -> bool:
        """Adopt the orders as far as possible. Return whether they contain a plan to follow.

        Args:
            now_s: the present time.
            position: the body's pose.
            place: the position on its path that the robot claims.
        """
        orders = self._standing.in_force(now_s)
        if orders is None:
            return False
        self._refusing = ""
        if orders.motion is None:
            return self._halt(f"decision {orders.decision}: ordered to hold", now_s)
        if not self._follower.takes_part(orders.motion):
            return self._halt(f"decision {orders.decision} has no path for {self._name}: holding", now_s)
        if self._standing.holds(self._name):  # an operator has stopped this robot, but the leader does not know yet
            return False
        self._consider(orders.authority.epoch, orders.motion, place)
        if self._follower.is_astray(position) and self._follower.is_in(orders.authority.epoch, orders.motion):
            self._find_back(orders.authority.epoch, orders.motion, position, now_s)
        progress = self._follower.progress
        return progress is not None and progress.epoch == orders.authority.epoch

    def _find_back(self, epoch: int, motion: OrderedMotion, position: Point, now_s: float) -> None:
        """Report that the body has left its path, and look for a path back."""
        self._effects += self._follower.ask_back(self._way_back, position, now_s)
        off = f"{self._name} is {self._follower.astray_m(position):.2f} m off its path"
        fault = self._way_back.objection
        self._refuse(epoch, motion, f"{off}, and cannot drive back: {fault}" if fault else off)

    def _go_back(self, now_s: float, position: Point, place: Point) -> Leg:
        """The leg to drive after a long time without a leader."""
        if self._follower.retreat is None:
            self._retreat_text = ""
            self._follower.turn_back(place, now_s, self._retreat_terms)
        retreat = self._follower.retreat
        if retreat is None:
            return STANDING
        leg = retreat.steer(position, now_s)
        text = retreat.describe(now_s)
        if text != self._retreat_text:
            self._retreat_text = text
            self._log("warning", f"no leader for {self._retreat_after_s:g} s: {text}")
        return leg

    def _halt(self, why: str, now_s: float) -> Literal[False]:
        """Stand, and forget the motion once the body stands. Until then the body brakes along its path."""
        if self._inertia.stands(now_s):
            if self._follower.progress is not None:
                self._log("info", why)
            self._follower.halt()
        return False

    def _consider(self, epoch: int, motion: OrderedMotion, place: Point) -> None:
        """Accept the ordered motion, refuse it, or have it judged."""
        self._accept_judged(epoch, motion, place)
        if self._follower.has(epoch, motion):
            self._follower.release(motion)
            return

        objection = (
            self._follower.object_to(epoch, motion, place)
            or self._object_to_forgotten(motion)
            or self._verdict(epoch, motion)
        )
        if objection:
            self._refuse(epoch, motion, objection)
        elif self._judging is None:
            self._judging = (epoch, motion)
            # The judge ignores releases, and caches its verdicts. Clearing the releases makes all repetitions of a
            # motion equal.
            asked = structs.replace(motion, released=motion.first_stage - 1)
            self._effects.append(Compute(CERTIFICATE, self._judge, (asked,)))

    def _object_to_forgotten(self, motion: OrderedMotion) -> str:
        """Return why another robot blocks the path, according to reports that the leader lacked when it planned.

        After such an objection, this robot stands until another peer leads or the lost robot comes back.
        """
        last = {robot: state for robot in self._starts if (state := self._others.last_state(robot)) is not None}
        return object_to_forgotten(motion, self._name, self._starts, last, self._apart_m, self._unheard_m)

    def _accept_judged(self, epoch: int, motion: OrderedMotion, place: Point) -> None:
        """Follow a certified motion if it belongs to the ordered plan, even if a later revision has been ordered."""
        if self._judged is None:
            return
        judged_epoch, judged, fault = self._judged
        if fault or (judged_epoch, judged.plan) != (epoch, motion.plan) or self._follower.has(epoch, judged):
            return
        if self._follower.object_to(epoch, judged, place):
            return
        before = self._follower.progress
        self._follower.accept(epoch, judged)
        if before is None or (before.epoch, before.plan) != (epoch, judged.plan):
            goal = describe_place(self._follower.target or place)
            self._log("info", f"accepted plan {judged.plan} with the goal {goal}")

    def _verdict(self, epoch: int, motion: OrderedMotion) -> str:
        """Return the fault of a motion; empty if it has none, or has not been judged yet."""
        if self._judged is None:
            return ""
        judged_epoch, judged, fault = self._judged
        return fault if _key(judged_epoch, judged) == _key(epoch, motion) else ""

    def _refuse(self, epoch: int, motion: OrderedMotion, why: str) -> None:
        """Report the reason to the leader, and log it once."""
        self._refusing = why[:500]
        if _key(epoch, motion) != self._refused:
            self._refused = _key(epoch, motion)
            self._log("warning", f"refused revision {motion.revision} of plan {motion.plan}: {why}")

    def _settle_mode(self, obeys: bool, place: Point, now_s: float) -> None:
        before = self._mode
        if self._leg != STANDING:
            self._mode = "moving" if obeys else "retreating"
        elif self._orders is None:
            self._mode = "waiting"
        elif not obeys or self._refusing:
            self._mode = "holding"
        elif self._follower.target is not None and not self._follower.remaining(place):
            self._mode = "arrived"  # even if others have stages left
        else:
            self._mode = "yielding"

        if self._mode != "yielding":
            self._yields_since_s = math.inf
        elif before != "yielding":
            self._yields_since_s = now_s
        elif now_s - self._yields_since_s > LONG_S:
            self._yields_since_s = math.inf
            others = ", ".join(self._follower.waits_for()) or "the leader to release the next stage"
            others = "its path to be clear" if self._right_of_way.waits else others
            self._log("info", f"has waited {LONG_S:g} s for {others}")

    def _log(self, level: Literal["info", "warning"], text: str) -> None:
        self._effects.append(Record(LogLine(level=level, text=text)))


def _key(epoch: int, motion: OrderedMotion) -> tuple[int, int, int]:
    return epoch, motion.plan, motion.revision
