"""Grids that were saved by old tools, saved again, moved to another computer, or written by hand."""

from __future__ import annotations

import io
from pathlib import Path
from typing import Any

import numpy as np
import pytest
import yaml
from numpy.typing import NDArray
from PIL import Image

from planning.environment import Environment
from planning.map_files.text_file import UnreadableMap
from tests.planning.map_files.grids import write_grid

ROOM_M2 = 30.0


def room(unexplored: int = 205) -> NDArray[np.uint8]:
    """A room of 6 m by 5 m with walls of one cell of 0.1 m, and a doorway; nothing beyond the walls was scanned."""
    pixels = np.full((100, 100), unexplored, dtype=np.uint8)
    pixels[19:71, 19:81] = 0
    pixels[20:70, 20:80] = 254
    pixels[40:50, 80] = 254
    return pixels


def load(folder: Path, pixels: NDArray[Any], **keys: Any) -> Environment:
    return Environment.load(write_grid(folder, pixels, resolution=0.1, **keys))


@pytest.mark.parametrize("free_thresh", [0.196, 0.25, 0.3])
def test_unexplored_space_is_no_floor_whatever_the_threshold(tmp_path: Path, free_thresh: float) -> None:
    environment = load(tmp_path, room(), free_thresh=free_thresh)
    assert environment.area == pytest.approx(ROOM_M2, abs=0.2)
    [said] = environment.assumptions
    assert said.startswith("unexplored: grey 205, 68% of the image")
    assert ("write 'unexplored: none'" in said) == (free_thresh > 0.196)


@pytest.mark.parametrize("grey", [204, 210, 216])
def test_an_altered_grey_is_known_by_its_place(tmp_path: Path, grey: int) -> None:
    environment = load(tmp_path, room(grey), free_thresh=0.25)
    assert environment.area == pytest.approx(ROOM_M2, abs=0.2)
    assert environment.assumptions[0].startswith(f"unexplored: grey {grey}, ")


@pytest.mark.parametrize(("grey", "frame", "mode"), [(216, 0, "trinary"), (216, 255, "trinary"), (205, 205, "scale")])
def test_a_second_grey_never_becomes_floor_without_a_word(tmp_path: Path, grey: int, frame: int, mode: str) -> None:
    pixels = np.pad(room(grey), 2, constant_values=frame)
    keys = {"free_thresh": 0.25, "mode": mode}
    assert f"write 'unexplored: {grey}'" in load(tmp_path, pixels, **keys).assumptions[0]
    assert load(tmp_path, pixels, unexplored=grey, **keys).area == pytest.approx(ROOM_M2, abs=0.2)


def test_an_image_saved_with_losses_keeps_its_room(tmp_path: Path) -> None:
    saved = io.BytesIO()
    Image.fromarray(room(212)).save(saved, format="JPEG", quality=90)
    environment = load(tmp_path, np.asarray(Image.open(saved)), free_thresh=0.25)
    assert environment.area == pytest.approx(ROOM_M2, abs=1.0)


def test_grey_floor_inside_walls_is_floor(tmp_path: Path) -> None:
    """Some people draw carpets, and greys that the thresholds call free stay so where floor surrounds them."""
    pixels = room()
    pixels[30:60, 30:70] = 220
    assert load(tmp_path, pixels).area == pytest.approx(ROOM_M2, abs=0.2)


@pytest.mark.parametrize(("key", "area_m2"), [("none", 99 * 99 / 100), (205, ROOM_M2), ([205, 0], ROOM_M2)])
def test_the_file_can_say_what_is_unexplored(tmp_path: Path, key: object, area_m2: float) -> None:
    environment = load(tmp_path, room(), free_thresh=0.25, unexplored=key)
    assert environment.area == pytest.approx(area_m2, rel=0.06)


def test_what_is_not_opaque_was_not_explored(tmp_path: Path) -> None:
    grey = room()
    opaque = np.stack([grey, grey, grey, np.full_like(grey, 255)], axis=2)
    assert load(tmp_path, opaque).area == pytest.approx(ROOM_M2, abs=0.2)
    erased = opaque.copy()
    erased[grey == 205] = (255, 255, 255, 0)
    environment = load(tmp_path, erased)
    assert environment.area == pytest.approx(ROOM_M2, abs=0.2)
    assert environment.assumptions[0].startswith("unexplored: what is transparent, 68% of the image")


@pytest.mark.parametrize("named", ["/home/robot/grid.png", r"C:\maps\grid.png", "../else/grid.png", "old name.pgm"])
def test_an_image_is_taken_from_beside_the_file(tmp_path: Path, named: str) -> None:
    environment = load(tmp_path, room(), image=named)
    assert environment.area == pytest.approx(ROOM_M2, abs=0.2)
    assert environment.assumptions[0] == f"there is no {named}: taken grid.png from beside grid.yaml"


