"""Weights and terms of the default policy, as a user gives them: in a scenario, and on the command line."""

import shutil
import sys

import numpy as np
import pytest
from rerun.chunk import RrdReader
from typer.testing import CliRunner

from launcher.api import ScenarioFault, simulate_scenario
from launcher.cli import app
from launcher.describe.scenario_file.preparation import prepare
from launcher.review.judging.report import measure
from launcher.review.judging.text.verdict import tell_verdict
from launcher.simulate.virtual_team import simulate
from launcher.simulate.workers.packing import Packer
from protocol.messages import AlarmReport
from tests.agents.policies.terms import HALL, HERE
from tests.endings import until
from tests.launcher.simulate.evaluation.scenes import read_table
from tests.places import ROOT

WALLS = "hall_walls:NearWalls"
"""The example term, in a module whose name no other test imports."""

SCENARIO = """\
map = "hall.json"
base = {{ position = [1.0, 4.0] }}
agent = {{ start = [12, 4], behaviour = "script", goals = [[18, 4]], speed_m_s = 1.0, start_after_s = {starts_s} }}
{team}
[planning]
options = {{ {options} }}
"""

TEAMS = {
    "policy": "robots = { starts = [[6.0, 4.0], [9.0, 4.0]], speed_m_s = 1.5 }",
    "posts": "robots = { starts = [[6.0, 4.0], [9.0, 4.0]], speed_m_s = 0.4 }\n"
    'radio = { model = "path-loss", links = "radio" }',
}
"""The source of a team's tasks → a team that gets its goals from that planner. The robots start 4 m from the walls."""


