"""The review and the recording of a team that splits."""

from __future__ import annotations

from pathlib import Path

import pytest
from rerun.chunk import RrdReader

from agents.core.records import AnyRecord, Directed, LogLine, Mishap, TermChange, Weighed
from agents.reporting.recording.recorder import RerunRecorder
from agents.robot.steering.terms import TERM_NAMES
from launcher.review.judging.conclusion import MeasuredRun
from launcher.review.judging.report import measure
from launcher.review.judging.text.figure_text import tell_succession
from launcher.review.judging.text.mission_events import list_events
from launcher.review.judging.text.verdict import tell_verdict
from launcher.review.pages.run_page import RunPage
from launcher.review.trace.acting_leaders import find_acting
from launcher.review.trace.leader_terms import find_leader_terms
from launcher.review.trace.mission_trace import MissionTrace
from protocol.messages import Term
from tests.launcher.review.judging.told_breaks import told
from tests.split_team import DIES_S, ENDS_S, MISSION, WINDING, split_mission

ACTS = Directed(acts=True)
ALIVE = LogLine(level="info", text="")


def office(incarnation: int = 0, leads: Term | None = None) -> TermChange:
    return TermChange(incarnation=incarnation, standing="", leads=leads, obeys=None)


def test_a_voter_acts_until_it_says_otherwise_and_not_while_it_hangs_or_after_a_restart() -> None:
    own: list[tuple[float, AnyRecord]] = [(0.0, office()), (1.0, ACTS), (1.5, ACTS), (2.0, Directed(acts=False))]
    own += [(3.0, ACTS), (3.5, ALIVE), (6.0, ALIVE), (6.5, ALIVE), (9.0, office(1)), (9.5, ALIVE)]
    found = find_acting([(at_s, "robot1", record) for at_s, record in own])
    assert [(one.from_s, one.until_s) for one in found] == [(1.0, 2.0), (3.0, 3.5), (6.0, 6.5)]


def test_a_takeover_without_an_election_names_the_voter_that_acted() -> None:
    records: list[tuple[float, str, AnyRecord]] = [
        (0.0, "base", office(leads=Term(epoch=1, leader="base", incarnation=0))),
        (0.9, "base", ALIVE),
        (1.0, "world", Mishap(kind="kill", who=("base",), text="base is killed")),
        (1.8, "robot1", ACTS),
        (2.5, "robot1", ALIVE),
    ]
    (takeover,) = find_leader_terms(records).takeovers
    assert tell_succession(takeover).startswith("robot1 acted as a leader after 0.8 s; the other peers did not agree")


@pytest.mark.long
def test_the_review_tells_who_died_whom_the_team_sent_and_who_acted() -> None:
    trace = MissionTrace.of(split_mission().records, MISSION, ENDS_S)
    metrics = measure(trace, WINDING)
    (one,) = (one for one in metrics.chain_breaks or () if one.at_s > DIES_S - 0.5)
    text = told(one)
    assert "robot2 was down; the team missed robot2 after" in text
    assert text.count("closed the gap") == 1 and "; robot3 closed the gap" in text
    assert one.response is not None and "base" in one.response.acting and "robot3" in one.response.sent
    assert text.startswith(f"{one.at_s:.1f} s") and ": the scenario killed robot2." in text
    assert any(text.endswith(": the scenario killed robot2") for _, text in tell_verdict({1: metrics}))
    assert any(event.text.endswith("ended: robot3 closed the gap.") for event in list_events(trace, WINDING, metrics))
    assert not metrics.failures and not trace.leader_terms.broken
    assert "base acted from" in RunPage("team", MeasuredRun(MISSION, WINDING, trace, metrics), True).write()


@pytest.mark.long
def test_the_recording_marks_the_dead_relay_alone_and_the_gap_of_each_side(tmp_path: Path) -> None:
    recorder = RerunRecorder(tmp_path / "run.rrd", team="team", recording_id="run", peer="all")
    recorder.know(MISSION, WINDING)
    for record in split_mission().records:
        recorder.record(*record)
    recorder.close()
    shown: dict[str, set[str]] = {}
    for chunk in RrdReader(tmp_path / "run.rrd").stream():
        batch = chunk.to_record_batch()
        for column in {"Points2D:labels", "StateChange:state"} & {*batch.schema.names}:
            texts = (text.strip() for row in batch.column(column).to_pylist() for text in row or ())
            shown.setdefault(chunk.entity_path, set()).update(texts)
    assert shown["/world/silent/robot2"] == {"robot2 is silent"}
    assert [entity for entity in shown if entity.startswith("/world/silent")] == ["/world/silent/robot2"]
    assert "robot3 closes the gap" in shown["/world/gaps/robot3"] and shown["/world/gaps/base"]
    assert (shown["/leading/base"], shown["/leading/robot2"]) == ({"leads", "acts", "follows"}, {"down"})
    weighed = [one.costs for _, _, one in split_mission().records if isinstance(one, Weighed) and one.costs]
    assert {tuple(costs) for costs in weighed} == {TERM_NAMES} and any(costs["progress"] for costs in weighed)
