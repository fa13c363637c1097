"""The label of a row says which of the leader's planners ran beside its policy."""

from __future__ import annotations

import re
from pathlib import Path

import pytest
from msgspec import structs
from typer.testing import CliRunner

from launcher.cli import app
from launcher.simulate.evaluation.axes import read_size, read_walk
from launcher.simulate.evaluation.floors import read_floor
from launcher.simulate.evaluation.missions import prepare_cell
from launcher.simulate.evaluation.page import ReportPage
from launcher.simulate.evaluation.thesis_section import WALK
from tests.launcher.simulate.evaluation.results import HALL, ONE
from tests.launcher.simulate.evaluation.scenes import read_table, write_corner


def write_scenario(folder: Path, policy: str, without: str) -> Path:
    write_corner(folder, announces=True)
    file = folder / "corner.toml"
    file.write_text(f'{file.read_text()}\n[planning]\npolicy = "{policy}"\nwithout = {without}\n')
    return file


@pytest.mark.parametrize(
    ("stated", "without", "policy", "label", "switched_off"),
    [
        ("convoy", '"all"', "convoy", "convoy+alone", 9),
        ("convoy", '"all"', "thesis", "thesis", 0),
        ("convoy", '["leash", "escort"]', "convoy", "convoy without escort/leash", 2),
        ("convoy", '["leash", "escort"]', "convoy+alone", "convoy+alone", 9),
        ("still", '"all"', "still", "still", 9),
    ],
)
def test_a_label_says_what_the_scenario_has_switched_off(tmp_path, stated, without, policy, label, switched_off):
    floor = read_floor(str(write_scenario(tmp_path, stated, without)))
    cell = prepare_cell(floor, read_walk("scenario"), policy, read_size("scenario"), 8.0)
    assert (cell.policy, len(cell.preparation.scenario.planning.switched_off)) == (label, switched_off)


@pytest.mark.long
def test_two_names_that_come_to_the_same_are_one_row(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    write_scenario(tmp_path, "convoy", '"all"')
    done = CliRunner().invoke(app, ["evaluate", "corner.toml", "--policies", "convoy,convoy+alone", "--seeds", "1"])
    assert done.exit_code == 0, done.output
    assert [row["policy"] for row in read_table("missions.csv")] == ["convoy+alone"]


def test_the_command_that_repeats_a_mission_leaves_single_planners_to_the_scenario():
    page = ReportPage([structs.replace(ONE, policy="convoy without escort/leash")], {"hall": HALL}, "").write()
    assert "--policies convoy --estimators" in page


def test_the_thesis_figure_is_drawn_of_its_policy_alone():
    policies = ("foresight", "thesis", "thesis+alone")
    outcomes = [structs.replace(ONE, map="l457mod", behaviour=WALK, policy=policy) for policy in policies]
    page = ReportPage(outcomes, {"l457mod": HALL}, "").write()
    assert "Figure 72 <small>l457mod, thesis+alone" in page
    assert "In the column thesis, Sightline's own planners overrule that policy" in page


def test_the_report_tells_apart_two_classes_of_one_name():
    outcomes = [structs.replace(ONE, policy=policy, failures=("it exited",)) for policy in ("old:Mine", "new:Mine")]
    page = ReportPage(outcomes, {"hall": HALL}, "").write()
    assert "new:Mine, 3 robots, seed" in page
    assert set(re.findall(r"(?:\w+:)?Mine", page)) == {"old:Mine", "new:Mine"}