@pytest.fixture
def write_hall(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr(sys, "path", [*sys.path])  # a command adds the present folder
    monkeypatch.delitem(sys.modules, "hall_walls", raising=False)
    HALL.save(tmp_path / "hall.json")
    shutil.copy(ROOT / "examples" / "near_walls.py", tmp_path / "hall_walls.py")

    def write(options, planner="policy", more="", starts_s=99):
        text = SCENARIO.format(team=TEAMS[planner], options=options, starts_s=starts_s)
        (file := tmp_path / "hall.toml").write_text(text + more)
        return file

    return write


def run(file, duration_s, **arguments):
    ready = prepare(file, lambda _: None)
    return simulate(ready.mission, ready.environment, duration_s=duration_s, casting=ready.casting, **arguments)


def wall_distances_m(positions):
    return np.minimum(positions, np.subtract((20.0, 8.0), positions)).min(axis=1)


def last_wall_distances_m(trace):
    return wall_distances_m([trail.positions[-1] for trail in trace.trails if trail.role == "robot"])


def are_at_walls(team):
    return wall_distances_m([team.peers[name].place for name in ("robot1", "robot2")]).max() < 1.0


@pytest.mark.parametrize("planner", TEAMS)
def test_the_example_term_moves_the_robots_to_the_walls(write_hall, planner):
    weighted = run(write_hall(f'"{WALLS}" = 100', planner), 20.0, conduct=until(are_at_walls))
    plain = run(write_hall("", planner), weighted.duration_s)
    assert last_wall_distances_m(weighted).max() < 1.0 and last_wall_distances_m(plain).min() > 2.0

    figures = measure(weighted, HALL)
    assert not figures.failures and figures.task_sources == {planner: 1.0} and figures.weights.share == 1.0
    assert "Weights" not in dict(tell_verdict({0: measure(plain, HALL)}))


def test_the_verdict_counts_no_escort_and_names_a_weight_that_no_plan_used(write_hall):
    figures = simulate_scenario(write_hall("driving = 2, second_chain = 0.5", starts_s=0), duration_s=3.0)
    escorts = figures.task_sources["escort"]
    assert 0.3 < escorts <= 0.5 and figures.weights.share == pytest.approx(1.0 - escorts)
    assert dict(tell_verdict({0: figures}))["Weights"] == (
        f"driving=2 acted on {100.0 - 100.0 * escorts:.0f} % of the tasks; no plan used second_chain; no term decides "
        f"the tasks of escort {100.0 * escorts:.0f} %"
    )


@pytest.mark.parametrize(("planner", "unused"), [("policy", "at_corner"), ("posts", "corner_lag")])
def test_a_weight_of_the_other_planner_gets_a_warning(write_hall, planner, unused):
    ready = prepare(write_hall("driving = 2, at_corner = 2, corner_lag = 2", planner), lambda _: None)
    (warning,) = (text for text in ready.warnings if "weight" in text)
    assert warning.startswith(f"The weight of {unused} has no effect")


@pytest.mark.long
def test_a_sweep_adds_a_term_and_the_recording_shows_it_by_its_name(write_hall, tmp_path):
    command = ["evaluate", str(write_hall("")), "--policies", "foresight", "--sweep", f"{WALLS}=100,0", "--seeds", "1"]
    done = CliRunner().invoke(app, [*command, "--duration", "10", "--record", "walls.rrd"])
    assert done.exit_code == 0, done.output
    assert f"100 % with foresight#{WALLS}=100" in " ".join(done.output.split())

    rows = read_table(tmp_path / "runs" / "evaluation" / "missions.csv")
    driven_m = {row["sweep_value"]: float(row["driven_m"]) for row in rows}
    assert driven_m["0"] < 1.0 and driven_m["100"] > 6.0
    entities = {chunk.entity_path.replace("\\", "") for chunk in RrdReader(tmp_path / "walls.rrd").stream()}
    assert {f"/move_costs/robot1/{WALLS}", "/move_costs/robot1/driving"} <= entities


def test_a_term_travels_to_other_machines(write_hall):
    packed = Packer(sends_modules=True).pack(prepare(write_hall(f'"{WALLS}" = 1'), lambda _: None).casting)
    assert packed.has_plug_ins and "hall_walls.py" in dict(packed.files)


def test_a_term_that_fails_later_raises_the_alarm_and_fails_the_mission(write_hall):
    heard = []
    file = write_hall(f'"{HERE}:RaisingLater" = 1', starts_s=0)
    figures = simulate_scenario(file, duration_s=8.0, on_message=lambda _, envelope: heard.append(envelope.body))
    assert any("RaisingLater raised ZeroDivisionError" in failure for failure in figures.failures)
    alarms = [alarm for body in heard if isinstance(body, AlarmReport) for alarm in body.alarms]
    assert any(alarm.cause == "policy_failed" and "fix the term" in alarm.remedy for alarm in alarms)


@pytest.mark.parametrize(
    ("options", "more", "text"),
    [
        ("drivng = 2", "", "has no term 'drivng' .did you mean 'driving'.*, in_door, .*, way_home"),
        ("taken_goal = 0", "", "that term only forbids goals"),
        ("driving = -1", "", "has the weight -1 for driving; give a number from 0"),
        ("driving = nan", "", "nan"),
        ("driving = inf", "", "inf"),
        ("driving = true", "", "has the weight True for driving"),
        ('driving = "2"', "", "has the weight '2' for driving"),
        ('"nowhere:Term" = 1', "", "has the term 'nowhere:Term', which names a module that does not exist"),
        ('"pathlib:Path" = 1', "", "which has no method cost"),
        (f'"{HERE}:Demanding" = 1', "", "which cannot be built from a site alone"),
        (f'"{HERE}:Raising" = 1', "", r"the first plan failed: \S+terms.py, line \d+: the term \S+ raised KeyError"),
        ("driving = 2", 'search = "exact"', "the thesis' methods plan, and they have no weights"),
    ],
)
def test_an_unfit_option_is_refused_in_one_sentence(write_hall, options, more, text):
    with pytest.raises(ScenarioFault, match=text):
        simulate_scenario(write_hall(options, more=more), duration_s=1.0)
