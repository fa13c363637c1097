"""A laser map without its YAML file gives the floor of its grid, and a drawing on a grey ground stays a drawing."""

import numpy as np
import pytest
import shapely
from PIL import Image

from planning.environment import Environment
from planning.map_files.pictures.laser_map import is_laser_map
from planning.map_files.text_file import UnreadableMap
from tests.planning.map_files.grids import write_grid

RING = shapely.box(1.1, 1.1, 10.9, 7.9) - shapely.box(2.5, 2.5, 9.5, 6.5)
"""The floor of :func:`scan`, at 0.05 m per pixel."""


def scan(ground=127, white=255, core=None, is_open=False):
    pixels = np.full((180, 240), ground, dtype=np.uint8)
    for inset, grey in ((20, 0), (22, white), (50, 0), (52, ground if core is None else core)):
        pixels[inset:-inset, inset:-inset] = grey
    if is_open:
        pixels[20:22, 100:130] = ground
    return pixels


def read(folder, pixels, choices="resolution=0.05", name="scan.png"):
    Image.fromarray(pixels).save(folder / name, quality=90)
    return Environment.load(f"{folder / name}#{choices}")


@pytest.mark.parametrize(("ground", "white"), [(127, 255), (205, 254), (180, 255)])
def test_the_picture_gives_what_its_yaml_gives(tmp_path, ground, white):
    pixels = scan(ground, white, is_open=True)
    pixels[140:158, 22:40] = 0  # a mirrored reading would differ
    floor = read(tmp_path, pixels)
    grid = Environment.load(write_grid(tmp_path, pixels, resolution=0.05))
    assert floor.polygon.equals(grid.polygon) and floor.unwalled.polygon.equals(grid.unwalled.polygon)
    assert floor.plan.bounds == pytest.approx((0.0, 0.0, 12.0, 9.0))
    assert any(f"grey {ground} is unexplored" in said for said in floor.assumptions)


@pytest.mark.parametrize(
    ("pixels", "choices", "name"),
    [
        (scan(), "resolution=0.05", "scan.jpg"),
        (scan(230), "resolution=0.05", "scan.png"),
        (scan(180, core=204), "resolution=0.05", "scan.png"),
        (scan(), "length=9.8", "scan.png"),
        (scan(0), "resolution=0.05,kind=laser", "scan.png"),
    ],
    ids=["with losses", "pale ground", "core of another grey", "by its length", "black ground"],
)
def test_the_white_ring_is_the_floor(tmp_path, pixels, choices, name):
    assert read(tmp_path, pixels, choices, name).polygon.symmetric_difference(RING).area < 0.02 * RING.area


def test_a_drawing_on_a_grey_ground_is_no_laser_map():
    closed = scan(core=255)
    closed[50:52, 100:120] = 255  # a door
    page = np.pad(np.where(closed == 127, 255, closed).astype(np.uint8), 30, constant_values=127)
    page[50:52, 100:130] = 255  # an entrance joins the rooms to the margin of the page
    coloured = np.dstack([scan()] * 3)
    coloured[25:45, 30:200] = (0, 200, 0)
    for pixels in (closed, page, coloured, scan(255)):
        assert not is_laser_map(Image.fromarray(pixels).convert("RGB"))


@pytest.mark.long
@pytest.mark.parametrize("choice", ["kind=drawing", "walls=0.08"])
def test_the_user_may_call_it_a_drawing(tmp_path, choice):
    assert read(tmp_path, scan(), f"resolution=0.05,part=largest,{choice}").source == "plan scan.png"


@pytest.mark.parametrize("scale", ["resolution=0.05", "length=10"])
def test_a_laser_map_without_white_is_refused(tmp_path, scale):
    with pytest.raises(UnreadableMap, match="shows its floor in white"):
        read(tmp_path, scan(white=127), f"{scale},kind=laser")
