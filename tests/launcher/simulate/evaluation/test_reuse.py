"""An evaluation never shows the figures of code that the user has changed since."""

from __future__ import annotations

import json
import sys
from pathlib import Path

import pytest
from msgspec import structs, to_builtins
from typer.testing import CliRunner

from agents.core.optional_planners import OPTIONAL_PLANNERS
from launcher.cli import app
from launcher.describe.scenario_file.scenario import ScenarioFault
from launcher.simulate.evaluation.axes import read_size, read_walk
from launcher.simulate.evaluation.floors import read_floor
from launcher.simulate.evaluation.methods import digest_methods
from launcher.simulate.evaluation.mission_state import list_plug_ins, name_recording
from launcher.simulate.evaluation.missions import prepare_cell
from launcher.simulate.evaluation.outcomes import OutcomeFile
from launcher.simulate.evaluation.reuse import StoredMissions
from tests.launcher.simulate.evaluation.results import ONE
from tests.launcher.simulate.evaluation.scenes import CORNER, read_table, write_corner

TUNED = '''
import json
from pathlib import Path

import gains
from agents.policies import Posts


class Tuned:
    """Sends all robots to a point whose x is in gains.py, and whose y is in gains.json."""

    def __init__(self, site):
        self.goal = (gains.X_M, json.loads((Path(__file__).parent / "gains.json").read_text())["y_m"])

    def plan(self, situation):
        return Posts({}, dict.fromkeys(situation.robots, self.goal), attended=["agent"])
'''


@pytest.fixture(autouse=True)
def folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr(sys, "path", [*sys.path])
    monkeypatch.setattr(sys, "dont_write_bytecode", True)
    monkeypatch.setattr("os.sched_getaffinity", lambda _: {0})
    write_corner(tmp_path, announces=True)


@pytest.mark.long
def test_a_change_in_what_a_policy_reads_changes_its_figures_unless_the_user_resumes():
    def evaluate(x_m, y_m, *more):
        Path("gains.py").write_text(f"X_M = {x_m}")
        Path("gains.json").write_text(json.dumps({"y_m": y_m}))
        words = ["evaluate", "corner.toml", "--policies", "tuned:Tuned+alone,still", "--seeds", "1", *more]
        done = CliRunner().invoke(app, words, catch_exceptions=False)
        for module in ("tuned", "gains"):
            del sys.modules[module]
        assert done.exit_code == 0, done.output
        return done.output, *read_table("missions.csv")

    Path("tuned.py").write_text(TUNED)
    said, tuned, still = evaluate(2.0, 3.0)
    assert "Reused  0 of 2 missions" in said and "--resume" not in said
    assert float(tuned["chain"]) < 0.7
    assert (tuned["policy_share"], tuned["held"], tuned["right_room"], still["driven_m"]) == ("1", "", "", "0")

    said, retuned, _ = evaluate(8.5, 1.0)
    assert "Reused  1 of 2 missions" in said and "add --resume" in said
    assert float(retuned["chain"]) > 0.9
    assert "Moved 1 stored mission with your own code" in said and "moved to runs/evaluation/earlier/1" in said
    assert read_table("earlier/1/missions.csv") == [tuned, still]
    results = {file.name for file in Path("runs/evaluation").glob("*.*") if file.suffix != ".jsonl"}
    assert {file.name for file in Path("runs/evaluation/earlier/1").iterdir()} == results

    said, resumed, _ = evaluate(8.5, 1.0, "--resume")
    assert "Reused  2 of 2 missions" in said and "--resume" not in said
    assert resumed == retuned


@pytest.mark.parametrize(("mark", "end"), [(b"", b""), (b"", b"\n\n"), (b"\xef\xbb\xbf", b"\r\n  \n")])
def test_a_file_that_a_user_has_edited_loses_no_line(mark, end):
    lines = [json.dumps(to_builtins(structs.replace(ONE, state=state))).encode() for state in ("a", "b", "b")]
    Path("missions.jsonl").write_bytes(mark + lines[0] + b"\n\n" + b"\n".join(lines[1:]) + end)
    file = OutcomeFile(Path("missions.jsonl"))
    assert [*file.read()] == ["a", "b"]

    file.add(structs.replace(ONE, state="c"))
    file.set_aside(lambda outcome: outcome.state == "c")
    assert Path("missions.jsonl").read_bytes().splitlines() == lines
    assert [*OutcomeFile(Path("set_aside.jsonl")).read()] == ["c"]


