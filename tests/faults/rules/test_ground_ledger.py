"""The independent check of the ground finds each kind of breach, and nothing else."""

from __future__ import annotations

import pytest

from launcher.review.trace.ground_ledger import GroundLedger
from protocol.messages import Grants, GroundReport, Holding
from tests.faults.rules.findings import number, rules

STARTS = {"robot1": (0.0, 0.0), "robot2": (2.0, 2.0)}
EAST = (0.0, 0.0, 4.0, 0.0, 0.3)
SOUTH = (2.0, 2.0, 2.0, -2.0, 0.3)
"""Two grants that cross."""


def grant(ledger, sequence, robots=STARTS, **granted):
    holdings = tuple(Holding(robot=name, within=EAST, granted=granted.get(name, ())) for name in robots)
    ledger.hear_grants(Grants(authority=number(sequence), holdings=holdings), STARTS, 0.0)


def report(ledger, heard, *kept):
    ledger.hear_report("robot1", GroundReport(heard=number(heard), holds=((0.0, 0.0, 0.0, 0.0, 0.25), *kept)), 0.0)


@pytest.fixture
def ledger():
    made = GroundLedger(dict.fromkeys(STARTS, (0.2, 0.0)))
    report(made, 0)
    grant(made, 1, robot1=(EAST,))
    return made


def test_a_robot_may_drive_on_its_grant_and_stay_where_that_has_taken_it(ledger):
    ledger.see("robot1", (3.0, 0.09), 1.0)
    report(ledger, 1)
    ledger.see("robot1", (3.0, 0.12), 2.0)
    assert not ledger.breaches


def test_a_robot_that_creeps_off_its_ground_is_found_whatever_it_reports(ledger):
    report(ledger, 1)
    for step in range(10):
        ledger.see("robot1", (0.01 * step, 0.0), 0.1 * step)
        report(ledger, 1)
    assert [*ledger.breaches.values()] == ["robot1 left its reserved area at (0.06, 0.00) after 0.6 s"]


def test_a_robot_cannot_take_back_what_it_has_let_go_of(ledger):
    report(ledger, 1, (1.0, 0.0, 2.0, 0.0, 0.3))
    assert not ledger.breaches
    report(ledger, 1, EAST)
    assert rules(ledger) == ["robots hold only what was granted"]


@pytest.mark.parametrize(("heard", "is_free"), [(0, False), (1, True)])
def test_ground_is_free_only_after_a_report_that_names_its_grant(ledger, heard, is_free):
    report(ledger, heard)
    grant(ledger, 2, robot2=(SOUTH,))
    assert rules(ledger) == ([] if is_free else ["no two robots are granted the same area"])


def test_the_ground_of_a_freed_robot_may_be_granted(ledger):
    grant(ledger, 2, ["robot2"], robot2=(SOUTH,))
    assert not ledger.breaches


def test_a_way_out_may_be_granted_again_after_the_robot_has_set_off_on_it():
    ledger = GroundLedger(dict.fromkeys(STARTS, (0.2, 0.0)))
    way_out = (0.0, 0.0, -1.0, 0.0, 0.25)
    report(ledger, 0)
    for sequence, (x, radius_m) in enumerate([(0.0, 0.25), (-0.1, 0.25), (-0.1, 0.4)], 1):
        assert not ledger.breaches
        granted = ((x, 0.0, -1.0, 0.0, radius_m), way_out)
        holdings = (Holding(robot="robot1", within=EAST, granted=granted), Holding(robot="robot2", within=EAST))
        places = {"robot1": (x, 0.0), "robot2": (0.42, 0.0)}
        ledger.hear_grants(Grants(authority=number(sequence), holdings=holdings), places, 0.0)
    assert rules(ledger) == ["no two robots are granted the same area"], "the last grant reaches deeper"
