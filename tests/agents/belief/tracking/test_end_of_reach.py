"""A robot whose route leads beyond the team's reach is held at the end of that reach, in contact."""

import json

import pytest

from launcher.describe.scenario_file.preparation import prepare
from tests.campaigns.tour_tracks import run_tour

SCENARIO = """
map = "corridor.json"
duration_s = 14
base = { position = [0.5, 1.2] }
robots = { profile = "jackal", starts = [[2.5, 1.2]], scanner = true }
radio = { max_link_m = 5.0 }
[agent]
kind = "robot"
start = [5.0, 1.2]
behaviour = "script"
goals = [[19.0, 1.2]]
pause_s = 0
speed_m_s = 1.0
announces = true
heeds = true
"""


@pytest.mark.long
def test_the_escort_stays_in_the_chain_at_the_end_of_its_reach(tmp_path):
    (tmp_path / "corridor.json").write_text(json.dumps({"outer": [[0, 0], [20, 0], [20, 2.4], [0, 2.4]]}))
    (tmp_path / "beyond.toml").write_text(SCENARIO)
    ready = prepare(tmp_path / "beyond.toml", lambda _: None)
    tour = run_tour(ready.mission, ready.casting)
    assert tour.breaks == []
    assert 8.5 < tour.places["agent"][-1, 0] < 10.5  # two links of 5 m, less their margins
