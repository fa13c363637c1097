"""A mission with the default policy, whose robots steer themselves, needs nothing of ``agents.thesis``."""

from __future__ import annotations

import subprocess
import sys
from pathlib import Path

import pytest

from tests.places import ROOT

PROGRAM = """
import sys
from typer.testing import CliRunner
import launcher.run.live.run, launcher.review.judging.conclusion
from launcher.cli import app
for command in (["check", "office"], ["simulate", "office", "--duration", "3", "--report", sys.argv[1]]):
    result = CliRunner().invoke(app, command)
    assert result.exit_code == 0, result.output
print(*sys.modules)
"""


@pytest.mark.long
def test_checking_simulating_and_reporting_a_default_mission_loads_no_module_of_the_thesis(tmp_path: Path) -> None:
    command = [sys.executable, "-c", PROGRAM, str(tmp_path / "report.html")]
    done = subprocess.run(command, cwd=ROOT, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stderr
    loaded = done.stdout.split()
    assert {"launcher.simulate.virtual_team.simulation", "launcher.review.judging.report"} <= {*loaded}
    assert not [name for name in loaded if name.startswith("agents.thesis")]
