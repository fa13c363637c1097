"""``sightline map`` on a file with several levels."""

from __future__ import annotations

import json
import re
from pathlib import Path

import numpy as np
import pytest
import shapely
from PIL import Image
from typer.testing import CliRunner

from launcher.cli import app
from planning.environment import Environment
from tests.planning.map_files.storeys.geojson_buildings import corridor, steps, venue, write


def run(*arguments: object) -> tuple[int, str]:
    result = CliRunner().invoke(app, ["map", *map(str, arguments)], catch_exceptions=False)
    return result.exit_code, result.output


def test_a_building_is_described_in_its_own_frame_and_saved(tmp_path: Path) -> None:
    status, text = run(f"{venue(tmp_path)}#all", "--save", tmp_path / "saved.json")
    assert status == 0
    assert re.findall(r"storey +(\w+), at (\S+) m", text) == [("Street", "0"), ("Cellar", "-3.5"), ("Upper", "3.5")]
    assert re.search(r'stairs +from \[21.3, [\d.]+, "Street"\] up to \[21.3, [\d.]+, "Upper"\]', text)
    assert "at [21, 8], stops at Street, Cellar, Upper" in text
    assert not re.search(r"\d{4}", text.replace(str(tmp_path), ""))
    facts = json.loads(run(tmp_path / "saved.json", "--json")[1])
    assert [len(facts[key]) for key in ("storeys", "stairs", "lifts")] == [3, 2, 1]
    assert facts["bounds"] == pytest.approx([0, 0, 26, 10], abs=0.2)
    assert facts["area_m2"] == pytest.approx(3 * 200, rel=0.05)


def test_a_scenario_is_described_with_the_stairs_that_it_adds(tmp_path: Path) -> None:
    write(tmp_path, corridor("0;1"))
    (file := tmp_path / "tour.toml").write_text(
        'map = "house.geojson#all"\nstairs = [{ ends = [[5, 5, "0"], [10, 5, "1"]] }]\n'
        "[base]\nposition = [2, 2]\n[agent]\nstart = [3, 2]\n[robots]\ncount = 1\n"
    )
    assert [it["ends"] for it in json.loads(run(file, "--json")[1])["stairs"]] == [[[5, 5, "0"], [10, 5, "1"]]]
    assert len(json.loads(run("storeys", "--json")[1])["stairs"]) == 2


def test_positions_far_from_the_origin_keep_their_centimetres(tmp_path: Path) -> None:
    hall = corridor("0-2", shapely.box(512340, 5412340, 512360, 5412360))
    way = steps((512348.26, 5412349.2), (512352.25, 5412351.23), incline="up")
    _, text = run(f"{write(tmp_path, hall, way)}#all")
    assert 'from [512348.26, 5412349.20, "0"] up to [512352.25, 5412351.23, "1"]' in text
    assert "y 5412340.00 to 5412360.00" in text
    assert re.search(r"2: 1 at \(5123\d\d.\d, 54123\d\d.\d\): no stairs and no lift", " ".join(text.split()))


@pytest.mark.long
def test_the_picture_has_stairs_and_lifts_in_colour(tmp_path: Path) -> None:
    assert run(f"{venue(tmp_path)}#all", "--picture", tmp_path / "b.png")[0] == 0
    red, green, blue = np.asarray(Image.open(tmp_path / "b.png").convert("RGB"), dtype=int)[:-80].T
    assert (red - blue > 40).mean() > 0.001
    assert ((green - red > 40) & (green > blue)).mean() > 0.001


@pytest.mark.long
def test_one_storey_is_saved_as_a_plain_floor(tmp_path: Path) -> None:
    assert run(f"{venue(tmp_path)}#Upper", "--save", tmp_path / "upper.json")[0] == 0
    assert Environment.load(tmp_path / "upper.json").area == pytest.approx(20 * 10)


@pytest.mark.parametrize(
    ("option", "words"),
    [
        ("--verbose", "name one, as in venue.zip#Street"),
        ("--save=b.txt", "ends in .json"),
        ("--save=no/b.json", "folder"),
    ],
)
def test_what_cannot_be_done_is_refused(tmp_path: Path, option: str, words: str) -> None:
    status, text = run(f"{venue(tmp_path)}#all", option)
    assert status == 2
    assert words in text


def test_the_picture_of_a_scenario_has_its_zones(tmp_path: Path) -> None:
    write(tmp_path, corridor("0;1"))
    (file := tmp_path / "tour.toml").write_text(
        'map = "house.geojson#all"\nzones = [{ box = [6, 1, 9, 4], storey = "1", name = "$^$" }]\n'
        "[base]\nposition = [2, 2]\n[agent]\nstart = [3, 2]\n[robots]\ncount = 1\n"
    )
    assert run(file, "--json", "--picture", tmp_path / "map.svg")[0] == 0
    picture = (tmp_path / "map.svg").read_text()
    assert picture.count("$^$: no robots") == 1 and "robots keep out" in picture and "slowly" not in picture
