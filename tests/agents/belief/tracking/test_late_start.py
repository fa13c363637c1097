"""The track of a real person who opens the phone's page late, and what the operator is told of it."""

import math
import re
from dataclasses import replace
from functools import partial

import numpy as np
import pytest
import shapely

from agents.belief.locating.step_reporter import StepReporter
from agents.belief.locating.target_set import describe
from agents.belief.tracking.evidence import Moment
from agents.belief.tracking.late_steps import LateSteps
from agents.belief.tracking.likely_place import LikelyPlace
from agents.belief.tracking.track import ParticleTrack
from agents.reporting.concerns import late_track_concerns
from protocol.messages import EstimateReport, StepMark, Steps
from tests.agents.belief.tracking.stepped_walk import FLOOR, ExactPhone, SteppedWalk, filter_on, person_at
from tests.agents.peer.orders.operated_team import Operated, darken_phone
from tests.step_scenarios import ROBOTS

START = (1.0, 1.0)
IN_A_ROOM = (18.0, 5.0)


def region_around(position, time_s, radius_m=0.8):
    return replace(describe(shapely.Point(position).buffer(radius_m)), time_s=time_s, newest_s=time_s)


def begin(voter, opens_s):
    """The middle of the track just after the first steps."""
    marks = StepMark(opens_s, 0.0, 0.0), StepMark(opens_s + 0.5, 0.0, 0.0)
    voter.log.note(Steps(marks=marks, sent_s=opens_s + 0.5), 0, opens_s + 0.5)
    return np.median(voter.advance(filter_on(FLOOR), Moment(opens_s + 0.5), None).places, axis=0)


def test_a_walk_that_begins_after_four_minutes_is_tracked_from_the_start():
    walk = SteppedWalk([START, (9.0, 1.0)])
    walk.reporter = StepReporter("agent", ExactPhone(is_dark=lambda now_s: now_s < 240.0).read, 0.0, waits=True)
    walked = walk.truth
    walk.truth = lambda now_s: walked(max(now_s - 241.0, 0.0))
    assert walk.until(247.0) < min(1.5, walk.report.radius_m)
    assert walk.voter.started_s == pytest.approx(240.0, abs=0.2)

    walk.voter.place(IN_A_ROOM, 247.0)
    walk.until(248.0)
    assert math.dist(walk.report.position, IN_A_ROOM) < 2.0
    assert walk.voter.started_s is None


@pytest.mark.parametrize(
    ("ranged_at", "ranged_s", "begins_at"),
    [
        pytest.param(IN_A_ROOM, 100.0, IN_A_ROOM, id="elsewhere before the first reading"),
        pytest.param(IN_A_ROOM, 200.2, START, id="elsewhere only after it"),
        pytest.param((2.0, 1.0), 100.0, START, id="at the start"),
    ],
)
def test_ranges_that_have_shown_the_person_elsewhere_win_over_the_start(ranged_at, ranged_s, begins_at):
    voter = LateSteps(person_at(START))
    voter.start_watch.note(region_around(ranged_at, ranged_s), None)
    assert math.dist(begin(voter, 200.0), begins_at) < 0.5
    assert (voter.started_s is not None) == (begins_at == START)


@pytest.mark.parametrize("tracked_at", [(IN_A_ROOM,), (START, IN_A_ROOM), (IN_A_ROOM, START)])
def test_within_a_wide_feasible_set_the_latest_track_from_ranges_decides(tracked_at):
    voter = LateSteps(person_at(START))
    for time_s, position in enumerate(tracked_at, 100):
        track = ParticleTrack(time_s, np.array([position]), np.zeros((1, 2)))
        voter.start_watch.note(region_around(START, time_s, 30.0), track)
    assert math.dist(begin(voter, 200.0), tracked_at[-1]) < 0.5


def test_an_operators_position_wins_over_the_start():
    voter = LateSteps(person_at(START))
    voter.place(IN_A_ROOM, 199.0)
    voter.advance(filter_on(FLOOR), Moment(199.0), None)
    assert math.dist(begin(voter, 200.0), IN_A_ROOM) < 1.0


@pytest.mark.parametrize(
    ("has_track", "started_s", "enters_s", "now_s", "causes"),
    [
        (False, None, 0.0, 100.0, []),
        (False, None, 0.0, 130.0, ["track_late"]),
        (False, None, 100.0, 130.0, []),
        (True, 100.0, 0.0, 130.0, []),
        (True, 180.0, 0.0, 190.0, ["track_from_start"]),
        (True, 180.0, 0.0, 250.0, []),
        (True, None, 0.0, 190.0, []),
    ],
)
def test_the_operator_is_told_of_overdue_steps_and_of_a_late_start(has_track, started_s, enters_s, now_s, causes):
    place = LikelyPlace(position=START, radius_m=1.0, guesses=np.array([START]), started_s=started_s)
    concerns = late_track_concerns("the person", place if has_track else None, enters_s, now_s)
    assert [one.cause for one in concerns] == causes
    assert all(("sightline order locate" in one.remedy) == has_track for one in concerns)


@pytest.mark.long
def test_in_a_team_a_late_track_begins_where_the_robots_range_the_person(tmp_path, monkeypatch):
    monkeypatch.setattr("agents.simulated.ground_truth.StepReporter", partial(StepReporter, waits=True))
    darken_phone(monkeypatch, -1.0, 6.0)
    scene = Operated(tmp_path, re.sub(r"faults = .*", "", ROBOTS))
    person = scene.team.peers["agent"]
    scene.run(6.0)
    assert not scene.latest[EstimateReport].track
    assert math.dist(person.place, scene.mission.entry("agent").start) > 4.0

    scene.run(1.0)
    track = scene.latest[EstimateReport].track
    assert math.dist(track.position, person.place) < track.radius_m
    assert math.dist(track.path[0], scene.mission.entry("agent").start) > 3.0
