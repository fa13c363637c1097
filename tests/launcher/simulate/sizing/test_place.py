"""``place`` proposes routers, and ``check``, ``plan`` and ``size`` agree on what a team reaches."""

import json
import re
import shutil
from dataclasses import replace
from pathlib import Path

import numpy as np
import pytest
import shapely
from typer.testing import CliRunner

import launcher
from launcher.cli import app
from launcher.describe.starter.chain_reach import ChainReach
from launcher.describe.starter.first_scenario import open_scenario
from launcher.simulate.sizing.rough_answer import answer_roughly
from launcher.simulate.sizing.router_facts import state_proposal
from launcher.simulate.sizing.router_plan import RouterPlan, RouterPlanner
from launcher.simulate.sizing.router_sentences import explain_links
from launcher.simulate.sizing.router_sites import _walk_along, find_router_sites
from planning.environment import Environment
from tests.further import further
from tests.yardstick.without_robots import true_radio

DOORS = [(6.0 * number, 1.5 if number % 2 else 4.5) for number in range(1, 6)]
WALLS = [shapely.box(x - 0.1, 0, x + 0.1, 6) - shapely.box(x - 1, y - 0.45, x + 1, y + 0.45) for x, y in DOORS]
ROOMS = shapely.box(0, 0, 36, 6) - shapely.union_all(WALLS)
"""Six rooms in a row."""

SCENARIO = """map = "rooms.json"
base.position = [1.0, 3.0]
agent = { start = [4.0, 3.0], behaviour = "script", goals = [[35.0, 5.0]], announces = false }
radio = { model = "path-loss", links = "radio", wall_db = 20 }
[robots]
count = 1
profile = "jackal"
scanner = true
"""


@pytest.fixture(autouse=True)
def folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    Path("rooms.json").write_text(json.dumps({"outer": ROOMS.exterior.coords[:-1]}))
    Path("team.toml").write_text(SCENARIO)


def run(command: str, status: int = 0):
    done = CliRunner().invoke(app, command.split())
    assert done.exit_code == status, done.output
    return json.loads(done.stdout) if "--json" in command else done.output


def add_proposal(options: str) -> str:
    told, lines = run(f"place team.toml {options}").split("scenario:\n")
    Path("team.toml").write_text(Path("team.toml").read_text() + lines)
    return told


