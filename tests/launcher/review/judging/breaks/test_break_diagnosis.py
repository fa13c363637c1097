"""A break of a run without truth is explained from records whose figures are known."""

from __future__ import annotations

from dataclasses import replace

import pytest

from agents.core.records import Advised, JobFailure, Obeyed
from agents.hardware.troubles import Troubles
from launcher.review.judging.breaks.break_evidence import BreakEvidence
from launcher.review.judging.breaks.break_rules import find_cause
from launcher.review.judging.breaks.measured_breaks import find_measured_breaks
from launcher.review.judging.report import measure
from launcher.review.judging.text.verdict import tell_verdict
from launcher.review.trace.mission_trace import MissionTrace
from protocol.messages import Alarm, AlarmReport, RobotTask
from tests.campaigns.break_causes.scoring import grade_scene
from tests.launcher.review.judging.breaks.real_runs import real_run
from tests.launcher.review.judging.made_traces import CORNER
from tests.launcher.review.judging.told_breaks import told


def test_a_break_has_its_link_its_margin_and_the_task_of_that_moment():
    metrics = measure(real_run(), CORNER)
    assert [*map(told, metrics.reported_breaks)] == [
        (
            "5.0 s, for 3.0 s, at an unknown position: the person went beyond the team's reach. "
            "The link between robot1 and the person failed. "
            "The chain was too short: robot1 could not drive on without losing a link. "
            "The link's last measured margin was 5 dB, 1.0 s before the break. "
            "robot1 was resting 6 m from the person (task from leash: keeps its own link). "
            'The advice had been "go on" for 3.0 s (margin). '
            "Remedy: put a router there, between robot1 at (1.0, 1.0) m and the person, or add a robot."
        )
    ]
    assert "margin was 5 dB" in dict(tell_verdict({1: metrics}, None))["  details"]


@pytest.mark.parametrize(
    ("run", "cause", "remedy"),
    [
        ({"robot_until_s": 4.5}, "robot_silent", "check the power and the radio of robot1"),
        ({"device_until_s": 4.5}, "device_silent", "check the power and the radio of the person's device"),
        ({"device_until_s": -1.0, "signal_dbm": -55.0}, "device_silent", "the person's device"),
        ({"device_until_s": -1.0, "source": "posts"}, "out_of_reach", "put a router"),
        ({"source": "operator"}, "robot_called_away", "release robot1"),
        ({"source": "battery"}, "robot_called_away", "relieves robot1"),
        ({"activity": "stuck", "advice": "wait"}, "robot_stuck", "free robot1"),
        ({"advice": "wait"}, "advice_ignored", "follow the advice"),
        ({"advice": "wait", "walks_m_s": 0.0}, "out_of_reach", "add a robot"),
        ({"source": "posts", "signal_dbm": -55.0}, "obstacle", "put a router there, between robot1"),
        ({"source": "posts", "signal_dbm": -67.0, "delivery": 0.5}, "out_of_reach", "add a robot"),
        ({"source": "posts", "signal_dbm": -71.0, "delivery": 0.5}, "out_of_reach", "add a robot"),
        ({"source": "posts", "signal_dbm": -70.0, "walks_m_s": 0.0}, "obstacle", "keep the doors there open"),
        ({"source": "posts", "activity": "driving", "goal": (5.0, 1.0)}, "robots_behind", "walk more slowly"),
        ({"source": "posts", "signal_dbm": None}, "unknown", "robot1 at (1.0, 1.0) m and the person"),
    ],
)
def test_the_cause_and_the_remedy_fit_the_evidence(run, cause, remedy):
    (found,) = find_measured_breaks(real_run(**run))
    assert found.diagnosis.cause == cause
    assert remedy in found.diagnosis.remedy


