"""How an occupancy grid is read, where it lies, and what is refused."""

from __future__ import annotations

import math
from pathlib import Path
from typing import Any

import numpy as np
import pytest
import shapely
import yaml
from PIL import Image

from planning.map_files.occupancy_grid import BadGrid, load_occupancy_grid
from tests.planning.map_files.grids import depths, enlarged, noise, write_grid

# What map_server calls free


def is_free(mode: str, pixel: tuple[float, float, float, float], alpha: bool, keys: dict[str, Any]) -> bool:
    """One pixel (0..255) by the rules of Nav2's map_server since Jazzy, written out."""
    red, green, blue, opacity = (value / 255 for value in pixel)
    shade = (red + green + blue) / 3
    if mode == "raw":
        return round(shade * 255) / 100 < keys["free_thresh"]
    if alpha and opacity < 1:
        return False
    occupied = shade if keys["negate"] else 1 - shade
    return bool(occupied < keys["free_thresh"])


@pytest.mark.long
@pytest.mark.parametrize("mode", ["trinary", "scale", "raw"])
@pytest.mark.parametrize("negate", [0, 1, True])
@pytest.mark.parametrize("free_thresh", [0.196, 0.25, 0.5])
def test_shades_are_read_as_map_server_reads_them(tmp_path: Path, mode: str, negate: int, free_thresh: float) -> None:
    keys = {"negate": negate, "free_thresh": free_thresh, "mode": mode}
    floor = 0 if mode == "raw" or negate else 255
    for shade in (0, 1, 19, 20, 25, 49, 51, 63, 64, 100, 127, 128, 191, 192, 204, 205, 206, 254, 255):
        pixels = np.full((16, 16), floor, dtype=np.uint8)
        pixels[6:10, 6:10] = shade
        environment = load_occupancy_grid(write_grid(tmp_path, pixels, ".pgm", **keys))
        is_unexplored = shade == 205 and mode == "trinary" and not negate  # whatever the threshold
        free = is_free(mode, (shade, shade, shade, 255), False, keys) and not is_unexplored
        assert (len(environment.holes) == 0) == free, shade


@pytest.mark.parametrize("mode", ["trinary", "scale"])
@pytest.mark.parametrize("pixel", [(255, 255, 255, 254), (255, 255, 255, 0), (200, 255, 220, 255), (90, 250, 250, 255)])
def test_colour_and_opacity_count_as_in_map_server(tmp_path: Path, mode: str, pixel: tuple[int, int, int, int]) -> None:
    keys = {"negate": 0, "free_thresh": 0.196, "mode": mode}
    pixels = np.full((16, 16, 4), 255, dtype=np.uint8)
    pixels[6:10, 6:10] = pixel
    environment = load_occupancy_grid(write_grid(tmp_path, pixels, **keys))
    assert (len(environment.holes) == 0) == is_free(mode, pixel, True, keys)


def test_a_grey_image_with_opacity_and_one_of_16_bits_are_read(tmp_path: Path) -> None:
    free = np.zeros((8, 8), dtype=bool)
    free[1:7, 1:6] = True
    grey = np.where(free, 65535, 0).astype(np.uint16)
    assert load_occupancy_grid(write_grid(tmp_path, grey)).area == 30
    image = Image.fromarray(np.where(free, 255, 0).astype(np.uint8)).convert("LA")
    image.save(tmp_path / "grid.png")
    assert load_occupancy_grid(tmp_path / "grid.yaml").area == 30


def test_unknown_cells_are_not_free(tmp_path: Path) -> None:
    pixels = np.full((6, 12), 254, dtype=np.uint8)
    pixels[:, 5] = 205
    assert load_occupancy_grid(write_grid(tmp_path, pixels)).area == 36


# Where things are


