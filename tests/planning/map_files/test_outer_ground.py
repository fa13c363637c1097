"""A grid that is drawn on white gives the building, and every remedy that it names leads to the other floor."""

import re

import numpy as np
import pytest
import shapely

from planning.environment import Environment
from planning.map_files.text_file import UnreadableMap
from tests.planning.map_files.grids import write_grid


def draw(folder, side, boxes):
    """A white square with cells of 0.1 m. Each box is (row, column, height, width) of the space in a closed wall."""
    pixels = np.full((side, side), 254, dtype=np.uint8)
    for row, column, height, width in boxes:
        pixels[row - 2 : row + height + 2, column - 2 : column + width + 2] = 0
    for row, column, height, width in boxes:
        pixels[row : row + height, column : column + width] = 254
    return write_grid(folder, pixels, resolution=0.1, origin=[-3.0, 7.0, 0.0])


def follow_remedy(file, text):
    x, y = re.search(r"as at (-?[\d.]+),(-?[\d.]+)", text).groups()
    return Environment.load(file, containing=(float(x), float(y)))


@pytest.mark.parametrize("side", [130, 500], ids=["little ground", "much ground"])
@pytest.mark.parametrize("column", [20, 2], ids=["free standing", "at the border"])
def test_the_building_is_the_floor(tmp_path, side, column):
    file = draw(tmp_path, side, [(20, column, 50, 80), (100, 50, 10, 10)])
    ground_m2 = (side**2 - 54 * 84 - 14 * 14) / 100

    floor = Environment.load(file)
    assert floor.area == pytest.approx(40.0)
    assert floor.assumptions == (
        f"left out: {ground_m2:,.0f} m² around the building; take the outside with grid.yaml#part=largest",
    )
    assert Environment.load(f"{file}#part=largest").area == pytest.approx(ground_m2)
    assert Environment.load(file, containing=(9.0, 8.0)).area == pytest.approx(ground_m2)


@pytest.mark.parametrize(
    ("boxes", "inside_m2"),
    [([(20, 20, 20, 40)], 8.0), ([(row, 20, 20, 80) for row in (20, 60, 100)], 16.0)],
    ids=["a car", "shelves"],
)
def test_obstacles_that_are_drawn_as_outlines_are_no_building(tmp_path, boxes, inside_m2):
    file = draw(tmp_path, 300, boxes)

    floor = Environment.load(file)
    assert len(floor.holes) == len(boxes)
    assert follow_remedy(file, floor.assumptions[0]).area == pytest.approx(inside_m2)


@pytest.mark.parametrize(("side", "pitch"), [(500, 32), (170, 40)], ids=["shut rooms", "several buildings"])
def test_a_doubtful_floor_is_refused_with_remedies_that_work(tmp_path, side, pitch):
    file = draw(tmp_path, side, [(20, 10 + pitch * room, 100, 30) for room in range(4)])

    with pytest.raises(UnreadableMap, match=r"outside the walls.* take the outside with grid\.yaml#part=largest") as no:
        Environment.load(file)
    assert follow_remedy(file, str(no.value)).area == pytest.approx(30.0)
    assert Environment.load(f"{file}#part=largest").holes


def draw_openings(folder, *widths):
    """A house of 8 m by 5 m on white ground. Its upper wall has openings at x = 0 and 2, with widths in cells."""
    pixels = np.full((130, 130), 254, dtype=np.uint8)
    pixels[18:72, 18:102] = 0
    pixels[20:70, 20:100] = 254
    for number, width in enumerate(widths):
        pixels[18:20, 30 + 20 * number : 30 + 20 * number + width] = 254
    return write_grid(folder, pixels, resolution=0.1, origin=[-3.0, 7.0, 0.0])


def test_gaps_in_the_outer_wall_are_closed_and_doubted(tmp_path):
    file = draw_openings(tmp_path, 5, 5)
    for floor in (Environment.load(file), Environment.load(file, containing=(3.0, 15.0))):
        assert floor.polygon.hausdorff_distance(shapely.box(-1, 13, 7, 18)) <= 0.2  # the tolerance of an outline
        assert [(*doubt.position, doubt.size) for doubt in floor.doubts] == [
            pytest.approx((x, 18.1, 0.5), abs=0.15) for x in (0.25, 2.25)
        ]
    assert Environment.load(f"{file}#part=largest").area > 160
    assert Environment.load(file, containing=(9.0, 8.0)).area > 160


def test_a_door_leads_to_the_ground_and_that_is_said(tmp_path):
    floor = Environment.load(draw_openings(tmp_path, 9))
    assert floor.area > 160 and "includes the ground around the walls" in floor.assumptions[0]