def test_a_line_that_was_cut_off_is_kept_apart_and_that_is_said():
    said = []
    Path("missions.jsonl").write_text('{"state": "a')
    assert OutcomeFile(Path("missions.jsonl"), said.append).read() == {}
    assert Path("cut_off.txt").read_text() == '{"state": "a\n' and "cut_off.txt" in said[0]


def test_recordings_have_the_same_id_only_if_their_missions_are_equal():
    def name(policy="still", seed=0, duration_s=None, loss=0.0):
        ready = prepare_cell(read_floor("corner.toml"), read_walk("tour"), policy, read_size("1"), 10.0).preparation
        return name_recording(ready, ready.mission, seed, duration_s, loss)

    Path("tuned.py").write_text(TUNED)
    Path("gains.py").write_text("X_M = 1")
    names = [name(), name("convoy"), name(seed=1), name(duration_s=9.0), name(loss=0.1), name("tuned:Tuned")]
    assert (name(duration_s=10.0), name("tuned:Tuned")) == (names[0], names[-1])

    Path("gains.py").write_text("X_M = 2")
    assert len({*names, name("tuned:Tuned")}) == 7
    for module in ("tuned", "gains"):
        del sys.modules[module]


def test_to_resume_takes_nothing_from_before_the_last_fresh_start():
    """A module has changed, and the new evaluation of two policies is interrupted before any mission ends."""
    file = OutcomeFile(Path("missions.jsonl"))
    for state, plug_ins in {"first": ("a:A",), "second": ("b:B",), "other": ("c:C",), "built-in": ()}.items():
        file.add(structs.replace(ONE, state=state, plug_ins=plug_ins, series=dict.fromkeys(plug_ins, 1)))

    resumed = StoredMissions(file.read_all(), {}, resumes=True)
    resumed.begin_anew({"a:A", "b:B"}, file)
    assert [state for state in file.read() if resumed.find(state)] == ["first", "second", "other", "built-in"]

    fresh = StoredMissions(file.read_all(), {}, resumes=False)
    assert [state for state in file.read() if fresh.find(state)] == ["built-in"]
    fresh.begin_anew({"a:A", "b:B"}, file)
    assert [*file.read()] == ["other", "built-in"]
    assert [*OutcomeFile(Path("set_aside.jsonl")).read()] == ["first", "second"]

    file.add(structs.replace(ONE, state="first", plug_ins=("a:A",)))
    fresh.begin_anew({"a:A", "b:B"}, file)  # as for the next map
    assert [*file.read()] == ["other", "built-in", "first"]


def command(code, seeds, *, resumes=False, source="unchanged"):
    """Do what a command does with its files. Return the code that has made each mission of its table."""
    file = OutcomeFile(Path("missions.jsonl"))
    stored = StoredMissions(file.read_all(), {"a:A": source}, resumes=resumes)
    stored.begin_anew({"a:A"}, file)

    table = []
    for seed in seeds:
        if (outcome := stored.find(str(seed))) is None:
            outcome = structs.replace(ONE, state=str(seed), driven_m=code, plug_ins=("a:A",), sources={"a:A": source})
            file.add(stored.enter(outcome))
        table.append(outcome.driven_m)
    return table


def append(*names):
    with Path("missions.jsonl").open("ab") as stream:
        stream.writelines(Path(name).read_bytes() for name in names)


@pytest.mark.parametrize("forgetful_seeds", [[0], [], [7]])
@pytest.mark.parametrize("appended", [["set_aside.jsonl"], ["set_aside.jsonl", "set_aside.1.jsonl"]])
def test_only_the_missions_of_the_present_code_come_back_whatever_is_appended(forgetful_seeds, appended):
    """The number 3 stands for the second code too, and marks the missions that run in the last command."""
    command(1, range(5))
    command(2, range(3))
    command(2, forgetful_seeds)
    append(*appended)
    assert command(3, range(5), resumes=True) == [2, 2, 2, 3, 3]


