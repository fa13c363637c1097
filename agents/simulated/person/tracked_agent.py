"""The simulated person's body: they choose their own goals, or walk where an operator sends them.

The team does not direct the person, but they may heed advice (:mod:`agents.simulated.person.heeding`). They walk round
robots that they see (:mod:`agents.simulated.person.passing`). Depending on their manners, they stop, turn round
(:mod:`agents.simulated.person.whims`) and stray (:mod:`agents.simulated.person.straying`). A person who announces
publishes position, goal and path. If the agent is a simulated robot, it may publish only its position. A person who
does not announce publishes only heartbeats, and answers ranging (:mod:`agents.belief.locating.ranging`). That person's
position goes only into the recording.

The person has three modes:

=======  ====================================================
waiting  has had no goal yet
moving   on the way to their goal, also during a stop
arrived  rests at their goal
=======  ====================================================
"""

from __future__ import annotations

import math
from collections.abc import Sequence
from contextlib import suppress
from typing import Final, Literal

from agents.belief.locating.lying_detector import AGAIN_S
from agents.belief.team.self_report import SelfReport
from agents.core.briefing import Rates
from agents.core.naming import Naming
from agents.core.periodic import EARLY_S
from agents.core.postures import is_on_floor, pace_at
from agents.core.records import Aimed, Hindered, LogLine
from agents.core.role import Drive, Effect, Event, Heard, Publish, Record, Woken
from agents.core.wording import describe_place
from agents.driver import patience_s
from agents.hardware.path_follower import STANDING, Leg, PathFollower, Routes, Unreachable
from agents.mission import Accompanying, OnDemand, PersonTraits, Replay
from agents.simulated.person.barred_way import BarredWay
from agents.simulated.person.heeding import Heeding
from agents.simulated.person.passing import Passing
from agents.simulated.person.routine import Routine
from agents.simulated.person.storey_walk import StoreyWalk
from agents.simulated.person.straying import Straying
from agents.simulated.person.way_come import WayCome
from agents.simulated.person.whims import Whims
from planning.environment import Environment
from planning.environment.certain_sight import pulled_inside
from protocol.keys import AGENT
from protocol.messages import Goal, GoalReply, Intent, LyingReport, Mode, Point, State

REMEMBERED_GOALS: Final = 256
"""Number of replies that are kept, so that a repeated goal is answered again but not walked again."""

NOTHING_TO_DO_S: Final = 1.0
"""Time until a behaviour without a goal is asked again."""

WATCHES_S: Final = 0.2
"""Time until the behaviour of a person who accompanies another is asked again."""

GIVES_UP_S: Final = 30.0
"""The person gives up a goal of their own if advice has held them for this time. They go on waiting if the advice says
how long the wait will last."""

SECOND_THOUGHT_S: Final = 0.5
"""While the person walks to a goal of their own, the behaviour is asked for another goal at this interval."""


