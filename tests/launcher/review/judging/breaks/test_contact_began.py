"""Terminal, verdict, report and recording name the same time at which contact began."""

from __future__ import annotations

import pytest
from msgspec import structs

from agents.core.records import Told
from launcher.review.judging.text.figure_text import tell_figures
from launcher.review.judging.text.mission_events import list_events
from launcher.review.judging.text.verdict import tell_verdict
from launcher.review.pages.run_page import RunPage
from launcher.run.live.observer import TeamView
from protocol.messages import ChainReport, Envelope
from tests.launcher.review.judging.breaks.measured_walk import RADIO, review
from tests.launcher.review.judging.finished_recording import BASE
from tests.launcher.review.judging.two_storeys import walks
from tests.missions import make_mission


@pytest.mark.parametrize(
    ("said", "began_s"),
    [
        pytest.param([(1.6, True, 1.0)], 0.6, id="the first report comes late"),
        pytest.param([(1.0, False, 1.0), (1.6, True, 0.0)], 1.6, id="contact begins after the first report"),
    ],
)
@pytest.mark.parametrize("radio", [{}, {"radio": RADIO}], ids=["ideal radio", "probes"])
def test_all_views_agree(said, began_s, radio):
    """In truth, the person is linked from the start. The terminal looks at each report 0.18 s after it was sent."""
    mission = make_mission(BASE, (3.0, 1.0), [], **radio)
    report = ChainReport(epoch=1, leader="base", holds=True, rests_on="measurements", since_s=0.0, links=(), text="")
    said = [*said, *((float(at_s), True, at_s - began_s) for at_s in range(2, 10))]
    reports = [(at_s, structs.replace(report, holds=holds, since_s=since_s)) for at_s, holds, since_s in said]

    view = TeamView(mission)
    for number, (at_s, body) in enumerate(reports):
        sent_at_s = mission.epoch_unix_s + at_s
        view.hear(Envelope(sender="base", incarnation=0, sequence=number, sent_at_s=sent_at_s, body=body), at_s + 0.18)
        contact = view.status(at_s + 0.18).contact
    assert contact.since_s == pytest.approx(began_s, abs=0.001)

    run = review(
        mission, [*walks(base=BASE, agent=(3.0, 1.0)), *((at_s, "base", Told(body=one)) for at_s, one in reports)]
    )
    events = list_events(run.trace, run.environment, run.metrics)
    assert dict(tell_verdict({1: run.metrics}))["Contact"].endswith(f"first contact at {began_s} s")
    assert dict(tell_figures(run.metrics))["contact began"] == f"at {began_s} s"
    assert [one.at_s for one in events if "began" in one.text] == pytest.approx([began_s])
    assert RunPage("walk", run, complete=True).write().count(f"at {began_s} s") == 1 + bool(radio)
