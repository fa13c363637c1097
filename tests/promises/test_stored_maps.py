"""A building, a map with doubts and a learned radio, as commit 342f85a7 saved them, are read with all their values."""

from __future__ import annotations

import json
import shutil
import tomllib
from pathlib import Path

import msgspec
import pytest

from launcher.describe.scenario_file.preparation import prepare
from planning.environment import Environment
from tests.promises.commits import FOLDERS
from tests.promises.stored_json import without_news

STORED = FOLDERS["342f85a7"]


@pytest.mark.parametrize("name", ["building.json", "doubts.json"])
def test_a_map_is_saved_again_with_all_its_values(name: str, tmp_path: Path) -> None:
    Environment.load(STORED / name).save(tmp_path / name)
    stored = json.loads((STORED / name).read_bytes())
    assert without_news(json.loads((tmp_path / name).read_bytes()), stored) == stored


def test_the_building_has_its_storeys_stairs_lift_and_rooms() -> None:
    floor = Environment.load(STORED / "building.json")
    building = floor.building
    assert [(storey.name, storey.elevation_m) for storey in building.storeys] == [("ground", 0.0), ("first", 3.0)]
    assert (len(building.flights), len(building.lifts)) == (1, 1)
    assert {"Hall", "Lab"} <= {room.name for room in floor.rooms}
    sees = [floor.line_of_sight(*(building.place((x, 3.5), storey) for x in (2.0, 5.0))) for storey in (0, 1)]
    assert sees == [True, False], "only the upper storey has a pillar there"


def test_the_doubts_keep_their_kinds_and_places_beside_the_original_plan() -> None:
    floor = Environment.load(STORED / "doubts.json")
    places = [(doubt.kind, *(round(metres) for metres in doubt.position)) for doubt in floor.doubts]
    assert places == [("door", 11, 13), ("line", 14, 7), ("stairs", 20, 8)]
    assert floor.plan is not None


def test_a_mission_begins_with_the_learned_radio(tmp_path: Path) -> None:
    for name in ("learned.toml", "building.json"):
        shutil.copy(STORED / name, tmp_path)
    (tmp_path / "next.toml").write_text(
        'map = "building.json"\n[base]\nposition = [4, 1.5]\n[agent]\nstart = [7, 1]\n[robots]\ncount = 2\n'
        '[radio]\nmodel = "path-loss"\nlinks = "radio"\nlearned = "learned.toml"\n',
        encoding="utf-8",
    )
    learned = prepare(tmp_path / "next.toml", lambda _: None).mission.radio.learned
    stored = tomllib.loads((STORED / "learned.toml").read_text(encoding="utf-8"))["learned"]
    assert stored["places"]
    assert without_news(json.loads(msgspec.json.encode(learned)), stored) == stored
