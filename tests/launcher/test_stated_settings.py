"""Every command uses what the scenario states, and prints what it has chosen itself."""

from __future__ import annotations

import json
import math
import shlex

import pytest
from typer.testing import CliRunner

from launcher.cli import app
from launcher.simulate.evaluation.axes import read_size, read_walk
from launcher.simulate.evaluation.floors import read_floor
from launcher.simulate.evaluation.losses import repeat_command
from launcher.simulate.evaluation.missions import prepare_cell
from launcher.simulate.evaluation.outcomes import OutcomeFile
from launcher.simulate.evaluation.settings import Options, Settings

CORNER = {"outer": [[0, 0], [10, 0], [10, 10], [7, 10], [7, 4], [0, 4]]}
SCENARIO = """
map = "corner.json"
duration_s = 8.0
seed = 7
base = { position = [1.0, 2.0] }
agent = { start = [6.0, 2.0], behaviour = "script", goals = [[8.0, 9.0]], start_after_s = 1.0, speed_m_s = 1.3 }
robots = { starts = [[2.0, 1.0], [2.0, 3.0]], speed_m_s = 0.3, radius_m = 0.35 }
planning = { policy = "convoy" }
faults = [{ kind = "kill", at_s = 5.0, who = "robot1" }]
"""


@pytest.fixture(autouse=True)
def files(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    (tmp_path / "corner.json").write_text(json.dumps(CORNER))
    (tmp_path / "corner.toml").write_text(SCENARIO)


def sightline(line):
    done = CliRunner().invoke(app, shlex.split(line), catch_exceptions=False)
    assert done.exit_code == 0, done.output
    return done


def printed(line):
    return " ".join(sightline(line).output.split())


def answer(line):
    return json.loads(sightline(f"{line} --json").stdout)


@pytest.mark.long
def test_evaluate_runs_the_mission_that_simulate_runs_and_can_repeat_it(tmp_path):
    (simulated,) = answer("simulate corner.toml")["missions"]
    assert "the person walks at 1.3 m/s" in printed("evaluate corner.toml --policies convoy --seeds 1")
    (outcome,) = OutcomeFile(tmp_path / "runs/evaluation/missions.jsonl").read().values()
    assert outcome.chain == simulated["since_first_deployment"]["chain_connected"] < 0.9
    assert (outcome.seed, outcome.driven_m) == (7, simulated["total_distance_m"])
    sightline(repeat_command(outcome, "corner.toml").removeprefix("sightline"))
    assert [*OutcomeFile(tmp_path / "runs/again/missions.jsonl").read()] == [outcome.state]


@pytest.mark.parametrize(
    ("named", "walk", "speed_m_s"),
    [
        ("corner.toml", "tour", 1.3),
        ("corner.toml", "tour@1", 0.3),
        ("corner.toml", "scenario@1.5", 0.45),
        ("corner.json", "tour", 1.0),
    ],
)
def test_only_a_ratio_changes_the_persons_speed(named, walk, speed_m_s):
    cell = prepare_cell(read_floor(named), read_walk(walk), "convoy", read_size("1"), 10.0)
    assert cell.preparation.mission.agent_speed_m_s == pytest.approx(speed_m_s)


def test_an_evaluation_says_where_each_setting_comes_from():
    floor = read_floor("corner.toml")
    bare = read_floor("corner.json")
    assert [*Settings(Options(None, [read_size("3")], None, 1, 0, None), [floor]).describe(floor)] == [
        "From the scenario: the person walks at 1.3 m/s; the person has the behaviour script and announces the route; "
        "missions of 8 s; policy convoy.",
        "From the options: 3 robots; first seed 0.",
        "Chosen by Sightline: policy foresight; policy thesis; policy still.",
        "Only --robots scenario keeps the robots' starts and 1 fault of the scenario.",
    ]
    (chosen,) = Settings(Options(None, None, None, 1, None, None), [bare]).describe(bare)
    assert chosen.startswith("Chosen by Sightline") and "1 robot; 2 robots; the person walks at 1 m/s" in chosen


def test_map_answers_for_the_scenarios_team():
    stated = answer("map corner.toml --base 1,2")
    given = answer("map corner.json --base 1,2 --radius 0.35 --speed 1.3 --robot-speed 0.3")
    assert stated == given | {"file": "corner.toml"}
    assert stated != answer("map corner.toml --base 1,2 --speed 0.5")
    assert "the scenario's robots at 0.3 m/s, a person at 1.3 m/s" in printed("map corner.toml")


def test_plan_takes_the_scenarios_radius_and_routers_and_says_what_it_ignores(tmp_path):
    bare = "plan corner.json --base 1,2 --agent 8,9"
    assert answer("plan corner.toml")["relays"] == answer(f"{bare} --radius 0.35")["relays"] != answer(bare)["relays"]
    (tmp_path / "corner.toml").write_text(SCENARIO + "radio = { routers = [[8.5, 2.0]], max_link_m = 9.0 }")
    assert answer("plan corner.toml")["relays"] == []
    assert "ignores the scenario's max_link_m = 9" in printed("plan corner.toml --radius 0.3")
    (tmp_path / "corner.toml").write_text(SCENARIO + "radio = { max_link_m = 4.0 }")
    assert max(math.dist(*link) for link in answer("plan corner.toml")["links"]) <= 4.0


def test_size_takes_the_scenarios_speeds_and_says_that_it_chooses_the_routes():
    text = printed("size corner.toml --time 0")
    assert "up to 0.3 m/s" in text and "walks at 1.3 m/s" in text and "tours replace the routes" in text
