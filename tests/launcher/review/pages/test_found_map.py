"""The report draws and tells what the team has found."""

from __future__ import annotations

import re

from agents.core.records import Told
from launcher.review.judging.conclusion import MeasuredRun
from launcher.review.pages.found_map import FoundMap
from launcher.review.pages.run_page import RunPage
from protocol.messages import MapCorrections
from tests.corrected_maps import CART, CHANGED, HALF_EXPLORED, NO_PLAN, PLAN
from tests.launcher.review.pages.made_runs import a_mission, a_run
from tests.launcher.review.pages.whole_page import WholePage


def test_a_map_is_told_as_it_was_at_each_time() -> None:
    first = MapCorrections(revision=(1, 1), areas=(CART,))
    trace = a_run([(1.0, "base", Told(body=first)), (8.0, "base", Told(body=CHANGED))]).trace
    early = FoundMap(trace, PLAN, 2.0)
    last = FoundMap(trace, PLAN, 12.0)
    assert early.describe() == "The team corrected its map in 1 revision. The last revision has 1 obstacle."
    assert [name for _, name, _ in early.list_marks()] == ["obstacle that the plan lacks"]
    assert "2 revisions. The last revision has 0.7 m² of floor that the plan lacks, 1 obstacle, " in last.describe()
    assert len(last.list_marks()) == 6
    assert FoundMap.of(a_run([]).trace, PLAN, 12.0) is None


def test_without_a_plan_the_pictures_show_the_explored_floor_without_seams() -> None:
    run = a_run([*a_mission(), (1.0, "base", Told(body=HALF_EXPLORED))])
    source = RunPage("run", MeasuredRun(run.mission, NO_PLAN, run.trace, run.metrics), complete=True).write()
    assert "The team had no plan, and explored 42 m² of floor in 1 revision." in WholePage(source).texts
    paths, card = re.findall(r'class="floor" d="([^"]*)"', source)
    assert (paths.count("Z"), paths.count("L"), card.count("Z")) == (1, 4, 1)
    xs = [float(x) for x in re.findall(r"[ML]([-\d.]+)", paths)]
    assert max(xs) - min(xs) > 400  # of 960: the picture does not shrink to hold all unexplored space
