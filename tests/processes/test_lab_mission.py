"""The packaged scenario ``lab`` with real processes: all ranges come through serial ports, from stand-ins."""

from __future__ import annotations

import re

import pytest

from launcher.describe.scenario_file.scenario import find_scenario
from tests.figures.live_runs import SIGHTLINE, started
from tests.figures.trees import environment_of
from tests.places import ROOT


@pytest.mark.processes
@pytest.mark.long
@pytest.mark.timeout(900)
def test_a_team_locates_the_person_by_its_kits_and_reports_only_a_pulled_cable(tmp_path):
    (tmp_path / "lab.toml").write_text(f"{find_scenario('lab').read_text()}simulated.unplugged_s.robot2 = [6, 10]\n")
    with started([*SIGHTLINE, "run", "lab.toml", "--duration", "22"], tmp_path, environment_of(ROOT)) as run:
        metrics = run.metrics()
    assert metrics["estimate"]["ranges"] > 0
    # A failed read or the missing port may be noticed first.
    assert any(re.search("dwm3001 of robot2: .*(cable|plug the kit in)", one) for one in metrics["driver_troubles"])
    assert not any("wifi" in one for one in metrics["driver_troubles"])
    assert not metrics["robot_drove"]
