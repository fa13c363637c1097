"""A robot that steers itself, as a part of its peer: it takes tasks and reports, and gives commands and ``state``."""

from __future__ import annotations

import math
from collections.abc import Callable, Iterable
from typing import Final

from msgspec import structs

from agents.briefing import Rates, RobotTraits
from agents.records import LogLine
from agents.rhythm import EARLY_S
from agents.role import Drive, Effect, Event, Heard, Record, Woken
from agents.steering.driver_seat import DriverSeat
from agents.team.allegiance import Allegiance
from agents.team.self_report import SelfReport
from agents.team.standing_orders import StandingOrders
from agents.wording import describe_hold_up
from protocol.messages import MapRevision, Point, State

TURNS_S: Final = 0.5
"""A robot without a pose may turn on the spot for so long on one command."""

RETREATS: Final = "no leader: retreating to where one was last heard"


class SteeredRobot:
    """Connects a robot's steering with its tasks and the team's messages.

    Args:
        robot: its traits.
        rates: of its commands and reports.
        name: of this robot.
        seat: steers it.
        allegiance: knows until when orders are in force.
        orders: the leader's orders; the leader may be this robot.
        revision: returns that of the map in force.
        now_s: the present time.
    """

    hears = frozenset({"state"})

    def __init__(
        self,
        robot: RobotTraits,
        rates: Rates,
        name: str,
        seat: DriverSeat,
        allegiance: Allegiance,
        orders: StandingOrders,
        revision: Callable[[], MapRevision],
        now_s: float,
    ) -> None:
        self.state: State | None = None
        """The robot's last report; None while it has no pose."""
        self.said: State | None = None
        """The robot's last report, also without a pose."""
        self.person_at: Point | None = None
        """Where its last scan shows the person."""
        self._name, self._seat, self._allegiance, self._orders = name, seat, allegiance, orders
        self._revision, self._report = revision, SelfReport(rates, "robot", robot.radius_m, now_s)
        self._period_s, self._braking_s = 1.0 / rates.control_hz, robot.braking_s
        self._steered_s = self._drove_s = -math.inf
        self._complaint = ""

    @property
    def next_s(self) -> float:
        """When the next control period begins."""
        return self._report.next_s

    def handle(self, event: Event, now_s: float) -> Iterable[Effect]:
        """Take note of the teammates' intentions; steer and report once in each control period."""
        if isinstance(event, Heard) and isinstance(state := event.envelope.body, State):
            intention = () if state.driving is None else state.driving.intention
            self._seat.teammates.hear(event.envelope.sender, state.position, intention, now_s)
        elif isinstance(event, Woken) and now_s >= self.next_s - EARLY_S:
            if self.said is not None and now_s < self._steered_s + 0.5 * self._period_s:
                return self._report.due(now_s, self.said)  # only a heartbeat is due
            return self._live(event, now_s)
        return ()

    def _live(self, woken: Woken, now_s: float) -> list[Effect]:
        orders, latest = self._orders.in_force(now_s), self._orders.latest
        lease_s = 0.0 if orders is None else self._allegiance.obeyed_until_s - now_s
        tasks = () if orders is None else orders.tasks
        command, state = self._seat.drive(woken, tasks, lease_s, now_s, may_retreat=not self._is_held())
        turns_back = state.mode == "retreating" and (self.said is None or self.said.mode != "retreating")
        self._steered_s, self._drove_s = now_s, now_s if command.velocity != (0.0, 0.0) else self._drove_s
        if woken.lost and self._may_turn(now_s):
            command = Drive((0.0, 0.0), min(TURNS_S, lease_s), may_turn=True)
        self.said = state = structs.replace(
            state,
            mode=state.mode if state.mode == "retreating" or (latest is not None and latest.decision) else "waiting",
            obeying=None if latest is None else latest.authority,
            map_revision=self._revision(),
            person_at=self.person_at,
        )
        self.state = None if woken.lost else state
        lines = [Record(LogLine(level="warning", text=RETREATS))] if turns_back else self._explain(state)
        return [command, *lines, *self._report.due(now_s, state, calm=self._orders.is_calm(now_s))]

    def _may_turn(self, now_s: float) -> bool:
        """Whether the body stands, a leader's orders are in force, and no operator holds the team or this robot."""
        stands = now_s >= self._drove_s + self._braking_s + 2.0 * self._period_s
        return stands and self._orders.in_force(now_s) is not None and not self._is_held()

    def _is_held(self) -> bool:
        """Whether an operator has stopped the team or this robot, by the last orders that it knows."""
        return self._orders.latest is not None and any(
            one.what in ("hold", "leave", "free") and one.agent is None and one.robot in (None, self._name)
            for one in self._orders.latest.instructions
        )

    def _explain(self, state: State) -> list[Effect]:
        """Log once why the robot is blocked or stuck."""
        driving = state.driving
        if driving is None or driving.activity not in ("blocked", "stuck"):
            self._complaint = ""
        elif driving.activity != self._complaint:
            self._complaint, text = driving.activity, describe_hold_up(self._name, driving)
            return [Record(LogLine(level="warning" if driving.activity == "stuck" else "info", text=text))]
        return []
