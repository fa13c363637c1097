"""Policies and estimators take options, and an evaluation sweeps one and saves what a paper needs."""

from __future__ import annotations

import json
import re
import shlex
from pathlib import Path

import pytest
from msgspec import structs
from typer.testing import CliRunner

from launcher.api import ScenarioFault, simulate_scenario
from launcher.cli import app
from launcher.simulate.evaluation import plots
from launcher.simulate.evaluation.comparison import list_comparisons
from launcher.simulate.evaluation.figures import CONTACT
from launcher.simulate.evaluation.labels import Labels, read_labels
from launcher.simulate.evaluation.latex import write_latex
from launcher.simulate.evaluation.losses import repeat_command
from launcher.simulate.evaluation.method_options import add_options, join_options, read_options, split_options
from launcher.simulate.evaluation.outcomes import OutcomeFile
from launcher.simulate.evaluation.sweep import read_sweep
from launcher.simulate.studies.drawing import new_figure
from tests.launcher.simulate.evaluation.results import ONE
from tests.launcher.simulate.evaluation.scenes import read_table
from tests.launcher.simulate.fast_world.scenes import HERE, prepare, write_scene

WATCH = f"{HERE}:Watch"


def evaluate(*arguments):
    return CliRunner().invoke(app, ["evaluate", "corner.toml", *arguments])


@pytest.fixture
def folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    write_scene(tmp_path)
    return tmp_path


@pytest.mark.parametrize("text", ["a:B#x=1e+3#y=-2+alone", "a:B+alone#x=1e+3#y=-2", "a:B#x=1e+3+alone#y=-2"])
def test_options_stand_before_or_after_the_suffix(text):
    assert read_options(text) == {"x": 1000.0, "y": -2} and type(read_options(text)["y"]) is int
    assert join_options(*split_options(text)) == "a:B#x=1e+3#y=-2+alone"


def test_values_are_truth_values_numbers_or_texts():
    found = read_options("a:B#a=True#b=.5#c=model.zip#d='7'#e='nan'#f=x=y")
    assert found == {"a": True, "b": 0.5, "c": "model.zip", "d": "7", "e": "nan", "f": "x=y"}


@pytest.mark.parametrize(
    ("policy", "options"), [(WATCH, {"x_m": 8, "y_m": 1}), (f"{WATCH}#x_m=3", {"x_m": 3, "y_m": 1}), ("convoy", {})]
)
def test_the_scenarios_options_are_for_its_own_policy_and_the_command_line_goes_first(tmp_path, policy, options):
    file = write_scene(tmp_path, f'planning = {{ policy = "{WATCH}", options = {{ x_m = 8, y_m = 1 }} }}')
    assert prepare(file, policy).preparation.mission.policy.options == options


def test_the_options_of_a_scenario_reach_policy_and_estimator_in_the_whole_simulation(tmp_path):
    planning = f'planning = {{ policy = "{WATCH}", without = "all", options.x_m = 2 }}'
    ranging = f'ranging = {{ estimator = "{HERE}:Shifted", options.x_m = 3.5 }}'
    figures = simulate_scenario(write_scene(tmp_path, f"{planning}\n{ranging}", goal=(8.5, 3.0)), duration_s=4.0)
    assert figures.total_distance_m == pytest.approx(2.0, abs=0.2)
    assert figures.locating.error_median_m == pytest.approx(5.0)


@pytest.mark.long
def test_simulate_takes_options_on_the_command_line(folder):
    done = CliRunner().invoke(app, ["simulate", "corner.toml", "--policy", f"{WATCH}#x_m=3+alone", "--json"])
    assert json.loads(done.stdout)["missions"][0]["total_distance_m"] == pytest.approx(1.0, abs=0.2)


@pytest.mark.parametrize(
    ("more", "text"),
    [
        ("planning.options.x_m = 1", "'foresight' has no term 'x_m'"),
        ("ranging.options.x_m = 1", "'track' takes no options"),
        (f'planning = {{ policy = "{WATCH}", options.x = 1 }}', "does not fit its options: .*'x'; it takes x_m, y_m"),
        (f'ranging.estimator = "{HERE}:Shifted"', "cannot be built from a site alone"),
    ],
)
def test_options_that_do_not_fit_are_refused(tmp_path, more, text):
    with pytest.raises(ScenarioFault, match=text):
        simulate_scenario(write_scene(tmp_path, more))


