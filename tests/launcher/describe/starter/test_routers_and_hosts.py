"""``sightline new`` places routers, tries the weakest rooms, and writes the scenario for real hosts."""

from __future__ import annotations

import json
import re
import shlex
from ipaddress import ip_interface
from pathlib import Path

import pytest
import shapely

from launcher.describe.scenario_file.preparation import prepare
from launcher.describe.scenario_file.scenario import read_scenario
from launcher.describe.starter.chain_reach import ChainReach
from launcher.describe.starter.first_scenario import open_scenario
from launcher.simulate.sizing.router_plan import RouterPlanner
from launcher.simulate.sizing.weak_walk import with_weak_walk
from tests.launcher.command_line import refusal, sightline

DOORS = [(5.0, 1.0), (10.0, 3.0), (15.0, 1.0)]
WALLS = [shapely.box(x - 0.1, 0, x + 0.1, 4) - shapely.box(x - 1, y - 0.5, x + 1, y + 0.5) for x, y in DOORS]
ROOMS = shapely.box(0, 0, 20, 4) - shapely.union_all(WALLS)
"""Four rooms in a row."""


@pytest.fixture(autouse=True)
def _beside_the_map(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    Path("rooms.json").write_text(json.dumps({"outer": ROOMS.exterior.coords[:-1]}))


def run(command: str) -> str:
    done = sightline(*shlex.split(command))
    assert done.exit_code == 0, done.output
    return " ".join(done.stdout.split())


def coverage_in(text: str) -> str:
    (sentence,) = re.findall(r"With \d+ routers? and \d+ robots?, \d+ % of the floor", text)
    return sentence


@pytest.mark.parametrize("team", ["--robots 1", "--hosts --routers 1 --no-walk"])
def test_new_asks_for_north_unless_it_is_given(team: str) -> None:
    assert "Where is north" in run(f"new rooms.json --no-browser {team}")
    file = Path("rooms.toml")
    assert read_scenario(file).north_deg is None
    file.write_text(file.read_text().replace("# north_deg", "north_deg"))
    assert read_scenario(file).north_deg == 90.0

    assert "Where is north" not in run(f"new rooms.json --no-browser {team} --north 0 --folder given")
    assert read_scenario(Path("given/rooms.toml")).north_deg == 0.0


def test_new_needs_no_north_for_a_robot_and_refuses_what_is_no_direction() -> None:
    assert "north" not in run("new rooms.json --agent robot --robots 1") + Path("rooms.toml").read_text()
    assert "--north" in refusal("new", "rooms.json", "--no-browser", "--north", "nan")


@pytest.mark.long
def test_the_scenario_for_hosts_has_every_router_and_needs_no_edit() -> None:
    open_scenario("storeys").ground.environment.save("house.json")
    run("new house.json --hosts --routers 5 --no-walk")
    preparation = prepare(Path("house.toml"), lambda _: None)
    scenario = preparation.scenario
    network = scenario.network
    person = scenario.agent
    assert (scenario.robot_count, scenario.duration_s, preparation.warnings) == (0, None, ())
    assert (person.simulated, person.device, person.steps) == (False, True, True)
    assert (network.keys, network.kind) == ("keys", "ad-hoc")
    assert set(network.hosts) == {"agent", *scenario.routers} and len(scenario.routers) == 5
    addresses = {ip_interface(f"{one}/24") for one in (network.address, *network.hosts.values())}
    assert len(addresses) == 7 and len({one.network for one in addresses}) == 1
    assert all("wifi" in one.sensors for one in (scenario.base, person, *scenario.routers.values()))


@pytest.mark.long
@pytest.mark.parametrize("robots", [0, 1])
def test_new_map_and_place_give_one_figure_for_one_team(robots: int) -> None:
    told = run(f"new rooms.json --robots {robots} --routers 1 --radio 5ghz --base 1,2 --no-walk")
    assert "1 router and" in (figure := coverage_in(told))
    assert coverage_in(run("map rooms.toml")) == figure
    placed = run("place rooms.toml --routers 1")
    assert coverage_in(placed) == figure and ("sensors.wifi = {}" in placed) == (robots == 0)

    said = told, placed, run("check rooms.toml")
    assert [text.count("with a reserve") + text.count("have a reserve") for text in said] == [0, 0, 1]


@pytest.mark.long
def test_the_map_beside_a_scenario_says_that_it_counts_another_team() -> None:
    Path("rooms.toml").touch()
    assert "not the team of rooms.toml" in run("map rooms.json")


@pytest.mark.long
def test_the_walk_ends_in_the_farthest_room_and_the_written_scenario_repeats_it() -> None:
    Path("rooms.json").write_text(json.dumps({"outer": (ROOMS & shapely.box(0, 0, 9.9, 4)).exterior.coords[:-1]}))
    told = run("new rooms.json --robots 0 --radio 5ghz --base 1,2")
    scenario = read_scenario(Path("rooms.toml"))
    assert scenario.base.position == (1.0, 2.0) and scenario.agent.goals[-1][0] > 8.0
    assert Path("rooms.html").stat().st_size and Path("rooms.routers.png").read_bytes().startswith(b"\x89PNG")
    (verdict,) = re.findall(r"Contact .* Failures", told)
    assert verdict in run("simulate rooms.toml")


def write_team(routers: str) -> ChainReach:
    Path("team.toml").write_text(
        'map = "rooms.json"\nbase.position = [1.0, 2.0]\nagent.start = [3.0, 2.0]\nranging.kit = false\n'
        f'radio = {{ model = "path-loss", links = "radio", wall_db = 60 }}\n{routers}'
    )
    return ChainReach(open_scenario("team.toml"))


@pytest.mark.long
def test_a_router_without_a_route_covers_nothing() -> None:
    alone = RouterPlanner(write_team("")).judge_team().coverage
    assert 0.25 < alone < 0.5  # the first room, and what its door shows of the others
    assert RouterPlanner(write_team("routers.far.position = [19.5, 3.5]")).judge_team().coverage == alone
    assert "leaves out 1 router" in run("map team.toml")


@pytest.mark.long
def test_the_goals_lie_where_the_base_station_cannot_see_and_the_mission_lasts_until_the_last() -> None:
    reach = write_team("")
    scenario = with_weak_walk(read_scenario(Path("team.toml")), reach, RouterPlanner(reach).judge_team())
    goals = scenario.agent.goals
    assert len(goals) == 3 and [*goals] == sorted(goals) and goals[-1][0] > 19.0
    assert not any(ROOMS.contains(shapely.LineString([(1.0, 2.0), goal])) for goal in goals)
    assert scenario.duration_s > shapely.LineString([(3.0, 2.0), *goals]).length / scenario.agent.speed_m_s


@pytest.mark.parametrize(
    ("options", "remedy"),
    [
        ("--hosts --robots 2", "docs/guides/robots.md"),
        ("--robots 0 --radio sight", "--radio 2.4ghz"),
        ("--hosts --profile jackal", "this team has none"),
        ("--routers 1 --browser", "does not offer --routers"),
        ("--routers 21", "--routers"),
        ("--walk --pose-driver ros2", "leave one out"),
        ("--robots 0 --base 50,2", "--base"),
    ],
)
def test_options_that_do_not_fit_are_refused_before_a_file_is_written(options: str, remedy: str) -> None:
    assert remedy in refusal("new", "rooms.json", *options.split())
    assert [file.name for file in Path().iterdir()] == ["rooms.json"]


def test_no_report_is_overwritten() -> None:
    Path("rooms.html").write_text("mine")
    assert "rooms.html exists" in refusal("new", "rooms.json", "--robots", "0")
