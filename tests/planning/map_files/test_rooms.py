"""Floors that a file has as one polygon a room."""

from __future__ import annotations

import zipfile
from pathlib import Path
from typing import Any

import pytest

from planning.environment import Environment
from planning.map_files.text_file import UnreadableMap
from tests.planning.map_files.room_files import door, feature, room, write

OFFICE = (0, 0, 5, 8)
HALL = (5, 0, 12, 8)
LAB = (12, 0, 20, 8)


def test_rooms_with_a_common_wall_are_joined_through_their_openings(tmp_path: Path) -> None:
    file = write(tmp_path, room(*OFFICE), room(*HALL), room(*LAB), door([5, 3], [5, 4]))
    environment = Environment.load(file)
    assert environment.area == pytest.approx(4.9 * 7.9 + 6.9 * 7.9 + 0.1, abs=1e-3)
    assert environment.line_of_sight((1, 3.5), (11, 3.5))
    assert not environment.line_of_sight((1, 6), (11, 6))
    assert environment.assumptions == (
        "3 rooms, joined through 1 opening; 60% of the floor, the rest is not connected to it",
    )
    assert Environment.load(file, (15, 4)).area == pytest.approx(7.9 * 7.9)


def test_rooms_apart_are_joined_through_a_wall(tmp_path: Path) -> None:
    file = write(tmp_path, room(0, 0, 5, 8), room(5.2, 0, 12, 8), door([5, 3], [5, 4]))
    environment = Environment.load(file)
    assert environment.area == pytest.approx(5 * 8 + 6.8 * 8 + 0.2, abs=1e-3)


def test_polygons_of_doors_join_the_rooms_that_they_touch(tmp_path: Path) -> None:
    file = write(tmp_path, room(0, 0, 5, 8, kind=""), room(5.2, 0, 12, 8, kind=""), room(5, 3, 5.2, 4, kind=""))
    environment = Environment.load(file)
    assert environment.area == pytest.approx(5 * 8 + 6.8 * 8 + 0.2)
    assert environment.assumptions == ("3 polygons, joined where they touch",)


def test_rooms_with_common_walls_and_no_openings_stay_apart(tmp_path: Path) -> None:
    environment = Environment.load(write(tmp_path, room(*OFFICE), room(*HALL), room(*LAB)))
    assert environment.area == 64
    assert environment.assumptions[-1].startswith("1 of 3 polygons; nothing joins the others to it")


def test_a_hall_in_two_parts_is_one_where_doors_join_the_others(tmp_path: Path) -> None:
    rooms = [room(x, 0, x + 4.8, 4, kind="") for x in (0, 5, 10, 15)]
    doors = [room(x + 2, 4, x + 3, 4.2, kind="") for x in (0, 5, 10, 15)]
    halls = [room(0, 4.2, 10, 8, kind=""), room(10, 4.2, 20, 8, kind="")]
    assert Environment.load(write(tmp_path, *rooms, *doors, *halls)).area == pytest.approx(4 * 19.2 + 4 * 0.2 + 76)


def test_polygons_in_the_holes_of_others_are_pillars(tmp_path: Path) -> None:
    hall = room(0, 0, 12, 8, kind="")
    hall["geometry"]["coordinates"].append([[4, 4], [4, 4.5], [4.5, 4.5], [4.5, 4], [4, 4]])
    file = write(tmp_path, hall, room(4, 4, 4.5, 4.5, kind=""), room(12, 3, 13, 4, kind=""))
    assert Environment.load(file).area == pytest.approx(96 - 0.25 + 1)
    assert Environment.load(file, (4.2, 4.2)).area == 0.25


def test_a_faulty_polygon_spoils_no_other(tmp_path: Path) -> None:
    bow = feature("", "Polygon", [[[20, 0], [22, 2], [22, 0], [20, 2], [20, 0]]])
    hall = Environment.load(write(tmp_path, room(*HALL, kind=""), bow))
    assert hall.area == 56
    assert "one is faulty: the outer ring crosses itself at (21.000, 1.000) m" in hall.assumptions[-1]


