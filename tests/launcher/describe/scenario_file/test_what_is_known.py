"""What a scenario tells the team of its poses and ranges."""

import pytest

from agents.belief.locating.sighted_set import AgentSight
from launcher.describe.scenario_file.preparation import prepare
from launcher.describe.scenario_file.scenario import ScenarioFault

TEAM = 'map = "office"\nbase = { position = [1.5, 11.0] }\nagent = { start = [4.5, 10.5] }\n[robots]\ncount = 4\n'


def prepared(folder, more):
    (folder / "team.toml").write_text(TEAM + more, encoding="utf-8")
    return prepare(folder / "team.toml", lambda _: None)


def test_the_bound_of_poses_is_what_their_noise_needs_unless_it_is_given(tmp_path):
    assert prepared(tmp_path, "pose_noise_m = 0.02\npose_jump_m = 0.03").mission.pose_error_m == pytest.approx(0.09)


def test_a_team_can_be_told_that_walls_stop_its_ranges(tmp_path):
    told = "[ranging]\nneeds_sight = true\n"
    for text in ("", told):
        ready = prepared(tmp_path, text)
        sight = AgentSight(ready.environment, ready.environment, ranging=ready.mission.ranging)
        assert sight.stated.stopped_by_walls == (text == told)
    with pytest.raises(ScenarioFault, match="contradict each other"):
        prepared(tmp_path, f"{told}through_walls = true")
