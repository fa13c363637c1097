"""A user's estimator or policy runs in a team of real processes, and cannot fail there in silence."""

from __future__ import annotations

import shutil
import subprocess
import sys

import pytest

from tests.agents.estimators import hostile_policies
from tests.agents.reporting.recording.recorded_rows import rows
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


HOSTILE = hostile_policies.__name__

SIGNALLING = "tests.agents.estimators.signalling_policy:Signalling"
"""This process must not import the module, which takes SIGSEGV."""

HALL = """\
map = "hall.json"
base = { position = [1.5, 11.0] }
agent = { start = [1.5, 5.0], behaviour = "script", goals = [[1.5, 3.0]], announces = false }
robots = { starts = [[0.7, 10.0], [2.3, 10.0]] }
"""


def run_hostile(folder, duration_s, *, policy="Pooled", estimator="Pooled", more=""):
    """The figures, the exit status and the folder of a live run."""
    (folder / "hall.json").write_text('{"outer": [[0, 0], [4, 0], [4, 12], [0, 12]]}')
    own = f'planning = {{ policy = "{HOSTILE}:{policy}" }}\nranging = {{ estimator = "{HOSTILE}:{estimator}" }}\n'
    (folder / "own.toml").write_text(HALL + own + more)
    with started([*SIGHTLINE, "run", "own.toml", "--duration", str(duration_s)], folder, environment_of(ROOT)) as run:
        return run.metrics(), run.process.returncode, run.folder


def list_alarms(figures, cause):
    return [one["text"] for one in figures["alarms"] if one["cause"] == cause]


@pytest.mark.processes
@pytest.mark.long
@pytest.mark.timeout(900)
def test_code_that_starts_threads_at_its_import_runs_also_in_a_restarted_peer(tmp_path):
    more = 'radio = { model = "path-loss" }\nfaults = [{ kind = "kill", who = "base", at_s = 2, for_s = 0.5 }]\n'
    figures, status, _ = run_hostile(tmp_path, 14, more=more)

    assert status == 0 and not figures["failures"]
    assert figures["decisions"] > 0 and figures["locating"]["answered"] > 0.5


@pytest.mark.processes
@pytest.mark.long
@pytest.mark.timeout(900)
@pytest.mark.parametrize(
    ("policy", "said"), [("Waiting", "had not returned for"), ("Dying", "was running when its process ended")]
)
def test_a_policy_that_waits_or_dies_raises_an_alarm_and_fails_the_run(tmp_path, policy, said):
    figures, status, _ = run_hostile(tmp_path, 16, policy=policy)

    assert status == 1
    assert any(f"{HOSTILE}:{policy}" in one and said in one for one in figures["failures"])
    assert any(f"{HOSTILE}:{policy}" in text for text in list_alarms(figures, "policy_failed"))


@pytest.mark.processes
@pytest.mark.long
@pytest.mark.timeout(900)
def test_an_estimator_that_keeps_the_lock_is_named_and_the_team_goes_on_without_it(tmp_path):
    figures, status, folder = run_hostile(tmp_path, 20, estimator="Locking")

    assert status == 1
    assert any(f"{HOSTILE}:Locking" in one and "interpreter's lock" in one for one in figures["failures"])
    assert "in misbehave" in (folder / "logs" / "base.log").read_text()
    assert any(f"mend the estimator {HOSTILE}:Locking" in one["diagnosis"]["remedy"] for one in figures["chain_breaks"])
    assert any("is not called again" in text for text in list_alarms(figures, "estimator_failed"))


@pytest.mark.processes
@pytest.mark.long
@pytest.mark.timeout(900)
def test_a_policy_keeps_its_handlers_and_ends_its_children_in_a_simulation_and_live(tmp_path):
    (tmp_path / "hall.json").write_text('{"outer": [[0, 0], [4, 0], [4, 12], [0, 12]]}')
    (tmp_path / "own.toml").write_text(f'{HALL}planning = {{ policy = "{SIGNALLING}" }}\n')
    environment = environment_of(ROOT)

    simulate = [*SIGHTLINE, "simulate", "own.toml", "--duration", "2"]
    done = subprocess.run(simulate, cwd=tmp_path, env=environment, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stdout + done.stderr

    with started([*SIGHTLINE, "run", "own.toml", "--duration", "10"], tmp_path, environment) as run:
        figures = run.metrics()
    assert not figures["failures"] and figures["decisions"] > 0


@pytest.mark.long
def test_a_restarted_peer_reports_crashes_before_it_loads_a_users_code():
    program = (
        "import faulthandler; from launcher.run.live.clean_server import _load_first;"
        "_load_first([lambda: print(faulthandler.is_enabled())], lambda _: None, None)"
    )
    assert subprocess.check_output([sys.executable, "-c", program], cwd=ROOT, text=True) == "True\n"
