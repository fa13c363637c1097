"""A scenario's traced radio holds for the messages and for the verdict alike."""

from __future__ import annotations

import numpy as np
import pytest
import shapely

from launcher.describe.scenario_file.preparation import prepare
from launcher.describe.scenario_file.scenario import ScenarioFault
from launcher.review.judging.report import sample
from launcher.review.judging.true_links import TrueLinks
from launcher.simulate.virtual_team import simulate
from tests.figures.furnishing import walled

SCENARIO = """
map = "hall.json"
base.position = [1.0, 2.0]
agent = { start = [6.0, 2.0], behaviour = "script", goals = [[9.0, 2.0], [5.0, 2.0]], speed_m_s = 1.0, pause_s = 0.0 }
robots.starts = [[1.0, 3.0]]
world.radio = { model = "traced", power_dbm = -19, shadowing_db = 0 }
"""


def prepared(folder, length_m=10.0, radio='radio = { model = "path-loss", links = "radio" }'):
    walled(shapely.box(0.0, 0.0, length_m, 4.0)).save(folder / "hall.json")
    (folder / "hall.toml").write_text(SCENARIO + radio)
    return prepare(folder / "hall.toml", lambda _: None)


@pytest.mark.long
def test_a_weak_link_is_lost_behind_the_person_and_returns_when_they_turn_round(tmp_path):
    ready = prepared(tmp_path)
    times_s = []
    carried = []

    def conduct(team, _):
        for has_passed in (lambda x: x > 8.5, lambda x: x < 8.5):
            while not has_passed(team.peers["agent"].place[0]):
                team.time.run_until(team.time.now_s + 0.1)
            times_s.append(team.time.now_s)
            carried.append(not team.network._link("agent", "base").faults.cut)
        return team.time.now_s

    trace = simulate(ready.mission, ready.environment, casting=ready.casting, conduct=conduct)
    there, places = sample(trace, np.array(times_s))
    judged = TrueLinks(trace, ready.environment).over_time(places, there, np.array(times_s))[:, 0, 1]
    assert carried == judged.tolist() == [False, True]


def test_a_radio_that_cannot_be_traced_is_refused_with_a_remedy(tmp_path):
    with pytest.raises(ScenarioFault, match=r"world.radio.model is given and radio.model is 'ideal'; set model"):
        prepared(tmp_path, radio="")
    with pytest.raises(ScenarioFault, match="this one has 1,600 m² and 400 m; crop the map"):
        prepared(tmp_path, 400.0)
