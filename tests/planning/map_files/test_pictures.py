"""Pictures of printed plans."""

from __future__ import annotations

from pathlib import Path

import numpy as np
import pytest
import shapely
from PIL import Image, ImageDraw
from typer.testing import CliRunner

from launcher.cli import app
from planning.environment import Environment
from planning.map_files.pictures import sheet
from planning.map_files.text_file import UnreadableMap
from tests.further import FURTHER
from tests.planning.map_files import printed_plans as plans
from tests.planning.map_files.printed_plans import STYLES, draw, floor_of

ESCAPE = Path(__file__).with_name("escape.png")
"""A fire-escape plan: ten offices and a corridor of about 440 m² in all, at 0.025 m a pixel."""


def read(folder: Path, picture: Image.Image, choices: str = "resolution=0.025") -> Environment:
    picture.save(folder / "plan.bmp")
    return Environment.load(f"{folder}/plan.bmp#{choices}")


@pytest.mark.long
def test_a_fire_escape_plan_gives_its_rooms_and_a_picture_of_them(tmp_path: Path) -> None:
    asked = CliRunner().invoke(app, ["map", str(ESCAPE)])
    assert asked.exit_code != 0
    assert "escape.png#resolution=0.025" in asked.output
    picture = tmp_path / "floor.png"
    done = CliRunner().invoke(app, ["map", str(ESCAPE), "--resolution", "0.025", "--picture", str(picture)])
    sides_m = done.output.partition("size ")[2].split()[:3:2]
    assert [*map(float, sides_m)] == pytest.approx([29.8, 15.6], abs=0.11), "within outer walls of 0.2 m"
    assert "doubt" not in done.output
    assert float(done.output.partition("free ")[2].split()[0]) == pytest.approx(440, rel=0.01)
    red, _, blue = np.asarray(Image.open(picture).convert("RGB")).astype(int).T
    assert 0.3 < np.mean(blue - red > 50) < 0.6


@pytest.mark.long
@pytest.mark.parametrize(
    ("name", "degrees"),
    [
        ("solid", 0),
        pytest.param("escape", 0, marks=FURTHER),
        ("hollow", 4),
        ("hatched", -2),
        pytest.param("one pen", 0, marks=FURTHER),
        pytest.param("navy", 0, marks=FURTHER),
        ("blueprint", 7),
    ],
)
def test_a_printed_plan_gives_its_floor_with_all_rooms_and_walls(tmp_path: Path, name: str, degrees: float) -> None:
    floor = read(tmp_path, plans.turned(draw(STYLES[name]), degrees)).polygon
    floor = shapely.affinity.rotate(floor, -degrees, tuple(np.divide(plans.SHEET_M, 2)))
    right = floor_of(STYLES[name])
    assert floor.symmetric_difference(right).area < 0.04 * right.area
    assert not floor.contains(plans.COLUMN.centroid)
    for partition in plans.PARTITIONS[2:]:
        assert floor.intersection(shapely.LineString(partition)).length < 0.1
    reached = max(shapely.get_parts(floor.buffer(-0.3)), key=shapely.area)
    assert reached.contains(shapely.MultiPoint(plans.ROOMS)), "a robot passes each door, and words are no obstacles"


@pytest.mark.long
@pytest.mark.parametrize("name", ["escape", "thin partitions"])
def test_a_photograph_gives_the_area_of_its_floor(tmp_path: Path, name: str) -> None:
    environment = read(tmp_path, plans.photographed(draw(STYLES[name])))
    assert environment.area == pytest.approx(floor_of(STYLES[name]).area, rel=0.05)
    assert len(environment.holes) == 1, "the column"


def rooms(count: int, doors: bool = True) -> Image.Image:
    """A row of rooms of 3 m by 4 m between the middles of their walls, at 0.025 m a pixel."""
    picture = Image.new("RGB", (120 * count + 120, 280), "white")
    pen = ImageDraw.Draw(picture)
    pen.rectangle((56, 56, 120 * count + 63, 223), outline="black", width=8)
    for x in range(180, 120 * count, 120):
        pen.rectangle((x - 4, 100 if doors else 60, x + 3, 220), fill="black")
    return picture


