"""A live team with keys that ``sightline fault`` splits in the middle closes the gap, as the simulated team does."""

from __future__ import annotations

import json
import signal
import subprocess
import sys
import time

import pytest

from tests.campaigns.healing import CHAIN, RING, STANDS, WHEELS
from tests.processes.live_run import PATIENCE_S, SIGHTLINE, Run, processes_of, wait_for

pytestmark = [
    pytest.mark.alone,
    pytest.mark.long,
    pytest.mark.processes,
    pytest.mark.skipif(sys.platform != "linux", reason="looks for processes in /proc"),
]

SCENARIO = f"""\
map = "ring.json"
duration_s = 600
base = {{ position = [7.0, 1.2] }}
radio = {{ model = "sight" }}
network = {{ keys = "keys" }}
{STANDS}[robots]
starts = {[*CHAIN, [4.0, 11.3]]}
{WHEELS}scanner = true
"""
"""Without robot2, each side has two of the five votes."""


@pytest.fixture
def run(tmp_path):
    (tmp_path / "ring.json").write_text(json.dumps(RING))
    (tmp_path / "trial.toml").write_text(SCENARIO)
    subprocess.run([SIGHTLINE, "keys", "init", "trial.toml"], cwd=tmp_path, check=True, capture_output=True)
    with (tmp_path / "output.txt").open("wb") as output:
        launcher = subprocess.Popen(
            [SIGHTLINE, "run", "trial.toml", "--name", "trial"],
            cwd=tmp_path,
            stdout=output,
            stderr=subprocess.STDOUT,
            start_new_session=True,
        )
    yield Run(tmp_path, launcher)
    launcher.kill()
    launcher.wait()
    wait_for(lambda: not processes_of(tmp_path), "all processes to end")


def test_both_sides_act_and_the_gap_closes(run):
    def has_heard_the_far_side_again():
        log = (run.files / "logs" / "base.log").read_text()
        return log.rfind("robot3 is present") > log.rfind("lost contact with robot3") > log.find("acting as") > 0

    run.says("all follow the leader's orders")
    assert run.sightline_here("fault", "trial", "kill", "robot2").exit_code == 0
    wait_for(has_heard_the_far_side_again, "the gap to close")
    time.sleep(1.0)  # the review sees a break end only if every peer has recorded a position after it
    run.launcher.send_signal(signal.SIGINT)
    run.launcher.wait(4.0 * PATIENCE_S)

    live = json.loads(run.sightline_here("review", "trial", "--json").stdout)
    assert not live["failures"]
    assert any(one["closed_by"] and one["response"] for one in live["chain_breaks"])
    assert len({one["peer"] for one in live["acting"]}) >= 2
