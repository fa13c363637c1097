"""Teams, tours and answers in a building of three halls, held against what is worked out by hand."""

from __future__ import annotations

import json
import math
import tomllib
from pathlib import Path

import pytest
from msgspec import structs
from typer.testing import CliRunner

from launcher.cli import app
from launcher.describe.starter.first_scenario import open_scenario
from launcher.describe.starter.storey_starts import share_robots
from launcher.simulate.sizing.answer import LostContact
from launcher.simulate.sizing.bases import BaseSite, find_sites, may_try_others, move_base
from launcher.simulate.sizing.routes import TourRoute
from launcher.simulate.sizing.sentences import describe_weak_place
from launcher.simulate.sizing.weak_places import find_weak_places

STRAIGHT = '[[stairs]]\nends = [[4.0, 1.0, "low"], [8.0, 1.0, "high"]]\n'
BENT = '[[stairs]]\nends = [[4.0, 1.0, "low"], [4.0, 4.0, "high"]]\nturns = [[8.0, 1.0], [8.0, 4.0]]\n'
LIFT = '[[lifts]]\noutline = [[10, 4], [12, 4], [12, 6], [10, 6]]\nstoreys = ["high", "roof"]\n'


def write_halls(folder: Path, joints: str, robots: str = "") -> str:
    """Halls of 12 m by 6 m on top of each other. No stairs lead to the roof."""
    (folder / "hall.json").write_text(json.dumps({"outer": [[0, 0], [12, 0], [12, 6], [0, 6]]}))
    storeys = "".join(f'[storeys.{name}]\nmap = "hall.json"\n' for name in ("low", "high", "roof"))
    team = f"[base]\nposition = [1.0, 4.0]\n[agent]\nstart = [2.0, 1.0]\nspeed_m_s = 1.2\n[robots]\ncount = 1\n{robots}"
    (folder / "halls.toml").write_text(storeys + joints + team)
    return str(folder / "halls.toml")


def run(*words: object, status: int = 0) -> str:
    result = CliRunner().invoke(app, [*map(str, words)], catch_exceptions=False)
    assert result.exit_code == status, result.output
    return result.stdout if status == 0 else " ".join(result.output.split())


def test_each_storey_gets_a_robot_first_and_then_its_share() -> None:
    wanted = {2: 2, 0: 6, 1: 4}
    assert share_robots(3, wanted) == [2, 0, 1]
    assert [share_robots(12, wanted).count(storey) for storey in wanted] == [2, 6, 4]


@pytest.mark.long
@pytest.mark.parametrize(("robots", "reached", "shared"), [("", 0.0, 0), ("climbs = true", 1.0, None)])
def test_sight_passes_bent_stairs_only_with_robots_that_climb(tmp_path, robots, reached, shared) -> None:
    words = "size", write_halls(tmp_path, BENT, robots), "--time", 0, "--json", "--report", tmp_path / "size.html"
    answer = json.loads(run(*words))
    low, high, roof = answer["storeys"]
    assert low["reached"] > 0.98 and high["reached"] == pytest.approx(reached, abs=0.02)
    assert (high["toured"], roof["toured"], high["robots"]) == (True, False, shared)
    remarks = " ".join(answer["remarks"])
    assert "no path to roof" in remarks and ("0 % of high" in remarks) == (not reached)


@pytest.mark.long
def test_a_route_counts_stairs_and_a_lift_and_weak_places_name_their_storey(tmp_path: Path) -> None:
    site = BaseSite(open_scenario(write_halls(tmp_path, STRAIGHT + LIFT)))
    building = site.reach.floor.building
    upstairs = building.place((10.0, 1.0), 1)
    on_roof = building.place((11.0, 2.0), 2)
    one, other = (site.routes.follow({"agent": TourRoute((goal,), 0.0, 0.0)})["agent"] for goal in (upstairs, on_roof))
    assert one.seconds == pytest.approx(site.opened.scenario.agent.start_after_s + 4 / 1.2 + 4 / 0.6, abs=0.01)
    assert other.length_m == pytest.approx(2 + 2 * 4 + 5 + 20 + 3, abs=0.3)
    goals = [goal for tour in range(4) for goal in site.routes[tour]["agent"].goals]
    assert set(building.layers_of(goals)) == {0, 1, 2}

    lost = LostContact(at_s=1.0, lasted_s=2.0, position=on_roof)
    breaks = [lost, structs.replace(lost, lasted_s=1.0, position=building.place((7.0, 1.0), 3))]
    assert [*map(describe_weak_place, find_weak_places(breaks, site.reach.walks, ()))] == [
        "on roof, at (11.0, 2.0) m: 1 break, 2.0 s without contact",
        "on the stairs from low to high at (7.0, 1.0) m: 1 break, 1.0 s without contact",
    ]