ROOMS_M2 = 2 * 2.8 * 3.8 + 0.2 * 0.9


def test_the_length_of_the_building_is_a_scale_and_a_camera_may_be_held_upright(tmp_path: Path) -> None:
    exif = Image.Exif()
    exif[0x0112] = 6
    rooms(2).rotate(90, expand=True).save(tmp_path / "photo.JPG", exif=exif)
    environment = Environment.load(f"{tmp_path}/photo.JPG#length=6,2")
    assert environment.bounds == pytest.approx((1.6, 1.6, 7.4, 5.4), abs=0.08)


def test_a_transparent_ground_is_paper(tmp_path: Path) -> None:
    picture = Image.new("RGBA", rooms(2).size, "black")
    picture.putalpha(rooms(2).convert("L").point(lambda shade: 255 - shade))
    picture.save(tmp_path / "plan.png")
    assert Environment.load(f"{tmp_path}/plan.png#resolution=0.025").area == pytest.approx(ROOMS_M2, rel=0.02)


def test_a_page_of_a_pdf_is_read_at_its_scale(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    pytest.importorskip("pypdfium2")
    monkeypatch.setattr(sheet, "MOST_CELLS", 200_000)
    file = tmp_path / "plans.pdf"
    rooms(3).save(file, save_all=True, append_images=[rooms(2)], resolution=0.0254 / (0.025 / 50))
    with pytest.raises(UnreadableMap, match=r"it has 2 pages: name one, as in plans.pdf#scale=1:50,page=1"):
        Environment.load(f"{file}#scale=1:50")
    assert Environment.load(f"{file}#scale=1:50,page=2").area == pytest.approx(ROOMS_M2, rel=0.03)
    file.write_bytes(b"%PDF-1.7\n")
    with pytest.raises(UnreadableMap, match="this PDF is damaged"):
        Environment.load(f"{file}#scale=50")


def test_a_second_storey_on_the_sheet_is_named(tmp_path: Path) -> None:
    picture = Image.new("RGB", (600, 620), "white")
    picture.paste(rooms(4))
    picture.paste(rooms(3), (0, 340))
    environment = read(tmp_path, picture)
    assert environment.area == pytest.approx(4 * 2.8 * 3.8 + 3 * 0.18, rel=0.02)
    assert any("left out: another building or storey" in line for line in environment.assumptions)


@pytest.mark.parametrize(
    ("picture", "choices", "message"),
    [
        (rooms(4, doors=False), "resolution=0.025", "the largest connected floor has only 11 m² of the 4. m²"),
        (Image.new("RGB", (300, 200), "white"), "resolution=0.025", "no walls in it enclose a floor"),
        (rooms(2), "resolution=25", "at this scale it is 9,000.0 m long"),
        (rooms(2), "resolution=fine", "resolution=fine is not a positive number"),
        (rooms(2), "resolution=0.025,length=6", "needs one scale"),
        (rooms(2), "resolutoin=0.025", "there is no choice 'resolutoin=0.025'"),
    ],
)
def test_what_gives_no_sure_floor_is_a_question(
    tmp_path: Path, picture: Image.Image, choices: str, message: str
) -> None:
    with pytest.raises(UnreadableMap, match=message):
        read(tmp_path, picture, choices)


def test_a_picture_that_is_too_large_is_refused_before_it_is_unpacked(tmp_path: Path) -> None:
    file = tmp_path / "plan.png"
    Image.new("1", (10_000, 8_001)).save(file)
    file.write_bytes(file.read_bytes()[:100])
    with pytest.raises(UnreadableMap, match="it has over 80 million pixels"):
        Environment.load(f"{file}#length=30")
