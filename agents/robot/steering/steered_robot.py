"""The component of a robot's process that steers: it turns tasks and teammates' reports into commands and ``state``.

The control period itself is in :mod:`agents.robot.steering.control_step`. This module adds timing, messages and log
lines.
"""

from __future__ import annotations

import math
from collections.abc import Callable, Iterable
from typing import Final

from msgspec import UNSET, structs

from agents.belief.links.silences import Silences
from agents.belief.team.direction import Direction, Directive
from agents.belief.team.latest_reports import PassOn
from agents.belief.team.self_report import SelfReport
from agents.belief.team.standing_orders import StandingOrders
from agents.belief.tracking.sightings import SeenPerson
from agents.core.briefing import Rates, RobotTraits
from agents.core.naming import PERSONS, Naming
from agents.core.periodic import EARLY_S, Rhythm
from agents.core.records import LogLine, Obeyed, Weighed
from agents.core.role import Effect, Event, Heard, Record, Woken
from agents.core.wording import describe_braking, describe_hold_up, describe_late_odometry, describe_straying
from agents.hardware.troubles import Troubles
from agents.robot.steering.control_step import DriverSeat, PartView
from protocol.messages import Gap, MapRevision, Point, RobotTask, State

JOINS_S: Final = 1.5
"""Longest time that a leader needs to give a task to a robot that it hears again."""

WEIGH_S: Final = 0.5
"""Time between two records of the costs of the robot's motion."""

RETREATS: Final = "no leader: retreating to where one was last heard"
"""The log line of a robot that begins to retreat."""

WARY_M: Final = 5.0
"""A robot is *wary* if it expects an unheard teammate behind any corner. A robot with a leader is wary only within this
distance of a gap in the chain, or of the teammate's last known position."""