def test_the_missions_that_a_change_of_the_code_has_set_aside_do_not_come_back():
    command(1, range(3))
    command(2, range(1))
    append("set_aside.jsonl")
    assert command(2, range(3), resumes=True) == [2, 2, 2]


def test_resuming_twice_keeps_what_was_put_back():
    command(1, range(2))
    command(1, [2])
    append("set_aside.jsonl")
    command(1, range(4), resumes=True)
    assert command(2, range(5), resumes=True) == [1, 1, 1, 1, 2]


def test_an_edited_class_is_not_resumed_and_stops_an_evaluation_that_is_under_way():
    command(1, range(2), source="before")
    assert command(2, range(3), resumes=True, source="after") == [2, 2, 2]
    assert command(3, range(3), resumes=True, source="before") == [1, 1, 3]
    with pytest.raises(ScenarioFault, match="the code of a:A has changed during the evaluation"):
        StoredMissions([], {"a:A": "before"}, resumes=False).enter(structs.replace(ONE, sources={"a:A": "after"}))


def test_two_modules_of_one_name_are_one_method_only_if_their_code_is_equal():
    for name in "ab":
        Path(name).mkdir()
        write_corner(Path(name), announces=True)
        Path(name, "twin.py").write_text("class Twin: pass")
    floors = [read_floor(f"{name}/corner.toml") for name in "ab"]
    assert [*digest_methods(floors, ["twin:Twin+alone", "still"], ["track"])] == ["twin:Twin"]

    Path("b/twin.py").write_text("class Twin: near_m = 2")
    with pytest.raises(ScenarioFault, match=r"twin:Twin is other code beside b/corner\.toml than beside a/corner"):
        digest_methods(floors, ["twin:Twin"], [])
    del sys.modules["twin"]


def test_a_line_that_is_nested_too_deeply_gets_one_sentence():
    Path("missions.jsonl").write_text('{"x":' + "[" * 200_000 + "]" * 200_000 + "}\n")
    with pytest.raises(ScenarioFault, match="line 1 is not an outcome of this version"):
        OutcomeFile(Path("missions.jsonl")).read()


def test_only_the_scenarios_own_policy_lacks_the_planners_that_the_scenario_switches_off():
    Path("alone.toml").write_text(
        Path("corner.toml").read_text() + '\n[planning]\npolicy = "convoy"\nwithout = "all"\n'
    )

    def switched_off(policy):
        cell = prepare_cell(read_floor("alone.toml"), read_walk("tour"), policy, read_size("scenario"), 10.0)
        return cell.preparation.mission.without

    assert not switched_off("foresight")
    assert switched_off("convoy") == switched_off("foresight+alone") == OPTIONAL_PLANNERS


def test_estimators_and_drivers_of_the_user_are_plug_ins_and_built_in_ones_are_none():
    def plug_ins(scenario, policy, estimator):
        cell = prepare_cell(read_floor(scenario), read_walk("tour"), policy, read_size("scenario"), 10.0, estimator)
        return list_plug_ins(cell.preparation)

    examples = Path(__file__).parents[4] / "examples"
    sys.path.append(str(examples))
    assert plug_ins("corner.toml", "agents.policies.convoy:Convoy", "ellipsoid") == ()
    assert plug_ins("corner.toml", "still", "range_ekf:RangeEkf") == ("range_ekf:RangeEkf",)
    assert plug_ins(str(examples / "two_wheels.toml"), "still", "track") == ("two_wheels:TwoWheels",)


def test_a_wall_that_becomes_glass_is_another_mission():
    def state(**more):
        Path("corner.json").write_text(json.dumps(CORNER | {"holes": [pillar]} | more))
        return prepare_cell(read_floor("corner.toml"), read_walk("tour"), "still", read_size("1"), 10.0).state(0)

    pillar = [[4.0, 0.5], [5.0, 0.5], [5.0, 1.0], [4.0, 1.0]]
    assert state() == state() != state(see_through=[pillar])
