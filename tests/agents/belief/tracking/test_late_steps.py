"""The track of a person with steps, on walks that are known. No radio ranges them, unless a test says so."""

import math
from random import Random

import msgspec
import numpy as np
import pytest
import shapely

from agents.belief.locating.latest_ranges import LatestRanges, ReadRange
from agents.belief.locating.step_reporter import StepReporter
from agents.belief.tracking.late_steps import LateSteps
from agents.belief.tracking.step_log import StepLog
from protocol.messages import MOST_MARKS, StepMark, Steps
from tests.agents.belief.tracking.stepped_walk import FLOOR, ExactPhone, SteppedWalk, filter_on, person_at
from tests.faults.invariants.kept_memory import count_kept

INTO_A_ROOM = [(1.0, 1.0), (12.05, 1.0), (12.05, 6.0)]
ROUND_THE_CORNER = [(1.0, 1.0), (29.0, 1.0), (29.0, 18.0)]
THERE_AND_BACK = [(1.0, 1.0), (29.0, 1.0), (29.0, 18.0), (29.0, 1.0), (19.05, 1.0), (19.05, 6.0)]


def range_from(*anchors):
    def evidence(truth, now_s):
        ranges = tuple(ReadRange(str(at), now_s, at, math.dist(at, truth), 0.3) for at in anchors)
        return filter_on(FLOOR).ranging.list_evidence(LatestRanges(ranges, prove_sight=False), np.empty((0, 2)))

    return evidence


def test_start_steps_and_walls_alone_find_the_room_and_the_path():
    walk = SteppedWalk(INTO_A_ROOM)
    assert walk.until(15.0) < min(1.5, walk.report.radius_m)
    assert not walk.report.is_lost
    assert math.remainder(walk.report.heading_rad - math.pi / 2, math.tau) == pytest.approx(0.0, abs=0.3)
    assert shapely.hausdorff_distance(shapely.LineString(walk.report.path), shapely.LineString(INTO_A_ROOM)) < 1.5


@pytest.mark.long
def test_two_lost_messages_in_three_cost_nothing():
    chance = Random(0)
    assert SteppedWalk(INTO_A_ROOM, arrives=lambda _: chance.random() < 1 / 3).until(20.0) < 1.5


@pytest.mark.long
def test_after_a_break_of_a_minute_the_track_is_run_through_what_has_happened():
    walk = SteppedWalk(THERE_AND_BACK, arrives=lambda now_s: not 4.0 < now_s < 64.0)
    assert walk.until(63.0) < walk.report.radius_m
    assert walk.report.radius_m > 10.0
    assert walk.report.age_s > 55.0
    assert walk.until(67.0) < 1.5
    assert walk.report.age_s < 2.0
    assert walk.report.stride == pytest.approx(0.65 / 0.7, abs=0.06), "a long walk tells the stride from its slips"
    assert max(len(one.marks) for one in walk.sent) <= MOST_MARKS
    assert len(walk.sent[-1].marks) == 2, "what the team has confirmed is not repeated"


@pytest.mark.long
@pytest.mark.parametrize(
    "phone",
    [
        lambda: ExactPhone(held_rad=lambda now_s: 1.5 * (now_s > 8.0)),
        lambda: ExactPhone(held_rad=lambda now_s: 2.8 * (now_s > 8.0), regrips_s=8.0),
        lambda: ExactPhone(is_dark=lambda now_s: 8.0 < now_s < 14.0),
    ],
    ids=["turned", "pocketed", "dark"],
)
def test_the_track_finds_its_heading_again(phone):
    """The base station's radio reaches the first 20 m."""
    ranged = range_from((0.5, 1.0))
    walk = SteppedWalk(ROUND_THE_CORNER, phone(), evidence=lambda at, now_s: ranged(at, now_s) if at[0] < 20 else ())
    assert walk.until(37.0) < min(3.0, walk.report.radius_m)


@pytest.mark.long
@pytest.mark.parametrize("dark_s", [0.3, 4.0])
@pytest.mark.parametrize("walks_on", [True, False])
def test_the_radius_holds_a_person_whose_phone_has_gone_dark(dark_s, walks_on):
    path = ROUND_THE_CORNER if walks_on else [(1.0, 1.0), (7.0, 1.0)]
    walk = SteppedWalk(path, ExactPhone(is_dark=lambda now_s: now_s > dark_s))
    for now_s in (8.0, 12.0, 16.0):
        assert walk.until(now_s) < walk.report.radius_m
    assert walk.report.age_s > 11.0