@pytest.mark.long
@pytest.mark.processes
def test_a_tour_goes_upstairs_and_all_its_positions_are_in_the_halls(tmp_path: Path) -> None:
    report = tmp_path / "size.html"
    words = "size", write_halls(tmp_path, STRAIGHT), "--teams", "2x1", "--json", "--report", report
    answer = json.loads(run(*words))
    (tour,) = answer["tours"]
    assert tour["storeys"][:3] == ["low", "stairs from low to high", "high"] and tour["goals_reached"]
    assert "1 on low and 1 on high" in " ".join(answer["remarks"])
    places = [one["position"] for one in (*tour["breaks"], *answer["weak_places"])]
    assert all(0 <= x <= 12 for path in (*tour["paths"], places) for x, _ in path)
    assert report.read_text().count('<svg class="whole"') == 3


@pytest.mark.long
def test_new_writes_a_sound_scenario_for_the_map_of_a_building(tmp_path: Path) -> None:
    open_scenario(write_halls(tmp_path, STRAIGHT + LIFT)).ground.environment.save(tmp_path / "house.json")
    run("new", tmp_path / "house.json", "--no-browser", "--folder", tmp_path / "made", "--radio", "2.4ghz")
    starts = tomllib.loads((tmp_path / "made/house.toml").read_text())["robots"]["starts"]
    for storey, arrival in (("high", (8, 1)), ("roof", (11, 5))):
        own = [start[:2] for start in starts if start[2] == storey]
        assert len(own) == 1 and all(1.0 < math.dist(start, arrival) < 3.5 for start in own)
    assert may_try_others(open_scenario(str(tmp_path / "made/house.toml")))
    assert may_try_others(open_scenario(str(tmp_path / "house.json")))
    assert "is sound" in run("check", tmp_path / "made/house.toml")
    assert "has storeys" in run("plan", tmp_path / "house.json", "--base", "1,4", "--agent", "2,1", status=2)


@pytest.mark.long
def test_other_places_for_the_base_station_lie_on_its_storey(tmp_path: Path) -> None:
    opened = open_scenario(write_halls(tmp_path, STRAIGHT))
    building = opened.ground.environment.building
    sites = find_sites(BaseSite(move_base(opened, building.place((1.0, 4.0), 1), suggested=True)))
    assert len(sites) > 1 and {building.storey_of(site.position) for site in sites} == {1}


def test_plan_refuses_a_scenario_with_storeys(tmp_path: Path) -> None:
    assert "has storeys, and plan uses" in run("plan", write_halls(tmp_path, STRAIGHT), status=2)


@pytest.mark.long
@pytest.mark.further
@pytest.mark.processes
def test_evaluate_compares_the_policies_that_can_plan_in_a_building(tmp_path: Path) -> None:
    words = "evaluate", write_halls(tmp_path, STRAIGHT), "--output", tmp_path, "--robots", "k", "--seeds", 1
    assert "'thesis' plans on one floor" in run(*words, "--policies", "foresight,thesis", status=2)
    assert "leave out +hidden" in run(*words, "--behaviours", "tour+hidden", status=2)
    run(*words, "--duration", 15, "--behaviours", "tour+announces")
    outcomes = [json.loads(line) for line in (tmp_path / "missions.jsonl").read_text().splitlines()]
    assert {one["policy"] for one in outcomes} == {"foresight", "convoy", "still"}
    assert all((one["hindsight"], one["at_most"]) == (one["chain"], 1.0) for one in outcomes)
    assert (tmp_path / "report.html").read_text().count('<svg class="whole"') == 3