@pytest.mark.parametrize(
    ("arguments", "text"),
    [
        (["--sweep", "x_m"], "is not an option with values"),
        (["--sweep", "z_m=1,2", "--policies", WATCH], "takes it; add that argument"),
        (["--sweep", "x_m=1,2", "--sweep", "y_m=1,2", "--policies", WATCH], "a command sweeps one option"),
        (["--sweep", "x_m=1,2", "--policies", f"{WATCH}#x_m=3,still"], "no method left to sweep"),
        (["--sweep", "x_m=2,inf", "--policies", WATCH], "x_m is inf; give a finite number"),
        (["--policies", f"{WATCH}#x_m=nan"], "x_m is nan; give a finite number"),
        (["--policies", "still", "--label", "still=a\x1bb"], "has a control character"),
        (["--policies", f"{WATCH}#x_m"], "write each option as #name=value"),
        (["--policies", "foresight#x_m=1"], "has no term 'x_m'"),
        (["--sweep", "drivng=1,2"], "did you mean 'driving'"),
        (["--sweep", "driving=1,-1"], "has the weight -1 for driving"),
        (["--policies", "foresight#mine:Term"], "write a term with its weight, as #mine:Term=1"),
        (["--label", "nobody=Ours"], "names no method"),
        (["--world", "fast", "--replay"], "runs no estimator"),
        (["--world", "fast", "--record", "a.rrd"], "give --tracks instead"),
    ],
)
def test_a_wrong_command_gets_one_sentence(folder, arguments, text):
    done = evaluate(*arguments)
    assert done.exit_code == 2 and text in " ".join(done.output.split())


def test_a_sweep_in_the_fast_world_gives_a_curve_a_latex_table_and_tracks(folder):
    labels = ["--label", f"{WATCH}=Ours & co", "--label", "x_m=goal, m", "--label", "chain=uptime"]
    sweep = ["--policies", f"{WATCH},still", "--sweep", "x_m=2,6,8"]
    done = evaluate("--world", "fast", "--seeds", "2", "--tracks", *sweep, *labels)
    assert done.exit_code == 0 and "fast world" in done.output and "optimum" not in done.output, done.output

    cells = read_table("cells.csv")
    assert [row["sweep_value"] for row in cells] == ["2", "6", "8", ""]
    assert [row["policy"] for row in cells][2:] == [f"{WATCH}#x_m=8+alone", "still"]
    assert float(cells[0]["chain"]) < float(cells[1]["chain"]) < float(cells[2]["chain"]) and not cells[0]["hindsight"]

    tracks = [row for row in read_table("tracks.csv") if (row["peer"], row["sweep_value"]) == ("robot1", "6")]
    assert len(tracks) == 2 * 21 and (tracks[-1]["time_s"], tracks[-1]["x_m"]) == ("10", "6")

    output = Path("runs/evaluation")
    for file in output.glob("*.csv"):
        assert {row["world"] for row in read_table(file.name)} == {"fast"}
    texts = {file.name: file.read_text() for file in output.iterdir() if file.suffix in (".svg", ".tex", ".html")}
    assert texts.keys() == {"sweep.svg", "policies.svg", "comparison.tex", "report.html"}
    assert all("fast world" in text for text in texts.values())
    assert all(f">{text}<" in texts["sweep.svg"] for text in ("Ours &amp; co", "goal, m", "uptime"))
    assert r"Ours \& co, goal, m = 8 & " in texts["comparison.tex"] and "time held" not in texts["policies.svg"]


@pytest.mark.long
def test_the_worlds_share_a_folder_and_are_never_pooled(folder):
    for world, reused in (("fast", 0), ("whole", 0), ("fast", 2)):
        done = evaluate("--world", world, "--policies", "still", "--seeds", "1", "--robots", "1,2")
        assert f"Reused  {reused} of 2" in done.output and "repeats" not in done.output
        assert [row["world"] for row in read_table("missions.csv")] == [world] * 2
        assert world in Path("runs/evaluation/team_sizes.svg").read_text()
    assert len(list_comparisons([ONE, structs.replace(ONE, world="fast")])) == 2


@pytest.mark.long
@pytest.mark.parametrize("more", [[], ["--replay"]])
def test_an_estimators_option_is_swept(folder, more):
    write_scene(folder, goal=(8.5, 3.0))
    done = evaluate("--estimators", f"{HERE}:Shifted", "--sweep", "x_m=4.5,7.5", "--seeds", "1", *more)
    assert done.exit_code == 0, done.output
    rows = read_table("replays.csv" if more else "missions.csv")[:2]
    assert [(row["sweep_value"], float(row["error_median_m"])) for row in rows] == [("4.5", 4.0), ("7.5", 1.0)]
    assert "median error" in Path("runs/evaluation/sweep.svg").read_text()


def test_the_most_exact_label_counts():
    methods = ["a:B#x=1+alone", "a:B#x=2+alone", "still"]
    labels = read_labels(["a:B=Ours", "a:B#x=2=Best (x=2)"], methods, read_sweep("x=1,2"))
    assert [*map(labels.of_method, methods)] == ["Ours, x = 1", "Best (x=2)", "still"]


def test_a_policy_alone_and_with_the_other_planners_keeps_two_labels():
    methods = ["a:B", "a:B+alone"]
    assert [*map(read_labels(["a:B=Ours"], methods, None).of_method, methods)] == ["Ours", "Ours, alone"]


def test_a_bar_stays_in_view():
    outcomes = [structs.replace(ONE, seed=seed, chain=share) for seed, share in enumerate((1.0, 1.0, 1.0, 1.0, 0.1))]
    (comparison,) = list_comparisons(outcomes)
    mean = comparison.mean(ONE.policy, CONTACT)
    plots._draw_panel(axes := new_figure(4, 3).add_subplot(), comparison, CONTACT, Labels())
    assert axes.get_xlim()[1] > 100.0 * (mean.value + mean.half) > 120.0


