"""The command runs each mission once, goes on where it was, and compares missions on the same floor."""

from __future__ import annotations

import html
import json
import re
import shlex
from pathlib import Path
from typing import Any

import numpy as np
import pytest
from typer.testing import CliRunner, Result

from launcher.cli import app
from launcher.describe.scenario_file.scenario import ScenarioFault
from launcher.review.judging.storage.recordings import read_records
from launcher.simulate.evaluation.floors import read_floor, read_floors
from launcher.simulate.evaluation.missions import Cell
from launcher.simulate.evaluation.outcomes import Outcome, OutcomeFile
from tests.places import SHARED


def evaluate(folder: Path, *arguments: str) -> Result:
    usual = ["--policies", "convoy", "--robots", "2", "--behaviours", "tour+announces", "--duration", "10"]
    return CliRunner().invoke(app, ["evaluate", *usual, "--output", str(folder), *arguments])


@pytest.mark.long
def test_a_run_goes_on_where_it_was(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    done = evaluate(tmp_path, "room1", "--seeds", "1")
    assert done.exit_code == 0, done.output
    assert f"room1 (packaged scenario): k = {read_floor('room1').needed}; robots at up to" in done.output
    assert "The floor as it was read" in (tmp_path / "report.html").read_text()
    (first,) = OutcomeFile(tmp_path / "missions.jsonl").read().values()
    assert (first.map, first.policy, first.robots, first.seed) == ("room1", "convoy", 2, 1), "the scenario's seed"
    assert 0.0 < first.chain <= first.hindsight <= 1.0
    asked: list[int] = []

    def run(cell: Cell, seed: int, *kept: object) -> Outcome:
        asked.append(seed)
        raise ValueError("the power fails")

    monkeypatch.setattr("os.sched_getaffinity", lambda _: {0})
    monkeypatch.setattr(Cell, "run", run)
    assert evaluate(tmp_path, "room1", "--seeds", "1").exit_code == 0
    assert not asked
    assert isinstance(evaluate(tmp_path, "room1", "--seeds", "2").exception, ValueError)
    assert asked == [2]
    assert "1 of 1 mission done" in done.stderr, "a pipe gets the progress too"

    def interrupt(*_: object) -> Outcome:
        raise KeyboardInterrupt

    with monkeypatch.context() as patch:
        patch.setattr(Cell, "run", interrupt)
        patch.setattr("sys.argv", ["sightline", "evaluate", "my floor.toml"])
        interrupted = evaluate(tmp_path, "room1", "--seeds", "2")
    assert interrupted.exit_code == 130
    assert "missions.jsonl holds 1 of 2 missions\nTo go on: sightline evaluate 'my floor.toml'\n" in interrupted.stderr


@pytest.mark.parametrize(
    ("arguments", "said"),
    [
        (["no_such"], "no map no_such: give a map file or one of"),
        (["room1", "--policies", "convoi"], "--policies 'convoi' is not a known policy; did you mean 'convoy'"),
        (["room1", "--policies", "convoy+only"], "has an unknown suffix; write convoy+alone"),
        (["room1", "--estimators", "elipsoid"], "--estimators 'elipsoid' is not a known estimator; did you mean"),
        (["room1", "--behaviours", "tuor+hiden@2"], "did you mean 'tour+hidden@2'"),
        (["room1", "--robots", "k-9"], "--robots 'k-9' makes -"),
        (["room1", "--record", "again.mp4"], "a recording is a .rrd file"),
        (["room1", "--policies", ","], "nothing to run: name at least one policy"),
        (["room1", "--seeds", "0"], "--seeds 0 is out of range"),
        (["room1", "--behaviours", "run"], "--behaviours 'run' is unknown"),
    ],
)
def test_what_cannot_be_run_is_one_sentence(tmp_path: Path, arguments: list[str], said: str) -> None:
    done = evaluate(tmp_path, *arguments)
    assert done.exit_code == 2
    assert said in done.output
    assert "Traceback" not in done.output


def test_on_a_bare_map_the_base_station_is_far_from_everything_and_sees_the_agent(tmp_path: Path) -> None:
    floor: dict[str, Any] = {"outer": [[0, 0], [20, 0], [20, 6], [0, 6]], "holes": [[[9, 1], [10, 1], [10, 6], [9, 6]]]}
    floor["holes"][0][2:] = [[10, 5], [9, 5]]
    (tmp_path / "hall.json").write_text(json.dumps(floor))
    found = read_floor(str(tmp_path / "hall.json"))
    base = found.scenario.base.position
    agent = found.scenario.agent.start
    assert found.name == "hall"
    assert min(base[0], 20.0 - base[0]) < 2.0
    assert found.ground.environment.line_of_sight(base, agent)
    assert 1.0 < np.hypot(*np.subtract(base, agent)) < 5.0
    assert found.needed == 1


@pytest.mark.long
def test_a_hidden_agent_is_looked_for_and_the_time_is_told(tmp_path: Path) -> None:
    corner = {"outer": [[0, 0], [10, 0], [10, 10], [7, 10], [7, 4], [0, 4]]}
    (tmp_path / "corner.json").write_text(json.dumps(corner))
    done = evaluate(tmp_path, str(tmp_path / "corner.json"), "--behaviours", "tour+hidden", "--seeds", "1")
    assert done.exit_code == 0, done.output
    (outcome,) = OutcomeFile(tmp_path / "missions.jsonl").read().values()
    assert 0.5 < outcome.found_s < outcome.away_s
    said = f"found after {outcome.found_s:.0f} s on average"
    assert said in done.output and said in (tmp_path / "report.html").read_text()
    assert outcome.chain_made_s >= outcome.found_s
    assert outcome.lost_s == pytest.approx(outcome.unmade_s + sum(one.lasted_s for one in outcome.breaks), abs=0.3)


@pytest.mark.long
def test_a_known_mission_counts_once_under_each_name_of_its_team(tmp_path: Path) -> None:
    needed = read_floor("room1").needed
    for robots in ("k", f"k,{needed}"):
        assert evaluate(tmp_path, "room1", "--seeds", "1", "--robots", robots).exit_code == 0
    cells = [line.split(",") for line in (tmp_path / "cells.csv").read_text().splitlines()[1:]]
    assert [(cell[3], cell[5]) for cell in cells] == [("k", "1"), (str(needed), "1")]
    assert "m/s, body disc" in (tmp_path / "report.html").read_text()


@pytest.mark.parametrize(("built", "planned", "line"), [("pass", "1 / 0", 3), ("1 / 0", "pass", 2)])
def test_a_policy_that_fails_at_once_is_named_with_its_line(tmp_path, monkeypatch, built, planned, line) -> None:
    source = f"class Broken:\n    def __init__(self, site): {built}\n    def plan(self, situation): {planned}\n"
    (tmp_path / f"broken{line}.py").write_text(source)
    monkeypatch.syspath_prepend(tmp_path)
    done = evaluate(tmp_path, "room1", "--seeds", "1", "--policies", f"broken{line}:Broken")
    assert done.exit_code == 2
    assert f"broken{line}.py, line {line}" in done.output and "ZeroDivisionError" in done.output


def test_the_agent_fits_where_it_starts_although_places_are_rounded() -> None:
    depot = SHARED / "maps" / "grids" / "nav2_depot.yaml"
    if not depot.exists():
        pytest.skip("the depot of Nav2 is no part of the project; SIGHTLINE_DATA names its folder")
    floor = read_floor(str(depot))
    assert floor.ground.environment.inflated(0.2).contains([floor.scenario.agent.start]).all()


def write_hall(file: Path, east: int = 8) -> None:
    file.parent.mkdir(parents=True, exist_ok=True)
    file.write_text(json.dumps({"outer": [[0, 0], [east, 0], [east, 6], [0, 6]], "holes": []}))


def test_a_map_is_named_after_its_file_and_levels_of_one_file_are_told_apart(tmp_path: Path) -> None:
    square = {
        "type": "Polygon",
        "coordinates": [[[1000, 1000], [1009, 1000], [1009, 1009], [1000, 1009], [1000, 1000]]],
    }
    features = [{"type": "Feature", "properties": {"level": name}, "geometry": square} for name in ("0.5", "2")]
    (file := tmp_path / "house.geojson").write_text(json.dumps({"type": "FeatureCollection", "features": features}))
    for levels, names in ((["0.5"], ["house"]), (["0.5", "2"], ["house#0.5", "house#2"])):
        assert [floor.name for floor in read_floors([f"{file}#{level}" for level in levels])["others"]] == names


def test_folders_as_people_have_them(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    for name in ("p/floors/hall.json", "q/floors/yard.json", "others/shed.json", "barn.json"):
        write_hall(Path(name))
    Path("p/floors/._hall.json").write_bytes(b"\0\5")
    scenario = 'map = "hall.json"\nbase.position = [1, 1]\nagent.start = [4, 4]\nrobots.count = 1\n'
    Path("p/floors/hall.toml").write_text(scenario)
    found = read_floors(["p/floors", "q/floors/", "q/floors", "./q/floors/yard.json", "others", "barn.json"])
    assert {group: [floor.name for floor in own] for group, own in found.items()} == {
        "p/floors/": ["hall"],
        "q/floors/": ["yard"],
        "others/": ["shed"],
        "others": ["barn"],
    }
    assert found["p/floors/"][0].scenario.agent.start == (4.0, 4.0)
    Path("others/notes.json").write_text("{}")
    with pytest.raises(ScenarioFault, match=r"notes\.json.*move it out of others, or name the maps one by one"):
        read_floors(["others"])


@pytest.mark.long
@pytest.mark.further
def test_the_maps_of_a_folder_have_rows_of_their_own(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    folder = Path("[b]halls<i>")
    folder.mkdir()
    assert "no file in this folder ends in .toml, .yaml" in evaluate(tmp_path / "out", str(folder)).output
    write_hall(folder / "short.json")
    write_hall(folder / "long.json", 12)
    (folder / "notes.txt").write_text("no map")
    done = evaluate(tmp_path / "out", str(folder), "room1", "--seeds", "1")
    assert done.exit_code == 0, done.output
    known = {one.map: one for one in OutcomeFile(tmp_path / "out" / "missions.jsonl").read().values()}
    assert known.keys() == {"long", "short", "room1"}
    assert re.findall(r"Steering in .* maps (.*?),.*\n.*\n.*\nconvoy +(\S+)", done.output) == [
        ("[b]halls<i>/", "100.0"),  # nothing hides anybody in a hall
        ("others", f"{100.0 * known['room1'].chain:.1f}"),
    ]
    assert "mean of [b]halls&lt;i&gt;" in (tmp_path / "out" / "report.html").read_text()


@pytest.mark.long
@pytest.mark.further
def test_the_command_of_a_worst_mission_repeats_it_and_review_opens_its_recording(tmp_path, monkeypatch) -> None:
    monkeypatch.chdir(tmp_path)
    for display in ("DISPLAY", "WAYLAND_DISPLAY"):
        monkeypatch.delenv(display, raising=False)
    Path("my corner.json").write_text(json.dumps({"outer": [[0, 0], [10, 0], [10, 10], [7, 10], [7, 4], [0, 4]]}))
    asked = ["--behaviours", "tour+hidden", "--robots", "k+1", "--seeds", "1", "--first-seed", "3"]
    assert "my corner (bare map): k = 1" in evaluate(Path("out"), "my corner.json", *asked).output
    command = re.findall("<pre>(.*?)</pre>", Path("out/report.html").read_text())[-1]
    for _ in range(2):  # a mission that is known is recorded too
        Path("again.rrd").unlink(missing_ok=True)
        done = CliRunner().invoke(app, shlex.split(html.unescape(command))[1:])
        assert done.exit_code == 0, done.output
        assert read_records(Path("again.rrd"))[-1][0] == pytest.approx(10.0, abs=0.2)
    (first,), (again,) = (OutcomeFile(Path(it, "missions.jsonl")).read().values() for it in ("out", "runs/again"))
    assert (again.state, again.chain, again.driven_m) == (first.state, first.chain, first.driven_m)
    opened = CliRunner().invoke(app, ["review", "again.rrd"])
    assert opened.exit_code == 0 and "`rerun again.rrd` shows the recording" in opened.output
    refused = CliRunner().invoke(app, ["review", "again.rrd", "--json"])
    assert refused.exit_code == 2 and "run `sightline review again.rrd` without options" in refused.output
    assert "there is no file other.rrd" in CliRunner().invoke(app, ["review", "other.rrd"]).output


@pytest.mark.long
def test_a_policy_that_fails_later_is_marked_and_the_order_stays_as_asked(tmp_path, monkeypatch) -> None:
    source = "from agents.policies.convoy import Convoy\nclass Late(Convoy):\n    def plan(self, situation):\n"
    (tmp_path / "late.py").write_text(
        source + "        return {}['oops'] if situation.previous else super().plan(situation)"
    )
    monkeypatch.syspath_prepend(tmp_path)
    assert evaluate(tmp_path, "room1", "--seeds", "1").exit_code == 0
    done = evaluate(tmp_path, "room1", "--seeds", "1", "--policies", "late:Late,convoy")
    assert done.exit_code == 1
    rows = [line for line in done.output.splitlines() if line.startswith(("late:Late ", "convoy "))]
    assert [(row.split()[0], "1 failed" in row) for row in rows[:2]] == [("late:Late", True), ("convoy", False)]
    assert "late.py, line 4: the policy late:Late raised KeyError: 'oops'" in done.output


@pytest.mark.long
def test_stored_missions_are_resumed_or_one_sentence_says_why_not(tmp_path: Path) -> None:
    def resume(*words: str) -> tuple[list[str], list[bool]]:
        done = evaluate(tmp_path, "room1", "--seeds", "1", *words)
        assert done.exit_code == 0, done.output
        for table, column in (("missions.csv", 18), ("cells.csv", 13)):
            assert [line.split(",")[column] for line in (tmp_path / table).read_text().splitlines()] == ["quick", "0"]
        reasons = re.findall(r"repeats 1 mission on room1 that .* holds, because (.*)\.", done.stderr)
        return reasons, [one.quick for one in OutcomeFile(file).read().values()]

    file = tmp_path / "missions.jsonl"
    assert resume() == resume() == ([], [False])
    earlier = json.loads(file.read_text()) | {"state": "of another version"}
    file.write_text(json.dumps(earlier | {"quick": True}) + "\n")
    assert resume() == (["Sightline no longer makes quick tours, whose figures differ"], [True, False])
    assert resume() == ([], [True, False])
    del earlier["quick"]
    file.write_text(json.dumps(earlier) + "\n")
    assert resume() == (["Sightline or the scenario has changed since"], [False, False])
