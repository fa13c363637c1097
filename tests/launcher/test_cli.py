"""The command line in one process: answers, JSON, and faults as one sentence with exit status 2."""

from __future__ import annotations

import json
import math
import re
import subprocess
import sys
from itertools import pairwise
from pathlib import Path

import pytest

import maps
from agents.leader.planner.result import PlanResult
from agents.leader.planner.team_planner import TeamPlanner
from agents.policies.request import PlanRequest
from launcher.review.judging.safety.contacts import Overlap
from planning.environment import Environment
from planning.map_files.text_file import MOST_CORNERS
from tests.further import further
from tests.launcher.command_line import refusal, sightline
from tests.places import ROOT

SQUARE = {"type": "Polygon", "coordinates": [[[-5, -5], [5, -5], [5, 5], [-5, 5], [-5, -5]]]}
SCENARIO = """
map = "room1"
duration_s = 8
seed = 3
[base]
position = [5.0, 10.0]
[agent]
start = [8.0, 10.0]
[robots]
count = 4
"""


@pytest.fixture
def scenario(tmp_path: Path) -> Path:
    file = tmp_path / "trial.toml"
    file.write_text(SCENARIO)
    return file


def test_version() -> None:
    result = sightline("--version")
    assert result.exit_code == 0
    assert result.stdout.startswith("sightline 0.")


def test_examples_adds_what_a_folder_lacks_and_keeps_what_the_user_changed(tmp_path: Path) -> None:
    folder = tmp_path / "my" / "examples"
    assert "kept" not in sightline("examples", str(folder)).stdout
    (folder / "escort.py").write_text("# mine\n")
    (folder / "training_floors" / "office.toml").unlink()

    result = sightline("examples", str(folder))

    assert result.exit_code == 0
    assert re.findall(r"(.*) differs", result.stdout) == [str(folder / "escort.py")]
    assert (folder / "escort.py").read_text() == "# mine\n"
    assert 'map = "office"' in (folder / "training_floors" / "office.toml").read_text()


def test_what_only_prints_loads_nothing_heavy() -> None:
    program = "import sys, launcher.cli; print(*sys.modules)"
    done = subprocess.run([sys.executable, "-c", program], cwd=ROOT, capture_output=True, text=True, check=True)
    assert "launcher.commands.plan" in done.stdout.split()
    assert not {"numpy", "shapely", "numba", "rerun", "zenoh", "matplotlib"} & {*done.stdout.split()}


@pytest.mark.long
def test_a_map_that_is_too_large_is_refused_before_anything_is_compiled(tmp_path: Path) -> None:
    outer = [[i, i % 2] for i in range(MOST_CORNERS + 1)]
    (tmp_path / "map.json").write_text(json.dumps({"outer": outer}), encoding="utf-8")
    scenario = str(tmp_path / "mission.toml")
    plan = str(tmp_path / "map.json")
    Path(scenario).write_text(
        'map = "map.json"\n[base]\nposition = [0, 0]\n[agent]\nstart = [3, 0]\n[robots]\ncount = 1', encoding="utf-8"
    )
    commands = [["map", plan], ["plan", plan, "--base", "0,0", "--agent", "3,0"]]
    commands += [[command, scenario] for command in ("check", "simulate", "run")]
    program = f"""
import sys, launcher.cli
for command in {commands!r}:
    sys.argv[1:] = command
    try:
        launcher.cli.main()
    except SystemExit as end:
        assert end.code == 2
print(*sys.modules)"""
    done = subprocess.run([sys.executable, "-c", program], cwd=ROOT, capture_output=True, text=True, check=True)
    assert done.stderr.count("at most 20,000 are read") == len(commands)
    assert "shapely" in done.stdout.split() and "numba" not in done.stdout.split()


@pytest.mark.parametrize("arguments", [[], ["study"]])
def test_without_a_command_there_is_help(arguments: list[str]) -> None:
    result = sightline(*arguments)
    assert result.exit_code == 2
    assert "--help" in result.stdout
    assert result.stderr == ""


def test_map_without_a_name_lists_all_maps() -> None:
    listed = sightline("map")
    assert listed.exit_code == 0
    facts = json.loads(sightline("map", "--json").stdout)
    assert [fact["name"] for fact in facts] == maps.names()
    for name in maps.names():
        assert name in listed.stdout


