"""Pages learn of a mission's end before its peers stop."""

from __future__ import annotations

import pytest
from msgspec import structs

from launcher.describe.scenario_file.run_folder import RunFolder
from launcher.watch.console.frames import EndedFrame
from launcher.watch.console.mission_end import MissionEnd
from tests.missions import make_mission


@pytest.mark.parametrize(("stopped_s", "shown_s"), [(20.0, 20.0), (None, 30.0)])
def test_a_mission_ends_when_it_is_stopped_or_at_its_duration(tmp_path, stopped_s, shown_s) -> None:
    mission = structs.replace(make_mission((1.0, 1.0), (2.0, 1.0), [(3.0, 1.0)]), duration_s=30.0)
    folder = RunFolder(tmp_path)
    now_s = 10.0
    end = MissionEnd(mission, lambda: now_s, lambda: folder.is_over, "Over.")
    assert (end.look(), end.greeting(), end.shown_s) == (None, [], 10.0)

    now_s = stopped_s or 30.1
    if stopped_s:
        folder.mark_over()
    assert end.look() == [EndedFrame(text="Over.")]

    now_s = 99.0
    assert (end.look(), end.greeting(), end.shown_s) == ([], [EndedFrame(text="Over.")], shown_s)
