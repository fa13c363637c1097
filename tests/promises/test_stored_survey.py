"""The radio that ``review --learned`` of commit e8502518 surveyed is still read, and its walk still tells the walls."""

from __future__ import annotations

import json
import shutil
import tomllib
from pathlib import Path

import msgspec
import pytest
from typer.testing import CliRunner

from launcher.cli import app
from launcher.describe.scenario_file.preparation import prepare
from tests.promises.commits import RUNS
from tests.promises.stored_json import without_news

RUN = RUNS["e8502518-survey"]


def read_learned(file: Path) -> dict:
    return tomllib.loads(file.read_text(encoding="utf-8"))["learned"]


def test_a_mission_begins_with_the_surveyed_radio(tmp_path: Path) -> None:
    for name in ("learned.toml", "map.json"):
        shutil.copy(RUN / name, tmp_path)
    scenario = (RUN / "scenario.toml").read_text(encoding="utf-8")
    (tmp_path / "next.toml").write_text(scenario.replace("[radio]", '[radio]\nlearned = "learned.toml"'), "utf-8")

    learned = prepare(tmp_path / "next.toml", lambda _: None).mission.radio.learned

    stored = read_learned(RUN / "learned.toml")
    assert without_news(json.loads(msgspec.json.encode(learned)), stored) == stored


@pytest.mark.long
def test_the_stored_walk_is_surveyed_with_the_stored_result(tmp_path: Path) -> None:
    """The survey samples likely paths, so another filter or another rounding moves its result within its doubt."""
    done = CliRunner().invoke(app, ["review", str(RUN), "--learned", str(tmp_path / "learned.toml")])
    assert done.exit_code == 0, done.output

    stored = read_learned(RUN / "learned.toml")
    today = read_learned(tmp_path / "learned.toml")
    assert today.keys() >= stored.keys()
    assert today["readings"] == stored["readings"]
    assert today["wall_db"] == pytest.approx(stored["wall_db"], abs=0.5 * stored["wall_doubt_db"])
    assert today["offset_db"] == pytest.approx(stored["offset_db"], abs=0.5 * stored["offset_doubt_db"])
