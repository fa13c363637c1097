"""The figures of crews on traces made by hand, whose values are known in closed form."""

from __future__ import annotations

from pathlib import Path

import msgspec
import pytest
from msgspec import structs

from agents.core.records import Attended, Charge, Estimate, Heeded, Told
from agents.reporting.recording.recorder import RerunRecorder
from launcher.review.judging.account import record_account
from launcher.review.judging.conclusion import MeasuredRun
from launcher.review.judging.report import Metrics, measure
from launcher.review.judging.storage.recordings import read_records
from launcher.review.judging.text.verdict import tell_verdict
from launcher.review.pages.run_page import RunPage
from launcher.review.trace.mission_trace import MissionTrace
from protocol.messages.batteries import Duty, ReliefReport, RobotDuty
from tests.agents.reporting.recording.recorded_rows import rows
from tests.launcher.review.judging.figures.advised_traces import crew_mission
from tests.launcher.review.judging.made_traces import CORNER, Records, shown, tracks

HOME = [*tracks("base", (2.0, 9.0)), *tracks("robot2", (3.0, 9.0))]
"""They see the corner at (1, 1), and not the far arm at (9, 2)."""


def judge(records: Records, **ben: object) -> Metrics:
    return measure(MissionTrace.of([*HOME, *records], crew_mission(**ben), 10.0), CORNER)


def relay_until(last_s: float) -> Records:
    return [*tracks("robot1", (2.0, 2.0), end_s=last_s - 0.1), *tracks("robot1", (4.0, 9.0), start_s=last_s)]


def test_no_chain_runs_over_another_person() -> None:
    metrics = judge([*tracks("anna", (1.0, 1.0)), *tracks("ben", (9.0, 2.0)), *relay_until(6.0)])
    anna, ben = metrics.persons.values()
    assert (anna.whole_run.chain_connected, anna.chain_breaks) == (1.0, ())
    for shares in (ben.whole_run, metrics.whole_run):
        assert structs.astuple(shares) == pytest.approx((10.0, 0.6, 0.6, 0.6, None), abs=0.011)
    assert [(one.agent, one.link) for one in metrics.chain_breaks] == [("ben", ("robot1", "ben"))]
    verdict = dict(tell_verdict({1: metrics}))
    assert verdict["anna"] == "in contact 100.0 %, no break"
    assert "for 4.0 s, ben at (" in verdict["Break 1"]
    assert "ben in contact" in shown(metrics)
    assert msgspec.json.decode(msgspec.json.encode(metrics), type=Metrics) == metrics


def test_a_person_counts_only_while_inside() -> None:
    visit = [(2.0, "ben", Attended(inside=True)), (8.0, "ben", Attended(inside=False))]
    ben = [*visit, *tracks("ben", (9.0, 2.0), 2.0, 8.0), (5.0, "ben", Heeded(what="wait"))]
    anna = [*tracks("anna", (1.0, 1.0)), (6.0, "anna", Heeded(what="wait")), (7.0, "anna", Heeded(what=None))]
    metrics = judge([*anna, *ben, *relay_until(5.0)], enters_s=2.0)
    own = metrics.persons["ben"]
    assert (own.entered_s, own.left_s, own.since_found) == (2.0, 8.0, None)
    assert (own.whole_run.seconds, own.whole_run.chain_connected) == pytest.approx((6.0, 0.5), abs=0.02)
    assert [one.lasted_s for one in own.chain_breaks] == pytest.approx([3.0], abs=0.11)
    assert metrics.whole_run.chain_connected == pytest.approx(0.7, abs=0.011)
    assert (own.waiting.waited_s, metrics.waiting.waited_s) == (3.0, 4.0)
    never = judge([*anna, *relay_until(5.0)], enters_s=20.0)
    assert (never.whole_run.chain_connected, dict(tell_verdict({1: never}))["ben"]) == (1.0, "never came in")


def test_a_real_person_leaves_the_figures_of_the_others_known() -> None:
    metrics = judge([*tracks("anna", (1.0, 1.0)), *relay_until(5.0)], simulated=False)
    held = [one.whole_run.chain_connected for one in (metrics, *metrics.persons.values())]
    assert held == [None, 1.0, None]
    assert "unknown" in shown(metrics)


def test_a_robot_touches_each_person_at_their_own_radius_and_persons_may_touch() -> None:
    # The robot stops 0.6 m from both: clear of anna, and 0.1 m inside the disc of ben.
    robot = tracks("robot1", lambda time_s: (max(4.0 - 0.5 * time_s, 1.6), 1.0))
    metrics = judge([*tracks("anna", (1.0, 1.0)), *tracks("ben", (1.0, 1.0)), *robot], radius_m=0.5)
    assert [one.peers for one in metrics.agent_contacts] == [("ben", "robot1")]
    assert [len(one.robot_drove) for one in metrics.persons.values()] == [0, 1]
    assert [failure[:22] for failure in metrics.failures] == ["robot1 drove into ben "]