def test_map_counts_as_the_decomposition_does(tmp_path: Path) -> None:
    picture = tmp_path / "room1.png"
    result = sightline("map", "room1", "--json", "--picture", str(picture))
    assert result.exit_code == 0, result.output
    facts = json.loads(result.stdout)
    assert (facts["counts"]["I"], facts["counts"]["N"]) == (49, 26)
    assert picture.read_bytes().startswith(b"\x89PNG")
    aspect = json.loads(sightline("map", "room1", "--decomposition", "aspect", "--json").stdout)
    assert (aspect["counts"]["I"], aspect["counts"]["N"]) == (207, 200)
    assert "counts     V 28" in sightline("map", "room1", "--verbose").stdout


def test_what_users_name_stays_text_in_one_line(tmp_path: Path) -> None:
    """No signs for terminals, no markup, no emoji, and no lines that look like ours."""
    name = "\x1b[31mhall\n  free       7 m² [bold]a:door:b <b>\u202e"
    outer = SQUARE["coordinates"][0]
    (tmp_path / "hall.json").write_text(json.dumps({"name": name, "outer": outer}), encoding="utf-8")
    first, second, *_ = sightline("map", str(tmp_path / "hall.json")).stdout.splitlines()
    assert first.startswith(r"\x1b[31mhall\n  free       7 m² [bold]a:door:b <b>\u202e  (")
    assert second.startswith("  size ")


def test_plan_is_a_chain_of_lines_of_sight(tmp_path: Path) -> None:
    picture = tmp_path / "plan.svg"
    arguments = ["plan", "room3", "--base", "10,36", "--agent", "70,10", "--robots", "6", "--picture", str(picture)]
    result = sightline(*arguments, "--json")
    assert result.exit_code == 0, result.output
    plan = json.loads(result.stdout)
    assert plan["relays_needed"] == len(plan["relays"]) == 6 - plan["spares"]
    stations = [plan["base"], *plan["relays"], plan["agents"][0]]
    environment = Environment.load(maps.path("room3"))
    assert all(environment.line_of_sight(tuple(here), tuple(there)) for here, there in pairwise(stations))
    assert plan["links"] == [list(link) for link in pairwise(stations)]
    assert math.isfinite(plan["cost"])
    assert "<svg" in picture.read_text()
    assert "relay 1" in sightline(*arguments).stdout


def test_plan_takes_negative_places_and_geojson(tmp_path: Path) -> None:
    file = tmp_path / "square.geojson"
    file.write_text(json.dumps(SQUARE))
    result = sightline("plan", str(file), "--base", "-3,-4", "--agent", "-4.5,4")
    assert result.exit_code == 0, result.output
    assert result.stdout.startswith("0 relays")