@pytest.mark.parametrize("folder", ["", "venue/"])
def test_an_archive_of_imdf_is_read_as_it_comes(tmp_path: Path, folder: str) -> None:
    """Zipped, or unpacked to a folder, with or without another folder around the files."""
    venue = tmp_path / "mall" / folder
    venue.mkdir(parents=True)
    rooms = [room(*it, level_id=level) for level in ("a", "b") for it in (OFFICE, HALL)]
    levels = [room(0, 0, 12, 8, kind="level", id=it, name={"en": name}) for it, name in (("a", "1/West"), ("b", "2"))]
    files = [
        write(venue, *rooms, name="unit.geojson"),
        write(venue, door([5, 3], [5, 4], level_id="a"), name="opening.geojson"),
        write(venue, *levels, name="level.geojson"),
    ]
    with zipfile.ZipFile(tmp_path / "mall.zip", "w") as packed:
        for file in files:
            packed.write(file, f"{folder}{file.name}")
    for archive in ("mall", "mall.zip"):
        with pytest.raises(
            UnreadableMap, match=f"{archive}: it has several levels: .* as in {archive}#1/West, or .* #all$"
        ):
            Environment.load(tmp_path / archive)
        environment = Environment.load(f"{tmp_path / archive}#1/West")
        assert environment.area == pytest.approx(4.9 * 7.9 + 6.9 * 7.9 + 0.1, abs=1e-3)
        assert environment.name == "mall 1/West"
        assert Environment.load(f"{tmp_path / archive}#2").area == 56


def test_an_archive_that_was_cut_off_is_refused(tmp_path: Path) -> None:
    with zipfile.ZipFile(tmp_path / "mall.zip", "w", zipfile.ZIP_DEFLATED) as packed:
        packed.write(write(tmp_path, room(*HALL)), "unit.geojson")
    content = bytearray((tmp_path / "mall.zip").read_bytes())
    content[60:80] = bytes(20)
    (tmp_path / "mall.zip").write_bytes(content)
    with pytest.raises(UnreadableMap, match=r"mall.zip/unit.geojson: its archive cannot be unpacked: get it again"):
        Environment.load(tmp_path / "mall.zip")


def test_an_archive_of_imdf_has_openings_and_levels_in_files_of_their_own(tmp_path: Path) -> None:
    lower = {"level_id": "aaaa"}
    upper = {"level_id": "bbbb"}
    pillar = room(8, 4, 9, 5, category="column", **lower)
    file = write(
        tmp_path, room(*OFFICE, **lower), room(*HALL, **lower), pillar, room(*LAB, **upper), name="unit.geojson"
    )
    write(tmp_path, door([5, 3], [5, 4], **lower), door([5, 3], [5, 4], **upper), name="opening.geojson")
    ground = room(0, 0, 20, 8, kind="level", id="aaaa", name={"en": "Ground floor"})
    write(tmp_path, ground, room(0, 0, 20, 8, kind="level", id="bbbb", name={"en": "1"}), name="level.geojson")
    with pytest.raises(UnreadableMap, match=r"several levels: name one of 1, Ground floor, as in unit.geojson#1"):
        Environment.load(file)
    for level in ("Ground floor", "aaaa"):
        environment = Environment.load(f"{file}#{level}")
        assert environment.area == pytest.approx(4.9 * 7.9 + 6.9 * 7.9 + 0.1 - 1.0, abs=1e-3)
    assert Environment.load(f"{file}#1").area == 64
    with pytest.raises(UnreadableMap, match="it has no level '2': name one of 1, Ground floor"):
        Environment.load(f"{file}#2")


@pytest.mark.parametrize(
    "doorway", [(9.9, 3.5, 10.1, 4.5), (9.98, 3.5, 10.02, 4.5), (10.1, 3.5, 11.1, 4.5)], ids=["gap", "leaf", "swing"]
)
@pytest.mark.parametrize(
    "others",
    [
        [("outline", 0, 0, 16, 8), ("wall", 9.9, 0, 10.1, 3.5), ("wall", 9.9, 4.5, 10.1, 8)],
        [("outline", 0, 0, 16, 8), ("wall", 9.9, 0, 10.1, 8)],
        [("office", 0, 0, 9.9, 8), ("office", 10.1, 0, 16, 8)],
    ],
    ids=["between walls", "over a wall", "between rooms"],
)
def test_a_door_may_be_a_polygon(tmp_path: Path, doorway: tuple[float, ...], others: list[Any]) -> None:
    features = (room(*box, kind="", type=kind) for kind, *box in [*others, ("Door", *doorway)])
    environment = Environment.load(write(tmp_path, *features))
    assert environment.area == pytest.approx(16 * 8 - 0.2 * 7, abs=0.02)
    assert environment.line_of_sight((1, 4), (15, 4))
