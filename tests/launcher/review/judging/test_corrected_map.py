"""A saved map is the corrected one, to those who read it back."""

from __future__ import annotations

from pathlib import Path

import numpy as np
import pytest
import shapely
import yaml
from PIL import Image
from typer.testing import CliRunner

from launcher.cli import app
from launcher.describe.scenario_file.scenario import ScenarioFault
from launcher.review.judging.corrected_map import save_corrected_map
from planning.environment import Environment
from planning.world.start_floor import has_plan
from protocol.messages import MapCorrections
from tests.corrected_maps import CHANGED, DOOR, GAP, HALF_EXPLORED, NO_PLAN, PLAN, box

FORMATS = pytest.mark.parametrize(("name", "off_m"), [("map.json", 0.005), ("map.yaml", 0.1)])


def read_back(plan: Environment, corrections: MapCorrections, path: Path) -> Environment:
    save_corrected_map(plan, corrections, path, (1.5, 1.5))
    return Environment.load(path)


def is_alike(one: shapely.Geometry, other: shapely.Geometry, off_m: float) -> bool:
    return bool(one.buffer(off_m).covers(other) and other.buffer(off_m).covers(one))


def as_nav2_reads(path: Path, *points: tuple[float, float]) -> list[str]:
    """The states of the cells at some positions, by the rule of map_server's trinary mode."""
    keys = yaml.safe_load(path.read_text())
    assert (keys["mode"], keys["negate"], keys["origin"][2]) == ("trinary", 0, 0)
    with Image.open(path.parent / keys["image"]) as image:
        occupancy = 1.0 - np.asarray(image)[::-1] / 255.0
    columns, rows = ((np.array(points) - keys["origin"][:2]) // keys["resolution"]).astype(int).T
    return [
        "occupied" if one > keys["occupied_thresh"] else "free" if one < keys["free_thresh"] else "unknown"
        for one in occupancy[rows, columns]
    ]


@FORMATS
def test_the_floor_is_that_of_the_plan_with_its_corrections(name: str, off_m: float, tmp_path: Path) -> None:
    saved = read_back(PLAN, CHANGED, tmp_path / name)
    ground = PLAN.polygon | shapely.box(5, 5.5, 6, 6.5)
    assert is_alike(saved.polygon, ground - shapely.box(4, 2, 5, 3) - shapely.box(10, 4, 12, 6), off_m + 0.02)
    assert not saved.contains([(2.025, 4.025), (4.5, 2.5), (8.1, 1.5)]).any()  # leg, cart, wall that is seen through


@FORMATS
def test_without_corrections_it_is_the_plan(name: str, off_m: float, tmp_path: Path) -> None:
    saved = read_back(PLAN, MapCorrections(), tmp_path / name)
    assert is_alike(saved.polygon, PLAN.polygon, off_m)
    assert saved.unwalled is None


@FORMATS
def test_what_was_explored_becomes_half_a_plan(name: str, off_m: float, tmp_path: Path) -> None:
    saved = read_back(NO_PLAN, HALF_EXPLORED, tmp_path / name)
    assert has_plan(saved)
    assert is_alike(saved.polygon, shapely.box(0, 0, 7, 6), off_m)
    assert saved.unwalled is not None
    assert saved.unwalled.line_of_sight((6.0, 3.0), (7.8, 3.0))
    assert not saved.unwalled.line_of_sight((6.0, 3.0), (6.0, 6.5))


def test_nav2_reads_free_occupied_and_unknown_cells(tmp_path: Path) -> None:
    path = tmp_path / "a: #map.yaml"
    save_corrected_map(NO_PLAN, HALF_EXPLORED, path)
    states = as_nav2_reads(path, (0.02, 0.02), (6.4, 3), (-0.02, 3), (3, 6.02), (7.02, 3), (3, 6.5))
    assert states == ["free", "free", "occupied", "occupied", "unknown", "unknown"]
    assert path.with_suffix(".pgm").stat().st_size < 50_000  # and not a square kilometre


def test_a_wall_is_one_cell_thick_because_amcl_takes_any_occupied_cell_for_a_hit(tmp_path: Path) -> None:
    save_corrected_map(PLAN, CHANGED, path := tmp_path / "map.yaml")
    outer_wall = [(-0.02, 3), (-0.08, 3), (-0.8, 3)]
    cart = [(4.02, 2.5), (4.12, 2.5), (4.5, 2.5)]
    assert as_nav2_reads(path, *outer_wall, *cart) == 2 * ["occupied", "unknown", "unknown"]


def test_a_shut_door_does_not_erase_the_room_behind_it(tmp_path: Path) -> None:
    shut = MapCorrections(revision=(1, 1), areas=(DOOR, *CHANGED.areas[:2]))
    save_corrected_map(PLAN, shut, tmp_path / "map.yaml")
    assert as_nav2_reads(tmp_path / "map.yaml", (8.02, 4.5), (10, 3)) == ["occupied", "free"]
    saved = read_back(PLAN, shut, tmp_path / "map.json")
    assert saved.unwalled is not None
    door_room_leg_cart = [(8.1, 4.5), (10, 3), (2.025, 4.025), (4.5, 2.5)]
    assert not saved.contains(door_room_leg_cart).any()
    assert saved.unwalled.contains(door_room_leg_cart).tolist() == [True, True, True, False]


@FORMATS
def test_the_scans_of_the_next_team_cannot_open_what_was_closed(name: str, off_m: float, tmp_path: Path) -> None:
    beyond = box("floor", 2, 5.9, 4, 8)  # through the outer wall, up to where the scans reach
    areas = (GAP, beyond, box("closed", 7.9, 3.9, 8.3, 5.1))
    saved = read_back(PLAN, MapCorrections(revision=(1, 1), areas=areas), tmp_path / name)
    assert not (saved.unwalled or saved).contains([(8.1, 1.5), (8.1, 4.5), (3, 7), (3, 8.5)]).any()
    areas += (box("opened", 7.9, 1, 8.3, 2),)
    saved = read_back(PLAN, MapCorrections(revision=(1, 2), areas=areas), tmp_path / name)
    assert saved.line_of_sight((7, 1 + 2 * off_m), (9, 1 + 2 * off_m))


def test_a_map_that_cannot_be_written_is_refused(tmp_path: Path) -> None:
    for name, says in (("map.png", "cannot write '.png'"), ("no/map.yaml", "there is no folder")):
        done = CliRunner().invoke(app, ["review", "no-such-run", "--map", str(tmp_path / name)])
        assert done.exit_code == 2
        assert says in " ".join(done.output.split())
    with pytest.raises(ScenarioFault, match="leave no floor"):
        save_corrected_map(PLAN, MapCorrections(areas=(box("closed", -1, -1, 13, 7),)), tmp_path / "map.json")