class SteeredRobot:
    """Connects a robot's steering with its tasks and the team's messages.

    Args:
        robot: the robot's traits.
        rates: the rates of the robot's commands and reports.
        name: the robot's name.
        seat: runs the robot's control periods.
        direction: has the tasks, and says for how long they are valid.
        silences: knows which members are unheard. It is told where this robot's scanner has found them.
        orders: the leader's orders; the leader may be this robot.
        revision: returns the revision of the current map.
        now_s: the present time.
        pass_on: returns the last reports of silent peers.
        naming: how log lines refer to the persons.
    """

    hears = frozenset({"state"})

    def __init__(
        self,
        robot: RobotTraits,
        rates: Rates,
        name: str,
        seat: DriverSeat,
        direction: Direction,
        silences: Silences,
        orders: StandingOrders,
        revision: Callable[[], MapRevision],
        now_s: float,
        pass_on: PassOn = lambda _: UNSET,
        naming: Naming = PERSONS,
    ) -> None:
        self._pass_on = pass_on
        self._naming = naming
        self.state: State | None = None
        """The robot's last report; None while it has no pose."""
        self.said: State | None = None
        """The robot's last report, even if the robot has no pose."""
        self.seen_person: SeenPerson | None = None
        """The person whom the robot's last scan shows."""
        self._name = name
        self._seat = seat
        self._direction = direction
        self._orders = orders
        self._revision = revision
        self._report = SelfReport(rates, "robot", robot.radius_m, now_s)
        self._period_s = 1.0 / rates.control_hz
        self._steered_s = -math.inf
        self._has_footprint = bool(robot.footprint)
        self._silences = silences
        self._complaint = ""
        self._troubles = Troubles(name)
        self._weighing = Rhythm(WEIGH_S, now_s)
        self._weighed = Weighed(costs={})
        self._obeyed: Obeyed | None = None
        self._given: tuple[RobotTask, str, float] | None = None
        """The last task, who gave it, and when it was last in force."""

    @property
    def next_s(self) -> float:
        """When the next control period begins."""
        return self._report.next_s

    def handle(self, event: Event, now_s: float) -> Iterable[Effect]:
        """Take note of the teammates' intentions; steer and report once in each control period."""
        if isinstance(event, Heard) and isinstance(state := event.envelope.body, State):
            self._seat.teammates.hear(event.envelope.sender, state.position, state.driving, now_s, state.path)
            self._seat.strangers.hear(event.envelope.sender, state, now_s)
        elif isinstance(event, Woken) and now_s >= self.next_s - EARLY_S:
            # Steering between two reports would release reserved area, and request more, without telling the leader.
            is_due = self._report.is_body_due(now_s) and now_s >= self._steered_s + 0.5 * self._period_s
            if self.said is not None and not is_due:
                return self._report.due(now_s, self.said)  # only a heartbeat is due
            return self.steer(event, now_s)
        return ()

    def steer(self, woken: Woken, now_s: float) -> list[Effect]:
        """Run one control period. The first effect is the command for the body."""
        current = self._direction.current(now_s)
        latest = self._orders.latest
        tasks, lease_s = ((), 0.0) if current is None else (self._tasks_by(current[0], now_s), current[1])
        part = self._view_part(woken.position, None if current is None else current[0].gap, now_s)
        had_strayed = self._seat.has_strayed
        command, state = self._seat.drive(
            woken, tasks, lease_s, now_s, is_held=self._orders.holds(self._name), part=part
        )
        self._silences.note_sightings(state.sightings, now_s)

        # Complete the report with the fields that only the robot's process knows.
        turns_back = state.mode == "retreating" and (self.said is None or self.said.mode != "retreating")
        self._steered_s = now_s
        has_braked_well = self.said is None or self.said.brakes_m_s2 is None
        has_begun = state.mode == "retreating" or tasks or (latest is not None and latest.decision)
        seen = self.seen_person
        self.said = state = structs.replace(
            state,
            mode=state.mode if has_begun else "waiting",
            obeying=None if latest is None else latest.authority,
            map_revision=self._revision(),
            person_at=None if seen is None else seen.position,
            person=seen.name if seen is not None and seen.is_named else UNSET,
            passed_on=self._pass_on(now_s),
            heading_rad=round(woken.heading_rad, 2) if self._has_footprint and woken.heading_rad is not None else None,
        )
        self.state = None if woken.lost else state

        # Log what has changed, and record the costs and the task.
        lines: list[Effect] = [Record(LogLine(level="warning", text=RETREATS))] if turns_back else self._explain(state)
        if has_braked_well and state.brakes_m_s2 is not None:
            lines.append(Record(LogLine(level="warning", text=describe_braking(self._name))))
        if self._seat.has_strayed and not had_strayed:
            lines.append(Record(LogLine(level="warning", text=describe_straying(self._name))))
        delay_s = self._seat.odometry_delay_s
        self._troubles.judge("odometry", "" if delay_s is None else describe_late_odometry(delay_s), now_s)
        lines += map(Record, self._troubles.take())
        if self._weighing.due(now_s) and (self._seat.costs or self._weighed.costs):
            costs = {name: round(cost, 2) for name, cost in self._seat.costs.items() if math.isfinite(cost)}
            self._weighed = Weighed(costs=costs)
            lines.append(Record(self._weighed))
        lines += self._record_task(state)

        return [command, *lines, *self._report.due(now_s, state, calm=self._orders.is_calm(now_s))]

    def _record_task(self, state: State) -> list[Effect]:
        """Record the task that the robot has obeyed, if that has changed."""
        task = self._seat.obeyed
        before = self._obeyed
        leader = None if task is None or self._given is None or state.mode == "retreating" else self._given[1]
        self._obeyed = Obeyed(task=task, leader=leader)
        return [] if self._obeyed == before else [Record(self._obeyed)]

    def _tasks_by(self, directive: Directive, now_s: float) -> tuple[RobotTask, ...]:
        """The tasks of all robots by a leader's directive.

        A robot that has just joined another partition keeps its last task, until the new leader has planned with it.
        """
        own = next((one for one in directive.tasks if one.robot == self._name), None)
        if own is not None:
            self._given = own, directive.term.leader, now_s
        elif self._given is not None and self._direction.drives_in_parts:
            task, leader, given_s = self._given
            if leader != directive.term.leader and now_s < given_s + JOINS_S:
                return (*directive.tasks, task)
        return directive.tasks

    def _view_part(self, position: Point, gap: Gap | None, now_s: float) -> PartView:
        """What the robot at a position knows about its partition, and whether it has to expect unheard teammates."""
        unheard = self._silences.names(now_s)
        apart_m = self._seat.space.from_above_m
        # Two partitions hear each other well before one leader reserves the areas of both.
        meets = any(apart_m(position, one) < WARY_M for one in self._seat.strangers.locate_heard(unheard))
        if not unheard:
            return PartView(is_wary=meets)

        freed = [one.robot for one in self._orders.instructions if one.what == "free" and one.robot]
        last = self._silences.unaccounted(now_s, freed)
        is_near = any(apart_m(position, one) < WARY_M for one in (*last, *(() if gap is None else (gap.position,))))
        # A robot that a scanner has found may only have lost its radio, and may have driven on since.
        is_unled = bool(self._silences.absent(now_s, freed)) and not self._direction.is_led(now_s)
        is_cut_off = gap is not None and self._silences.lacks_base(now_s)
        is_wary = meets or is_unled or (bool(last) and is_near)
        return PartView(unheard, is_wary, is_cut_off, freed, self._silences.wrecks(now_s, freed))

    def _explain(self, state: State) -> list[Effect]:
        """Log once why the robot is blocked or stuck."""
        driving = state.driving
        if driving is None or driving.activity not in ("blocked", "stuck"):
            self._complaint = ""
        elif driving.activity != self._complaint:
            self._complaint, text = driving.activity, describe_hold_up(self._name, driving, naming=self._naming)
            return [Record(LogLine(level="warning" if driving.activity == "stuck" else "info", text=text))]
        return []
