"""A survey of first scenarios: who is linked at the start, where the base station stands, and whether remedies help.

Each scenario is read back from its text. Its links are those that reports go by, on the map as drawn, while the starts
are chosen by the links of plans.
"""

from __future__ import annotations

import json
import re
from functools import cache
from pathlib import Path

import numpy as np
import pytest
import shapely
from scipy.sparse.csgraph import connected_components

from agents.mission import brief
from launcher.describe.scenario_file.preparation import make_mission, prepare
from launcher.describe.scenario_file.starts import checked_starts
from launcher.describe.starter.first_scenario import open_scenario, read_bare_map, start_scenario
from launcher.describe.starter.kinds import GENERIC
from launcher.describe.starter.opened_scenario import OpenedScenario
from launcher.describe.starter.radios import RADIOS
from launcher.describe.starter.storey_starts import with_starts
from launcher.simulate.evaluation.floors import read_floor
from tests.further import FURTHER, further
from tests.launcher.describe.starter.floors import floor_of, offices

STOREYS = "low", "middle", "top"

JOINTS = {
    "straight": '[[stairs]]\nends = [[{x}, 2.6, "{foot}"], [{x}, 4.8, "{head}"]]\n',
    "bent": '[[stairs]]\nends = [[{x}, 3, "{foot}"], [{east}, 3, "{head}"]]\nturns = [[{x}, 6], [{east}, 6]]\n',
    "lift": '[[lifts]]\noutline = [[{x}, 5], [{east}, 5], [{east}, 7], [{x}, 7]]\nstoreys = ["{foot}", "{head}"]\n',
}


def write_house(folder: Path, joint: str, seed: int = 0) -> str:
    """The map of three storeys of offices. Each two are joined in another office, which the seed chooses."""
    offices(door_m=1.2).save(folder / "storey.json")
    text = "".join(f'[storeys.{name}]\nmap = "storey.json"\n' for name in STOREYS)
    for foot, head, room in zip(STOREYS, STOREYS[1:], np.random.default_rng(seed).permutation(3), strict=False):
        text += JOINTS[joint].format(x=6.2 * room + 2.6, east=6.2 * room + 4.6, foot=foot, head=head)
    team = "[base]\nposition = [1, -1]\n[agent]\nstart = [4, -1]\n[robots]\ncount = 1\n"
    (folder / "parts.toml").write_text(text + team)
    open_scenario(str(folder / "parts.toml")).ground.environment.save(folder / "house.json")
    return str(folder / "house.json")


def start(named: str, count: int | None, radio: str = "sight", *, climbs: bool = False) -> OpenedScenario:
    return open_scenario(named, GENERIC.climbing if climbs else GENERIC, count, RADIOS[radio])


def read_back(text: str, folder: Path) -> OpenedScenario:
    (folder / "first.toml").write_text(text)
    return open_scenario(str(folder / "first.toml"))


def assert_linked(opened: OpenedScenario, count: int) -> None:
    scenario = opened.scenario
    floor = opened.ground.environment
    _, starts = checked_starts(scenario, opened.ground, None)
    links = brief(make_mission(scenario, starts, None, {}, None)).radio.nominal_links(floor)
    peers = [scenario.base.position, *starts]
    assert len(starts) == count
    assert connected_components(np.array([[links.direct(one, other) for one in peers] for other in peers]))[0] == 1


def assert_clear(opened: OpenedScenario) -> None:
    """No corner that juts out, no step and no lift is within a metre of the base station."""
    floor = opened.ground.environment
    base = opened.scenario.base.position
    shapes = []
    if (building := floor.building) is not None:
        floor = floor.drawn[building.storey_of(base)]
        base = building.in_frame(base)
        shapes = [one.outline() for one in building.flights] + [shapely.Polygon(one.outline) for one in building.lifts]
    for ring in shapely.get_rings(shapely.geometry.polygon.orient(floor.polygon)):
        corners = shapely.get_coordinates(ring)[:-1]
        before = corners - np.roll(corners, 1, axis=0)
        after = np.roll(corners, -1, axis=0) - corners
        shapes += [*shapely.points(corners[before[:, 0] * after[:, 1] - before[:, 1] * after[:, 0] < -1e-9])]
    assert shapely.distance(shapely.Point(base), shapes).min() >= 1.0


@pytest.mark.parametrize(
    ("name", "count", "radio"), [("office", 6, "sight"), ("room1", 20, "5ghz"), ("l457", 1, "sight")]
)
def test_on_one_floor_the_base_station_leaves_the_doorway_that_has_the_best_view(name, count, radio) -> None:
    opened = start_scenario(name, read_bare_map(name), GENERIC, count, RADIOS[radio])
    assert_clear(opened)
    assert_linked(opened, count)


def test_the_remote_base_station_of_an_evaluation_is_clear_of_doors() -> None:
    floor = read_floor("l457mod")
    assert_clear(OpenedScenario(floor.file, floor.scenario, floor.ground))