def test_the_lowest_row_of_the_image_lies_at_the_origin(tmp_path: Path) -> None:
    pixels = np.zeros((20, 28), dtype=np.uint8)
    pixels[:6, :18] = pixels[:16, :6] = 254  # an L on its head, at the upper left of the image
    environment = load_occupancy_grid(write_grid(tmp_path, pixels, resolution=0.5, origin=[10, -3, 0]))
    wanted = shapely.union(shapely.box(10, 4, 19, 7), shapely.box(10, -1, 13, 7))
    assert environment.polygon.equals(wanted)
    assert environment.name == "grid"


def test_the_grid_is_turned_about_its_lower_left_corner(tmp_path: Path) -> None:
    pixels = np.zeros((12, 16), dtype=np.uint8)
    pixels[5:11, 3:13] = 254
    straight = load_occupancy_grid(write_grid(tmp_path, pixels)).polygon
    assert straight.equals(shapely.box(3, 1, 13, 7))
    for yaw in (math.pi / 2, 0.3, -2.0):
        file = write_grid(tmp_path, pixels, origin=[2.0, 1.0, yaw])
        turned = load_occupancy_grid(
            file, containing=(2 + 5 * math.cos(yaw + 0.5), 1 + 5 * math.sin(yaw + 0.5))
        ).polygon
        wanted = shapely.affinity.translate(shapely.affinity.rotate(straight, yaw, (0, 0), use_radians=True), 2, 1)
        assert turned.symmetric_difference(wanted).area < 1e-9


def test_the_component_is_the_largest_or_the_one_asked_for(tmp_path: Path) -> None:
    free = np.ones((9, 20), dtype=bool)
    free[:, 7] = False
    file = write_grid(tmp_path, np.where(free[::-1], 254, 0).astype(np.uint8), resolution=0.1)
    largest = load_occupancy_grid(file)
    assert largest.bounds == pytest.approx((0.8, 0, 2.0, 0.9))
    assert largest.assumptions[-1].startswith("63% of the free cells; the others are not connected to these")
    assert load_occupancy_grid(file, containing=(0.3, 0.2)).bounds == pytest.approx((0, 0, 0.7, 0.9))
    assert load_occupancy_grid(file, containing=(0.7, 0.2)).bounds[0] == 0  # on the wall's face
    for point in ((0.75, 0.2), (5.0, 0.2), (-0.2, 0.2)):
        with pytest.raises(BadGrid, match="not in a free cell"):
            load_occupancy_grid(file, containing=point)


@pytest.mark.parametrize("seed", range(12))
def test_the_point_asked_for_is_inside_or_refused_as_too_tight(tmp_path: Path, seed: int) -> None:
    free = enlarged(noise(seed, 20, share=0.75), 2)
    depth = depths(free)
    rng = np.random.default_rng(seed)
    file = write_grid(tmp_path, np.where(free[::-1], 254, 0).astype(np.uint8))
    for row, column in rng.permutation(np.argwhere(free))[:12]:
        point = (column + rng.random(), row + rng.random())
        try:
            environment = load_occupancy_grid(file, containing=point, tolerance_m=3)
        except BadGrid as refusal:
            assert "in a gap" in str(refusal), seed
            assert depth[row, column] <= 3, seed
        else:
            assert environment.contains([point]).all(), seed


def test_the_tolerance_is_two_cells_unless_told_and_kept_with_the_map(tmp_path: Path) -> None:
    file = write_grid(tmp_path, np.full((12, 12), 254, dtype=np.uint8), resolution=0.05)
    assert load_occupancy_grid(file).source == "occupancy grid grid.yaml, outline within 0.1 m of its walls"
    assert "0.15 m" in load_occupancy_grid(file, tolerance_m=0.15).source
    with pytest.raises(BadGrid, match="nowhere wider than twice the tolerance"):
        load_occupancy_grid(file, tolerance_m=0.5)


# What is refused


