"""A live run at half of real time: faults, orders and the verdict keep mission time."""

import subprocess
import sys
import time

import pytest

from tests.figures.live_runs import SIGHTLINE, started
from tests.figures.trees import environment_of
from tests.places import ROOT
from tests.processes.live_run import ROOMS, SCENARIO, wait_for

pytestmark = [pytest.mark.processes, pytest.mark.long]

FAULT = """
[[faults]]
kind = "stuck"
at_s = 3.0
for_s = 3.0
who = "robot2"
"""


def test_a_slow_team_keeps_mission_time_and_takes_orders_that_bear_the_wall_clock(tmp_path):
    (tmp_path / "rooms.json").write_text(ROOMS)
    (tmp_path / "slow.toml").write_text(SCENARIO + FAULT)
    environment = environment_of(ROOT)

    def call(*command):
        return subprocess.run(command, cwd=tmp_path, env=environment, capture_output=True, text=True, check=False)

    with started([*SIGHTLINE, "run", "slow.toml", "--real-time-factor", "0.5"], tmp_path, environment) as run:
        wait_for(lambda: "over: robot2" in run.output.read_text(), "the end of the fault")
        assert time.time() - run.mission["epoch_unix_s"] >= 12.0
        held = call(sys.executable, ROOT / "examples/give_order.py", run.folder / "mission.json", "hold")
        assert held.stdout == "yes\n", held.stderr
        freed = call(*SIGHTLINE, "order", "go_on")
        assert freed.returncode == 0, freed.stderr
        lasted_s = time.time() - run.mission["epoch_unix_s"]
        run.interrupt()
        metrics = run.metrics()
    assert metrics["real_time_factor"] == 0.5
    assert not metrics["failures"]
    assert metrics["duration_s"] < 0.75 * lasted_s
    printed = run.output.read_text()
    assert "mission time passed at 50 % of real time" in printed
    assert "wall clock was set" not in printed
