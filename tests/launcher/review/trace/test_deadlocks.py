"""Deadlocks in traces made by hand, and in random ones against a plain walk along the waits."""

from random import Random

import pytest

from agents.core.records import Charge
from launcher.review.judging.report import measure
from launcher.review.judging.text.figure_text import tell_figures
from launcher.review.judging.text.verdict import tell_verdict
from launcher.review.trace.deadlocks import describe_deadlock, find_deadlocks
from protocol.messages import DrivingReport
from tests.launcher.review.judging.two_storeys import FIRST, at, house
from tests.launcher.review.trace.waiting_robots import HALL, behind, trace_of

RESTS = DrivingReport(activity="resting")
UNDECIDED = DrivingReport(activity="blocked")
HOLDS = {
    "person": DrivingReport(activity="waiting", limit="person", waits_for="agent"),
    "stairs": DrivingReport(activity="waiting", limit="stairs", waits_for="agent"),
    "lease": DrivingReport(activity="resting", limit="lease"),
    "operator": DrivingReport(activity="resting", limit="operator"),
    "stuck": DrivingReport(activity="stuck", limit="ground", waits_for="robot1"),
    "silent": None,
}


def in_turn(*reports, tenths=1):
    return lambda tenth: reports[tenth // tenths % len(reports)]


def during(first, end, report, otherwise=RESTS):
    return lambda tenth: report if first <= tenth < end else otherwise


def rings(*robots, **settings):
    return [(one.robots, one.queued) for one in find_deadlocks(trace_of(*robots, **settings))]


PAIR = [(("robot1", "robot2"), ())]


def test_a_ring_fails_the_mission_with_one_sentence_that_names_robots_place_and_time():
    metrics = measure(trace_of(during(20, 250, behind(2)), behind(3), behind(1), behind(2), RESTS), HALL)
    text = (
        "robot1, robot2 and robot3 waited for each other in Hall at (1.0, 2.0) m, for 23.0 s from 2.0 s on, and robot4 "
        "waited behind them"
    )
    assert metrics.failures == (text,) and dict(tell_figures(metrics))["deadlock"] == text
    assert dict(tell_verdict({0: metrics}))["Failures"] == "1"


@pytest.mark.parametrize(("tenths", "count"), [(99, 0), (100, 1)])
def test_a_ring_has_to_last_for_ten_seconds(tenths, count):
    assert rings(behind(2), during(50, 50 + tenths, behind(1), behind(3)), RESTS) == PAIR * count


def test_a_ring_that_forms_again_is_another_deadlock():
    found = find_deadlocks(trace_of(behind(2), during(120, 170, RESTS, behind(1))))
    assert [(one.at_s, one.lasted_s) for one in found] == [(0.0, 12.0), (17.0, 13.0)]


def test_rings_that_do_not_wait_for_one_another_are_told_apart():
    assert rings(behind(2), behind(1), behind(4), behind(3)) == [*PAIR, (("robot3", "robot4"), ())]


@pytest.mark.parametrize("other", [UNDECIDED, behind(3), behind(2, "driving"), DrivingReport(activity="driving")])
@pytest.mark.parametrize("tenths", [1, 15])
def test_a_flickering_report_hides_no_ring(other, tenths):
    assert rings(in_turn(behind(2), other, tenths=tenths), in_turn(UNDECIDED, behind(1), tenths=tenths), RESTS) == PAIR


def test_a_ring_may_exchange_members_with_its_queue():
    assert rings(in_turn(behind(2), behind(3), tenths=40), behind(1), behind(1)) == [
        (("robot1", "robot2", "robot3"), ())
    ]


def test_short_rings_with_one_teammate_after_another_are_no_deadlock():
    others = during(0, 70, behind(1)), during(70, 140, behind(1))
    assert rings(in_turn(behind(2), behind(3), tenths=70), *others) == []


@pytest.mark.parametrize("hold", HOLDS)
def test_a_ring_that_also_waits_for_something_else_is_none_even_through_others(hold):
    assert rings(in_turn(behind(2), behind(3)), behind(1), behind(4), HOLDS[hold]) == []
    assert rings(behind(2), in_turn(behind(1), HOLDS[hold], tenths=15)) == ([] if HOLDS[hold] else PAIR)
    assert rings(behind(2), during(0, 80, behind(1), HOLDS[hold])) == []
    assert rings(behind(2), behind(1), HOLDS[hold]) == PAIR, "a hold elsewhere is no excuse"


def test_one_late_lease_hides_no_ring():
    assert rings(behind(2), lambda tenth: HOLDS["lease"] if tenth % 60 == 30 else behind(1)) == PAIR


def test_a_robot_with_an_empty_battery_is_not_live():
    assert rings(behind(2), behind(1), more=[(5.0, "robot2", Charge(charge=0.0))]) == []
    assert rings(behind(2), behind(1), more=[(5.0, "robot2", Charge(charge=0.1))]) == PAIR


def test_the_true_positions_decide_whether_robots_get_on():
    assert rings(behind(2), behind(1), place=lambda number, time_s: (number + 0.04 * time_s, 2.0)) == []
    slowed = behind(2, "driving"), behind(1, "driving")
    assert rings(*slowed, place=lambda number, time_s: (number + 0.1 * (time_s % 2.0), 2.0)) == PAIR


def test_robots_that_are_where_they_should_be_count_only_if_they_keep_another_from_its_goal():
    resting = behind(2, "resting"), behind(1, "resting")
    assert rings(*resting) == []
    assert rings(*resting, behind(1)) == [(("robot1", "robot2"), ("robot3",))]


def test_in_a_building_the_place_names_its_storey():
    trace = trace_of(behind(2), behind(1), place=lambda number, _: at(9.0 + number, 5.0, FIRST), space=house().space)
    (found,) = find_deadlocks(trace, house().rooms)
    assert "in Attic at (10.0, 5.0) m on storey first, for 30.0 s" in describe_deadlock(found)


def test_missions_without_steering_or_without_time_have_none():
    assert find_deadlocks(trace_of(behind(2), behind(1), motion="stages")) is None
    assert find_deadlocks(trace_of(behind(2), behind(1), duration_s=0.0)) == ()


@pytest.mark.parametrize("seed", range(30))
def test_random_waits_with_pauses_agree_with_a_walk_along_them(seed):
    chance = Random(seed)
    numbers = range(1, 9)
    ahead = {one: chance.choice([None, *(other for other in numbers if other != one)]) for one in numbers}

    def says(number):
        report = chance.choice([RESTS, *HOLDS.values()]) if ahead[number] is None else behind(ahead[number])
        return lambda _: UNDECIDED if ahead[number] and chance.random() < 0.3 else report

    def walk(number):
        return [number := ahead.get(number) for _ in numbers]

    found = rings(*map(says, numbers), duration_s=13.0)
    in_rings = {f"robot{number}" for number in numbers if number in walk(number)}
    caught = {f"robot{number}" for number in numbers if None not in walk(number)}
    assert sorted(name for ring, _ in found for name in ring) == sorted(in_rings)
    assert sorted(name for _, queue in found for name in queue) == sorted(caught - in_rings)