def test_sites_lie_by_a_wall_and_neither_at_a_door_nor_in_a_narrow_passage():
    floor = ROOMS | shapely.box(35, 2, 44, 3)
    sites = find_router_sites(Environment(floor.exterior.coords[:-1]), 0.45, 0.1)
    assert shapely.contains_xy(floor, *sites.T).all() and set(sites[:, 0] // 6) == set(range(6))
    assert shapely.distance(floor.boundary, shapely.points(sites)) == pytest.approx(0.2, abs=0.01)
    assert shapely.distance(shapely.MultiPoint(DOORS), shapely.points(sites)).min() > 1.0


def test_the_walk_along_the_walls_agrees_with_shapely():
    area = shapely.orient_polygons(ROOMS.buffer(-0.2) - shapely.Point(3, 3).buffer(1.0))
    expected = [
        ring.interpolate(m) for ring in shapely.get_rings(area) for m in np.arange(0.25, ring.length - 0.01, 0.5)
    ]
    positions, inward = _walk_along(area)
    assert positions == pytest.approx(shapely.get_coordinates(expected))
    assert shapely.contains_xy(area, *(positions + 1e-4 * inward).T).all()


@pytest.mark.long
def test_routers_lie_by_the_cabinets_that_line_all_walls():
    cabinets = [shapely.box(x, y, x + 0.8, y + 0.4) for x in np.arange(0.5, 10.0, 1.5) for y in (0.0, 5.6)]
    cabinets += [shapely.box(x, y, x + 0.4, y + 0.8) for x in (0.0, 11.5) for y in (1.1, 2.6, 4.1)]
    floor = (ROOMS & shapely.box(0, 0, 11.9, 6)) - shapely.union_all(cabinets)
    Path("rooms.json").write_text(json.dumps({"outer": floor.exterior.coords[:-1]}))
    proposal = run("place rooms.json --base 2,1.5 --json")
    routers = shapely.points([one["position"] for one in proposal["routers"]])
    assert proposal["coverage"] >= 0.95 and len(routers) == 1
    assert shapely.distance(floor.boundary, routers).max() < 0.3
    assert shapely.distance(shapely.Point(DOORS[0]), routers).min() > 1.0


@pytest.mark.long
def test_place_says_that_a_tiny_room_has_no_position_for_a_router():
    Path("rooms.json").write_text(json.dumps({"outer": shapely.box(0, 0, 2.4, 2.4).exterior.coords[:-1]}))
    assert "No position by a wall was found" in run("place rooms.json --base 1.2,1.2 --routers 1")


@pytest.mark.long
def test_the_printed_lines_give_the_promised_coverage_under_the_simulated_radio():
    promised = int(re.search(r"(\d+) % of the floor", add_proposal("--robots 0 --routers 1"))[1])
    scenario, ground = open_scenario("team.toml").read
    spots = np.mgrid[0.5:36, 0.5:6].reshape(2, -1).T
    routers = [*scenario.placed_routers.values()]
    airs = [true_radio(scenario, ground.environment, seed).among(routers) for seed in range(20)]
    held = np.mean([air.shares(np.tile((1.0, 3.0), (len(spots), 1)), spots) >= 0.5 for air in airs])
    assert promised < 90 and promised == pytest.approx(100.0 * held, abs=10.0)
    assert Path("runs/routers.png").read_bytes().startswith(b"\x89PNG")


def test_each_mix_of_size_is_the_smallest_that_place_finds_enough():
    answer = run("size team.toml --time 0 --json")
    planner = RouterPlanner(ChainReach(open_scenario("team.toml")))
    assert (
        len(answer["mixes"]) > 1 and f"{answer['mixes'][0]['routers']} routers and no robot" in answer["with_routers"]
    )
    for mix in answer["mixes"]:
        fewer, enough = (planner.place(mix["robots"], mix["routers"] - less).coverage for less in (1, 0))
        assert fewer < 0.95 <= enough == mix["coverage"]


@pytest.mark.parametrize("more", [*further("", "nodes = 2"), "[routers.hall]\nposition = [7.0, 3.0]"])
def test_check_plan_and_size_count_alike(more):
    Path("team.toml").write_text(SCENARIO + more)
    checked = " ".join(run("check team.toml").split())
    plan = run("plan team.toml --json")
    assert f"[35, 5] needs {plan['relays_needed']} robots" in checked
    reach = ChainReach(open_scenario("team.toml"))
    share = f"about {int(100.0 * answer_roughly(reach).reached[1])} %"
    assert f"to reach {share} of the floor" in checked
    assert ("2 carried routers" in checked) == ("nodes" in more)
    for robots, row in zip(*np.unique(reach.robots_to_range, return_index=True), strict=True):
        x, y = reach.spots[row]
        assert run(f"plan team.toml --agent {x},{y} --json")["relays_needed"] == robots


@pytest.mark.parametrize("asked", ["team.toml", "rooms.json --base 1,3 --agent 35,5"])
def test_plan_parks_no_relay_in_a_door(asked):
    relays = shapely.MultiPoint(run(f"plan {asked} --json")["relays"])
    assert relays.distance(shapely.MultiPoint(DOORS)) > 0.8


@pytest.mark.long
def test_a_team_without_robots_takes_the_lines():
    Path("team.toml").write_text(SCENARIO.partition("[robots]")[0] + "ranging.kit = false\n")
    assert "sightline place" in run("size team.toml", status=2)
    assert "0 robots" in add_proposal("") and "is sound" in run("check team.toml")


@pytest.mark.long
def test_in_a_building_the_lines_name_their_storeys():
    scenarios = Path(launcher.__file__).parent / "scenarios"
    shutil.copytree(scenarios / "townhouse", "townhouse")
    shutil.copy(scenarios / "storeys.toml", "team.toml")
    add_proposal("--robots 0 --routers 1")
    scenario, ground = open_scenario("team.toml").read
    assert ground.environment.space.name_storey(scenario.routers["router1"].position) == "first"  # the middle one


@pytest.mark.parametrize(("wall_db", "is_needed"), [(40, True), (2, False)])
def test_a_door_on_a_link_is_needed_only_if_a_wall_in_its_place_would_cut_the_link(wall_db, is_needed):
    Path("team.toml").write_text(SCENARIO.replace("wall_db = 20", f"wall_db = {wall_db}"))
    planner = RouterPlanner(ChainReach(open_scenario("team.toml")))
    plan = replace(planner.place(0, 0), members=np.array([(4.0, 1.5), (8.0, 1.5), (8.0, 5.0)]), parents=(0, 1))
    assert planner.find_needed_doors(plan) == [[pytest.approx(DOORS[0], abs=0.05)] * is_needed, []]


def test_place_names_open_doors_and_says_that_routers_alone_are_enough():
    Path("team.toml").write_text(SCENARIO.replace("wall_db = 20", "wall_db = 30"))
    told = run("place team.toml --routers 6")
    assert "The routers alone cover" in told and "Without robots" not in told
    named = {(float(x), float(y)) for x, y in re.findall(r"the door at \[(\S+), (\S+)\]", told)}
    assert named == set(DOORS), told  # no link passes such a wall


def test_a_missed_aim_has_a_next_step_and_the_worst_place():
    told = " ".join(run("place team.toml --robots 0 --routers 1").split())
    assert "Leave out --routers" in told and "Not all doors are recognised" in told
    assert float(re.search(r"worst near \[(\S+),", told)[1]) > 30.0  # the last room


@pytest.mark.parametrize(("x", "is_explained"), [(6.3, True), (5.0, False), (11.0, False)])
def test_two_routers_on_both_sides_of_a_wall_are_explained(x, is_explained):
    floor = Environment(ROOMS.exterior.coords[:-1])
    members = np.array([(1.0, 3.0), (5.7, 5.0), (x, 5.0)])
    plan = RouterPlan(0, members, (0, 1), members, np.ones(3), np.ones(3))
    told = " ".join(explain_links(state_proposal(plan, [[], []], floor.space, ()), plan, floor))
    assert ("with a wall between them" in told) == is_explained


@pytest.mark.parametrize("robots", [0, 1])
def test_place_warns_of_a_door_that_is_too_narrow_only_if_there_are_robots(robots):
    narrowed = ROOMS - shapely.box(17.9, 1.0, 18.1, 1.35)
    Path("rooms.json").write_text(json.dumps({"outer": narrowed.exterior.coords[:-1]}))
    told = " ".join(run(f"place team.toml --robots {robots} --routers 0").split())
    assert bool(re.search(r"Warning: the door at .1[78].* is too narrow: it is 0.60 m wide", told)) == bool(robots), (
        told
    )


def test_map_and_new_name_the_radio_that_they_assume():
    assert "links that need a line of sight" in " ".join(run("map rooms.json").split())
    assert "walls of 20 dB" in " ".join(run("map team.toml").split())
    assert "take 7 dB" in " ".join(run("new rooms.json --radio 2.4ghz --no-browser --folder made").split())


def test_a_team_with_enough_carried_routers_gets_no_warning_and_its_report_counts_them():
    Path("team.toml").write_text(SCENARIO.replace("35.0, 5.0", "4.0, 5.0") + "nodes = 5")
    told = run("simulate team.toml --duration 1 --report walk.html")
    assert "counts on carried routers" in told and "Warning:" not in told
    assert "Simulating 1 mission of 1 s ...\n" in told
    assert "The task of 1 robot and 5 routers" in Path("walk.html").read_text()


def test_routers_are_placed_in_keep_out_zones_and_behind_them():
    without = run("place team.toml --robots 0").split("scenario:\n")[1]
    Path("team.toml").write_text(f"{SCENARIO}[[zones]]\nbox = [12, 0, 18, 6]\n")
    assert run("place team.toml --robots 0").split("scenario:\n")[1] == without
