"""The Python API, and the scenario keys for a true floor and for the reach of links."""

import json
from collections import Counter

import pytest
from msgspec import to_builtins
from typer.testing import CliRunner

from agents.core.records import Planned
from agents.peer.floor_files import load_floors, save_floors
from launcher.api import ScenarioFault, simulate_scenario
from launcher.cli import app
from launcher.describe.scenario_file.preparation import prepare
from launcher.review.judging.broken_moment import moment_at
from launcher.review.judging.storage.recordings import read_records
from launcher.simulate.evaluation.floors import read_floor
from launcher.simulate.evaluation.hindsight import Hindsight
from launcher.simulate.virtual_team import simulate
from planning.environment import Environment
from protocol.messages import ChainReport
from tests.missions import make_mission

OUTLINE = [(0, 0), (30, 0), (30, 3), (0, 3)]
SCENARIO = """map = "hall.json"
duration_s = 3
[base]
position = [1.0, 1.5]
[agent]
start = [9.0, 1.5]
behaviour = "goals"
[robots]
starts = [[2.0, 1.5], [3.0, 1.5]]
"""


@pytest.fixture
def write(tmp_path):
    def write(more="", box_at=None):
        Environment(OUTLINE).save(tmp_path / "hall.json")
        if box_at is not None:
            box = [(box_at + dx, 1.5 + dy) for dx, dy in ((-0.3, -0.3), (0.3, -0.3), (0.3, 0.3), (-0.3, 0.3))]
            Environment(OUTLINE, [box]).save(tmp_path / "true.json")
            more += '\n[world]\nmap = "true.json"\n'
        (tmp_path / "hall.toml").write_text(SCENARIO + more)
        return tmp_path / "hall.toml"

    return write


def test_one_call_gives_the_figures_of_the_command_and_lets_the_caller_hear(write):
    heard = []
    figures = simulate_scenario(write(), seed=0, on_message=lambda time_s, message: heard.append((time_s, message)))
    (printed,) = json.loads(CliRunner().invoke(app, ["simulate", str(write()), "--json"]).stdout)["missions"]
    assert printed == {"seed": 0, **json.loads(json.dumps(to_builtins(figures)))}
    assert [time_s for time_s, _ in heard] == sorted(time_s for time_s, _ in heard)
    assert Counter(message.sender for _, message in heard).keys() == {"base", "agent", "robot1", "robot2"}
    assert [message.body for _, message in heard if isinstance(message.body, ChainReport)][-1].holds


def test_what_a_listener_raises_ends_the_mission(write):
    with pytest.raises(ZeroDivisionError):
        simulate_scenario(write(), on_message=lambda *_: 1 / 0)


@pytest.mark.parametrize("wrong", [{"seed": -1}, {"seed": 1.5}, {"duration_s": 0.0}, {"duration_s": float("nan")}])
def test_arguments_out_of_range_are_refused(write, wrong):
    with pytest.raises(ScenarioFault, match=next(iter(wrong))):
        simulate_scenario(write(), **wrong)


def test_the_recording_has_each_cost_term_of_each_chosen_move(write, tmp_path):
    simulate_scenario(write(), record=tmp_path / "run.rrd")
    planned = [record for _, _, record in read_records(tmp_path / "run.rrd") if isinstance(record, Planned)]
    assert planned and all(one.costs.keys() == {"robot1", "robot2"} for one in planned)
    assert {"driving", "broken_links", "chain_lateness"} <= planned[-1].costs["robot1"].keys()


@pytest.mark.long
def test_a_true_floor_is_measured_and_travels_with_the_run(write, tmp_path):
    file = write(box_at=6.0)
    figures = simulate_scenario(file)
    assert (figures.whole_run.chain_connected, figures.wall_contacts) == (0.0, ())
    ready = prepare(file, lambda _: None)
    for true_floor, holes in ((ready.true_floor, 1), (None, None)):
        save_floors(tmp_path, ready.mission, ready.environment, true_floor)
        believed, true = load_floors(tmp_path, ready.mission)
        assert not believed.holes and (true and len(true.holes)) == holes


