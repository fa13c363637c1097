"""An operator says where a person with steps is: the track begins anew there, and nothing else changes."""

from __future__ import annotations

import math

import pytest
from msgspec import structs

from agents.mission import brief
from agents.peer.orders.objections import object_to_form
from protocol.messages import (
    ChainReport,
    EstimateReport,
    Instruction,
    OperatorOrder,
    OrderReply,
)
from protocol.orders.entering import with_instruction
from protocol.orders.ledger import Ledger
from tests.agents.belief.tracking.stepped_walk import force_loss
from tests.agents.peer.orders.operated_team import Operated, darken_phone
from tests.launcher.crew_messages import CREW
from tests.missions import make_mission
from tests.step_scenarios import ROBOTS, ROUTERS_ALONE, UPSTAIRS

STEPPING = CREW.with_crew(
    {name: structs.replace(one, steps=name == "anna") for name, one in CREW.person_traits.items()}
)
ANNOUNCING = make_mission((1.0, 1.0), (3.0, 2.0), [(2.0, 1.0)])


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
