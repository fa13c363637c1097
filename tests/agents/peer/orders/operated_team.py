"""A team that locates a person by their steps, and its operator."""

from __future__ import annotations

from pathlib import Path

import pytest
from msgspec import structs

from agents.peer.composition import Casting
from agents.simulated.person.phone import SimulatedPhone
from launcher.describe.scenario_file.preparation import prepare
from launcher.simulate.virtual_team.simulation import SimulatedTeam
from protocol.buses.bus import BusEvent, Received
from protocol.keys import Address
from protocol.messages import AlarmReport, AnyBody, Envelope, OperatorOrder, OrderReply, decode, encode


class Operated:
    """A team in virtual time, and an operator who hears it."""

    def __init__(self, folder: Path, scenario: str) -> None:
        (file := folder / "walk.toml").write_text(scenario)
        ready = prepare(file, lambda _: None)
        self.mission = structs.replace(ready.mission, epoch_unix_s=9e8)
        self.building = ready.environment.building
        self.team = SimulatedTeam(self.mission, Casting(self.mission, ready.environment), lambda *_: None)
        self.latest: dict[type, AnyBody] = {}
        kinds = ("estimate", "alarm", "chain", "order_reply")
        self._bus = self.team.network.attach("visitor", self._hear, operator=True, kinds=kinds)
        self._sequence = 0

    def _hear(self, event: BusEvent) -> None:
        if isinstance(event, Received):
            body = decode(event.payload).body
            self.latest[type(body)] = body

    def run(self, for_s: float) -> None:
        self.team.time.run_until(self.team.time.now_s + for_s)

    def locate(self, **fields: object) -> OrderReply:
        """Give the order, as a program without a clock does unless ``given_s`` is among the fields."""
        order = OperatorOrder(what="locate", correlation=f"order-{self._sequence}", **fields)
        self.latest.pop(OrderReply, None)
        for _ in range(20):
            self._sequence += 1
            envelope = Envelope(sender="visitor", incarnation=0, sequence=self._sequence, sent_at_s=0.0, body=order)
            self._bus.publish(Address(self.mission.team, "visitor", "order", operator=True).key, encode(envelope))
            self.run(0.25)
            if OrderReply in self.latest:
                return self.latest[OrderReply]
        raise AssertionError("nobody answers")

    @property
    def alarms(self) -> dict[str, str]:
        return {one.cause: one.remedy for one in self.latest[AlarmReport].alarms}


def darken_phone(monkeypatch: pytest.MonkeyPatch, since_s: float, until_s: float) -> None:
    read = SimulatedPhone.read

    def read_unless_dark(phone, position, now_s):
        readings = read(phone, position, now_s)
        return [] if since_s < now_s < until_s else readings

    monkeypatch.setattr(SimulatedPhone, "read", read_unless_dark)