def test_a_floor_without_a_clear_position_is_said_to_have_none() -> None:
    posts = [shapely.box(x, y, x + 0.05, y + 0.05) for x in np.arange(0.5, 9.0, 1.3) for y in (0.5, 1.8, 3.1)]
    opened = start_scenario("posts.json", floor_of(shapely.box(0, 0, 8.9, 3.7) - shapely.union_all(posts)), GENERIC, 1)
    assert opened.chosen[-1] == "The base station is within 1 m of a door post or a corner, and may be in the way."


@pytest.mark.long
@pytest.mark.parametrize(
    ("seed", "joint"), [pytest.param(seed, joint, marks=FURTHER if seed else ()) for seed, joint in enumerate(JOINTS)]
)
def test_a_team_in_a_building_starts_linked_and_each_remedy_serves_all_storeys(tmp_path, seed, joint) -> None:
    house = write_house(tmp_path, joint, seed)
    tried = set()
    for count, radio, climbs in [(1, "sight", False), (6, "sight", False), (20, "5ghz", False), (6, "sight", True)]:
        opened = start(house, count, radio, climbs=climbs)
        assert_clear(opened)
        assert_linked(read_back(opened.text, tmp_path), count)
        said = " ".join(opened.chosen)
        is_left_out = not climbs and not all(f'"{name}"],' in opened.text for name in STOREYS)
        assert ("No robot starts on" in said) == is_left_out
        assert ("--climbs" in said) == (not climbs and joint != "lift")
        for remedy in said.partition("to serve every storey, take ")[2].rstrip(".").split(", or ") * is_left_out:
            more = re.match(r"\d+", remedy)
            by_radio = "2.4 GHz" in remedy
            if (kind := "climb" if "climb" in remedy else "2.4ghz" if by_radio else radio) not in tried:
                tried.add(kind)
                number = int(more[0]) if more else count
                climbing = kind == "climb"
                mended = start(house, number, radio if climbing else kind, climbs=climbing)
                assert_linked(mended, number)
                assert climbing or all(f'"{name}"],' in mended.text for name in STOREYS)
    assert tried == {"straight": {"sight", "2.4ghz", "climb"}, "bent": {"2.4ghz", "climb"}, "lift": {"2.4ghz"}}[joint]


@pytest.mark.long
@pytest.mark.parametrize("joint", [*further("bent"), "lift"])
def test_each_remedy_of_a_warning_about_storeys_ends_that_warning(tmp_path: Path, joint: str) -> None:
    house = write_house(tmp_path, joint)
    opened = start(house, 6)
    flights = opened.ground.environment.building.flights
    on_stairs = [[*point, STOREYS[flight.foot]] for flight in flights for point in flight.path[1:-1]]
    by_radio = 'set radio.model = "path-loss" and radio.links = "radio"'
    everywhere = start(house, 6, "2.4ghz").text
    changed = {
        "set robots.climbs = true": opened.text.replace("[robots]", "[robots]\nclimbs = true"),
        "put routers on the stairs": f"{opened.text}routers = {json.dumps(on_stairs)}\n",
        by_radio: opened.text.replace('model = "sight"', 'model = "path-loss"\nlinks = "radio"'),
        f"{by_radio} and let robots start there": everywhere,
        f"{by_radio} and let robots start on each storey": everywhere,
    }

    @cache
    def warn(text: str) -> dict[str, str]:
        ready = read_back(text, tmp_path)
        return dict(one.split("; ") for one in prepare(ready.file, print, ready.read).warnings if one.startswith("no "))

    warnings = warn(opened.text)
    assert len(warnings) == 2
    for complaint, remedies in warnings.items():
        assert ("climbs" in remedies) == (joint == "bent")
        for remedy in remedies.split(", or "):
            assert not [one for one in warn(changed[remedy]) if one[:8] == complaint[:8]], remedy


@pytest.mark.long
def test_robots_that_climb_stay_at_the_base_station_while_those_on_wheels_form_a_chain(tmp_path: Path) -> None:
    opened = start(write_house(tmp_path, "straight"), 12, climbs=True)
    mixed = read_back(
        f"{opened.text.replace('climbs = true', 'climbs = false')}[robots.robot3]\nclimbs = true\n", tmp_path
    )
    scenario = with_starts(mixed.scenario, mixed.ground, {0: 1, 1: 1, 2: 1})
    assert_linked(OpenedScenario(mixed.file, scenario, mixed.ground), 12)
    assert np.linalg.norm(np.subtract(scenario.robots.starts[2], scenario.base.position)) < 1.5
    assert {*map(mixed.ground.environment.building.storey_of, scenario.robots.starts)} == {0, 1, 2}


@pytest.mark.long
def test_no_warning_counts_a_chain_over_stairs_that_the_robots_cannot_take(tmp_path: Path) -> None:
    opened = start(write_house(tmp_path, "bent"), None)

    warnings = prepare(opened.file, print, opened.read, only_checks=True).warnings

    assert [warning.partition(" the storeys")[0] for warning in warnings] == ["no robot can get to", "no link reaches"]
