"""How long the advice holds a person, and when the team stalls, in traces made by hand."""

from itertools import pairwise

import msgspec
import numpy as np
import pytest
from msgspec import structs

from agents.core import advice_text as words
from agents.core.records import Attended
from launcher.review.judging.figures.holding import STEP_S, Stall, measure_holding
from launcher.review.judging.report import Metrics
from launcher.review.judging.text.verdict import tell_verdict
from launcher.review.trace.mission_trace import MissionTrace
from tests.agents.conftest import make_mission
from tests.launcher.review.judging.figures.advised_traces import DURATION_S, advised, crew_mission, judge_mission, team

HELD = [advised(0.0, "go"), advised(10.0, "wait", reason="a robot is on its way"), advised(90.0, "go")]
"""One hold of 80 s."""


def measure_all(records, mission=None, duration_s=DURATION_S, **ways):
    trace = MissionTrace.of([*team(duration_s, **ways), *records], mission or make_mission(), duration_s)
    return measure_holding(trace)


def holding(records, mission=None, duration_s=DURATION_S, **ways):
    return measure_all(records, mission, duration_s, **ways)["agent"]


def test_a_person_without_advice_has_no_figures_and_one_who_is_slowed_is_not_held():
    assert measure_all([]) == {}

    figures = holding([advised(0.0, "go"), advised(10.0, "slow")])
    assert (figures.held_s, figures.at_limit_s, figures.most_changes, figures.stalls) == (0.0, 0.0, 1, ())


@pytest.mark.parametrize(("walks_s", "held_s"), [(1.0, 21.0), (4.9, 24.9), (5.0, 20.0), (30.0, 20.0)])
def test_holds_merge_across_less_than_five_seconds_of_walking(walks_s, held_s):
    first = [advised(10.0, "wait"), advised(20.0, "go")]
    second = [advised(20.0 + walks_s, "back"), advised(30.0 + walks_s, "go")]
    assert holding([*first, *second]).held_s == pytest.approx(held_s)


@pytest.mark.parametrize(("walks_s", "stalls_s"), [(4.0, [44.0]), (6.0, [])])
def test_a_few_steps_between_two_waits_do_not_hide_a_stall(walks_s, stalls_s):
    first = [advised(10.0, "wait"), advised(30.0, "go")]
    second = [advised(30.0 + walks_s, "wait"), advised(50.0 + walks_s, "go")]
    assert [one.lasted_s for one in holding([*first, *second]).stalls] == stalls_s


def test_the_advice_of_the_device_and_of_the_leader_both_count():
    own = advised(10.0, "back", words.OUT_OF_CONTACT, is_own=True)
    figures = holding([advised(0.0, "go"), own, advised(30.0, "wait"), advised(50.0, "go")])

    assert (figures.held_s, figures.most_changes) == (40.0, 3)
    assert [(one.at_s, one.lasted_s) for one in figures.stalls] == [(10.0, 40.0)]


def test_the_last_advice_stands_until_the_mission_ends():
    assert holding([advised(80.0, "wait")]).held_s == 20.0


@pytest.mark.parametrize("seed", range(5))
def test_the_worst_minute_is_that_of_a_count_in_every_minute(seed):
    # Whole seconds put some changes exactly a minute apart, and let the count below try every minute.
    random = np.random.default_rng(seed)
    times_s = np.sort(random.choice(200, size=70, replace=False)).tolist()
    advice = [(at_s, str(random.choice(words.BY_STRICTNESS))) for at_s in times_s]

    changes_s = [at_s for (_, old), (at_s, new) in pairwise(advice) if new != old]
    counts = [sum(from_s <= at_s < from_s + 60 for at_s in changes_s) for from_s in range(200)]
    assert max(counts) < len(changes_s) < len(advice) - 1

    records = [advised(float(at_s), what) for at_s, what in advice]
    assert holding(records, duration_s=200.0).most_changes == max(counts)


def test_other_words_for_the_same_advice_are_no_change():
    countdown = [advised(float(at_s), "wait", words.describe_wait(20 - at_s)) for at_s in range(10, 20)]
    assert holding([advised(0.0, "go"), *countdown]).most_changes == 1


@pytest.mark.parametrize(("held_s", "stalls"), [(29.5, 0), (30.0, 1)])
def test_a_stall_takes_half_a_minute(held_s, stalls):
    assert len(holding([advised(10.0, "wait"), advised(10.0 + held_s, "go")]).stalls) == stalls


