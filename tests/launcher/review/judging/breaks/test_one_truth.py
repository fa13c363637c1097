"""A verdict blames only what the records show, counts a fading link once, and claims nothing of unrecorded time."""

from __future__ import annotations

from dataclasses import replace

import pytest
from msgspec import structs

from agents.core.records import ChannelUse, Lateness, Measured, Mishap, Unrecorded
from launcher.review.judging.breaks.break_rules import RELIEVE_HOST
from launcher.review.judging.breaks.chain_breaks import ChainBreak, explain_break
from launcher.review.judging.breaks.measured_breaks import find_measured_breaks
from launcher.review.judging.figures.contact_breaks import Break, list_breaks
from launcher.review.judging.report import measure
from launcher.review.judging.text.break_text import word_break
from launcher.review.judging.text.verdict import tell_verdict
from launcher.review.pages.run_page import RunPage
from tests.launcher.review.judging.breaks.measured_walk import a_walk, link, review
from tests.launcher.review.judging.breaks.real_runs import real_run
from tests.launcher.review.judging.made_traces import CORNER, tracks
from tests.missions import make_mission


def verdict_of(metrics):
    return dict(tell_verdict({1: metrics}, None))


def test_a_dead_robot_beside_the_route_is_not_blamed():
    mission, records = a_walk(is_real=True)
    with_robot = make_mission((1.0, 1.0), (3.0, 1.0), [(2.0, 1.0)])
    mission = structs.replace(mission, roster=with_robot.roster)
    records += tracks("robot1", (2.0, 1.0), end_s=3.0)
    records += [(float(at_s), "robot1", Measured(links=(link("base", -40.0),))) for at_s in range(4)]
    records.append((3.1, "launcher", Mishap(kind="kill", who=("robot1",), text="robot1 is killed")))

    (found,) = review(mission, records).metrics.measured.breaks
    assert (found.fault, found.diagnosis.cause) == (None, "out_of_reach")


@pytest.mark.parametrize(("records_until_s", "cause"), [(10.0, "host_slow"), (4.5, "robot_silent")])
def test_a_process_that_woke_late_gets_the_host_as_its_remedy(records_until_s, cause):
    trace = real_run(source="posts", signal_dbm=-55.0, robot_until_s=records_until_s)
    lateness = sorted([*trace.lateness, (8.0, "robot1", Lateness(late_s=(3.4,)))], key=lambda entry: entry[0])
    (found,) = find_measured_breaks(replace(trace, lateness=lateness))
    assert (found.diagnosis.cause, found.diagnosis.who, found.diagnosis.remedy) == (cause, "robot1", RELIEVE_HOST)


def test_queues_on_an_overloaded_host_are_not_blamed_on_pictures():
    uses = tuple((float(at_s), ChannelUse(length_bytes=14, frames=1, is_full=True)) for at_s in range(4))
    trace = replace(real_run(), channel_uses=uses, lateness=[(1.0, "base", Lateness(late_s=(0.7,)))])
    entries = tell_verdict({1: measure(trace, CORNER)})
    row = next(row for row, (_, text) in enumerate(entries) if text.startswith("messages queued"))
    assert entries[row + 1] == ("  remedy", RELIEVE_HOST)


def fading(at_s, lasted_s, **facts):
    return ChainBreak(at_s=at_s, lasted_s=lasted_s, link=("base", "agent"), moved=("agent",), by_radio=True, **facts)


def test_a_fading_link_is_one_break_with_a_measured_and_a_true_total():
    metrics = review(*a_walk(is_real=False)).metrics
    pieces = (fading(1.5, 0.2), fading(2.4, 0.2), fading(3.2, 2.5), fading(9.0, 0.3))
    metrics = structs.replace(metrics, chain_breaks=pieces)
    assert [listed.true for listed in list_breaks(metrics)] == [pieces[:3], pieces[3:]]
    assert verdict_of(metrics)["Breaks"].startswith("2, 2.0 s in total as measured, and 3.2 s in truth")


def test_measured_relapses_join_their_break_and_another_link_does_not():
    metrics = review(*a_walk(is_real=True)).metrics
    (first,) = metrics.measured.breaks
    again = structs.replace(first, at_s=7.0, lasted_s=1.0)
    other = structs.replace(first, at_s=8.5, lasted_s=1.0, link=("robot1", "agent"))
    metrics = structs.replace(metrics, measured=structs.replace(metrics.measured, breaks=(first, again, other)))
    times = [word_break(listed).time for listed in list_breaks(metrics)]
    assert times == ["4.0 s, for 3.0 s in 2 breaks", "8.5 s, for 1.0 s"]


def test_the_headline_names_no_robot_that_was_not_on_the_route():
    trace = review(*a_walk(is_real=False)).trace
    true = ChainBreak(at_s=3.5, lasted_s=0.5, link=("robot1", "agent"), moved=("agent",))
    words = word_break(Break(true=(structs.replace(explain_break(trace, true), diagnosis=None),)))
    assert words.cause == "the chain lost sight of the person"
    assert "out of sight of robot1; that was the last link, and the team's route did not use it" in words.details[-1]


@pytest.mark.parametrize("until_s", [7.0, 10.0])
def test_nothing_is_claimed_of_unrecorded_time(until_s):
    """The walk's only break lies in that time. Without the loss note, the missing records would make another."""
    mission, records = a_walk(is_real=False)
    kept = [entry for entry in records if entry[1] != "base" or not 3.0 < entry[0] < until_s]
    run = review(mission, [*kept, (3.0, "referee", Unrecorded(peer="base", until_s=until_s))])

    metrics = run.metrics
    recorded_s = 3.0 + max(9.5 - until_s, 0.0)
    assert (metrics.whole_run.seconds, metrics.measured.seconds) == pytest.approx((recorded_s, recorded_s))
    assert (list_breaks(metrics), metrics.incidents) == ([], ())

    verdict = verdict_of(metrics)
    assert verdict["UNRECORDED"].startswith(f"nothing is known from 3.0 to {until_s} s")
    assert (verdict["Failures"], verdict["Breaks"][:7]) == ("1", "unknown")
    assert verdict["Contact"].count("of the recorded time") == 2
    assert "never broke" not in RunPage("walk", run, complete=True).write()
