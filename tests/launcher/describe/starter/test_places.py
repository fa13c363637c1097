"""The positions of a first scenario, judged by plain geometry and by the checks of any scenario."""

from __future__ import annotations

import numpy as np
import pytest
import shapely
import shapely.affinity

from launcher.describe.scenario_file.preparation import prepare
from launcher.describe.scenario_file.scenario import ScenarioFault
from launcher.describe.scenario_file.starts import checked_starts
from launcher.describe.starter.first_scenario import read_bare_map, start_scenario
from launcher.describe.starter.kinds import GENERIC, KINDS, OfferedKind
from launcher.describe.starter.opened_scenario import OpenedScenario
from launcher.describe.starter.places import describe_doors, judge_base, judge_start
from planning.environment import Environment
from tests.launcher.describe.starter.floors import floor_of, offices


def start_on(floor: Environment, kind: OfferedKind = GENERIC, count: int | None = None) -> OpenedScenario:
    return start_scenario("floor.json", floor, kind, count)


def assert_sound(opened: OpenedScenario) -> None:
    """Everybody sees the base station, and the person reaches most of the floor between the standing robots."""
    scenario = opened.scenario
    floor = opened.ground.environment.polygon
    _, robots = checked_starts(scenario, opened.ground, None)
    for position in (scenario.agent.start, *robots):
        assert floor.covers(shapely.LineString([scenario.base.position, position]))
    walkable = floor.buffer(-scenario.agent.radius_m)
    left = walkable.difference(shapely.MultiPoint(robots).buffer(scenario.clear_radius_m + scenario.agent.radius_m))
    (own,) = (part for part in shapely.get_parts(left) if part.contains(shapely.Point(scenario.agent.start)))
    assert own.area > 0.5 * left.area


@pytest.mark.parametrize("seed", range(8))
def test_any_row_of_offices_gets_sound_positions(seed: int) -> None:
    random = np.random.default_rng(seed)
    drawn = offices(random.uniform(0.8, 1.4), random.uniform(1.3, 3.0), int(random.integers(3, 6)))
    floor = floor_of(shapely.affinity.rotate(drawn.polygon, random.uniform(0.0, 360.0)))
    kind = [*KINDS.values()][seed % len(KINDS)]
    count = int(random.integers(1, 7))
    opened = start_on(floor, kind, count)
    assert_sound(opened)
    assert opened.scenario.robot_count == count
    assert not judge_base(floor, opened.scenario.base.position, kind, count)
    assert not judge_start(floor, opened.scenario.agent.start)


@pytest.mark.long
@pytest.mark.parametrize("name", ["l457mod", "cityblocks"])
def test_a_packaged_map_passes_all_checks(name: str) -> None:
    opened = start_on(read_bare_map(name))
    assert_sound(opened)
    assert prepare(opened.file, lambda _: None, opened.read).warnings == ()


@pytest.mark.parametrize("kind", ["generic", "jackal"])
def test_the_base_station_stands_at_an_end_of_the_corridor_even_if_no_door_lets_the_robots_in(kind: str) -> None:
    floor = offices(door_m=0.65, rooms=4)
    base = start_on(floor, KINDS[kind], 2).scenario.base.position
    assert base[1] < 0.0 and abs(base[0] - 12.4) > 9.0
    assert ("has 0.65 m" in describe_doors(floor, base, KINDS[kind])) == (kind == "generic")


@pytest.mark.long
def test_the_team_shrinks_to_a_small_floor_and_grows_to_the_longest_chain() -> None:
    small = start_on(floor_of(shapely.box(0.0, 0.0, 4.0, 1.2)))
    assert_sound(small)
    assert small.scenario.robot_count < 6
    bends = [(10.0 * ((n + 1) // 2), 10.0 * (n // 2)) for n in range(17)]
    stairs = start_on(floor_of(shapely.LineString(bends).buffer(1.0, cap_style="square", join_style="mitre")))
    assert stairs.scenario.robot_count > 6
    assert prepare(stairs.file, lambda _: None, stairs.read).warnings == ()


@pytest.mark.parametrize(("side_m", "count"), [(0.3, None), (3.0, 30)])
def test_a_floor_without_room_is_refused_with_its_size(side_m: float, count: int | None) -> None:
    with pytest.raises(ScenarioFault, match=rf"floor\.json: the floor of {side_m:g} m by .* check the map's scale"):
        start_on(floor_of(shapely.box(0.0, 0.0, side_m, side_m)), count=count)


def test_clicked_positions_are_judged() -> None:
    floor = offices(door_m=0.9)
    assert "in a wall" in judge_start(floor, (1.0, 0.1))
    assert "0.16 m from the walls" in judge_base(floor, (1.0, -0.1), GENERIC, 6)
    assert "of the 40 robots fit" in judge_base(floor, (1.0, -1.0), KINDS["jackal"], 40)
