"""What stops wheels but not sight: in a map's file, in its world, and in a mission."""

from __future__ import annotations

import json
import math
from pathlib import Path

import pytest
import shapely

from agents.belief.map_areas import area_of, corrected_floor
from launcher.api import simulate_scenario
from planning.environment import Environment
from planning.map_files.text_file import UnreadableMap
from planning.world.corrected_world import corrected_world
from planning.world.world import World
from protocol.messages import State

HALL = [[0, 0], [16, 0], [16, 10], [0, 10]]
VOID = [[4, 2.5], [12, 2.5], [12, 10], [4, 10]]
"""It leaves a gallery along one wall."""
ACROSS = (2.0, 8.0), (14.0, 8.0)


def write(folder: Path, see_through: object) -> Path:
    (folder / "atrium.json").write_text(json.dumps({"outer": HALL, "see_through": see_through}))
    return folder / "atrium.json"


def test_a_void_is_an_obstacle_that_sight_passes_also_after_saving_and_revising(tmp_path: Path) -> None:
    Environment.load(write(tmp_path, [VOID])).save(tmp_path / "saved.json")
    floor = Environment.load(tmp_path / "saved.json")
    assert (floor.area, floor.in_sight.area) == pytest.approx((100, 160))
    plan = World(floor, ACROSS[0])
    crate = area_of("obstacle", shapely.box(1, 1, 2, 2))
    for world in (plan, corrected_world(corrected_floor(plan.free, [crate]), plan.anchor, (1, 1), plan.possible)):
        assert world.free.line_of_sight(*ACROSS)
        assert world.drivable.polygon.intersection(shapely.Polygon(VOID)).area < 1e-9
    assert not plan.space(0.2, ACROSS[0]).free.line_of_sight(*ACROSS), "nobody walks through it"


@pytest.mark.parametrize("entry", ["void", [[0, 0], [1, 1]], [[[0, 0], [2, 2], [2, 0], [0, 1]]], [{"outer": 3}]])
def test_what_is_no_area_is_refused(tmp_path: Path, entry: object) -> None:
    with pytest.raises(UnreadableMap, match=r'atrium.json: .*"see_through" is no'):
        Environment.load(write(tmp_path, entry))


@pytest.mark.long
@pytest.mark.filterwarnings("ignore::UserWarning")
def test_the_person_walks_round_a_void_and_stays_in_contact_across_it(tmp_path: Path) -> None:
    write(tmp_path, [VOID])
    (tmp_path / "atrium.toml").write_text(
        'map = "atrium.json"\nbase.position = [2, 9]\n[robots]\ncount = 1\nscanner = true\nspeed_m_s = 0.3\n'
        '[agent]\nstart = [2, 5]\nbehaviour = "script"\ngoals = [[14, 8]]\nspeed_m_s = 1.0\n'
    )
    figures = simulate_scenario(tmp_path / "atrium.toml", duration_s=30.0)
    assert figures.agent_distance_m > math.dist((2, 5), (4, 2.5)) + 8 + math.dist((12, 2.5), (14, 8)), "round it"
    assert figures.whole_run.chain_connected > 0.99, "a wall there would need two relays"
    assert not figures.failures


@pytest.mark.long
@pytest.mark.filterwarnings("ignore::UserWarning")
def test_a_robot_drives_round_a_void_to_its_post(tmp_path: Path) -> None:
    outer = [[0, 0], [16, 0], [16, 10], [15, 10], [15, 16], [13, 16], [13, 10], [0, 10]]
    (tmp_path / "atrium.json").write_text(json.dumps({"outer": outer, "see_through": [VOID]}))
    (tmp_path / "atrium.toml").write_text(
        'map = "atrium.json"\nbase.position = [2, 9]\n[robots]\ncount = 2\nscanner = true\n'
        '[agent]\nstart = [14, 8]\nbehaviour = "script"\ngoals = [[14, 15]]\n'
    )
    positions = []

    def hear(_time_s, message):
        if isinstance(message.body, State):
            positions.append(message.body.position)

    figures = simulate_scenario(tmp_path / "atrium.toml", duration_s=40.0, on_message=hear)
    assert max(x for x, _ in positions) > 12, "only the far side sees into the passage"
    assert shapely.MultiPoint(positions).distance(shapely.Polygon(VOID)) > 0.15
    assert not figures.failures
