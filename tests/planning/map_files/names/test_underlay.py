"""Grids and CAD plans lie under their floor where they belong."""

import math

import ezdxf
import numpy as np
import pytest
from PIL import Image

from planning.environment import Environment
from planning.map_files.pictures.underlay import open_underlay


def darkest_near(floor, points):
    """The least grey within two pixels of each point of the map."""
    greys = np.asarray(open_underlay(floor.plan).convert("L"))
    west, south, east, north = floor.plan.bounds
    columns = ((points[:, 0] - west) / (east - west) * greys.shape[1]).astype(int)
    rows = ((north - points[:, 1]) / (north - south) * greys.shape[0]).astype(int)
    return [int(greys[r - 2 : r + 3, c - 2 : c + 3].min()) for r, c in zip(rows, columns, strict=True)]


@pytest.mark.long
@pytest.mark.parametrize(("yaw", "fine"), [(0.0, 1), (0.6, 1), (0.0, 25)])
def test_a_grid_lies_at_its_origin_and_yaw(tmp_path, yaw, fine):
    cells = np.zeros((20, 200), np.uint8)  # 20 m by 2 m, top row first
    cells[1:-1, 1:-1] = 254
    cells[3:7, 30:34] = 0
    cells[12:16, 150:160] = 205
    Image.fromarray(cells.repeat(fine, 0).repeat(fine, 1)).save(tmp_path / "grid.png")
    (tmp_path / "grid.yaml").write_text(f"image: grid.png\nresolution: {0.1 / fine}\norigin: [-3, 7, {yaw}]\n")
    floor = Environment.load(tmp_path / "grid.yaml")
    turn = np.array([[math.cos(yaw), math.sin(yaw)], [-math.sin(yaw), math.cos(yaw)]])
    pillar_free_unexplored = np.array([(3.2, 1.5), (3.2, 0.5), (15.5, 0.6)]) @ turn + (-3, 7)
    assert darkest_near(floor, pillar_free_unexplored) == [0, 255, 205]


def test_a_cad_plan_shows_what_was_not_taken_for_walls_also_after_saving(tmp_path):
    drawing = ezdxf.new(units=4)
    space = drawing.modelspace()
    space.add_lwpolyline(
        [(2000, 1000), (14000, 1000), (14000, 9000), (2000, 9000)], close=True, dxfattribs={"layer": "WALL"}
    )
    space.add_line((4000, 3000), (6000, 3000), dxfattribs={"layer": "FURNITURE"})
    space.add_line((4000, 5000), (4e11, 5000), dxfattribs={"layer": "FURNITURE"})
    drawing.saveas(tmp_path / "plan.dxf")
    read = Environment.load(f"{tmp_path / 'plan.dxf'}#WALL")
    read.save(tmp_path / "saved.json")
    for floor in (read, Environment.load(tmp_path / "saved.json")):
        wall, desk, free = darkest_near(floor, np.array([(14.0, 4.0), (5.0, 3.0), (5.0, 7.0)]))
        assert max(wall, desk) < 60 < 240 < free