@pytest.mark.parametrize(
    ("old", "new", "said"),
    [
        ("origin: [0, 0, 0]", "origin: [0, 0, -nan]", "the yaw of 'origin' is not a number: taken as 0"),
        ("origin: [0, 0, 0]", "origin: [0, 0, .NaN]", "the yaw of 'origin' is not a number: taken as 0"),
        ("free_thresh: 0.196\n", "", "there is no 'free_thresh': taken as 0.196"),
        ("occupied_thresh: 0.65\n", "", "there is no 'occupied_thresh': taken as 0.65"),
        ("negate: 0\n", "", "there is no 'negate': taken as 0"),
        ("free_thresh: 0.196", "free_thresh:", "there is no 'free_thresh': taken as 0.196"),
        ("mode: trinary", "Mode: Trinary", ""),
        ("mode: trinary", "mode:", ""),
        ("resolution: 0.1", "resolution:\N{NO-BREAK SPACE}0.1", ""),
        ("resolution: 0.1", 'Resolution: "0.1"', ""),
        ("resolution: 0.1", "RESOLUTION: 1.0e-1", ""),
        ("negate: 0", "negate: '0'", ""),
        ("negate: 0", "negate: false", ""),
        ("origin: [0, 0, 0]", "origin: ['0', '0.0', 0]", ""),
    ],
)
def test_other_spellings_are_the_same_map(tmp_path: Path, old: str, new: str, said: str) -> None:
    file = write_grid(tmp_path, room(), resolution=0.1, mode="trinary")
    file.write_text(yaml.safe_dump(yaml.safe_load(file.read_text()), default_flow_style=None, width=200))
    text = file.read_text()
    assert old in text
    wanted = Environment.load(file)
    file.write_text(text.replace(old, new))
    environment = Environment.load(file)
    assert np.array_equal(environment.vertices, wanted.vertices)
    assert [it for it in environment.assumptions if it not in wanted.assumptions] == ([said] if said else [])


def test_any_whole_number_but_0_negates(tmp_path: Path) -> None:
    environment = load(tmp_path, 255 - np.where(room() == 205, 128, room()).astype(np.uint8), negate=2)
    assert environment.area == pytest.approx(ROOM_M2, abs=0.2)
    assert environment.assumptions[0] == "'negate' is 2: taken as 1, black is free, as map_server does"


@pytest.mark.parametrize("encoding", ["utf-8-sig", "utf-16", "utf-32", "latin-1"])
def test_encodings_are_the_same_map(tmp_path: Path, encoding: str) -> None:
    file = write_grid(tmp_path, room(), resolution=0.1)
    file.write_bytes(f"# Gebäude\n{file.read_text()}".encode(encoding))
    assert Environment.load(file).area == pytest.approx(ROOM_M2, abs=0.2)


def test_a_tab_in_the_file_is_named(tmp_path: Path) -> None:
    file = write_grid(tmp_path, room())
    file.write_text("map:\n\timage: grid.png\n", encoding="utf-8")
    with pytest.raises(UnreadableMap, match=r"line 2: it begins with a tab, and YAML needs spaces there: replace it"):
        Environment.load(file)


def test_sight_may_pass_unexplored_space_and_no_known_wall(tmp_path: Path) -> None:
    """Two rooms side by side, with a doorway each to the same unexplored space."""
    pixels = np.full((100, 100), 205, dtype=np.uint8)
    pixels[19:61, 19:81] = 0
    pixels[20:60, 20:48] = pixels[20:60, 52:80] = 254
    pixels[60:63, 30:40] = pixels[60:63, 60:70] = 254
    environment = load(tmp_path, pixels)
    beyond = environment.unwalled
    assert beyond is not None
    assert environment.area == pytest.approx(28 * 4 / 10, abs=0.4)
    assert beyond.contains(environment.vertices).all()
    outside = (5.0, 2.0)
    assert not environment.contains([outside])[0]
    assert beyond.line_of_sight((3.5, 4.5), outside)
    assert not beyond.line_of_sight((3.0, 6.0), (7.0, 6.0))
    environment.save(tmp_path / "map.json")
    again = Environment.load(tmp_path / "map.json").unwalled
    assert again is not None
    assert np.array_equal(again.vertices, beyond.vertices)


def test_a_closed_room_has_no_unexplored_space(tmp_path: Path) -> None:
    pixels = room()
    pixels[:, 80] = 0
    assert load(tmp_path, pixels).unwalled is None
