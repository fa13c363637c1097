"""How large maps may be, and that larger ones are refused before they cost anything."""

from __future__ import annotations

import json
import time
import tracemalloc
from pathlib import Path

import ezdxf
import numpy as np
import pytest
from PIL import Image

from planning.environment import Environment
from planning.map_files import building_file, grid_image, occupancy_grid, text_file
from planning.map_files.cad.dxf_text import check_text
from planning.map_files.grid_file import GridFile
from planning.map_files.text_file import UnreadableMap
from tests.planning.map_files.grids import write_grid


def refused(file: Path, words: str) -> None:
    begun_s = time.process_time()
    with pytest.raises(UnreadableMap, match=words):
        Environment.load(file)
    assert time.process_time() - begun_s < 1.0


def test_a_file_that_is_too_long_is_not_even_read(tmp_path: Path) -> None:
    for name in ("map.json", "map.wkt", "map.dxf", "map.yaml"):
        with (tmp_path / name).open("wb") as file:
            file.truncate(text_file.MOST_BYTES + 1)
        refused(tmp_path / name, "it has 20 MB, and at most 20 MB are read: cut out the floor")


def test_an_outline_with_too_many_corners_is_refused(tmp_path: Path) -> None:
    turn = np.linspace(0, 2 * np.pi, text_file.MOST_CORNERS + 1, endpoint=False)
    ring = np.stack([np.cos(turn), np.sin(turn)], axis=1) * 100
    file = tmp_path / "map.json"
    file.write_text(json.dumps({"outer": ring.tolist()}), encoding="utf-8")
    refused(file, "it has 20,001 corners, and at most 20,000 are read: simplify its outlines")


def test_a_plan_with_too_many_walls_is_refused_before_it_is_read(tmp_path: Path) -> None:
    """Not for what is on other layers, or on one that is hidden."""
    plan = ezdxf.new()
    plan.layers.add("WALL-1")
    plan.layers.add("WALL-2").off()
    plan.layers.add("WALL-3").freeze()
    plan.modelspace().add_line((0, 0), (1, 1), dxfattribs={"layer": "LAYER"})
    plan.modelspace().add_lwpolyline([(0, 0), (1, 0)], dxfattribs={"layer": "WALL-0"})
    file = tmp_path / "plan.dxf"
    plan.saveas(file)
    content = file.read_text(encoding="utf-8")
    line = content[content.index("  0\nLINE\n") : content.index("  0\nLWPOLYLINE\n")]
    many = content.replace(line, line * 20_001)
    file.write_text(many.replace("\nLAYER\n100\nAcDbLine", "\nWALL-1\n100\nAcDbLine"), encoding="utf-8")
    refused(file, "it has 20,002 corners, and at most 20,000 are read: name fewer layers")
    for other in ("WALL-2", "WALL-3", "FLOOR"):
        file.write_text(many.replace("\nLAYER\n100\nAcDbLine", f"\n{other}\n100\nAcDbLine"), encoding="utf-8")
        check_text(file, [])