def test_robots_that_go_to_and_fro_stall_once_they_have_seen_their_stretch():
    def to_and_fro(at_s):
        """Four metres at 1 m/s, from the beginning of the hold on."""
        return 5.0 - abs((at_s - 10.0) % 8.0 - 4.0), 1.0

    assert holding(HELD, robot1=to_and_fro).stalls == (Stall(at_s=14.0, lasted_s=76.0, reason="a robot is on its way"),)


@pytest.mark.parametrize("speed_m_s", [0.1, 1.5])
def test_a_robot_that_drives_a_long_way_does_not_stall(speed_m_s):
    figures = holding(HELD, robot2=lambda at_s: (1.0 + speed_m_s * at_s, 9.0))
    assert (figures.held_s, figures.stalls) == (80.0, ())


def test_the_stall_begins_when_the_robot_has_stopped():
    (stall,) = holding(HELD, robot1=lambda at_s: (min(at_s, 40.0), 1.0)).stalls
    assert (stall.at_s, stall.lasted_s) == (40.0, 50.0)


@pytest.mark.parametrize(
    ("what", "text"),
    [
        ("wait", words.AT_THE_END),
        ("wait", words.OUT_OF_REACH),
        ("wait", words.NEEDED_ELSEWHERE),
        ("back", words.GIVEN_UP),
    ],
)
def test_the_words_of_a_limit_excuse_the_team_and_still_hold_the_person(what, text):
    figures = holding([advised(10.0, what, text), advised(90.0, "go")])
    assert (figures.held_s, figures.at_limit_s, figures.stalls) == (80.0, 80.0, ())


def test_late_robots_are_no_limit():
    figures = holding([advised(10.0, "wait", words.LATE), advised(90.0, "go")])
    assert figures.at_limit_s == 0.0
    assert [one.lasted_s for one in figures.stalls] == [80.0]


def test_a_limit_excuses_only_the_time_for_which_it_is_said():
    limit = advised(45.0, "wait", words.AT_THE_END)
    figures = holding([advised(10.0, "wait", reason="before"), limit, advised(55.0, "wait", reason="after")])
    before, after = figures.stalls

    assert figures.at_limit_s == 10.0
    assert before == Stall(at_s=10.0, lasted_s=35.0, reason="before")
    assert (after.at_s, after.lasted_s) == pytest.approx((55.0, 45.0), abs=STEP_S)
    assert after.reason == "after"


def test_a_person_who_walks_on_is_not_stalled():
    figures = holding(HELD, agent=lambda at_s: (9.0 + 1.3 * at_s, 2.0))
    assert (figures.held_s, figures.stalls) == (80.0, ())


def test_each_person_of_a_crew_has_their_own_figures_while_they_are_inside():
    visit = [(20.0, "ben", Attended(inside=True)), (60.0, "ben", Attended(inside=False))]
    advice = [advised(0.0, "go", who="anna"), advised(10.0, "wait", who="ben")]
    ways = {"agent": None, "anna": lambda at_s: (at_s, 1.0), "ben": (9.0, 2.0)}
    found = measure_all([*visit, *advice], crew_mission(enters_s=20.0), **ways)

    assert (found["anna"].held_s, found["anna"].stalls) == (0.0, ())

    # That Anna walks on does not help Ben.
    assert found["ben"].held_s == 40.0
    assert found["ben"].stalls == (Stall(at_s=20.0, lasted_s=40.0, reason=""),)


def test_for_a_real_person_without_a_true_track_the_robots_decide():
    mission = structs.replace(make_mission(), announces=False, agent_simulated=False)
    assert [one.lasted_s for one in holding(HELD, mission, agent=None).stalls] == [80.0]
    assert holding(HELD, mission, agent=None, robot1=lambda at_s: (at_s, 1.0)).stalls == ()


def test_a_stall_is_an_incident_of_the_verdict_and_no_failure():
    metrics = judge_mission(HELD)
    incidents = [text for label, text in tell_verdict({0: metrics}) if label == "INCIDENT"]

    assert incidents == [
        "the team stalled for 80 s, from 10.0 s on: it held the person, got no nearer to helping, "
        "and did not say that it was at its limit; a robot is on its way"
    ]
    assert [(one.kind, one.who, one.at_s) for one in metrics.setbacks] == [("stall", "agent", 10.0)]
    assert not metrics.failures


def test_the_figures_are_in_the_json():
    metrics = judge_mission(HELD)
    encoded = msgspec.json.encode(metrics)

    stall = {"at_s": 10.0, "lasted_s": 80.0, "reason": "a robot is on its way"}
    figures = {"held_s": 80.0, "at_limit_s": 0.0, "most_changes": 1, "stalls": [stall]}
    assert msgspec.json.decode(encoded)["holding"] == {"agent": figures}
    assert msgspec.json.decode(encoded, type=Metrics).holding == metrics.holding
