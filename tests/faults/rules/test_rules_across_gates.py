"""The rules on ground and bodies compare them in space, where only gates lead from one layer to another."""

from contextlib import nullcontext
from types import SimpleNamespace

import pytest

from launcher.review.trace.ground_ledger import GroundLedger
from protocol.messages import Grants, GroundReport, Holding
from tests.faults.invariants.body_rules import BodyRules
from tests.faults.invariants.person_rules import PersonRules
from tests.faults.invariants.violation import BrokenRule
from tests.faults.rules.findings import number, rules
from tests.launcher.review.judging.two_storeys import FIRST, FLIGHT, GROUND, at, house, upwards
from tests.launcher.review.trace.towers import LOWER, UPPER, tower
from tests.missions import make_mission


def way(from_x, to_x, layer):
    return *at(from_x, 2.0, layer), *at(to_x, 2.0, layer), 0.3


def grant(ledger, sequence, places, **granted):
    holdings = tuple(Holding(robot=name, within=way(0, 0, 0), granted=granted.get(name, ())) for name in places)
    ledger.hear_grants(Grants(authority=number(sequence), holdings=holdings), places, 0.0)


def report(ledger, x, *kept):
    ledger.see("robot1", upwards(x), 1.0)
    ledger.hear_report("robot1", GroundReport(heard=number(1), holds=((*upwards(x), *upwards(x), 0.25), *kept)), 1.0)


@pytest.fixture
def ledger():
    """Robot 1 has been granted the way onto the flight, and is just in front of the gate."""
    made = GroundLedger(dict.fromkeys(("robot1", "robot2"), (0.2, 0.0)), house().building)
    grant(made, 1, {"robot1": upwards(3.0)}, robot1=(way(3.0, 4.7, GROUND),))
    report(made, 3.95, way(3.5, 4.7, GROUND))
    return made


def test_a_robot_takes_its_ground_across_a_gate_and_a_late_grant_too(ledger):
    report(ledger, 4.05, way(3.9, 4.7, FLIGHT))
    grant(ledger, 2, {"robot1": upwards(4.1)}, robot1=(way(4.7, 4.9, GROUND),))
    report(ledger, 4.9, way(4.7, 4.9, FLIGHT))
    assert not ledger.breaches


def test_it_gains_no_ground_by_crossing(ledger):
    report(ledger, 4.05, way(3.9, 5.5, FLIGHT))
    assert rules(ledger) == ["robots hold only what was granted"]


def test_leaving_the_ground_beyond_a_gate_is_found(ledger):
    report(ledger, 4.05, way(3.9, 4.7, FLIGHT))
    ledger.see("robot1", upwards(5.0), 2.0)
    text = "robot1 left its reserved area at (5.00, 2.00) on the stairs from ground to first after 2.0 s"
    assert [*ledger.breaches.values()] == [text]


def test_ground_of_another_storey_is_not_the_same(ledger):
    report(ledger, 3.95, way(3.5, 4.7, FIRST))
    assert rules(ledger) == ["robots hold only what was granted"]


@pytest.mark.parametrize(("to_x", "layer", "meets"), [(5.0, FLIGHT, True), (5.4, FLIGHT, False), (5.0, FIRST, False)])
def test_grounds_meet_across_a_gate_only(ledger, to_x, layer, meets):
    grant(ledger, 2, {"robot1": upwards(3.95), "robot2": at(7.0, 2.0, layer)}, robot2=(way(7.0, to_x, layer),))
    assert rules(ledger) == ["no two robots are granted the same area"] * meets


@pytest.mark.parametrize(("to_y", "meets"), [(6.55, True), (7.3, False)])
def test_grounds_from_two_flights_meet_on_the_landing_between_them(to_y, meets):
    place = tower().building.place
    ledger = GroundLedger(dict.fromkeys(("robot1", "robot2"), (0.2, 0.0)), tower().building)
    places = {"robot1": place((5.0, 5.9), LOWER), "robot2": place((5.0, 7.3), UPPER)}
    grant(ledger, 1, places, robot1=((*places["robot1"], *place((5.0, 6.65), LOWER), 0.31),))
    assert not ledger.breaches
    grant(ledger, 2, places, robot2=((*places["robot2"], *place((5.0, to_y), UPPER), 0.31),))
    assert rules(ledger) == ["no two robots are granted the same area"] * meets


@pytest.mark.parametrize(("x", "y", "meets"), [(3.7, 2.9, True), (4.6, 2.9, False)])
def test_ground_that_leaves_a_flight_meets_all_of_the_landing_but_nothing_behind_the_rail(x, y, meets):
    ledger = GroundLedger(dict.fromkeys(("robot1", "robot2"), (0.2, 0.0)), house().building)
    places = {"robot1": at(4.9, 2.35, FLIGHT), "robot2": at(x, 4.0, GROUND)}
    grant(ledger, 1, places, robot1=((*places["robot1"], *at(3.7, 2.35, FLIGHT), 0.3),))
    grant(ledger, 2, places, robot2=((*places["robot2"], *at(x, y, GROUND), 0.3),))
    assert rules(ledger) == ["no two robots are granted the same area"] * meets


@pytest.mark.parametrize(("kind", "other"), [(BodyRules, "robot2"), (PersonRules, "agent")])
@pytest.mark.parametrize("layer", [FLIGHT, FIRST])
def test_bodies_meet_across_a_gate_only(kind, other, layer):
    looks = []
    mission = make_mission((1.0, 1.0), (9.0, 7.0), [(3.6, 2.0), (9.0, 5.0)])
    peers = {
        entry.name: SimpleNamespace(name=entry.name, place=entry.start, heading_rad=0.0) for entry in mission.roster
    }
    peers[other].place = at(4.1, 2.0, layer)
    time = SimpleNamespace(now_s=0.0, call_at=lambda _, look: looks.append(look))
    kind(mission, SimpleNamespace(peers=peers, time=time), house().building)
    looks.pop()()
    peers["robot1"].place = (3.75, 2.0)
    with pytest.raises(BrokenRule, match=other) if layer == FLIGHT else nullcontext():
        looks.pop()()