def test_a_grid_with_too_many_cells_is_refused_by_its_size_alone(tmp_path: Path) -> None:
    file = write_grid(tmp_path, np.zeros((4, 4), dtype=np.uint8))
    Image.new("1", (20_000, grid_image.MOST_CELLS // 20_000 + 1)).save(tmp_path / "grid.png")
    refused(file, "20,000 by 2,501 cells, and at most 50,000,000 are read: cut it, or save it with a coarser")


@pytest.mark.parametrize("name", ["map.json", "map.geojson", "map.wkt"])
def test_a_file_with_too_many_points_is_refused_before_it_is_parsed(
    tmp_path: Path, name: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(text_file, "MOST_POINTS", 100)
    for parser in ("json.loads", "parse"):
        monkeypatch.setattr(f"planning.map_files.polygon_file.{parser}", lambda _: pytest.fail("it was parsed"))
    turn = np.linspace(0, 2 * np.pi, 101)
    points = [[x, y] for x, y in zip(np.cos(turn), np.sin(turn), strict=True)]
    content = {
        "map.json": json.dumps({"outer": points}),
        "map.geojson": json.dumps({"type": "Polygon", "coordinates": [points]}),
        "map.wkt": f"POLYGON(({', '.join(f'{x} {y}' for x, y in points)}, 1 0))",
    }
    (tmp_path / name).write_text(content[name], encoding="utf-8")
    refused(tmp_path / name, "it has over 100 points, more than are read: cut out the floor")


@pytest.mark.parametrize("flow", [False, True])
def test_a_building_with_too_many_walls_is_refused_before_it_is_parsed(
    tmp_path: Path, flow: bool, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Its vertices and walls count, however they are written, and not their properties."""
    vertices = [f"[{x}, -1.5, 0, '']" for x in range(60)]
    walls = [f"[{x}, {x + 1}, {{alpha: [3, 1], texture: [1, '']}}]" for x in range(41)]
    listed = [", ".join(some).join("[]") if flow else "\n  - " + "\n  - ".join(some) for some in (vertices, walls)]
    file = tmp_path / "a.building.yaml"
    file.write_text("levels:\n L1:\n  vertices: {}\n  walls: {}\n".format(*listed), encoding="utf-8")
    monkeypatch.setattr(building_file, "MOST_ITEMS", 100)
    monkeypatch.setattr("planning.map_files.map_file.read_yaml", lambda _: pytest.fail("it was parsed"))
    refused(file, "it has 101 vertices, walls and lanes, and at most 100 are read: save the level")


@pytest.mark.parametrize("mode", ["L", "RGBA"])
def test_a_grid_with_too_many_corners_is_refused_before_anything_large_is_made(
    tmp_path: Path, mode: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    """At 50 million cells, twelve bytes a cell would be 600 MB."""
    shades = np.full((960, 1000), 254, dtype=np.uint8)
    shades[[0, -1]] = shades[:, [0, -1]] = 0
    for row in range(40, 960, 40):
        for column in range(40, 960, 40):
            shades[row : row + 10, column : column + 10] = 0
    file = write_grid(tmp_path, shades)
    Image.open(tmp_path / "grid.png").convert(mode).save(tmp_path / "grid.png")
    monkeypatch.setattr(occupancy_grid, "MOST_SURE_CORNERS", 23 * 23 * 4 + 3)
    tracemalloc.start()
    try:
        refused(
            file, "its walls have over 2,119 corners, more than are read: give a tolerance above 2 m, or cut the grid"
        )
        assert tracemalloc.get_traced_memory()[1] < 12 * shades.size
    finally:
        tracemalloc.stop()


def test_a_grid_of_noise_is_refused_by_the_corners_of_its_cells(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """To outline it takes longest of all, and its outline may have few corners."""
    shades = np.full((400, 400), 254, dtype=np.uint8)
    shades[1:399:4, 1:399:4] = 0
    file = write_grid(tmp_path, shades)
    monkeypatch.setattr(occupancy_grid, "MOST_CELL_CORNERS", 39_999)
    refused(file, "its cells have 40,000 corners, and at most 39,999 are read: clean the image of noise")


@pytest.mark.parametrize("mode", ["RGB", "RGBA", "P"])
def test_colours_are_read_as_their_mean(tmp_path: Path, mode: str) -> None:
    """Also where only the last rows are coloured; those above are grey."""
    rng = np.random.default_rng(2)
    colours = np.repeat(rng.integers(0, 2, (600, 5, 1), dtype=np.uint8) * 255, 3, axis=2)
    colours[-2:] = [[(255, 0, 0), (255, 255, 0), (0, 0, 255), (255, 255, 255), (0, 0, 0)]] * 2
    file = write_grid(tmp_path, np.zeros((4, 4), dtype=np.uint8))
    Image.fromarray(colours).convert(mode).save(tmp_path / "grid.png")
    free = grid_image.read_cells(GridFile(file)).free
    expected = colours.mean(axis=2)[::-1] / 255 > 1 - GridFile(file).rule.free_below
    np.testing.assert_array_equal(free, expected)


@pytest.mark.parametrize("greys", [(0, 254), (0, 150, 254)])
def test_what_is_transparent_is_unexplored_whatever_its_colour(tmp_path: Path, greys: tuple[int, ...]) -> None:
    """With and without a grey that stands for unexplored space, too; the first rows have no transparent cells."""
    rng = np.random.default_rng(3)
    shades = rng.choice(np.array(greys, dtype=np.uint8), (200, 7))
    opaque = rng.choice(np.array([0, 254, 255], dtype=np.uint8), shades.shape)
    opaque[:90] = 255
    file = write_grid(tmp_path, np.dstack([shades, shades, shades, opaque]))
    cells = grid_image.read_cells(GridFile(file))
    np.testing.assert_array_equal(cells.free[::-1], (shades == 254) & (opaque == 255))
    np.testing.assert_array_equal(cells.unexplored[::-1], (shades == 150) | (opaque < 255))


def test_a_hall_of_900_pillars_is_read_at_once(tmp_path: Path) -> None:
    holes = [[[x, y], [x + 0.5, y], [x + 0.5, y + 0.5], [x, y + 0.5]] for x in range(1, 91, 3) for y in range(1, 91, 3)]
    file = tmp_path / "hall.json"
    file.write_text(json.dumps({"outer": [[0, 0], [91, 0], [91, 91], [0, 91]], "holes": holes}), encoding="utf-8")
    begun_s = time.process_time()
    environment = Environment.load(file)
    assert time.process_time() - begun_s < 5.0  # half a second on a quiet machine
    assert environment.area == pytest.approx(91 * 91 - 900 * 0.25)
    assert len(environment.inflated(0.2).vertices) < 5000  # tables of ways grow with the square