@pytest.mark.long
def test_a_person_who_waits_at_the_start_for_their_phone_is_tracked_from_there():
    walk = SteppedWalk(INTO_A_ROOM)
    walk.reporter = StepReporter("agent", ExactPhone(is_dark=lambda now_s: now_s < 15.0).read, 0.0, waits=True)
    walked = walk.truth
    walk.truth = lambda now_s: walked(max(now_s - 16.0, 0.0))
    assert walk.until(31.0) < 1.5


def test_ranges_bring_a_track_back_from_the_wrong_room():
    walk = SteppedWalk([(4.0, 6.0), (4.0, 6.1)], start=(11.0, 6.0), evidence=range_from((1.0, 1.0), (6.0, 3.0), (1, 7)))
    assert walk.until(8.0) < 1.0


def test_a_voter_keeps_only_the_latest_moments_while_steps_stay_away(monkeypatch):
    monkeypatch.setattr("agents.belief.tracking.late_steps.KEPT_S", 3.0)
    walk = SteppedWalk(INTO_A_ROOM, arrives=lambda now_s: now_s < 1.0)
    kept = []
    for end_s in (5.0, 9.0):
        walk.until(end_s)
        kept.append(count_kept(walk.voter._moments))
    assert kept == [6, 6], "two a second, and each counts as one thing"


def test_an_operator_puts_the_person_in_the_right_room():
    walk = SteppedWalk([(5.05, 6.0), (5.05, 1.0), (12.0, 1.0)], start=(19.05, 6.0))
    assert walk.until(2.0) > 10.0
    walk.voter.place(walk.truth(2.0), 2.0)
    assert walk.until(11.0) < 2.0
    walk.voter.place((25.0, 1.0), 2.0)
    assert walk.until(12.0) < 2.0, "an order that stands is obeyed once"


@pytest.mark.long
def test_a_new_leader_goes_on_from_the_published_track():
    walk = SteppedWalk(ROUND_THE_CORNER)
    walk.until(24.0)
    published = walk.report
    walk.voter = LateSteps(person_at((1.0, 1.0)))
    walk.voter.note_published(published, 24.0)
    assert walk.until(28.0) < 2.0
    assert walk.report.stride == pytest.approx(published.stride, abs=0.05)
    assert math.dist(walk.report.path[0], (1.0, 1.0)) < 1.5


def test_a_base_station_that_restarts_alone_says_that_the_person_is_lost():
    walk = SteppedWalk(ROUND_THE_CORNER)
    walk.until(6.0)
    walk.voter = LateSteps(person_at((1.0, 1.0)))
    walk.until(7.0)
    assert walk.report.is_lost


def test_a_device_that_lies_neither_fills_the_memory_nor_flies():
    log = StepLog()
    chance = Random(0)
    for now_s in range(1, 400):
        marks = [StepMark(now_s + chance.uniform(-1.0, 1e3) ** 3 * 1e-9 - 1.0, chance.uniform(-1e7, 1e7), 0.0)] * 16
        marks += [StepMark(chance.uniform(-1e7, 1e7), 0.0, 0.0)] * 16
        log.note(msgspec.convert(msgspec.to_builtins(Steps(marks=tuple(marks), sent_s=now_s)), Steps), 0, now_s)
        assert log.until_s <= now_s + 0.11
        path_m = log.walked(now_s - 3.0, now_s - 2.0).path_m
        assert path_m is None or len(path_m) < 20
    assert len(log._marks) < 1300


def test_steps_count_by_their_arrival_whatever_the_persons_clock_says():
    log = StepLog()
    log.note(Steps(marks=(StepMark(508.0, 0.0, 0.0), StepMark(510.0, 2.0, 0.0)), sent_s=510.0), 0, 10.0)
    assert np.allclose(log.walked(8.5, 9.5).path_m[[0, -1]], [(0.5, 0.0), (1.5, 0.0)])
    assert log.stepped_s == 510.0