def test_the_latex_table_has_only_ascii_and_no_bare_special_sign(tmp_path):
    names = ("my_policy:A#x=1", "still")
    outcomes = [
        structs.replace(ONE, policy=name, seed=seed, chain=0.1 * (seed + 3 * row) + 0.01 * row * seed)
        for row, name in enumerate(names)
        for seed in range(5)
    ]
    text = write_latex(list_comparisons(outcomes), tmp_path, Labels()).read_text()
    assert text.isascii() and not re.search(r"(?<!\\)[%#_]", text) and text.count("$") % 2 == 0
    assert r"{my\_policy:A\#x=1} \\" "\n" r"\quad minus still & $-$32.0 $\pm$2.0$^*$ \\" in text


@pytest.mark.parametrize(
    ("label", "latex"),
    [
        ('α ≥ "q"', r"$\alpha$ $\geq$ \texttt{\char34}q\texttt{\char34}"),
        (r"Ours, $\lambda_1 = 2$ & more", r"Ours, $\lambda_1 = 2$ \& more"),
        ("$5 or $6", r"\$5 or \$6"),
        ("Müller's Λ 中", r"M\"{u}ller's $\Lambda$ U+4E2D"),
    ],
)
def test_a_label_becomes_plain_latex_and_keeps_its_formulas(tmp_path, label, latex):
    outcomes = [ONE, structs.replace(ONE, policy="a:B#x=$y$")]
    labels = read_labels([f"{ONE.policy}={label}"], [ONE.policy], None)
    text = write_latex(list_comparisons(outcomes), tmp_path, labels).read_text()
    assert f"\n{latex} & 90.0" in text and "\n" r"a:B\#x=\$y\$ & 90.0" in text


@pytest.mark.parametrize(
    ("methods", "pairs"),
    [
        ("a:A convoy still", {"a:A": ["convoy", "still"]}),
        ("a:A#x=1 a:A#x=2 convoy still", {"a:A#x=1": ["a:A#x=2", "convoy", "still"], "a:A#x=2": ["convoy", "still"]}),
        ("still a:A#x=1 a:A#x=2 b:B", {"still": ["a:A#x=1", "a:A#x=2", "b:B"], "a:A#x=1": ["b:B"], "a:A#x=2": ["b:B"]}),
        ("a:A#x=1 a:A#x=2 b:B#x=1 b:B#x=2", {"a:A#x=1": ["a:A#x=2", "b:B#x=1", "b:B#x=2"], "a:A#x=2": ["b:B#x=2"]}),
    ],
)
def test_each_value_of_a_sweep_is_compared_with_the_baselines(methods, pairs):
    (comparison,) = list_comparisons([structs.replace(ONE, policy=policy) for policy in methods.split()])
    assert comparison.pairs == pairs


def test_a_curve_loses_no_point_if_policy_and_estimator_take_the_option():
    labels = [f"a:A#x={one} with b:B#x={other}" for one in "12" for other in "12"]
    assert len({*map(read_sweep("x=1,2").split, labels)}) == 4


@pytest.mark.long
def test_scenarios_that_give_a_policy_other_options_make_two_methods(folder):
    for name, x_m in (("near", 2), ("far", 8)):
        write_scene(folder, f'planning = {{ policy = "{WATCH}", options.x_m = {x_m} }}').rename(f"{name}.toml")
    words = ["evaluate", "near.toml", "far.toml", "--world", "fast", "--seeds", "1", "--label", f"{WATCH}#x_m=8=Far"]
    done = CliRunner().invoke(app, words)
    assert f"{WATCH}#x_m=2+alone ran only on the floor near." in " ".join(done.output.split()), done.output

    rows = [row for row in read_table("comparison.csv") if row["figure"] == "chain" and not row["minus_policy"]]
    means = {row["policy"]: float(row["mean"]) for row in rows}
    assert means[f"{WATCH}#x_m=2+alone"] < 0.4 and means[f"{WATCH}#x_m=8+alone"] > 0.9
    assert "\nFar & " in Path("runs/evaluation/comparison.tex").read_text()

    stored = OutcomeFile(Path("runs/evaluation/missions.jsonl")).read_all()
    assert [one.policy_options for one in stored if WATCH in one.policy] == [{"x_m": 2}, {"x_m": 8}]


def test_every_value_of_a_scenario_has_a_label_of_its_own_and_a_repeated_mission_gets_that_value():
    values = [7, 7.5, "7", True, "true", "inf", "", "a b", "a%20b", "a,b#c+alone", [1, 2], {"a": 1}]
    values += [[*[0] * 40, middle, *[0] * 40] for middle in (1, 2)]
    labels = [add_options("a:B+alone", {"x": value}) for value in values]
    assert len({*labels}) == len(values) and max(map(len, labels)) < 60

    for label, value in zip(labels, values, strict=True):
        words = shlex.split(repeat_command(structs.replace(ONE, policy=label, policy_options={"x": value}), "a.toml"))
        policy = words[words.index("--policies") + 1]
        assert "," not in policy and {"x": value} | read_options(policy) == {"x": value}
