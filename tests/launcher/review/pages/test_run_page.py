"""The report of a run says what its summary says, takes names and texts for text, and leaves out what nobody knows."""

from __future__ import annotations

import re
from dataclasses import replace
from pathlib import Path

import pytest
import shapely
from msgspec import structs
from typer.testing import CliRunner

from launcher.cli import app
from launcher.review.judging.conclusion import MeasuredRun
from launcher.review.pages.break_cards import MOST_PICTURED
from launcher.review.pages.run_page import RunPage
from planning.environment.plan_doubts import PlanDoubt
from tests.agents.conftest import make_mission
from tests.launcher.review.judging.made_traces import CORNER, Records, shown, tracks
from tests.launcher.review.pages.made_runs import HOSTILE, a_mission, a_run, a_run_with_steps
from tests.launcher.review.pages.whole_page import WholePage


def test_the_page_has_the_likely_rooms_and_leaves_a_gap_where_the_track_was_lost() -> None:
    page = RunPage("one", a_run_with_steps(), complete=True).write()
    assert re.findall(r'title="(Lab|lost), from ([\d.]+) s"', page) == [("Lab", "0.0"), ("lost", "4.0"), ("Lab", "8.0")]
    assert re.search(r'<path class="believed"[^>]* d="([^"]*)"', page)[1].count("M") == 2
    assert page.count('<circle class="believed"') == 1


def test_the_page_says_what_the_summary_says_and_takes_all_else_for_text() -> None:
    run = a_run(a_mission())
    source = RunPage(HOSTILE, run, complete=True).write()
    page = WholePage(source)
    assert page.texts.count(HOSTILE) >= 3  # title, heading, and what failed
    summary = " ".join(shown(run.metrics).split())
    told = page.texts[page.texts.index("All figures") + 1 :]
    assert len(told) > 50
    for text in told:
        if len(text) < 60 and text != "Decisions that changed the links":
            assert text in summary
    assert f"{100 * run.metrics.since_first_deployment.chain_connected:.1f} %" in page.texts
    assert "all other peers followed robot1 after 1.20 s; base was back after 4.0 s" in page.texts
    assert {*page.links} == {"break1"}
    assert 'class="base gone"' in source
    assert "break1" in page.ids
    assert "In truth, base was down; no single robot could have closed the gap;" in " ".join(page.texts)


def test_the_strip_is_as_long_as_the_chain_held() -> None:
    run = a_run(a_mission())
    page = RunPage("one", run, complete=True).write()
    held = sum(map(float, re.findall(r'class="held" style="left:[\d.]*%;width:([\d.]*)%', page)))
    assert held == pytest.approx(100.0 * run.metrics.whole_run.chain_connected, abs=0.1)
    assert page.count('class="led"') == 2
    assert page.count('class="fault"') == 2


@pytest.mark.parametrize(
    ("changes", "records", "says"),
    [
        ({"announces": False}, a_mission()[:0], "No peer ever measured a range to the person"),
        ({"announces": False}, [*tracks("base", (3.0, 9.0))], "The chain was never made."),
        ({"announces": True}, [*tracks("base", (3.0, 9.0)), *tracks("agent", (1.0, 1.0))], "announced their position"),
        (
            {"announces": False, "agent_simulated": False},
            [entry for entry in a_mission() if entry[1] != "agent"],
            "Dashed: the person's estimated path.",
        ),
    ],
    ids=["nothing recorded", "no agent", "announces", "person without a program"],
)
def test_what_is_missing_is_said(changes: dict[str, bool], records: Records, says: str) -> None:
    run = a_run(records, structs.replace(make_mission(), **changes))
    source = RunPage("run", run, complete=False).write()
    text = " ".join(WholePage(source).texts)
    assert says in text
    assert "these are the figures so far" in text
    assert not re.search(r"\b(nan|None|inf)\b", source)


def test_of_many_breaks_the_longest_have_pictures_and_all_are_told() -> None:
    run = a_run(a_mission())
    (one,) = run.metrics.chain_breaks
    breaks = tuple(structs.replace(one, at_s=0.2 * place, lasted_s=0.15 + 0.001 * place) for place in range(40))
    run = MeasuredRun(run.mission, CORNER, run.trace, structs.replace(run.metrics, chain_breaks=breaks))
    page = WholePage(RunPage("run", run, complete=True).write())
    assert {*page.links} == {f"break{number}" for number in range(1, 41)} <= {*page.ids}
    assert f"{40 - MOST_PICTURED} shorter breaks" in page.texts


def test_a_page_that_cannot_be_written_is_refused_first(tmp_path: Path) -> None:
    for page, says in (("page.pdf", "cannot write '.pdf'; use .html"), ("no/page.html", "there is no folder")):
        done = CliRunner().invoke(app, ["review", "no-such-run", "--report", str(tmp_path / page)])
        assert done.exit_code == 2
        assert says in " ".join(done.output.split())


def test_a_run_on_hosts_tells_the_doubts_of_its_map_and_how_to_measure_links() -> None:
    run = a_run(a_mission())
    floor = CORNER.with_doubts([PlanDoubt("line", shapely.box(1, 1, 3, 1.1), 2.0)])
    run = MeasuredRun(run.mission, floor, replace(run.trace, has_hosts=True), run.metrics)
    text = " ".join(WholePage(RunPage("run", run, complete=True).write()).texts)
    assert f"The map may differ from its plan: {floor.describe_doubts()[0].replace('`', '')}" in text
    assert "For signal strengths, give each host sensors.wifi" in text