@pytest.mark.parametrize(
    ("at_s", "peer", "by_launcher", "remedy"),
    [
        (9.5, "robot1", True, "mend the estimator stuck:Stuck, which stopped robot1"),  # frozen for 5 s
        (4.6, "robot1", True, "mend the estimator stuck:Stuck, which stopped robot1"),  # dead
        (0.5, "robot1", True, "check the power"),  # the peer has run since
        (9.5, "base", True, "check the power"),
        (4.4, "robot1", False, "check the power"),  # an exception stops no peer
    ],
)
def test_a_peer_that_a_users_code_has_stopped_needs_no_check_of_its_power(at_s, peer, by_launcher, remedy):
    failure = JobFailure(job="the estimator stuck:Stuck", why="it has kept the lock", by_launcher=by_launcher)
    (found,) = find_measured_breaks(replace(real_run(robot_until_s=4.5), failed_jobs=((at_s, peer, failure),)))
    assert found.diagnosis.cause == "robot_silent" and found.diagnosis.remedy.startswith(remedy)


@pytest.mark.parametrize("advice", ["go", "wait"])
def test_nobody_is_told_to_walk_more_slowly_for_a_robot_that_is_two_minutes_away(advice):
    trace = real_run(source="posts", activity="driving", goal=(31.0, 1.0), advice=advice)
    (found,) = find_measured_breaks(replace(trace, trails=tuple(replace(one, speed_m_s=0.25) for one in trace.trails)))
    assert found.diagnosis.evidence == "At its top speed, robot1 needed at least 120 s more to arrive."
    assert found.diagnosis.remedy.endswith("and the person, or use faster robots")


@pytest.mark.parametrize(("alarm_s", "cause"), [(9.0, "out_of_reach"), (0.0, "unknown")])
def test_the_alarm_at_limit_explains_a_break_at_the_same_place(alarm_s, cause):
    trace = real_run(source="posts", signal_dbm=-70.0)
    alarm = Alarm(cause="at_limit", text="", remedy="", since_s=0.0)
    (before,) = find_measured_breaks(trace)
    (found,) = find_measured_breaks(replace(trace, alarms=((alarm_s, AlarmReport(epoch=1, alarms=(alarm,))),)))
    assert (before.diagnosis.cause, found.diagnosis.cause) == ("unknown", cause)


def test_a_robot_that_carried_the_link_is_not_called_a_spare():
    trace = real_run(source="posts")
    task = RobotTask(robot="robot1", goal=(1.0, 1.0), source="posts", reason="gets ready as a spare")
    (found,) = find_measured_breaks(replace(trace, obeyed=((1.0, "robot1", Obeyed(task=task, leader="base")),)))
    assert "(task from posts: was relaying, though not by plan)" in told(found)


def ended(trace: MissionTrace, end_s: float) -> MissionTrace:
    """The trace of a run that was stopped earlier."""
    measured, chains = ([one for one in records if one[0] < end_s] for records in (trace.measured, trace.chains))
    return replace(trace, duration_s=end_s, measured=measured, chains=chains)


@pytest.mark.parametrize(
    ("run", "cause"),
    [
        ({"source": "posts", "activity": "driving", "goal": (5.0, 1.0)}, "robots_behind"),
        ({"source": "posts", "signal_dbm": -55.0}, "obstacle"),
        ({"source": "leash", "signal_dbm": None}, "out_of_reach"),
        ({"robot_until_s": 3.0}, "robot_silent"),
    ],
)
def test_a_break_that_the_end_cuts_short_has_the_cause_that_it_would_have_had_or_none(run, cause):
    for end_s in (5.2, 5.9, 6.0, 6.2, 6.9, 7.4, 7.6, 10.0):
        seen = BreakEvidence(ended(real_run(**run), end_s), 5.0, min(end_s - 5.0, 3.0), ("robot1", "agent"))
        found = find_cause(seen)
        if end_s > 7.5 or cause == "robot_silent":
            assert found.cause == cause
        else:
            assert (found.cause, found.remedy) == ("unknown", "let the mission last longer, to see the cause")


