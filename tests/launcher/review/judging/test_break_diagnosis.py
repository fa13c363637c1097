"""A break of a run without truth is explained from records whose figures are known."""

from __future__ import annotations

from dataclasses import replace

import pytest
from msgspec import structs

from agents.records import Advised, Measured, Obeyed, Told
from launcher.review.judging.report import measure
from launcher.review.judging.reported_breaks import describe_reported_break, find_reported_breaks
from launcher.review.judging.verdict import tell_verdict
from launcher.review.trace.mission_trace import MissionTrace
from protocol.messages import ChainReport, DrivingReport, MeasuredLink, RobotTask
from tests.agents.conftest import make_mission
from tests.launcher.review.judging.test_report import CORNER, tracks


def real_run(source="leash", signal_dbm=-75.0, advice="go", robot_until_s=10.0) -> MissionTrace:
    """From 5 to 8 s, robot1 does not hear the person, who is 6 m away. Its radio needs -80 dBm."""
    resting, records = DrivingReport(activity="resting"), [*tracks("base", (2.0, 9.0))]
    for time_s, peer, track in tracks("robot1", (1.0, 1.0), end_s=robot_until_s):
        records.append((time_s, peer, structs.replace(track, driving=resting)))
    for time_s in range(10):
        holds = not 5 <= time_s < 8
        chain = ChainReport(
            epoch=1, leader="base", holds=holds, since_s=0.0, links=(), text="", last_place=(7.0, 1.0),
            route=("base", "robot1", "agent") * holds,
        )  # fmt: skip
        link = MeasuredLink(to="agent", by="heard", delivery=float(holds), signal_dbm=signal_dbm if holds else None)
        records += [(time_s, "base", Told(body=chain)), (time_s, "robot1", Measured(links=(link,)))]
    for time_s, decided in ((1.0, "posts"), (4.0, source), (5.5, "mender")):
        task = RobotTask(robot="robot1", goal=(1.0, 1.0), source=decided, reason="keeps its own link")
        records.append((time_s, "robot1", Obeyed(task=task, leader="base")))
    records += [(at_s, "agent", Advised(what=advice, text="", is_own=False, source="margin")) for at_s in (2.0, 4.0)]
    mission = structs.replace(make_mission(), announces=False, agent_simulated=False, motion="steering")
    trace = MissionTrace.of(records, mission, 10.0)
    return replace(trace, radio=replace(trace.radio, model="path-loss", links="radio", sensitivity_dbm=-80.0))


def test_a_break_has_its_link_its_margin_and_the_task_of_that_moment():
    metrics = measure(real_run(), CORNER)
    assert [*map(describe_reported_break, metrics.reported_breaks)] == [
        (
            "5.0 s, for 3.0 s: the link between robot1 and the person failed. "
            "The link's last measured margin was 5 dB, 1.0 s before the break. "
            "robot1 was resting 6 m from the person (task from leash: keeps its own link). "
            'The advice had been "go on" for 3.0 s (margin). '
            "What may help: add a robot or a router, since robot1 could not drive on without losing a link."
        )
    ]
    assert "margin was 5 dB" in dict(tell_verdict({1: metrics}))["Breaks"]


@pytest.mark.parametrize(
    ("run", "remedy"),
    [
        ({"robot_until_s": 4.5}, "check the power and the radio of robot1"),
        ({"source": "operator"}, "release robot1"),
        ({"advice": "wait"}, "follow the advice"),
        ({"source": "posts", "signal_dbm": -55.0}, "(7.0, 1.0) m, since a strong link failed at once"),
        ({"source": "posts", "signal_dbm": None}, "between robot1 at (1.0, 1.0) m and the person at (7.0, 1.0) m"),
    ],
)
def test_the_remedy_fits_the_evidence(run, remedy):
    (found,) = find_reported_breaks(real_run(**run))
    assert remedy in found.diagnosis.remedy


def test_nothing_is_guessed_of_an_older_recording():
    (found,) = find_reported_breaks(replace(real_run(), obeyed=(), measured=()))
    assert describe_reported_break(found) == "5.0 s, for 3.0 s: the records do not show which link failed"
