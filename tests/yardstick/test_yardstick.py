"""The yardstick measures what it says, and the documents show what it has measured."""

from __future__ import annotations

import re
from pathlib import Path

import numpy as np
import pytest

from agents.records import Track
from launcher.api import simulate_scenario
from launcher.describe.scenario_file.ground import read_with_map
from planning.environment import Environment
from planning.paths.geodesic import GeodesicMap
from tests.figures.page import blocks
from tests.places import ROOT
from tests.yardstick import kept, measuring
from tests.yardstick.breadcrumbs import contact_with_breadcrumbs
from tests.yardstick.kept import Result, read_results
from tests.yardstick.progress import WalkRecorder, gained_m
from tests.yardstick.rows import ROWS, list_tours
from tests.yardstick.tables import compare, tabulate
from tests.yardstick.touring import run_tour


def result(contact):
    return Result(contact=contact, longest_break_s=1.0, progress_m_min=9.0)


def test_the_tours_need_only_the_repository_and_half_of_their_floors_are_furnished():
    floors = set()
    for file, title in {file: row.title for row in ROWS.values() for file in row.files}.items():
        scenario, _ = read_with_map(file)
        assert scenario.robots.scanner and not scenario.agent.announces
        assert scenario.agent.heeds == ("when told" in title)
        floors.add(Path(file.parent, scenario.map).resolve())
    assert all(floor.is_relative_to(ROOT) for floor in floors)
    assert 2 * sum(floor.stem.endswith("_as_it_is") for floor in floors) == len(floors)


@pytest.mark.parametrize(("radios", "share"), [(0, 0.1), (1, 0.2), (4, 0.5), (20, 1.0)])
def test_each_breadcrumb_adds_its_reach_to_a_straight_walk(radios, share):
    def deliver(one, other):
        return (np.hypot(*(one - other).T) < 10.0).astype(float)

    walk = np.linspace((0.0, 0.0), (100.0, 0.0), 2000)
    assert contact_with_breadcrumbs(deliver, (0.0, 0.0), walk, radios) == pytest.approx(share, abs=0.005)


def test_progress_counts_the_path_round_a_corner_and_nothing_for_walking_to_and_fro():
    floor, walk = Environment([(0, 0), (9, 0), (9, 9), (5, 9), (5, 4), (0, 4)]), WalkRecorder()
    for time_s, position in enumerate([(1, 1), (6, 2), (1, 1), (6, 2), (8, 7)]):
        track = Track(
            role="tracked_agent", position=position, velocity=(0, 0), radius_m=0.2, mode="moving", target=(8, 8)
        )
        walk.record(time_s, "agent", track)
    assert gained_m(walk.legs, GeodesicMap(floor)) == pytest.approx(5.0 + 5.0 - 1.0)


@pytest.mark.parametrize(
    ("office", "large", "said"),
    [(0.891, 0.891, []), (0.89, 0.89, ["the mean over"]), (0.86, 0.99, ["the row office"]), (0.87, 0.93, [])],
)
def test_no_worse_means_less_than_a_point_in_all_and_three_in_a_row(office, large, said):
    before = {"office/a+0": result(0.9), "large/b+0": result(0.9), "large/unpaired+0": result(0.0)}
    table = compare(before, {"office/a+0": result(office), "large/b+0": result(large)})
    assert [" ".join(one.split()[:3]) for one in table.failures] == said


def test_a_tour_without_a_pair_or_a_person_who_only_waits_is_not_called_no_worse():
    before = {"office/a+0": result(0.9)}
    assert compare(before, before | {"office/b+0": result(1.0)}).failures
    assert compare(before, {"office/a+0": Result(contact=1.0, longest_break_s=0.0, progress_m_min=1.0)}).failures


def test_the_readme_and_the_manual_show_all_kept_tours_of_the_commit_that_they_name():
    manual, readme = (
        blocks((ROOT / name).read_text(encoding="utf-8"))["yardstick"] for name in ("docs/measurements.md", "README.md")
    )
    results = read_results(re.search(r"at commit (\w+)", manual)[1])
    table = tabulate({tour.name: results[tour.name] for tour in list_tours()}).markdown()
    assert table in manual and table == readme.strip()


def test_only_the_results_of_a_commit_are_kept_and_used_again(tmp_path, monkeypatch):
    shares, tours = iter([0.1, 0.2]), list_tours()[:1]
    monkeypatch.setattr(kept, "RESULTS", tmp_path)
    monkeypatch.setattr(measuring, "run_tour", lambda *_, **__: result(next(shares)))
    for tree, share in (("commit abc", 0.1), ("commit abc with uncommitted changes", 0.2), ("commit abc", 0.1)):
        monkeypatch.setattr(measuring, "describe_commit", lambda tree=tree: tree)
        assert measuring.measure_tours(tours) == {tours[0].name: result(share)}
    assert read_results("abc") == {tours[0].name: result(0.1)}


@pytest.mark.long
@pytest.mark.filterwarnings("ignore:.*some positions on this map need")
def test_a_tour_is_the_mission_that_a_user_simulates(tmp_path):
    tour = list_tours(["jackals"])[0]
    found, expected = run_tour(tour, 10.0, tmp_path), simulate_scenario(tour.file, duration_s=10.0)
    assert found.contact == pytest.approx(expected.since_first_deployment.chain_connected, abs=1e-4)
    assert found.pace == pytest.approx(expected.waiting.pace, abs=1e-3)
    assert 0.0 < found.progress_m_min <= 60.0 * 1.3 and found.no_relays <= found.breadcrumbs
    assert len([*tmp_path.glob("*.png")]) == 1
