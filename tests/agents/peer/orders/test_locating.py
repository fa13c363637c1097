"""An operator says where a person with steps is: the track begins anew there, and nothing else changes."""

from __future__ import annotations

import math
from pathlib import Path

import pytest
from msgspec import structs

from agents.mission import brief
from agents.peer.composition import Casting
from agents.peer.orders.objections import object_to_form
from agents.simulated.person.phone import SimulatedPhone
from launcher.describe.scenario_file.preparation import prepare
from launcher.simulate.virtual_team.simulation import SimulatedTeam
from protocol.buses.bus import BusEvent, Received
from protocol.keys import Address
from protocol.messages import (
    AlarmReport,
    AnyBody,
    ChainReport,
    Envelope,
    EstimateReport,
    Instruction,
    OperatorOrder,
    OrderReply,
    decode,
    encode,
)
from protocol.orders.entering import with_instruction
from protocol.orders.ledger import Ledger
from tests.agents.belief.tracking.stepped_walk import force_loss
from tests.launcher.crew_messages import CREW
from tests.missions import make_mission
from tests.test_steps import ROBOTS, ROUTERS_ALONE, UPSTAIRS

STEPPING = CREW.with_crew(
    {name: structs.replace(one, steps=name == "anna") for name, one in CREW.person_traits.items()}
)
ANNOUNCING = make_mission((1.0, 1.0), (3.0, 2.0), [(2.0, 1.0)])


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


@pytest.mark.long
def test_a_lost_track_raises_an_alarm_and_goes_on_from_where_the_operator_says(tmp_path, monkeypatch):
    darken_phone(monkeypatch, 1.5, 9.0)
    force_loss(monkeypatch, lambda place: place.age_s > 2.5)
    scene = Operated(tmp_path, ROUTERS_ALONE.replace("[[16.0,", "[[22.0,"))
    person = scene.team.peers["agent"]
    scene.run(8.5)
    assert scene.latest[EstimateReport].track.is_lost
    assert "sightline order locate X,Y" in scene.alarms["track_lost"]

    given_at = person.place
    assert scene.locate(place=given_at).accepted
    scene.run(4.0)
    estimate = scene.latest[EstimateReport]
    assert math.dist(given_at, person.place) > 4.0
    assert not estimate.track.is_lost
    assert math.dist(estimate.track.position, person.place) < estimate.track.radius_m
    assert math.dist(estimate.track.path[0], given_at) < 2.0
    assert (estimate.center, estimate.outline) == (None, ())
    assert "track_lost" not in scene.alarms
    assert (scene.latest[ChainReport].orders, scene.latest[ChainReport].instructions) == ((), ())


@pytest.mark.long
def test_the_order_names_a_storey_and_is_refused_off_the_floor_or_when_it_is_old(tmp_path):
    scene = Operated(tmp_path, UPSTAIRS.replace("start_after_s = 3", "start_after_s = 20"))
    scene.run(1.5)
    upstairs = scene.building.place((12.0, 5.5), 1)
    now_s = scene.mission.epoch_unix_s + 1.5
    for place in ((-3.0, 5.5), scene.building.place((12.0, 500.0), 1), (1e5, 5.5)):
        assert "inside a wall or off the map" in scene.locate(place=place).reason
    assert "s old by its operator's clock" in scene.locate(place=upstairs, given_s=now_s - 200.0).reason
    assert scene.latest[EstimateReport].track.storey == "ground"
    assert scene.locate(place=upstairs, given_s=now_s).accepted
    scene.run(0.75)
    assert scene.latest[EstimateReport].track.storey == "first"


@pytest.mark.long
def test_a_wrong_position_leaves_the_region_alone_and_reaches_each_voter(tmp_path):
    scene = Operated(tmp_path, ROBOTS.replace("start_after_s = 1", "start_after_s = 20"))
    scene.run(2.0)
    assert scene.locate(place=(22.0, 14.6)).accepted
    scene.run(1.0)
    estimate = scene.latest[EstimateReport]
    reply = scene.latest[OrderReply]
    assert math.dist(estimate.center, (4.0, 14.6)) <= estimate.within_m < 10.0
    assert reply.confirmed == ("base", "robot1", "robot2")


@pytest.mark.parametrize(
    ("mission", "fields", "says"),
    [
        (STEPPING, {"agent": "anna"}, ""),
        (STEPPING, {"agent": "ben"}, "ben is not tracked by steps"),
        (STEPPING, {"agent": "dora"}, "name one of anna, ben"),
        (STEPPING, {}, "name one of anna, ben"),
        (STEPPING, {"agent": "anna", "robot": "robot1"}, "neither a robot nor an area"),
        (STEPPING, {"agent": "anna", "place": None}, "needs a position"),
        (ANNOUNCING, {"agent": "anna"}, "has no crew"),
        (ANNOUNCING, {}, "the person announces their own position"),
    ],
)
def test_the_order_needs_a_person_with_steps(mission, fields, says):
    briefing = brief(mission)
    order = structs.replace(OperatorOrder(what="locate", correlation="a", place=(9.0, 14.6)), **fields)
    objection = object_to_form(order, briefing.team, briefing.planning)
    assert says in objection if says else not objection


def test_only_the_latest_position_of_each_person_counts_and_none_stands():
    hold = Instruction(what="hold")
    ledger = Ledger()
    for number, (agent, x) in enumerate((("anna", 1.0), ("ben", 2.0), ("anna", 3.0))):
        ledger = with_instruction(ledger, Instruction(what="locate", agent=agent, place=(x, 0.0)), str(number))
    ledger = with_instruction(ledger, hold, "hold")
    assert {(one.order.agent, one.order.place[0]) for one in ledger.locations} == {("anna", 3.0), ("ben", 2.0)}
    assert ledger.instructions == (hold,)
