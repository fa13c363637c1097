"""The rough answer, the tours' goals and the weak places, on floors whose answers are known in closed form."""

from __future__ import annotations

import json
from itertools import pairwise
from pathlib import Path

import numpy as np
import pytest
from msgspec import structs

from launcher.describe.starter.chain_reach import ChainReach
from launcher.describe.starter.first_scenario import open_scenario
from launcher.describe.starter.opened_scenario import OpenedScenario
from launcher.simulate.sizing.answer import LostContact
from launcher.simulate.sizing.rough_answer import answer_roughly
from launcher.simulate.sizing.routes import TourRoutes, find_passed
from launcher.simulate.sizing.weak_places import find_weak_places
from planning.environment import Environment
from planning.environment.named_rooms import Room
from planning.paths.geodesic import GeodesicMap

CORNER = [[0, 0], [10, 0], [10, 10], [7, 10], [7, 4], [0, 4]]
HAIRPIN = [[0, 0], [100, 0], [100, 5], [0, 5], [0, 3], [98, 3], [98, 2], [0, 2]]
"""Two corridors of 100 m, side by side, which join at their eastern ends."""


def open_floor(folder: Path, outer: list[list[float]], base: list[float], robots: str = "") -> OpenedScenario:
    (folder / "floor.json").write_text(json.dumps({"outer": outer}))
    (folder / "floor.toml").write_text(
        f'map = "floor.json"\n[base]\nposition = {base}\n[agent]\nstart = [3.0, 1.0]\nspeed_m_s = 1.3\n'
        f"[robots]\ncount = 1\n{robots}"
    )
    return open_scenario(str(folder / "floor.toml"))


def test_the_base_station_reaches_all_but_the_shadow_of_a_corner(tmp_path: Path) -> None:
    rough = answer_roughly(ChainReach(open_floor(tmp_path, CORNER, [1.0, 2.0])))
    # The person's centre keeps 0.2 m from the walls. The shadow lies above the line from (1, 2) through (7, 4).
    floor_m2 = 9.6 * 3.6 + 2.6 * 6.0
    shadow_m2 = 2.6 * (9.8 - 4.5)
    assert rough.reached == pytest.approx((1.0 - shadow_m2 / floor_m2, 1.0), abs=0.01)
    assert (rough.chain, rough.robots) == (1, 2)
    assert rough.walkable == pytest.approx(1.0, abs=0.01)


def test_a_room_that_robots_cannot_enter_or_see_is_reached_by_no_chain(tmp_path: Path) -> None:
    """A passage of 0.5 m bends twice on its way to a room. The person fits through, and robots of 0.8 m do not."""
    outer = [
        [0, 0], [6, 0], [6, 1], [8, 1], [8, 4], [10, 4], [10, 0], [16, 0], [16, 6], [10, 6], [10, 4.5], [7.5, 4.5],
        [7.5, 1.5], [6, 1.5], [6, 6], [0, 6],
    ]  # fmt: skip
    opened = open_floor(tmp_path, outer, [1.0, 2.0], "radius_m = 0.4")
    reach = ChainReach(opened)
    scenario = opened.scenario
    assert answer_roughly(reach).reached[-1] == pytest.approx(0.5, abs=0.02)
    heeding = TourRoutes(reach, structs.replace(scenario, agent=structs.replace(scenario.agent, heeds=True)))
    assert max(x for tour in range(2) for x, _ in heeding[tour]["agent"].goals) < 8.0
    assert max(x for x, _ in TourRoutes(reach, scenario)[0]["agent"].goals) > 10.0


def test_tours_go_to_the_far_end_however_long_that_takes_and_cover_the_floor(tmp_path: Path) -> None:
    opened = open_floor(tmp_path, HAIRPIN, [1.0, 1.0])
    reach = ChainReach(opened)
    first = TourRoutes(reach, opened.scenario)[0]["agent"]
    ((x, y),) = first.goals
    assert x < 1.0 and y > 3.0
    assert first.length_m == pytest.approx(95.0 + 1.5 + 98.0, abs=1.5)
    assert first.seconds == pytest.approx(3.0 + first.length_m / 1.3)
    # A walk to x = 50 passes 3 m more of its own corridor, and nothing of the other, which is 2 m away behind a wall.
    floor_m2 = 2 * 99.6 * 1.6 + 1.6 * 1.4
    assert find_passed(reach, [[(0.5, 1.0), (50.0, 1.0)]]).mean() == pytest.approx(52.8 * 1.6 / floor_m2, abs=0.01)


def test_a_tour_depends_only_on_seed_and_number(tmp_path: Path) -> None:
    opened = open_floor(tmp_path, CORNER, [1.0, 2.0])
    reach = ChainReach(opened)
    one, same, other = (TourRoutes(reach, structs.replace(opened.scenario, seed=seed)) for seed in (1, 1, 2))
    assert [one[0], one[1]][1] == same[1] != other[1]
    goals = np.array([opened.scenario.agent.start, *one[0]["agent"].goals])
    assert find_passed(reach, (reach.walks.path(*pair) for pair in pairwise(goals))).all()


def test_breaks_on_two_sides_of_a_wall_are_two_places_and_the_costlier_comes_first() -> None:
    lost = [((10.0, 1.5), 1.0), ((11.0, 1.5), 2.0), ((10.0, 3.5), 4.0), ((60.0, 1.0), 0.5)]
    breaks = [LostContact(at_s=0.0, lasted_s=lasted_s, position=position) for position, lasted_s in lost]
    rooms = [Room("North", [[0, 3], [98, 3], [98, 5], [0, 5]])]
    places = find_weak_places(breaks, GeodesicMap(Environment(HAIRPIN)), rooms)
    assert [(one.number, one.position, one.room, one.breaks, one.lost_s) for one in places] == [
        (1, (10.0, 3.5), "North", 1, 4.0),
        (2, (11.0, 1.5), "", 2, 3.0),
        (3, (60.0, 1.0), "", 1, 0.5),
    ]
