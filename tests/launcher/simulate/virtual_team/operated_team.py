"""A simulated team that takes an operator's orders."""

from __future__ import annotations

from typing import Any

from agents.mission import Scripted
from agents.peer.composition import Casting
from launcher.simulate.virtual_team.simulation import SimulatedTeam
from planning.environment import Environment
from protocol.buses.bus import BusEvent, Received
from protocol.keys import Address
from protocol.messages import (
    AlarmReport,
    DeploymentOrder,
    Envelope,
    OperatorOrder,
    OrderReply,
    Point,
    RobotTask,
    State,
    decode,
    encode,
)
from tests.missions import make_mission

CORNER = Environment([(0, 0), (12, 0), (12, 3), (3, 3), (3, 12), (0, 12)], name="corner")
"""Two corridors that meet at a right angle: from the end of one to the end of the other takes one relay."""


class Trial:
    """A team whose agent walks around the corner and back, and an operator."""

    def __init__(
        self, agent: Point = (1.5, 8.0), start_after_s: float = 1.0, floor: Environment = CORNER, **settings: Any
    ) -> None:
        mission = make_mission(
            (1.5, 11.0),
            agent,
            [(0.7, 11.0), (2.3, 11.0), (1.5, 9.5)],
            seed=1,
            behaviour=Scripted(goals=((11.0, 1.5), (1.5, 8.0)) * 3, pause_s=1.0, start_after_s=start_after_s),
            **settings,
        )
        mission = mission.with_fleet(mission.fleet) if mission.fleet else mission
        self.team = SimulatedTeam(mission, Casting(mission, floor), lambda *_: None)
        self.replies: list[tuple[str, OrderReply]] = []
        self.order: DeploymentOrder | None = None
        self.modes: dict[str, str] = {}
        self.alarms: set[str] = set()
        """The texts of all alarms so far."""
        self._bus = self.team.network.attach("visitor", self._hear, operator=True)
        self._sequence = 0

    def _hear(self, event: BusEvent) -> None:
        if isinstance(event, Received):
            envelope = decode(event.payload)
            match envelope.body:
                case OrderReply():
                    self.replies.append((envelope.sender, envelope.body))
                case DeploymentOrder():
                    self.order = envelope.body
                case AlarmReport(alarms=alarms):
                    self.alarms |= {one.text for one in alarms}
                case State(mode=mode):
                    self.modes[envelope.sender] = mode

    def ask(self, correlation: str, **order: Any) -> OrderReply:
        """Send an order four times a second until it is answered."""
        key = Address("team", "visitor", "order", operator=True).key
        for _ in range(40):
            self._sequence += 1
            body = OperatorOrder(correlation=correlation, **order)
            self._bus.publish(
                key,
                encode(Envelope(sender="visitor", incarnation=0, sequence=self._sequence, sent_at_s=0.0, body=body)),
            )
            self.run(0.25)
            for _, reply in self.replies:
                if reply.correlation == correlation:
                    return reply
        raise AssertionError(f"nobody answers {correlation}")

    def run(self, for_s: float) -> None:
        self.team.time.run_until(self.team.time.now_s + for_s)

    def task_of(self, robot: str) -> RobotTask:
        assert self.order is not None
        return next(task for task in self.order.tasks if task.robot == robot)

    def places(self) -> dict[str, Point]:
        return {name: peer.place for name, peer in self.team.peers.items() if name.startswith("robot")}
