"""A break has one start, one length and one cause, wherever it is shown. Most missions here are staged records."""

from __future__ import annotations

import re
from dataclasses import replace
from pathlib import Path

import pytest
from msgspec import structs

from agents.core.records import Measured, Mishap, Obeyed, Track
from launcher.api import simulate_scenario
from launcher.review.judging.conclusion import MeasuredRun
from launcher.review.judging.figures.contact_breaks import list_breaks
from launcher.review.judging.text.break_text import word_break
from launcher.review.judging.text.mission_events import list_told_breaks
from launcher.review.judging.text.verdict import tell_verdict
from launcher.review.judging.text.verdict_layout import lay_out
from launcher.review.pages.run_page import RunPage
from launcher.watch.console.contact_log import ContactLog
from launcher.watch.console.recorded_messages import make_reel
from protocol.messages import DrivingReport
from tests.launcher.review.judging.breaks.killed_base import BASE, MISSION, PERSON, ROBOT, a_killed_base, reports
from tests.launcher.review.judging.breaks.measured_walk import RADIO, review
from tests.launcher.review.judging.locating.estimate_traces import an_estimate
from tests.launcher.review.judging.made_traces import Records, tracks
from tests.launcher.review.pages.whole_page import WholePage
from tests.missions import make_mission
from tests.named_floor import named_floor

HIDDEN = (9.0, 9.0)
"""Round the corner of the floor."""


CUT_OFF = """
map = "floor.json"
duration_s = 39
seed = 2
base = { position = [0.5, 1.0] }
robots = { starts = [[1.5, 0.6], [2.5, 1.4], [1.5, 4.0]], speed_m_s = 1.0 }
faults = [{ kind = "partition", at_s = 7.0, for_s = 7.0, group = ["agent"] }]
[agent]
start = [4.0, 1.0]
behaviour = "script"
goals = [[10.5, 1.0], [9.0, 6.0]]
announces = false
speed_m_s = 1.0
"""


def replayed(run: MeasuredRun, records: Records) -> list:
    log = ContactLog(run.mission, breaks=list_told_breaks(run.metrics))
    for moment in make_reel(sorted(records, key=lambda one: one[0]), run.mission).moments:
        log.add(moment.time_s, moment.said, moment.up)
    return log.frames


@pytest.mark.parametrize("leader", ["base", "robot1"])
def test_verdict_report_and_replay_date_a_break_to_the_death_of_the_base_station(leader: str) -> None:
    records = a_killed_base(leader)
    run = review(MISSION, records)
    headline = "4.0 s, for 2.7 s, at an unknown position: the scenario killed base"

    assert dict(tell_verdict({1: run.metrics}))["Break 1"] == headline
    assert run.metrics.measured.share == pytest.approx(0.73)
    page = WholePage(RunPage("run", run, complete=True).write())
    assert {"4.0 s, for 2.7 s, at an unknown position", "1 · The scenario killed base", "2.7 s"} <= {*page.texts}
    assert "In truth, contact broke at 4.0 s" in " ".join(page.texts)

    _, broken, back = replayed(run, records)
    assert (broken.time_s, broken.team.holds, broken.team.since_s) == (4.0, False, 4.0)
    assert broken.reviewed == f"Break 1 at {headline}."
    assert (back.time_s, back.team.holds, back.reviewed) == (pytest.approx(6.7), True, "")


def test_a_base_station_that_nobody_killed_is_down_from_its_last_record() -> None:
    (one,) = review(MISSION, a_killed_base(kind="crash")).metrics.measured.breaks
    assert (one.at_s, one.lasted_s, one.diagnosis.cause) == (pytest.approx(3.6), pytest.approx(3.1), "base_silent")


def test_a_gap_in_the_recording_of_the_base_station_is_no_measured_break() -> None:
    records = [*tracks("base", BASE, end_s=3.6), *tracks("agent", PERSON), *reports("robot1", 0.0, 9.5, holds=True)]
    assert review(MISSION, records).metrics.measured.breaks == ()


def test_a_replay_shows_no_break_that_the_verdict_lacks_and_keeps_one_that_never_ended() -> None:
    """With an ideal radio, the verdict has the true breaks. The team errs from 2 s to 3 s."""
    records = [*tracks("base", BASE), *tracks("agent", PERSON, end_s=6.9), *reports("base", 0.0, 1.5, holds=True)]
    records += [*reports("base", 2.0, 2.5, holds=False), *reports("base", 3.0, 9.5, holds=True)]
    frames = replayed(review(make_mission(BASE, PERSON, []), records), records)
    assert [one.team.holds for one in frames] == [True, None, True, False]
    assert "counts no break" in frames[1].reviewed
    assert frames[-1].time_s == pytest.approx(7.0)


def test_the_verdict_says_from_when_each_share_counts() -> None:
    records = [*tracks("base", BASE), *tracks("agent", PERSON), *reports("base", 0.3, 8.3, holds=False)]
    metrics = review(MISSION, [*records, *reports("base", 8.8, 9.8, holds=True)]).metrics
    contact = dict(tell_verdict({1: metrics}))["Contact"]
    assert contact.startswith("100.0 % of the time since first contact,")
    assert contact.endswith("first contact at 8.8 s")