@pytest.mark.long
@pytest.mark.parametrize(
    ("more", "box_at", "said"),
    [
        ("", 1.0, "on the true floor (world.map), base.position [1, 1.5] is inside a wall"),
        ("", 3.0, "on the true floor (world.map), robots.starts[1] [3, 1.5] is inside a wall"),
        ("", 9.0, "on the true floor (world.map), agent.start [9, 1.5] is inside a wall"),
        ('[world]\nmap = "gone.json"', None, "world.map: no map gone.json"),
        ('[world]\nmpa = "true.json"', None, "unknown key 'mpa' in [world]; did you mean 'map'"),
        (
            "[radio]\nmax_link_m = 2.0",
            None,
            "(with radio.max_link_m = 2 links are planned up to 2.0 m), and there are 2",
        ),
        ("[radio]\nmax_link_m = 0.5", None, "need 0.8 m to move at the ends of a link; make radio.max_link_m greater"),
        ('[radio]\nmodel = "path-loss"\npower_dbm = -29', None, "make radio.power_dbm greater"),
    ],
)
def test_check_answers_bad_input_in_a_sentence(write, more, box_at, said):
    file = write(more, box_at)
    result = CliRunner().invoke(app, ["check", str(file)], env={"COLUMNS": "1000"})
    assert result.exit_code == 2 and said in " ".join(result.output.split()) and str(file) in result.output


def test_a_reach_that_does_not_suffice_for_far_places_is_a_warning(write):
    with pytest.warns(UserWarning, match=r"some positions on this map need [34] robots, .*radio.max_link_m greater"):
        simulate_scenario(write("[radio]\nmax_link_m = 8.0"), duration_s=1.0)


def test_a_wall_that_only_the_map_has_is_a_warning(write, tmp_path):
    file = write(box_at=20.0)
    file.write_text(
        file.read_text().replace("hall.json", "?").replace("true.json", "hall.json").replace("?", "true.json")
    )
    (warning,) = prepare(file, lambda _: None).warnings
    assert "0.3 m² of floor where the team's map has walls, for example at [20.0, 1.5]" in warning


def test_cells_that_are_longer_than_the_reach_are_a_warning(write):
    (warning,) = prepare(write('[radio]\nmax_link_m = 6.0\n[planning]\nplacements = "cells"'), lambda _: None).warnings
    assert 'set planning.placements = "points"' in warning


def test_an_evaluation_counts_robots_and_hindsight_at_the_reach(write):
    floor = read_floor(str(write("[radio]\nmax_link_m = 8.0")))
    assert floor.needed == 3, "29 m are four links"
    ready = prepare(floor.file, lambda _: None)
    far = make_mission((1.0, 1.5), (28.0, 1.5), [(8.0, 1.5)], radio=ready.mission.radio)
    trace = simulate(far, ready.environment, duration_s=2.0)
    assert [Hindsight(ready.casting.roadmap.graph, 1.0, reach_m).share(trace, 0.5) for reach_m in (8.0, 30.0)] == [
        0.0,
        1.0,
    ]
    assert moment_at(trace, 0.5, ready.environment).links == (("base", "robot1"),)


@pytest.mark.long
def test_quick_is_accepted_and_changes_nothing_also_with_faults_and_messages(write):
    file = write('[[faults]]\nkind = "kill"\nwho = "robot1"\nat_s = 1.0\n')
    heard = []
    figures = simulate_scenario(file, duration_s=2.0, quick=True, on_message=lambda _, one: heard.append(one.sender))
    assert figures == simulate_scenario(file, duration_s=2.0)
    assert figures.reigns and "robot1" in heard
    done = CliRunner().invoke(app, ["simulate", str(file), "--duration", "2", "--json"])
    printed = json.loads(done.stdout)
    assert printed["missions"][0]["total_distance_m"] == figures.total_distance_m