@pytest.mark.parametrize(
    ("arguments", "words"),
    [
        (["map", "rom1"], ["no map rom1", "did you mean 'room1'"]),
        (["map", "room1", "--picture", "room1.bmp"], ["--picture", ".png"]),
        (["map", "room1", "--picture", "absent/room1.png"], ["--picture", "no folder absent"]),
        (["map", "room1", "--tolerance", "0.1"], ["room1.json: a tolerance of 0.1 m", "leave it out"]),
        (["map", "room1", "--tolerance", "nan"], ["--tolerance nan", "0 to 100 metres"]),
        (["plan", "room1", "--base", "5", "--agent", "8,10"], ["--base: '5' is not a position", "X,Y"]),
        (["plan", "room1", "--base", "nan,1", "--agent", "8,10"], ["--base: 'nan,1' is not a position"]),
        (
            ["plan", "room1", "--base", "0,0", "--agent", "8,10"],
            ["room1.json: --base [0, 0] is inside a wall", "move it"],
        ),
        (["plan", "room1", "--base", "5,10", "--agent", "0,0"], ["--agent [0, 0] is inside a wall", "move it"]),
        (["plan", "room1", "--base", "5,10", "--agent", "55,15", "--robots", "0"], ["needs", "--robots says 0"]),
        (["plan", "room1", "--base", "5,10", "--agent", "8,10", "--radius", "50"], ["--radius", "smaller"]),
        (["plan", "room1", "--base", "5,10", "--agent", "8,10", "--radius", "9"], ["--radius = 9 leaves no room"]),
        (
            ["plan", "room1", "--base", "5,10", "--agent", "8,10", "--radius", "inf"],
            ["--radius inf", "0 to 100 metres"],
        ),
        (["plan", "room1", "--base", "5,10", "--agent", "8,10", "--radius", "-1"], ["--radius -1.0", "0 to 100"]),
        (["plan", "room1", "--base", "5,10", "--agent", "8,10", "--robots", "-1"], ["--robots -1", "0 to 40"]),
        (["plan", "room1", "--base", "5,10", "--agent", "55,15", "--robots", "1"], ["needs 2 robots, and", "says 1"]),
        (["plan", "room1", "--base", "1e300,1", "--agent", "8,10"], ["--base: '1e300,1' lies beyond any map"]),
        (["plan", "room1", "--base", "1,nan", "--agent", "8,10"], ["--base: '1,nan' is not a position"]),
        (["map", "r" * 300], ["no map rrr", "give a map file"]),
        (["map", "ro\nom\x07"], [r"no map ro\nom\x07"]),
        (["run", "a" * 300], ["no scenario aaa", "give a TOML file"]),
        (["run", "office", "--duration", "inf"], ["--duration inf", "from 1 to 86400 seconds"]),
        (["demo", "--duration", "nan"], ["--duration nan", "from 1 to 86400 seconds"]),
        (["simulate", "office", "--duration", "inf"], ["--duration inf", "from 1 to 86400 seconds"]),
        (["simulate", "office", "--duration", "0.5"], ["--duration 0.5", "from 1 to 86400 seconds"]),
        (["simulate", "office", "--seeds", "0"], ["--seeds 0", "from 1 to 10000"]),
        (["simulate", "office", "--seeds", "9" * 400], ["--seeds 999", "from 1 to 10000"]),
        (["run", "offce"], ["no scenario offce", "did you mean 'office'"]),
        (["run", "office", "--name", "../up"], ["--name '../up' cannot name a run"]),
        (["simulate", "room1", "--seed", "-1"], ["--seed -1", "out of range"]),
        (["simulate", "room1", "--policy", "convoi"], ["--policy 'convoi'", "did you mean 'convoy'"]),
        (["simulate", "benchmark/ring_radio", "--policy", "convoy+al"], ["unknown suffix", "convoy+alone"]),
        (["simulate", "storeys", "--policy", "thesis"], ["--policy is 'thesis'", "one floor"]),
        (["fault", "kil", "robot1"], ["'kil' is not one of"]),
        (["fault", "trial", "kil", "robot1"], ["'kil' is not one of"]),
        (["simulate", "absent.toml"], ["no scenario absent.toml", "give a TOML file"]),
        (["simulate", "room1", "--record", "film.mp4"], ["--record film.mp4", ".rrd"]),
        (["simulate", "room1", "--report", "page.pdf"], ["--report page.pdf", ".html"]),
        (["goal", "-3;4"], ["X,Y: '-3;4' is not a position"]),
        (["goal", "-3,4"], ["there is no run in runs/", "sightline run"]),
        (["goal", "1,1", "--run", "absent"], ["absent is not a run", "mission.json"]),
        (["review", "absent"], ["absent is not a run", "mission.json"]),
        (["prepare", "room1", "folders"], ["names no other host", "[network.hosts]"]),
        (["join", "absent", "robot1"], ["absent holds no mission.json", "`sightline prepare`"]),
        (["doctor", "--wait", "-1"], ["--wait -1", "from 0 to 600 seconds"]),
        (["simulate", "office", "--duration", "abc"], ["--duration 'abc' is not a number", "simulate --help"]),
        (["run", "office", "--duration", "abc"], ["--duration 'abc' is not a number", "run --help"]),
        (["demo", "--duration", ""], ["--duration '' is not a number"]),
        (["simulate", "office", "--seeds", "2.5"], ["--seeds '2.5' is not a whole number"]),
        (["map", "room1", "--radius", "wide"], ["--radius 'wide' is not a number", "map --help"]),
        (["plan", "room1", "--base", "5,10", "--agent", "8,10", "--mu", "\n"], [r"--mu '\n' is not a number"]),
        (["study", "localization", "--seeds", "1"], ["--seeds 1 is out of range", "from 2 to 1000"]),
        (["study", "redeployment", "--seed", "-1"], ["--seed -1 is out of range", "at least 0"]),
        (
            ["plan", "room1", "--base", "5,10", "--agent", "8,10", "--method", "best"],
            ["--method: 'best' is not one of 'exact', 'mst'", "give one of them"],
        ),
        (["plan"], ["plan needs MAP; see", "plan --help"]),
        (["plan", "l457"], ["--base is missing; give --base X,Y, or name a scenario"]),
        (["plan", "room1", "--base"], ["--base", "requires an argument; see sightline plan --help"]),
        (["plan", "room1", "room2", "--base", "5,10", "--agent", "8,10"], ["unexpected extra argument", "room2"]),
        (["map", "--rdius", "1"], ["--rdius", "did you mean --radius?"]),
        (["map", "--json=yes"], ["'--json' does not take a value; see"]),
        (["goal"], ["goal needs X,Y; see"]),
        (["plam"], ["no such command 'plam'; did you mean 'plan', 'place'?"]),
    ],
)
def test_a_refusal_is_one_sentence(
    arguments: list[str], words: list[str], tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.chdir(tmp_path)
    said = refusal(*arguments)
    for word in words:
        assert word in said
    assert not (tmp_path / "runs").exists()


def test_there_is_no_live_console_of_a_run_that_is_over(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    run = tmp_path / "runs" / "old"
    run.mkdir(parents=True)
    for file in ("mission.json", "run.rrd"):
        (run / file).touch()
    assert "`sightline review runs/old --console`" in refusal("console", "old")


def test_simulate_prints_figures_and_json_the_same_twice(scenario: Path, tmp_path: Path) -> None:
    once, again = (
        json.loads(sightline("simulate", str(scenario), "--duration", "2", "--json").stdout) for _ in range(2)
    )
    assert once["missions"] == again["missions"]
    assert [mission["seed"] for mission in once["missions"]] == [3]
    recording = tmp_path / "simulated.rrd"
    table = sightline(
        "simulate", str(scenario), "--duration", "2", "--seeds", "2", "--record", str(recording), "--verbose"
    )
    assert table.exit_code == 0, table.output
    assert "times as fast as real time" in table.stdout
    assert recording.stat().st_size > 0


@pytest.mark.long
@pytest.mark.parametrize("seeds", [*further("1"), "2"])
def test_simulate_ends_with_a_verdict_and_writes_the_page_of_its_first_mission(
    scenario: Path, tmp_path: Path, seeds: str
) -> None:
    page = tmp_path / "page.html"
    words = ("simulate", str(scenario), "--duration", "3", "--seeds", seeds)
    lines = sightline(*words, "--report", str(page)).stdout.strip().splitlines()
    missions = json.loads(sightline(*words, "--json").stdout)["missions"]
    held = [100.0 * mission["since_first_deployment"]["chain_connected"] for mission in missions]
    assert lines[0].startswith(f"Contact    {sum(held) / len(held):.1f} % of the time")
    assert len(lines) <= 20 and f"Report     {page}" in lines
    assert "simulated for 3.0 s with seed 3." in page.read_text() and f"{held[0]:.1f} %" in page.read_text()


def test_a_verdict_stays_short_and_no_failure_is_cut(scenario: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    collisions = [Overlap(peers=("robot1", "robot2"), episodes=number, seconds=0.4) for number in range(1, 21)]
    monkeypatch.setattr("launcher.review.judging.report.find_overlaps", lambda *_: iter(collisions))
    result = sightline("simulate", str(scenario), "--duration", "1")
    assert result.exit_code == 1
    assert len(result.stdout.strip().splitlines()) <= 20
    assert "Failures   20" in result.stdout and result.stderr.count("overlapped") == 20


@pytest.mark.parametrize(("options", "shown"), [([], True), (["--console"], True), (["--no-console"], False)])
def test_the_demo_has_a_console_unless_told_otherwise(
    options: list[str], shown: bool, monkeypatch: pytest.MonkeyPatch
) -> None:
    asked = {}
    monkeypatch.setattr("launcher.commands.live._run", lambda *_, **settings: asked.update(settings))
    assert sightline("demo", *options).exit_code == 0
    assert asked["console"] is shown


def test_the_run_of_the_demo_and_its_report_are_named_after_it(monkeypatch: pytest.MonkeyPatch) -> None:
    names = []
    monkeypatch.setattr("launcher.commands.live._run", lambda _, name, *__, **___: names.append(name))
    sightline("demo")
    sightline("demo", "--name", "mine")
    assert names[0].startswith("demo-2") and names[1] == "mine"


@pytest.mark.long
@pytest.mark.parametrize("options", [[], ["--json"]])
def test_robots_that_overlap_are_a_failure(scenario: Path, options: list[str], monkeypatch: pytest.MonkeyPatch) -> None:
    collision = Overlap(peers=("robot1", "robot2"), episodes=2, seconds=0.4)
    monkeypatch.setattr("launcher.review.judging.report.find_overlaps", lambda *_: iter([collision]))
    result = sightline("simulate", str(scenario), "--duration", "2", *options)
    assert result.exit_code == 1
    assert "sightline: failed with seed 3: robot1 and robot2 overlapped 2 times, 0.4 s in total" in result.stderr
    if options:
        assert json.loads(result.stdout)["missions"][0]["failures"] == [
            "robot1 and robot2 overlapped 2 times, 0.4 s in total"
        ]


def test_a_failed_planning_job_is_shown_and_fails_the_command(scenario: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    plan = TeamPlanner.plan

    def fail_later(planner: TeamPlanner, request: PlanRequest) -> PlanResult:
        if request.previous is not None:
            raise ZeroDivisionError("[/nothing] to divide by")
        return plan(planner, request)

    monkeypatch.setattr(TeamPlanner, "plan", fail_later)
    result = sightline("simulate", str(scenario), "--duration", "4", "--verbose")
    assert result.exit_code == 1
    assert re.search(r"planning failed \d+ times, first at \d\.\d\d s by base: ZeroDivisionError: \[/", result.stderr)
    assert "the last deployment stays in force" in " ".join(result.stdout.split())


def test_simulate_refuses_what_cannot_be_run(scenario: Path) -> None:
    scenario.write_text(SCENARIO.replace("[5.0, 10.0]", "[0.0, 0.0]"))
    assert f"{scenario}: base.position [0, 0] is inside a wall" in refusal("simulate", str(scenario))


@pytest.mark.parametrize("study", [["complexity"], ["weights"], ["redeployment"], ["localization"]])
def test_studies_refuse_a_folder_that_cannot_be_made_before_they_work(study: list[str], tmp_path: Path) -> None:
    file = tmp_path / "notes.txt"
    file.write_text("not a folder")
    for output in (file, file / "below"):
        said = refusal("study", *study, "--output", str(output))
        assert f"--output {output}: cannot be made a folder" in said
        assert "name one that you may write to" in said


def test_help_puts_every_command_into_a_group() -> None:
    text = sightline("--help").stdout
    assert "Commands" not in text and text.index("Try it") < text.index(" simulate ") < text.index("Plan for your")


@pytest.mark.parametrize(
    "line", ["fault heal", "fault --for 2 kill leader", "fault latest kill leader", "order hold", "goal 1,1", "review"]
)
def test_a_command_about_a_run_looks_for_the_latest(line: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    assert "there is no run in runs/" in refusal(*line.split())


def test_a_run_may_have_the_name_of_an_action() -> None:
    assert "cut is not a run" in refusal("fault", "cut", "kill", "robot1")


@pytest.mark.long
def test_seed_and_policy_act_as_they_do_in_the_file(tmp_path: Path) -> None:
    def driven_m(keys: str, *options: str) -> dict[str, float]:
        (file := tmp_path / "walk.toml").write_text(
            f'map = "office"\nbase.position = [1.5, 11.0]\nagent.start = [4.5, 10.5]\nrobots.count = 2\n{keys}'
        )
        printed = sightline("simulate", str(file), "--duration", "4", "--json", *options).stdout
        (mission,) = json.loads(printed)["missions"]
        assert mission["seed"] == 7
        return mission["distance_m"]

    stated = driven_m('seed = 7\nplanning.policy = "convoy"')
    assert driven_m("", "--seed", "7", "--policy", "convoy") == stated != driven_m("seed = 7")
    alone = driven_m('seed = 7\nplanning = { policy = "convoy", without = "all" }')
    assert driven_m("seed = 7", "--policy", "convoy+alone") == alone != stated


@pytest.mark.parametrize("command", ["", "run", "keys", "keys add", "study", "study steps"])
def test_the_help_shows_a_switch_without_a_type(command: str) -> None:
    text = sightline(*command.split(), "--help").stdout
    assert "--help" in text
    assert "bool" not in text.lower()