@pytest.mark.parametrize(
    ("key", "value", "words"),
    [
        ("image", None, "'image'"),
        ("resolution", 0, "positive"),
        ("resolution", -0.05, "positive"),
        ("resolution", 1e-200, "0.0001 to 1000"),
        ("resolution", 10**400, "..."),
        ("origin", [0, 10**400, 0], "three numbers"),
        ("negate", 10**4200, "0 (white"),
        ("resolution", "fine", "'resolution' is 'fine'"),
        ("resolution", True, "'resolution' is True"),
        ("resolution", math.nan, "'resolution' is nan"),
        ("origin", [0, 0], "three numbers"),
        ("origin", [0, 0, "north"], "three numbers"),
        ("origin", 3, "three numbers"),
        ("origin", [1e300, 0, 0], "closer than 1000000000 m"),
        ("negate", 0.5, "'negate' is 0.5"),
        ("unexplored", 300, "'unexplored' is 300"),
        ("negate", "maybe", "'negate'"),
        ("free_thresh", 0.7, "'free_thresh' 0.7 and 'occupied_thresh' 0.65"),
        ("free_thresh", -0.1, "between 0 and 1"),
        ("occupied_thresh", 65, "between 0 and 1"),
        ("mode", "binary", "one of trinary, scale, raw"),
        ("mode", ["scale"], "one of trinary, scale, raw"),
    ],
)
def test_a_bad_key_is_named_with_its_remedy(tmp_path: Path, key: str, value: Any, words: str) -> None:
    file = write_grid(tmp_path, np.full((4, 4), 254, dtype=np.uint8), **{key: value})
    refuses(file, words)


@pytest.mark.parametrize("key", ["image", "resolution", "origin"])
def test_a_missing_key_is_named(tmp_path: Path, key: str) -> None:
    file = write_grid(tmp_path, np.full((4, 4), 254, dtype=np.uint8))
    keys = yaml.safe_load(file.read_text(encoding="utf-8"))
    del keys[key]
    file.write_text(yaml.safe_dump(keys), encoding="utf-8")
    refuses(file, f"key '{key}' is missing")


@pytest.mark.parametrize(
    "content",
    [
        b"",
        b"- 1\n- 2\n",
        b"resolution: [1",
        b"\xff\xfe\x00\x01",
        b"P5 4 4 255\n",
        b"image: 2020-13-45\n",
        b"image: " + b"[" * 3000,
        b"image: " + b"[" * 3000 + b"]" * 3000,
        b"- " * 200_000,
        b"resolution: 1" + b"0" * 5000,
        b"image: grid.png\nresolution: 0x" + b"f" * 5000,
    ],
    ids=range(11),
)
def test_a_file_that_is_no_grid_is_refused(tmp_path: Path, content: bytes) -> None:
    file = tmp_path / "grid.yaml"
    file.write_bytes(content)
    refuses(file, "grid")


def test_files_that_cannot_be_read_are_refused(tmp_path: Path) -> None:
    refuses(tmp_path / "absent.yaml", "cannot be read")
    file = write_grid(tmp_path, np.full((40, 40), 254, dtype=np.uint8))
    image = tmp_path / "grid.png"
    image.write_bytes(image.read_bytes()[:60])
    refuses(file, "cannot be read", named=image)
    image.write_text("not an image", encoding="utf-8")
    refuses(file, "cannot be read", named=image)
    image.unlink()
    refuses(file, "grid.png' does not exist: supply it too")
    image.mkdir()
    refuses(file, "cannot be read (Is a directory): correct the key 'image'", named=image)


def test_a_grid_without_free_cells_and_too_fine_a_tolerance_are_refused(tmp_path: Path) -> None:
    refuses(write_grid(tmp_path, np.zeros((4, 4), dtype=np.uint8)), "no free cell")
    file = write_grid(tmp_path, np.full((4, 4), 254, dtype=np.uint8))
    for tolerance in (0.5, -1.0, math.nan, math.inf):
        with pytest.raises(BadGrid, match="finer than the grid"):
            load_occupancy_grid(file, tolerance_m=tolerance)


def refuses(file: Path, words: str, named: Path | None = None) -> None:
    with pytest.raises(BadGrid) as caught:
        load_occupancy_grid(file)
    sentence = str(caught.value)
    assert sentence.startswith(str(named or file)), sentence
    assert words in sentence, sentence
    assert "\n" not in sentence, sentence
