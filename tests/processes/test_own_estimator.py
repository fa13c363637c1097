"""An estimator that lies beside its scenario runs in a team of real processes."""

from __future__ import annotations

import shutil

import pytest

from tests.agents.peer.recording.test_recorder import rows
from tests.figures.live_runs import SIGHTLINE, started
from tests.figures.trees import environment_of
from tests.places import ROOT

SCENARIO = """\
map = "office"
base = { position = [1.5, 11.0] }
agent = { start = [4.5, 10.5], behaviour = "script", goals = [[6.0, 9.0]], announces = false }
robots = { starts = [[1.5, 9.0], [3.5, 12.5]] }
ranging = { estimator = "range_ekf:RangeEkf" }
"""


@pytest.mark.processes
@pytest.mark.long
@pytest.mark.timeout(900)
def test_its_answers_are_published_recorded_and_judged(tmp_path):
    shutil.copy(ROOT / "examples" / "range_ekf.py", tmp_path)
    (tmp_path / "own.toml").write_text(SCENARIO)
    with started([*SIGHTLINE, "run", "own.toml", "--duration", "12"], tmp_path, environment_of(ROOT)) as run:
        locating = run.metrics()["locating"]

    assert locating["estimator"] == "range_ekf:RangeEkf"
    assert locating["answered"] > 0.0 and locating["error_median_m"] < 1.0
    drawn = rows(run.folder / "run.rrd", "/world/published/person/estimator/position", "Points2D:positions")
    assert any(positions for time_s, positions in drawn if time_s is not None)