@pytest.mark.parametrize(("end_s", "cause"), [(8.0, "unknown"), (10.0, "out_of_reach")])
def test_a_late_warning_is_not_judged_before_the_person_could_be_back(end_s, cause):
    trace = ended(real_run(), end_s)
    warned = ((3.5, Advised(what="wait", text="", is_own=False, source="margin")),)
    trace = replace(trace, persons={"agent": replace(trace.persons["agent"], advised=warned)})
    assert find_cause(BreakEvidence(trace, 5.0, 3.0, ("robot1", "agent"))).cause == cause


@pytest.mark.parametrize(
    ("sensor", "peer", "fails_s", "cause"),
    [
        pytest.param("wifi", "agent", 4.3, "device_silent", id="its adapter fails with the link"),
        pytest.param("wifi", "agent", 7.0, "obstacle", id="its adapter fails later"),
        pytest.param("wifi", "robot1", 4.3, "obstacle", id="the host still has another link"),
        pytest.param("barometer", "agent", 4.3, "obstacle", id="another sensor fails"),
    ],
)
def test_a_host_that_finds_its_adapter_down_explains_the_break(sensor, peer, fails_s, cause):
    troubles = Troubles(peer, f"sensor {sensor}")
    troubles.judge("sensor", "wlan0 is down; switch flight mode off", fails_s)
    trace = real_run(source="posts", signal_dbm=-55.0)
    terms = replace(trace.leader_terms, mishaps=tuple((fails_s, one) for one in troubles.take()))

    (found,) = find_measured_breaks(replace(trace, leader_terms=terms))
    assert found.diagnosis.cause == cause
    if cause == "device_silent":
        assert found.diagnosis.evidence == "The Wi-Fi adapter of the person's device failed: wlan0 is down."
        assert found.diagnosis.remedy == "on the person's device, switch flight mode off"


def test_the_true_track_of_a_simulated_person_changes_no_diagnosis():
    trace = real_run(source="posts", advice="wait")
    base = trace.trails[0]
    trails = tuple(replace(base, peer=one.peer, role=one.role) if one.peer == "agent" else one for one in trace.trails)
    assert find_measured_breaks(replace(trace, trails=trails, lateness=())) == find_measured_breaks(trace)


@pytest.mark.long
@pytest.mark.parametrize(
    "kind", ["a router goes off", "the person's device goes off", "the person ignores the advice", "a steel door shuts"]
)
def test_a_staged_break_gets_its_cause_without_the_truth(kind):
    grade, words = grade_scene(kind, 0)
    assert grade == "right", words


def test_nothing_is_guessed_of_an_older_recording():
    (found,) = find_measured_breaks(replace(real_run(), obeyed=(), measured=()))
    assert told(found).startswith(
        "5.0 s, for 3.0 s, at an unknown position: the records do not tell why. "
        "The records do not show which link failed. Remedy"
    )


def test_the_advice_of_a_break_is_not_the_reaction_of_the_device_to_it():
    trace = real_run()
    person = trace.persons["agent"]
    alone = Advised(what="back", text="", is_own=True, source="device")
    trace = replace(trace, persons={"agent": replace(person, advised=(*person.advised, (4.5, alone)))})
    (found,) = find_measured_breaks(trace)
    assert 'The advice had been "go on" for 2.5 s (margin).' in told(found)


def test_nobody_is_blamed_for_ignoring_advice_that_came_after_the_link_had_died():
    trace = real_run(source="posts")
    person = trace.persons["agent"]
    alone = Advised(what="back", text="", is_own=True, source="device")
    trace = replace(trace, persons={"agent": replace(person, advised=(person.advised[0], (3.8, alone)))})
    seen = BreakEvidence(trace, 5.0, 8.0, ("robot1", "agent"))
    assert (seen.advised_s("wait", "back"), find_cause(seen).cause) == (0.0, "out_of_reach")