def set_around_anna(agent: str, made: int) -> Estimate:
    return Estimate(
        center=(1.0, 1.0),
        area_m2=1.0,
        age_s=0.1,
        rings=(((0.5, 0.5), (1.5, 0.5), (1.5, 1.5), (0.5, 1.5)),),
        made=made,
        heard=made,
        held=0,
        folded=0,
        late=0,
        refused=0,
        compared_s=0.0,
        fingerprint=made,
        agent=agent,
    )


def test_each_person_must_be_inside_their_own_set() -> None:
    sets = [(at_s, "base", set_around_anna(*own)) for at_s in (4.0, 5.0) for own in (("anna", 30), ("ben", 10))]
    metrics = judge([*tracks("anna", (1.0, 1.0)), *tracks("ben", (3.0, 1.0)), *relay_until(5.0), *sets])
    assert [one.estimate.contained for one in (metrics, *metrics.persons.values())] == [0.5, 1.0, 0.0]
    assert (metrics.estimate.ranges, metrics.estimate.unshared) == (40, 0.0)
    assert metrics.failures == ("ben was outside 100.00 % of the estimates, last at 5.0 s",)


def test_the_referee_the_recording_and_the_page_show_each_person(tmp_path: Path) -> None:
    mission = structs.replace(crew_mission(enters_s=2.0), announces=False)
    file = tmp_path / "crew.rrd"
    records = [*HOME, *tracks("anna", (1.0, 1.0)), *relay_until(5.0), *tracks("ben", (9.0, 2.0), 2.0, 8.0)]
    records += [(2.0, "ben", Attended(inside=True)), (8.0, "ben", Attended(inside=False))]
    records += [(4.0, "base", set_around_anna("anna", 3)), (4.0, "robot1", Charge(charge=0.25))]
    trace = MissionTrace.of(records, mission, 10.0)
    recorder = RerunRecorder(file, team="team", recording_id="run", peer="simulation")
    recorder.log_blueprint(mission)
    for record in sorted(records, key=lambda entry: entry[0]):
        recorder.record(*record)
    record_account(recorder, mission, CORNER, trace, metrics := measure(trace, CORNER))
    recorder.close()
    assert any(
        text.startswith("Break 1") and " ben at (" in text
        for _, (text,) in rows(file, "/events/contact", "TextLog:text")
    )
    assert rows(file, "/world/peers/ben/body", "Points2D:labels")[-1][1] == ["ben (no contact)"], (
        "he left, and is not down"
    )
    lane = rows(file, "/contact/ben", "StateChange:state")
    assert [state for _, (state,) in lane] == ["outside", "in contact", "no contact", "outside"]
    assert [at_s for at_s, _ in lane] == pytest.approx([0.0, 2.0, 5.0, 8.0], abs=0.11)
    assert rows(file, "/charge/robot1", "Scalars:scalars") == [(4.0, [25.0])]
    assert rows(file, "/world/estimate/anna/base/outline", "LineStrips2D:strips")
    assert (
        measure(MissionTrace.of(read_records(file), mission, 10.0), CORNER).persons["anna"] == metrics.persons["anna"]
    )
    page = RunPage("crew", MeasuredRun(mission, CORNER, trace, metrics), complete=True, seed=1).write()
    assert "anna in contact" in page
    assert "s, ben at (" in page


def test_a_relief_counts_once_and_an_empty_battery_is_named() -> None:
    def told(duty: Duty) -> Told:
        robots = (RobotDuty(robot="robot1", charge=0.2, duty=duty),)
        return Told(body=ReliefReport(epoch=1, robots=robots, outlook="unknown", text=""))

    duties = ("going_home", "in_use", "going_home", "going_home", "charging")
    records = [(float(at_s), "base", told(duty)) for at_s, duty in enumerate(duties)]
    for at_s, charge in enumerate((0.3, 0.2, 0.1, 0.4, 0.7)):
        records += [(at_s, "robot1", Charge(charge=charge, charging=at_s > 1))]
        records += [(at_s, "robot2", Charge(charge=0.1 * (at_s < 3)))]
    metrics = judge(records)
    assert structs.astuple(metrics.batteries["robot1"]) == (0.1, 0.7, None, 2.0, (2.0,))
    assert dict(tell_verdict({1: metrics}))["Batteries"] == "1 relief; robot2 ran empty at 3 s"