class TrackedAgent:
    """Walks from goal to goal. An operator's goal interrupts the behaviour, which resumes afterwards.

    Args:
        person: gives speed, radius, rests and manners, and says whether the person announces.
        rates: the rates of the reports.
        seed: determines the stops, turns and straying.
        free: where the person's centre can be: the map inflated by their radius.
        routes: the shortest paths in ``free``.
        routine: the source of the person's own goals.
        passing: steers the person past robots.
        now_s: the present time by the person's clock.
        heeding: makes the person follow the advice. If None, the person ignores advice.
        name: the person's name.
    """

    hears = frozenset({"goal", "state"})

    def __init__(
        self,
        person: PersonTraits,
        rates: Rates,
        seed: int,
        free: Environment,
        routes: Routes,
        routine: Routine,
        passing: Passing,
        now_s: float = 0.0,
        heeding: Heeding | None = None,
        name: str = AGENT,
    ) -> None:
        self._name = name
        self._next_lying_report_s = -math.inf
        self._person = person
        self._seed = seed
        self._announces = person.announces
        self._report = SelfReport(rates, "tracked_agent", person.radius_m, now_s)

        self._free = free
        self._routine = routine
        self._passing = passing
        self._follower = self._follow(routes)

        behaviour = person.behaviour
        self._pause_s, self._idle_until_s = (
            (0.0, 0.0) if isinstance(behaviour, OnDemand | Replay) else (behaviour.pause_s, behaviour.start_after_s)
        )
        self._asks_again_s = WATCHES_S if isinstance(behaviour, Accompanying) else NOTHING_TO_DO_S

        self._ordered: Point | None = None
        """An operator's goal that the person has yet to begin."""
        self._errand: Literal["own", "ordered", "aside"] = "own"
        """The kind of the present goal: the person's own, an operator's, or a step out of a robot's way."""
        self._goal: Point | None = None
        """The goal that was recorded last."""
        self._postponed: Point | None = None
        """The operator's goal that the person resumes after stepping aside."""
        self._answers: dict[tuple[str, str], GoalReply] = {}

        self._patience_s = patience_s(rates.control_hz)
        self._mode: Mode = "waiting"
        self._reconsiders_s = -math.inf
        """The time from which the behaviour may be asked for another goal."""
        self._leg: Leg = STANDING
        self._leg_ends_s = math.inf
        self._logs: list[Effect] = []

        self._heeding = heeding
        self._trail = WayCome(routes, person.speed_m_s, free.building)
        self._storeys = None if free.building is None else StoreyWalk(free.building)
        self._held_s = math.inf
        """The time since which advice has kept the person from their goal."""
        self._whims = Whims(person.manners, self._seed)
        self._turned_from: Point | None = None
        """The goal that the person resumes after a random turn back."""

        self._waits = False
        """Whether the person waited for a robot at the last step."""
        self._barred = BarredWay(free, routes)
        self._is_held_up = False
        """Whether the last record says that robots hold the person up."""

        self.called_to: Point | None = None
        """A position at which the person has to stand for a moment, or None. It overrides their goal and the advice."""
        self._aside = PathFollower(routes, person.speed_m_s, free.building)
        self._called: Point | None = None
        self._is_leaving = False
        """Whether the person has said that they are leaving, and so chooses no goals."""

    @property
    def next_s(self) -> float:
        """The time at which a report is due, or a leg or a rest ends. An operator's new goal is due at once."""
        if self._ordered is not None:
            return -math.inf
        wake_s = self._report.next_s if self._heeding is None else min(self._report.next_s, self._heeding.next_s)
        return min(wake_s, self._leg_ends_s, math.inf if self._mode == "moving" else self._idle_until_s)

    def handle(self, event: Event, now_s: float) -> Sequence[Effect]:
        """Answer goals when they arrive; walk when woken."""
        if self._heeding is not None:
            self._heeding.listen(now_s)
        match event:
            case Woken(position):
                return self._advance(now_s, position)
            case Heard(address, envelope) if isinstance(envelope.body, Goal):
                return self._answer(address.speaker, envelope.body)
            case Heard(_, envelope) if isinstance(envelope.body, State):
                self._passing.hear(envelope.sender, envelope.body, now_s)
                return ()
            case _:
                return ()

    def send(self, goal: Point) -> None:
        """Send the person to a goal as an operator would, unless they already walk to a goal that is not their own."""
        if self._errand == "own" or self._mode != "moving":
            self._ordered = goal

    def leave(self, entrance: Point, is_leaving: bool) -> None:
        """Let the person walk to the entrance and stay there. If ``is_leaving`` is false, they resume their goals."""
        if is_leaving:
            self._ordered = entrance
        elif self._is_leaving:
            self._follower.stop()
            self._mode = "arrived"
            self._ordered = None
            self._postponed = None
            self._turned_from = None
        self._is_leaving = is_leaving

    def path_from(self, position: Point) -> Sequence[Point]:
        """The rest of the person's path to their goal."""
        return self._follower.remaining(position)

    def use_floor(self, free: Environment, routes: Routes, passing: Passing, position: Point, now_s: float) -> None:
        """Go on from a position on a floor that has changed. The other arguments are as for the class."""
        goal = self._follower.target
        self._free = free
        self._passing = passing
        self._follower = self._follow(routes)
        self._aside = PathFollower(routes, self._person.speed_m_s, free.building)
        self._called = None
        self._barred.use_floor(free, routes)
        self._trail = WayCome(routes, self._person.speed_m_s, free.building)
        if self._mode == "moving" and goal is not None:
            self._go(position, goal, now_s)

    def _follow(self, routes: Routes) -> PathFollower:
        person = self._person
        if person.manners.strays_m:
            routes = Straying(routes, self._free, person.manners.strays_m, self._seed)
        return PathFollower(routes, person.speed_m_s, self._free.building)

    def _answer(self, operator: str, goal: Goal) -> Sequence[Effect]:
        asked = (operator, goal.correlation)
        known = self._answers.get(asked)
        if known is not None:
            return (Publish(known),)

        where = describe_place(goal.goal, self._free.rooms)
        if self._free.contains([goal.goal])[0]:
            reply = GoalReply(correlation=goal.correlation, accepted=True)
            who = Naming.of({AGENT: self._person}).the
            log = Record(LogLine(level="info", text=f"{operator} sends {who} to {where}"))
            self._ordered = goal.goal
        else:
            reason = (
                f"the goal {where} is outside the map or closer than {self._person.radius_m:.2f} m "
                "to a wall: choose a point in free space"
            )
            reply = GoalReply(correlation=goal.correlation, accepted=False, reason=reason)
            log = Record(LogLine(level="warning", text=f"refused a goal from {operator}: {reason}"))

        self._answers[asked] = reply
        if len(self._answers) > REMEMBERED_GOALS:
            del self._answers[next(iter(self._answers))]
        return (Publish(reply), log)

    def _advance(self, now_s: float, position: Point) -> Sequence[Effect]:
        self._whims.note(position, now_s)
        self._decide(now_s, position)
        self._waits = False
        self._leg = self._step(position, now_s)

        rides_to = None
        if self._storeys is not None:
            goes_back = self._heeding is not None and self._heeding.counsel == "back"
            follower = self._trail.follower if goes_back else self._follower
            self._leg = self._storeys.slow(self._leg, position)
            rides_to = self._storeys.ride(follower, position, now_s)

        if (pace := pace_at(self._person.manners.postures, self._person.speed_m_s, now_s)) < 1.0:
            x_m_s, y_m_s = self._leg.velocity
            lasts_s = self._leg.lasts_s
            self._leg = Leg((pace * x_m_s, pace * y_m_s), lasts_s / pace) if pace else STANDING

        if self._announces and is_on_floor(self._person.manners.postures, now_s) and now_s >= self._next_lying_report_s:
            self._next_lying_report_s = now_s + AGAIN_S  # nobody ranges this person, so only their device can report it
            self._logs.append(Publish(LyingReport(agent=self._name, why="low_tag", since_s=now_s)))
        self._record_hold_up(position, now_s)

        if self._mode == "moving" and self._follower.arrived:
            if self._turned_from is None:
                self._rest(position, now_s)
            else:
                goal = self._turned_from
                self._turned_from = None
                self._go(position, goal, now_s)

        effects = self._logs
        self._logs = []
        effects.append(Drive(self._leg.velocity, min(self._leg.lasts_s, self._patience_s), rides_to=rides_to))
        intent = Intent(
            position=position,
            velocity=self._leg.velocity,
            mode=self._mode,
            goal=self._follower.target if self._person.tells_route else None,
            path=self._follower.remaining(position) if self._person.tells_route else (),
        )
        self._leg_ends_s = now_s + self._leg.lasts_s if self._leg != STANDING else math.inf
        effects += self._report.due(now_s, intent, silent=not self._announces)
        return effects

    def _step(self, position: Point, now_s: float) -> Leg:
        """Return the next leg: towards the goal at the advised pace, or back along the path that the person walked."""
        heeding = self._heeding
        before = self._called
        self._called = self.called_to
        if self._called is not None:
            if self._called != before:
                self._aside.stop()
                with suppress(Unreachable):
                    self._aside.go(position, self._called)
            return self._steer(self._aside, position, now_s)
        if before is not None and self._mode == "moving" and self._follower.target is not None:
            self._go(position, self._follower.target, now_s)

        if heeding is None:
            return STANDING if self._whims.stands(now_s) else self._steer(self._follower, position, now_s)
        self._logs += heeding.record(has_goal=self._mode == "moving")

        if heeding.is_free:
            self._trail.left_limit = None
        if heeding.is_at_limit and self._mode == "moving":
            self._turn_back(heeding, position, now_s)
        self._held_s = (
            math.inf if heeding.pace or heeding.expects_robot or self._mode != "moving" else min(self._held_s, now_s)
        )
        if now_s > self._held_s + GIVES_UP_S and self._errand == "own":
            self._follower.stop()
            self._rest(position, now_s)

        if heeding.counsel == "back" and not heeding.steps_back:
            end = heeding.returns_to or (self._trail.entrance if heeding.leaves else None)
            follower = self._trail.back(position, end and self._make_free(end), self._passing.is_taken)
            return self._steer(follower, position, now_s)
        if (place := heeding.waits_at()) is not None and self._mode == "moving":
            return self._steer(self._trail.towards(position, self._make_free(place)), position, now_s)

        if self._trail.forward(position) and self._mode == "moving" and self._follower.target is not None:
            self._go(position, self._follower.target, now_s)
        if not heeding.pace:
            self._passing.stop_waiting()
            return STANDING
        if self._whims.stands(now_s):
            return STANDING
        leg = self._steer(self._follower, position, now_s)
        return Leg((heeding.pace * leg.velocity[0], heeding.pace * leg.velocity[1]), leg.lasts_s / heeding.pace)

    def _make_free(self, place: Point) -> Point:
        """The nearest position at which the person can stand. Advice names rounded positions, on the team's map."""
        x, y = pulled_inside(self._free, place)[0].tolist()
        return x, y

    def _turn_back(self, heeding: Heeding, position: Point, now_s: float) -> None:
        """Go on if the goal lies back along the walked path. Otherwise give up the goal, if it is the person's own."""
        if self._trail.leads_back(position, self._follower.remaining(position)):
            heeding.turn_back()
            self._trail.left_limit = self._trail.left_limit or position
        elif self._errand == "own":
            self._follower.stop()
            self._rest(position, now_s)

    def _steer(self, follower: PathFollower, position: Point, now_s: float) -> Leg:
        leg = self._passing.steer(follower, position, now_s)
        self._waits = self._passing.waits_for_robot
        if self._waits:
            self._barred.wait(follower.remaining(position))
        return leg

    def _record_hold_up(self, position: Point, now_s: float) -> None:
        if self._barred.holds_up and not self._waits:
            self._barred.look(position, self._passing.robots(), self._passing.robot_apart_m, now_s)
        if self._barred.holds_up != self._is_held_up:
            self._is_held_up = self._barred.holds_up
            self._logs.append(Record(Hindered(waits=self._is_held_up, position=position)))

    def _decide(self, now_s: float, position: Point) -> None:
        """Begin an operator's goal at once. Begin any other goal when the person is idle and has rested.

        If a robot blocks the path for long, the person steps aside. They then resume an operator's goal, or a goal of
        their script.
        """
        if self._ordered is not None:
            goal = self._ordered
            self._ordered = None
            self._postponed = None
            self._errand = "ordered"
            self._turned_from = None
            self._set_out(position, goal, now_s)
        elif self._mode == "moving":
            aside = self._passing.step_aside(position, now_s)
            if aside is not None:
                if self._errand == "ordered":
                    self._postponed = self._turned_from or self._follower.target
                self._errand = "aside"
                self._turned_from = None
                self._go(position, aside, now_s)
            elif self._turned_from is not None:
                return
            elif self._errand != "aside" and (back := self._whims.turn()) and self._free.contains([back])[0]:
                self._turned_from = self._follower.target
                self._go(position, back, now_s)
            elif self._errand == "own" and now_s >= self._reconsiders_s:
                self._reconsiders_s = now_s + SECOND_THOUGHT_S
                if (other := self._routine.reconsider(position)) is not None:
                    self._set_out(position, other, now_s)

        elif now_s >= self._idle_until_s - EARLY_S:
            self._errand = "own" if self._postponed is None else "ordered"
            chosen = self._postponed or (None if self._is_leaving else self._routine.choose(position))
            self._postponed = None
            if chosen is None:
                self._idle_until_s = now_s + self._asks_again_s
            else:
                self._set_out(position, chosen, now_s)

    def _set_out(self, position: Point, goal: Point, now_s: float) -> None:
        self._record_goal(position, goal)
        self._go(position, goal, now_s)

    def _record_goal(self, position: Point, goal: Point | None) -> None:
        if goal != self._goal:
            self._goal = goal
            self._logs.append(Record(Aimed(goal=goal, position=position)))

    def _go(self, position: Point, goal: Point, now_s: float) -> None:
        try:
            self._follower.go(position, goal)
            self._mode = "moving"
        except Unreachable as problem:
            self._log("warning", f"abandoned the goal {describe_place(goal, self._free.rooms)}: {problem}")
            self._rest(position, now_s)
            self._idle_until_s = now_s + NOTHING_TO_DO_S

    def _rest(self, position: Point, now_s: float) -> None:
        if self._errand != "aside":
            self._record_goal(position, None)
        self._mode = "arrived"
        self._turned_from = None
        self._idle_until_s = max(self._idle_until_s, now_s + self._pause_s)
        if self._errand == "own":
            self._routine.reached()

    def _log(self, level: Literal["info", "warning"], text: str) -> None:
        self._logs.append(Record(LogLine(level=level, text=text)))