@pytest.mark.parametrize("at_s", [4.0, 8.5], ids=["in the middle", "just before the end"])
def test_a_cause_that_only_the_truth_has_heads_the_break_and_a_dead_robot_is_drawn_as_down(at_s: float) -> None:
    """The robot dies at 1 s, and is not needed. Later, the person is behind a wall that no radio passes."""
    mission = structs.replace(MISSION, radio=replace(RADIO, wall_db=80.0))
    records = [*tracks("base", BASE), *tracks("robot1", ROBOT, end_s=1.0), (0.0, "base", Measured(links=()))]
    records += tracks("agent", lambda time_s: PERSON if time_s < at_s else HIDDEN)
    records += [(0.9, "launcher", Mishap(kind="kill", who=("robot1",), text="robot1 is killed"))]
    records += [*reports("base", 0.0, at_s, holds=True), *reports("base", at_s + 0.5, 9.5, holds=False)]
    run = review(mission, records)

    (one,) = list_breaks(run.metrics)
    words = word_break(one)
    assert one.measured.diagnosis.cause == "unknown"
    assert words.cause == "in truth, the radio between base and the person grew too weak"
    assert "router" in words.remedy
    card = RunPage("run", run, complete=True).write().partition("<article")[2].partition("</article>")[0]
    assert '<title>robot1</title><circle class="robot gone"' in card


def test_a_base_station_that_stays_dead_has_a_remedy() -> None:
    records = [*tracks("base", BASE, end_s=3.6), *tracks("agent", PERSON), *tracks("robot1", ROBOT)]
    records += [(4.0, "launcher", Mishap(kind="kill", who=("base",), text="base is gone"))]
    (one,) = list_breaks(review(MISSION, records).metrics)
    assert word_break(one).remedy == "end that fault sooner; no robot can replace base"


def a_partition(*, ends_s: float = 4.0, is_ranged: bool = False) -> Records:
    """The person is cut off at 2 s, and out of sight from 3 s to 16 s. A robot waits for them until 14 s."""
    cut = Mishap(kind="partition", who=("agent",), text="cut off", cut=(("agent", "base"), ("agent", "robot1")))
    records = [(2.0, "launcher", cut), (ends_s, "launcher", structs.replace(cut, over=True))]
    records += [*tracks("base", BASE, end_s=20.0), (0.0, "robot1", Obeyed())]
    records += tracks("agent", lambda at_s: HIDDEN if 2.95 < at_s < 15.95 else PERSON, end_s=20.0)
    waiting = DrivingReport(activity="waiting", limit="person", waits_for="agent")
    for tenth in range(201):
        driving = waiting if 20 <= tenth < 140 else DrivingReport(activity="resting")
        track = Track(role="robot", position=ROBOT, velocity=(0, 0), radius_m=0.2, mode="moving", driving=driving)
        age_s = 0.0 if is_ranged else max(0.1 * tenth - 2.0, 0.0)
        records += [(0.1 * tenth, "robot1", track)]
        records += [(0.1 * tenth, "robot1", structs.replace(an_estimate(0.1 * tenth), age_s=age_s))] * (tenth % 10 == 0)
    return records


@pytest.mark.parametrize(
    ("scanner", "staged", "suffix", "remedy"),
    [
        (False, {}, ", and robot1 waited 12 s for the person", "give the robots scanners"),
        (True, {}, ", and contact stayed away for 12 s after that fault", "add a robot or a router"),
        (False, {"is_ranged": True}, ", and contact stayed away for 12 s after that fault", "add a robot or a router"),
        (False, {"ends_s": 15.0}, "", "nothing needs repair"),
    ],
    ids=["no scanner", "scanner", "the person is ranged", "the fault lasts"],
)
def test_a_break_that_outlasts_its_fault_says_why(scanner: bool, staged: dict, suffix: str, remedy: str) -> None:
    mission = make_mission(BASE, PERSON, [ROBOT], motion="steering", announces=False, scanner=scanner)
    (one,) = list_breaks(review(mission, a_partition(**staged), duration_s=20.0).metrics)
    words = word_break(one)
    assert words.cause == f"an injected fault cut the link{suffix}"
    assert words.remedy.startswith(remedy)


def test_the_reason_why_the_launcher_ended_a_run_is_a_failure_of_its_review() -> None:
    abort = Mishap(kind="abort", who=(), text="the run ended because agent was killed")
    run = review(MISSION, [*a_killed_base(), (9.9, "launcher", abort)])
    assert run.metrics.failures == (abort.text,)
    assert [one.kind for one in run.metrics.injected_faults] == ["kill"]
    assert abort.text in WholePage(RunPage("run", run, complete=True).write()).texts


@pytest.mark.long
def test_robots_without_scanners_wait_30_s_for_a_person_who_fell_silent_in_sight(tmp_path: Path) -> None:
    """The person is cut off in the corridor, and enters a room before the partition ends."""
    named_floor().save(tmp_path / "floor.json")
    (tmp_path / "cut_off.toml").write_text(CUT_OFF)
    metrics = simulate_scenario(tmp_path / "cut_off.toml")

    (one,) = list_breaks(metrics)
    assert one.shown.fault.until_s == 14.0
    assert 25.0 < one.shown.diagnosis.blind_wait.lasted_s < 31.0
    verdict = " ".join(" ".join(lay_out(tell_verdict({1: metrics}))).split())
    assert re.search(r"the scenario cut the link, and robot\d waited \d+ s for the person", verdict)
    assert "give the robots scanners" in verdict
    assert not metrics.failures

    (alarm,) = (one for one in metrics.alarms if one.cause == "chain_broken")
    assert " for " not in alarm.text, "an alarm gives no second length of the break"
