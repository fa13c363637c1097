"""The names of rooms stay text in reports, in pictures and on the terminal."""

from __future__ import annotations

from pathlib import Path

import pytest

from launcher.plan.picture import draw_map
from launcher.review.judging.conclusion import MeasuredRun
from launcher.review.judging.report import measure
from launcher.review.judging.text.verdict import tell_verdict
from launcher.review.judging.text.verdict_layout import INDENT, lay_out
from launcher.review.pages.run_page import RunPage
from launcher.review.trace.mission_trace import MissionTrace
from launcher.run.live.observer import PeerStatus, Status
from planning.environment.named_rooms import Room
from tests.agents.conftest import make_mission
from tests.launcher.review.judging.made_traces import CORNER
from tests.launcher.review.pages.made_runs import a_mission
from tests.launcher.review.pages.whole_page import WholePage
from tests.named_floor import ODD_NAMES, named_floor
from tests.terminal_text import panel_of


@pytest.mark.parametrize("given", ODD_NAMES, ids=["markup", "controls", "long"])
def test_a_break_and_the_status_name_the_room(given: str) -> None:
    floor = CORNER.with_rooms([Room(given, CORNER.outer)])
    mission = make_mission()
    name = floor.rooms[0].name
    trace = MissionTrace.of(a_mission(), mission, 12.0)
    metrics = measure(trace, floor)
    assert f", in {name}: an injected fault killed base" in dict(tell_verdict({1: metrics}))["Break 1"]
    page = WholePage(RunPage("run", MeasuredRun(mission, floor, trace, metrics), complete=True).write())
    assert name in " ".join(page.texts[page.texts.index("Paths") : page.texts.index("Why the chain broke")])
    assert any(text.endswith(f" s, in {name}") for text in page.texts)
    peers = tuple(PeerStatus(entry.name, True, "holding", (1.0, 1.0), True) for entry in mission.processes)
    assert f" in {name}:" in " ".join(line[INDENT:] for line in lay_out(tell_verdict({1: metrics})))
    panel = " ".join(panel_of(Status(peers, (1.0, 1.0), None, None, None, None), mission, 1.0, floor.rooms))
    assert name in panel or (len(name) > 20 and name[:15] + "…" in panel), "a long name is cut to fit the line"


def test_a_picture_takes_no_name_for_a_formula(tmp_path: Path) -> None:
    draw_map(named_floor(*ODD_NAMES), None, tmp_path / "map.svg", "")
    assert r"$\x$" in (tmp_path / "map.svg").read_text(encoding="utf-8")
